package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.analysis.ConsequenceAnalyzer.Origin;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.Optional;

/** Protects storage that another cluster may still use, or that an administrator has set to Retain. Thread-safe. */
final class SharedStorage {
    private final RestoreOptions options;
    private final Origin origin;
    private final SourceObjects objects;
    private final TargetInventory inventory;
    private final DataRules data;

    SharedStorage(
            RestoreOptions options, Origin origin, SourceObjects objects, TargetInventory inventory, DataRules data) {
        this.options = options;
        this.origin = origin;
        this.objects = objects;
        this.inventory = inventory;
        this.data = data;
    }

    /** Present if a PersistentVolume or VolumeSnapshotContent of the source gets the policy Retain instead of its own. */
    Optional<Consequence> retained(KubeObject source) {
        boolean isVolume = source.groupKind().equals(RestoredKinds.PV);
        if (options.has(RestoreFlag.VERBATIM)
                || !(isVolume || source.groupKind().equals(VolumeSnapshots.CONTENT))) {
            return Optional.empty();
        }
        return (mayBeShared(source) || (isVolume && inventory.isRetained(source.name())))
                        && !VolumeBodies.isRetained(source)
                ? Optional.of(new Consequence(ConsequenceType.VOLUME_RETAINED, source.key(), ""))
                : Optional.empty();
    }

    /** If the source does not say which cluster it is from, as with Velero, a provisioned volume that the target lacks may be another's. */
    private boolean mayBeShared(KubeObject volume) {
        return origin == Origin.OTHER_CLUSTER
                || (origin == Origin.UNKNOWN
                        && options.holdsBack()
                        && FormerVolume.isProvisioned(volume.tree())
                        && !inventory.hasVolume(volume.name()));
    }

    /** Present if an object is a PVC that is bound to the storage that it has in the source cluster. Each cluster has its own nodes. */
    Optional<Consequence> ofClaim(KubeObject desired) {
        if (origin == Origin.SAME_CLUSTER || !desired.groupKind().equals(RestoredKinds.PVC)) {
            return Optional.empty();
        }
        String name = desired.tree().at("/spec/volumeName").asText("");
        Optional<KubeObject> original =
                name.isEmpty() ? Optional.empty() : objects.get(new ObjectKey(RestoredKinds.PV, "", name));
        return original.filter(this::mayBeShared).flatMap(volume -> {
            JsonNode spec = data.inTarget(volume).path("spec");
            Optional<StorageLocation> location = StorageLocation.of(spec);
            boolean isShared = location.equals(StorageLocation.of(volume.tree().path("spec")))
                    && location.filter(StorageLocation::isOnNode).isEmpty()
                    && !spec.path("accessModes")
                            .valueStream()
                            .map(JsonNode::asText)
                            .allMatch("ReadOnlyMany"::equals);
            String where = location.map(StorageLocation::toString).orElse(name);
            return Optional.of(new Consequence(ConsequenceType.SHARED_VOLUME, desired.key(), where))
                    .filter(_ -> isShared);
        });
    }
}
