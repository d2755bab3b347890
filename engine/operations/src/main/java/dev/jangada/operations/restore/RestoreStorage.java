package dev.jangada.operations.restore;

import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.Transfer;
import dev.jangada.operations.Cluster;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.util.Optional;

/** How restores and recoveries move volume data. */
public final class RestoreStorage {

    private RestoreStorage() {}

    /**
     * The storage for one restore.
     *
     * @param catalog the volume backups of one cluster
     * @param undo the origin of the copies that are made before volumes are overwritten
     */
    public static NodeVolumes.Storage of(Cluster cluster, VolumeStore store, VolumeCatalog catalog, Origin undo) {
        return new NodeVolumes.Storage(
                store,
                catalog,
                undo,
                transfer(cluster),
                ExcludedPaths.of(cluster.settings().volumes().excludePaths()),
                cluster.notices()::warn,
                Optional.empty());
    }

    /** A restore is urgent, so the bandwidth limit of backups does not apply. */
    static Transfer transfer(Cluster cluster) {
        try {
            return Transfer.DEFAULT.withScratch(PrivateFiles.createDirectories(cluster.workFolder()));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(cluster.workFolder(), e);
        }
    }
}
