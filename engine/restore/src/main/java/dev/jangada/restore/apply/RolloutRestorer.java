package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.RunningRevisions;
import dev.jangada.kube.model.sanitize.RunningRevisions.Revision;
import dev.jangada.kube.model.sanitize.RunningRevisions.Role;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.target.RedactedMessage;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Creates a workload at the revisions that it was running. Its ReplicaSets, or its ControllerRevisions and Pods, are created first, so that
 * the controller adopts them instead of starting every Pod from the template.
 */
final class RolloutRestorer {

    private static final GroupKind POD = new GroupKind("", "Pod");

    /** How long the Pods of a DaemonSet may take to become ready before its rolling update continues. */
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);

    private static final Duration STATUS_CHECK_INTERVAL = Duration.ofMillis(250);
    private static final int MAX_STATUS_CHECKS = 40;
    private static final int STABLE_STATUS_CHECKS = 4;

    private final RestoreOptions options;
    private final RestoreTarget target;
    private final Requests requests;
    private final ObjectCreator creator;
    private final DesiredState desiredState;
    private final TerminationWait termination;

    RolloutRestorer(
            RestoreOptions options,
            RestoreTarget target,
            Requests requests,
            ObjectCreator creator,
            DesiredState desiredState,
            TerminationWait termination) {
        this.options = options;
        this.target = target;
        this.requests = requests;
        this.creator = creator;
        this.desiredState = desiredState;
        this.termination = termination;
    }

    /** Creates a workload with its running revisions. If one of them is rejected, nothing is left behind. */
    EntryResult create(
            Numbered numbered, KubeObject source, KubeObject desired, Owners owners, List<Revision> revisions)
            throws ApiStatusException {
        PlanEntry entry = numbered.entry();
        var builders = new ArrayList<RevisionObjects>();
        for (Revision revision : revisions) {
            // Mappings and resource modifiers apply to the template of each revision.
            ObjectNode tree = source.tree();
            tree.withObjectProperty("spec").set("template", revision.template());
            switch (desiredState.of(KubeObject.of(tree), entry.kind(), entry.consequences())) {
                case DesiredState.Ready(KubeObject workload) ->
                    builders.add(new RevisionObjects(workload.tree(), revision));
                case DesiredState.Impossible(Reason reason) -> {
                    return EntryResult.failed(numbered.number(), reason);
                }
                case DesiredState.LeftOut _ ->
                    throw new IllegalStateException("a template cannot exclude " + source.key());
            }
        }
        var created = new ArrayList<KubeObject>();
        EntryResult result;
        try {
            if (target.find(entry.kind(), desired.namespace(), desired.name()).isEmpty()) {
                creator.dryRun(entry, source, desired, owners);
                for (ObjectNode dependent : dependents(desired, builders)) {
                    createDependent(KubeObject.of(dependent)).ifPresent(created::add);
                }
                awaitDaemonPods(desired, revisions, created);
            }
            result = creator.create(numbered, source, desired, owners);
        } catch (ApiStatusException failure) {
            delete(created);
            throw failure;
        }
        if (result.outcome() == Outcome.FAILED) {
            delete(created);
            return result;
        }
        Optional<Revision> current = revisions.stream()
                .filter(revision -> revision.role() == Role.CURRENT)
                .findFirst();
        try {
            if (current.isPresent() && replicas(desired) > 0) {
                setCurrentRevision(entry, current.get().name());
            }
            return result;
        } catch (ApiStatusException failure) {
            return result.withFailure(Reason.of(RestoreMessage.STATUS_REFUSED, RedactedMessage.of(failure, desired)));
        }
    }

    private List<ObjectNode> dependents(KubeObject desired, List<RevisionObjects> revisions) throws ApiStatusException {
        if (desired.kind().equals("Deployment")) {
            return replicaSets(desired, revisions);
        }
        var dependents = new ArrayList<ObjectNode>();
        for (RevisionObjects objects : revisions) {
            List<ObjectNode> pods = desired.kind().equals("StatefulSet") ? statefulPods(objects) : daemonPods(objects);
            if (!pods.isEmpty()) {
                dependents.add(objects.controllerRevision());
                dependents.addAll(pods);
            }
        }
        return dependents;
    }

    private static List<ObjectNode> replicaSets(KubeObject deployment, List<RevisionObjects> revisions) {
        ToIntFunction<RevisionObjects> size = objects -> objects.revision().replicas();
        if (replicas(deployment) > 0) {
            int total = revisions.stream().mapToInt(size).sum();
            return revisions.stream()
                    .map(objects -> objects.replicaSet(size.applyAsInt(objects), total))
                    .toList();
        }
        // A stopped Deployment that is paused needs a ReplicaSet to scale up later.
        return deployment.tree().at("/spec/paused").asBoolean()
                ? List.of(Collections.max(revisions, Comparator.comparingInt(size))
                        .replicaSet(0, 0))
                : List.of();
    }

    /** Only Pods within the replicas: the controller would delete others, and their PVCs too under {@code whenScaled: Delete}. */
    private static List<ObjectNode> statefulPods(RevisionObjects objects) {
        int first = objects.workload().at("/spec/ordinals/start").asInt();
        int end = first + objects.workload().at("/spec/replicas").asInt(1);
        return objects.revision().pods().stream()
                .map(RunningRevisions.Pod::name)
                .filter(name -> RunningRevisions.ordinal(name) >= first && RunningRevisions.ordinal(name) < end)
                .map(objects::statefulPod)
                .toList();
    }

    private List<ObjectNode> daemonPods(RevisionObjects objects) throws ApiStatusException {
        var pods = new ArrayList<ObjectNode>();
        JsonNode selector = objects.workload().at("/spec/template/spec/nodeSelector");
        for (RunningRevisions.Pod pod : objects.revision().pods()) {
            String name = options.nodeMapping().getOrDefault(pod.node(), pod.node());
            Optional<JsonNode> labels = name.isEmpty()
                    ? Optional.empty()
                    : target.find(kind(RestoredKinds.NODE), "", name)
                            .map(node -> node.tree().at("/metadata/labels"));
            if (labels.isPresent()
                    && selector.propertyStream()
                            .allMatch(label -> labels.get().path(label.getKey()).equals(label.getValue()))) {
                pods.add(objects.daemonPod(pod.name(), name));
            }
        }
        return pods;
    }

    /** Creates an object; empty if an orphan of that name exists, which the workload will adopt. */
    private Optional<KubeObject> createDependent(KubeObject object) throws ApiStatusException {
        ResourceKind kind = kind(object.groupKind());
        Optional<KubeObject> live = target.find(kind, object.namespace(), object.name());
        if (live.isPresent()) {
            // The garbage collector may still be deleting the dependents of the previous workload.
            boolean orphan = !DriftDetector.isTerminating(live.get()) && !OwnerUids.hasOwners(live.get());
            if (orphan
                    || termination
                            .await(
                                    kind,
                                    object.namespace(),
                                    object.name(),
                                    live.get().uid())
                            .isPresent()) {
                return Optional.empty();
            }
        }
        String uid = creator.createUnplanned(kind, object);
        ObjectNode created = object.tree();
        created.withObjectProperty("metadata").put("uid", uid);
        return Optional.of(KubeObject.of(created));
    }

    /** A rolling update replaces unavailable Pods of a DaemonSet at once, regardless of {@code maxUnavailable}. */
    private void awaitDaemonPods(KubeObject desired, List<Revision> revisions, List<KubeObject> created)
            throws ApiStatusException {
        JsonNode spec = desired.tree().path("spec");
        if (!desired.kind().equals("DaemonSet") || RunningRevisions.isOnDelete(spec)) {
            return;
        }
        Set<String> wereReady = revisions.stream()
                .flatMap(revision -> revision.pods().stream())
                .filter(RunningRevisions.Pod::ready)
                .map(RunningRevisions.Pod::name)
                .collect(Collectors.toSet());
        List<KubeObject> pods =
                created.stream().filter(pod -> wereReady.contains(pod.name())).toList();
        Backoff.Pauses pauses = RestoreTarget.POLLING.withLimit(READY_TIMEOUT).start();
        for (KubeObject pod : pods) {
            while (!pauses.isOver()
                    && target.find(kind(POD), pod.namespace(), pod.name())
                            .filter(live -> !RunningRevisions.isReady(live.tree()))
                            .isPresent()) {
                pauses.sleep();
            }
        }
        if (!pods.isEmpty()) {
            Backoff.sleep(
                    Duration.ofSeconds(Math.min(spec.path("minReadySeconds").asLong(), READY_TIMEOUT.toSeconds())));
        }
    }

    /**
     * Sets the revision from which a StatefulSet recreates Pods below its partition. A sync of the controller that began earlier overwrites
     * the status, so it is checked until it stays.
     */
    private void setCurrentRevision(PlanEntry entry, String revision) throws ApiStatusException {
        ObjectNode patch = Json.object();
        patch.putObject("status").put("currentRevision", revision);
        String path = ResourcePath.object(entry.kind(), entry.namespace(), entry.name()) + "/status" + Requests.QUERY;
        int stable = 0;
        for (int check = 0; check < MAX_STATUS_CHECKS && stable < STABLE_STATUS_CHECKS; check++) {
            JsonNode status = target.find(entry.kind(), entry.namespace(), entry.name())
                    .map(live -> live.tree().path("status"))
                    .orElseGet(Json::object);
            if (!status.path("currentRevision").asText().equals(revision)) {
                var _ = requests.sendIdempotent(
                        ApiRequest.of("PATCH", path, ApiRequest.MERGE_PATCH, Json.bytes(patch)));
                stable = 0;
            } else if (status.has("observedGeneration")) {
                stable++;
            }
            Backoff.sleep(STATUS_CHECK_INTERVAL);
        }
    }

    private void delete(List<KubeObject> created) throws ApiStatusException {
        for (KubeObject object : created) {
            ObjectNode body = Json.object().put("kind", "DeleteOptions").put("apiVersion", "v1");
            body.putObject("preconditions").put("uid", object.uid());
            String path = ResourcePath.object(kind(object.groupKind()), object.namespace(), object.name());
            var _ = requests.sendIdempotent(ApiRequest.of("DELETE", path, ApiClient.JSON, Json.bytes(body)));
        }
    }

    private ResourceKind kind(GroupKind kind) {
        return target.kind(kind).orElseThrow(() -> new IllegalStateException("every cluster serves " + kind));
    }

    private static int replicas(KubeObject workload) {
        return workload.tree().at("/spec/replicas").asInt(1);
    }
}
