package dev.jangada.operations.restore;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.dump.DumpOptions;
import dev.jangada.kube.dump.DumpResult;
import dev.jangada.kube.dump.DumpSource;
import dev.jangada.kube.dump.DumpWriter;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.Gap;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreSummary;
import dev.jangada.restore.Restores;
import dev.jangada.restore.VolumeAccess;
import dev.jangada.restore.apply.Applier;
import dev.jangada.restore.plan.Planner;
import dev.jangada.restore.plan.RebindPlanner;
import dev.jangada.restore.plan.UndoPlanner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A restore with its plan, and its source and its target open. {@link ApplyRestore} applies it.
 *
 * @param restores the restores of the user
 * @param folder where the restore keeps its plan, its journal and the objects that it overwrites
 * @param gaps what could not be read while it was planned just now
 * @param warnings options that had no effect
 * @param repository has the volume data, if it is open already and is not that of the source
 */
public record PlannedRestore(
        Restores restores,
        RestoreFolder folder,
        Plan plan,
        ObjectSource source,
        ObjectSource target,
        List<Gap> gaps,
        List<Problem> warnings,
        Optional<Repository> repository)
        implements AutoCloseable {

    private static final int PARALLEL_KINDS = 4;

    public PlannedRestore {
        gaps = List.copyOf(gaps);
        warnings = List.copyOf(warnings);
    }

    /** A restore that has no repository of its own. */
    public PlannedRestore(
            Restores restores,
            RestoreFolder folder,
            Plan plan,
            ObjectSource source,
            ObjectSource target,
            List<Gap> gaps,
            List<Problem> warnings) {
        this(restores, folder, plan, source, target, gaps, warnings, Optional.empty());
    }

    /** The same restore, which also closes a repository. Opening that again would derive its key and load its index a second time. */
    PlannedRestore keeping(Repository open) {
        return new PlannedRestore(restores, folder, plan, source, target, gaps, warnings, Optional.of(open));
    }

    /**
     * Opens a restore that was planned before.
     *
     * @param to the running cluster
     * @param folder gives the restore's folder, once source and target are known to be the right ones
     * @throws Problem if one of them is not what the plan was made with ({@link ExitCode#REFUSED})
     */
    public static PlannedRestore open(
            SourceOpener sources, Restores restores, Plan plan, SourceName.Live to, Supplier<RestoreFolder> folder) {
        plan.verify();
        PlanHeader header = plan.header();
        try (var opened = new OpenSources()) {
            LiveSource target = opened.add(sources.openLive(to));
            header.requireTarget(target);
            ObjectSource source = opened.add(sources.openFor(
                    sourceHere(header, restores, to), header.options().sourceNamespace(), target));
            header.requireSource(source);
            RestoreFolder kept = folder.get();
            return opened.handOver(
                    new PlannedRestore(restores, kept, Plan.open(kept.plan()), source, target, List.of(), List.of()));
        }
    }

    /** Another machine has other paths, and may have another name for the cluster. */
    private static SourceName sourceHere(PlanHeader header, Restores restores, SourceName.Live to) {
        SourceName planned = SourceName.parse(header.source());
        if (planned instanceof SourceName.Live && header.sameCluster()) {
            return to;
        }
        return header.undoes()
                .filter(id -> planned instanceof SourceName.Dump dump && !Files.exists(dump.path()) && restores.has(id))
                .<SourceName>map(id -> new SourceName.Dump(restores.open(id).before()))
                .orElse(planned);
    }

    /**
     * Plans to undo a restore.
     *
     * @param done the folder of the restore to undo
     * @param to the running cluster
     * @param force whether objects are undone although they have changed since, or are in use
     * @param folder gives the folder of the undo, once source and target are open
     */
    public static PlannedRestore undo(
            SourceOpener sources,
            Restores restores,
            RestoreFolder done,
            SourceName.Live to,
            boolean force,
            Supplier<RestoreFolder> folder) {
        try (var opened = new OpenSources()) {
            LiveSource target = opened.add(sources.openLive(to));
            // A restore that only created objects has saved none: then the cluster stands for the source.
            SourceName saved = Files.exists(done.before())
                    ? new SourceName.Dump(done.before())
                    : new SourceName.Live(target.provenance().context().orElse(""));
            ObjectSource before = opened.add(sources.open(saved));
            var planner = new UndoPlanner(restores, done, before, target, force);
            return opened.handOver(ofItself(restores, folder.get(), before, target, planner::plan));
        }
    }

    /**
     * Plans to start what a restore has left stopped or held back.
     *
     * @param done the folder of that restore
     * @param to the running cluster
     * @param folder the folder of the start, which is a restore of its own; it is deleted if there is no plan
     * @param force whether to start what is held back because of a known danger
     * @return empty if there is nothing to start
     * @throws Problem if all that could be started is held back ({@link ExitCode#REFUSED})
     */
    public static Optional<PlannedRestore> start(
            SourceOpener sources,
            Restores restores,
            RestoreFolder done,
            SourceName.Live to,
            RestoreFolder folder,
            boolean force) {
        boolean isPlanned = false;
        try (var opened = new OpenSources()) {
            RestoreSummary stopped = RestoreSummary.of(done);
            if (stopped.began().isEmpty()) {
                throw new Problem(ExitCode.REFUSED, ApplyMessage.NOT_APPLIED, done.id());
            }
            LiveSource target = opened.add(sources.openLive(to));
            stopped.plan().header().requireTarget(target);
            long heldBack = StoppedObjects.writeStarted(done, folder, target, force);
            if (folder.objectsToStart().toFile().length() == 0) {
                if (heldBack > 0) {
                    throw new Problem(ExitCode.REFUSED, ApplyMessage.ALL_HELD_BACK, done.id(), heldBack);
                }
                return Optional.empty();
            }
            var flags = EnumSet.of(RestoreFlag.VERBATIM, RestoreFlag.MANAGED_FIELDS);
            if (stopped.plan().header().options().has(RestoreFlag.IGNORE_WEBHOOKS)) {
                flags.add(RestoreFlag.IGNORE_WEBHOOKS);
            }
            if (force) {
                flags.add(RestoreFlag.FORCE);
            }
            RestoreOptions options =
                    RestoreOptions.DEFAULT.with(ExistingPolicy.REPLACE).with(flags);
            ObjectSource started = opened.add(
                    sources.openFor(new SourceName.Dump(folder.objectsToStart()), options.sourceNamespace(), target));
            var planner = new Planner(started, target, options, new VersionConverter(), Transform.NONE, restores.key());
            // It is this plan that starts a held-back rollout at its newer template, so it repeats the warning.
            Stream<Reason> newerTemplates = stopped.plan().header().notes().stream()
                    .filter(note -> note.message() == RestoreMessage.RUNNING_REVISION_LOST);
            var notes = new ArrayList<>(List.of(Reason.of(RestoreMessage.STARTS, done.id())));
            newerTemplates.forEach(notes::add);
            if (heldBack > 0) {
                notes.add(Reason.of(RestoreMessage.OBJECTS_HELD_BACK, Long.toString(heldBack)));
            }
            Plan plan = planner.plan(folder, notes);
            isPlanned = true;
            return Optional.of(opened.handOver(
                    new PlannedRestore(restores, folder, plan, started, target, planner.gaps(), List.of())));
        } finally {
            if (!isPlanned) {
                RestoreDraft.discard(folder);
            }
        }
    }

    /** Plans to rebind the PersistentVolumes of a running cluster to their claims. */
    public static PlannedRestore rebind(SourceOpener sources, Restores restores, SourceName.Live cluster) {
        try (var opened = new OpenSources()) {
            LiveSource live = opened.add(sources.openLive(cluster));
            var planner = new RebindPlanner(live, restores.key());
            return opened.handOver(ofItself(restores, restores.create(), live, live, planner::plan));
        }
    }

    static PlannedRestore ofItself(
            Restores restores,
            RestoreFolder folder,
            ObjectSource source,
            LiveSource target,
            Function<RestoreFolder, Plan> planner) {
        boolean isPlanned = false;
        try {
            var planned =
                    new PlannedRestore(restores, folder, planner.apply(folder), source, target, List.of(), List.of());
            isPlanned = true;
            return planned;
        } finally {
            if (!isPlanned) {
                RestoreDraft.discard(folder);
            }
        }
    }

    /** The problem of a plan that was made against another source than a running cluster. */
    public static Problem plannedOnly(PlanHeader header) {
        return new Problem(
                ExitCode.REFUSED, RestoreMessage.PLANNED_ONLY, header.target().context());
    }

    /** Whether the cluster is restored from itself: its volumes are rebound, or a restore is undone or started. */
    @SuppressWarnings("ReferenceEquality") // One that was opened once: a cluster that was opened twice is two sources.
    public boolean isOfItself() {
        return source == target
                || plan.header().overwritesData()
                || plan.header().options().flags().contains(RestoreFlag.VERBATIM);
    }

    /** Whether everything could be read, and everything in the plan can be done. */
    public boolean isWhole() {
        return plan.header().isWhole();
    }

    /** Deletes the plan, unless the restore has begun. */
    public void discard() {
        var _ = restores.discard(folder);
    }

    /**
     * Saves the objects that are overwritten, then applies the plan. What an earlier execution has done is not done again.
     *
     * @param tool the name and version of this program, for the saved objects
     * @param resume the arguments of {@code jangada restore resume} that continue it, for messages
     * @param waitForVolumes how long to wait until the next volume is bound, when everything else is restored
     * @param access empty if the plan writes no volume data
     * @param encryption makes the key for the saved Secrets, if there are any
     * @param checkpoint see {@link dev.jangada.restore.JournalWriter#checkpoint}
     * @throws Problem if it cannot go on; the journal has everything that was done until then
     * @throws java.util.concurrent.CancellationException if the thread is interrupted; the journal has everything that was done until then
     */
    RestoreReport apply(
            String tool,
            String resume,
            Duration waitForVolumes,
            RestoreListener listener,
            Optional<VolumeAccess> access,
            Supplier<UnaryOperator<KubeObject>> encryption,
            Runnable checkpoint,
            Runnable lastStep) {
        LiveSource cluster = liveTarget();
        saveOverwritten(tool, resume, encryption);
        StoppedObjects.saveHeldBack(plan, folder, source);
        listener.onWave(Wave.DEFINITIONS);
        new Applier(
                        plan,
                        folder,
                        source,
                        cluster,
                        new VersionConverter(),
                        RestoreTransform.of(plan.header().options(), source),
                        restores.key(folder.state()),
                        waitForVolumes,
                        listener)
                .run(access, checkpoint, lastStep);
        return RestoreReport.of(folder);
    }

    /** The restore whose workloads this plan starts, if this machine has it. */
    Optional<RestoreFolder> started() {
        return plan.header().starts().filter(restores::has).map(restores::open);
    }

    LiveSource liveTarget() {
        return target.as(LiveSource.class).orElseThrow(() -> plannedOnly(plan.header()));
    }

    /** Saves the objects that will be overwritten or deleted; only once, because a second execution finds changed ones. */
    private void saveOverwritten(String tool, String resume, Supplier<UnaryOperator<KubeObject>> encryption) {
        Path before = folder.before();
        boolean tried = Files.exists(before);
        if (tried && isComplete(before)) {
            return;
        }
        var objects = new OverwrittenObjects(target, plan, encryption);
        if (objects.isEmpty()) {
            return;
        }
        var options = new DumpOptions(SanitizeOptions.NONE, true, Selection.ALL, PARALLEL_KINDS, tried);
        try {
            DumpResult result = new DumpWriter(tool, Clock.systemUTC()).write(objects, before, options);
            result.gaps().stream().findFirst().ifPresent(gap -> {
                throw gap.problem();
            });
        } catch (Problem problem) {
            throw new Problem(problem, ExitCode.FAILED, ApplyMessage.RESTORE_NOT_SAVED, problem, resume);
        }
    }

    private static boolean isComplete(Path dump) {
        try (DumpSource saved = DumpSource.open(dump)) {
            return saved.coverage().complete();
        }
    }

    @Override
    public void close() {
        source.close();
        target.close();
        repository.ifPresent(Repository::close);
    }
}
