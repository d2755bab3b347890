package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeBodies;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/** Finds out with helper Pods whether a StorageClass works, and what has become of volumes that may be lost. */
final class MountProbes {

    /** The volume is in use elsewhere, or the kubelet only says that it still waits. */
    private static final Pattern NOT_OF_A_LOSS = Pattern.compile(
            "Multi-Attach|Waiting for detach|still being used|already mounted|^Unable to attach or mount");

    private static final Pattern DRIVER_MISSING = Pattern.compile("registered CSI drivers|does not contain driver");

    private final DataRun run;
    private final TargetObjects objects;

    MountProbes(DataRun run) {
        this.run = run;
        this.objects = run.objects;
    }

    /**
     * Provisions and mounts a volume, and deletes it again. Until that works, a volume that has survived cannot be mounted either.
     *
     * @param pvc a temporary PVC, which gets another name
     */
    void requireWorkingClass(ObjectNode pvc, Placement placement) {
        ObjectKey key = DataMarks.temporaryPvc(
                new ObjectKey(RestoredKinds.PVC, KubeObject.of(pvc).namespace(), "test"),
                run.id + "/" + KubeObject.of(pvc).name());
        String storageClass = pvc.at("/spec/storageClassName").asText();
        List<String> names = List.of(key.name());
        pvc.withObjectProperty("metadata").put("name", key.name());
        run.listener.onWait(Reason.of(RestoreMessage.AWAITING_CLASS, storageClass));
        objects.find(key)
                .filter(HeldPvcs::isTerminating)
                .ifPresent(left -> objects.delete(left, DataRun.DELETION_TIMEOUT));
        String uid = objects.create(pvc);
        pvc.withObjectProperty("metadata").put("uid", uid);
        Optional<DataFailure> failure = Optional.empty();
        ObjectKey helper = run.startHelper(List.of(KubeObject.of(pvc)), placement, "");
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(run.timeout).start();
        while (failure.isEmpty() && run.running(helper).isEmpty()) {
            if (pauses.isOver()) {
                failure = Optional.of(new DataFailure(
                        RestoreMessage.DATA_CLASS_BROKEN,
                        storageClass,
                        run.whyPending(key.namespace(), Optional.of(helper), names)));
            }
            pauses.sleep();
        }
        run.removeHelpers(key.namespace(), names);
        objects.find(key).ifPresent(test -> discard(test, storageClass));
        if (failure.isPresent()) {
            throw failure.get();
        }
    }

    /** A pattern may have led to a directory that has files, and an available volume may have been bound. Those are retained. */
    private void discard(KubeObject test, String storageClass) {
        String volume = DataMarks.volumeName(test);
        boolean isNew = volume.contains(test.uid()) && !objects.mayShareDirectories(storageClass);
        objects.updateVolume(
                volume,
                isNew
                        ? tree -> tree.withObjectProperty("spec").put("persistentVolumeReclaimPolicy", "Delete")
                        : VolumeBodies::retain);
        objects.delete(test, DataRun.DELETION_TIMEOUT);
    }

    /** Whether a mounted volume has no files, or only those of a fill that found it empty. */
    boolean isEmpty(KubeObject helper, KubeObject pvc, StoredData backup) {
        KubeObject volume =
                objects.volume(DataMarks.volumeName(pvc)).orElseThrow(() -> new DataFailure(RestoreMessage.DRIFTED));
        String incomplete = DataMarks.incompleteSince(pvc);
        if (incomplete.equals(run.id)
                || (!incomplete.isEmpty() && !DataMarks.incompleteSince(volume).isEmpty())) {
            return true;
        }
        new SharedStorage(objects.target().source())
                .of(volume, List.of(), DataRun.node(helper))
                .incomplete()
                .ifPresent(other -> {
                    throw new DataFailure(RestoreMessage.DATA_SHARED_WITH_INCOMPLETE, other.toString());
                });
        var isEmpty = new AtomicBoolean();
        run.withFiles(helper, pvc, files -> isEmpty.set(files.isEmpty(backup)));
        return isEmpty.get();
    }

    /** Whether a Pod has created a new database on a mounted volume that had lost its files. */
    boolean hasOtherDatabase(KubeObject helper, KubeObject pvc, StoredData backup) {
        var isOther = new AtomicBoolean();
        run.withFiles(helper, pvc, files -> isOther.set(files.hasOtherDatabase(backup)));
        return isOther.get();
    }

    /** Whether another volume reaches the files of a mounted one. */
    boolean sharesFiles(KubeObject helper, KubeObject pvc) {
        return objects.volume(DataMarks.volumeName(pvc))
                .map(volume -> new SharedStorage(objects.target().source()).of(volume, List.of(), DataRun.node(helper)))
                .filter(others -> others.obstacle().isPresent()
                        || others.sharers().stream()
                                .anyMatch(sharer -> sharer.object().groupKind().equals(RestoredKinds.PVC)))
                .isPresent();
    }

    /** Whether no Pod can even try to mount the volume of a PVC, because the cluster lacks its object or its node. */
    boolean isGone(KubeObject pvc) {
        Optional<ObjectNode> volume = objects.volume(DataMarks.volumeName(pvc)).map(KubeObject::tree);
        if (volume.isEmpty() || !NodeAffinity.isRequired(volume.get())) {
            return volume.isEmpty();
        }
        var nodes = new ArrayList<KubeObject>();
        var _ = objects.target()
                .source()
                .read(objects.target().kind(RestoredKinds.NODE).orElseThrow(), Selection.ALL, nodes::add);
        return !nodes.isEmpty()
                && nodes.stream()
                        .noneMatch(node -> NodeAffinity.allows(
                                volume.get(), node.name(), node.tree().at("/metadata/labels")));
    }

    /**
     * Fails unless it is the volume that keeps a helper Pod from running. A full node or a missing image says nothing about it.
     *
     * @param needsDriver whether the class is meant to work, so that a driver that is missing on one node says nothing either
     */
    void requireFailedMount(ObjectKey helper, String pvc, boolean needsDriver) {
        List<JsonNode> events = TargetObjects.list(
                        objects.target().source(),
                        new GroupKind("", "Event"),
                        helper.namespace(),
                        event ->
                                event.tree().at("/involvedObject/name").asText().equals(helper.name()))
                .stream()
                .<JsonNode>map(KubeObject::tree)
                .toList();
        if (!showFailedMount(events, needsDriver)) {
            throw new DataFailure(
                    RestoreMessage.DATA_LOSS_UNKNOWN,
                    run.whyPending(helper.namespace(), Optional.of(helper), List.of(pvc)));
        }
    }

    /** The kubelet creates the sandbox and pulls the image only after it has mounted the volumes. */
    static boolean showFailedMount(List<JsonNode> events, boolean needsDriver) {
        List<String> reasons =
                events.stream().map(event -> event.path("reason").asText()).toList();
        String failed = reasons.contains("SuccessfulAttachVolume")
                ? "FailedMount|FailedMapVolume"
                : "FailedMount|FailedMapVolume|FailedAttachVolume";
        return reasons.stream()
                        .noneMatch(reason ->
                                reason.matches("FailedCreatePodSandBox|Pull(ing|ed)|Failed|ErrImageNeverPull"))
                && events.stream()
                        .filter(event -> event.path("reason").asText().matches(failed))
                        .map(event -> event.path("message").asText())
                        .anyMatch(message -> !NOT_OF_A_LOSS.matcher(message).find()
                                && !(needsDriver
                                        && DRIVER_MISSING.matcher(message).find()));
    }
}
