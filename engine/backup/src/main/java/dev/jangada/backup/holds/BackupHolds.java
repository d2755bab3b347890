package dev.jangada.backup.holds;

import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.format.ClusterHistory;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.format.UidTag;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The open holds of one cluster's backups, without those of volumes. Not thread-safe. */
public final class BackupHolds {

    static final Comparator<Backup> WRITING_ORDER =
            Comparator.comparingLong(BackupHolds::sequence).thenComparing(Backup::time);

    private final List<Backup> newestFirst;
    private final ClusterHistory history;
    private final Predicate<Backup> isDamaged;
    private final Function<Backup, BackupManifest> reader;
    private final Map<Id, Optional<BackupManifest>> manifests = new HashMap<>();
    private @Nullable List<Hold> stored;

    /**
     * Makes no request yet.
     *
     * @param backups all backups of one name
     * @param isDamaged whether a backup is known to be damaged
     * @param reader reads a manifest; rarely called
     */
    public BackupHolds(
            List<Backup> backups,
            TrustedTime time,
            Predicate<Backup> isDamaged,
            Function<Backup, BackupManifest> reader) {
        // A limited backup replaces no regular one, and says nothing about the cluster as a whole.
        this.newestFirst = backups.stream()
                .filter(backup -> backup.holds() != Backup.Holds.PART)
                .filter(backup -> sequence(backup) > 0 || !time.isMisdated(backup.id(), backup.time()))
                .sorted(WRITING_ORDER.reversed())
                .toList();
        this.history = new ClusterHistory(time.correctlyDated(backups), reader);
        this.isDamaged = isDamaged;
        this.reader = reader;
    }

    static long sequence(Backup backup) {
        return NumberTag.sequence(backup.snapshot().tags());
    }

    /** The backup that was written last. It stores the holds, so it must stay. */
    public Optional<Backup> lastWritten() {
        return newestFirst.stream().findFirst();
    }

    /** Which clusters the backups were taken from. */
    public ClusterHistory history() {
        return history;
    }

    /** The open holds, each with the newest copy that still exists. */
    public List<Hold> all() {
        var all = new ArrayList<Hold>();
        history.change().map(this::otherCluster).ifPresent(all::add);
        for (Hold hold : stored()) {
            if (hold.subject().equals(Hold.CLOCK)) {
                all.add(hold);
                continue;
            }
            Optional<Hold.Copy> copy =
                    copies(hold).reversed().stream().findFirst().map(backup -> Hold.Copy.in(backup, hold.bytes()));
            if (copy.isPresent() || hold.needsAttention()) {
                all.add(hold.withCopy(copy));
            }
        }
        return all;
    }

    private Hold otherCluster(ClusterChange change) {
        Backup last = change.lastBefore().getFirst();
        Instant since = newestFirst.reversed().stream()
                .map(Backup::time)
                .filter(last.time()::isBefore)
                .findFirst()
                .orElse(last.time());
        return new Hold(
                Hold.CLUSTER,
                HoldReason.OTHER_CLUSTER,
                since,
                Optional.of(Hold.Copy.in(
                        last, manifest(last).map(BackupManifest::bytes).orElse(0L))));
    }

    /** The backups that the holds of parts keep. Retention keeps those of an earlier cluster by itself. */
    public Map<Backup, List<Hold>> held() {
        var held = new HashMap<Backup, List<Hold>>();
        stored().stream()
                .filter(hold -> !hold.subject().equals(Hold.CLOCK))
                .forEach(hold -> copies(hold)
                        .forEach(backup -> held.computeIfAbsent(backup, _ -> new ArrayList<>())
                                .add(hold)));
        return held;
    }

    /** The backup that a hold names and, if that one is damaged or gone, the newest intact one before it. */
    private List<Backup> copies(Hold hold) {
        Instant time = hold.copy().map(Hold.Copy::time).orElse(null);
        if (time == null) {
            return List.of();
        }
        Optional<Backup> named = newestFirst.stream()
                .filter(backup -> backup.time().equals(time))
                .findFirst();
        if (named.filter(isDamaged.negate()).isPresent()) {
            return List.of(named.get());
        }
        Optional<Backup> intact = newestFirst.stream()
                .filter(backup -> backup.time().isBefore(time) && !isDamaged.test(backup) && has(backup, hold))
                .findFirst();
        return Stream.concat(named.stream(), intact.stream()).toList();
    }

    private boolean has(Backup backup, Hold hold) {
        if (Hold.among(backup.snapshot().tags()).stream()
                .anyMatch(own -> own.subject().equals(hold.subject()) && own.reason() != HoldReason.TRANSIENT)) {
            return false;
        }
        return hold.hostName()
                .map(name -> hosts(backup).stream()
                        .anyMatch(host -> host.isRead() && host.name().equals(name)))
                .orElseGet(() -> hold.subject().equals(Hold.ETCD) ? backup.withEtcd() : backup.complete());
    }

    /** Whether the dates of the newest backups can be trusted. */
    public ClockDoubt clock() {
        return ClockDoubt.of(newestFirst);
    }

    /** The date of the last backup before most objects were lost. */
    public Optional<Instant> beforeLoss() {
        return stored().stream()
                .filter(hold -> hold.subject().equals(Hold.OBJECTS) && hold.needsAttention())
                .flatMap(hold -> hold.copy().stream())
                .map(Hold.Copy::time)
                .findFirst();
    }

    /** The holds as the last backup stores them. */
    List<Hold> stored() {
        if (stored == null) {
            stored = lastWritten()
                    .filter(last -> sequence(last) > 0)
                    .map(last -> Hold.among(last.snapshot().tags()))
                    .orElseGet(() -> UnjudgedBackups.holds(this));
        }
        return stored;
    }

    /** The regular backups, from the one that was written last. */
    List<Backup> newestFirst() {
        return newestFirst;
    }

    /** The regular backups that were not taken from an unconfirmed other cluster, from the one that was written last. */
    Stream<Backup> ofThisCluster() {
        return newestFirst.stream()
                .filter(backup -> UidTag.of(backup).filter(UidTag::isConfirmed).isPresent()
                        || history.changeAt(backup).isEmpty());
    }

    /** The etcd snapshot of a backup as a copy to hold. */
    Hold.Copy etcdCopy(Backup backup) {
        long bytes = manifest(backup)
                .flatMap(BackupManifest::etcd)
                .map(EtcdSnapshotInfo::size)
                .orElse(0L);
        return Hold.Copy.in(backup, bytes);
    }

    List<BackedUpHost> hosts(Backup backup) {
        return manifest(backup).map(manifest -> manifest.hostFiles().hosts()).orElse(List.of());
    }

    /** Empty if it is damaged, absent, denied or of a newer format, none of which may prevent a new backup. */
    public Optional<BackupManifest> manifest(Backup backup) {
        return manifests.computeIfAbsent(backup.id(), _ -> {
            try {
                return Optional.of(reader.apply(backup));
            } catch (Problem problem) {
                if (problem.isTransient()) {
                    throw problem;
                }
                return Optional.empty();
            }
        });
    }
}
