package dev.jangada.recovery.proof;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the checks need of a Pod, so that those of a large cluster fit in memory.
 *
 * @param name {@code NAMESPACE/NAME}
 * @param workload {@code NAMESPACE/NAME (KIND)} of its controller, which stays the same when the Pod is replaced; else its own name
 * @param node empty if it is not scheduled
 * @param phase what its status says
 * @param containers the IDs of its containers by their names, without init containers
 * @param pullError why an image cannot be pulled
 */
record PodSummary(
        String name,
        String uid,
        String workload,
        String node,
        Phase phase,
        Map<String, String> containers,
        Optional<String> pullError) {

    /** Source: pkg/kubelet/images/types.go of Kubernetes. */
    private static final Set<String> PULL_ERRORS = Set.of(
            "ErrImagePull",
            "ImagePullBackOff",
            "ErrImageNeverPull",
            "ImageInspectError",
            "InvalidImageName",
            "RegistryUnavailable",
            "SignatureValidationFailed");

    /** What the kubelet reports for a container that it has not tried to start yet. */
    private static final Set<String> NOT_TRIED = Set.of("", "ContainerCreating", "PodInitializing");

    enum Phase {
        /** No container runs or has failed to start, so the kubelet may be waiting for a volume. */
        CREATING,
        /** Some of its containers run, or have failed to start. */
        STARTING,
        RUNNING,
        /** It has done its work, as the Pod of a Job does. */
        COMPLETED,
        /** It has failed or is being deleted, and never runs again. */
        ENDED
    }

    /**
     * Lists all Pods except static ones, which do not come from etcd.
     *
     * @param query selects a revision; empty for the newest
     */
    static List<PodSummary> list(ApiServer server, String query) {
        var pods = new ArrayList<PodSummary>();
        server.forEachPage(
                "/api/v1/pods?",
                query,
                page -> page.path("items")
                        .valueStream()
                        .filter(pod -> !pod.at("/metadata/annotations").has("kubernetes.io/config.mirror"))
                        .map(PodSummary::of)
                        .forEach(pods::add));
        return pods;
    }

    private static PodSummary of(JsonNode pod) {
        List<JsonNode> states = Stream.of("/status/initContainerStatuses", "/status/containerStatuses")
                .flatMap(field -> pod.at(field).valueStream())
                .map(container -> container.path("state"))
                .toList();
        String namespace = pod.at("/metadata/namespace").asText() + "/";
        return new PodSummary(
                namespace + pod.at("/metadata/name").asText(),
                pod.at("/metadata/uid").asText(),
                namespace + workload(pod),
                pod.at("/spec/nodeName").asText(),
                phase(pod, states),
                pod.at("/status/containerStatuses")
                        .valueStream()
                        .collect(Collectors.toMap(
                                container -> container.path("name").asText(),
                                container -> container.path("containerID").asText(),
                                (first, _) -> first)),
                states.stream()
                        .map(state -> state.path("waiting"))
                        .filter(waiting ->
                                PULL_ERRORS.contains(waiting.path("reason").asText()))
                        .map(waiting -> waiting.path("message")
                                .asText(waiting.path("reason").asText()))
                        .findFirst());
    }

    private static String workload(JsonNode pod) {
        for (JsonNode owner : pod.at("/metadata/ownerReferences")) {
            if (owner.path("controller").asBoolean()) {
                String name = owner.path("name").asText();
                String hash = "-" + pod.at("/metadata/labels/pod-template-hash").asText();
                return name.endsWith(hash)
                        ? name.substring(0, name.length() - hash.length()) + " (Deployment)"
                        : name + " (" + owner.path("kind").asText() + ")";
            }
        }
        return pod.at("/metadata/name").asText();
    }

    private static Phase phase(JsonNode pod, List<JsonNode> states) {
        String phase = pod.at("/status/phase").asText();
        // A server that a shutdown of its node has ended is "Succeeded" too.
        if (phase.equals("Succeeded") && !pod.at("/spec/restartPolicy").asText().equals("Always")) {
            return Phase.COMPLETED;
        }
        if (Set.of("Succeeded", "Failed").contains(phase)
                || pod.path("metadata").has("deletionTimestamp")) {
            return Phase.ENDED;
        }
        JsonNode containers = pod.at("/status/containerStatuses");
        if (!containers.isEmpty()
                && containers
                        .valueStream()
                        .allMatch(container -> container.path("state").has("running"))) {
            return Phase.RUNNING;
        }
        return states.stream()
                        .anyMatch(state -> state.has("running")
                                || !NOT_TRIED.contains(
                                        state.at("/waiting/reason").asText()))
                ? Phase.STARTING
                : Phase.CREATING;
    }
}
