package dev.jangada.restore.apply;

import dev.jangada.concurrent.Workers;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.compare.Converter;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.DataStep;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.JournalWriter;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanBlock;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.analysis.ObjectsInUse;
import dev.jangada.restore.data.DataRun;
import dev.jangada.restore.data.PutBackRunner;
import dev.jangada.restore.data.VolumeFiller;
import dev.jangada.restore.data.VolumeLeases;
import dev.jangada.restore.data.VolumeRunner;
import dev.jangada.restore.source.DesiredState;
import dev.jangada.restore.source.RestoreOrder;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import dev.jangada.restore.target.Throttle;
import dev.jangada.restore.volumes.VolumeBinder;
import dev.jangada.restore.volumes.VolumeState;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Applies a plan: writes what its entries say and nothing else, and records each result in the journal. Entries that the journal has as done
 * are skipped, so an interrupted restore continues where it was.
 */
public final class Applier {

    /** How long all new kinds together may take until the server serves them. */
    private static final Duration NEW_KINDS_TIMEOUT = Duration.ofMinutes(2);

    /** Up to this number, objects are read from the source one by one; for more the whole kind is read. */
    private static final int FEW = 20;

    /** While an object is written there are several copies of it, so this much is written at a time. */
    private static final int MAX_BYTES = 4 << 20;

    /**
     * The kinds of a wave are written in parallel, except these, which need others of their wave. A user may only bind a role that exists.
     * The token Secret of a missing ServiceAccount is deleted. A StatefulSet or DaemonSet without its ControllerRevisions gets new ones. A
     * VolumeSnapshot looks for its content at once. Services are the first of their wave, except in plans of the first release.
     */
    private static final Set<GroupKind> AFTER_OTHERS = Set.of(
            new GroupKind("rbac.authorization.k8s.io", "ClusterRoleBinding"),
            new GroupKind("rbac.authorization.k8s.io", "RoleBinding"),
            new GroupKind("", "Secret"),
            new GroupKind("apps", "StatefulSet"),
            new GroupKind("apps", "DaemonSet"),
            VolumeSnapshots.SNAPSHOT,
            RestoredKinds.SERVICE);

    private final Plan plan;
    private final RestoreFolder folder;
    private final ObjectSource source;
    private final RestoreTarget target;
    private final Converter converter;
    private final Transform transform;
    private final FingerprintKey key;
    private final Duration volumeTimeout;
    private final RestoreListener listener;

    /**
     * An applier of one plan. Converter, transform and key are those that the plan was made with.
     *
     * @param source the source that the plan was made from
     * @param target the cluster that the plan is for
     * @param volumeTimeout how long to wait until the next volume is bound, when everything else is restored
     */
    public Applier(
            Plan plan,
            RestoreFolder folder,
            ObjectSource source,
            LiveSource target,
            Converter converter,
            Transform transform,
            FingerprintKey key,
            Duration volumeTimeout,
            RestoreListener listener) {
        this.plan = plan;
        this.folder = folder;
        this.source = source;
        this.target = new RestoreTarget(target);
        this.converter = converter;
        this.transform = transform;
        this.key = key;
        this.volumeTimeout = volumeTimeout;
        this.listener = listener;
    }

    /**
     * Applies the plan. Objects that cannot be restored are recorded as failed, and the others are restored.
     *
     * @throws Problem if the plan is for another cluster or source, the server does not answer, or the journal cannot be written. The
     *     journal has everything that was done until then
     * @throws java.util.concurrent.CancellationException if the thread is interrupted. The journal has everything that was done until then
     */
    public void run() {
        run(Optional.empty(), () -> {}, () -> {});
    }

