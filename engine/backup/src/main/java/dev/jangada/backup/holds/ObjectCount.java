package dev.jangada.backup.holds;

import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.kube.model.SelectionJson;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Tells a loss of objects from the end of a short rise, such as the namespaces of a test run. The usual number of objects follows a fall
 * at once, but takes a week to follow a tenfold rise.
 */
record ObjectCount(BackupHolds earlier, OpenHolds holds) {

    /** The kinds whose number changes with the load. */
    private static final Set<String> TRANSIENT_KINDS =
            Set.of("Event", "Pod", "Job", "Lease", "ReplicaSet", "EndpointSlice");

    private static final Duration TENFOLD_RISE = Duration.ofDays(7);

    /** Cluster-scoped objects are left out, because even an empty cluster has hundreds. */
    static long of(BackupManifest manifest) {
        return manifest.kinds().stream()
                .filter(kind -> kind.kind().namespaced()
                        && !TRANSIENT_KINDS.contains(kind.kind().kind()))
                .mapToLong(BackedUpKind::objects)
                .sum();
    }

    /**
     * Opens or closes the hold of the objects.
     *
     * @param stored the usual number until now
     * @return the usual number from now on
     */
    long judge(BackupManifest manifest, OptionalLong stored) {
        long count = of(manifest);
        holds.find(Hold.OBJECTS, HoldReason.OMITTED)
                .filter(hold -> manifest.bytes() * BackupJudge.RETURN_FACTOR >= hold.bytes())
                .ifPresent(_ -> holds.close(Hold.OBJECTS, HoldReason.OMITTED));
        if (holds.find(Hold.OBJECTS, HoldReason.SHRUNK).isPresent()) {
            if (count * BackupJudge.RETURN_FACTOR < stored.orElse(0)) {
                return stored.orElseThrow();
            }
            holds.close(Hold.OBJECTS, HoldReason.SHRUNK);
            return Math.min(count, stored.orElse(count));
        }
        Backup last = earlier.ofThisCluster()
                .filter(backup -> earlier.manifest(backup).isPresent())
                .findFirst()
                .orElse(null);
        if (last == null) {
            // The usual number is in a tag, so a loss shows even if no earlier backup can be read.
            Optional<Backup> unread = earlier.ofThisCluster().findFirst();
            if (unread.isEmpty() || count * BackupJudge.LOSS_FACTOR >= stored.orElse(0)) {
                return count;
            }
            holds.open(Hold.OBJECTS, HoldReason.SHRUNK, Optional.of(Hold.Copy.in(unread.get(), 0)));
            return stored.orElseThrow();
        }
        BackupManifest before = earlier.manifest(last).orElseThrow();
        long usual = stored.orElse(of(before));
        Hold.Copy copy = Hold.Copy.in(last, before.bytes());
        if (count * BackupJudge.LOSS_FACTOR < of(before)
                && !SelectionJson.of(manifest.selection()).equals(SelectionJson.of(before.selection()))) {
            // The user has narrowed the selection, which is like switching a part off.
            holds.open(Hold.OBJECTS, HoldReason.OMITTED, Optional.of(copy));
            return count;
        }
        if (count * BackupJudge.LOSS_FACTOR < usual) {
            holds.open(Hold.OBJECTS, HoldReason.SHRUNK, Optional.of(copy));
            return of(before);
        }
        if (count * BackupJudge.LOSS_FACTOR < of(before)) {
            holds.renew(Hold.OBJECTS, HoldReason.TRANSIENT, copy);
        }
        double weeks = Math.max(
                0, Duration.between(last.time(), manifest.asOf()).toSeconds() / (double) TENFOLD_RISE.toSeconds());
        return Math.min(count, (long) Math.ceil(Math.max(1, usual) * Math.pow(BackupJudge.LOSS_FACTOR, weeks)));
    }
}
