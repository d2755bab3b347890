package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.SourceOwners;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeRetention;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Deletes objects that are as the plan has seen them. Volumes and snapshots stay on the storage, and namespaces with objects in them stay. */
final class ObjectDeleter {

    private static final GroupKind STATEFUL_SET = new GroupKind("apps", "StatefulSet");
    private static final int MAX_ATTEMPTS = 8;

    /** How long the objects in a namespace may take to disappear; finalizers and the garbage collector need some time. */
    private static final Duration CONTENT_TIMEOUT = Duration.ofSeconds(60);

    private final RestoreTarget target;
    private final Requests requests;
    private final DriftDetector drift;
    private final VolumeRetention volumes;
    private final DeletionNotices notices;

    ObjectDeleter(RestoreTarget target, Requests requests, DriftDetector drift) {
        this.target = target;
        this.requests = requests;
        this.drift = drift;
        this.volumes = new VolumeRetention(target, requests);
        this.notices = new DeletionNotices(requests);
    }

    /** To be called after the last deletion. */
    void finish() {
        notices.end();
    }

    /**
     * Deletes an object that the source does not have, or that an undone restore has created.
     *
     * @return why the object stays; empty if it is deleted
     */
    Optional<Reason> delete(PlanEntry entry) throws ApiStatusException {
        Optional<KubeObject> found = target.find(entry.kind(), entry.namespace(), entry.name());
        if (found.isEmpty() || DriftDetector.isTerminating(found.get())) {
            return Optional.empty();
        }
        KubeObject live = found.get();
        if (!drift.isUnchangedSincePlan(live, entry)) {
            return Optional.of(Reason.of(RestoreMessage.DRIFTED));
        }
        List<Gap> gaps = target.source().coverage().gaps();
        if (live.groupKind().equals(RestoredKinds.NAMESPACE) && !gaps.isEmpty()) {
            return Optional.of(
                    Reason.of(RestoreMessage.CONTENT_UNKNOWN, gaps.getFirst().name()));
        }
        // One empty list must not delete a namespace or a CRD with everything in it.
        Optional<ObjectKey> content = remainingContent(live).or(() -> remainingContent(live));
        if (content.isPresent()) {
            return Optional.of(Reason.of(RestoreMessage.NOT_EMPTY, content.get().toString()));
        }
        if (!hasOnlyPartOfBackup(live)) {
            volumes.retain(entry.kind(), live);
        }
        if (mayOwnClaims(entry.kind().groupKind())) {
            volumes.retainOwned(live);
        }
        return delete(entry, live, "Background") ? Optional.empty() : Optional.of(Reason.of(RestoreMessage.DRIFTED));
    }

    /** Whether an object is a temporary PVC whose volume was empty when a restore began to fill it. */
    private boolean hasOnlyPartOfBackup(KubeObject object) {
        String volume = object.tree().at("/spec/volumeName").asText("");
        return DataMarks.isTemporary(object)
                && !volume.isEmpty()
                && target.kind(RestoredKinds.PV)
                        .flatMap(kind -> target.get(kind, "", volume))
                        .filter(found -> !DataMarks.incompleteSince(found).isEmpty())
                        .isPresent();
    }

    /**
     * Deletes an object that is created again at once.
     *
     * @return false if the object has changed since the plan, and stays
     */
    boolean deleteForRecreation(PlanEntry entry, KubeObject live) throws ApiStatusException {
        if (entry.kind().groupKind().equals(VolumeSnapshots.CONTENT)) {
            volumes.retain(entry.kind(), live);
        }
        // Controllers create the dependents of built-in kinds again; claims and the like must stay.
        boolean orphan = mayOwnClaims(entry.kind().groupKind());
        return delete(entry, live, orphan ? "Orphan" : "Background");
    }

    /** Whether PersistentVolumeClaims may be deleted with an object: of a StatefulSet by its retention policy, of an operator's resource. */
    private static boolean mayOwnClaims(GroupKind kind) {
        return kind.equals(STATEFUL_SET)
                || (kind.group().contains(".") && !kind.group().endsWith(".k8s.io"));
    }