    /**
     * Applies a plan that may write volume data, as {@link #run()}.
     *
     * @param access reads and writes the files; required if the plan writes any
     * @param checkpoint see {@link JournalWriter#checkpoint}
     * @param lastStep work after the objects, which a resumed restore repeats if it was interrupted
     */
    public void run(Optional<VolumeAccess> access, Runnable checkpoint, Runnable lastStep) {
        requireApplicable();
        var throttle = new Throttle();
        var requests = new Requests(target.client(), throttle);
        try (FileChannel _ = folder.state().lock()) {
            // A restore that another machine has continued must not get another line here.
            if (Files.exists(folder.journal())) {
                checkpoint.run();
            }
            try (var leases = VolumeLeases.acquire(plan, folder, key, target, requests, listener);
                    JournalWriter journal = JournalWriter.begin(folder.journal(), target::now, listener, checkpoint);
                    var volumes = new VolumeBinder(target, requests, throttle, listener::onWait, volumeTimeout)) {
                journal.checkpoint();
                var data = new DataRun(folder.id(), target, requests, leases, access, journal, listener, volumeTimeout);
                new Run(journal, objectApplier(journal, requests), throttle, volumes, data).run();
                lastStep.run();
                journal.writeEnd();
            }
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    private boolean hasData() {
        return plan.header().options().has(RestoreFlag.VOLUME_DATA);
    }

    private void requireApplicable() {
        PlanHeader header = plan.header();
        if (header.target().server().isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreMessage.PLANNED_ONLY,
                    header.target().context());
        }
        target.identity().require(header.target());
        if (!header.obstacles().isEmpty()) {
            throw new Problem(
                    ExitCode.REFUSED,
                    RestoreMessage.OBSTACLES,
                    header.obstacles().getFirst().toProblem(ExitCode.REFUSED));
        }
        header.requireSource(source);
    }

    private ObjectApplier objectApplier(JournalWriter journal, Requests requests) {
        RestoreOptions options = plan.header().options();
        var objects = new SourceObjects(source, options);
        var owners = new OwnerUids(plan.header().ownerKinds(), objects, target, options.has(RestoreFlag.VERBATIM));
        owners.load(plan, folder.journal());
        return new ObjectApplier(
                folder.id(),
                options,
                target,
                requests,
                new DriftDetector(
                        target, objects.sanitizer(), key, journal.progress().start()),
                owners,
                objects,
                journal,
                new DesiredState(options, objects.sanitizer(), converter, transform),
                key);
    }

    /** Starts work on an object of a given size. */
    @FunctionalInterface
    private interface Starter {
        void start(int size, Runnable work);
    }

    /** One run: creates and changes objects wave by wave, deletes, tries rejected ones again, and sets owners that came late. */
    private final class Run {

        private final JournalWriter journal;
        private final ObjectApplier objects;
        private final Throttle throttle;
        private final VolumeBinder volumes;
        private final DataRun data;
        private final VolumeFiller filler;
        private final NewKindWait newKinds = new NewKindWait(target, NEW_KINDS_TIMEOUT);
        private final RestoreOrder order = new RestoreOrder(plan.header().webhookConvertedKinds());
        private final List<PlanBlock> withOwnersLater = new ArrayList<>();
        private final List<PlanBlock> withDeletions = new ArrayList<>();
        private final List<PlanBlock> withWrites = new ArrayList<>();
        private final PostponedEntries postponed = new PostponedEntries();
        private final List<Numbered> overwritten = new ArrayList<>();
        private Optional<Wave> wave = Optional.empty();

        /** The deletions that have failed in this run. */
        private final Set<Integer> notDeleted = ConcurrentHashMap.newKeySet();

        private @Nullable Map<ObjectKey, Reason> inUse;

        private Run(
                JournalWriter journal, ObjectApplier objects, Throttle throttle, VolumeBinder volumes, DataRun data) {
            this.data = data;
            this.filler = new VolumeFiller(data, source, transform, volumes);
            this.journal = journal;
            this.objects = objects;
            this.throttle = throttle;
            this.volumes = volumes;
        }

        private void run() {
            if (plan.header().counts().containsKey(Action.DELETE)) {
                deleteAutoscalers();
            }
            write();
            // Owned objects before their owners, or the garbage collector deletes them.
            for (boolean owned : new boolean[] {true, false}) {
                withDeletions.reversed().forEach(block -> delete(block, owned));
            }
            objects.setUnprovisioned(filler.provision());
            writePostponed();
            objects.finish();
            filler.fill();
            overwrite();
            withOwnersLater.forEach(this::setOwners);
            volumes.awaitAll().forEach((entry, reason) -> journal.writeResult(EntryResult.failed(entry, reason)));
            // An undo puts back what the application had, which needs no hook.
            if (hasData() && !plan.header().options().has(RestoreFlag.VERBATIM)) {
                data.runHooks(plan);
            }
        }

        /** After the objects, so that the workloads start with the Secrets that belong to their data. */
        private void overwrite() {
            overwritten.stream()
                    .collect(Collectors.groupingBy(
                            numbered -> numbered.entry().namespace(), TreeMap::new, Collectors.toList()))
                    .values()
                    .forEach(set -> VolumeRunner.overwrite(data, plan.header(), filler, set));
        }

        /** An autoscaler that is deleted last would first undo the replicas of its workload, and a StatefulSet can lose PVCs by that. */
        private void deleteAutoscalers() {
            plan.blocks(block -> {
                if (block.kind().groupKind().equals(RestoredKinds.HPA)) {
                    delete(block, /* owned= */ true);
                    delete(block, /* owned= */ false);
                }
            });
        }

        private void write() {
            // The server creates some 35 Services a second, because it makes an IPAddress for each. With a throttle of
            // their own they do not hold up the other kinds.
            try (var services = new Workers(new Throttle(), MAX_BYTES);
                    var workers = new Workers(throttle, MAX_BYTES)) {
                try {
                    plan.blocks(block -> {
                        GroupKind kind = block.kind().groupKind();
                        enterWave(order.waveOf(kind), workers, services);
                        if (AFTER_OTHERS.contains(kind)) {
                            workers.await();
                        }
                        write(block, kind.equals(RestoredKinds.SERVICE) ? services::queue : workers::run);
                    });
                    workers.await();
                    services.await();
                    filler.hold();
                } catch (RuntimeException e) {
                    services.stop(e);
                    throw e;
                }
            }
        }

        private void enterWave(Wave next, Workers workers, Workers services) {
            if (wave.filter(next::equals).isEmpty()) {
                workers.await();
                services.await();
                filler.hold();
                if (next.compareTo(Wave.OTHERS) >= 0) {
                    // The Secrets of provisioners exist now, and no operator has started a Pod yet.
                    objects.setUnprovisioned(filler.tryToProvision());
                }
                if (next == Wave.WORKLOADS) {
                    // A StatefulSet is not written without its PVCs.
                    retryRejected();
                }
                wave = Optional.of(next);
                listener.onWave(next);
            }
        }

        private void write(PlanBlock block, Starter starter) {
            if (block.kind().groupKind().equals(RestoredKinds.PVC)) {
                block.entries(numbered -> {
                    if (numbered.entry().action() == Action.CREATE) {
                        objects.expectPvc(numbered.entry().target());
                    }
                });
                if (hasData()) {
                    addData(block);
                }
            }
            var deletes = new boolean[1];
            var ownersLater = new boolean[1];
            Predicate<Numbered> wanted = numbered -> {
                deletes[0] |= numbered.entry().action() == Action.DELETE;
                ownersLater[0] |= numbered.entry().setsOwnersLater();
                return isToWrite(numbered);
            };
            try (PendingEntries pending = PendingEntries.ofSource(block, wanted)) {
                if (deletes[0] && !block.kind().groupKind().equals(RestoredKinds.HPA)) {
                    withDeletions.add(block);
                }
                if (ownersLater[0]) {
                    withOwnersLater.add(block);
                }
                if (pending.isEmpty()) {
                    return;
                }
                withWrites.add(block);
                if (newKinds.await(block.kind())) {
                    forEachObject(pending, block.kind(), starter, this::writeInOrder);
                } else {
                    pending.takeRemaining(numbered -> journal.writeResult(
                            EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.NOT_ESTABLISHED))));
                }
            }
        }

