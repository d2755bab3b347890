package dev.jangada.operations.model;

import dev.jangada.hosts.Command;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The image of one Pod, as the containerd of each host of a {@link FakeCluster} has it. Its registry is gone. */
final class FakeImages {

    static final String STORE = "/var/lib/containerd/content";

    private static final String BASE = "a layer that all versions share";
    private static final String TYPE = "application/vnd.oci.image.manifest.v1+json";

    /** Whether the kubelets have deleted it. */
    volatile boolean isCollected;

    private volatile String name = "";
    private volatile String manifest = "";
    private volatile Map<String, String> blobs = Map.of();

    /** Replaces it with another version, and returns its name. */
    String release(String version) {
        manifest = "{\"config\":%s,\"layers\":[%s,%s]}"
                .formatted(descriptor("{}"), descriptor(BASE), descriptor(version.repeat(50)));
        blobs = Stream.of(manifest, "{}", BASE, version.repeat(50))
                .collect(Collectors.toMap(FakeImages::hash, blob -> blob));
        name = "registry.invalid/web:" + version;
        isCollected = false;
        return name;
    }

    /** The files of its layout by their names. */
    Map<String, String> blobs() {
        return blobs;
    }

    /** What {@code images.sh} prints. The first host has discarded the layers. */
    String answer(String host, String action, Command command) throws IOException {
        if (action.equals("read")) {
            try (InputStream names = command.input().open()) {
                return new String(names.readAllBytes(), StandardCharsets.US_ASCII)
                        .lines()
                        .map(file -> Optional.ofNullable(blobs.get(file))
                                .filter(blob -> !isCollected
                                        && (blob.startsWith("{") || !host.equals(FakeCluster.HOSTS.getFirst())))
                                .map(blob -> blob.length() + "\n" + blob)
                                .orElse("-\n"))
                        .collect(Collectors.joining());
            }
        }
        return action.equals("list")
                ? STORE + "\n" + (isCollected ? "" : name + " " + TYPE + " sha256:" + hash(manifest))
                : "";
    }

    private static String descriptor(String blob) {
        return "{\"digest\":\"sha256:%s\",\"size\":%d}".formatted(hash(blob), blob.length());
    }

    private static String hash(String blob) {
        return Id.of(blob.getBytes(StandardCharsets.US_ASCII)).toString();
    }
}