    private boolean delete(PlanEntry entry, KubeObject planned, String propagation) throws ApiStatusException {
        if (planned.groupKind().equals(RestoredKinds.NAMESPACE)) {
            notices.announceDeletionOf(entry.name());
        } else {
            notices.announce(entry.namespace());
        }
        KubeObject live = planned;
        for (int attempt = 1; ; attempt++) {
            try {
                delete(entry, live.uid(), live.resourceVersion(), propagation);
                return true;
            } catch (ApiStatusException failure) {
                if (failure.status() == Refusal.NOT_FOUND) {
                    return true;
                }
                if (failure.status() != Refusal.CONFLICT || attempt == MAX_ATTEMPTS) {
                    throw failure;
                }
            }
            // The resourceVersion is another one by now, usually because a controller has written the status.
            Optional<KubeObject> now = target.find(entry.kind(), entry.namespace(), entry.name());
            if (now.isEmpty()) {
                return true;
            }
            if (!drift.isUnchangedSincePlan(now.get(), entry)) {
                return false;
            }
            live = now.get();
        }
    }

    private void delete(PlanEntry entry, String uid, String resourceVersion, String propagation)
            throws ApiStatusException {
        ObjectNode body = Json.object().put("kind", "DeleteOptions").put("apiVersion", "v1");
        body.put("propagationPolicy", propagation);
        body.putObject("preconditions").put("uid", uid).put("resourceVersion", resourceVersion);
        var deleted = KubeObject.of(Json.object().put("apiVersion", "v1").put("kind", "Status"));
        var _ = requests.sendNonIdempotent(
                ApiRequest.of(
                        "DELETE",
                        ResourcePath.object(entry.kind(), entry.namespace(), entry.name()),
                        ApiClient.JSON,
                        Json.bytes(body)),
                () -> target.find(entry.kind(), entry.namespace(), entry.name())
                                .filter(now -> now.uid().equals(uid) && !DriftDetector.isTerminating(now))
                                .isPresent()
                        ? Optional.empty()
                        : Optional.of(deleted));
    }

    /** An object in a namespace, or of a definition's kind, that would be deleted with it; empty if there is none. */
    private Optional<ObjectKey> remainingContent(KubeObject container) {
        if (container.groupKind().equals(RestoredKinds.NAMESPACE)) {
            return remaining(
                    target.kinds().all().stream()
                            .filter(ResourceKind::namespaced)
                            .toList(),
                    Selection.ALL.withNamespaces(List.of(Glob.of(container.name())), List.of()));
        }
        if (container.groupKind().equals(RestoredKinds.CRD)) {
            return CustomResourceDefinitions.kind(container)
                    .flatMap(defined -> target.kind(defined.groupKind()))
                    .flatMap(kind -> remaining(List.of(kind), Selection.ALL));
        }
        return Optional.empty();
    }

    private Optional<ObjectKey> remaining(List<ResourceKind> kinds, Selection selection) {
        Duration timeout = target.client().timeout();
        Backoff.Pauses pauses = RestoreTarget.POLLING
                .withLimit(timeout.compareTo(CONTENT_TIMEOUT) < 0 ? timeout : CONTENT_TIMEOUT)
                .start();
        while (true) {
            // What the cluster creates by itself does not count. Owners are remembered, so each check has its own
            // sanitizer.
            var options = new SanitizeOptions(SanitizeOptions.Level.GUIDE, true, true, true);
            var sanitizer = new Sanitizer(options, new SourceOwners(target.source(), options, _ -> true));
            Optional<ObjectKey> found = kinds.stream()
                    .flatMap(kind -> target
                            .source()
                            .findAny(kind, selection, object -> sanitizer.apply(object) instanceof Sanitizer.Kept)
                            .stream())
                    .map(KubeObject::key)
                    .findFirst();
            if (found.isEmpty() || pauses.isOver()) {
                return found;
            }
            pauses.sleep();
        }
    }
}