        /** Passes on the PVCs that get data. Those with new volumes are created when their wave ends, in groups by their Pods. */
        private void addData(PlanBlock block) {
            var replaced = new ArrayList<Numbered>();
            block.entries(numbered -> {
                PlanEntry entry = numbered.entry();
                int number = numbered.number();
                if (!entry.writesData()) {
                    return;
                }
                boolean overwrites = entry.has(PlannedData.Use.OVERWRITE);
                if (entry.replacement().isPresent()) {
                    replaced.add(numbered);
                } else if (journal.progress().isDone(number)) {
                    journal.progress()
                            .dataStep(number, DataStep.WRITTEN)
                            .filter(_ -> !entry.isDataOnly())
                            .ifPresent(volume -> volumes.add(volume.asText(), number));
                } else if (overwrites) {
                    overwritten.add(numbered);
                } else if (entry.data().orElseThrow().needsNoStop()) {
                    new PutBackRunner(data, plan.header(), numbered).run();
                } else {
                    find(block.kind(), entry.source())
                            .ifPresentOrElse(
                                    pvc -> objects.addTo(filler, numbered, pvc),
                                    () -> journal.writeResult(
                                            EntryResult.failed(number, Reason.of(RestoreMessage.SOURCE_LOST))));
                }
            });
            if (!replaced.isEmpty()) {
                VolumeRunner.replace(data, plan.header(), filler, replaced);
            }
        }

