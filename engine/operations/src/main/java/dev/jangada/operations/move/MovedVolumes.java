package dev.jangada.operations.move;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeBackups;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The files that one backup of a move has read, for the plans of its restores. */
interface MovedVolumes extends VolumeBackups {

    /** By their PVCs. */
    Map<ObjectKey, StoredData> volumes();

    @Override
    default Optional<StoredData> find(ObjectKey pvc) {
        return Optional.ofNullable(volumes().get(pvc));
    }

    @Override
    default List<Reason> notes(List<PlanEntry> entries) {
        return List.of();
    }

    /** The plan of the move has checked the hosts. */
    @Override
    default Optional<Reason> obstacle() {
        return Optional.empty();
    }
}
