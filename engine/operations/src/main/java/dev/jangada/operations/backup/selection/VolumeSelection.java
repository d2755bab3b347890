package dev.jangada.operations.backup.selection;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.settings.VolumeSettings;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.pause.PauseRules;
import dev.jangada.volumes.plan.VolumeOptions;
import dev.jangada.volumes.plan.VolumePlanner;
import dev.jangada.volumes.store.VolumeName;
import java.util.List;
import java.util.Optional;

/** Which volumes of a cluster are backed up, and how. */
public record VolumeSelection(Cluster cluster) {
    /** The bound PVCs that nothing excludes. */
    public List<String> wanted(LiveSource live) {
        var api = new VolumeApi(live);
        return VolumePlanner.wanted(api, options(api)).stream()
                .map(VolumeName::toString)
                .toList();
    }

    /** The settings, as the planner of a volume backup takes them. */
    public VolumeOptions options(VolumeApi api) {
        VolumeSettings settings = cluster.settings().volumes();
        var backup = new BackupSelection(
                cluster.settings().selection(), cluster.api().overrides().namespaces());
        return new VolumeOptions(
                backup.selection(Optional.of(api.live().kinds())),
                Selection.ALL
                        .withNamespaces(globs(settings.includeNamespaces()), globs(settings.excludeNamespaces()))
                        .withSelectors(settings.selector(), FieldSelector.ALL),
                globs(settings.excludeClaims()),
                globs(settings.excludeStorageClasses()),
                ExcludedPaths.of(settings.excludePaths()),
                settings.onlyAnnotated(),
                settings.hooks(),
                settings.snapshots(),
                new PauseRules(settings.maxPause(), settings.pauseTogether()),
                settings.databaseCommands(),
                new SystemDirectories(settings.allowHostPaths()));
    }

    private static List<Glob> globs(List<String> words) {
        return words.stream().map(Glob::of).toList();
    }
}
