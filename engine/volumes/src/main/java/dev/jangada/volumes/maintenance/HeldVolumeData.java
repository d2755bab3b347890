package dev.jangada.volumes.maintenance;

import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the backups of a volume that later ones must not replace, because the volume has lost its data or belongs to a new PVC. */
final class HeldVolumeData {

    /** A volume has lost its data if it shrinks by more than this factor from one backup to the next. */
    private static final int LOSS_FACTOR = 10;

    /** The data has returned once the volume is smaller than before by no more than this factor. */
    private static final int RETURN_FACTOR = 2;

    private HeldVolumeData() {}

    /**
     * Returns the backups before and after a loss that still lasts, and the last backup of each earlier PVC of this name.
     *
     * @param oldestFirst the complete backups of one volume
     * @param replacedSince replaced PVCs whose last backup is older no longer count, unless their data is still lost
     */
    static Set<Id> of(List<VolumeBackup> oldestFirst, Instant replacedSince) {
        var held = new HashSet<Id>();
        VolumeBackup good = oldestFirst.getFirst();
        VolumeBackup previous = good;
        VolumeBackup firstBad = good;
        for (VolumeBackup next : oldestFirst) {
            boolean isReplaced = isOtherClaim(previous, next);
            if (isReplaced && !previous.time().isBefore(replacedSince)) {
                held.add(previous.id());
            }
            boolean isLost = !previous.equals(good);
            if (!isSmaller(next.summary(), good.summary(), isLost || isReplaced ? RETURN_FACTOR : LOSS_FACTOR)) {
                good = next;
            } else if (!isLost) {
                firstBad = next;
            }
            previous = next;
        }
        if (!good.equals(previous)) {
            held.add(good.id());
            // Without it, a volume that slowly fills with new data would not look like a sudden loss next time.
            held.add(firstBad.id());
        }
        return held;
    }

    private static boolean isOtherClaim(VolumeBackup one, VolumeBackup other) {
        return one.claimUid().isPresent()
                && other.claimUid().isPresent()
                && !one.claimUid().equals(other.claimUid());
    }

    private static boolean isSmaller(VolumeSummary now, VolumeSummary before, int factor) {
        return now.bytes() * factor < before.bytes() || (now.files() == 0 && before.files() > 0);
    }
}
