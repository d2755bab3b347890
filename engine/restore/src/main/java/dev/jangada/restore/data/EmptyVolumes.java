package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.concurrent.Watched;
import dev.jangada.kube.cluster.storage.StorageLocation;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.Problem;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.data.VolumeFiller.Claim;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;

/** Writes backed-up files into volumes that have none, and leaves all others as they are. Thread-safe. */
final class EmptyVolumes {
    private final DataRun run;
    private final TargetObjects objects;
    private final ObjectSource source;
    private final SharedStorage shared;

    /** @param source has the former volumes */
    EmptyVolumes(DataRun run, ObjectSource source) {
        this.run = run;
        this.objects = run.objects;
        this.source = source;
        this.shared = new SharedStorage(objects.target().source());
    }

    /** Fills the volume of a temporary PVC that a helper Pod mounts, unless it keeps its files. */
    void fill(Claim claim, KubeObject pvc, KubeObject helper) {
        var volume = TextNode.valueOf(DataMarks.volumeName(pvc));
        run.withFiles(helper, pvc, files -> {
            if (begin(claim, pvc, DataRun.node(helper), files)) {
                Watched.by(() -> stopIfLost(helper)).run(() -> run.write(files, claim.data()));
            } else {
                run.journal.writeDataStep(claim.number(), DataStep.KEPT, volume);
                run.skip(claim.data());
            }
        });
        run.journal.writeDataStep(claim.number(), DataStep.WRITTEN, volume);
    }

    /** A write keeps the volume mounted, and would block the drain that has evicted its helper Pod. */
    private void stopIfLost(KubeObject helper) {
        try {
            run.requireRunning(helper);
        } catch (Problem checkedAgainAfterTheWrite) {
            return;
        }
    }

    /**
     * Marks a volume as being written. One at a time, because two volumes of a restore can be the same directory.
     *
     * @return false if it keeps its files
     */
    private synchronized boolean begin(Claim claim, KubeObject pvc, String node, VolumeAccess.OpenVolume files) {
        KubeObject volume =
                objects.volume(DataMarks.volumeName(pvc)).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        var name = TextNode.valueOf(volume.name());
        boolean hasBegun = run.journal
                        .progress()
                        .dataStep(claim.number(), DataStep.WRITING)
                        .equals(Optional.of(name))
                || DataMarks.incompleteSince(volume).equals(run.id);
        SharedStorage.Neighbours neighbours = shared.of(volume, List.of(), node);
        Optional<Reason> obstacle = neighbours.obstacle();
        if (!hasBegun && neighbours.incomplete().isPresent()) {
            obstacle = Optional.of(Reason.of(
                    RestoreMessage.DATA_SHARED_WITH_INCOMPLETE,
                    neighbours.incomplete().get().toString()));
        } else if (!hasBegun
                && !isNewDevice(claim, pvc)
                && !files.isEmpty(claim.data().files().orElseThrow())) {
            // Even a new volume can be an existing directory: some provisioners choose it by a fixed rule.
            if (claim.data().use() == PlannedData.Use.IF_EMPTY || isFormerDirectory(claim, volume)) {
                return false;
            }
            obstacle = Optional.of(Reason.of(RestoreMessage.DATA_VOLUME_NOT_EMPTY, volume.name()));
        }
        if (obstacle.isPresent()) {
            objects.updateVolume(volume.name(), VolumeBodies::retain);
            throw new DataFailure(obstacle.get());
        }
        if (DataMarks.isOnEveryNode(volume.tree())) {
            run.journal.writeDataStep(claim.number(), DataStep.NODE, TextNode.valueOf(node));
        }
        run.journal.writeDataStep(claim.number(), DataStep.WRITING, name);
        objects.updateVolume(
                volume.name(), tree -> DataMarks.annotations(tree).put(DataMarks.INCOMPLETE_ANNOTATION, run.id));
        return true;
    }

    private boolean isNewDevice(Claim claim, KubeObject pvc) {
        String volume = DataMarks.volumeName(pvc);
        return pvc.tree().at("/spec/volumeMode").asText().equals("Block")
                && (volume.contains(pvc.uid()) || (claim.data().isForRealPvc() && volume.startsWith("pvc-")));
    }

    /** Whether the provisioner has given a PVC its own directory again, whose files are newer than the backup. */
    private boolean isFormerDirectory(Claim claim, KubeObject volume) {
        Optional<StorageLocation> location = StorageLocation.of(volume.tree().path("spec"));
        return location.isPresent()
                && claim.key().equals(claim.original().key())
                && source.kinds()
                        .find(RestoredKinds.PV)
                        .flatMap(kind -> source.get(kind, "", DataMarks.volumeName(claim.original())))
                        .flatMap(former -> StorageLocation.of(former.tree().path("spec")))
                        .equals(location);
    }
}
