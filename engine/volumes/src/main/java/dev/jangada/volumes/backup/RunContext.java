package dev.jangada.volumes.backup;

import dev.jangada.filetree.Transfer;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.plan.VolumeOptions;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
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
        VolumeOptions options,
        BackupHooks hooks,
        SnapshotTimeouts snapshotTimeouts,
        StalledStorage stalled,
        VolumeWriters writers,
        VolumeCatalog catalog,
        Origin origin,
        Transfer transfer,
        Duration timeout,
        Clock clock,
        VolumeListener listener,
        ConcurrencyLimits limits) {

    SystemDirectories system() {
        return options.system();
    }

    /** How the data of a volume is read, with its progress reported under its name. */
    Transfer transferOf(VolumeName name) {
        return transfer.withProgress((done, total) -> listener.progress(name, done, total));
    }
}
