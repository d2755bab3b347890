package dev.jangada.volumes.images;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.HostScript;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code images.sh} with real releases of containerd, in namespaces of their own. A script that runs ctr stands in for k0s. */
@Tag("nightly")
@Tag("images")
@Standalone
@Tag("root")
@Timeout(300)
class ContainerdImportTest {

    private static final String OCI = "application/vnd.oci.image.";
    private static final String NAME = "example.org/postgres:17";
    private static final String NODE = """
            set -eu
            cd "$1"
            PATH=$1/bin:/usr/bin:/bin
            mount -t tmpfs tmpfs /run
            cat >config.toml <<END
            version = 2
            root = "/run/store"
            imports = []
            disabled_plugins = ["io.containerd.grpc.v1.cri", "io.containerd.internal.v1.opt", "io.containerd.nri.v1.nri"]
            grpc.address = "$2"
            END
            containerd --config config.toml >log 2>&1 &
            until [ -S "$2" ]; do kill -0 $! || { cat log >&2; exit 1; }; sleep 0.1; done
            tar -C layout -c . | sh images.sh import "$3"
            sh images.sh list
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"-1.6, containerd", "-1.7, containerd", "'', containerd", "-1.7, k0s"})
    void anImageIsImportedWithoutTheCompatiblePlatformsOfItsIndex(String release, String runtime) throws IOException {
        boolean isArm = System.getProperty("os.arch").equals("aarch64");
        Path blobs = Files.createDirectories(folder.resolve("layout").resolve(Layout.BLOBS));
        var files = new ArrayList<String>();
        String own = variant(blobs, files, isArm ? "arm64" : "amd64");
        String other =
                variant(Files.createDirectory(folder.resolve("registry")), new ArrayList<>(), isArm ? "arm" : "386");
        String index = "{\"schemaVersion\": 2, \"mediaType\": \"%sindex.v1+json\", \"manifests\": [%s, %s]}"
                .formatted(OCI, other, own);
        var _ = blob(blobs, files, "index.v1+json", bytes(index));
        var root = new Descriptor(OCI + "index.v1+json", "sha256:" + files.getLast());
        var image = new StoredImage(NAME, root, "linux/any", false, List.of(), files.reversed(), 0, ImageUse.OF_NODES);
        for (Map.Entry<String, byte[]> document : Layout.documents(
                        List.of(image), _ -> true, name -> Node.file(name, Layout.FILE, bytes(index).length, List.of()))
                .entrySet()) {
            Files.write(folder.resolve("layout").resolve(document.getKey()), document.getValue());
        }
        Files.writeString(folder.resolve("images.sh"), HostScript.text(Containerd.class, "images.sh"));
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.createSymbolicLink(bin.resolve("containerd"), Parts.path("containerd" + release));
        boolean isK0s = runtime.equals("k0s");
        Path client = Files.writeString(
                bin.resolve(isK0s ? "k0s" : "ctr"),
                "#!/bin/sh\n%sexec '%s' \"$@\"\n"
                        .formatted(isK0s ? "[ \"$1\" = ctr ] && shift && " : "", Parts.path("ctr" + release)));
        assertThat(client.toFile().setExecutable(true)).isTrue();
        String platform = Layout.platform(
                image, file -> Json.mapper().readTree(blobs.resolve(file).toFile()));

        String listed = run(
                "unshare",
                "--mount",
                "--net",
                "--pid",
                "--fork",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-c",
                NODE,
                "node",
                folder.toString(),
                "/run/" + runtime + "/containerd.sock",
                platform);

        assertThat(platform).isEqualTo(isArm ? "linux/arm64" : "linux/amd64");
        assertThat(listed.lines().filter(line -> line.contains(root.digest())).map(line -> line.split(" ", 2)[0]))
                .containsExactlyInAnyOrderElementsOf(image.names());
    }

    /** Writes the layer, the configuration and the manifest of a platform, and returns its entry in an index. */
    private String variant(Path blobs, List<String> files, String architecture) throws IOException {
        Files.writeString(folder.resolve("file"), architecture);
        var _ = run("tar", "-C", folder.toString(), "-cf", folder + "/layer.tar", "file");
        String platform = "\"os\": \"linux\", \"architecture\": \"" + architecture + "\"";
        String layer = blob(blobs, files, "layer.v1.tar", Files.readAllBytes(folder.resolve("layer.tar")));
        String config = blob(
                blobs,
                files,
                "config.v1+json",
                bytes("{%s, \"rootfs\": {\"type\": \"layers\", \"diff_ids\": [\"sha256:%s\"]}}"
                        .formatted(platform, files.getLast())));
        String manifest =
                "{\"schemaVersion\": 2, \"mediaType\": \"%smanifest.v1+json\", \"config\": {%s}, \"layers\": [{%s}]}"
                        .formatted(OCI, config, layer);
        return "{%s, \"platform\": {%s}}".formatted(blob(blobs, files, "manifest.v1+json", bytes(manifest)), platform);
    }

    /** Returns the fields of its descriptor. */
    private static String blob(Path blobs, List<String> files, String type, byte[] content) throws IOException {
        files.add(Id.of(content).toString());
        Files.write(blobs.resolve(files.getLast()), content);
        return "\"mediaType\": \"%s\", \"digest\": \"sha256:%s\", \"size\": %d"
                .formatted(OCI + type, files.getLast(), content.length);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static String run(String... command) {
        return CommandResult.of(List.of(command), new byte[0]).orFail();
    }
}
