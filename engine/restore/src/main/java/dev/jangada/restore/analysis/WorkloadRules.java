package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the workload controllers and the HorizontalPodAutoscaler controller do with Pods. */
final class WorkloadRules {
    /** A rollout that replaces no Pod, as a StatefulSet partition above all ordinals. */
    private static final int FULLY_HELD = Integer.MAX_VALUE;

    private final TargetState state;
    private final StorageRules storage;
    private final BackendRules backends;

    WorkloadRules(TargetState state, StorageRules storage, BackendRules backends) {
        this.state = state;
        this.storage = storage;
        this.backends = backends;
    }

    /** Analyzes a write to a Deployment, StatefulSet, DaemonSet, ReplicaSet, ReplicationController, Job or Pod. */
    void workload(Write write) {
        GroupKind kind = write.kind();
        Workload before = Workload.of(kind, write.before());
        Workload after = Workload.of(kind, write.after());
        if (write.addsObject() && (kind.equals(Kinds.JOB) || kind.equals(Kinds.POD))) {
            // An undo sends the saved status, but the API server drops it.
            after = Workload.of(kind, write.after().<ObjectNode>deepCopy().without("status"));
        } else if (write.isUpdate() && Workload.isFinished(write.before())) {
            after = after.withReplicas(0);
            finishedJob(write);
        }
        state.planWorkload(write.key(), after);
        stopped(write);
        pods(write, before.replicas(), after.replicas());
        if (kind.equals(Kinds.STATEFUL_SET) && !write.isDelete()) {
            storage.scaleDown(write, write.key(), before, after);
        }
        if (before.replicas() > 0 && after.replicas() == 0) {
            backends.podsStop(write, before);
        }
        if (after.replicas() > 0 && after.replicas() != before.replicas() && isScalable(kind)) {
            existingAutoscaler(write, after);
        }
    }

    private static boolean isScalable(GroupKind kind) {
        return !kind.equals(Kinds.DAEMON_SET) && !kind.equals(Kinds.JOB) && !kind.equals(Kinds.POD);
    }

    private static void stopped(Write write) {
        if (WorkloadSuspension.isStopped(write.kind(), write.after())) {
            write.add(ConsequenceType.STOPPED);
        }
    }

    private static void pods(Write write, int before, int after) {
        // A recreated StatefulSet adopts its Pods. Those of other kinds are deleted with their owner.
        boolean losesPods =
                write.removesObject() && (write.isDelete() || !write.kind().equals(Kinds.STATEFUL_SET));
        int kept = losesPods ? 0 : Math.min(before, after);
        String scale = isScalable(write.kind()) ? Write.transition(before, after) : "";
        if (kept < before) {
            write.add(kept == 0 ? ConsequenceType.PODS_STOP : ConsequenceType.SCALED_DOWN, scale);
        }
        if (kept < after) {
            write.add(
                    write.kind().equals(Kinds.JOB) && kept == 0 ? ConsequenceType.JOB_RUNS : ConsequenceType.PODS_START,
                    scale);
        }
        if (kept > 0) {
            keptPods(write, after);
        }
    }

    private static void keptPods(Write write, int replicas) {
        if (write.kind().equals(Kinds.JOB) || write.kind().equals(Kinds.POD)) {
            if (isLowered(write, "/spec/activeDeadlineSeconds")) {
                write.add(ConsequenceType.PODS_STOP, "activeDeadlineSeconds");
            }
            if (write.kind().equals(Kinds.POD) && !imageChanges(write, "/spec").isEmpty()) {
                write.add(ConsequenceType.VERSION_CHANGES, imageChanges(write, "/spec"));
            }
            return;
        }
        if (write.changes("/spec/selector")) {
            write.add(ConsequenceType.PODS_START);
        }
        // These replace Pods whatever the update strategy is.
        boolean movesPods = write.changes("/spec/ordinals")
                || (write.kind().equals(Kinds.DAEMON_SET)
                        && Stream.of("nodeSelector", "affinity", "tolerations")
                                .anyMatch(field -> write.changes("/spec/template/spec/" + field)));
        if (movesPods) {
            write.add(ConsequenceType.PODS_RESTART);
        }
        int held = heldPods(write.kind(), write.after());
        if (write.changes("/spec/template")) {
            String images = imageChanges(write, "/spec/template/spec");
            if (held >= replicas) {
                write.add(ConsequenceType.ROLLOUT_HELD, images);
            } else {
                write.add(images.isEmpty() ? ConsequenceType.PODS_RESTART : ConsequenceType.VERSION_CHANGES, images);
            }
        } else if (held < replicas && held < heldPods(write.kind(), write.before())) {
            write.add(ConsequenceType.ROLLOUT_CONTINUES);
        }
    }