        private boolean isToWrite(Numbered numbered) {
            PlanEntry entry = numbered.entry();
            if (entry.writesData() || (entry.action() != Action.CREATE && entry.action() != Action.CHANGE)) {
                return false;
            }
            if (entry.kind().groupKind().equals(RestoredKinds.CRD)) {
                newKinds.addDefinition(entry.name());
            }
            boolean done = journal.progress().isDone(numbered.number());
            if (done) {
                onExisting(numbered);
            }
            return !done;
        }

        private void writeInOrder(Numbered numbered, KubeObject object) {
            GroupKind kind = object.groupKind();
            if (kind.equals(NeededStatus.QUOTA) && NeededStatus.isQuotaExceededByWorkloads(kind, object.tree())) {
                postponed.addLast(numbered);
            } else {
                write(numbered, object);
            }
        }

        private void writePostponed() {
            retryRejected();
            Map<Numbered, Integer> exchanged = postponed.exchangedNodePorts();
            if (!exchanged.isEmpty()) {
                exchanged.forEach((service, port) -> objects.releaseNodePort(service.entry(), port));
                retryRejected();
            }
            writeAgain(postponed::isLast, (numbered, quota) -> {
                QuotaWait.awaitPods(target, numbered.entry().namespace());
                write(numbered, quota);
            });
            postponed.rejections().forEach(journal::writeResult);
        }

        /** Tries rejected entries again, as long as that helps: each accepted object may be what another one waits for. */
        private void retryRejected() {
            int before = Integer.MAX_VALUE;
            while (!postponed.rejections().isEmpty() && postponed.rejections().size() < before) {
                before = postponed.rejections().size();
                writeAgain(postponed::isRejected, this::write);
            }
        }

        private void writeAgain(Predicate<Numbered> wanted, BiConsumer<Numbered, KubeObject> work) {
            for (PlanBlock block : withWrites) {
                if (postponed.mayHave(block.kind())) {
                    try (PendingEntries pending = PendingEntries.ofSource(block, wanted);
                            var workers = new Workers(throttle, MAX_BYTES)) {
                        forEachObject(pending, block.kind(), workers::run, work);
                    }
                }
            }
        }

        private void write(Numbered numbered, KubeObject object) {
            EntryResult result = objects.write(numbered, object);
            if (postponed.addIfRejected(numbered, result)) {
                return;
            }
            journal.writeResult(result);
            if (result.outcome() != Outcome.FAILED) {
                onExisting(numbered);
            }
        }

        /** The object exists now, created by this run or an earlier one. */
        private void onExisting(Numbered numbered) {
            // A volume that gets data is bound when that is complete.
            if (numbered.entry().kind().groupKind().equals(RestoredKinds.PV)
                    && !numbered.entry().has(PlannedData.Use.IF_EMPTY)
                    && !isReleasedAgain(numbered.entry())) {
                volumes.add(numbered.entry().name(), numbered.number());
            }
        }

