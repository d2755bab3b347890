package dev.jangada.volumes.store;

import dev.jangada.backup.holds.BackupJudge;
import dev.jangada.backup.holds.ClockDoubt;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.holds.OpenHolds;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Problem;
import dev.jangada.restore.data.DataMarks;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares a new backup of a volume with the one before it, and decides which holds open, stay and end. Thread-safe. */
final class VolumeJudge {

    private static final Pattern CACHE_NAME = Pattern.compile("(.*[-.])?(caches?|tmp|temp|scratch)([-.].*)?");
    private static final String CACHE_MARKER = "CACHEDIR.TAG";

    /** How many files show whether the names in a volume keep changing. */
    private static final int TURNOVER_SAMPLE = 200;

    private static final int TURNOVERS_OF_A_CACHE = 2;

    private final VolumeStore store;
    private final Map<String, Listed> clusters = new ConcurrentHashMap<>();
    private final Map<String, VolumeCatalog> vanished = new ConcurrentHashMap<>();

    /** What is stored of a cluster. It is listed only when a volume has a hold, or comes from a version without holds. */
    private record Listed(VolumeHolds holds, ClockDoubt clock) {}

    VolumeJudge(VolumeStore store) {
        this.store = store;
    }

    /**
     * The lineage of a new backup.
     *
     * @param existing the backup of this volume that was written last, among those that exist
     */
    Lineage judge(String cluster, VolumeRecord record, VolumeContent content, Optional<VolumeBackup> existing) {
        Optional<VolumeBackup> previous = lastWritten(cluster, record.summary().name(), existing);
        Instant now = record.summary().started();
        Instant created = record.claim()
                .flatMap(VolumeJudge::created)
                .filter(now::isAfter)
                .orElse(now);
        if (previous.isEmpty()) {
            return new Lineage(1, Optional.of(created), Optional.empty(), 0, List.of());
        }
        VolumeBackup last = previous.get();
        Lineage before = last.lineage();
        OpenHolds holds = earlierHolds(last, now);
        boolean wasLost = holds.needAttention();
        holds.replace(hold -> isResolved(hold, record, content, last) ? Optional.empty() : Optional.of(hold));
        boolean isReplaced = isOtherClaim(last, record);
        Optional<Instant> replaced = before.replaced().filter(_ -> !isReplaced);
        int turnovers = before.turnovers();
        if (!isReplaced && isInitializedAgain(last, content)) {
            holds.renew(
                    last.name().toString(),
                    wasLost || isCache(last) ? HoldReason.TRANSIENT : HoldReason.REPLACED,
                    VolumeHolds.copyOf(last));
        } else if (!isReplaced
                && record.summary().bytes() * BackupJudge.LOSS_FACTOR
                        >= last.summary().bytes()) {
            turnovers = turnovers(last, content);
        } else if (last.summary().bytes() > 0) {
            HoldReason reason = isReplaced
                    ? reasonOfReplacement(last, record, content, wasLost)
                    : reasonOfShrinking(last, record, wasLost);
            holds.renew(last.name().toString(), reason, VolumeHolds.copyOf(last));
            if (isReplaced && reason != HoldReason.RECREATED) {
                replaced = Optional.of(now);
            }
        }
        if (wasLost && !holds.needAttention()) {
            // The data is back, so the PVC was not replaced for another job.
            replaced = Optional.empty();
        }
        // The age of a volume from a version without a lineage is unknown, so it must not count as short-lived.
        Instant firstSeen = Collections.min(List.of(created, before.firstSeen().orElse(Instant.EPOCH)));
        return new Lineage(before.sequence() + 1, Optional.of(firstSeen), replaced, turnovers, holds.all());
    }

    /** Without the vanished backups, holds that they have ended would return, and those that they have opened would be lost. */
    private Optional<VolumeBackup> lastWritten(String cluster, VolumeName name, Optional<VolumeBackup> existing) {
        VolumeCatalog gone =
                vanished.computeIfAbsent(cluster, _ -> new VolumeCatalog(store.vanished(cluster), List.of()));
        return Stream.concat(existing.stream(), gone.previous(name).stream()).max(VolumeBackup.WRITING_ORDER);
    }

    /** Whether a hold needs attention, and the new backup has its data again. */
    private boolean isResolved(Hold hold, VolumeRecord record, VolumeContent content, VolumeBackup last) {
        return hold.needsAttention()
                && cluster(last)
                        .holds()
                        .copy(hold)
                        .filter(held -> hasReturned(held, record, content, last))
                        .isPresent();
    }

    private OpenHolds earlierHolds(VolumeBackup last, Instant now) {
        if (last.sequence() > 0 && last.lineage().holds().isEmpty()) {
            return new OpenHolds(List.of(), now);
        }
        var holds = new OpenHolds(cluster(last).holds().of(last.name()), now);
        holds.expire(cluster(last).clock().certainly(now));
        return holds;
    }

    private Listed cluster(VolumeBackup volume) {
        return clusters.computeIfAbsent(
                volume.origin().cluster(), name -> new Listed(store.holds(name), ClockDoubt.of(store.backups(name))));
    }

    private int turnovers(VolumeBackup last, VolumeContent content) {
        int before = last.lineage().turnovers();
        return compare(last, content, TURNOVER_SAMPLE)
                .filter(shared -> shared.files() > 0)
                .map(shared -> shared.hasMostNames() ? 0 : Math.min(before + 1, TURNOVERS_OF_A_CACHE))
                .orElse(before);
    }

