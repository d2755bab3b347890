package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.compare.ObjectDiff;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.EntryResult.Written;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanBlock;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanEntry.Live;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.PlannedChange;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.ReducedPlan;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.Restores;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.VolumePolicy;
import dev.jangada.restore.WrittenObjectIndex;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.analysis.ObjectsInUse;
import dev.jangada.restore.apply.DriftDetector;
import dev.jangada.restore.apply.OwnerUids;
import dev.jangada.restore.apply.PendingEntries;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.source.CopiedServices;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.volumes.VolumeState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Plans to undo a restore: objects that it created are deleted, objects that it changed or deleted are put back from the saved ones. Objects
 * that someone has changed since are left alone, and named, and so are {@link ObjectsInUse}. The saved objects are the source of the plan.
 */
public final class UndoPlanner {

    /** Puts back objects exactly as they were saved. */
    private static final RestoreOptions AS_SAVED = new RestoreOptions(
            Selection.ALL,
            ExistingPolicy.REPLACE,
            VolumePolicy.REATTACH,
            Set.of(RestoreFlag.VERBATIM, RestoreFlag.MANAGED_FIELDS),
            List.of(),
            Map.of(),
            Map.of(),
            "",
            "default",
            "",
            Mappings.NONE);

    /** Up to this number, live objects are read one by one; for more the whole kind is read. */
    private static final int FEW = 20;

    private final RestoreFolder restore;
    private final ObjectSource saved;
    private final RestoreTarget target;
    private final FingerprintKey key;
    private final StartedObjects started;
    private final boolean force;
    private final Plan plan;
    private final RestoreProgress progress;
    /** Compares live objects as the restore did. */
    private final DriftDetector restored;
    /** Compares live objects with saved ones, including what belongs to the cluster. */
    private final DriftDetector asSaved;

    private final ConsequenceAnalyzer consequences;
    private final OverwritePlanner overwrites;
    private final List<PlanEntry> overwritten = new ArrayList<>();

    /** The namespaces in which the restore may have left helper Pods and temporary PVCs. */
    private final Set<String> dataNamespaces = new TreeSet<>();

    private @Nullable ReplacementUndo replacements;
    private boolean writesData;

    /**
     * A planner for the undo of one restore.
     *
     * @param saved the objects that the restore had saved; a source without objects if it overwrote none
     * @param target the cluster of the restore
     * @param force whether objects are deleted and put back although they have changed since, or are in use
     */
    public UndoPlanner(Restores restores, RestoreFolder restore, ObjectSource saved, LiveSource target, boolean force) {
        this.restore = restore;
        this.saved = saved;
        this.target = new RestoreTarget(target);
        this.key = restores.key(restore.state());
        this.started = new StartedObjects(restores.startsOf(restore));
        this.force = force;
        this.overwrites = new OverwritePlanner(target, key);
        this.plan = Plan.open(restore.plan());
        this.progress = RestoreProgress.of(restore.journal());
        this.restored = new DriftDetector(
                this.target,
                new Sanitizer(plan.header().options().sanitizeOptions(), _ -> false),
                key,
                progress.start());
        this.asSaved = new DriftDetector(
                this.target, new Sanitizer(AS_SAVED.sanitizeOptions(), _ -> false), key, Optional.empty());
        // An undo puts back webhooks even without their backend: the cluster had them before.
        this.consequences = new ConsequenceAnalyzer(
                this.target,
                AS_SAVED.with(Set.of(RestoreFlag.VERBATIM, RestoreFlag.IGNORE_WEBHOOKS)),
                ConsequenceAnalyzer.Origin.SAME_CLUSTER,
                _ -> true);
    }

