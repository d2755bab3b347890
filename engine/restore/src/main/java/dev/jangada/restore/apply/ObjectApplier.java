package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.RunningRevisions;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.JournalWriter;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.data.MissingPvcs;
import dev.jangada.restore.data.VolumeFiller;
import dev.jangada.restore.source.CopiedServices;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RedactedMessage;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.Requests.Accepted;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeRetention;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Applies one entry of a plan: creates, updates or deletes its object. Safe for use by several threads. */
final class ObjectApplier {

    /** How often an update is tried that conflicts with another: a controller may write the status at any time. */
    private static final int MAX_ATTEMPTS = 12;

    private final String restoreId;
    private final RestoreOptions options;
    private final RestoreTarget target;
    private final Requests requests;
    private final DriftDetector drift;
    private final OwnerUids ownerUids;
    private final JournalWriter journal;
    private final DesiredState desiredState;
    private final FingerprintKey key;
    private final ObjectUpdater updater;
    private final ObjectCreator creator;
    private final ObjectDeleter deleter;
    private final TerminationWait termination;
    private final SourceObjects objects;
    private final RolloutRestorer rollouts;
    private final VolumeRetention retention;
    private final IdleWorkloads idleWorkloads;
    private final MissingPvcs missingPvcs = new MissingPvcs();

    /** The uids of Services that this run has moved to a temporary node port, and that differ from the plan for that reason. */
    private final Set<String> movedServices = ConcurrentHashMap.newKeySet();

    ObjectApplier(
            String restoreId,
            RestoreOptions options,
            RestoreTarget target,
            Requests requests,
            DriftDetector drift,
            OwnerUids ownerUids,
            SourceObjects objects,
            JournalWriter journal,
            DesiredState desiredState,
            FingerprintKey key) {
        this.restoreId = restoreId;
        this.options = options;
        this.target = target;
        this.requests = requests;
        this.drift = drift;
        this.ownerUids = ownerUids;
        this.journal = journal;
        this.desiredState = desiredState;
        this.key = key;
        this.updater = new ObjectUpdater(requests, options, "", drift);
        this.termination = new TerminationWait(target, journal::reportWait);
        this.creator = new ObjectCreator(
                options, target, requests, updater, drift, objects.sanitizer(), journal, ownerUids, termination);
        this.deleter = new ObjectDeleter(target, requests, drift);
        this.objects = objects;
        this.rollouts = new RolloutRestorer(options, target, requests, creator, desiredState, termination);
        this.retention = new VolumeRetention(target, requests);
        this.idleWorkloads = new IdleWorkloads(target, requests, objects);
    }

    /** Announces a PVC that the plan creates. If that fails, its StatefulSet is not written either. */
    void expectPvc(ObjectKey pvc) {
        missingPvcs.add(pvc);
    }

    /** Sets the PVCs whose workloads are not written yet. */
    void setUnprovisioned(Set<ObjectKey> pvcs) {
        missingPvcs.setUnprovisioned(pvcs);
    }