    /** The number of Pods that a rollout leaves alone. ReplicaSets and ReplicationControllers have no rollouts. */
    private static int heldPods(GroupKind kind, JsonNode tree) {
        JsonNode spec = tree.path("spec");
        boolean rollsOut =
                kind.equals(Kinds.DEPLOYMENT) || kind.equals(Kinds.STATEFUL_SET) || kind.equals(Kinds.DAEMON_SET);
        return !rollsOut
                        || spec.path("paused").asBoolean()
                        || spec.at("/updateStrategy/type").asText().equals("OnDelete")
                ? FULLY_HELD
                : spec.at("/updateStrategy/rollingUpdate/partition").asInt();
    }

    /** The images that differ, such as {@code db:16 → db:15}; empty if none does. */
    private static String imageChanges(Write write, String podSpec) {
        Map<String, String> before = images(write.before().at(podSpec));
        return images(write.after().at(podSpec)).entrySet().stream()
                .filter(container -> !before.getOrDefault(container.getKey(), container.getValue())
                        .equals(container.getValue()))
                .map(container -> Write.transition(before.getOrDefault(container.getKey(), ""), container.getValue()))
                .distinct()
                .collect(Collectors.joining(", "));
    }

    private static Map<String, String> images(JsonNode podSpec) {
        var images = new LinkedHashMap<String, String>();
        for (String list : List.of("initContainers", "containers")) {
            podSpec.path(list)
                    .forEach(container -> images.put(
                            container.path("name").asText(),
                            container.path("image").asText()));
        }
        return images;
    }

    private static void finishedJob(Write write) {
        if (isLowered(write, "/spec/ttlSecondsAfterFinished")) {
            write.add(ConsequenceType.FINISHED_JOB_DELETED);
        }
    }

    /** Whether a limit is added or gets lower. */
    private static boolean isLowered(Write write, String pointer) {
        return write.after().at(pointer).asLong(Long.MAX_VALUE)
                < write.before().at(pointer).asLong(Long.MAX_VALUE);
    }

    /** Analyzes a write to a CronJob. The controller starts the most recent run that was missed since the last one, or since creation. */
    void cronJob(Write write) {
        stopped(write);
        if (write.removesObject() && !write.before().at("/status/active").isEmpty()) {
            write.add(ConsequenceType.PODS_STOP);
        }
        if (write.isDelete() || write.after().at("/spec/suspend").asBoolean()) {
            return;
        }
        if (write.addsObject()) {
            write.add(ConsequenceType.CRON_JOB_SCHEDULED);
        } else if (Stream.of("suspend", "schedule", "timeZone", "startingDeadlineSeconds")
                .anyMatch(field -> write.changes("/spec/" + field))) {
            write.add(ConsequenceType.CRON_JOB_CATCHES_UP);
        }
    }

    private void existingAutoscaler(Write write, Workload after) {
        state.autoscalerOf(write.key()).ifPresent(hpa -> {
            write.add(ConsequenceType.AUTOSCALER_OVERRIDES, hpa.name());
            if (after.replicas() > hpa.max()) {
                storage.scaleDownByAutoscaler(write, write.key(), after, after.withReplicas(hpa.max()));
            }
        });
    }

    /** Analyzes a write to a HorizontalPodAutoscaler. It enforces its range even without metrics, but leaves 0 replicas alone. */
    void autoscaler(Write write) {
        if (write.isDelete()) {
            return;
        }
        stopped(write);
        TargetState.Autoscaler hpa = TargetState.Autoscaler.of(write.key(), write.after());
        Workload workload = state.workloadAfter(hpa.workload());
        int replicas = Math.min(Math.max(workload.replicas(), hpa.min()), hpa.max());
        if (workload.replicas() > 0 && replicas != workload.replicas()) {
            write.add(
                    ConsequenceType.AUTOSCALER_SCALES, hpa.workload(), Write.transition(workload.replicas(), replicas));
            storage.scaleDownByAutoscaler(write, hpa.workload(), workload, workload.withReplicas(replicas));
        }
    }
}
