package dev.jangada.operations.repository.contents;

import dev.jangada.backup.format.Backup;
import dev.jangada.drill.programs.Program;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.settings.DrillSettings;
import dev.jangada.settings.table.Setting;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a cluster has what a drill needs.
 *
 * @param isOfObjects whether the newest backup lacks an etcd snapshot or host files, so that a drill only restores its objects
 * @param hasPlace whether the settings name hosts or another machine to run on; for a drill of objects, whether its programs are known
 * @param isScheduled whether scheduled runs drill
 */
public record DrillSetup(boolean isOfObjects, boolean hasPlace, boolean isScheduled) {

    /**
     * Contacts no host.
     *
     * @throws Problem if the inventory cannot be read
     */
    public static DrillSetup of(Cluster cluster, Optional<Backup> latest) {
        DrillSettings drill = cluster.settings().drill();
        boolean hasHosts = cluster.hosts().find().isPresent();
        boolean isOfObjects = latest.map(backup -> !backup.hasControlPlane()).orElse(!hasHosts);
        return new DrillSetup(
                isOfObjects,
                isOfObjects
                        ? hasPrograms(cluster)
                        : drill.local() || drill.host().isPresent() || hasHosts,
                drill.interval().isPresent());
    }

    /** Whether none of the {@link #programs} is missing. */
    public static boolean hasPrograms(Cluster cluster) {
        return programs(cluster).size() == Program.values().length;
    }

    /** The programs of a drill that the settings name or this machine has in its {@code PATH}, by their settings. */
    public static Map<Setting, Path> programs(Cluster cluster) {
        DrillSettings drill = cluster.settings().drill();
        Map<String, String> environment = cluster.user().environment();
        var found = new EnumMap<Setting, Path>(Setting.class);
        drill.etcdBinary()
                .or(() -> Program.ETCD.onPath(environment))
                .ifPresent(file -> found.put(Setting.DRILL_ETCD_BINARY, file));
        drill.apiServerBinary()
                .or(() -> Program.API_SERVER.onPath(environment))
                .ifPresent(file -> found.put(Setting.DRILL_API_SERVER_BINARY, file));
        return found;
    }
}
