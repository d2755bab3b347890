package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gives a PVC another volume, by deleting it and creating it again. The volume is reserved for its name before, so a controller that is faster
 * gets the same one, and the old volume is retained. Each step follows from the state of the cluster, so all can be repeated.
 */
final class PvcSwap {

    /** What the volume controller, the scheduler and the resizer have noted about the old volume. */
    private static final Pattern OF_OLD_VOLUME = Pattern.compile("(pv|volume|volume[.]beta)[.]kubernetes[.]io/.*");

    private static final String WAKE = "jangada.dev/binding";

    private final TargetObjects objects;
    private final PlanEntry entry;
    private final ObjectKey key;
    private final PlannedData.Replacement replacement;

    PvcSwap(TargetObjects objects, PlanEntry entry) {
        this.objects = objects;
        this.entry = entry;
        this.key = entry.target();
        this.replacement = entry.replacement().orElseThrow();
    }

    /** The PVC that the plan has seen, if it still exists. No other one is ever deleted. */
    Optional<KubeObject> planned() {
        return objects.find(key).filter(this::isPlanned);
    }

    private boolean isPlanned(KubeObject pvc) {
        return entry.live().filter(live -> live.uid().equals(pvc.uid())).isPresent();
    }

    /** The new PVC, without the name of a volume. */
    ObjectNode manifest() {
        ObjectNode pvc = replacement.pvc().deepCopy();
        pvc.remove("status");
        pvc.withObjectProperty("metadata").retain("namespace", "name", "labels", "annotations", "ownerReferences");
        DataMarks.annotations(pvc)
                .properties()
                .removeIf(each -> OF_OLD_VOLUME.matcher(each.getKey()).matches());
        DataMarks.remove(pvc);
        ObjectNode spec = pvc.withObjectProperty("spec");
        spec.remove("volumeName");
        if (!replacement.storageClass().isEmpty()) {
            spec.put("storageClassName", replacement.storageClass());
        }
        return pvc;
    }

    /** Deletes the planned PVC, and keeps its volume. */
    void delete(KubeObject pvc) {
        objects.updateVolume(DataMarks.volumeName(pvc), VolumeBodies::retain);
        // Kubernetes keeps a PVC for any Pod that names it, even for that of a finished Job.
        VolumeUsers.endedPods(objects.target().source(), key)
                .forEach(pod -> objects.delete(pod, DataRun.DELETION_TIMEOUT));
        objects.delete(pvc, DataRun.DELETION_TIMEOUT);
    }

    /** Returns when the PVC is bound to a volume or, if the plan leaves the PVC to others, when the volume waits for it. */
    void bindTo(String volume) {
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(DataRun.DELETION_TIMEOUT).start();
        while (!advance(volume, pauses)) {
            if (pauses.isOver()) {
                throw new DataFailure(RestoreMessage.NOT_BOUND);
            }
            pauses.sleep();
        }
        if (!entry.has(PlannedData.Use.RESERVE) && planned().isEmpty()) {
            // Otherwise, the next server-side apply that changes the PVC has a conflict.
            objects.setManagers(key, replacement.pvc().at("/metadata/managedFields"));
        }
    }

    private boolean advance(String name, Backoff.Pauses pauses) {
        JsonNode volume = objects.volume(name)
                .map(KubeObject::tree)
                .filter(tree -> ReservedVolumes.claim(tree).equals(key))
                .orElseThrow(() -> new DataFailure(RestoreMessage.DATA_VOLUME_GONE, name));
        Optional<KubeObject> live = objects.find(key);
        String claimant = ReservedVolumes.claimUid(volume);
        if (!claimant.isEmpty() && !claimant.equals(live.map(KubeObject::uid).orElse(""))) {
            objects.updateVolume(name, tree -> VolumeBodies.reserve(tree, key, Optional.empty()));
            return false;
        }
        if (live.isEmpty()) {
            if (entry.has(PlannedData.Use.RESERVE) && !entry.has(ConsequenceType.PVC_FOR_OPERATOR)) {
                return phase(volume).equals("Available");
            }
            create(name, pauses);
            return false;
        }
        KubeObject pvc = live.get();
        String bound = DataMarks.volumeName(pvc);
        if (bound.equals(name)) {
            if (phase(pvc.tree()).equals("Pending")) {
                wakeVolumeController();
            }
            return !HeldPvcs.isTerminating(pvc) && phase(pvc.tree()).equals("Bound");
        }
        if (isPlanned(pvc)) {
            delete(pvc);
        } else if (!bound.isEmpty()) {
            throw new DataFailure(RestoreMessage.DATA_PVC_TAKEN);
        }
        return false;
    }

    /** After a conflict in the middle of a binding, the controller continues only at a change of the PVC, or 15 seconds later. */
    private void wakeVolumeController() {
        objects.update(key, pvc -> DataMarks.annotations(pvc).put(WAKE, "true"));
        objects.update(key, pvc -> DataMarks.annotations(pvc).remove(WAKE));
    }

    private void create(String volume, Backoff.Pauses pauses) {
        ObjectNode pvc = manifest();
        pvc.withObjectProperty("spec").put("volumeName", volume);
        pvc.withArray("/metadata/ownerReferences").removeIf(owner -> !followOwner((ObjectNode) owner));
        try {
            var _ = objects.create(pvc);
        } catch (DataFailure failure) {
            // A quota notices the deletion only a little later.
            if (!DataFailure.isOfQuota(failure.reason()) || pauses.isOver()) {
                throw failure;
            }
        }
    }

    /**
     * Gives a reference the uid that its owner has now, and returns whether there is one. The plan can be older than the owner, and the
     * garbage collector would delete a PVC with the former uid.
     */
    private boolean followOwner(ObjectNode reference) {
        Optional<KubeObject> owner = objects.target()
                .kind(PodTemplates.kindOf(reference))
                .flatMap(kind -> objects.find(new ObjectKey(
                        kind.groupKind(),
                        kind.namespaced() ? key.namespace() : "",
                        reference.path("name").asText())));
        owner.ifPresent(live -> reference.put("uid", live.uid()));
        return owner.isPresent();
    }

    private static String phase(JsonNode object) {
        return object.at("/status/phase").asText();
    }
}
