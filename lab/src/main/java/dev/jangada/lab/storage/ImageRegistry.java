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

    /**
     * Pushes an image of {@code lab/parts} as {@code localhost:5000/NAME:1}, which only the registry has then. It gets an ID of its own: since
     * Kubernetes 1.35, an image that was pulled once no longer counts as present under its other names.
     */
    public void push(String part, String name) {
        String image = "%s/%s:1".formatted(ADDRESS, name);
        SystemdHost host = lab.cluster().host("node1");
        var _ = host.shell("""
                set -e
                cd "$(mktemp -d -p /var/tmp)"
                tar -xf %s
                sed -i '1s/^{/{"author":"%s",/' config.json
                sed -i 's#lab.test/[^"]*#%s#' manifest.json
                tar -c manifest.json config.json layer.tar | ctr --namespace pushed images import --local --no-unpack -
                rm -r "$PWD"
                """.formatted(lab.cluster().share(part), name, image));
        String push = "ctr --namespace pushed images push --local --plain-http " + image;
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
