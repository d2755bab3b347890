package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.RestoreHints;
import dev.jangada.kube.model.sanitize.RunningRevisions;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Collects the plan's notes about objects that do not come back exactly as their manifests suggest: rollouts, the status of custom resources,
 * and finished ones. Safe for use by several threads.
 */
public final class ObjectNotes {

    /** The number of names that a note lists. */
    private static final int MAX_NAMES = 10;

    private final ObjectSource source;
    private final SourceObjects objects;
    private final RestoreOptions options;
    private final Map<RestoreMessage, Names> notes = new EnumMap<>(RestoreMessage.class);
    private final Set<String> kindsWithoutStatus = new ConcurrentSkipListSet<>();

    /** The first names in alphabetical order, and the number of all. */
    private static final class Names {
        private final TreeSet<String> first = new TreeSet<>();
        private long count;
    }

    ObjectNotes(ObjectSource source, SourceObjects objects, RestoreOptions options) {
        this.source = source;
        this.objects = objects;
        this.options = options;
    }

    /** Looks at a selected object as the source has it, even if the plan does not write it. */
    public void onSelect(KubeObject original) {
        if (original.groupKind().equals(RestoredKinds.NAMESPACE)
                && original.tree().path("metadata").hasNonNull("deletionTimestamp")) {
            add(RestoreMessage.SOURCE_TERMINATING, original.name());
        }
    }

    /**
     * Looks at an object that the plan creates.
     *
     * @param original the object as the source has it
     * @param desired the object as it will be written
     * @return what keeps it from being started later
     */
    public List<Consequence> onCreate(ResourceKind kind, KubeObject original, KubeObject desired) {
        if (NeededStatus.isCustom(kind.groupKind())) {
            if (!kindsWithoutStatus.contains(kind.resourceName()) && losesStatus(kind, original)) {
                kindsWithoutStatus.add(kind.resourceName());
            }
        } else if (kind.group().equals("apps")) {
            return noteRollout(original, desired);
        }
        return List.of();
    }

    private boolean losesStatus(ResourceKind kind, KubeObject original) {
        if (options.statusKinds().contains(kind.resourceName()) || VolumeSnapshots.isSnapshotKind(kind.groupKind())) {
            return false;
        }
        JsonNode tree = original.tree();
        return !tree.path("status").isEmpty()
                && !NeededStatus.hasEnded(kind.groupKind(), tree)
                && objects.hasStatusSubresource(original);
    }

    private List<Consequence> noteRollout(KubeObject original, KubeObject desired) {
        List<RunningRevisions.Revision> revisions = RunningRevisions.of(source, original);
        String images = RestoreHints.olderImages(revisions);
        JsonNode spec = desired.tree().path("spec");
        boolean paused = spec.path("paused").asBoolean();
        if (!images.isEmpty()) {
            boolean lost = !paused
                    && (spec.path("replicas").asInt(1) == 0
                            || WorkloadSuspension.isStopped(desired.groupKind(), desired.tree()));
            add(
                    lost ? RestoreMessage.RUNNING_REVISION_LOST : RestoreMessage.RUNNING_REVISION_KEPT,
                    desired.key() + " (" + images + ")");
            if (lost && options.holdsBack()) {
                return List.of(new Consequence(
                        ConsequenceType.NEWER_TEMPLATE, desired.key(), PodTemplates.images(desired.tree())));
            }
        } else if (paused && revisions.isEmpty()) {
            boolean losesPods = original.tree().at("/status/replicas").asInt() > 0
                    && spec.path("replicas").asInt(1) > 0;
            add(
                    losesPods ? RestoreMessage.PAUSED_LOSES_PODS : RestoreMessage.PAUSED_WITHOUT_PODS,
                    desired.key().toString());
        }
        return List.of();
    }

    /** Looks at an object that the plan updates in place. Its controller continues from the Pods that the target has. */
    public void onChange(KubeObject original, KubeObject desired) {
        String images = RestoreHints.olderImages(RunningRevisions.of(source, original));
        if (!images.isEmpty()) {
            add(RestoreMessage.RUNNING_REVISION_NOT_SET, desired.key() + " (" + images + ")");
        }
    }

    void onFinished(KubeObject original) {
        add(RestoreMessage.FINISHED_RESOURCES, original.key().toString());
    }

    void onPending(KubeObject original) {
        add(RestoreMessage.HELM_PENDING, original.key().toString());
    }

    private synchronized void add(RestoreMessage message, String name) {
        Names names = notes.computeIfAbsent(message, _ -> new Names());
        names.count++;
        names.first.add(name);
        if (names.first.size() > MAX_NAMES) {
            names.first.pollLast();
        }
    }

    /** The notes, when all objects are planned. */
    public synchronized List<Reason> all() {
        var all = new ArrayList<Reason>();
        notes.forEach((message, names) -> all.add(Reason.of(
                message,
                String.join("; ", names.first)
                        + (names.count > MAX_NAMES ? " (+" + (names.count - MAX_NAMES) + ")" : ""))));
        if (!kindsWithoutStatus.isEmpty()) {
            all.add(Reason.of(RestoreMessage.STATUS_DROPPED, String.join(",", kindsWithoutStatus)));
        }
        if (!options.statusKinds().isEmpty() && source.coverage().sanitized().level() != SanitizeOptions.Level.NONE) {
            all.add(Reason.of(RestoreMessage.STATUS_NOT_IN_SOURCE));
        }
        return all;
    }
}
