package dev.jangada.restore.readiness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.storage.ImagePulls;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.ReservedVolumes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** Reads the status of the workloads and PVCs that a plan writes or finds unchanged. Jobs are not checked, because they need not stay ready. */
public final class ReadinessCheck {
    private static final GroupKind POD = new GroupKind("", "Pod");
    private static final GroupKind DAEMON_SET = new GroupKind("apps", "DaemonSet");
    private static final Set<GroupKind> CHECKED_KINDS = Set.of(
            RestoredKinds.PVC,
            POD,
            DAEMON_SET,
            new GroupKind("apps", "Deployment"),
            new GroupKind("apps", "StatefulSet"),
            new GroupKind("apps", "ReplicaSet"),
            new GroupKind("", "ReplicationController"));

    /** Up to this many namespaces are listed one by one, which also works for users without access to the whole cluster. */
    private static final int MAX_NAMESPACE_LISTS = 20;

    private final Map<GroupKind, Set<ObjectKey>> objects = new TreeMap<>();

    private final Set<ObjectKey> reservedFor = new HashSet<>();

    private record Count(long ready, long wanted) {}

    /**
     * Reads the objects to check from a plan.
     *
     * @throws Problem if the plan is damaged
     */
    public ReadinessCheck(Plan plan) {
        plan.entries((entry, _) -> {
            entry.consequences().stream()
                    .filter(each -> each.type() == ConsequenceType.STOPPED_FOR_DATA)
                    .map(Consequence::object)
                    .filter(workload -> CHECKED_KINDS.contains(workload.groupKind()))
                    .forEach(workload -> objects.computeIfAbsent(workload.groupKind(), _ -> new TreeSet<>())
                            .add(workload));
            if (entry.has(PlannedData.Use.RESERVE)) {
                reservedFor.add(entry.target());
            }
            GroupKind kind = entry.kind().groupKind();
            if (CHECKED_KINDS.contains(kind) && entry.action() != Action.DELETE && entry.action() != Action.SKIP) {
                objects.computeIfAbsent(kind, _ -> new TreeSet<>()).add(entry.target());
            }
        });
    }

    /** A check of some objects. */
    public ReadinessCheck(Collection<ObjectKey> keys) {
        keys.stream()
                .filter(key -> CHECKED_KINDS.contains(key.groupKind()))
                .forEach(key -> objects.computeIfAbsent(key.groupKind(), _ -> new TreeSet<>())
                        .add(key));
    }

    /** Whether the plan has no workloads and no PVCs. */
    public boolean isEmpty() {
        return objects.isEmpty();
    }

    /**
     * Reads the current state.
     *
     * @throws Problem if the cluster cannot be read
     */
    public Readiness check(ObjectSource cluster) {
        Optional<ReservedVolumes> reserved =
                Optional.of(cluster).filter(_ -> !reservedFor.isEmpty()).map(ReservedVolumes::new);
        long readyPods = 0;
        long wantedPods = 0;
        long boundPvcs = 0;
        var notReady = new ArrayList<Readiness.NotReady>();
        for (var kind : objects.entrySet()) {
            boolean isPvc = kind.getKey().equals(RestoredKinds.PVC);
            Map<ObjectKey, Count> counts = read(cluster, kind.getKey(), kind.getValue());
            for (ObjectKey key : kind.getValue()) {
                Optional<Reason> unclaimed = reserved.filter(_ -> reservedFor.contains(key))
                        .flatMap(volumes -> whyUnclaimed(cluster, volumes, key));
                if (unclaimed.isPresent()) {
                    notReady.add(new Readiness.NotReady(key, "", unclaimed));
                    continue;
                }
                Count count = counts.getOrDefault(key, new Count(0, 1));
                boundPvcs += isPvc ? count.ready() : 0;
                readyPods += isPvc ? 0 : count.ready();
                wantedPods += isPvc ? 0 : count.wanted();
                if (count.ready() < count.wanted()) {
                    String state = isPvc ? "" : count.ready() + "/" + count.wanted();
                    notReady.add(new Readiness.NotReady(key, counts.containsKey(key) ? state : "NotFound"));
                }
            }
        }
        return new Readiness(
                readyPods,
                wantedPods,
                boundPvcs,
                objects.getOrDefault(RestoredKinds.PVC, Set.of()).size(),
                notReady,
                unpulled(cluster, notReady));
    }

