package dev.jangada.operations.repository.contents;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.MonthReport;
import dev.jangada.backup.evidence.RestoreRates;
import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.ClusterChange;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.format.TrustedTime;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.repository.catalog.RestorePoint;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeHolds;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Clock;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The backups of one cluster or of all, as they were listed at one time, with their audit records and volume runs. Not thread-safe. */
public final class BackupListing {

    private final RepositoryCatalog catalog;
    private final Backups store;
    private final List<Backup> backups;
    private final List<VolumeRuns.Entry> runs;
    private final Map<Id, Instant> savedAt;
    private final TrustedTime time;
    private final EvidenceIndex evidence;
    private @Nullable OpenDamage damage;

    BackupListing(Backups store, Optional<String> cluster) {
        this.store = store;
        this.catalog = RepositoryCatalog.of(store.repository());
        this.backups = catalog.backups(cluster);
        this.runs = catalog.runs(cluster);
        this.savedAt = store.repository().snapshots().savedAt();
        this.time = TrustedTime.of(store.repository().clock().instant(), backups, savedAt);
        this.evidence = new EvidenceIndex(catalog.auditRecords(cluster), time);
    }

    /** Oldest first. */
    public List<Backup> backups() {
        return backups;
    }

    /** Why some snapshot documents could not be read. Each may be a backup. */
    public List<Problem> damaged() {
        return catalog.damaged();
    }

    /** What is missing from the list although Jangada has not removed it. */
    public VanishedSnapshots vanished() {
        return VanishedSnapshots.noticedIn(catalog.repository());
    }

    /** The names of all clusters that have backups in the repository, sorted. */
    public List<String> clusters() {
        return catalog.backups(Optional.empty()).stream()
                .map(Backup::cluster)
                .distinct()
                .sorted()
                .toList();
    }

    /** The time to compare the dates of backups with. */
    public TrustedTime time() {
        return time;
    }

    public EvidenceIndex evidence() {
        return evidence;
    }

    /** The pin of a backup, if it has one now. */
    public Optional<Pin> pin(Backup backup) {
        return evidence.pin(backup, time.now());
    }

    /** Present if the newest backups were taken from another cluster than older ones, and that is unconfirmed. */
    public Optional<ClusterChange> clusterChange() {
        return store.clusterHistory(backups).change();
    }

    /** The open holds of a cluster, those that need attention first. */
    public List<Hold> holds(String cluster) {
        return Holds.list(catalog.repository(), catalog.snapshots(), cluster);
    }

    /** Whether volumes were ever backed up, or that was tried. */
    public boolean hasVolumeRuns() {
        return !runs.isEmpty();
    }

    /** The totals of a backup's own volume run. */
    public Optional<VolumeRuns.Entry> volumeTotals(Backup backup) {
        return VolumeRuns.of(runs, backup);
    }

    /**
     * Reads the record of a backup's own volume run.
     *
     * @throws Problem if it is damaged
     */
    public Optional<VolumeRun> volumeRun(Backup backup) {
        return volumeTotals(backup).map(new VolumeStore(catalog.repository()).runs()::read);
    }

    /** Whether volumes were backed up with a backup or before it. */
    public boolean hasVolumeData(Backup backup) {
        return runs.stream()
                .anyMatch(run -> run.withoutImages() > 0
                        && (run.origin().belongsTo(backup) || run.time().isBefore(backup.time())));
    }

    /** The volume data that a restore of a backup uses, by name. Lists the volume repository. */
    public SortedMap<VolumeName, VolumeBackup> volumes(Backup backup) {
        return catalog.volumes(Optional.of(backup.cluster())).find(new AsOf.OfBackup(backup));
    }

    /** The condition of a backup, as far as the outer repository tells. */
    public BackupCondition condition(Backup backup) {
        return condition(backup, recordedFlaws(backup));
    }

