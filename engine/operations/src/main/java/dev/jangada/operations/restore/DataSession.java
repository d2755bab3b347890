package dev.jangada.operations.restore;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.StoredData;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.restore.WrittenVolumes;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What one execution of a plan needs to write volume data.
 *
 * @param backups the volume backups that the plan names
 */
record DataSession(NodeVolumes access, List<VolumeBackup> backups, TargetNodes nodes) implements AutoCloseable {

    /** The volume backups that a plan writes. */
    static List<StoredData> files(Plan plan) {
        var files = new ArrayList<StoredData>();
        if (plan.header().options().has(RestoreFlag.VOLUME_DATA)) {
            plan.entries((entry, _) -> entry.data()
                    .filter(_ -> entry.writesData())
                    .flatMap(PlannedData::files)
                    .ifPresent(files::add));
        }
        return files;
    }

    /**
     * Finds the volume backups and the hosts, before anything is changed.
     *
     * @param files not empty
     * @throws Problem if the repository lacks one of the files, or no hosts are configured
     */
    static DataSession open(
            Cluster cluster,
            Repository repository,
            String restore,
            LiveSource target,
            List<StoredData> files,
            Optional<WrittenVolumes> written) {
        var store = new VolumeStore(repository);
        VolumeCatalog all = store.catalog(Optional.empty());
        List<VolumeBackup> backups =
                files.stream().map(each -> NodeVolumes.require(all, each)).toList();
        String name = backups.getFirst().origin().cluster();
        var catalog = new VolumeCatalog(
                all.all().stream()
                        .filter(backup -> backup.origin().cluster().equals(name))
                        .toList(),
                List.of());
        VolumeSettings settings = cluster.settings().volumes();
        NodeVolumes.Storage storage = RestoreStorage.of(
                        cluster, store, catalog, Origin.undo(name, restore, cluster.tool()))
                .with(written);
        var nodes = new TargetNodes(cluster, target, Optional.of(repository));
        nodes.requireJobs();
        var system = new SystemDirectories(settings.allowHostPaths());
        return new DataSession(
                new NodeVolumes(target, nodes.hosts(), system, settings.hooks(), storage), backups, nodes);
    }

    @Override
    public void close() {
        nodes.close();
    }
}
