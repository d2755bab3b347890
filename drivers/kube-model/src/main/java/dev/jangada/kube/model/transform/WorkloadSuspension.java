package dev.jangada.kube.model.transform;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Restores workloads stopped, so that users can inspect a restored cluster before it starts working. Annotations store the old values, from
 * which {@link #resume} starts a workload again.
 *
 * <p>A HorizontalPodAutoscaler leaves zero replicas alone, unless it can scale to zero itself. Such a one gets a target that does not exist.
 * KEDA's objects get KEDA's own annotation for a pause.
 */
public final class WorkloadSuspension {
    /** The annotation with the original {@code spec.suspend}. */
    public static final String SUSPEND = "jangada.dev/suspend";

    /** The annotation with the original number of replicas. */
    public static final String REPLICAS = "jangada.dev/replicas";

    /** The annotation with the original {@code whenScaled} policy of a StatefulSet. */
    private static final String WHEN_SCALED = "jangada.dev/when-scaled";

    /** The node selector of a stopped DaemonSet, which no node matches. */
    private static final String STOPPED_SELECTOR = "jangada.dev/stopped";

    /** Precedes the name of the target of a stopped autoscaler. */
    private static final String NO_TARGET = "jangada-stopped-";

    private static final GroupKind HPA = new GroupKind("autoscaling", "HorizontalPodAutoscaler");
    /** The annotation with the original value of {@link #KEDA_PAUSED}; empty if there was none. */
    private static final String PAUSED = "jangada.dev/paused";

    private static final String KEDA_PAUSED = "autoscaling.keda.sh/paused";

    private static final List<String> MARKS = List.of(SUSPEND, REPLICAS, WHEN_SCALED, PAUSED);

    /** The kinds that can create Pods while every workload has zero replicas. */
    public static final List<GroupKind> AUTOSCALERS =
            List.of(HPA, new GroupKind("keda.sh", "ScaledObject"), new GroupKind("keda.sh", "ScaledJob"));

    private static final String RETENTION_POLICY = "persistentVolumeClaimRetentionPolicy";
    private static final GroupKind JOB = new GroupKind("batch", "Job");
    private static final GroupKind DAEMON_SET = new GroupKind("apps", "DaemonSet");
    private static final Set<GroupKind> SCALED = Set.of(
            TransformedKinds.DEPLOYMENT,
            TransformedKinds.STATEFUL_SET,
            TransformedKinds.REPLICA_SET,
            TransformedKinds.REPLICATION_CONTROLLER);
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    private WorkloadSuspension() {}

    /** Stops every kind of workload that can be stopped. Pods without a controller cannot. */
    public static Transform stopAll() {
        return Transform.of(List.of(scaleToZero(), suspendCronJobs(), suspend(JOB), WorkloadSuspension::stopDaemonSet));
    }

    /** Suspends CronJobs that are not suspended already. */
    public static Transform suspendCronJobs() {
        return suspend(TransformedKinds.CRON_JOB);
    }

    private static Transform suspend(GroupKind kind) {
        return (original, tree) -> {
            if (original.groupKind().equals(kind)
                    && tree.path("spec") instanceof ObjectNode spec
                    && !spec.path("suspend").asBoolean()) {
                annotate(tree, SUSPEND, "false");
                spec.put("suspend", true);
            }
        };
    }

    /** Scales Deployments, StatefulSets, ReplicaSets and ReplicationControllers to zero. A missing number of replicas means one. */
    public static Transform scaleToZero() {
        return (original, tree) -> {
            stopAutoscaler(original, tree);
            if (!SCALED.contains(original.groupKind()) || !(tree.path("spec") instanceof ObjectNode spec)) {
                return;
            }
            JsonNode replicas = spec.path("replicas");
            boolean absent = replicas.isMissingNode() || replicas.isNull();
            if (absent || (replicas.isIntegralNumber() && replicas.asLong() > 0)) {
                annotate(tree, REPLICAS, absent ? "1" : replicas.asText());
                spec.put("replicas", 0);
            }
            if (!spec.path("volumeClaimTemplates").isEmpty()) {
                retainPvcs(tree, spec);
            }
        };
    }

    private static void stopAutoscaler(ObjectKey original, ObjectNode tree) {
        if (!scalesFromZero(original.groupKind(), tree)) {
            return;
        }
        if (!original.groupKind().equals(HPA)) {
            annotate(tree, PAUSED, annotation(tree, KEDA_PAUSED));
            annotate(tree, KEDA_PAUSED, "true");
        } else if (tree.at("/spec/scaleTargetRef") instanceof ObjectNode target) {
            target.put("name", NO_TARGET + target.path("name").asText());
        }
    }

    /** Whether an object is an autoscaler that would start Pods although its target has none. */
    public static boolean scalesFromZero(GroupKind kind, JsonNode tree) {
        return kind.equals(HPA)
                ? tree.at("/spec/minReplicas").asInt(1) == 0 && !isStopped(HPA, tree)
                : isAutoscaler(kind) && !annotation(tree, KEDA_PAUSED).equals("true");
    }

    public static boolean isAutoscaler(GroupKind kind) {
        return AUTOSCALERS.contains(kind);
    }

    /** Whether an object is a StatefulSet with {@code whenScaled: Delete}, or was one before it was stopped. */
    public static boolean deletesPvcsWhenScaled(JsonNode tree) {
        return tree.path("spec")
                        .path(RETENTION_POLICY)
                        .path("whenScaled")
                        .asText()
                        .equals("Delete")
                || annotation(tree, WHEN_SCALED).equals("Delete");
    }

    /** With {@code whenScaled: Delete}, zero replicas would delete all PVCs. Retain is always explicit, because a merge keeps a live Delete. */
    private static void retainPvcs(ObjectNode tree, ObjectNode spec) {
        ObjectNode policy = child(spec, RETENTION_POLICY);
        if (policy.path("whenScaled").asText().equals("Delete")) {
            annotate(tree, WHEN_SCALED, "Delete");
        }
        policy.put("whenScaled", "Retain");
    }

    private static void stopDaemonSet(ObjectKey original, ObjectNode tree) {
        if (original.groupKind().equals(DAEMON_SET) && tree.at("/spec/template/spec") instanceof ObjectNode pod) {
            child(pod, "nodeSelector").put(STOPPED_SELECTOR, "true");
        }
    }

    /** Whether workloads of a kind can be stopped. */
    public static boolean canStop(GroupKind kind) {
        return SCALED.contains(kind)
                || kind.equals(JOB)
                || kind.equals(TransformedKinds.CRON_JOB)
                || kind.equals(DAEMON_SET)
                || isAutoscaler(kind);
    }

    /** Whether a workload has the marks of a stopped restore. */
    public static boolean isStopped(GroupKind kind, JsonNode tree) {
        if (kind.equals(DAEMON_SET)) {
            return tree.at("/spec/template/spec/nodeSelector").has(STOPPED_SELECTOR);
        }
        if (kind.equals(HPA)) {
            return tree.at("/spec/scaleTargetRef/name").asText().startsWith(NO_TARGET);
        }
        JsonNode annotations = tree.path("metadata").path("annotations");
        return canStop(kind) && MARKS.stream().anyMatch(annotations::has);
    }

    /** Starts a stopped workload in place, and removes the marks. A number of replicas that a user has set meanwhile stays. */
    public static void resume(ObjectNode tree) {
        if (isStopped(HPA, tree) && tree.at("/spec/scaleTargetRef") instanceof ObjectNode target) {
            target.put("name", target.path("name").asText().substring(NO_TARGET.length()));
        }
        if (tree.at("/spec/template/spec") instanceof ObjectNode pod
                && pod.path("nodeSelector") instanceof ObjectNode selector) {
            selector.remove(STOPPED_SELECTOR);
            if (selector.isEmpty()) {
                pod.remove("nodeSelector");
            }
        }
        if (!(tree.at("/metadata/annotations") instanceof ObjectNode annotations)
                || !(tree.path("spec") instanceof ObjectNode spec)) {
            return;
        }
        if (annotations.has(SUSPEND)) {
            spec.put("suspend", false);
        }
        String replicas = annotations.path(REPLICAS).asText();
        if (NUMBER.matcher(replicas).matches() && spec.path("replicas").asInt() == 0) {
            spec.put("replicas", Integer.parseInt(replicas));
        }
        if (annotations.path(WHEN_SCALED).asText().equals("Delete")) {
            child(spec, RETENTION_POLICY).put("whenScaled", "Delete");
        }
        if (annotations.has(PAUSED) && annotation(tree, PAUSED).isEmpty()) {
            annotations.remove(KEDA_PAUSED);
        } else if (annotations.has(PAUSED)) {
            annotations.put(KEDA_PAUSED, annotation(tree, PAUSED));
        }
        annotations.remove(MARKS);
    }

    private static String annotation(JsonNode tree, String name) {
        return tree.path("metadata").path("annotations").path(name).asText("");
    }

    private static void annotate(ObjectNode tree, String name, String value) {
        child(child(tree, "metadata"), "annotations").put(name, value);
    }

    /** The map in a field. Replaces a value of another type, as in a damaged file. */
    private static ObjectNode child(ObjectNode parent, String field) {
        return parent.path(field) instanceof ObjectNode present ? present : parent.putObject(field);
    }
}