    /** As {@link #condition}, and also lists the volume repository to see whether the data still exists. */
    public BackupCondition inspect(Backup backup) {
        List<Flaw> flaws = recordedFlaws(backup);
        try {
            RestorePoint point = catalog.point(backup);
            if (!point.missing().isEmpty()) {
                flaws.add(Flaw.VOLUMES_MISSING);
            } else if (hasVolumeRuns() && point.mayHaveLostRun()) {
                flaws.add(Flaw.VOLUMES_UNKNOWN);
            }
        } catch (Problem unreadable) {
            // The objects can still be shown and restored. Reading the volumes reports the reason.
            if (!flaws.contains(Flaw.VOLUMES_DAMAGED)) {
                flaws.add(Flaw.VOLUMES_DAMAGED);
            }
        }
        return condition(backup, flaws);
    }

    private List<Flaw> recordedFlaws(Backup backup) {
        var flaws = new ArrayList<Flaw>();
        if (!backup.complete()) {
            flaws.add(Flaw.GAPS);
        } else if (!backup.isWhole()) {
            flaws.add(Flaw.PART_MISSING);
        }
        boolean hasShrunk = Stream.concat(
                        Hold.among(backup.snapshot().tags()).stream(),
                        VolumeHolds.recorded(volumeTotals(backup).stream().toList()).stream())
                .anyMatch(hold -> hold.reason() == HoldReason.SHRUNK || hold.reason() == HoldReason.REPLACED);
        if (hasShrunk) {
            flaws.add(Flaw.SHRUNK);
        }
        if (volumeTotals(backup).filter(run -> !run.isComplete()).isPresent()) {
            flaws.add(Flaw.VOLUMES_FAILED);
        }
        boolean isDamaged = evidence.about(backup).reversed().stream()
                .filter(entry -> entry.kind() == Evidence.Kind.VOLUMES)
                .findFirst()
                .filter(entry -> entry.verdict() == Evidence.Verdict.FAILED)
                .isPresent();
        if (isDamaged || (hasVolumeRuns() && damage().affectsVolumesOf(backup))) {
            flaws.add(Flaw.VOLUMES_DAMAGED);
        }
        if (catalog.repository().bucket().isPresent() && damage().isArchived(backup)) {
            flaws.add(Flaw.ARCHIVED);
        }
        return flaws;
    }

    OpenDamage damage() {
        if (damage == null) {
            damage = OpenDamage.read(catalog.repository());
        }
        return damage;
    }

    private BackupCondition condition(Backup backup, List<Flaw> flaws) {
        Optional<EvidenceEntry> verification = evidence.verification(backup);
        if (verification.filter(entry -> !entry.good()).isPresent()) {
            return new BackupCondition(BackupState.DAMAGED, flaws);
        }
        if (!flaws.isEmpty()) {
            return new BackupCondition(BackupState.PARTIAL, flaws);
        }
        return new BackupCondition(verification.isPresent() ? BackupState.VERIFIED : BackupState.NOT_VERIFIED, flaws);
    }

    /** The audit report of a cluster for a month. */
    public MonthReport month(String cluster, YearMonth month, AgeLimit maxAge, Clock clock) {
        return MonthReport.of(
                cluster,
                month,
                clock.getZone(),
                catalog.backups(Optional.empty()),
                catalog.auditRecords(Optional.of(cluster)),
                Optional.of(maxAge),
                clock.instant());
    }

    /** How long a restore of all volumes would have taken at a time. */
    public Optional<RestoreRates.Estimate> restoreEstimate(Instant until) {
        RestoreRates rates = RestoreRates.of(evidence.entries().stream()
                .filter(entry -> entry.begun().isBefore(until))
                .toList());
        return runs.stream()
                .filter(run -> run.isFull() && run.time().isBefore(until))
                .max(VolumeRuns.WRITING_ORDER)
                .flatMap(run -> rates.estimate(run.bytes()));
    }

    Map<Id, Instant> savedAt() {
        return savedAt;
    }

    RepositoryCatalog catalog() {
        return catalog;
    }
}
