package dev.jangada.operations.repository.catalog;

import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.maintenance.VolumeHistory;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeRuns;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Something that can be restored: a backup, or the moments of a period in the change log. It comes from a {@link RepositoryCatalog}. */
public final class RestorePoint {
    private final RepositoryCatalog catalog;
    private final Backup backup;
    private final Optional<Window> window;
    private final AsOf first;
    private final AsOf last;

    RestorePoint(RepositoryCatalog catalog, Backup backup, Optional<Window> window) {
        this.catalog = catalog;
        this.backup = backup;
        this.window = window;
        this.first = window.<AsOf>map(period -> new AsOf.Time(period.first().time()))
                .orElseGet(() -> new AsOf.OfBackup(backup));
        this.last =
                window.<AsOf>map(period -> new AsOf.Time(period.last().time())).orElse(first);
    }

    /** The backup; for moments, the one that they begin with. */
    public Backup backup() {
        return backup;
    }

    /** The period of the moments; empty for a backup. */
    public Optional<Window> window() {
        return window;
    }

    /** Which volume data a restore of the backup, or of the first moment, uses. */
    public AsOf first() {
        return first;
    }

    /** The volume backups that a restore uses, its own or earlier ones, and their run records. */
    public VolumeNeeds needs() {
        return history().needs(earliest(), last);
    }

    /** The part of {@link #needs} that stays as long as this does. The data of PVCs that had been deleted by then can expire earlier. */
    public VolumeNeeds lastingNeeds() {
        return history().lastingNeeds(earliest(), last);
    }

    /** Moments begin when the revision of their backup was recorded, which can be much later. Retention moves that back to the backup. */
    private AsOf earliest() {
        return window.filter(
                        period -> period.base().revision() == period.first().revision()
                                && backup.time().isBefore(period.first().time()))
                .<AsOf>map(_ -> new AsOf.Time(backup.time()))
                .orElse(first);
    }

    /** The volume backups that a restore should use according to the run records, and that no longer exist. */
    public MissingVolumes missing() {
        return catalog.missing(List.of(this));
    }

    /**
     * Why it is unknown whether anything is {@link #missing}: the record of snapshots is lost, so the run record of this backup may have
     * vanished with its volume data.
     *
     * @param command writes a command that leads to the repository
     */
    public Optional<Problem> lostRecord(Function<String[], String> command) {
        return mayHaveLostRun() ? new RecordedSnapshots(catalog.repository()).lostRecord(command) : Optional.empty();
    }

    /** Whether there is a {@link #lostRecord}. */
    public boolean mayHaveLostRun() {
        return catalog.runs(Optional.of(backup.cluster())).stream()
                        .noneMatch(run -> run.origin().belongsTo(backup))
                && catalog.repository().record().losses().isRecordLost();
    }

    /** A point whose date was too early can refer to volume data that had expired before the point existed. That is no loss. */
    public List<VolumeHistory.Loss> losses() {
        List<VolumeRuns.Entry> runs = catalog.runs(Optional.of(backup.cluster()));
        // Without a record nothing can be missing, and the volume repository need not be listed.
        if (runs.isEmpty()) {
            return List.of();
        }
        if (window.isPresent()) {
            return losses(window.get());
        }
        List<VolumeHistory.Loss> losses = history().losses(first, last);
        if (losses.isEmpty() || !isBackdated()) {
            return losses;
        }
        Set<Id> own = runs.stream()
                .filter(run -> run.origin().belongsTo(backup))
                .map(VolumeRuns.Entry::id)
                .collect(Collectors.toSet());
        return losses.stream().filter(loss -> own.contains(loss.run())).toList();
    }

    /** A timeline that began while the clock was behind also spans times of the previous one. */
    private List<VolumeHistory.Loss> losses(Window period) {
        Optional<Instant> overlapEnd = catalog.previousEnd(backup.cluster(), period)
                .filter(period.first().time()::isBefore);
        return overlapEnd.filter(period.last().time()::isBefore).isPresent()
                ? List.of()
                : history().losses(overlapEnd.<AsOf>map(AsOf.Time::new).orElse(first), last);
    }

    /** Whether a backup that was written earlier has a later date, which is not known to be wrong. */
    private boolean isBackdated() {
        long sequence = NumberTag.sequence(backup.snapshot().tags());
        return catalog.backups(Optional.of(backup.cluster())).stream()
                .filter(other -> other.time().isAfter(backup.time()))
                .map(other -> other.snapshot().tags())
                .anyMatch(tags -> NumberTag.SEQUENCE.in(tags).orElse(sequence) < sequence
                        && NumberTag.CLOCK_ERROR.in(tags).isEmpty());
    }

    private VolumeHistory history() {
        return catalog.history(backup.cluster());
    }
}
