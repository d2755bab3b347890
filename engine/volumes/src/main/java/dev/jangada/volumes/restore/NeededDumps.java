package dev.jangada.volumes.restore;

import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.LiveCopies;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.PodConstraints;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds the dump without which the files of a database are not enough. */
public record NeededDumps(VolumeStore store, VolumeCatalog catalog) {

    /** The dump of the unlogged tables that a copy of PostgreSQL lacks. */
    public Optional<VolumeBackup> ofUnloggedTables(VolumeBackup files) {
        return catalog.all().stream()
                .filter(dump ->
                        dump.summary().isOfUnloggedTables() && dump.makesUpFor(files) && isOfSamePod(dump, files))
                .findFirst();
    }

    /** The dump that is the only consistent copy of a database, unless the user accepts live copies of it. */
    public Optional<VolumeBackup> insteadOf(VolumeBackup files) {
        VolumeSummary summary = files.summary();
        if (summary.consistency() != Consistency.LIVE
                || summary.isUnprotected()
                || summary.database().isEmpty()) {
            return Optional.empty();
        }
        try {
            return catalog.all().stream()
                    .filter(dump -> dump.dumps() > 0
                            && !dump.summary().isOfUnloggedTables()
                            && dump.origin().equals(files.origin())
                            && dump.name().namespace().equals(files.name().namespace())
                            && (dump.makesUpFor(files) || isOfSamePod(dump, files)))
                    .min(Comparator.comparing(dump -> !isOfSamePod(dump, files)))
                    .filter(_ -> store.record(files)
                            .claim()
                            .filter(claim -> LiveCopies.areAccepted(claim, List.of()))
                            .isEmpty());
        } catch (Problem reportedByTheRestore) {
            return Optional.empty();
        }
    }

    private boolean isOfSamePod(VolumeBackup dump, VolumeBackup files) {
        return store.record(files)
                .pod()
                .map(PodConstraints::pod)
                .equals(Optional.of(store.record(dump).dumps().getFirst().pod()));
    }
}
