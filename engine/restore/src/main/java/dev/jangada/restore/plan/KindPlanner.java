package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.compare.CustomDefaults;
import dev.jangada.kube.model.compare.Fingerprint;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.kube.model.sanitize.OwnerReferences;
import dev.jangada.kube.model.sanitize.OwnerReferences.Owner;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.restore.Action;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanEntry.Live;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.apply.OwnerUids;
import dev.jangada.restore.apply.TerminationWait;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.plan.ExistingObjectRules.Decision;
import dev.jangada.restore.plan.LiveIndex.Found;
import dev.jangada.restore.source.CopiedServices;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.HelmRevision;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Plans the objects of one kind. For one thread. */
final class KindPlanner {
    /** Decides which objects of system namespaces Kubernetes does not create by itself. */
    private static final Sanitizer WITH_SYSTEM_NAMESPACES =
            new Sanitizer(new SanitizeOptions(SanitizeOptions.Level.GUIDE, true, false, false), _ -> true);

    private final PlanContext context;
    private final ResourceKind kind;
    private final LiveIndex live;
    private final PlanWriter.Block block;
    private final PlanWriter.Block later;
    private final Optional<RestoreMessage> createReason;
    private final VolumeRules volumes;
    private final ExistingObjectRules existing;
    private final HelmRules helm;
    private final ObjectPreparation prepared;
    private @Nullable CustomDefaults customDefaults;

    /**
     * A planner of one kind.
     *
     * @param kind the kind at the version that is written
     * @param live what the target has of it
     * @param block takes the entries
     * @param later takes new PersistentVolumes, and new claims that name no volume. A claim that names its volume is created before it, so
     *     that the volume can have the claim's uid, which saves writes. A claim that names none would get a new volume if it came before
     *     the volume that is meant for it
     * @param createReason why objects are created, if the plan is to say it
     */
    KindPlanner(
            PlanContext context,
            ResourceKind kind,
            LiveIndex live,
            PlanWriter.Block block,
            PlanWriter.Block later,
            Optional<RestoreMessage> createReason) {
        this.context = context;
        this.kind = kind;
        this.live = live;
        this.block = block;
        this.later = later;
        this.createReason = createReason;
        this.volumes = new VolumeRules(context);
        this.existing = new ExistingObjectRules(context, kind, volumes);
        this.helm = new HelmRules(context, kind);
        this.prepared = new ObjectPreparation(context, kind);
    }

    void plan(KubeObject source) {
        context.holdBack().onSource(source);
        switch (prepared.desiredState(source)) {
            case DesiredState.LeftOut(Sanitizer.Reason reason) -> {
                // It exists in the source, so it is not pruned.
                boolean missing = live.take(namespace(source), source.name()).isEmpty();
                context.findings().addLeftOut(reason);
                if (missing
                        && reason == Sanitizer.Reason.SYSTEM_NAMESPACE
                        && kind.namespaced()
                        && WITH_SYSTEM_NAMESPACES.apply(source) instanceof Sanitizer.Kept) {
                    context.findings().addMissingSystemObject(source.key());
                }
            }
            case DesiredState.Impossible(Reason reason) -> {
                PlanEntry entry = impossible(kind, source, namespace(source), reason);
                if (live.take(namespace(source), source.name()).isEmpty()) {
                    onMissing(entry.target());
                }
                block.add(entry);
            }
            case DesiredState.Ready(KubeObject desired) -> {
                KubeObject planned = CopiedServices.withOwnNodePorts(
                        context.target(), source.key(), context.data().withPlannedVolume(source, desired));
                plan(source, prepared.stoppedIfUnsafe(source, planned));
                context.findings().checkManagedFields(source);
            }
        }
    }

    /** The object's namespace in the target. A manifest may name one for a cluster-scoped kind. */
    private String namespace(KubeObject source) {
        return kind.namespaced() ? context.targetNamespace(source.namespace()) : "";
    }

    /** The entry of an object that cannot be restored. */
    static PlanEntry impossible(ResourceKind kind, KubeObject source, String namespace, Reason reason) {
        var target = new ObjectKey(kind.groupKind(), namespace, source.name());
        return PlanEntry.builder(Action.CANNOT, kind, source.key(), target)
                .reason(reason)
                .build();
    }