    /**
     * Makes the plan.
     *
     * @param folder the folder of the undo, which is a restore of its own
     * @throws Problem if the target is another cluster or cannot be read, or the plan cannot be written
     */
    public Plan plan(RestoreFolder folder) {
        target.identity().require(plan.header().target());
        try (var writer = new PlanWriter(folder.plan());
                WrittenObjectIndex written = WrittenObjectIndex.of(restore.journal())) {
            var deletedPvcs = new DeletedPvcs(writer);
            plan.blocks(block -> {
                if (Wave.of(block.kind().groupKind()).compareTo(Wave.VOLUMES) >= 0) {
                    deletedPvcs.reserveBlocks();
                }
                plan(block, written, writer.block(), deletedPvcs);
            });
            deletedPvcs.plan();
            planCreatedAtStart(writer.block());
            planLeftovers(writer.block());
            RestoreOptions options = force ? AS_SAVED.and(RestoreFlag.FORCE) : AS_SAVED;
            Plan undo = writer.finish(PlanHeader.builder(
                            saved, target.identity(), writesData ? options.and(RestoreFlag.VOLUME_DATA) : options)
                    .counts(writer.counts())
                    .webhookConvertedKinds(plan.header().webhookConvertedKinds())
                    .notes(List.of(Reason.of(RestoreMessage.UNDOES, restore.id())))
                    .obstacles(OverwritePlanner.obstacles(overwritten))
                    .build());
            Plan reduced = ReducedPlan.keep(undo, ObjectsInUse.of(undo, saved, target, _ -> false), folder);
            if (Files.exists(restore.fingerprintKey())) {
                key.keepIn(folder.state());
            }
            return reduced;
        } catch (IOException | UncheckedIOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    private void plan(PlanBlock block, WrittenObjectIndex written, PlanWriter.Block undo, DeletedPvcs deletedPvcs) {
        BiConsumer<Numbered, Optional<KubeObject>> planEntry =
                (each, live) -> undo(each, live, written).ifPresent(entry -> {
                    writesData |= entry.writesData();
                    undo.add(entry.writesData() ? entry : analyzed(entry, live));
                    deletedPvcs.add(each.entry(), entry);
                });
        try (PendingEntries pending =
                PendingEntries.ofTarget(block, each -> each.entry().action().writes())) {
            ResourceKind kind = block.kind();
            boolean served = target.kind(kind.groupKind()).isPresent();
            boolean few = pending.size() <= FEW;
            if (served && !few) {
                var _ = target.source()
                        .read(
                                kind,
                                Selection.ALL,
                                live -> pending.take(live.key())
                                        .ifPresent(each -> planEntry.accept(each, Optional.of(live))));
            }
            pending.takeRemaining(
                    each -> planEntry.accept(each, served && few ? find(each.entry()) : Optional.empty()));
        }
    }

    private void planCreatedAtStart(PlanWriter.Block block) {
        started.forEachCreated((entry, written) -> find(entry)
                .filter(live -> !DriftDetector.isTerminating(live))
                .ifPresent(live -> {
                    boolean isOwn = written.uid().equals(live.uid())
                            && (force
                                    || written.matches(live)
                                    || entry.desired().equals(Optional.of(key.of(asSaved.content(live)))));
                    block.add(analyzed(isOwn ? delete(entry, live) : changedSince(entry, live), Optional.of(live)));
                }));
    }

    private void planLeftovers(PlanWriter.Block block) {
        for (String namespace : dataNamespaces) {
            for (KubeObject left : DataMarks.leftovers(target.source(), namespace, restore.id())) {
                block.add(PlanEntry.builder(
                                Action.DELETE, target.kind(left.groupKind()).orElseThrow(), left.key(), left.key())
                        .live(Optional.of(live(left)))
                        .build());
            }
        }
    }

    private PlanEntry analyzed(PlanEntry entry, Optional<KubeObject> live) {
        Optional<KubeObject> desired = entry.desired().flatMap(_ -> saved(entry));
        return consequences.analyze(
                entry,
                entry.action() == Action.CREATE ? Optional.empty() : live,
                desired.isPresent() ? desired.get().tree() : MissingNode.getInstance(),
                Optional.empty());
    }

    /**
     * Brings back the PVCs that the restore has deleted or made Kubernetes delete, and binds them to their retained volumes. Otherwise a
     * StatefulSet that is scaled up again would get new, empty volumes.
     */
    private final class DeletedPvcs {
        private final PlanWriter writer;
        private final List<PlanWriter.Block> blocks = new ArrayList<>();
        private final Map<ObjectKey, String> volumesByPvc = new TreeMap<>();
        private final Set<ObjectKey> planned = new HashSet<>();

        DeletedPvcs(PlanWriter writer) {
            this.writer = writer;
        }

        /** Reserves the places for volumes and PVCs in the plan, which must be before the workloads. */
        void reserveBlocks() {
            if (blocks.isEmpty()) {
                blocks.addAll(List.of(writer.block(), writer.block()));
            }
        }

        /** Records an entry of the restore with the entry that undoes it. */
        void add(PlanEntry done, PlanEntry undo) {
            if (!undo.action().writes()) {
                return;
            }
            if (undo.kind().groupKind().equals(RestoredKinds.PVC)
                    || undo.kind().groupKind().equals(RestoredKinds.PV)) {
                planned.add(undo.target());
            }
            done.consequences().stream()
                    .filter(consequence -> consequence.type().deletesPvc())
                    .forEach(consequence -> volumesByPvc.put(consequence.object(), consequence.detail()));
        }

        void plan() {
            volumesByPvc.forEach((pvc, volume) -> {
                reserveBlocks();
                template(pvc).ifPresent(entry -> plan(entry, new ObjectKey(RestoredKinds.PV, "", volume)));
            });
        }

        private void plan(PlanEntry pvc, ObjectKey volume) {
            Optional<KubeObject> live = find(pvc);
            Optional<KubeObject> before = saved(pvc);
            if (before.isEmpty()
                    || live.filter(found -> !DriftDetector.isTerminating(found)).isPresent()) {
                return;
            }
            if (!planned.contains(pvc.target())) {
                blocks.getLast()
                        .add(
                                live.isPresent()
                                        ? builder(Action.CANNOT, pvc)
                                                .reason(Reason.of(RestoreMessage.BEING_DELETED))
                                                .build()
                                        : analyzed(recreate(pvc, before.get()), live));
            }
            if (live.isEmpty() && !volume.name().isEmpty() && !planned.contains(volume)) {
                template(volume).ifPresent(this::rebind);
            }
        }

        private void rebind(PlanEntry volume) {
            Optional<KubeObject> live = find(volume);
            Optional<KubeObject> before = saved(volume);
            if (live.isPresent()
                    && before.isPresent()
                    && VolumeState.of(target, before.get(), live.get()) == VolumeState.NEEDS_REBIND) {
                blocks.getFirst()
                        .add(analyzed(
                                builder(Action.CHANGE, volume)
                                        .updateStrategy(Optional.of(UpdateStrategy.REBIND_VOLUME))
                                        .live(live.map(UndoPlanner.this::live))
                                        .desired(before.map(key::of))
                                        .build(),
                                live));
            }
        }

        /** An entry that only names an object. */
        private Optional<PlanEntry> template(ObjectKey object) {
            return target.kind(object.groupKind())
                    .map(kind ->
                            PlanEntry.builder(Action.SKIP, kind, object, object).build());
        }
    }

    private Optional<KubeObject> find(PlanEntry entry) {
        return target.get(entry.kind(), entry.namespace(), entry.name());
    }

    /** The entry that undoes an entry of the restore; empty if there is nothing to undo. */
    private Optional<PlanEntry> undo(Numbered numbered, Optional<KubeObject> live, WrittenObjectIndex index) {
        PlanEntry entry = numbered.entry();
        int number = numbered.number();
        if (progress.has(number, Outcome.SAME)) {
            return Optional.empty();
        }
        Optional<Written> written = index.find(number).map(then -> started.after(entry.target(), then));
        if (entry.replacement().isPresent()) {
            dataNamespaces.add(entry.namespace());
            if (entry.has(PlannedData.Use.RESERVE)
                    && live.filter(DataMarks::isHelper).isPresent()) {
                return undoNewVolume(entry, live.orElseThrow(), written);
            }
            if (replacements == null) {
                replacements = new ReplacementUndo(target, overwrites, restore.id());
            }
            return replacements.of(entry, live);
        }
        if (plan.header().overwritesData() && entry.action() == Action.CREATE) {
            // The namespaces and Secrets of reserved volumes belong to their applications by now.
            return Optional.empty();
        }
        if (entry.data().filter(PlannedData::needsNoStop).isPresent()) {
            Optional<PlanEntry> undo = live.flatMap(pvc -> overwrites.undoWithoutStop(numbered, progress, pvc));
            if (undo.isEmpty()) {
                dataNamespaces.add(entry.namespace());
            }
            return undo;
        }
        if (entry.has(PlannedData.Use.OVERWRITE)) {
            Optional<PlanEntry> undo = live.flatMap(pvc -> overwrites.undo(numbered, progress, pvc));
            // The volume is mounted before anything else is changed.
            undo.ifPresentOrElse(overwritten::add, () -> dataNamespaces.add(entry.namespace()));
            return undo;
        }
        boolean isRebound = entry.updateStrategy().equals(Optional.of(UpdateStrategy.REBIND_VOLUME));
        if (entry.has(PlannedData.Use.NEW_VOLUME) || (entry.has(PlannedData.Use.IF_EMPTY) && !isRebound)) {
            if (entry.writesData()) {
                dataNamespaces.add(entry.namespace());
            }
            return live.flatMap(pvc -> undoNewVolume(entry, pvc, written));
        }
        return switch (entry.action()) {
            case CREATE -> live.flatMap(object -> undoCreate(entry, number, object, written));
            case CHANGE -> unlessExpired(entry, () -> undoChange(entry, number, live, written));
            case DELETE -> unlessExpired(entry, () -> undoDelete(entry, live));
            case SAME, SKIP, CANNOT -> Optional.empty();
        };
    }

    private static Optional<PlanEntry> unlessExpired(PlanEntry entry, Supplier<Optional<PlanEntry>> undo) {
        try {
            return undo.get();
        } catch (Problem problem) {
            if (!problem.is(RestoreMessage.SECRET_EXPIRED)) {
                throw problem;
            }
            return Optional.of(builder(Action.CANNOT, entry)
                    .reason(Reason.of(RestoreMessage.SECRET_EXPIRED, Long.toString(Restores.SECRETS_KEPT.toDays())))
                    .build());
        }
    }

    /** A PVC or volume differs from the plan by its binding. A PVC that existed before stays, unless it waits for data that will not come. */
    private Optional<PlanEntry> undoNewVolume(PlanEntry entry, KubeObject live, Optional<Written> written) {
        boolean created = entry.action() == Action.CREATE
                && written.map(then -> then.uid().equals(live.uid()))
                        .orElseGet(() -> restored.isCreatedByThisRestore(live));
        boolean waits = DataMarks.restoreOf(live).equals(restore.id());
        return (created || waits) && !DriftDetector.isTerminating(live)
                ? Optional.of(delete(entry, live))
                : Optional.empty();
    }

    private Optional<PlanEntry> undoCreate(PlanEntry entry, int number, KubeObject live, Optional<Written> written) {
        boolean recorded = progress.has(number, Outcome.CREATED) || progress.has(number, Outcome.CHANGED);
        // An interrupted run may have created it without recording that.
        if ((!recorded && !restored.isCreatedByThisRestore(live)) || DriftDetector.isTerminating(live)) {
            return Optional.empty();
        }
        return Optional.of(isAsRestored(live, entry, written) ? delete(entry, live) : changedSince(entry, live));
    }

    private Optional<PlanEntry> undoChange(
            PlanEntry entry, int number, Optional<KubeObject> live, Optional<Written> written) {
        Optional<KubeObject> before = saved(entry);
        if (before.isEmpty() || progress.began().isEmpty()) {
            return Optional.empty();
        }
        if (live.isEmpty()) {
            // An interrupted run may have deleted it to create it again.
            return Optional.of(recreate(entry, before.get()));
        }
        if (entry.kind().groupKind().equals(VolumeSnapshots.CONTENT)) {
            // It stands for the same snapshot on the storage as before.
            return Optional.empty();
        }
        boolean recorded = progress.has(number, Outcome.CHANGED);
        if ((!recorded && !restored.isWrittenByThisRestore(live.get())) || asSaved.matches(live.get(), before.get())) {
            return Optional.empty();
        }
        if (!isAsChanged(live.get(), entry, written)) {
            return Optional.of(changedSince(entry, live.get()));
        }
        // An object that had to be recreated to change must be recreated to change back.
        UpdateStrategy strategy =
                entry.updateStrategy().filter(UpdateStrategy.RECREATE::equals).orElse(UpdateStrategy.REPLACE);
        return Optional.of(builder(Action.CHANGE, entry)
                .updateStrategy(Optional.of(strategy))
                .live(Optional.of(live(live.get())))
                .desired(before.map(key::of))
                .ownersLater(OwnerUids.hasOwners(before.get()))
                .changes(changes(live.get(), before.get()))
                .build());
    }

    private List<PlannedChange> changes(KubeObject live, KubeObject before) {
        return ObjectDiff.of(asSaved.content(live), before, NormalForm.standard()).changes().stream()
                .map(PlannedChange::of)
                .toList();
    }

    private Optional<PlanEntry> undoDelete(PlanEntry entry, Optional<KubeObject> live) {
        Optional<KubeObject> before = saved(entry);
        boolean deleted =
                live.filter(object -> !DriftDetector.isTerminating(object)).isEmpty();
        // An interrupted run may have deleted it without recording that.
        return before.isPresent() && deleted && progress.began().isPresent()
                ? Optional.of(recreate(entry, before.get()))
                : Optional.empty();
    }

    private Optional<KubeObject> saved(PlanEntry entry) {
        return saved.kinds()
                .find(entry.kind().groupKind())
                .flatMap(kind -> saved.get(kind, entry.namespace(), entry.name()))
                .map(asSaved::content);
    }

    /** Whether nobody has changed an object since it was restored. If the user insists, only that nobody has replaced it. */
    private boolean isAsRestored(KubeObject live, PlanEntry entry, Optional<Written> written) {
        if (written.filter(then -> !then.uid().equals(live.uid())).isPresent()) {
            return false;
        }
        return force
                || written.filter(then -> then.matches(live)).isPresent()
                || CopiedServices.isAsPlanned(key, entry, restored.content(live));
    }

    /** As {@link #isAsRestored}, for an object that was updated. After a merge only its version can tell. */
    private boolean isAsChanged(KubeObject live, PlanEntry entry, Optional<Written> written) {
        return switch (entry.updateStrategy().orElse(UpdateStrategy.REPLACE)) {
            case REPLACE, RECREATE -> isAsRestored(live, entry, written);
            case MERGE -> force || written.map(then -> then.matches(live)).orElse(true);
            // Kubelet and the volume controller write these all the time.
            case PATCH_NODE, REBIND_VOLUME -> true;
        };
    }

    private static PlanEntry.Builder builder(Action action, PlanEntry entry) {
        return PlanEntry.builder(action, entry.kind(), entry.target(), entry.target());
    }

    private Live live(KubeObject object) {
        return new Live(object.uid(), object.resourceVersion(), key.of(asSaved.content(object)));
    }

    private PlanEntry delete(PlanEntry entry, KubeObject live) {
        return builder(Action.DELETE, entry)
                .live(Optional.of(live(live)))
                .ownersLater(OwnerUids.hasOwners(live))
                .build();
    }

    private PlanEntry recreate(PlanEntry entry, KubeObject before) {
        return builder(Action.CREATE, entry)
                .desired(Optional.of(key.of(before)))
                // Its owner may be recreated too, and then has another uid.
                .ownersLater(OwnerUids.hasOwners(before))
                .build();
    }

    private PlanEntry changedSince(PlanEntry entry, KubeObject live) {
        return builder(Action.CANNOT, entry)
                .live(Optional.of(live(live)))
                .reason(Reason.of(RestoreMessage.CHANGED_SINCE))
                .build();
    }
}
