package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Stops and starts live workloads, for restores and moves alike. A stop keeps all PVCs, and leaves no trace after the start. Every method can
 * be repeated. See {@code docs/design/volume-restore.md}.
 */
final class WorkloadStopper {

    private static final GroupKind STATEFUL_SET = new GroupKind("apps", "StatefulSet");
    private static final GroupKind JOB = new GroupKind("batch", "Job");

    private final TargetObjects objects;
    private final ObjectSource cluster;

    WorkloadStopper(TargetObjects objects) {
        this.objects = objects;
        this.cluster = objects.target().source();
    }

    /**
     * Stops workloads and autoscalers, without waiting for their Pods.
     *
     * @param marks adds to each what the caller needs to find it again
     */
    void stop(List<KubeObject> workloads, Consumer<ObjectNode> marks) {
        // An autoscaler would undo the stop of its workload.
        for (KubeObject workload : workloads.stream()
                .sorted(Comparator.comparing(each -> !WorkloadSuspension.isAutoscaler(each.groupKind())))
                .toList()) {
            if (VolumeUsers.isActive(workload)) {
                keepPvcs(workload);
            }
            objects.updateKeepingManagers(workload.key(), tree -> {
                WorkloadSuspension.stopAll().apply(workload.key(), tree);
                marks.accept(tree);
            });
        }
    }

    /**
     * Waits until some Pods of stopped workloads are gone.
     *
     * @param marks as for {@link #stop}
     * @return a workload that was started again, or else a Pod that has not ended in time
     */
    Optional<KubeObject> awaitStopped(
            List<KubeObject> workloads, Supplier<List<KubeObject>> pods, Consumer<ObjectNode> marks) {
        List<KubeObject> left = pods.get();
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(timeout(workloads, left)).start();
        for (; !left.isEmpty(); left = pods.get()) {
            Optional<KubeObject> started = startedAgain(workloads);
            if (started.isPresent() || pauses.isOver()) {
                return Optional.of(started.orElse(left.getFirst()));
            }
            List<ObjectKey> controllers = controllers(left);
            workloads.stream()
                    .filter(set -> set.groupKind().equals(STATEFUL_SET) && controllers.contains(set.key()))
                    .forEach(this::deleteUnready);
            stop(lateJobs(controllers, workloads), marks);
            pauses.sleep();
        }
        workloads.stream()
                .filter(workload -> WorkloadSuspension.deletesPvcsWhenScaled(workload.tree()))
                .filter(set -> podsOf(set.key()).isEmpty())
                .forEach(this::releasePvcs);
        return Optional.empty();
    }

    private Optional<KubeObject> startedAgain(List<KubeObject> workloads) {
        return workloads.stream()
                .flatMap(workload -> objects.find(workload.key()).stream())
                .filter(VolumeUsers::isActive)
                .findFirst();
    }

    /**
     * Starts a workload or an autoscaler that is stopped.
     *
     * @param unmark removes the caller's marks, and returns whether nothing else keeps it stopped
     */
    void start(ObjectKey workload, Predicate<ObjectNode> unmark) {
        objects.updateKeepingManagers(workload, tree -> {
            if (unmark.test(tree)) {
                // After the start, no mark would lead a repeated run here.
                releasePvcs(KubeObject.of(tree));
                WorkloadSuspension.resume(tree);
            }
        });
    }

    /** A StatefulSet stops its Pods one after the other. */
    private static Duration timeout(List<KubeObject> workloads, List<KubeObject> pods) {
        long grace = pods.stream()
                .mapToLong(pod ->
                        pod.tree().at("/spec/terminationGracePeriodSeconds").asLong())
                .max()
                .orElse(0);
        long replicas = workloads.stream()
                .mapToLong(each -> each.tree().at("/status/replicas").asLong())
                .sum();
        return DataRun.DELETION_TIMEOUT.plusSeconds(grace * Math.max(1, replicas));
    }

