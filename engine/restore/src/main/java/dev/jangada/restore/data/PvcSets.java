package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.restore.RestoredKinds;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Finds the PVCs of a namespace that belong together. All lists have names, sorted. */
public final class PvcSets {

    private final List<KubeObject> pvcs;
    private final List<KubeObject> workloads;

    /**
     * Lists the bound PVCs and the workloads. Ephemeral volumes are left out, because stopping their Pods deletes them.
     *
     * @throws dev.jangada.problem.Problem if the cluster cannot be read
     */
    public PvcSets(ObjectSource cluster, String namespace) {
        this.workloads = PodTemplates.WORKLOADS.stream()
                .flatMap(kind -> TargetObjects.list(cluster, kind, namespace, _ -> true).stream())
                .toList();
        List<ObjectNode> pods = TargetObjects.list(cluster, PodTemplates.POD, namespace, _ -> true).stream()
                .map(KubeObject::tree)
                .toList();
        this.pvcs = TargetObjects.list(
                cluster,
                RestoredKinds.PVC,
                namespace,
                pvc -> !DataMarks.volumeName(pvc).isEmpty()
                        && !DataMarks.isHelper(pvc)
                        && pods.stream().noneMatch(pod -> PodTemplates.isEphemeral(pod, pvc.name())));
    }

    public List<String> all() {
        return names(_ -> true);
    }

    /** Those whose data a restore has overwritten only in part. */
    public List<String> incomplete() {
        return names(pvc -> !DataMarks.incompleteSince(pvc).isEmpty());
    }

    /** The workloads that have PVCs, without those that another workload has created. */
    public List<KubeObject> workloads() {
        return workloads.stream()
                .filter(workload -> isIndependent(workload) && !of(workload).isEmpty())
                .toList();
    }

    /** The PVCs of a workload, including those of replicas that were scaled away. */
    public List<String> of(KubeObject workload) {
        ObjectNode tree = workload.tree();
        return names(pvc -> PodTemplates.mounts(tree, pvc.name()));
    }

    /** The PVCs that are part of an application, such as a Helm release, and those that its workloads mount. */
    public List<String> ofApplication(Predicate<KubeObject> isPart) {
        Set<String> mounted = workloads().stream()
                .filter(isPart)
                .flatMap(workload -> of(workload).stream())
                .collect(Collectors.toSet());
        return names(isPart.or(pvc -> mounted.contains(pvc.name())));
    }

    /** The PVCs of other replicas of a StatefulSet that are from the same claim template as one of some PVCs. */
    public List<String> otherReplicas(KubeObject workload, Collection<String> some) {
        ObjectNode tree = workload.tree();
        Function<String, Optional<String>> template = name ->
                PodTemplates.ordinal(tree, name).map(ordinal -> name.substring(0, name.length() - ordinal.length()));
        Set<String> templates =
                some.stream().map(template).flatMap(Optional::stream).collect(Collectors.toSet());
        return names(pvc -> !some.contains(pvc.name())
                && template.apply(pvc.name()).filter(templates::contains).isPresent());
    }

    /** Whether a workload mounts a PVC, which need not exist, and also one of some others. */
    public boolean isMountedWith(String pvc, Collection<String> others) {
        return workloads().stream()
                .anyMatch(workload ->
                        PodTemplates.mounts(workload.tree(), pvc) && !Collections.disjoint(of(workload), others));
    }

    /** Whether a workload cannot run all its replicas without a PVC, which need not exist. */
    public boolean isNeeded(String pvc) {
        return workloads.stream()
                .filter(PvcSets::isIndependent)
                .map(KubeObject::tree)
                .anyMatch(workload -> !VolumeUsers.isFinishedJob(workload)
                        && (PodTemplates.namedPvcs(workload).contains(pvc)
                                || PodTemplates.belongsToReplica(workload, pvc)));
    }

    private static boolean isIndependent(KubeObject workload) {
        return PodTemplates.controller(workload)
                .filter(owner -> PodTemplates.WORKLOADS.contains(owner.groupKind()))
                .isEmpty();
    }

    private List<String> names(Predicate<KubeObject> wanted) {
        return pvcs.stream().filter(wanted).map(KubeObject::name).sorted().toList();
    }
}
