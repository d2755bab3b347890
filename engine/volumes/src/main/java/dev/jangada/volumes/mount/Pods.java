package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.CommandResult;
import dev.jangada.kube.cluster.storage.PodTemplates;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells which Pods use a PVC, and in which state they are. */
public final class Pods {
    private static final String WAITING = "/status/containerStatuses/0/state/waiting";

    private Pods() {}

    /** Why the first container has not started, such as {@code ErrImagePull}; empty text if it is not waiting. */
    public static String waitingReason(JsonNode pod) {
        return pod.at(WAITING + "/reason").asText("");
    }

    /** The most specific explanation that Kubernetes has for the state of a Pod with one container, without control characters. */
    public static String reason(VolumeApi api, JsonNode pod) {
        return Stream.of(
                        pod.at("/status/message").asText(""),
                        pod.at(WAITING + "/message").asText(""),
                        pod.at("/status/containerStatuses/0/state/terminated/message")
                                .asText(""),
                        api.lastWarning(pod).orElse(""),
                        String.join("; ", pod.at("/status/conditions").findValuesAsText("message")),
                        pod.at("/status/phase").asText(""))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(CommandResult::printable)
                .orElse("");
    }

    /** The Pods that use a PVC or wait for it, by name. Finished Pods and helper Pods are omitted. */
    public static List<ObjectNode> using(VolumeApi api, String namespace, String claim) {
        var users = new ArrayList<ObjectNode>();
        api.list(VolumeApi.POD, VolumeApi.in(namespace), pod -> {
            if (isUser(pod) && claims(pod).containsValue(claim)) {
                users.add(pod);
            }
        });
        users.sort(Comparator.comparing(VolumeApi::name));
        return users;
    }

    /** Whether a Pod belongs to an application and has not finished. */
    public static boolean isUser(JsonNode pod) {
        return !isFinished(pod) && !TemporaryObjects.isTemporary(pod);
    }

    /** The names of a Pod's PVCs, by the name of the Pod's volume. Includes the PVCs of generic ephemeral volumes. */
    public static Map<String, String> claims(JsonNode pod) {
        return PodTemplates.claims(pod);
    }

    /** Whether a Pod has a node, and does not mount a PVC read-only. */
    public static boolean mayWrite(JsonNode pod, String claim) {
        return !node(pod).isEmpty() && containers(pod).anyMatch(container -> mayWrite(pod, container, claim));
    }

    /** The same for one of its containers. */
    public static boolean mayWrite(JsonNode pod, JsonNode container, String claim) {
        Map<String, String> claims = claims(pod);
        return pod.at("/spec/volumes")
                .valueStream()
                .filter(volume -> claim.equals(claims.get(volume.path("name").asText()))
                        && !volume.at("/persistentVolumeClaim/readOnly").asBoolean())
                .anyMatch(volume -> Stream.of("volumeMounts", "volumeDevices")
                        .flatMap(field -> container.path(field).valueStream())
                        .anyMatch(mount -> mount.path("name").equals(volume.path("name"))
                                && !mount.path("readOnly").asBoolean()));
    }

    /** The containers of a Pod, including its init containers. */
    public static Stream<JsonNode> containers(JsonNode pod) {
        return Stream.concat(
                pod.at("/spec/containers").valueStream(),
                pod.at("/spec/initContainers").valueStream());
    }

    /** What the kubelet has reported about a container or init container. */
    public static Optional<JsonNode> status(JsonNode pod, JsonNode container) {
        return Stream.of("containerStatuses", "initContainerStatuses")
                .flatMap(list -> pod.path("status").path(list).valueStream())
                .filter(status -> status.path("name").equals(container.path("name")))
                .findFirst();
    }

    /** The name of a container's image, without its registry, path, tag and digest. */
    public static String imageName(JsonNode container) {
        return container
                .path("image")
                .asText()
                .replaceFirst("@.*", "")
                .replaceFirst(".*/", "")
                .replaceFirst(":.*", "");
    }

    /** The node of a Pod; empty if it is not scheduled. */
    public static String node(JsonNode pod) {
        return pod.at("/spec/nodeName").asText("");
    }

    /** Whether the Pod runs and is not being deleted, so that its volumes are mounted and stay mounted. */
    public static boolean isRunning(JsonNode pod) {
        return pod.at("/status/phase").asText().equals("Running") && !VolumeApi.isTerminating(pod);
    }

    public static boolean isFinished(JsonNode pod) {
        return PodTemplates.hasEnded(pod);
    }
}