    private static List<ObjectKey> controllers(List<KubeObject> pods) {
        return pods.stream()
                .flatMap(pod -> PodTemplates.controller(pod).stream())
                .distinct()
                .toList();
    }

    private static boolean isAmong(List<KubeObject> workloads, ObjectKey key) {
        return workloads.stream().map(KubeObject::key).anyMatch(key::equals);
    }

    /** Those of some controllers that are Jobs which a CronJob has created just before it was suspended. */
    private List<KubeObject> lateJobs(List<ObjectKey> controllers, List<KubeObject> workloads) {
        return controllers.stream()
                .filter(job -> job.groupKind().equals(JOB) && !isAmong(workloads, job))
                .flatMap(job -> objects.find(job).stream())
                .filter(job -> PodTemplates.controller(job)
                        .filter(owner -> isAmong(workloads, owner))
                        .isPresent())
                .toList();
    }

    /**
     * Under the default policy OrderedReady, the controller deletes no unready Pod while a lower one is unready too (processCondemned).
     * This keeps its order, from the highest ordinal down.
     */
    private void deleteUnready(KubeObject set) {
        podsOf(set.key()).stream()
                .max(Comparator.comparingInt((KubeObject pod) -> pod.name().length())
                        .thenComparing(KubeObject::name))
                .filter(pod -> !HeldPvcs.isTerminating(pod) && !isReady(pod))
                .ifPresent(pod -> {
                    // Someone else may have scaled it to zero.
                    keepPvcs(set);
                    objects.requestDeletion(pod);
                });
    }

    private static boolean isReady(KubeObject pod) {
        return pod.tree()
                .at("/status/conditions")
                .valueStream()
                .anyMatch(condition -> condition.path("type").asText().equals("Ready")
                        && condition.path("status").asText().equals("True"));
    }

    private List<KubeObject> podsOf(ObjectKey workload) {
        return TargetObjects.list(
                cluster,
                PodTemplates.POD,
                workload.namespace(),
                pod -> PodTemplates.controller(pod).equals(Optional.of(workload)));
    }

    /**
     * A GitOps sync can put {@code whenScaled: Delete} back while the Pods end. The controller then makes each Pod the owner of its PVCs.
     * The garbage collector keeps a PVC that has a second owner, which is its Namespace meanwhile.
     */
    private void keepPvcs(KubeObject set) {
        for (KubeObject pvc : pvcsDeletedWhenScaled(set)) {
            objects.find(new ObjectKey(RestoredKinds.NAMESPACE, "", set.namespace()))
                    .filter(_ -> !isKept(pvc))
                    .ifPresent(namespace -> objects.updateKeepingManagers(
                            pvc.key(),
                            tree -> tree.withArray("/metadata/ownerReferences")
                                    .addObject()
                                    .put("apiVersion", "v1")
                                    .put("kind", namespace.kind())
                                    .put("name", namespace.name())
                                    .put("uid", namespace.uid())));
        }
    }

    /** The reference to a Pod goes too, because the garbage collector may not have seen its end yet. */
    private void releasePvcs(KubeObject set) {
        pvcsDeletedWhenScaled(set).stream()
                .filter(WorkloadStopper::isKept)
                .forEach(pvc -> objects.updateKeepingManagers(
                        pvc.key(),
                        tree -> tree.withArray("/metadata/ownerReferences")
                                .removeIf(owner -> owner.path("kind").asText().matches("Namespace|Pod"))));
    }

    private static boolean isKept(KubeObject pvc) {
        return pvc.tree()
                .at("/metadata/ownerReferences")
                .findValuesAsText("kind")
                .contains(RestoredKinds.NAMESPACE.kind());
    }

    private List<KubeObject> pvcsDeletedWhenScaled(KubeObject workload) {
        ObjectNode set = workload.tree();
        return WorkloadSuspension.deletesPvcsWhenScaled(set)
                ? TargetObjects.list(
                        cluster,
                        RestoredKinds.PVC,
                        workload.namespace(),
                        pvc -> PodTemplates.ordinal(set, pvc.name()).isPresent())
                : List.of();
    }
}
