package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import dev.jangada.volumes.mount.Pods;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes parts from the spec of a Pod, in place. */
final class PodEdits {

    private PodEdits() {}

    /** Removes containers, also init containers. */
    static void removeContainers(JsonNode pod, Predicate<JsonNode> which) {
        Stream.of("/spec/initContainers", "/spec/containers").forEach(list -> removeIf(pod.at(list), which));
    }

    static void removeMounts(JsonNode container, Predicate<String> volume) {
        removeIf(
                container.path("volumeMounts"),
                mount -> volume.test(mount.path("name").asText()));
    }

    /** Removes volumes with their mounts. */
    static void removeVolumes(JsonNode pod, Predicate<JsonNode> which) {
        removeIf(pod.at("/spec/volumes"), which);
        Set<String> left = names(pod.at("/spec/volumes").valueStream());
        Pods.containers(pod).forEach(container -> removeMounts(container, name -> !left.contains(name)));
    }

    /** Keeps all PVCs, because their data is restored in any case. */
    static void removeUnusedVolumes(JsonNode pod) {
        Set<String> claims = Pods.claims(pod).keySet();
        Set<String> mounted = mountedVolumes(pod);
        removeVolumes(pod, volume -> {
            String name = volume.path("name").asText();
            return !claims.contains(name) && !mounted.contains(name);
        });
    }

    static Set<String> mountedVolumes(JsonNode pod) {
        return names(Pods.containers(pod)
                .flatMap(container -> container.path("volumeMounts").valueStream()));
    }

    static void removeIf(JsonNode list, Predicate<JsonNode> which) {
        if (list instanceof ArrayNode items) {
            var kept = items.valueStream().filter(which.negate()).toList();
            items.removeAll().addAll(kept);
        }
    }

    private static Set<String> names(Stream<JsonNode> items) {
        return items.map(item -> item.path("name").asText()).collect(Collectors.toSet());
    }
}
