package dev.jangada.volumes.plan;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.Selection;
import dev.jangada.volumes.mount.SystemDirectories;
import dev.jangada.volumes.pause.PauseRules;
import java.util.List;

/**
 * Which PVCs are backed up, and by which methods.
 *
 * @param backup the selection of the backup; other PVCs are not even listed
 * @param claims the namespaces and labels that the volume settings select
 * @param excludedClaims globs for {@code NAMESPACE/NAME}
 * @param excludedPaths the paths that are excluded from every volume
 * @param onlyAnnotated whether a PVC is backed up only if an annotation selects it
 * @param hooks whether hooks and database dumps may run
 * @param snapshots whether CSI snapshots may be used
 * @param databaseCommands whether built-in commands may run in the Pod of a database
 */
public record VolumeOptions(
        Selection backup,
        Selection claims,
        List<Glob> excludedClaims,
        List<Glob> excludedStorageClasses,
        ExcludedPaths excludedPaths,
        boolean onlyAnnotated,
        boolean hooks,
        boolean snapshots,
        PauseRules pause,
        boolean databaseCommands,
        SystemDirectories system) {}
