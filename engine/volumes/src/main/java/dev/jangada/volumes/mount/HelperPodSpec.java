package dev.jangada.volumes.mount;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.ResourceKind;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes a helper Pod. The Pod meets the Pod Security Standard "restricted". It has no {@code fsGroup}, because the kubelet would
 * change the group of every file.
 *
 * @param claims PVCs of one namespace, with at least their metadata and {@code spec}
 * @param isWritable whether the PVCs are mounted for writing
 * @param model the {@code spec} of the application's Pod or Pod template, or a missing node. The helper Pod takes its node selector,
 *     node affinity, tolerations and SELinux options; with other SELinux options, the runtime would relabel the files
 * @param deadline when the kubelet ends the Pod if nobody has deleted it
 */
public record HelperPodSpec(List<? extends JsonNode> claims, boolean isWritable, JsonNode model, Duration deadline) {
    /** The user of the pause image. */
    private static final int PAUSE_UID = 65535;

    private static final String REQUIRED_AFFINITY =
            "/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED_AFFINITY =
            "/affinity/nodeAffinity/preferredDuringSchedulingIgnoredDuringExecution";

    /** The manifest, with a new name. The Pod is scheduled only to nodes that are ready and have a host. */
    public ObjectNode manifest(NodeHosts hosts) {
        return manifest(hosts, List.of());
    }

    ObjectNode manifest(NodeHosts hosts, List<String> avoidedNodes) {
        ObjectNode pod = TemporaryObjects.named(VolumeApi.POD, claims.getFirst());
        refuseSidecars(pod);
        setController(pod, VolumeApi.PVC, claims.getFirst());
        ObjectNode spec = pod.putObject("spec")
                .put("restartPolicy", "Never")
                .put("activeDeadlineSeconds", Math.max(1, deadline.toSeconds()))
                .put("terminationGracePeriodSeconds", 1)
                .put("automountServiceAccountToken", false)
                .put("enableServiceLinks", false);
        Stream.of("nodeSelector", "tolerations").filter(model::has).forEach(field -> spec.set(field, model.get(field)));
        addAffinity(
                spec,
                Stream.concat(hosts.unusable().stream(), avoidedNodes.stream()).toList());
        if (model.path("tolerations").valueStream().anyMatch(toleration -> !toleration.has("key"))) {
            preferOthers(spec, hosts.tainted());
        }
        addSecurityContext(spec);
        addContainer(spec, hosts.pauseImage());
        return pod;
    }

    /** Without {@code --force}, {@code kubectl drain} refuses a node on which a Pod has no controller. The owner must exist. */
    public static void setController(ObjectNode pod, ResourceKind kind, JsonNode owner) {
        pod.withObjectProperty("metadata")
                .putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", kind.kind())
                .put("name", VolumeApi.name(owner))
                .put("uid", VolumeApi.uid(owner))
                .put("controller", true);
    }

    /** Tells the common service meshes to leave a Pod or a Pod template alone. */
    public static void refuseSidecars(ObjectNode pod) {
        pod.withObject("/metadata/labels")
                .put("sidecar.istio.io/inject", "false")
                .put("kuma.io/sidecar-injection", "disabled");
        pod.withObject("/metadata/annotations")
                .put("linkerd.io/inject", "disabled")
                .put("consul.hashicorp.com/connect-inject", "false");
    }

    private void addAffinity(ObjectNode spec, List<String> avoidedNodes) {
        JsonNode required = model.at(REQUIRED_AFFINITY + "/nodeSelectorTerms");
        if (required.isEmpty() && avoidedNodes.isEmpty()) {
            return;
        }
        ArrayNode terms = spec.withObject(REQUIRED_AFFINITY).putArray("nodeSelectorTerms");
        required.forEach(term -> terms.add(term.<JsonNode>deepCopy()));
        if (terms.isEmpty()) {
            terms.addObject();
        }
        terms.forEach(term -> exclude(term, avoidedNodes));
    }

    /** The scheduler favors idle nodes, but a tainted one may be about to reboot, or have no client for the storage. */
    private static void preferOthers(ObjectNode spec, List<String> taintedNodes) {
        if (!taintedNodes.isEmpty()) {
            exclude(
                    spec.withArray(PREFERRED_AFFINITY)
                            .addObject()
                            .put("weight", 1)
                            .putObject("preference"),
                    taintedNodes);
        }
    }

    private static void exclude(JsonNode term, List<String> nodes) {
        // The API allows only one value in each field requirement.
        nodes.forEach(node -> term.withArrayProperty("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "NotIn")
                .putArray("values")
                .add(node));
    }

    private void addSecurityContext(ObjectNode spec) {
        ObjectNode context = spec.putObject("securityContext")
                .put("runAsNonRoot", true)
                .put("runAsUser", PAUSE_UID)
                .put("runAsGroup", PAUSE_UID);
        context.putObject("seccompProfile").put("type", "RuntimeDefault");
        Stream.concat(model.path("containers").valueStream(), Stream.of(model))
                .map(owner -> owner.at("/securityContext/seLinuxOptions"))
                .filter(JsonNode::isObject)
                .findFirst()
                .ifPresent(options -> context.set("seLinuxOptions", options));
    }

    private void addContainer(ObjectNode spec, String image) {
        ObjectNode container = spec.putArray("containers")
                .addObject()
                .put("name", "pause")
                .put("image", image)
                .put("imagePullPolicy", "IfNotPresent");
        container
                .putObject("securityContext")
                .put("allowPrivilegeEscalation", false)
                .put("readOnlyRootFilesystem", true)
                .putObject("capabilities")
                .putArray("drop")
                .add("ALL");
        // A ResourceQuota refuses Pods without requests and limits.
        container.withObject("/resources/requests").put("cpu", "1m").put("memory", "8Mi");
        container.withObject("/resources/limits").put("cpu", "100m").put("memory", "64Mi");
        for (int i = 0; i < claims.size(); i++) {
            String name = "volume-" + i;
            spec.withArrayProperty("volumes")
                    .addObject()
                    .put("name", name)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", VolumeApi.name(claims.get(i)))
                    .put("readOnly", !isWritable);
            boolean isBlock = claims.get(i).at("/spec/volumeMode").asText().equals("Block");
            container
                    .withArrayProperty(isBlock ? "volumeDevices" : "volumeMounts")
                    .addObject()
                    .put("name", name)
                    .put(isBlock ? "devicePath" : "mountPath", "/" + name);
        }
    }
}