    /** Creates or updates an object, if the source still has it as planned. */
    EntryResult write(Numbered numbered, KubeObject source) {
        PlanEntry entry = numbered.entry();
        return switch (asPlanned(entry, source)) {
            case DesiredState.Ready(KubeObject volume)
            when entry.has(PlannedData.Use.IF_EMPTY) ->
                write(numbered, source, DataMarks.forTemporaryPvc(volume, restoreId));
            case DesiredState.Ready(KubeObject desired) ->
                write(numbered, source, CopiedServices.withOwnNodePorts(target, entry.source(), desired));
            case DesiredState.Impossible(Reason reason) -> EntryResult.failed(numbered.number(), reason);
            case DesiredState.LeftOut _ ->
                EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.SOURCE_CHANGED));
        };
    }

    /** Hands a PVC that gets data to the filler, if the source still has it as planned. */
    void addTo(VolumeFiller filler, Numbered numbered, KubeObject source) {
        if (asPlanned(numbered.entry(), source) instanceof DesiredState.Ready(KubeObject desired)) {
            filler.add(new VolumeFiller.Claim(numbered, source, desired, pvc -> write(numbered, source, pvc)));
        } else {
            journal.writeResult(EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.SOURCE_CHANGED)));
        }
    }

    private DesiredState.Result asPlanned(PlanEntry entry, KubeObject source) {
        DesiredState.Result result = desiredState.of(source, entry.kind(), entry.consequences());
        if (!(result instanceof DesiredState.Ready(KubeObject converted))) {
            return result;
        }
        KubeObject desired = entry.has(PlannedData.Use.NEW_VOLUME) ? DesiredState.withoutVolume(converted) : converted;
        if (entry.has(PlannedData.Use.KEPT) && !CopiedServices.isAsPlanned(key, entry, desired)) {
            desired = target.get(entry.kind(), entry.namespace(), entry.name())
                    .map(live -> DesiredState.withVolumeOf(live, converted))
                    .orElse(converted);
        }
        return CopiedServices.isAsPlanned(key, entry, desired)
                ? new DesiredState.Ready(desired)
                : new DesiredState.Impossible(Reason.of(RestoreMessage.SOURCE_CHANGED));
    }

    private EntryResult write(Numbered numbered, KubeObject source, KubeObject desired) {
        PlanEntry entry = numbered.entry();
        Optional<Reason> withoutData = missingPvcs.obstacle(desired, this::isMissing);
        if (withoutData.isPresent()) {
            return EntryResult.failed(numbered.number(), withoutData.get());
        }
        try {
            Owners owners = entry.ownersLater() ? Owners.NONE : ownerUids.of(desired, entry.source());
            retention.retainAffected(entry);
            EntryResult result = entry.action() == Action.CREATE || entry.writesData()
                    ? create(numbered, source, desired, owners)
                    : update(numbered, source, desired, owners);
            ownerUids.put(entry, result.uid());
            if (result.outcome() == Outcome.FAILED) {
                return result;
            }
            EntryResult complete = writeStatusAndManagers(result, entry, source);
            return owners.missing().isEmpty() ? complete : complete.withFailure(missingOwner(owners));
        } catch (ApiStatusException failure) {
            return EntryResult.failed(numbered.number(), RedactedMessage.reasonFor(failure, desired));
        }
    }

    private boolean isMissing(ObjectKey object) {
        return target.kind(object.groupKind())
                .flatMap(kind -> target.get(kind, object.namespace(), object.name()))
                .isEmpty();
    }

    private EntryResult create(Numbered numbered, KubeObject source, KubeObject desired, Owners owners)
            throws ApiStatusException {
        List<RunningRevisions.Revision> revisions = objects.runningRevisions(source);
        return revisions.isEmpty()
                ? creator.create(numbered, source, desired, owners)
                : rollouts.create(numbered, source, desired, owners, revisions);
    }

    /** Moves the Service of an entry away from a node port that another Service needs, before both are updated. */
    void releaseNodePort(PlanEntry entry, int port) {
        target.get(entry.kind(), entry.namespace(), entry.name())
                .filter(live -> drift.isUnchangedSincePlan(live, entry) || movedServices.contains(live.uid()))
                .filter(live -> NodePorts.release(requests, entry.kind(), live, port))
                .ifPresent(live -> movedServices.add(live.uid()));
    }

    private static Reason missingOwner(Owners owners) {
        return Reason.of(
                RestoreMessage.OWNER_MISSING, owners.missing().getFirst().toString());
    }

    private EntryResult update(Numbered numbered, KubeObject source, KubeObject desired, Owners owners)
            throws ApiStatusException {
        PlanEntry entry = numbered.entry();
        UpdateStrategy strategy = entry.updateStrategy().orElse(UpdateStrategy.REPLACE);
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        for (int attempt = 1; ; attempt++) {
            Optional<KubeObject> found = target.find(entry.kind(), desired.namespace(), desired.name());
            if (found.isEmpty()) {
                // An interrupted run may have deleted it to create it again.
                return strategy == UpdateStrategy.RECREATE
                        ? asChanged(create(numbered, source, desired, owners))
                        : EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.DRIFTED));
            }
            KubeObject live = found.get();
            boolean isBeingRecreated = strategy == UpdateStrategy.RECREATE && isBeingRecreated(live, entry);
            if (!drift.isUnchangedSincePlan(live, entry) && !isBeingRecreated && !movedServices.contains(live.uid())) {
                return resultOfDrifted(numbered.number(), strategy, desired, live);
            }
            try {
                if (strategy == UpdateStrategy.RECREATE) {
                    return recreate(numbered, source, desired, live, owners);
                }
                Accepted accepted = updater.update(strategy, entry.kind(), desired, live, owners);
                idleWorkloads.afterUpdate(entry, live, desired);
                return EntryResult.done(numbered.number(), Outcome.CHANGED, accepted.object(), accepted.warnings());
            } catch (ApiStatusException failure) {
                boolean mayPass = (failure.status() == Refusal.CONFLICT && strategy != UpdateStrategy.MERGE)
                        || Refusal.uncountedQuota(failure).isPresent();
                if (!mayPass || attempt == MAX_ATTEMPTS) {
                    return EntryResult.failed(
                            numbered.number(),
                            ServiceAllocations.conflict(target, failure)
                                    .orElseGet(() -> ObjectUpdater.reasonFor(strategy, failure, desired)));
                }
            }
            pauses.sleep();
        }
    }

    /** The live object has changed since the plan: it is either as planned by now, or left alone. */
    private EntryResult resultOfDrifted(int number, UpdateStrategy strategy, KubeObject desired, KubeObject live) {
        boolean asPlanned = drift.matches(live, desired)
                || (strategy == UpdateStrategy.RECREATE && drift.isCreatedFrom(live, desired));
        if (!asPlanned) {
            return EntryResult.failed(number, Reason.of(RestoreMessage.DRIFTED));
        }
        // An interrupted run may have written it without recording that.
        Outcome outcome = drift.isWrittenByThisRestore(live) ? Outcome.CHANGED : Outcome.SAME;
        return EntryResult.done(number, outcome, live, List.of());
    }

    private EntryResult recreate(
            Numbered numbered, KubeObject source, KubeObject desired, KubeObject live, Owners owners)
            throws ApiStatusException {
        PlanEntry entry = numbered.entry();
        if (!DriftDetector.isTerminating(live)) {
            creator.dryRun(entry, source, desired, owners);
            if (!deleter.deleteForRecreation(entry, live)) {
                return EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.DRIFTED));
            }
        }
        Optional<Reason> blocked = termination.await(entry.kind(), live.namespace(), live.name(), live.uid());
        return blocked.isPresent()
                ? EntryResult.failed(numbered.number(), blocked.get())
                : asChanged(create(numbered, source, desired, owners));
    }

    /** Whether the live object is the planned one and is being deleted, by an interrupted run for one. */
    private static boolean isBeingRecreated(KubeObject live, PlanEntry entry) {
        return DriftDetector.isTerminating(live)
                && entry.live()
                        .filter(planned -> planned.uid().equals(live.uid()))
                        .isPresent();
    }

    private static EntryResult asChanged(EntryResult created) {
        return created.outcome() == Outcome.CREATED ? created.withOutcome(Outcome.CHANGED) : created;
    }

    /** Deletes an object that the source does not have. */
    EntryResult delete(Numbered numbered) {
        int number = numbered.number();
        try {
            retention.retainAffected(numbered.entry());
            return deleter.delete(numbered.entry())
                    .map(reason -> EntryResult.failed(number, reason))
                    .orElseGet(() -> EntryResult.deleted(number));
        } catch (ApiStatusException failure) {
            return EntryResult.failed(number, Reason.of(RestoreMessage.REFUSED, failure.getMessage()));
        } catch (Problem problem) {
            if (problem.getCause() instanceof ApiStatusException) {
                return EntryResult.failed(number, Reason.of(problem));
            }
            throw problem;
        }
    }

    /**
     * Sets an object's owner references, when all owners exist.
     *
     * @return why it failed; empty if it did not
     */
    Optional<Reason> setOwners(Numbered numbered, KubeObject source) {
        PlanEntry entry = numbered.entry();
        if (!(desiredState.of(source, entry.kind(), entry.consequences())
                instanceof DesiredState.Ready(KubeObject desired))) {
            return Optional.of(Reason.of(RestoreMessage.SOURCE_CHANGED));
        }
        try {
            Owners owners = ownerUids.of(desired, entry.source());
            boolean isOfNewOperator = ownerUids
                    .newOperatorKind(owners)
                    .filter(kind -> !options.statusKinds().contains(kind.resourceName()))
                    .isPresent();
            if (isOfNewOperator && isLeftToOperator(entry)) {
                return Optional.empty();
            }
            if (!owners.references().isEmpty()) {
                ObjectNode patch = Json.object();
                ObjectNode metadata = patch.putObject("metadata");
                owners.references().forEach(metadata.putArray("ownerReferences")::add);
                if (owners.missing().isEmpty()) {
                    metadata.putObject("annotations").putNull(Sanitizer.OWNER_REFERENCES);
                }
                var _ = patch(entry, "", patch);
            }
            return owners.missing().isEmpty() ? Optional.empty() : Optional.of(missingOwner(owners));
        } catch (ApiStatusException failure) {
            return Optional.of(RedactedMessage.reasonFor(failure, desired));
        }
    }

    /**
     * Whether an object must not get its owner, a custom resource that is new to its operator. Operators tell restored data from their own
     * by the missing owner, and may start at any later time, so a PVC waits until it is adopted. Other objects may be replaced by them.
     * Source: reconcileRestoredCluster of CloudNativePG.
     */
    private boolean isLeftToOperator(PlanEntry entry) {
        return target.get(entry.kind(), entry.namespace(), entry.name())
                .map(live -> entry.kind().groupKind().equals(RestoredKinds.PVC) && !OwnerUids.hasOwners(live))
                .orElse(true);
    }

    /** Writes what needs a second request: the status, and the field managers. Without its status an object has failed. */
    private EntryResult writeStatusAndManagers(EntryResult result, PlanEntry entry, KubeObject source) {
        boolean status = wantsStatus(entry, source);
        ArrayNode managers = fieldManagers(entry, source, status);
        if (!status && managers.isEmpty()) {
            return result;
        }
        journal.writeUnfinished(result);
        EntryResult complete = result;
        if (status) {
            ObjectNode patch = Json.object();
            patch.set("status", source.tree().path("status"));
            try {
                complete = complete.withWritten(patchStatus(entry, patch));
            } catch (ApiStatusException failure) {
                return complete.withFailure(
                        Reason.of(RestoreMessage.STATUS_REFUSED, RedactedMessage.of(failure, source)));
            }
        }
        if (!managers.isEmpty()) {
            ObjectNode patch = Json.object();
            patch.putObject("metadata").set("managedFields", managers);
            try {
                complete = complete.withWritten(patch(entry, "", patch));
            } catch (ApiStatusException failure) {
                complete = complete.withWarning("metadata: " + RedactedMessage.of(failure, source));
            }
        }
        return complete;
    }

    /**
     * The source's {@code managedFields}, without which the next server-side apply would conflict with Jangada. Only for objects that become
     * as in the source; merged fields stay Jangada's.
     */
    private ArrayNode fieldManagers(PlanEntry entry, KubeObject source, boolean status) {
        boolean asInSource = entry.action() == Action.CREATE
                || entry.updateStrategy()
                        .filter(strategy -> strategy == UpdateStrategy.REPLACE || strategy == UpdateStrategy.RECREATE)
                        .isPresent();
        return asInSource && options.has(RestoreFlag.MANAGED_FIELDS)
                ? RequestBodies.fieldManagers(source, status)
                : Json.object().putArray("managedFields");
    }

    /** The status of the kinds that the user names, of new custom resources that would run again, and of new idle autoscalers. */
    private boolean wantsStatus(PlanEntry entry, KubeObject source) {
        if (options.statusKinds().contains(entry.kind().resourceName())) {
            return source.tree().has("status");
        }
        boolean isNew =
                entry.action() == Action.CREATE || entry.updateStrategy().equals(Optional.of(UpdateStrategy.RECREATE));
        GroupKind kind = source.groupKind();
        return isNew
                && (NeededStatus.hasEnded(kind, source.tree()) || NeededStatus.hasScaledToZero(kind, source.tree()));
    }

    private KubeObject patchStatus(PlanEntry entry, ObjectNode patch) throws ApiStatusException {
        try {
            return patch(entry, "/status", patch);
        } catch (ApiStatusException failure) {
            if (failure.status() != Refusal.NOT_FOUND) {
                throw failure;
            }
            // The kind has no status subresource.
            return patch(entry, "", patch);
        }
    }

    private KubeObject patch(PlanEntry entry, String subresource, ObjectNode patch) throws ApiStatusException {
        return requests.sendIdempotent(ApiRequest.of(
                        "PATCH",
                        ResourcePath.object(entry.kind(), entry.namespace(), entry.name())
                                + subresource
                                + Requests.QUERY,
                        ApiRequest.MERGE_PATCH,
                        Json.bytes(patch)))
                .object();
    }

    /** Removes the Leases that announce deletions. No object may be deleted or recreated afterwards. */
    void finish() {
        deleter.finish();
    }
}
