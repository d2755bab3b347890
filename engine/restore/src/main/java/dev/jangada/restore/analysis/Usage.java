package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.DataMarks;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How one object is tied to others. References are found by the names of their fields, which custom resources take over from Kubernetes.
 * Optional ones count too.
 *
 * @param references the objects that it names
 * @param podLabels the labels of its Pods; a missing node if it has none
 * @param selector the labels of the Pods that it selects; a missing node if it selects none
 * @param claimPrefixes how the names of a StatefulSet's PVCs begin
 * @param isIdle whether it has finished, is being deleted, is an old revision, or belongs to the work of Jangada
 */
record Usage(
        ObjectKey key,
        Set<ObjectKey> references,
        Optional<ObjectKey> controller,
        JsonNode podLabels,
        JsonNode selector,
        List<String> claimPrefixes,
        boolean isIdle) {

    static final GroupKind NETWORK_POLICY = new GroupKind("networking.k8s.io", "NetworkPolicy");
    static final GroupKind BUDGET = new GroupKind("policy", "PodDisruptionBudget");

    private static final GroupKind SERVICE_ACCOUNT = new GroupKind("", "ServiceAccount");
    private static final Pattern NO_NAME = Pattern.compile("[^a-z0-9-]+");

    private static final Map<String, GroupKind> CLUSTER_SCOPED = Map.of(
            "volumeName", RestoredKinds.PV,
            "storageClassName", new GroupKind("storage.k8s.io", "StorageClass"),
            "priorityClassName", new GroupKind("scheduling.k8s.io", "PriorityClass"),
            "runtimeClassName", new GroupKind("node.k8s.io", "RuntimeClass"),
            "ingressClassName", new GroupKind("networking.k8s.io", "IngressClass"));

    static Usage of(KubeObject object) {
        JsonNode tree = object.tree();
        JsonNode spec = tree.path("spec");
        var references = new HashSet<ObjectKey>();
        tree.properties().stream()
                .filter(field -> !Set.of("metadata", "status", "data").contains(field.getKey()))
                .forEach(field -> collect(object.namespace(), field.getKey(), field.getValue(), references));
        Optional<ObjectKey> controller = PodTemplates.controller(object);
        boolean isOldRevision = controller.isPresent()
                && object.kind().equals("ReplicaSet")
                && spec.path("replicas").asInt(1) == 0;
        JsonNode pod = PodTemplates.of(tree);
        return new Usage(
                object.key(),
                references,
                controller,
                pod.at("/spec/containers").isArray() ? pod.at("/metadata/labels") : pod.path("none"),
                switch (object.kind()) {
                    case "Service" -> spec.path("selector");
                    case "NetworkPolicy" -> labels(spec.path("podSelector"));
                    case "PodDisruptionBudget" -> labels(spec.path("selector"));
                    default -> spec.path("none");
                },
                spec.path("volumeClaimTemplates")
                        .valueStream()
                        .map(template -> template.at("/metadata/name").asText() + "-" + object.name() + "-")
                        .toList(),
                isOldRevision
                        || Workload.isFinished(tree)
                        || tree.path("metadata").has("deletionTimestamp")
                        || DataMarks.isHelper(object));
    }

    /** Expressions are left out, which selects more Pods, never fewer. */
    private static JsonNode labels(JsonNode selector) {
        return selector.isObject() ? selector.deepCopy().withObjectProperty("matchLabels") : selector;
    }

    private static void collect(String namespace, String field, JsonNode value, Set<ObjectKey> found) {
        if (value.isArray()) {
            value.forEach(item -> collect(namespace, field, item, found));
            return;
        }
        String name = value.isObject() ? value.path("name").asText("") : value.asText("");
        if (!name.isEmpty()) {
            kind(field, value).ifPresent(kind -> {
                boolean isClusterScoped =
                        CLUSTER_SCOPED.containsKey(field) || kind.kind().startsWith("Cluster");
                found.add(new ObjectKey(
                        kind, isClusterScoped ? "" : value.path("namespace").asText(namespace), name));
            });
        }
        value.properties().forEach(child -> collect(namespace, child.getKey(), child.getValue(), found));
    }

    private static Optional<GroupKind> kind(String field, JsonNode value) {
        return Optional.ofNullable(
                switch (field) {
                    case "secret", "secrets", "secretName", "secretRef", "secretKeyRef", "imagePullSecrets" ->
                        Kinds.SECRET;
                    case "configMap", "configMapRef", "configMapKeyRef" -> Kinds.CONFIG_MAP;
                    case "claimName" -> RestoredKinds.PVC;
                    case "serviceAccountName" -> SERVICE_ACCOUNT;
                    case "service", "serviceName", "backendRefs" -> RestoredKinds.SERVICE;
                    case "scaleTargetRef" -> Kinds.of(value);
                    case "roleRef", "subjects" ->
                        new GroupKind(
                                value.path("apiGroup").asText(""),
                                value.path("kind").asText());
                    default -> field.endsWith("SecretRef") ? Kinds.SECRET : CLUSTER_SCOPED.get(field);
                });
    }

    /** Whether this selects the Pods of a workload. A Service with an empty selector selects none, a policy all. */
    boolean selects(Usage workload) {
        return selector.isObject()
                && !(selector.isEmpty() && key.groupKind().equals(RestoredKinds.SERVICE))
                && PodTemplates.WORKLOADS.contains(workload.key.groupKind())
                && selector.properties().stream()
                        .allMatch(label -> label.getValue().equals(workload.podLabels.get(label.getKey())));
    }

    /** The words in the settings of an object that can be names, such as {@code db} in {@code postgres://db.shop:5432}. */
    static Set<String> words(KubeObject object) {
        JsonNode tree = object.tree();
        Stream<String> settings;
        if (object.groupKind().equals(Kinds.SECRET)) {
            settings = texts(tree.path("data"))
                    .map(value -> new String(Base64.getMimeDecoder().decode(value), StandardCharsets.ISO_8859_1));
        } else if (object.groupKind().equals(Kinds.CONFIG_MAP)) {
            settings = texts(tree.path("data"));
        } else if (Kinds.isThirdParty(object.groupKind())) {
            settings = texts(tree.path("spec"));
        } else {
            settings = Stream.of("value", "args", "command")
                    .flatMap(field -> tree.path("spec").findValues(field).stream())
                    .flatMap(Usage::texts);
        }
        return settings.flatMap(text -> Stream.concat(Stream.of(text), NO_NAME.splitAsStream(text)))
                .collect(Collectors.toSet());
    }

    private static Stream<String> texts(JsonNode value) {
        return value.isTextual()
                ? Stream.of(value.asText())
                : value.valueStream().flatMap(Usage::texts);
    }
}
