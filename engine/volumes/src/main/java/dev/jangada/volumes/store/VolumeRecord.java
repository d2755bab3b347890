package dev.jangada.volumes.store;

import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Remark;
import java.util.List;
import java.util.Optional;

/**
 * Everything that is known about a volume backup: the file {@code volume.json} in its snapshot.
 *
 * @param claim the PVC; empty for the dump of a Pod that has none
 * @param volume the PersistentVolume
 * @param node the node on which the data was read; empty if that does not apply
 * @param pod the constraints of a Pod that used the volume
 * @param changedFiles how many files changed while the volume was read
 * @param fingerprint what the capture returned for the next one; can be empty
 * @param dumps the files in {@link VolumeContent#DUMPS}
 * @param excluded the paths that were left out, and that a restore of this backup must not change
 * @param mountPoint where the disk with the directory of a {@code hostPath} or {@code local} volume was mounted; empty for the root file
 *     system, and for other volumes
 */
public record VolumeRecord(
        VolumeSummary summary,
        Optional<KubeObject> claim,
        Optional<KubeObject> volume,
        String node,
        Optional<PodConstraints> pod,
        long changedFiles,
        String fingerprint,
        List<StoredDump> dumps,
        List<Remark> warnings,
        ExcludedPaths excluded,
        Optional<String> mountPoint) {

    public VolumeRecord {
        dumps = List.copyOf(dumps);
        warnings = List.copyOf(warnings);
    }

    /** A record without a PVC, a PersistentVolume or a Pod, such as that of a dump. */
    public static VolumeRecord withoutClaim(
            VolumeSummary summary, String node, List<StoredDump> dumps, List<Remark> warnings) {
        return new VolumeRecord(
                summary,
                /* claim= */ Optional.empty(),
                /* volume= */ Optional.empty(),
                node,
                /* pod= */ Optional.empty(),
                /* changedFiles= */ 0,
                /* fingerprint= */ "",
                dumps,
                warnings,
                ExcludedPaths.NONE,
                /* mountPoint= */ Optional.empty());
    }

    Optional<String> claimUid() {
        return claim.map(pvc -> pvc.tree().at("/metadata/uid").asText()).filter(uid -> !uid.isEmpty());
    }
}
