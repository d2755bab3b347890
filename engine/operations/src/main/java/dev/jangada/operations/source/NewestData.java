package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The newest data of a volume can be in a backup of only its namespace, or in a partial one, after the backup that {@code latest} means. */
public final class NewestData {

    private NewestData() {}

    /** The backups of the same cluster after one, oldest first, without those that a wrong clock has dated. */
    static List<Backup> after(Backups backups, Backup latest) {
        List<Backup> all = backups.list(Optional.of(latest.cluster()));
        return all.stream().noneMatch(backup -> backup.time().isAfter(latest.time()))
                ? List.of()
                : UidTag.withoutOtherClusters(backups.time(all).correctlyDated(all)).stream()
                        .filter(backup -> backup.time().isAfter(latest.time()))
                        .toList();
    }

    /** The backup whose volume data is the newest of each volume: the last one of any kind. */
    public static Backup lastBackup(Repository repository, Backup latest) {
        return after(new Backups(repository), latest).stream().reduce(latest, (_, later) -> later);
    }

    /**
     * Leaves out what a failed or unfinished run has stored of volumes that were paused together before, if it lacks one of them. Their
     * older copies fit each other.
     *
     * @param whole the backup whose own data always counts
     */
    static VolumeCatalog withoutBrokenSets(VolumeCatalog catalog, VolumeStore store, Backup whole, Backup last) {
        List<VolumeRuns.Entry> runs = store.runs().list(Optional.of(whole.cluster()));
        Map<VolumeName, VolumeBackup> newest = catalog.find(new AsOf.OfBackup(last));
        List<VolumeBackup> broken = newest.values().stream()
                .filter(volume -> !new AsOf.OfBackup(whole).admits(volume))
                .filter(volume ->
                        runs.stream().noneMatch(run -> run.origin().equals(volume.origin()) && run.isComplete()))
                .flatMap(volume -> afterItsSet(catalog.history(volume.name()), newest, runs))
                .filter(volume -> !new AsOf.OfBackup(whole).admits(volume))
                .toList();
        return new VolumeCatalog(
                catalog.all().stream()
                        .filter(volume -> !broken.contains(volume))
                        .toList(),
                catalog.damaged());
    }

    /** The last backups of a volume, back to one that shares its instant with the newest of another volume. None if a complete run lies between. */
    private static Stream<VolumeBackup> afterItsSet(
            List<VolumeBackup> history, Map<VolumeName, VolumeBackup> newest, List<VolumeRuns.Entry> runs) {
        for (int i = history.size() - 1; i >= 0; i--) {
            VolumeBackup volume = history.get(i);
            Optional<Instant> instant = volume.summary().membership().instant();
            if (instant.isPresent()
                    && newest.values().stream()
                            .anyMatch(other -> !other.name().equals(volume.name())
                                    && other.name()
                                            .namespace()
                                            .equals(volume.name().namespace())
                                    && other.summary().membership().instant().equals(instant))) {
                return history.subList(i + 1, history.size()).stream();
            }
            if (runs.stream().anyMatch(run -> run.origin().equals(volume.origin()) && run.isComplete())) {
                break;
            }
        }
        return Stream.empty();
    }
}
