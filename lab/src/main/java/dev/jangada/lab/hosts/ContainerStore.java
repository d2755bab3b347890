package dev.jangada.lab.hosts;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.nio.file.Path;
import java.util.List;

/**
 * The directory in which a host's containerd keeps images. {@code lab/parts} fills one with the images of the control plane; each host
 * gets a copy that shares the images' files, which nothing changes.
 */
final class ContainerStore {

    static final String PAUSE = "registry.k8s.io/pause:3.10.1";

    private ContainerStore() {}

    /** The image of a program of the control plane. */
    static String image(String program) {
        String tag = program.equals("etcd") ? Versions.ETCD.substring(1) + "-0" : Parts.kubernetesVersion();
        return "registry.k8s.io/" + program + ":" + tag;
    }

    /** Makes a host's own. */
    static Path copy(Path to) {
        String script = """
                cp -al "$1" "$2" 2>/dev/null || { rm -rf "$2"; cp -a "$1" "$2"; }
                # Databases are written.
                find "$2" -name '*.db' -exec sh -c 'cp "$1" "$1.own" && mv "$1.own" "$1"' copy {} ';'
                """;
        var _ = CommandResult.of(
                        List.of(
                                "sh",
                                "-c",
                                script,
                                "copy",
                                Parts.path("container-store").toString(),
                                to.toString()),
                        new byte[0])
                .orFail();
        return to;
    }
}
