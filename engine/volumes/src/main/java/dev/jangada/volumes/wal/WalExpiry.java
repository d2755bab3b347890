package dev.jangada.volumes.wal;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.repository.documents.RecentFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeCatalog;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts of the log that no moment needs any more. */
public record WalExpiry(WalCatalog catalog, List<WalPart> removed) {

    /** The log in the backup of a standby can end before that backup began. */
    private static final Duration STANDBY_LAG = Duration.ofHours(1);

    /**
     * Keeps the log of each database from the volume backup that the oldest moment restores.
     *
     * @param kept the volume backups that stay
     */
    public static WalExpiry plan(WalCatalog catalog, VolumeCatalog kept, Instant oldestMoment) {
        var removed = new ArrayList<WalPart>();
        for (WalStream stream : catalog.streams()) {
            Instant limit = kept.find(stream.volume(), new AsOf.Time(oldestMoment))
                    .map(base -> base.origin()
                            .backupTime()
                            .filter(base.time()::isAfter)
                            .orElse(base.time()))
                    .orElse(oldestMoment)
                    .minus(STANDBY_LAG);
            // The last record of an idle server can be much older than its backup, and joins the two.
            long lastOld = catalog.parts(stream).stream()
                    .map(WalPart::span)
                    .filter(span -> span.until().isBefore(limit))
                    .mapToLong(span -> span.end().record())
                    .max()
                    .orElse(0);
            boolean hasEnded = catalog.last(stream).until().isBefore(limit);
            catalog.parts(stream).stream()
                    .filter(part -> hasEnded
                            || (part.span().until().isBefore(limit)
                                    && part.span().to() <= lastOld))
                    .forEach(removed::add);
        }
        return new WalExpiry(catalog, removed);
    }

    /**
     * Removes them, and the recent files that a recorder may not delete. Takes an exclusive lock if there are snapshots among them.
     *
     * @return the lock that could not be deleted afterwards
     */
    public Optional<Problem> execute() {
        new WalFold(catalog).deleteFolded();
        var snapshots = new ArrayList<Id>();
        var files = new ArrayList<String>();
        for (WalPart part : removed) {
            switch (part) {
                case WalPart.Folded folded -> snapshots.add(folded.id());
                case WalPart.Recent(RecentWal.Name name) -> files.add(name.text());
            }
        }
        RecentFiles recent = catalog.repository().recent();
        if (!files.isEmpty() && recent.checkDeletePermission().isEmpty()) {
            Workers.forEach(files, recent.backend().connections(), recent::remove);
        }
        return snapshots.isEmpty() ? Optional.empty() : catalog.volumes().forget(snapshots);
    }
}
