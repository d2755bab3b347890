package dev.jangada.settings;

import dev.jangada.kube.model.LabelSelector;
import dev.jangada.settings.table.Cadence;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * How the data in PVCs is backed up. Lists hold globs; an empty list includes everything, or excludes nothing.
 *
 * @param enabled whether every backup includes volume data; the other values also apply if a command asks for it
 * @param isUndecided whether the settings say nothing about volumes, so that PVCs without a backup are a finding
 * @param onlyAnnotated whether a PVC is backed up only if an annotation selects it
 * @param excludeClaims globs for {@code NAMESPACE/NAME}
 * @param excludePaths patterns for paths in every volume
 * @param selector for the labels of PVCs
 * @param maxPause how long a Pod may be paused; empty if it may not be
 * @param pauseTogether whether several Pods of a namespace may be paused at once
 * @param databaseCommands whether built-in commands may run in the Pod of a database
 * @param followWal whether the recorder stores the write-ahead log of PostgreSQL; empty if the settings do not say
 * @param hooks whether hooks and dumps in annotations may run
 * @param snapshots whether CSI snapshots are used where the driver has them
 * @param bandwidth the limit for all volumes together, in bytes per second
 * @param allowHostPaths system directories on nodes that may be read
 * @param every how often scheduled runs include volumes
 * @param timeout the limit for backing up all volumes
 * @param jobs present if Jobs move the data instead of SSH
 * @param images present if container images are stored
 */
public record VolumeSettings(
        boolean enabled,
        boolean isUndecided,
        boolean onlyAnnotated,
        List<String> includeNamespaces,
        List<String> excludeNamespaces,
        List<String> excludeClaims,
        List<String> excludeStorageClasses,
        List<String> excludePaths,
        LabelSelector selector,
        Optional<Duration> maxPause,
        boolean pauseTogether,
        boolean databaseCommands,
        Optional<Boolean> followWal,
        boolean hooks,
        boolean snapshots,
        OptionalLong bandwidth,
        List<String> allowHostPaths,
        Cadence every,
        Duration timeout,
        Optional<VolumeJobSettings> jobs,
        Optional<Images> images,
        ApplicationSettings applications) {

    /**
     * Which container images are stored.
     *
     * @param onlyOfCluster whether only those of registries in the cluster are, whatever {@code included} says
     */
    public record Images(boolean onlyOfCluster, List<String> included, List<String> excluded) {}

    public VolumeSettings {
        includeNamespaces = List.copyOf(includeNamespaces);
        excludeNamespaces = List.copyOf(excludeNamespaces);
        excludeClaims = List.copyOf(excludeClaims);
        excludeStorageClasses = List.copyOf(excludeStorageClasses);
        excludePaths = List.copyOf(excludePaths);
        allowHostPaths = List.copyOf(allowHostPaths);
    }

    /** Whether the recorder stores the write-ahead log of PostgreSQL. */
    public boolean followsWal() {
        return enabled && followWal.orElse(false);
    }

    /** Whether some volume data expires even if the cluster has no retention rules. */
    public boolean hasOwnRetention() {
        return applications.hasRetention() || followWal.isPresent();
    }

    /** Whether scheduled runs back up volumes. */
    public boolean isScheduled() {
        return enabled && every.every().isPresent();
    }
}