    private void plan(KubeObject source, KubeObject desired) {
        if (kind.namespaced() && desired.namespace().isEmpty()) {
            block.add(entry(Action.CANNOT, source.key(), desired)
                    .reason(Reason.of(RestoreMessage.WITHOUT_NAMESPACE))
                    .build());
            return;
        }
        Optional<Found> found = live.take(desired.namespace(), desired.name())
                // An object is deleted with its namespace, or with the definition of its kind.
                .filter(_ -> !context.inventory().isTerminating(desired.namespace())
                        && !context.inventory().isTerminating(kind.groupKind()));
        DataRules.Verdict data = context.data().ofClaim(source);
        Optional<Reason> obstacle = context.data()
                .whyStateIsSkipped(source)
                .or(data::obstacle)
                .or(() -> context.data().ofVolume(source).whyVolumeIsSkipped())
                .or(() -> volumes.obstacle(kind.groupKind(), desired, found.isPresent()))
                .or(() -> helm.ofOriginal(source))
                .or(() -> found.isEmpty() ? helm.obstacle(desired) : Optional.empty());
        if (obstacle.isPresent()) {
            Action action = obstacle.get().message().isImpossible() ? Action.CANNOT : Action.SKIP;
            if (action == Action.CANNOT && found.isEmpty()) {
                onMissing(desired.key());
            }
            block.add(entry(action, source.key(), desired)
                    .live(found.map(Found::live))
                    .reason(obstacle)
                    .build());
            return;
        }
        Fingerprint fingerprint = CopiedServices.fingerprint(context.key(), source.key(), desired);
        if (found.isEmpty()) {
            create(source, desired, fingerprint);
        } else if (found.get().terminating()) {
            createAfterDeletion(source, desired, fingerprint, found.get().live());
        } else if (data.getsNewVolume()
                || data.data().filter(PlannedData::writes).isPresent()) {
            // The PVC exists without a volume. Only that is added.
            add(
                    block,
                    entry(Action.CHANGE, source.key(), desired)
                            .live(found.map(Found::live))
                            .desired(Optional.of(fingerprint)),
                    source,
                    desired,
                    context.target().get(kind, desired.namespace(), desired.name()));
        } else if (found.get().live().fingerprint().equals(fingerprint) && !mayNeedRebind()) {
            add(
                    block,
                    entry(Action.SAME, source.key(), desired)
                            .live(found.map(Found::live))
                            .desired(Optional.of(fingerprint)),
                    source,
                    desired,
                    Optional.empty());
        } else {
            planExisting(source, desired, fingerprint);
        }
    }

    /** Records an object that cannot be restored, and that the target will not have. */
    private void onMissing(ObjectKey object) {
        if (kind.groupKind().equals(RestoredKinds.PVC)) {
            context.findings().missingPvcs().add(object);
        }
    }

    /** Only Namespaces and definitions are waited for; other objects that are being deleted cannot be restored yet. */
    private void createAfterDeletion(KubeObject source, KubeObject desired, Fingerprint fingerprint, Live terminating) {
        if (!TerminationWait.isAwaited(kind.groupKind())) {
            onMissing(desired.key());
            block.add(entry(Action.CANNOT, source.key(), desired)
                    .live(Optional.of(terminating))
                    .reason(Reason.of(RestoreMessage.BEING_DELETED))
                    .build());
            return;
        }
        String blocker = context.inventory().blockerOf(desired.name());
        add(
                block,
                entry(Action.CREATE, source.key(), desired)
                        .live(Optional.of(terminating))
                        .desired(Optional.of(fingerprint))
                        .reason(
                                blocker.isEmpty()
                                        ? Reason.of(RestoreMessage.AWAITS_TERMINATION)
                                        : Reason.of(RestoreMessage.AWAITS_HELD, blocker)),
                source,
                desired,
                Optional.empty());
    }

    /** Whether an object with the desired content may still name a claim or VolumeSnapshot that was deleted. */
    private boolean mayNeedRebind() {
        return kind.groupKind().equals(RestoredKinds.PV) || kind.groupKind().equals(VolumeSnapshots.CONTENT);
    }

    private void create(KubeObject source, KubeObject desired, Fingerprint fingerprint) {
        if (kind.groupKind().equals(RestoredKinds.NODE)) {
            block.add(entry(Action.SKIP, source.key(), desired)
                    .reason(Reason.of(RestoreMessage.NODE_MISSING))
                    .build());
            return;
        }
        if (kind.groupKind().equals(RestoredKinds.NAMESPACE)) {
            NamespaceMapping.requireName(desired.name());
        }
        if (!desired.namespace().isEmpty()) {
            context.findings().addNamespace(desired.namespace());
        }
        boolean claimWaits = kind.groupKind().equals(RestoredKinds.PV)
                && volumes.waitingClaim(desired).isPresent();
        Optional<RestoreMessage> reason = claimWaits ? Optional.of(RestoreMessage.CLAIM_WAITS) : createReason;
        DataRules.Verdict data = context.data().ofClaim(source);
        if (data.hasLostItsData()) {
            reason = Optional.of(RestoreMessage.DATA_MISSING);
        }
        add(
                isCreatedLater(desired) ? later : block,
                entry(Action.CREATE, source.key(), desired)
                        .desired(Optional.of(fingerprint))
                        .reason(reason.map(Reason::of)),
                source,
                desired,
                Optional.empty());
    }

