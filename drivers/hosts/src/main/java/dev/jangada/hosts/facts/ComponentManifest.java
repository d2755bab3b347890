package dev.jangada.hosts.facts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.hosts.HostPath;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The static Pod of one control plane component, as its manifest defines it.
 *
 * @param flags all values of each flag, by its name without hyphens
 * @param mounts what it mounts from the host
 */
public record ComponentManifest(String image, Map<String, List<String>> flags, List<Mount> mounts) {

    /**
     * A {@code hostPath} volume in the container.
     *
     * @param type as in the manifest; may be empty
     */
    public record Mount(String name, String hostPath, String mountPath, boolean isReadOnly, String type) {}

    /** Reads a manifest; empty if the kubelet could not read it either. */
    public static Optional<ComponentManifest> parse(byte[] content) {
        return Manifests.parse(Map.of("", new String(content, StandardCharsets.UTF_8))).pods().stream()
                .findFirst()
                .map(pod -> of(pod.spec(), pod.spec().at("/containers/0")));
    }

    private static ComponentManifest of(JsonNode spec, JsonNode container) {
        return new ComponentManifest(
                container.path("image").asText(),
                Flags.all(Manifests.command(container)),
                container
                        .path("volumeMounts")
                        .valueStream()
                        .flatMap(mount -> spec.path("volumes")
                                .valueStream()
                                .filter(volume -> volume.has("hostPath")
                                        && volume.path("name").equals(mount.path("name")))
                                .map(volume -> new Mount(
                                        mount.path("name").asText(),
                                        volume.at("/hostPath/path").asText().replaceFirst("(?<=.)/+$", ""),
                                        mount.path("mountPath").asText().replaceFirst("(?<=.)/+$", ""),
                                        mount.path("readOnly").asBoolean(),
                                        volume.at("/hostPath/type").asText())))
                        .toList());
    }

    /** The value of a flag that is not repeated. */
    public Optional<String> flag(String name) {
        return Optional.ofNullable(flags.get(name)).map(List::getLast);
    }

    /** The tag of its image, such as {@code v1.34.3}; empty if it has none. */
    public String version() {
        return image.replaceFirst("@.*", "").replaceFirst(".*/", "").replaceFirst("^[^:]*:?", "");
    }

    /** Where a path of the container is on the host; empty if it is not mounted. */
    public Optional<String> onHost(String path) {
        return mounts.stream()
                .filter(mount -> (path + "/").startsWith(mount.mountPath() + "/"))
                .max(Comparator.comparingInt(mount -> mount.mountPath().length()))
                .map(mount ->
                        mount.hostPath() + path.substring(mount.mountPath().length()))
                .filter(HostPath::isSafe);
    }
}
