package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.data.VolumeFiller.Claim;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.List;
import java.util.Optional;

/**
 * Gets volumes from StorageClasses that refer to the PVC. A PVC with the real name and metadata exists until it is bound, and is then
 * deleted, so that its volume is filled like any other. No Pod may want the PVC meanwhile. Every step can be repeated.
 */
final class RealPvcs {
    private final DataRun run;
    private final TargetObjects objects;
    private final HeldPvcs held;

    RealPvcs(DataRun run, HeldPvcs held) {
        this.run = run;
        this.objects = run.objects;
        this.held = held;
    }

    /** Whether a PVC has yet to go through these steps. */
    boolean isPending(Claim claim) {
        return claim.data().isForRealPvc()
                && (held.provisionedVolume(claim).isEmpty() || own(claim).isPresent());
    }

    /** The PVC that this restore has created for the provisioner. */
    private Optional<KubeObject> own(Claim claim) {
        return objects.find(claim.key())
                .filter(pvc ->
                        DataMarks.annotation(pvc.tree(), DataMarks.PROVISIONING).equals(run.id));
    }

    /** Creates the PVCs of one Pod, and a helper Pod if the StorageClass waits for one. */
    Optional<ObjectKey> begin(List<Claim> claims, Placement placement, String formerNode) {
        List<KubeObject> unbound = claims.stream()
                .filter(claim -> held.provisionedVolume(claim).isEmpty())
                .map(this::create)
                .filter(pvc -> DataMarks.volumeName(pvc).isEmpty())
                .toList();
        return unbound.stream().anyMatch(this::waitsForPod)
                ? Optional.of(run.startHelper(unbound, placement, formerNode))
                : Optional.empty();
    }

    private KubeObject create(Claim claim) {
        requireUnused(claim);
        own(claim)
                .filter(pvc ->
                        DataMarks.volumeName(pvc).equals(held.temporary(claim).name()))
                .ifPresent(suspended -> objects.delete(suspended, DataRun.DELETION_TIMEOUT));
        ObjectNode pvc = claim.desired().tree();
        pvc.withObjectProperty("metadata").retain("namespace", "name", "labels", "annotations");
        VolumeBodies.removeBindMarks(pvc);
        DataMarks.labels(pvc).put(DataMarks.RESTORE_LABEL, run.id);
        DataMarks.annotations(pvc).put(DataMarks.PROVISIONING, run.id);
        pvc.withObjectProperty("spec").remove("selector");
        var _ = held.createForProvisioner(pvc, claim);
        return own(claim).orElseThrow(() -> new DataFailure(RestoreMessage.DATA_PVC_TAKEN));
    }

    private void requireUnused(Claim claim) {
        List<KubeObject> users = DataFailure.ofAccess(
                        () -> VolumeUsers.of(objects.target().source(), claim.key()))
                .running();
        if (!users.isEmpty()) {
            throw new DataFailure(
                    RestoreMessage.DATA_STARTS_TOO_EARLY, users.getLast().key().toString());
        }
    }

    /** In doubt it does: a helper Pod only takes time. */
    private boolean waitsForPod(KubeObject pvc) {
        String name = pvc.tree().at("/spec/storageClassName").asText("");
        try {
            return name.isEmpty()
                    || objects.find(new ObjectKey(StorageClassFacts.KIND, "", name))
                            .filter(found -> found.tree()
                                    .path("volumeBindingMode")
                                    .asText()
                                    .equals("Immediate"))
                            .isEmpty();
        } catch (DataFailure forbidden) {
            return true;
        }
    }

    /** Whether a PVC has its volume. That is retained at once, because it can be a directory with files that have survived. */
    boolean isBound(Claim claim) {
        if (held.provisionedVolume(claim).isPresent()) {
            return true;
        }
        KubeObject pvc = own(claim).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        String volume = DataMarks.volumeName(pvc);
        if (objects.volume(volume).isEmpty()) {
            return false;
        }
        objects.updateVolume(volume, VolumeBodies::retain);
        // Files that a Pod has written now would look like data that has survived.
        requireUnused(claim);
        run.journal.writeDataStep(claim.number(), DataStep.PROVISIONED, TextNode.valueOf(volume));
        return true;
    }

    /** Deletes the PVCs, which have their volumes. */
    void finish(List<Claim> claims) {
        removeHelper(claims);
        claims.forEach(claim -> own(claim).ifPresent(pvc -> objects.delete(pvc, DataRun.DELETION_TIMEOUT)));
    }

    /** Keeps the PVCs from being used until the next {@link #begin}: they name a volume that they cannot have. */
    void suspend(List<Claim> claims) {
        removeHelper(claims);
        for (Claim claim : claims) {
            String none = held.temporary(claim).name();
            if (own(claim).isPresent()) {
                objects.update(claim.key(), pvc -> {
                    if (pvc.at("/spec/volumeName").asText("").isEmpty()) {
                        pvc.withObjectProperty("spec").put("volumeName", none);
                    }
                });
            }
            held.provisionedVolume(claim)
                    .ifPresent(volume -> objects.updateVolume(
                            volume, tree -> VolumeBodies.reserve(tree, held.temporary(claim), Optional.empty())));
        }
    }

    private void removeHelper(List<Claim> claims) {
        run.removeHelpers(
                claims.getFirst().key().namespace(),
                claims.stream().map(claim -> claim.key().name()).toList());
    }
}
