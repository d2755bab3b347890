package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Action;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.data.VolumeFiller.Claim;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBinder;
import dev.jangada.restore.volumes.VolumeBodies;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The two PVCs of each new volume: a temporary one, for which the volume is provisioned and filled, and the real one, which holds back its
 * Pods until it gets the volume. Thread-safe.
 *
 * <p>The steps are {@link #provision}, {@link #hold} and, when the volume is filled, {@link #handOver}. Each can be repeated, because it
 * reads its state from the cluster and the journal.
 */
final class HeldPvcs {
    /** How long a quota may take to notice that a temporary PVC is gone. */
    static final Duration QUOTA_TIMEOUT = Duration.ofSeconds(30);

    /** Labels and annotations with which a temporary PVC would count as bound, or would be pruned by a deployment tool. */
    private static final Pattern NOT_FOR_PROVISIONERS = Pattern.compile(
            "(pv|kubectl)\\.kubernetes\\.io/|[^/]*(argoproj\\.io|cnpg\\.io|fluxcd\\.io|helm\\.sh|jangada\\.dev)/|app\\.kubernetes\\.io/(instance|managed-by)$");

    private final DataRun run;
    private final TargetObjects objects;
    private final VolumeBinder binder;

    /** The state of the real PVC when its volume has been filled. */
    private enum RealPvcState {
        /** It does not exist, or names no volume. */
        WITHOUT_VOLUME,
        /** It names the filled volume. */
        NAMES_VOLUME,
        /** This restore holds it with another volume name. That field is immutable, so the PVC is replaced. */
        HELD_WITH_OTHER_NAME,
        /** Someone else has given it another volume. */
        TAKEN
    }

    HeldPvcs(DataRun run, VolumeBinder binder) {
        this.run = run;
        this.objects = run.objects;
        this.binder = binder;
    }

    /** Deletes the temporary PVC. Its volume is retained, unless this restore has found it empty and has begun to fill it. */
    void discardTemporary(Claim claim) {
        ObjectKey temporary = temporary(claim);
        run.removeHelpers(temporary.namespace(), List.of(temporary.name()));
        objects.find(temporary).ifPresent(pvc -> {
            objects.volume(DataMarks.volumeName(pvc))
                    .filter(volume -> DataMarks.incompleteSince(volume).isEmpty())
                    .ifPresent(volume -> objects.update(volume.key(), VolumeBodies::retain));
            objects.delete(pvc, DataRun.DELETION_TIMEOUT);
        });
    }

    ObjectKey temporary(Claim claim) {
        return DataMarks.temporaryPvc(claim.key(), run.id);
    }

    KubeObject requireTemporary(Claim claim) {
        return objects.find(temporary(claim)).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
    }

    /** The volume that an earlier run has filled for a PVC, if it is still there for it. */
    Optional<String> writtenVolume(Claim claim) {
        return run.journal
                .progress()
                .dataStep(claim.number(), DataStep.WRITTEN)
                .flatMap(name -> objects.volume(name.asText()))
                .filter(volume -> isReservedFor(claim, volume))
                .map(KubeObject::name);
    }

    /** Whether a volume belongs to the real PVC already, or still to the temporary one. */
    private boolean isReservedFor(Claim claim, KubeObject volume) {
        JsonNode claimRef = volume.tree().at("/spec/claimRef");
        if (claimRef.path("name").asText().equals(claim.key().name())) {
            return true;
        }
        String uid = claimRef.path("uid").asText();
        return objects.find(temporary(claim))
                .filter(pvc -> pvc.uid().equals(uid) && !isTerminating(pvc))
                .isPresent();
    }

    /** The volume that {@link RealPvcs} has got for a PVC, if it still exists. */
    Optional<String> provisionedVolume(Claim claim) {
        return run.journal
                .progress()
                .dataStep(claim.number(), DataStep.PROVISIONED)
                .flatMap(name -> objects.volume(name.asText()))
                .map(KubeObject::name);
    }

    /**
     * Creates the temporary PVC, and returns the name of its volume. Waiting for the volume would leave others time to create the real
     * PVC, so this is the name that nearly all provisioners choose. {@link #handOver} copes with another one.
     */
    String provision(Claim claim) {
        Optional<KubeObject> existing = objects.find(temporary(claim));
        if (existing.isPresent()) {
            String bound = DataMarks.volumeName(existing.get());
            return bound.isEmpty() ? "pvc-" + existing.get().uid() : bound;
        }
        ObjectNode pvc = temporaryManifest(claim);
        Optional<String> provisioned = provisionedVolume(claim);
        provisioned.ifPresent(volume ->
                objects.updateVolume(volume, tree -> VolumeBodies.reserve(tree, temporary(claim), Optional.empty())));
        String restored = provisioned.orElse(DataMarks.volumeName(claim.desired()));
        if (!restored.isEmpty()) {
            pvc.withObjectProperty("spec").put("volumeName", restored);
            var _ = objects.create(pvc);
            return restored;
        }
        return "pvc-" + createForProvisioner(pvc, claim);
    }

    /** Creates a PVC that asks for a volume of the {@link VolumeSize}, if quota and LimitRange allow that, and returns its uid. */
    String createForProvisioner(ObjectNode pvc, Claim claim) {
        ObjectNode larger = pvc.deepCopy();
        // A volume that is created by hand has the size that the administrator has chosen.
        boolean isLarger = VolumeSize.enlarge(larger, claim)
                && objects.provisions(pvc.at("/spec/storageClassName").asText(""))
                && objects.mayCreate(larger);
        return objects.create(isLarger ? larger : pvc);
    }

    ObjectNode temporaryManifest(Claim claim) {
        // The volume must suit the PVC that gets it, and provisioners read its labels and annotations.
        JsonNode model = objects.find(claim.key())
                .filter(_ -> !claim.onlyReserves())
                .orElse(claim.desired())
                .tree();
        ObjectNode pvc = Json.object().put("apiVersion", "v1").put("kind", "PersistentVolumeClaim");
        pvc.putObject("metadata")
                .put("namespace", claim.key().namespace())
                .put("name", temporary(claim).name());
        for (String field : List.of("labels", "annotations")) {
            claim.desired().tree().path("metadata").path(field).forEachEntry((key, value) -> {
                if (!NOT_FOR_PROVISIONERS.matcher(key).lookingAt()) {
                    pvc.withObject("/metadata/" + field).set(key, value);
                }
            });
        }
        DataMarks.annotations(pvc).put(DataMarks.TEMPORARY_FOR, claim.key().name());
        DataMarks.labels(pvc).put(DataMarks.RESTORE_LABEL, run.id);
        pvc.set("spec", model.path("spec"));
        if (model.path("spec").has("selector")
                && objects.provisions(model.at("/spec/storageClassName").asText(""))) {
            // Provisioners refuse a selector. The real PVC keeps it, because that field is immutable for its chart too.
            pvc.withObjectProperty("spec").remove("selector");
        }
        VolumeBodies.removeVolume(pvc);
        return pvc;
    }

    /** Makes the real PVC name a volume that it cannot have yet. Someone else may create the PVC at any moment. */
    void hold(Claim claim, String volume) {
        if (!claim.onlyReserves()) {
            claimVolume(claim, volume, /* holds= */ true);
        }
    }

    /**
     * Creates the real PVC with the name of a volume, or sets that name if the PVC has none.
     *
     * @param holds whether the PVC is labelled as waiting for this restore
     */
    private void claimVolume(Claim claim, String volume, boolean holds) {
        Consumer<ObjectNode> nameVolume = pvc -> {
            if (pvc.at("/spec/volumeName").asText("").isEmpty()) {
                pvc.withObjectProperty("spec").put("volumeName", volume);
                if (holds) {
                    DataMarks.labels(pvc).put(DataMarks.RESTORE_LABEL, run.id);
                }
            }
        };
        if (objects.find(claim.key()).isEmpty()) {
            ObjectNode pvc = claim.desired().tree();
            pvc.withObjectProperty("spec").remove("volumeName");
            nameVolume.accept(pvc);
            EntryResult created = claim.creator().apply(KubeObject.of(pvc));
            if (created.outcome() != Outcome.FAILED) {
                run.journal.writeUnfinished(created);
                return;
            }
            if (objects.find(claim.key()).isEmpty()) {
                throw new DataFailure(created.reason().orElseThrow());
            }
        }
        objects.update(claim.key(), nameVolume);
        KubeObject live = objects.find(claim.key()).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        if (isTerminating(live)) {
            throw new DataFailure(RestoreMessage.BEING_DELETED);
        }
        if (!DataMarks.volumeName(live).equals(volume) && !isHeld(live)) {
            throw new DataFailure(RestoreMessage.DATA_PVC_TAKEN);
        }
    }

    private boolean isHeld(KubeObject pvc) {
        return DataMarks.restoreOf(pvc).equals(run.id)
                && !pvc.tree().at("/status/phase").asText().equals("Bound");
    }

    static boolean isTerminating(KubeObject object) {
        return object.tree().path("metadata").has("deletionTimestamp");
    }

    /**
     * Moves a filled volume to the real PVC. It is reserved for that PVC before any PVC is deleted, so it is never released, and any
     * client that creates the PVC gets it.
     */
    void handOver(Claim claim) {
        String volume = writtenVolume(claim).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        if (claim.data().use() == PlannedData.Use.PREPARE) {
            run.journal.writeResult(EntryResult.done(claim.number(), Outcome.CHANGED, claim.original(), List.of()));
            return;
        }
        if (claim.onlyReserves()) {
            objects.updateVolume(volume, tree -> ReservedVolumes.mark(tree, claim.key(), run.id));
            objects.find(temporary(claim)).ifPresent(pvc -> objects.delete(pvc, DataRun.DELETION_TIMEOUT));
            return;
        }
        Optional<KubeObject> real = objects.find(claim.key());
        switch (stateOf(real, volume)) {
            case WITHOUT_VOLUME -> {
                takeFromTemporary(claim, volume, Optional.empty());
                createBound(claim, volume);
            }
            case NAMES_VOLUME -> {
                objects.update(claim.key(), pvc -> DataMarks.labels(pvc).remove(DataMarks.RESTORE_LABEL));
                takeFromTemporary(claim, volume, real.map(KubeObject::uid));
            }
            case HELD_WITH_OTHER_NAME -> {
                takeFromTemporary(claim, volume, Optional.empty());
                objects.delete(real.orElseThrow(), DataRun.DELETION_TIMEOUT);
                createBound(claim, volume);
                // An operator that has adopted the held PVC does not look for orphans again.
                Optional.ofNullable(real.get().tree().path("metadata").get("ownerReferences"))
                        .ifPresent(owners -> objects.update(
                                claim.key(),
                                pvc -> pvc.withObjectProperty("metadata").set("ownerReferences", owners)));
            }
            case TAKEN -> {
                discardTemporary(claim);
                throw new DataFailure(RestoreMessage.DATA_PVC_TAKEN);
            }
        }
        KubeObject bound = objects.find(claim.key()).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        Outcome outcome = claim.numbered().entry().action() == Action.CREATE ? Outcome.CREATED : Outcome.CHANGED;
        run.journal.writeResult(EntryResult.done(claim.number(), outcome, bound, List.of()));
        binder.add(volume, claim.number());
    }

    private RealPvcState stateOf(Optional<KubeObject> real, String volume) {
        String named = real.map(DataMarks::volumeName).orElse("");
        if (named.isEmpty()) {
            return RealPvcState.WITHOUT_VOLUME;
        }
        if (named.equals(volume)) {
            return RealPvcState.NAMES_VOLUME;
        }
        return isHeld(real.orElseThrow()) ? RealPvcState.HELD_WITH_OTHER_NAME : RealPvcState.TAKEN;
    }

    /**
     * Reserves the volume for the real PVC, and then deletes the temporary one.
     *
     * @param uid that of the real PVC; empty for any PVC with its name
     */
    private void takeFromTemporary(Claim claim, String volume, Optional<String> uid) {
        objects.updateVolume(volume, tree -> {
            // A PersistentVolume from the source stays equal to it.
            if (DataMarks.incompleteSince(tree).equals(run.id)
                    && DataMarks.volumeName(claim.desired()).isEmpty()) {
                DataMarks.annotations(tree).put(DataMarks.RESTORED_BY, run.id);
            }
            DataMarks.remove(tree);
            VolumeBodies.reserve(tree, claim.key(), uid);
        });
        objects.find(temporary(claim)).ifPresent(pvc -> objects.delete(pvc, DataRun.DELETION_TIMEOUT));
    }

    private void createBound(Claim claim, String volume) {
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(QUOTA_TIMEOUT).start();
        while (true) {
            try {
                claimVolume(claim, volume, /* holds= */ false);
                return;
            } catch (DataFailure failure) {
                if (!DataFailure.isOfQuota(failure.reason()) || pauses.isOver()) {
                    throw failure;
                }
            }
            pauses.sleep();
        }
    }
}
