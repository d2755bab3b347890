package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.util.ArrayList;
import java.util.List;

/** Lets an existing HorizontalPodAutoscaler wake a workload that a restore has returned to zero replicas. Thread-safe. */
record IdleWorkloads(RestoreTarget target, Requests requests, SourceObjects objects) {

    void afterUpdate(PlanEntry entry, KubeObject before, KubeObject after) throws ApiStatusException {
        GroupKind kind = after.groupKind();
        if (!WorkloadSuspension.canStop(kind)
                || replicas(after) != 0
                || replicas(before) == 0
                || WorkloadSuspension.isStopped(kind, after.tree())
                || target.kind(RestoredKinds.HPA).isEmpty()) {
            return;
        }
        ResourceKind autoscalers = target.kind(RestoredKinds.HPA).orElseThrow();
        for (KubeObject autoscaler : autoscalersOf(autoscalers, after)) {
            // The source of an undo has only what was written.
            boolean wasIdle = objects.get(
                            new ObjectKey(RestoredKinds.HPA, entry.source().namespace(), autoscaler.name()))
                    .map(stored -> NeededStatus.hasScaledToZero(RestoredKinds.HPA, stored.tree()))
                    .orElse(true);
            if (wasIdle) {
                ObjectNode patch = Json.object();
                patch.putObject("status")
                        .putArray("conditions")
                        .addObject()
                        .put("type", NeededStatus.SCALED_TO_ZERO)
                        .put("status", "True")
                        .put("reason", NeededStatus.SCALED_TO_ZERO);
                String path = ResourcePath.object(autoscalers, autoscaler.namespace(), autoscaler.name()) + "/status"
                        + Requests.QUERY;
                var _ = requests.sendIdempotent(
                        ApiRequest.of("PATCH", path, ApiRequest.MERGE_PATCH, Json.bytes(patch)));
            }
        }
    }

    private List<KubeObject> autoscalersOf(ResourceKind autoscalers, KubeObject workload) {
        var found = new ArrayList<KubeObject>();
        Selection namespace = Selection.ALL.withNamespaces(List.of(Glob.of(workload.namespace())), List.of());
        try {
            var _ = target.source().read(autoscalers, namespace, autoscaler -> {
                JsonNode spec = autoscaler.tree().path("spec");
                if (spec.path("minReplicas").asInt(1) == 0
                        && spec.at("/scaleTargetRef/kind").asText().equals(workload.kind())
                        && spec.at("/scaleTargetRef/name").asText().equals(workload.name())) {
                    found.add(autoscaler);
                }
            });
        } catch (Problem forbidden) {
            // The plan has said that autoscalers are not checked.
            System.getLogger(IdleWorkloads.class.getName()).log(System.Logger.Level.DEBUG, "autoscalers", forbidden);
        }
        return found;
    }

    private static int replicas(KubeObject workload) {
        return workload.tree().at("/spec/replicas").asInt(1);
    }
}