    /**
     * Half of the content must be back. Files that change all the time, such as dumps, count by their names, but only if they appear at once
     * in the same PVC: a volume that slowly fills with new data has not got the old data back.
     */
    private boolean hasReturned(VolumeBackup held, VolumeRecord record, VolumeContent content, VolumeBackup last) {
        long needed = Math.ceilDiv(Math.max(1, stillIncluded(held, record)), BackupJudge.RETURN_FACTOR);
        long bytes = record.summary().bytes();
        boolean isSudden = last.summary().bytes() * BackupJudge.RETURN_FACTOR < bytes && !isOtherClaim(held, record);
        // A restore has put the files there, and the application may have changed them all since.
        // Most of the bytes of a small database are in its journal, which gets a new name at each start.
        boolean wasFilled = held.equals(last)
                && record.volume().filter(DataMarks::hasRestoredFiles).isPresent();
        boolean keepsDatabase = mergesFiles(held)
                && held.summary().database().equals(record.summary().database());
        return bytes >= needed
                && !isInitializedAgain(held, content)
                && compare(held, content, Long.MAX_VALUE)
                        .filter(shared -> !shared.isOtherDatabase() || !isOtherClaim(held, record))
                        .filter(shared ->
                                (isSudden || wasFilled ? shared.bytesInSameNames() : shared.sameBytes()) >= needed
                                        || (wasFilled && (keepsDatabase || shared.hasMostNames())))
                        .isPresent();
    }

    private boolean isInitializedAgain(VolumeBackup earlier, VolumeContent content) {
        return earlier.hasFiles()
                && earlier.summary().database().equals(Optional.of(DatabaseKind.POSTGRESQL.title()))
                && ifReadable(() -> store.content(earlier).files())
                        .flatMap(PostgresIdentity::in)
                        .flatMap(before ->
                                content.data().flatMap(PostgresIdentity::in).filter(before::isReplacedBy))
                        .isPresent();
    }

    /** The size of an earlier backup without the paths that a new one excludes, which are not lost. */
    private long stillIncluded(VolumeBackup earlier, VolumeRecord record) {
        if (record.excluded().isEmpty()) {
            return earlier.summary().bytes();
        }
        return earlier.summary().bytes()
                - ifReadable(() -> record.excluded()
                                .bytesIn(store.content(earlier).files())
                                .orElse(0))
                        .orElse(0L);
    }

    /**
     * Why the last backup is held if the PVC has a new UID.
     *
     * @param wasLost whether an earlier loss needed attention when this backup began
     */
    private HoldReason reasonOfReplacement(
            VolumeBackup last, VolumeRecord record, VolumeContent content, boolean wasLost) {
        if (hasReturned(last, record, content, last)) {
            return HoldReason.RECREATED;
        }
        boolean isExpected = wasLost
                || isCache(last)
                || isReused(last.lineage(), record.summary().started());
        return isExpected ? HoldReason.TRANSIENT : HoldReason.REPLACED;
    }

    /** Why the last backup is held if the same PVC has much less data. Paths that are excluded now are no loss. */
    private HoldReason reasonOfShrinking(VolumeBackup last, VolumeRecord record, boolean wasLost) {
        boolean isExpected = wasLost
                || isCache(last)
                || record.summary().bytes() * BackupJudge.LOSS_FACTOR >= stillIncluded(last, record);
        return isExpected ? HoldReason.TRANSIENT : HoldReason.SHRUNK;
    }

    /** A name that gets a new PVC with other files every few days is used for one job at a time. */
    private static boolean isReused(Lineage before, Instant now) {
        return before.replaced()
                .filter(time -> time.plus(Lineage.SHORT_LIFE).isAfter(now))
                .isPresent();
    }

    private boolean isCache(VolumeBackup volume) {
        // Images come and go with their workloads, and unlogged tables hold queues and sessions.
        return volume.name().equals(VolumeName.IMAGES)
                || volume.summary().isOfUnloggedTables()
                || (volume.hasFiles()
                        && (CACHE_NAME.matcher(volume.name().name()).matches()
                                || (volume.lineage().turnovers() >= TURNOVERS_OF_A_CACHE && !mergesFiles(volume))
                                || ifReadable(() -> store.content(volume)
                                                .files()
                                                .find(CACHE_MARKER)
                                                .isPresent())
                                        .orElse(false)));
    }

    /** The names of such files say nothing about their data. */
    private static boolean mergesFiles(VolumeBackup volume) {
        return volume.summary().database().filter(DatabaseKind::mergesFiles).isPresent();
    }

    private boolean isOtherClaim(VolumeBackup earlier, VolumeRecord record) {
        Optional<String> before = earlier.sequence() > 0
                ? earlier.claimUid()
                : earlier.claimUid()
                        .or(() -> ifReadable(() -> store.record(earlier)).flatMap(VolumeRecord::claimUid));
        return before.isPresent() && record.claimUid().isPresent() && !before.equals(record.claimUid());
    }

    private Optional<SharedFiles> compare(VolumeBackup older, VolumeContent newer, long maxFiles) {
        return ifReadable(() -> SharedFiles.of(store.content(older).files(), newer.files(), maxFiles));
    }

    /** Damage in an older backup must not prevent a new one. What cannot be compared counts as lost. */
    private static <T> Optional<T> ifReadable(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (Problem unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<Instant> created(KubeObject claim) {
        try {
            return Optional.of(
                    Instant.parse(claim.tree().at("/metadata/creationTimestamp").asText()));
        } catch (DateTimeException absent) {
            return Optional.empty();
        }
    }
}
