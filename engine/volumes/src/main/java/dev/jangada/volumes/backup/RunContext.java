package dev.jangada.volumes.backup;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.store.VolumeWriters;
import java.time.Clock;
import java.time.Duration;

/**
 * What the volumes of one run share.
 *
 * @param catalog the volume backups that existed when the run began
 * @param timeout the time limit of the run, and of its helper Pods
 */
record RunContext(
        VolumeApi api,
        NodeHosts hosts,
        TemporaryObjects temporary,
        SystemDirectories system,
        BackupHooks hooks,
        SnapshotTimeouts snapshotTimeouts,
        VolumeWriters writers,
        VolumeCatalog catalog,
        Origin origin,
        Transfer transfer,
        Duration timeout,
        Clock clock,
        VolumeListener listener) {

    /** Stores the data of a volume, and reports the progress under its name. */
    TreeCapture capture(VolumeName name, VolumeWriter writer) {
        return new TreeCapture(
                writer.snapshot(), transfer.withProgress((done, total) -> listener.progress(name, done, total)));
    }
}
