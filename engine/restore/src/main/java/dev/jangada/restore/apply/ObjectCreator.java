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
import dev.jangada.kube.model.sanitize.ChosenAddresses;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.JournalWriter;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanEntry.Live;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.target.RedactedMessage;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.Requests.Accepted;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Creates objects. Each takes one request, unless something of its name exists by then or the server is not ready for it. */
final class ObjectCreator {

    /** How often a request is tried that conflicts with another, or comes before its kind is served. */
    private static final int MAX_ATTEMPTS = 20;

    private static final GroupKind CONTROLLER_REVISION = new GroupKind("apps", "ControllerRevision");

    /** How long a Pod waits for the default ServiceAccount of a new namespace. */
    private static final Duration SERVICE_ACCOUNT_TIMEOUT = Duration.ofSeconds(15);

    private final RestoreOptions options;
    private final RestoreTarget target;
    private final Requests requests;
    private final ObjectUpdater updater;
    private final DriftDetector drift;
    private final Sanitizer sanitizer;
    private final JournalWriter journal;
    private final OwnerUids ownerUids;
    private final TerminationWait termination;
    private final QuotaWait quotas;

    ObjectCreator(
            RestoreOptions options,
            RestoreTarget target,
            Requests requests,
            ObjectUpdater updater,
            DriftDetector drift,
            Sanitizer sanitizer,
            JournalWriter journal,
            OwnerUids ownerUids,
            TerminationWait termination) {
        this.options = options;
        this.target = target;
        this.requests = requests;
        this.updater = updater;
        this.drift = drift;
        this.sanitizer = sanitizer;
        this.journal = journal;
        this.ownerUids = ownerUids;
        this.termination = termination;
        this.quotas = new QuotaWait(target, requests, drift, journal::reportWait);
    }

    /** Creates the object of an entry, or finds out that it exists as planned. */
    EntryResult create(Numbered numbered, KubeObject source, KubeObject desired, Owners owners)
            throws ApiStatusException {
        int number = numbered.number();
        PlanEntry entry = numbered.entry();
        if (entry.hasReason(RestoreMessage.AWAITS_TERMINATION) || entry.hasReason(RestoreMessage.AWAITS_HELD)) {
            Optional<Reason> blocked = termination.await(
                    entry.kind(),
                    desired.namespace(),
                    desired.name(),
                    entry.live().map(Live::uid).orElse(""));
            if (blocked.isPresent()) {
                return EntryResult.failed(number, blocked.get());
            }
        }
        ObjectNode body = body(entry, source, desired, owners);
        try {
            return postWithAddresses(numbered, desired, owners, body, ChosenAddresses.of(source));
        } catch (ApiStatusException failure) {
            return EntryResult.failed(
                    number, ServiceAllocations.conflict(target, failure).orElseThrow(() -> failure));
        }
    }

    /** Asks for the cluster IPs that a Service's author chose. In a copy or in another range, a new address is better than no Service. */
    private EntryResult postWithAddresses(
            Numbered numbered, KubeObject desired, Owners owners, ObjectNode body, List<String> chosen)
            throws ApiStatusException {
        JsonNode spec = body.path("spec");
        if (chosen.isEmpty()
                || spec.has("clusterIP")
                || spec.path("type").asText().equals("ExternalName")) {
            return post(numbered, desired, owners, body);
        }
        ObjectNode withAddresses = body.deepCopy();
        ObjectNode addressed = withAddresses.withObjectProperty("spec").put("clusterIP", chosen.getFirst());
        chosen.forEach(addressed.putArray("clusterIPs")::add);
        try {
            return post(numbered, desired, owners, withAddresses);
        } catch (ApiStatusException failure) {
            if (!ServiceAllocations.isAddressRefused(failure)) {
                throw failure;
            }
            return post(numbered, desired, owners, body)
                    .withWarning("a new cluster IP was allocated: " + RedactedMessage.of(failure, desired));
        }
    }

    private EntryResult post(Numbered numbered, KubeObject desired, Owners owners, ObjectNode body)
            throws ApiStatusException {
        int number = numbered.number();
        PlanEntry entry = numbered.entry();
        ApiRequest request = request(entry.kind(), entry.namespace(), body, "");
        Backoff.Pauses pauses = RestoreTarget.POLLING.start();
        for (int attempt = 1; ; attempt++) {
            try {
                Accepted accepted = requests.sendNonIdempotent(request, () -> drift.findCreated(entry.kind(), desired));
                return EntryResult.done(number, Outcome.CREATED, accepted.object(), accepted.warnings());
            } catch (ApiStatusException failure) {
                boolean exists = failure.status() == Refusal.CONFLICT && !Refusal.isOfQuotaUpdate(failure);
                // The server looks at a Service's ports and addresses first, and then at its name.
                if (exists || ServiceAllocations.inUse(failure).isPresent()) {
                    Optional<EntryResult> result = resultOfExisting(numbered, desired, owners);
                    if (result.isPresent()) {
                        return result.get();
                    }
                }
                if (Refusal.uncountedQuota(failure).isPresent()) {
                    Optional<Reason> timeout = quotas.await(entry.namespace(), failure);
                    if (timeout.isPresent()) {
                        return EntryResult.failed(number, timeout.get());
                    }
                    attempt--;
                    continue;
                }
                boolean mayPass = exists || Refusal.isOfQuotaUpdate(failure) || Refusal.isOfUnservedKind(failure);
                if (!mayPass || attempt == MAX_ATTEMPTS) {
                    throw failure;
                }
            }
            pauses.sleep();
        }
    }

