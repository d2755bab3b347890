package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The objects of the target that are affected by writes to other objects, and the workloads and Services as the plan leaves them. Thread-safe. */
final class TargetState {
    private final RestoreTarget target;
    private final Predicate<String> namespaceExists;
    private final NamespaceIndex<Pod> pods;
    private final NamespaceIndex<Pvc> pvcs;
    private final NamespaceIndex<Autoscaler> autoscalers;
    private final Map<String, Map<ObjectKey, Workload>> plannedWorkloads = new ConcurrentHashMap<>();
    private final Map<ObjectKey, JsonNode> plannedServices = new ConcurrentHashMap<>();

    /**
     * A Pod that has not finished.
     *
     * @param uses the ConfigMaps and Secrets that it refers to
     */
    record Pod(String name, JsonNode labels, Set<ObjectKey> uses) {}

    /** A PVC with the name of its volume, which is empty while it is not bound, and the restore that has left its data incomplete. */
    record Pvc(ObjectKey key, String volume, String incompleteSince) {}

    /** A HorizontalPodAutoscaler. */
    record Autoscaler(String name, ObjectKey workload, int min, int max) {
        static Autoscaler of(ObjectKey key, JsonNode tree) {
            JsonNode spec = tree.path("spec");
            JsonNode reference = spec.path("scaleTargetRef");
            return new Autoscaler(
                    key.name(),
                    new ObjectKey(
                            Kinds.of(reference),
                            key.namespace(),
                            reference.path("name").asText()),
                    spec.path("minReplicas").asInt(1),
                    spec.path("maxReplicas").asInt());
        }
    }

    TargetState(RestoreTarget target, Predicate<String> namespaceExists) {
        this.target = target;
        this.namespaceExists = namespaceExists;
        this.pods = new NamespaceIndex<>(target, Kinds.POD, TargetState::pod);
        this.pvcs = new NamespaceIndex<>(
                target,
                RestoredKinds.PVC,
                pvc -> Optional.of(new Pvc(
                        pvc.key(), pvc.tree().at("/spec/volumeName").asText(""), DataMarks.incompleteSince(pvc))));
        this.autoscalers = new NamespaceIndex<>(
                target, RestoredKinds.HPA, hpa -> Optional.of(Autoscaler.of(hpa.key(), hpa.tree())));
    }

    private static Optional<Pod> pod(KubeObject pod) {
        JsonNode tree = pod.tree();
        if (Workload.isFinished(tree)) {
            return Optional.empty();
        }
        return Optional.of(new Pod(pod.name(), tree.at("/metadata/labels"), UsedObjects.of(pod.namespace(), tree)));
    }

    RestoreTarget target() {
        return target;
    }

    boolean hasNamespace(String namespace) {
        return namespaceExists.test(namespace);
    }

    List<Pod> pods(String namespace) {
        return hasNamespace(namespace) ? pods.in(namespace) : List.of();
    }

    List<Pvc> pvcs(String namespace) {
        return hasNamespace(namespace) ? pvcs.in(namespace) : List.of();
    }

    /** The autoscaler that a workload has now. */
    Optional<Autoscaler> autoscalerOf(ObjectKey workload) {
        return hasNamespace(workload.namespace())
                ? autoscalers.in(workload.namespace()).stream()
                        .filter(hpa -> hpa.workload().equals(workload))
                        .findFirst()
                : Optional.empty();
    }

    /** An object as it is now; a missing node if there is none. */
    JsonNode live(ObjectKey key) {
        return target.kind(key.groupKind())
                .filter(_ -> key.namespace().isEmpty() || hasNamespace(key.namespace()))
                .flatMap(kind -> target.get(kind, key.namespace(), key.name()))
                .<JsonNode>map(KubeObject::tree)
                .orElse(MissingNode.getInstance());
    }

    void planWorkload(ObjectKey key, Workload after) {
        plannedWorkloads
                .computeIfAbsent(key.namespace(), _ -> new ConcurrentHashMap<>())
                .put(key, after);
    }

    /** The workloads in a namespace that the plan writes or deletes. */
    Map<ObjectKey, Workload> plannedWorkloads(String namespace) {
        return plannedWorkloads.getOrDefault(namespace, Map.of());
    }

    /** A workload after the restore; it has no replicas if it does not exist. */
    Workload workloadAfter(ObjectKey key) {
        Workload planned = plannedWorkloads(key.namespace()).get(key);
        return planned != null ? planned : Workload.of(key.groupKind(), live(key));
    }

    /** Records a Service that the plan writes, or deletes if the tree is a missing node. */
    void planService(ObjectKey key, JsonNode after) {
        plannedServices.put(key, selector(after));
    }

    /** The selector of a Service after the restore: empty if it has none, a missing node if the Service does not exist. */
    JsonNode selectorAfter(ObjectKey service) {
        JsonNode planned = plannedServices.get(service);
        return planned != null ? planned : selector(live(service));
    }

    private static JsonNode selector(JsonNode service) {
        JsonNode selector = service.path("spec").path("selector");
        return service.isMissingNode() || selector.isObject() ? selector : Json.object();
    }
}
