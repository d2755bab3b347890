package dev.jangada.volumes.maintenance;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The result of copying volume backups to a second repository.
 *
 * @param copies one for each volume backup, including those that the target had already
 * @param damaged the snapshot documents that could not be read, and were not copied
 * @param lost the volume backups and records that were not copied because their data is damaged or missing
 * @param locks the locks that could not be deleted afterwards
 */
public record SecondCopy(List<CopiedSnapshot> copies, List<Problem> damaged, List<Problem> lost, List<Problem> locks) {

    /**
     * Copies volume backups and then the records of their runs. Undo copies stay behind, because they belong to a restore on one machine.
     *
     * @param source the repository with the backups of etcd and the objects, like {@code target}
     * @param cluster whose; of all clusters if empty
     * @param backups only the volume data of these, including the earlier data that a restore from them uses; all if there are none
     * @param each called for each volume backup, oldest first
     * @throws Problem if a repository cannot be read or written; those reported before have been copied
     */
    public static SecondCopy copy(
            Repository source,
            Repository target,
            Optional<String> cluster,
            List<Backup> backups,
            Consumer<CopiedSnapshot> each) {
        var store = new VolumeStore(source);
        // The records are listed first, because a run in progress stores its record last.
        List<VolumeRuns.Entry> allRuns = store.runs().list(cluster);
        VolumeCatalog catalog = store.catalog(cluster);
        var origins = new HashSet<Optional<Id>>();
        var used = new HashSet<VolumeBackup>();
        for (Backup backup : backups) {
            origins.add(Optional.of(backup.original()));
            runInEffect(allRuns, backup)
                    .ifPresent(run -> origins.add(run.origin().backup()));
            used.addAll(store.catalog(Optional.of(backup.cluster()))
                    .find(new AsOf.OfBackup(backup))
                    .values());
        }
        Predicate<Origin> isWanted =
                origin -> origin.undoOf().isEmpty() && (backups.isEmpty() || origins.contains(origin.backup()));
        List<Id> volumes = catalog.all().stream()
                .filter(volume -> isWanted.test(volume.origin()) || used.contains(volume))
                .map(VolumeBackup::id)
                .toList();
        List<Id> runs = allRuns.stream()
                .filter(run -> isWanted.test(run.origin()))
                .map(VolumeRuns.Entry::id)
                .toList();
        var lost = new ArrayList<Problem>();
        var copies = new ArrayList<CopiedSnapshot>();
        var locks = new ArrayList<Problem>();
        if (!volumes.isEmpty()) {
            CopyResult result = source.nested()
                    .orElseThrow()
                    .copyTo(
                            target.createNested(),
                            volumes,
                            each,
                            (id, problem) -> lost.add(new Problem(
                                    problem,
                                    ExitCode.CORRUPT,
                                    MaintenanceMessage.VOLUME_NOT_COPIED,
                                    id.brief(),
                                    catalog.byId(id).orElseThrow().name().toString(),
                                    problem)));
            copies.addAll(result.snapshots());
            result.lockProblem().ifPresent(locks::add);
        }
        if (!runs.isEmpty()) {
            source.copyTo(
                            target,
                            runs,
                            _ -> {},
                            (id, problem) -> lost.add(new Problem(
                                    problem, ExitCode.CORRUPT, MaintenanceMessage.RUN_NOT_COPIED, id.brief(), problem)))
                    .lockProblem()
                    .ifPresent(locks::add);
            // An unreadable snapshot document is reported already.
            if (catalog.damaged().isEmpty()) {
                MissingVolumes.find(source, backups.isEmpty() ? new Backups(source).list(cluster) : backups)
                        .problem(source.location())
                        .ifPresent(lost::add);
            }
        }
        return new SecondCopy(copies, catalog.damaged(), lost, locks);
    }

    /** The newest run of all PVCs that belongs to a backup or began before it. */
    private static Optional<VolumeRuns.Entry> runInEffect(List<VolumeRuns.Entry> runs, Backup backup) {
        return runs.reversed().stream()
                .filter(run -> run.isFull() && run.origin().cluster().equals(backup.cluster()))
                .filter(run -> run.origin().belongsTo(backup) || !run.time().isAfter(backup.time()))
                .findFirst();
    }

    /** How many volume backups the target did not have. */
    public long added() {
        return copies.stream().filter(copy -> !copy.existed()).count();
    }

    /** By how many bytes the target grew. */
    public long storedBytes() {
        return copies.stream().mapToLong(CopiedSnapshot::storedBytes).sum();
    }
}