    /**
     * Makes sure that the server would accept an object, before the existing one of its name is deleted for it.
     *
     * @throws ApiStatusException if it would not
     */
    void dryRun(PlanEntry entry, KubeObject source, KubeObject desired, Owners owners) throws ApiStatusException {
        try {
            var _ = requests.sendIdempotent(
                    request(entry.kind(), entry.namespace(), body(entry, source, desired, owners), "&dryRun=All"));
        } catch (ApiStatusException failure) {
            // The server looks at the name last, so everything else is accepted.
            if (failure.status() != Refusal.CONFLICT && !Refusal.isOfDryRunOnly(failure)) {
                throw failure;
            }
        }
    }

    /** Creates an object that has no entry of its own, and returns its uid. */
    String createUnplanned(ResourceKind kind, KubeObject object) throws ApiStatusException {
        ApiRequest request = request(kind, object.namespace(), object.tree(), "");
        Backoff.Pauses pauses =
                RestoreTarget.POLLING.withLimit(SERVICE_ACCOUNT_TIMEOUT).start();
        while (true) {
            try {
                return requests.sendNonIdempotent(request, () -> target.find(kind, object.namespace(), object.name()))
                        .object()
                        .uid();
            } catch (ApiStatusException failure) {
                if (Refusal.uncountedQuota(failure).isPresent()
                        && quotas.await(object.namespace(), failure).isEmpty()) {
                    continue;
                }
                if (pauses.isOver()
                        || !(Refusal.isOfQuotaUpdate(failure) || Refusal.isOfDefaultServiceAccount(failure))) {
                    throw failure;
                }
            }
            pauses.sleep();
        }
    }

    private ObjectNode body(PlanEntry entry, KubeObject source, KubeObject desired, Owners owners)
            throws ApiStatusException {
        Optional<String> claimUid = Optional.empty();
        if (desired.groupKind().equals(RestoredKinds.PV)) {
            JsonNode claimRef = desired.tree().path("spec").path("claimRef");
            claimUid = entry.hasReason(RestoreMessage.CLAIM_WAITS)
                    ? drift.findReferenced(RestoredKinds.PVC, claimRef).map(KubeObject::uid)
                    : ownerUids.ofClaim(claimRef);
        }
        return RequestBodies.forCreate(
                desired, source, owners, options.has(RestoreFlag.KEEP_SERVICE_ADDRESSES), claimUid);
    }

    private static ApiRequest request(ResourceKind kind, String namespace, ObjectNode body, String parameters) {
        ApiRequest request = ApiRequest.of(
                "POST",
                ResourcePath.collection(kind, namespace) + Requests.QUERY + parameters,
                ApiClient.JSON,
                Json.bytes(body));
        // The data of a ControllerRevision is immutable byte by byte, and every patch formats it again, also the one
        // that adopts it.
        // From YAML, the server formats it the same way from the start.
        return kind.groupKind().equals(CONTROLLER_REVISION)
                ? request.asCompactYaml().orElseThrow()
                : request;
    }

    /** Decides about an object that exists now and did not when the plan was made; empty if it is gone again. */
    private Optional<EntryResult> resultOfExisting(Numbered numbered, KubeObject desired, Owners owners)
            throws ApiStatusException {
        int number = numbered.number();
        ResourceKind kind = numbered.entry().kind();
        Optional<KubeObject> found = target.find(kind, desired.namespace(), desired.name());
        if (found.isEmpty()) {
            return Optional.empty();
        }
        KubeObject live = found.get();
        if (DriftDetector.isTerminating(live)) {
            Optional<Reason> blocked = TerminationWait.isAwaited(kind.groupKind())
                    ? termination.await(kind, "", live.name(), live.uid())
                    : Optional.of(Reason.of(RestoreMessage.BEING_DELETED));
            return blocked.map(reason -> EntryResult.failed(number, reason));
        }
        if (journal.progress().isUnfinished(number, live.uid())) {
            return Optional.of(EntryResult.done(number, Outcome.CREATED, live, List.of()));
        }
        if (drift.isCreatedFrom(live, desired)) {
            // Either an interrupted run has created it without recording that, or it belongs to another restore.
            Outcome outcome = drift.isCreatedByThisRestore(live) ? Outcome.CREATED : Outcome.SAME;
            return Optional.of(EntryResult.done(number, outcome, live, List.of()));
        }
        if (drift.matches(live, desired)) {
            return Optional.of(EntryResult.done(number, Outcome.SAME, live, List.of()));
        }
        boolean madeBySystem = sanitizer.apply(live) instanceof Sanitizer.LeftOut(Sanitizer.Reason reason)
                && reason == Sanitizer.Reason.MADE_BY_SYSTEM;
        if (madeBySystem) {
            // A new namespace gets its default ServiceAccount and the like at once.
            Accepted accepted = updater.update(UpdateStrategy.REPLACE, kind, desired, live, owners);
            return Optional.of(EntryResult.done(number, Outcome.CHANGED, accepted.object(), accepted.warnings()));
        }
        return Optional.of(EntryResult.failed(number, Reason.of(RestoreMessage.DRIFTED)));
    }
}
