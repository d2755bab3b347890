package dev.jangada.volumes.restore;

import dev.jangada.restore.StoredData;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumePath;
import java.util.HashMap;
import java.util.List;

/** The directory of a {@code hostPath} or {@code local} volume that a node has lost. Neither the API server nor the kubelet is needed. */
public final class LostDirectory {

    private final VolumeFiles files;
    private final StoredData backup;

    /**
     * Checks that the backup may be written there.
     *
     * @param path the directory without symbolic links; it need not exist yet
     * @throws Problem if it is a system directory, or the disk that it was on is not mounted
     */
    public LostDirectory(
            NodeVolumes.Storage storage,
            SystemDirectories system,
            NodeHost host,
            String path,
            BoundVolume volume,
            StoredData backup) {
        system.check(volume.volume().name(), path, host.kubeletRoot());
        this.files = new VolumeFiles(
                storage,
                /* savedAhead= */ new HashMap<>(),
                new VolumePath(host, path, /* isMountPoint= */ false, /* isBlock= */ false),
                host.mover(),
                volume.pvc(),
                volume.volume());
        this.backup = backup;
        var _ = files.checkTarget(this.backup);
    }

    /**
     * Makes the existing directory equal to the backup.
     *
     * @throws Problem if that fails
     */
    public void write(VolumeAccess.Progress progress) {
        files.write(backup, List.of(), progress);
    }
}
