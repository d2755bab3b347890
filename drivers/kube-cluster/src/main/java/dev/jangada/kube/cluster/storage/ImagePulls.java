package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads from the status of a Pod which images its node cannot get. */
public final class ImagePulls {

    private static final Set<String> FAILURES =
            Set.of("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "RegistryUnavailable");

    private ImagePulls() {}

    /** The images as the spec of the Pod names them. */
    public static List<String> failing(JsonNode pod) {
        Set<String> waiting = Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                .flatMap(field -> pod.at(field).valueStream())
                .filter(status ->
                        FAILURES.contains(status.at("/state/waiting/reason").asText()))
                .map(status -> status.path("name").asText())
                .collect(Collectors.toSet());
        return Stream.of("/spec/initContainers", "/spec/containers")
                .flatMap(field -> pod.at(field).valueStream())
                .filter(container -> waiting.contains(container.path("name").asText()))
                .map(container -> container.path("image").asText())
                .toList();
    }
}
