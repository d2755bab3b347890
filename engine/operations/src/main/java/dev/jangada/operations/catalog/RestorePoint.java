package dev.jangada.operations.catalog;

import dev.jangada.backup.changes.Window;
import dev.jangada.backup.format.Backup;
import dev.jangada.volumes.maintenance.MissingVolumes;
import dev.jangada.volumes.maintenance.VolumeHistory;
import dev.jangada.volumes.maintenance.VolumeNeeds;
import dev.jangada.volumes.store.AsOf;
import java.util.List;
import java.util.Optional;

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

    /** The volume backups that a restore uses, its own or earlier ones, and their run records. */
    public VolumeNeeds needs() {
        return history().needs(first, last);
    }

    /** The part of {@link #needs} that stays as long as this does. The data of PVCs that had been deleted by then can expire earlier. */
    public VolumeNeeds lastingNeeds() {
        return history().lastingNeeds(first, last);
    }

    /** The volume backups that a restore should use according to the run records, and that no longer exist. */
    public MissingVolumes missing() {
        return catalog.missing(List.of(this));
    }

    List<VolumeHistory.Loss> losses() {
        // Without a record nothing can be missing, and the volume repository need not be listed.
        return catalog.runs(Optional.of(backup.cluster())).isEmpty()
                ? List.of()
                : history().losses(firstOfItsOwn(), last);
    }

    /**
     * A timeline that began while the clock was behind also spans times of the previous one. Volume data of those times may have expired
     * before this timeline reached them.
     */
    private AsOf firstOfItsOwn() {
        return window.flatMap(period -> catalog.previousEnd(backup.cluster(), period)
                        .filter(end -> end.isAfter(period.first().time())
                                && !end.isAfter(period.last().time())))
                .<AsOf>map(AsOf.Time::new)
                .orElse(first);
    }

    private VolumeHistory history() {
        return catalog.history(backup.cluster());
    }
}
