package dev.jangada.restore;

import dev.jangada.kube.model.ObjectKey;
import java.util.List;
import java.util.Optional;

/** The volume backups that belong to the source of a restore, for its planner. Must be safe for use by several threads. */
public interface VolumeBackups {

    /** The files of a PVC, by its key in the source; empty if they were not backed up. */
    Optional<StoredData> find(ObjectKey pvc);

    /** Whether the files of a PVC, by its key in the source, are known to be unfit to start a workload on. The notes say why. */
    default boolean isBad(ObjectKey pvc) {
        return false;
    }

    /** The PVCs with the log of the database whose data a PVC has, or the reverse. All keys are those of the source. */
    default List<ObjectKey> restOfServer(ObjectKey pvc) {
        return List.of();
    }

    /** What the user must know about the planned entries that have {@link PlanEntry#data()}, and about other data of the source. */
    List<Reason> notes(List<PlanEntry> entries);

    /** Why no files can be written in the target; empty if nothing is known against it. Only asked if the plan writes some. */
    Optional<Reason> obstacle();
}
