package dev.jangada.restore.data;

import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.List;

/** What a restore does to the volume of a PVC, in the order in which {@link VolumeRunner} does it. Each step can be repeated. */
enum VolumeStep {
    /** Finds the users and their node while they run, and looks for obstacles. */
    CHECK,
    /** Provisions and mounts a volume of the class, and deletes it again. */
    TEST_CLASS,
    /** Mounts the volume beside its Pods, checks that the files fit, and saves most of the current ones. */
    SAVE_AHEAD,
    /** Fails if the workloads run, because their writes would be lost. */
    REQUIRE_STOPPED,
    STOP,
    /** Tries to mount a volume that may be lost. If that works, the volume is kept or filled, and only {@link #START} is left. */
    MOUNT_OLD,
    /** Mounts the volume, saves its files, and overwrites them. */
    WRITE,
    /** Writes a new volume under a temporary PVC. */
    FILL,
    /** Gives the PVC that new volume. */
    BIND,
    /** Gives the PVC the volume that it had before the restore that is undone. */
    BIND_PREVIOUS,
    START;

    /** The steps of an entry that restores only the volume of a PVC. */
    static List<VolumeStep> of(PlanEntry entry) {
        PlannedData data = entry.data().orElseThrow();
        return switch (data.use()) {
            case OVERWRITE -> data.files().isEmpty() ? List.of(START) : List.of(CHECK, SAVE_AHEAD, STOP, WRITE, START);
            case IF_LOST -> List.of(CHECK, TEST_CLASS, STOP, MOUNT_OLD, FILL, BIND, START);
            case REPLACE, RESERVE -> List.of(STOP, FILL, BIND, START);
            case PREPARE -> List.of(FILL);
            case MOVE -> List.of(REQUIRE_STOPPED, STOP, FILL, BIND, START);
            case PREVIOUS_VOLUME ->
                entry.has(ConsequenceType.VOLUME_RETURNS)
                        ? List.of(STOP, BIND_PREVIOUS, START)
                        : List.of(BIND_PREVIOUS, START);
            // These PVCs are created among the other objects, and VolumeFiller holds back their Pods.
            case NEW_VOLUME, IF_EMPTY, KEPT -> List.of();
            // PutBackRunner does these, with nothing to stop or to start.
            case PUT_BACK, TAKE_BACK -> List.of();
        };
    }
}
