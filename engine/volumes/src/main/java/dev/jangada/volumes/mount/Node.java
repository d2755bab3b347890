package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What volume backups need to know about a Kubernetes node.
 *
 * @param addresses its IP addresses and host names
 * @param identifiers its boot ID and machine ID, as far as the kubelet reports them
 * @param isTainted whether it is cordoned, or reserved for certain Pods
 * @param pauseImage a pause image that the kubelet reports; it lists only the 50 largest images
 * @param platform such as {@code linux/amd64}
 * @param runtime the name of its container runtime, or {@code Talos}, whose containerd keeps no layers
 */
public record Node(
        String name,
        JsonNode labels,
        List<String> addresses,
        Set<String> identifiers,
        boolean isReady,
        boolean isTainted,
        Optional<String> pauseImage,
        String platform,
        String runtime) {

    private static final Pattern PAUSE_IMAGE = Pattern.compile("[^@]*/(mirrored-)?pause(-\\w+)?:[\\w.-]+");

    public static Node of(JsonNode node) {
        JsonNode status = node.path("status");
        return new Node(
                VolumeApi.name(node),
                node.at("/metadata/labels"),
                status.path("addresses").findValuesAsText("address"),
                Stream.of("bootID", "machineID")
                        .map(field -> status.path("nodeInfo").path(field).asText(""))
                        .filter(id -> !id.isEmpty())
                        .collect(Collectors.toSet()),
                status.path("conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                                && condition.path("status").asText().equals("True")),
                node.at("/spec/unschedulable").asBoolean()
                        || node.at("/spec/taints").findValuesAsText("effect").contains("NoSchedule"),
                status.path("images")
                        .valueStream()
                        .flatMap(image -> image.path("names").valueStream())
                        .map(JsonNode::asText)
                        .filter(PAUSE_IMAGE.asMatchPredicate())
                        .findFirst(),
                status.at("/nodeInfo/operatingSystem").asText() + "/"
                        + status.at("/nodeInfo/architecture").asText(),
                status.at("/nodeInfo/osImage").asText().startsWith("Talos")
                        ? "Talos"
                        : status.at("/nodeInfo/containerRuntimeVersion")
                                .asText()
                                .replaceFirst("(?s):.*", ""));
    }

    /** Other runtimes do not keep the compressed layers, from which the digests are computed. */
    public boolean hasStorableImages() {
        return runtime.equals("containerd");
    }

    Node onAnyMachine() {
        return new Node(name, labels, addresses, Set.of(), isReady, isTainted, pauseImage, platform, runtime);
    }

    /** Whether this node satisfies the required node affinity of a PV. Every node does if there is none. */
    boolean canMount(JsonNode volume) {
        return NodeAffinity.allows(volume, name, labels);
    }
}