        /** No PVC comes for a volume that an undo has put back as released, and it must stay retained. */
        private boolean isReleasedAgain(PlanEntry volume) {
            return plan.header().undoes().isPresent()
                    && volume.updateStrategy().equals(Optional.of(UpdateStrategy.REPLACE))
                    && target.get(volume.kind(), "", volume.name())
                            .map(live -> live.tree().at("/spec/claimRef"))
                            .filter(claim -> claim.has("uid") && !VolumeState.exists(target, RestoredKinds.PVC, claim))
                            .isPresent();
        }

        /** Reads the source's objects for entries of one kind, and works on several at a time. */
        private void forEachObject(
                PendingEntries pending, ResourceKind kind, Starter starter, BiConsumer<Numbered, KubeObject> work) {
            BiConsumer<Numbered, KubeObject> start =
                    (numbered, object) -> starter.start(object.json().length, () -> work.accept(numbered, object));
            if (pending.size() > FEW) {
                source.kinds().find(kind.groupKind()).ifPresent(found -> {
                    var _ = source.read(
                            SourceObjects.readVersion(source, found, kind),
                            plan.header().options().selection(),
                            object -> pending.take(object.key()).ifPresent(numbered -> start.accept(numbered, object)));
                });
            }
            pending.takeRemaining(numbered -> find(kind, numbered.entry().source())
                    .ifPresentOrElse(object -> start.accept(numbered, object), () -> {
                        postponed.remove(numbered.number());
                        journal.writeResult(
                                EntryResult.failed(numbered.number(), Reason.of(RestoreMessage.SOURCE_LOST)));
                    }));
        }

        private Optional<KubeObject> find(ResourceKind kind, ObjectKey object) {
            Optional<KubeObject> found = source.kinds()
                    .find(object.groupKind())
                    .flatMap(mine -> source.get(
                            SourceObjects.readVersion(source, mine, kind), object.namespace(), object.name()));
            return found.isEmpty() && object.groupKind().equals(RestoredKinds.NAMESPACE)
                    ? Optional.of(SourceObjects.emptyNamespace(object.name()))
                    : found;
        }

        private void delete(PlanBlock block, boolean owned) {
            int failed = notDeleted.size();
            try (var workers = new Workers(throttle)) {
                block.entries(numbered -> {
                    PlanEntry entry = numbered.entry();
                    boolean now = entry.action() == Action.DELETE && entry.ownersLater() == owned;
                    if (now && !journal.progress().isDone(numbered.number())) {
                        Reason used = inUse().get(entry.target());
                        if (used == null) {
                            workers.run(() -> delete(numbered));
                        } else {
                            journal.writeResult(EntryResult.failed(numbered.number(), used));
                        }
                    }
                });
            }
            if (notDeleted.size() > failed) {
                inUse = null;
            }
        }

        private void delete(Numbered numbered) {
            EntryResult result = objects.delete(numbered);
            if (result.outcome() == Outcome.FAILED) {
                notDeleted.add(numbered.number());
            }
            journal.writeResult(result);
        }

        /** An undo looks again: since its plan, objects may have been deselected, got new users, or refused to be deleted. */
        private Map<ObjectKey, Reason> inUse() {
            if (inUse == null) {
                inUse = ObjectsInUse.of(plan, source, target, notDeleted::contains);
            }
            return inUse;
        }

        private void setOwners(PlanBlock block) {
            RestoreProgress progress = journal.progress();
            Predicate<Numbered> wanted = numbered -> numbered.entry().setsOwnersLater()
                    && !progress.hasOwnersSet(numbered.number())
                    && !progress.has(numbered.number(), Outcome.FAILED);
            try (PendingEntries pending = PendingEntries.ofSource(block, wanted);
                    var workers = new Workers(throttle, MAX_BYTES)) {
                forEachObject(
                        pending,
                        block.kind(),
                        workers::run,
                        (numbered, object) -> objects.setOwners(numbered, object)
                                .ifPresentOrElse(
                                        reason -> journal.writeResult(EntryResult.failed(numbered.number(), reason)),
                                        () -> journal.writeOwnersSet(numbered.number())));
            }
        }
    }
}
