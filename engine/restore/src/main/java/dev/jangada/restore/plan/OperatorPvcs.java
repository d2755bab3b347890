package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The PVCs that an operator creates. For a new custom resource, it takes their volumes for empty, whatever files they have. */
final class OperatorPvcs {

    private static final GroupKind CLOUDNATIVE_PG = new GroupKind("postgresql.cnpg.io", "Cluster");

    private OperatorPvcs() {}

    /** The custom resource that owns a PVC or its Pod. By default, Strimzi owns only the Pods. */
    static Optional<ObjectKey> owner(ObjectSource source, KubeObject pvc) {
        return customOwners(pvc)
                .findFirst()
                .or(() -> VolumeUsers.of(source, pvc.key()).pods().stream()
                        .flatMap(pod -> PodTemplates.controller(pod).stream())
                        .filter(owner -> NeededStatus.isCustom(owner.groupKind()))
                        .findFirst());
    }

    private static Stream<ObjectKey> customOwners(KubeObject pvc) {
        return pvc.tree()
                .at("/metadata/ownerReferences")
                .valueStream()
                .map(owner -> new ObjectKey(
                        PodTemplates.kindOf(owner),
                        pvc.namespace(),
                        owner.path("name").asText()))
                .filter(owner -> NeededStatus.isCustom(owner.groupKind()));
    }

    /**
     * Whether the operator continues with the data of PVCs that exist, without an owner, before their custom resource does. Source:
     * reconcileRestoredCluster of CloudNativePG.
     */
    static boolean adoptsPvcs(ObjectKey owner) {
        return owner.groupKind().equals(CLOUDNATIVE_PG);
    }

    /** A backed-up PVC as its operator adopts it: with its labels and annotations, and without its owner and former volume. */
    static KubeObject orphan(KubeObject pvc) {
        ObjectNode tree = pvc.tree();
        tree.withObjectProperty("metadata").remove(List.of("ownerReferences", "managedFields"));
        VolumeBodies.removeVolume(tree);
        return KubeObject.of(tree);
    }
}
