package dev.jangada.volumes.maintenance;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The volume backups that the run of a backup has stored, and that no longer exist. This is damage: the record of a run is in the outer
 * repository, retention keeps volume backups as long as their backup, and {@link VolumeForgetter} takes those that it removes out of the
 * record.
 *
 * @param count how many volume backups are missing
 * @param names their volumes, as far as the records can be read
 * @param backups the IDs of the backups that they belong to
 */
public record MissingVolumes(long count, List<String> names, List<Id> backups) {

    private static final int MAX_NAMED = 5;

    /**
     * Compares the records of some backups with what exists.
     *
     * @param repository the repository with the backups of etcd and the objects
     */
    public static MissingVolumes find(Repository repository, Collection<Backup> backups) {
        var store = new VolumeStore(repository);
        // The records are listed first, because a run in progress stores its record last.
        List<VolumeRuns.Entry> runs = current(store.runs().list(Optional.empty()));
        Map<Optional<Id>, List<VolumeBackup>> existing = runs.isEmpty()
                ? Map.of()
                : store.catalog(Optional.empty()).all().stream()
                        .filter(volume -> !volume.isUndoCopy())
                        .collect(Collectors.groupingBy(volume -> volume.origin().backup()));
        long count = 0;
        var names = new TreeSet<String>();
        var affected = new LinkedHashSet<Id>();
        for (VolumeRuns.Entry run : runs) {
            List<Id> owners = backups.stream()
                    .filter(run.origin()::belongsTo)
                    .map(Backup::id)
                    .toList();
            if (owners.isEmpty() || run.volumes() == 0) {
                continue;
            }
            List<VolumeBackup> found = existing.getOrDefault(run.origin().backup(), List.of());
            long missing;
            try {
                List<String> lost = store.runs().read(run).stored().stream()
                        .filter(stored -> found.stream().noneMatch(volume -> isSame(stored, volume)))
                        .map(stored -> stored.summary().name().toString())
                        .toList();
                names.addAll(lost);
                missing = lost.size();
            } catch (Problem unreadable) {
                // The snapshot document of the record still says how many there were.
                missing = run.volumes() - found.size();
            }
            if (missing > 0) {
                count += missing;
                affected.addAll(owners);
            }
        }
        return new MissingVolumes(count, List.copyOf(names), List.copyOf(affected));
    }

    /** A second repository gets a rewritten record in addition to the one that it replaces, which names more volumes. */
    private static List<VolumeRuns.Entry> current(List<VolumeRuns.Entry> runs) {
        var current = new LinkedHashMap<List<Object>, VolumeRuns.Entry>();
        runs.forEach(run -> current.merge(
                List.of(run.origin(), run.time()),
                run,
                (one, other) -> one.volumes() <= other.volumes() ? one : other));
        return List.copyOf(current.values());
    }

    /** Whether an entry of a record describes a volume backup of the same origin. A copy has another snapshot ID. */
    static boolean isSame(VolumeRun.Stored stored, VolumeBackup volume) {
        return stored.summary().name().equals(volume.name())
                && stored.summary().started().equals(volume.time());
    }

    /** What is missing, and what to do; empty if nothing is. */
    public Optional<Problem> problem(String location) {
        return count == 0
                ? Optional.empty()
                : Optional.of(new Problem(
                        ExitCode.CORRUPT,
                        MaintenanceMessage.VOLUME_BACKUPS_MISSING,
                        location,
                        count,
                        names.size(),
                        some(names),
                        some(backups.stream().map(Id::brief).toList())));
    }

    /** The beginning of a list, for a message. */
    static String some(List<String> names) {
        return names.stream()
                .limit(MAX_NAMED)
                .collect(Collectors.joining(", ", "", names.size() > MAX_NAMED ? ", …" : ""));
    }
}
