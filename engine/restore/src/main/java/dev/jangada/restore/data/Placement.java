package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Where the volumes of one Pod must be provisioned: on a node on which that Pod can run. Its helper Pod gets the constraints.
 *
 * @param pvcs the names of the PVCs that share one helper Pod
 * @param workload the name of the workload, with its kind; empty if the source has none that mounts the PVCs
 * @param template the metadata and spec of the real Pod
 */
record Placement(Set<String> pvcs, String workload, JsonNode template) {
    /** Replaces the real Pod's labels, with which the helper Pod would get traffic and be adopted. */
    private static final String REPLICA_OF = "jangada.dev/replica-of";

    private static final String REQUIRED_AFFINITY = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final String PREFERRED_AFFINITY = "preferredDuringSchedulingIgnoredDuringExecution";
    private static final int MAX_WEIGHT = 100;

    /**
     * Groups the PVCs of a namespace by the Pods that mount them.
     *
     * @param namespace the namespace in the source
     * @param pvcs the PVCs by name, as the target will have them
     * @param transform makes the changes that the user wants, such as other nodes
     */
    static List<Placement> of(
            ObjectSource source, String namespace, Map<String, KubeObject> pvcs, Transform transform) {
        var placements = new ArrayList<Placement>();
        // The Pods themselves show the constraints of operators that use no built-in workload.
        for (GroupKind kind : Stream.concat(PodTemplates.WORKLOADS.stream(), Stream.of(PodTemplates.POD))
                .toList()) {
            Predicate<KubeObject> mountsAny = object -> {
                JsonNode tree = object.tree();
                return pvcs.keySet().stream().anyMatch(pvc -> PodTemplates.mounts(tree, pvc));
            };
            for (KubeObject workload : TargetObjects.list(source, kind, namespace, mountsAny)) {
                ObjectNode tree = workload.tree();
                if (kind.equals(PodTemplates.POD) && tree.path("spec") instanceof ObjectNode spec) {
                    spec.remove("nodeName");
                }
                transform.apply(workload.key(), tree);
                WorkloadSuspension.resume(tree);
                pvcsOfEachPod(tree, pvcs)
                        .forEach(names -> add(
                                placements, new Placement(names, workload.key().toString(), PodTemplates.of(tree))));
            }
        }
        pvcs.keySet()
                .forEach(pvc ->
                        add(placements, new Placement(new TreeSet<>(Set.of(pvc)), "", MissingNode.getInstance())));
        return placements;
    }

    /** A volume that many nodes can mount is a group of its own, or it would put all replicas on one node. */
    private static List<Set<String>> pvcsOfEachPod(JsonNode workload, Map<String, KubeObject> pvcs) {
        var groups = new TreeMap<String, Set<String>>();
        pvcs.forEach((name, pvc) -> {
            if (PodTemplates.mounts(workload, name)) {
                boolean shared = pvc.tree()
                        .at("/spec/accessModes")
                        .valueStream()
                        .anyMatch(mode -> mode.asText().endsWith("Many"));
                String pod = shared
                        ? "/" + name
                        : PodTemplates.ordinal(workload, name).orElse("0");
                groups.computeIfAbsent(pod, _ -> new TreeSet<>()).add(name);
            }
        });
        return List.copyOf(groups.values());
    }

    /** Pods that share a volume must run on one node, so their groups become one, with the constraints of the first. */
    private static void add(List<Placement> placements, Placement next) {
        List<Placement> linked = placements.stream()
                .filter(other -> !Collections.disjoint(other.pvcs, next.pvcs))
                .toList();
        if (linked.isEmpty()) {
            placements.add(next);
            return;
        }
        for (Placement other : linked.subList(1, linked.size())) {
            placements.remove(other);
            linked.getFirst().pvcs.addAll(other.pvcs);
        }
        linked.getFirst().pvcs.addAll(next.pvcs);
    }

    /** The same placement on one node. */
    Placement on(String node) {
        ObjectNode pinned = template instanceof ObjectNode real ? real.deepCopy() : Json.object();
        pinned.withObjectProperty("spec").put("nodeName", node);
        return new Placement(pvcs, workload, pinned);
    }

