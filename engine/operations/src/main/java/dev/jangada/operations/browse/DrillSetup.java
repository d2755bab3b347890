package dev.jangada.operations.browse;

import dev.jangada.backup.format.Backup;
import dev.jangada.operations.Cluster;
import dev.jangada.settings.DrillSettings;
import java.util.Optional;

/**
 * Whether a cluster has what a drill needs.
 *
 * @param hasSnapshot whether the newest backup has an etcd snapshot
 * @param hasPlace whether the settings name hosts, or another machine to run on
 * @param isScheduled whether scheduled runs drill
 */
public record DrillSetup(boolean hasSnapshot, boolean hasPlace, boolean isScheduled) {

    /**
     * Contacts no host.
     *
     * @throws Problem if the inventory cannot be read
     */
    public static DrillSetup of(Cluster cluster, Optional<Backup> latest) {
        DrillSettings drill = cluster.settings().drill();
        return new DrillSetup(
                latest.filter(Backup::withEtcd).isPresent(),
                drill.local()
                        || drill.host().isPresent()
                        || cluster.hosts().find().isPresent(),
                drill.interval().isPresent());
    }

    /** Whether {@code backup drill} can run without options. */
    public boolean canRun() {
        return hasSnapshot && hasPlace;
    }
}
