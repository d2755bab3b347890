package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.stream.Stream;

/** What the taint eviction and DaemonSet controllers do after a write to a Node. */
final class NodeRules {
    private final RestoreTarget target;

    NodeRules(RestoreTarget target) {
        this.target = target;
    }

    void node(Write write) {
        JsonNode present = write.before().at("/spec/taints");
        List<JsonNode> added = write.after()
                .at("/spec/taints")
                .valueStream()
                .filter(taint -> present.valueStream()
                        .noneMatch(other -> other.path("key").equals(taint.path("key"))
                                && other.path("effect").equals(taint.path("effect"))))
                .toList();
        if (write.changes("/metadata/labels") || write.changes("/spec/taints")) {
            write.add(ConsequenceType.NODE_LABELS_CHANGE);
        }
        List<JsonNode> evicting = added.stream()
                .filter(taint -> taint.path("effect").asText().equals("NoExecute"))
                .toList();
        if (evicting.isEmpty()) {
            return;
        }
        String node = write.key().name();
        Selection onNode = Selection.ALL.withSelectors(LabelSelector.ALL, FieldSelector.of("spec.nodeName=" + node));
        target.kind(Kinds.POD).ifPresent(pods -> {
            var _ = target.source().read(pods, onNode, pod -> {
                JsonNode tolerations = pod.tree().at("/spec/tolerations");
                if (evicting.stream()
                        .anyMatch(taint ->
                                tolerations.valueStream().noneMatch(toleration -> tolerates(toleration, taint)))) {
                    write.add(ConsequenceType.PODS_EVICTED, pod.key(), node);
                }
            });
        });
    }

    /** Source: Toleration.ToleratesTaint in k8s.io/api. A toleration with a time limit only delays the eviction. */
    private static boolean tolerates(JsonNode toleration, JsonNode taint) {
        return !toleration.has("tolerationSeconds")
                && Stream.of("key", "effect")
                        .allMatch(field -> toleration.path(field).asText("").isEmpty()
                                || toleration.path(field).equals(taint.path(field)))
                && (toleration.path("operator").asText().equals("Exists")
                        || toleration
                                .path("value")
                                .asText("")
                                .equals(taint.path("value").asText("")));
    }
}