    /** Only a hint, which the lack of a permission must not turn into an unknown state. */
    private static List<String> unpulled(ObjectSource cluster, List<Readiness.NotReady> notReady) {
        List<ObjectKey> workloads = notReady.stream()
                .map(Readiness.NotReady::object)
                .filter(key -> !key.groupKind().equals(RestoredKinds.PVC))
                .toList();
        var images = new ConcurrentSkipListSet<String>();
        try {
            cluster.kinds().find(POD).filter(_ -> !workloads.isEmpty()).ifPresent(pods -> {
                var _ = cluster.read(
                        pods,
                        inNamespacesOf(workloads)
                                .withSelectors(LabelSelector.ALL, FieldSelector.of("status.phase=Pending")),
                        pod -> images.addAll(ImagePulls.failing(pod.tree())));
            });
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
        }
        return List.copyOf(images);
    }

    private static Selection inNamespacesOf(Collection<ObjectKey> keys) {
        List<Glob> namespaces =
                keys.stream().map(ObjectKey::namespace).distinct().map(Glob::of).toList();
        return namespaces.size() > MAX_NAMESPACE_LISTS
                ? Selection.ALL
                : Selection.ALL.withNamespaces(namespaces, List.of());
    }

    private static Optional<Reason> whyUnclaimed(ObjectSource cluster, ReservedVolumes volumes, ObjectKey key) {
        return volumes.waitingFor(key)
                .flatMap(_ -> cluster.kinds()
                        .find(RestoredKinds.PVC)
                        .flatMap(kind -> cluster.get(kind, key.namespace(), key.name()))
                        .map(volumes::whyUnclaimed)
                        .orElse(Optional.of(Reason.of(RestoreMessage.DATA_NOT_CLAIMED_YET))));
    }

    private static Map<ObjectKey, Count> read(ObjectSource cluster, GroupKind kind, Set<ObjectKey> keys) {
        var counts = new HashMap<ObjectKey, Count>();
        cluster.kinds().find(kind).ifPresent(served -> {
            var _ = cluster.read(served, inNamespacesOf(keys), object -> {
                if (keys.contains(object.key())) {
                    counts.put(object.key(), count(kind, object.tree()));
                }
            });
        });
        return counts;
    }

    private static Count count(GroupKind kind, JsonNode tree) {
        JsonNode status = tree.path("status");
        String phase = status.path("phase").asText();
        if (kind.equals(RestoredKinds.PVC)) {
            return new Count(phase.equals("Bound") ? 1 : 0, 1);
        }
        if (kind.equals(POD)) {
            boolean ready = status.path("conditions")
                    .valueStream()
                    .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                            && condition.path("status").asText().equals("True"));
            return new Count(ready ? 1 : 0, phase.equals("Succeeded") ? 0 : 1);
        }
        JsonNode spec = tree.path("spec");
        boolean isDaemonSet = kind.equals(DAEMON_SET);
        long wanted = isDaemonSet
                ? status.path("desiredNumberScheduled").asLong()
                : spec.path("replicas").asLong(1);
        if (status.path("observedGeneration").asLong()
                < tree.at("/metadata/generation").asLong()) {
            // The status still describes the spec before the restore.
            return new Count(
                    0, isDaemonSet && !WorkloadSuspension.isStopped(kind, tree) ? Math.max(1, wanted) : wanted);
        }
        long ready = status.path(isDaemonSet ? "numberReady" : "readyReplicas").asLong();
        boolean rollsOut = (spec.has("strategy") && !spec.path("paused").asBoolean())
                || (spec.at("/updateStrategy/type").asText().equals("RollingUpdate")
                        && spec.at("/updateStrategy/rollingUpdate/partition").asInt() == 0);
        if (rollsOut) {
            // Ready Pods of the revision before the restore say nothing about the restored one.
            ready -= status.path(isDaemonSet ? "currentNumberScheduled" : "replicas")
                            .asLong()
                    - status.path(isDaemonSet ? "updatedNumberScheduled" : "updatedReplicas")
                            .asLong();
        }
        return new Count(Math.max(0, Math.min(ready, wanted)), wanted);
    }
}
