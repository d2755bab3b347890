package dev.jangada.volumes.store;

import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The volume backups of a cluster, as they were listed at one time.
 *
 * @param all oldest first, including undo copies
 * @param damaged the snapshot documents that could not be read; one of them may be the newest backup of a volume
 */
public record VolumeCatalog(List<VolumeBackup> all, List<Problem> damaged) {

    /** The catalog of a source without volume data, such as a dump or an etcd file. */
    public static final VolumeCatalog EMPTY = new VolumeCatalog(List.of(), List.of());

    public VolumeCatalog {
        all = List.copyOf(all);
        damaged = List.copyOf(damaged);
    }

    /** The backups of one volume, oldest first, without undo copies. */
    public List<VolumeBackup> history(VolumeName name) {
        return all.stream()
                .filter(backup -> !backup.isUndoCopy() && backup.name().equals(name))
                .toList();
    }

    /** The data of one volume for a source. */
    public Optional<VolumeBackup> find(VolumeName name, AsOf asOf) {
        return history(name).stream().filter(asOf::admits).reduce((_, newer) -> newer);
    }

    /** The data of every PVC and dump for a source, by name. It includes PVCs that had been deleted by then. */
    public SortedMap<VolumeName, VolumeBackup> find(AsOf asOf) {
        var found = new TreeMap<VolumeName, VolumeBackup>();
        all.stream()
                .filter(backup -> !backup.isUndoCopy() && asOf.admits(backup))
                .forEach(backup -> found.put(backup.name(), backup));
        found.remove(VolumeName.IMAGES);
        return found;
    }

    /** The backup of a volume that was written last, which the next one is compared with. */
    public Optional<VolumeBackup> previous(VolumeName name) {
        return history(name).stream().max(VolumeBackup.WRITING_ORDER);
    }

    /** The volume backup with a snapshot ID. */
    public Optional<VolumeBackup> byId(Id id) {
        return all.stream().filter(backup -> backup.id().equals(id)).findFirst();
    }
}