    private boolean isCreatedLater(KubeObject desired) {
        return kind.groupKind().equals(RestoredKinds.PV)
                || (kind.groupKind().equals(RestoredKinds.PVC)
                        && desired.tree()
                                .path("spec")
                                .path("volumeName")
                                .asText("")
                                .isEmpty());
    }

    private void planExisting(KubeObject source, KubeObject desired, Fingerprint fingerprint) {
        Optional<KubeObject> found = context.target().get(kind, desired.namespace(), desired.name());
        if (found.isEmpty()) {
            create(source, desired, fingerprint);
            return;
        }
        KubeObject current = found.get();
        List<PlannedChange> changes = changes(desired, current);
        Decision decision = existing.decide(desired, current, changes.isEmpty());
        add(
                block,
                entry(decision.action(), source.key(), desired)
                        .updateStrategy(decision.strategy())
                        .desired(Optional.of(fingerprint))
                        .live(Optional.of(LiveIndex.live(current, context.sanitizer(), context.key())))
                        .changes(decision.action() == Action.SAME ? List.of() : changes)
                        .reason(decision.reason()),
                source,
                desired,
                found);
    }

    private List<PlannedChange> changes(KubeObject desired, KubeObject current) {
        CustomDefaults defaults = customDefaults();
        KubeObject content = DriftDetector.content(current, context.sanitizer());
        return ObjectDiff.of(
                        defaults.fillIn(context.comparison().fields(content)),
                        defaults.fillIn(context.comparison().fields(desired)),
                        NormalForm.standard())
                .changes()
                .stream()
                .map(PlannedChange::of)
                .toList();
    }

    /** The defaults in the schema of a custom kind, read when they are first needed. */
    private CustomDefaults customDefaults() {
        CustomDefaults known = customDefaults;
        if (known == null) {
            known = CustomDefaults.of(kind, Converter.NONE, context.target().source());
            customDefaults = known;
        }
        return known;
    }

    /** Plans to delete the objects that the target has and the source does not. Called when all objects of the source are planned. */
    void prune() {
        if (!context.pruning().mayPrune(kind)) {
            return;
        }
        live.remaining(name -> context.target()
                .get(kind, name.namespace(), name.name())
                .filter(context.pruning()::prunes)
                // A manifest without a namespace may mean this object.
                .filter(_ -> !kind.namespaced()
                        || context.objects()
                                .get(new ObjectKey(kind.groupKind(), "", name.name()))
                                .isEmpty())
                .ifPresent(object -> delete(object, Optional.empty())));
    }

    private void delete(KubeObject object, Optional<Reason> reason) {
        PlanEntry entry = entry(Action.DELETE, object.key(), object)
                .live(Optional.of(LiveIndex.live(object, context.sanitizer(), context.key())))
                .ownersLater(OwnerUids.hasOwners(object))
                .reason(reason)
                .build();
        block.add(context.consequences()
                .analyze(entry, Optional.of(object), MissingNode.getInstance(), Optional.empty()));
    }

    private PlanEntry.Builder entry(Action action, ObjectKey source, KubeObject object) {
        return PlanEntry.builder(action, kind, source, object.key());
    }

