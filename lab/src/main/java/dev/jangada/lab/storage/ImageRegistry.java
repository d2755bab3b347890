package dev.jangada.lab.storage;

import dev.jangada.lab.LabException;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.time.Duration;

/** A real container registry on the loopback address of {@code node1}, from which its runtime pulls without TLS. */
public record ImageRegistry(VolumeLab lab) {

    private static final String ADDRESS = "localhost:5000";
    private static final String DATA = "/var/lib/registry";

    /** Starts the registry. */
    public static ImageRegistry start(VolumeLab lab) {
        lab.cluster().host("node1").write("/etc/registry.yaml", """
                version: 0.1
                storage: {filesystem: {rootdirectory: %s}}
                http: {addr: "%s"}
                """.formatted(DATA, ADDRESS));
        lab.startService("docker-registry", "serve", "/etc/registry.yaml");
        return new ImageRegistry(lab);
    }

    /** Pushes an image of the node as {@code localhost:5000/NAME:1}, which only the registry has then. */
    public void push(String image, String name) {
        String push =
                "ctr --namespace k8s.io images push --local --plain-http %s/%s:1 %s".formatted(ADDRESS, name, image);
        SystemdHost host = lab.cluster().host("node1");
        Wait.until(
                Duration.ofMinutes(2),
                () -> host.run("sh", "-c", push).exit() == 0,
                () -> new LabException(host.run("sh", "-c", push).stderr()));
    }

    /** Deletes all tags and digests of a name. */
    public void delete(String name) {
        var _ = lab.cluster().host("node1").shell("rm -r " + DATA + "/docker/registry/v2/repositories/" + name);
    }
}