    /** The real Pod's spec. A node name becomes an affinity: it bypasses the scheduler, so WaitForFirstConsumer would never get a node. */
    JsonNode model() {
        ObjectNode spec = template.path("spec") instanceof ObjectNode real ? real.deepCopy() : Json.object();
        String node = spec.path("nodeName").asText("");
        if (!node.isEmpty()) {
            selectNode(
                    spec.withObject("/affinity/nodeAffinity")
                            .putObject(REQUIRED_AFFINITY)
                            .putArray("nodeSelectorTerms")
                            .addObject(),
                    node);
        }
        return spec;
    }

    /**
     * Adds the preferences and the constraints on other Pods to a helper Pod that was made from the {@link #model}.
     *
     * @param formerNode the node that had the volumes, which is preferred; empty if it is unknown
     */
    void constrain(ObjectNode helper, String formerNode) {
        JsonNode real = template.at("/spec/affinity").deepCopy();
        ObjectNode affinity = helper.withObject("/spec/affinity");
        Stream.of("podAffinity", "podAntiAffinity")
                .filter(real::hasNonNull)
                .forEach(field -> affinity.set(field, real.path(field)));
        ObjectNode nodes = affinity.withObjectProperty("nodeAffinity");
        real.path("nodeAffinity")
                .path(PREFERRED_AFFINITY)
                .forEach(term -> nodes.withArrayProperty(PREFERRED_AFFINITY).add(term));
        if (!formerNode.isEmpty()) {
            selectNode(
                    nodes.withArrayProperty(PREFERRED_AFFINITY)
                            .addObject()
                            .put("weight", MAX_WEIGHT)
                            .putObject("preference"),
                    formerNode);
        }
        // The Pods that the real one must be near may wait for their own data.
        if (affinity.path("podAffinity") instanceof ObjectNode near
                && near.remove(REQUIRED_AFFINITY) instanceof ArrayNode terms) {
            terms.forEach(term -> near.withArrayProperty(PREFERRED_AFFINITY)
                    .addObject()
                    .put("weight", MAX_WEIGHT)
                    .set("podAffinityTerm", term));
        }
        if (!workload.isEmpty()) {
            spreadReplicas(helper, affinity.withObjectProperty("podAntiAffinity"));
        }
    }

    private static void selectNode(ObjectNode term, String node) {
        term.putArray("matchFields")
                .addObject()
                .put("key", "metadata.name")
                .put("operator", "In")
                .putArray("values")
                .add(node);
    }

    /** Keeps the helper Pods of a workload apart by the rules that keep its replicas apart. */
    private void spreadReplicas(ObjectNode helper, ObjectNode antiAffinity) {
        JsonNode terms = template.at("/spec/affinity/podAntiAffinity/" + REQUIRED_AFFINITY);
        // The replicas of an operator are separate objects, which have only these terms in common.
        String replicaOf = DataMarks.shortHash(terms.isEmpty() ? workload : terms.toString());
        DataMarks.labels(helper).put(REPLICA_OF, replicaOf);
        ObjectNode siblings = Json.object();
        siblings.putObject("matchLabels").put(REPLICA_OF, replicaOf);
        for (JsonNode term : terms) {
            if (selectsItself(term.path("labelSelector"))) {
                antiAffinity
                        .withArrayProperty(REQUIRED_AFFINITY)
                        .addObject()
                        .put("topologyKey", term.path("topologyKey").asText())
                        .set("labelSelector", siblings);
            }
        }
        for (JsonNode constraint : template.at("/spec/topologySpreadConstraints")) {
            if (constraint.deepCopy() instanceof ObjectNode copy && selectsItself(copy.path("labelSelector"))) {
                copy.remove("matchLabelKeys");
                helper.withObjectProperty("spec")
                        .withArrayProperty("topologySpreadConstraints")
                        .add(copy.set("labelSelector", siblings));
            }
        }
    }

    private boolean selectsItself(JsonNode selector) {
        JsonNode labels = template.at("/metadata/labels");
        return selector.isObject()
                && selector.path("matchLabels").properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                && selector.path("matchExpressions").valueStream().allMatch(expression -> {
                    JsonNode value = labels.path(expression.path("key").asText());
                    boolean listed = expression.path("values").valueStream().anyMatch(value::equals);
                    return switch (expression.path("operator").asText()) {
                        case "In" -> listed;
                        case "NotIn" -> !listed;
                        case "Exists" -> !value.isMissingNode();
                        default -> value.isMissingNode();
                    };
                });
    }
}