    /**
     * Completes and adds the entry of an object that the target will have, and records what other planners must know about it.
     *
     * @param current the object in the target, if it is changed
     */
    private void add(
            PlanWriter.Block to,
            PlanEntry.Builder builder,
            KubeObject source,
            KubeObject desired,
            Optional<KubeObject> current) {
        PlanEntry draft = builder.data(context.data().dataOf(source)).build();
        if (draft.action() == Action.SAME && draft.has(PlannedData.Use.KEPT) && refreshesData(to, source, desired)) {
            return;
        }
        boolean writes = draft.action().writes();
        Optional<Reason> withoutData = context.findings().missingPvcs().obstacle(desired, _ -> true);
        if (writes && withoutData.isPresent()) {
            to.add(entry(Action.CANNOT, source.key(), desired)
                    .live(draft.live())
                    .reason(withoutData)
                    .build());
            return;
        }
        List<Consequence> known = context.dataWarnings()
                .addTo(source, draft.with(prepared.dangers()))
                .consequences();
        Optional<PlanEntry> heldBack = context.holdBack().instead(draft, source, desired, known);
        if (heldBack.isPresent()) {
            onMissing(desired.key());
            finish(
                    to,
                    heldBack.get().action() == Action.SKIP
                            ? heldBack.get().with(prepared.adjustments())
                            : heldBack.get());
            return;
        }
        context.plannedVolumes().add(draft);
        JsonNode tree = desired.tree();
        if (writes) {
            // An existing PVC that gets data needs a temporary one to be created.
            context.webhooks()
                    .ifPresent(webhooks -> webhooks.addWrite(
                            kind,
                            desired,
                            draft.writesData() ? Action.CREATE : draft.action(),
                            draft.updateStrategy()));
            context.dependencies().add(desired.key(), tree, current);
            if (draft.action() == Action.CREATE) {
                context.findings().addCreated(desired.key());
            }
            if (kind.groupKind().equals(RestoredKinds.CRD)) {
                context.findings().addDefined(desired);
            }
        }
        boolean ownersLater = false;
        boolean missingOwner = false;
        for (Owner owner : OwnerReferences.of(tree)) {
            ObjectKey key = context.objects().key(owner, source.namespace());
            if (context.objects().isRestored(key)) {
                context.findings().addOwnerKind(key.groupKind());
                ownersLater |= context.order().mayComeLater(key.groupKind(), kind.groupKind());
            } else {
                missingOwner = true;
            }
        }
        context.objects().notes().onSelect(source);
        if (!writes) {
            // An upgrade that fails or hangs adds a record, and leaves the deployed one as it is.
            finish(
                    to,
                    HelmRevision.of(desired)
                            .filter(_ -> draft.action() == Action.SAME)
                            .map(revision -> rollBack(draft, revision))
                            .orElseGet(() ->
                                    context.dataWarnings().addTo(source, draft.with(prepared.whyStopped(draft)))));
            return;
        }
        if (missingOwner) {
            context.findings().addMissingOwner();
        }
        List<Consequence> atStart = List.of();
        if (draft.action() == Action.CREATE
                || draft.updateStrategy()
                        .filter(UpdateStrategy.RECREATE::equals)
                        .isPresent()) {
            atStart = context.objects().notes().onCreate(kind, source, desired);
        } else {
            context.objects().notes().onChange(source, desired);
        }
        builder.ownersLater(ownersLater)
                .grant(context.grants().of(desired, source.key(), draft.live().isPresent()));
        PlanEntry analyzed = context.consequences().analyze(builder.build(), current, tree, Optional.of(source));
        PlanEntry entry = context.dataWarnings()
                .addTo(source, prepared.withDangers(analyzed))
                .with(atStart)
                .with(prepared.adjustments());
        finish(
                to,
                HelmRevision.of(desired)
                        .map(revision -> rollBack(entry, revision))
                        .or(() -> context.helm()
                                .of(source, entry.target())
                                .map(consequence -> entry.with(List.of(consequence))))
                        .orElse(entry));
    }

    private void finish(PlanWriter.Block to, PlanEntry entry) {
        context.unmet().add(entry);
        to.add(entry);
    }

    /** Plans to overwrite the volume of a copied PVC that needs no other change, if the options ask for that. */
    private boolean refreshesData(PlanWriter.Block to, KubeObject source, KubeObject desired) {
        Optional<PlanEntry> entry = context.target()
                .get(kind, desired.namespace(), desired.name())
                .flatMap(pvc -> context.data()
                        .refresh(source, pvc)
                        .map(data -> new OverwritePlanner(context.target().source(), context.key())
                                .entry(source.key(), pvc, data)));
        entry.ifPresent(context.plannedVolumes()::add);
        entry.ifPresent(to::add);
        return entry.isPresent();
    }

    /** Plans to delete the records that compete with a restored revision of a Helm release. */
    private PlanEntry rollBack(PlanEntry entry, HelmRevision revision) {
        List<HelmRevision> competitors = helm.competitors(revision, entry);
        if (competitors.isEmpty()) {
            return entry;
        }
        Reason reason =
                Reason.of(RestoreMessage.HELM_OTHER_REVISION, revision.release(), Integer.toString(revision.number()));
        for (HelmRevision competitor : competitors) {
            // Taken from the index, so that --prune does not plan it again.
            var _ = live.take(entry.namespace(), competitor.key().name());
            context.target()
                    .get(kind, entry.namespace(), competitor.key().name())
                    .ifPresent(record -> delete(record, Optional.of(reason)));
        }
        return entry.with(List.of(new Consequence(ConsequenceType.HELM_ROLLED_BACK, entry.target(), "")));
    }
}
