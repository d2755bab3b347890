package dev.jangada.volumes.space;

import dev.jangada.files.Shell;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the volume backups of a cluster take of the repository, in bytes after compression and deduplication.
 *
 * @param namespaces by name
 */
public record VolumeSpace(List<Namespace> namespaces) {

    private static final int MAX_GROWING_PATHS = 5;

    /**
     * @param bytes all that its backups need
     * @param dailyBytes what they have added on a day of the last week, before anything is pruned
     * @param exclusiveBytes what nothing else needs, so that a prune frees it when they are removed
     */
    public record Usage(long bytes, long dailyBytes, long exclusiveBytes) {}

    /** @param volumes by name */
    public record Namespace(String name, Usage usage, List<Volume> volumes) {}

    /**
     * @param backups their number, with undo copies
     * @param growth the paths with a tenth or more of the daily bytes, largest first
     */
    public record Volume(VolumeName name, int backups, Usage usage, List<Growth> growth) {}

    /**
     * A path that makes the backups grow.
     *
     * @param exclusion the annotation of the PVC that also excludes it, as {@code KEY=VALUE}; empty for a database, for all data of a volume, and if no pattern can name it
     */
    public record Growth(String path, long dailyBytes, Optional<String> exclusion) {

        /** The command that excludes the path from the backups of its volume. */
        public Optional<String> command(VolumeName volume) {
            return exclusion.map(annotation -> Shell.line(List.of(
                    "kubectl", "annotate", "pvc", volume.name(), "-n", volume.namespace(), "--overwrite", annotation)));
        }
    }

    /** The paths that add the most, with their volumes. */
    public List<Map.Entry<VolumeName, Growth>> fastestGrowing() {
        return namespaces.stream()
                .flatMap(namespace -> namespace.volumes().stream())
                .flatMap(volume -> volume.growth().stream().map(growth -> Map.entry(volume.name(), growth)))
                .sorted(Comparator.comparingLong(each -> -each.getValue().dailyBytes()))
                .limit(MAX_GROWING_PATHS)
                .toList();
    }

    /**
     * Reads each directory of all volume backups once, and no content. The caller holds a lock for reading.
     *
     * @param own the backups to report; all others only keep data from being freed
     * @throws Problem if a directory is damaged
     */
    public static VolumeSpace measure(VolumeStore store, List<VolumeBackup> own) {
        return new VolumeSpace(
                own.isEmpty()
                        ? List.of()
                        : new SpaceCount(store, store.content(own.getFirst()).repository()).of(own));
    }
}
