package dev.jangada.cli.restore;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.FailureReport;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.Progress;
import dev.jangada.cli.common.SelectionOptions;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.ApplyRestore;
import dev.jangada.operations.restore.PlannedRestore;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.restore.RestoreDraft;
import dev.jangada.operations.restore.RestoreTransform;
import dev.jangada.operations.restore.SharedRestores;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.Restores;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * One restore from its plan to its report, on a terminal: it shows the plan, asks, and lets {@link ApplyRestore} apply it.
 *
 * @param cluster has the repository and the hosts, for volume data
 * @param incomplete what could not be read while planning, in the user's language
 * @param followUp the commands that are proposed next
 */
record RestoreRun(
        Jangada jangada, Cluster cluster, PlannedRestore restore, List<String> incomplete, FollowUpCommand followUp)
        implements AutoCloseable {

    /** The restores of this user on this machine. */
    static Restores restores(Jangada jangada) {
        return jangada.globals().cluster().restores();
    }

    /** A restore to resume or undo, which may be from another machine. */
    static RestoreFolder find(Jangada jangada, Cluster cluster, String id, Optional<SourceName.Live> to) {
        return new SharedRestores(cluster).open(id, named(jangada, to));
    }

    /** The cluster of a restore, unless its plan has the right name for it. */
    static Optional<SourceName.Live> cluster(Jangada jangada, RestoreFolder folder, Optional<SourceName.Live> to) {
        return named(jangada, to).or(() -> SharedRestores.targetOf(folder));
    }

    private static Optional<SourceName.Live> named(Jangada jangada, Optional<SourceName.Live> to) {
        return to.or(() -> jangada.globals().namedContext().map(SourceName.Live::new));
    }

    /**
     * Plans a restore.
     *
     * @param from the source as the user wrote it
     * @param to the target as the user wrote it
     * @param repository where backups are
     */
    static RestoreRun plan(
            Jangada jangada,
            SourceName from,
            SourceName to,
            BackupAccessOptions repository,
            SelectionOptions selected,
            ObjectArguments objects,
            PlanOptions planOptions) {
        Restores restores = restores(jangada);
        SourceOpener sources = repository.sources(jangada);
        try (RestoreDraft draft = RestoreDraft.open(sources, restores, from, to)) {
            ObjectSource source = draft.source();
            Selection selection = objects.limit(
                    selected.selection(jangada.globals().namespaces(), source), source, draft.namespace());
            RestoreOptions options = sources.withinPermissions(
                    source, draft.target(), planOptions.options(selection, source, draft.namespace()));
            // The plan refuses selected namespaces that the source lacks.
            jangada.warnOfUnknownNamespaces(
                    selection.withNamespaces(List.of(), selection.exceptNamespaces()), source, draft.target());
            RestoreTransform.check(options, source).forEach(jangada.terminal()::warn);
            if (!planOptions.noVolumeData) {
                draft.includeVolumeData(repository.cluster(jangada));
            }
            PlannedRestore planned;
            try (Progress progress = Progress.start(jangada.terminal())) {
                planned = draft.plan(restores.create(), options, progress, planOptions.allowPartial);
            }
            planned.warnings().forEach(jangada.terminal()::warn);
            SelectionOptions.warnOfUnusedNames(jangada, selection);
            return new RestoreRun(
                    jangada,
                    repository.cluster(jangada),
                    planned,
                    GapSummary.lines(jangada.terminal(), planned.gaps()),
                    FollowUpCommand.of(jangada, repository.access()));
        }
    }

    /**
     * Opens a restore that was planned before.
     *
     * @param to the target that the user names; empty for the plan's
     * @param repository where backups are
     * @param folder gives the restore's folder, once source and target are known to be the right ones
     * @throws Problem if one of them is not what the plan was made with ({@link ExitCode#REFUSED})
     */
    static RestoreRun open(
            Jangada jangada,
            Plan plan,
            Optional<SourceName.Live> to,
            BackupAccessOptions repository,
            Supplier<RestoreFolder> folder) {
        PlannedRestore opened = PlannedRestore.open(
                repository.sources(jangada), restores(jangada), plan, target(jangada, plan.header(), to), folder);
        return new RestoreRun(
                jangada,
                repository.cluster(jangada),
                opened,
                GapSummary.lines(plan.header().incomplete(), false),
                FollowUpCommand.of(jangada, repository.access()));
    }

    /**
     * Plans to undo a restore.
     *
     * @param done the folder of the restore to undo
     * @param repository where the volume data is that the restore has saved
     */
    static RestoreRun undo(
            Jangada jangada, RestoreFolder done, ApplyOptions options, RepositoryAccessOptions repository) {
        PlanHeader header = Plan.open(done.plan()).header();
        Cluster cluster = repository.cluster(jangada);
        PlannedRestore planned = PlannedRestore.undo(
                cluster.sources(),
                restores(jangada),
                done,
                target(jangada, header, cluster(jangada, done, options.cluster())),
                options.force,
                restores(jangada)::create);
        return new RestoreRun(jangada, cluster, planned, List.of(), FollowUpCommand.of(jangada, repository));
    }

    /** Plans to start what a restore has left stopped; empty if there is nothing to start. */
    static Optional<RestoreRun> start(
            Jangada jangada, RestoreFolder done, ApplyOptions options, RepositoryAccessOptions repository) {
        SourceName.Live target =
                target(jangada, Plan.open(done.plan()).header(), cluster(jangada, done, options.cluster()));
        Cluster cluster = repository.cluster(jangada);
        return PlannedRestore.start(
                        cluster.sources(),
                        restores(jangada),
                        done,
                        target,
                        restores(jangada).create(),
                        options.force)
                .map(planned -> new RestoreRun(
                        jangada,
                        cluster,
                        planned,
                        GapSummary.lines(jangada.terminal(), planned.gaps()),
                        FollowUpCommand.of(jangada, repository)));
    }

    /** Checks whether the workloads and PVCs of an earlier restore work now. */
    static ReadinessResult readiness(Jangada jangada, RestoreReport report, Optional<SourceName.Live> to) {
        return ReadinessResult.of(
                report,
                () -> jangada.globals()
                        .cluster()
                        .sources()
                        .openLive(target(jangada, report.plan().header(), to)));
    }

    /** Plans to rebind the PersistentVolumes of a cluster to their claims. */
    static RestoreRun rebind(Jangada jangada, SourceName.Live cluster) {
        PlannedRestore planned =
                PlannedRestore.rebind(jangada.globals().cluster().sources(), restores(jangada), cluster);
        return new RestoreRun(
                jangada,
                jangada.globals().cluster(),
                planned,
                GapSummary.lines(jangada.terminal(), planned.gaps()),
                FollowUpCommand.withoutRepository(jangada));
    }

    private static SourceName.Live target(Jangada jangada, PlanHeader header, Optional<SourceName.Live> to) {
        if (header.target().server().isEmpty()) {
            throw PlannedRestore.plannedOnly(header);
        }
        return named(jangada, to)
                .orElseGet(() -> new SourceName.Live(header.target().context()));
    }

    /** What the restore does. */
    Plan plan() {
        return restore.plan();
    }

    /** Where it keeps its files. */
    RestoreFolder folder() {
        return restore.folder();
    }

    /** Whether the cluster is restored from itself: its volumes are rebound, or a restore is undone. */
    boolean isOfItself() {
        return restore.isOfItself();
    }

    /**
     * Shows the plan and how to apply it. It is kept only if it can be applied from here.
     *
     * @param file the file in which the user wants the plan, if any
     * @return the exit code
     */
    int showPlan(RestoreOutput.Options options, Optional<Path> file) throws IOException {
        int code = show(options);
        boolean writes = plan().header().writes() > 0;
        boolean keeps = writes
                && file.isEmpty()
                && restore.target().as(LiveSource.class).isPresent();
        if (!keeps) {
            restore.discard();
        }
        if (writes && (keeps || file.isPresent()) && !jangada.terminal().isQuiet()) {
            jangada.terminal().flush();
            jangada.terminal()
                    .note(
                            file.isEmpty()
                                    ? RestoreCommandMessage.RESTORE_APPLY_WITH_ID
                                    : RestoreCommandMessage.RESTORE_APPLY_WITH_FILE,
                            followUp.with(file.map(Path::toString).orElse(folder().id())));
        }
        return code;
    }

    /**
     * Shows the plan of a dry run, and removes it again.
     *
     * @return the exit code
     */
    int preview(RestoreOutput.Options options) throws IOException {
        try {
            int code = show(options);
            jangada.terminal().flush();
            jangada.terminal().hint(CommandMessage.DRY_RUN);
            return code;
        } finally {
            restore.discard();
        }
    }

    /** Shows the plan, and returns the exit code. */
    int show(RestoreOutput.Options options) throws IOException {
        boolean writes = plan().header().writes() > 0;
        try (RestoreOutput output = options.open(jangada, followUp)) {
            output.plan(this);
            if (!writes) {
                output.nothingToDo(plan().header());
            }
        }
        // Some objects of a plan may be impossible to restore; if all are, there is no plan.
        boolean done = writes ? plan().header().incomplete().isEmpty() : restore.isWhole();
        return (done ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    /**
     * Shows the plan, asks, applies it and reports.
     *
     * @param rehearsal whether the restore only proves that the backup can be restored
     * @return the exit code
     */
    int apply(ApplyOptions options, boolean rehearsal) throws IOException {
        try (RestoreOutput output = options.output.open(jangada, followUp(options, rehearsal))) {
            ApplyRestore apply;
            try {
                apply = ApplyRestore.of(cluster, restore, rehearsal).force(options.force);
            } catch (Problem refused) {
                restore.discard();
                throw refused;
            }
            output.plan(this);
            PlanHeader header = plan().header();
            if (header.writes() == 0) {
                output.nothingToDo(header);
                if (!restore.isWhole()) {
                    restore.discard();
                    return ExitCode.INCOMPLETE.code();
                }
                apply.endWithoutWrites();
                return ExitCode.DONE.code();
            }
            options.confirm(jangada, plan(), followUp(options, rehearsal).resume(folder().id()));
            return execute(options, output, apply, rehearsal);
        }
    }

    /** Continues a restore that was begun, and reports. It asks again only if it would replace data that is newer than the last answer. */
    int resume(ApplyOptions options, boolean rehearsal) throws IOException {
        try (RestoreOutput output = options.output.open(jangada, followUp(options, rehearsal))) {
            ApplyRestore apply = ApplyRestore.of(cluster, restore, rehearsal).force(options.force);
            String resume = followUp(options, rehearsal).resume(folder().id());
            Optional<Problem> outdated = apply.checkResume(resume);
            if (outdated.isPresent() && !jangada.globals().yes()) {
                output.plan(this);
                jangada.terminal().flush();
                jangada.terminal().warn(outdated.get());
                options.confirm(jangada, plan(), resume);
            }
            return execute(options, output, apply, rehearsal);
        }
    }

    private FollowUpCommand followUp(ApplyOptions options, boolean rehearsal) {
        return followUp.resumingWith(Stream.concat(
                        Stream.of("--rehearsal").filter(_ -> rehearsal),
                        ApplyOptions.longerWait(options.waitForVolumes))
                .toList());
    }

    private int execute(ApplyOptions options, RestoreOutput output, ApplyRestore apply, boolean rehearsal) {
        String resume = followUp(options, rehearsal).resume(folder().id());
        Terminal terminal = jangada.terminal();
        ApplyRestore.Result result;
        long objects;
        try (Progress progress = output.progress()) {
            progress.expect(plan().header().writes() - doneBefore());
            progress.stage(terminal.text(RestoreCommandMessage.RESTORE_SAVING));
            result = apply.run(resume, options.waitForVolumes, new RestoreProgressLine(terminal, progress));
            objects = progress.objects();
        } catch (CancellationException | Problem e) {
            if (!Interruption.caused(e)) {
                throw e;
            }
            terminal.note(RestoreCommandMessage.RESTORE_INTERRUPTED, resume);
            return ExitCode.INTERRUPTED.code();
        }
        if (result.stopped().isPresent()) {
            int code = FailureReport.print(
                    terminal, result.stopped().get(), jangada.globals().verbose());
            if (result.report().began().isPresent() && !result.report().complete()) {
                terminal.note(RestoreCommandMessage.RESTORE_STOPPED, resume);
            }
            printAuditRecord(result, true);
            return code;
        }
        // The record is the purpose of a test restore, and routine after any other that has finished.
        printAuditRecord(result, rehearsal || terminal.isVerbose());
        ReadinessResult readiness = apply.awaitReadiness(
                options.waitForPods, () -> terminal.hint(RestoreCommandMessage.RESTORE_AWAITING_PODS));
        output.report(result.report(), Optional.of(new RestoreOutput.Effort(objects, result.took())), readiness);
        terminal.flush();
        boolean done = result.report().complete() && (!options.waitForPods.isPositive() || readiness.isReady());
        return (done ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }

    private void printAuditRecord(ApplyRestore.Result result, boolean mentionsSuccess) {
        if (result.isRecorded() && mentionsSuccess) {
            jangada.terminal()
                    .hint(RestoreCommandMessage.RESTORE_EVIDENCE_KEPT, followUp.with("jangada", "backup", "evidence"));
        }
        result.notRecorded()
                .ifPresent(
                        problem -> jangada.terminal().note(RestoreCommandMessage.RESTORE_EVIDENCE_NOT_KEPT, problem));
    }

    /** How many objects earlier executions of this restore have dealt with. */
    private long doneBefore() {
        RestoreReport before = RestoreReport.of(folder());
        return Stream.of(Outcome.values())
                .filter(outcome -> outcome != Outcome.FAILED)
                .mapToLong(before::count)
                .sum();
    }

    @Override
    public void close() {
        restore.close();
    }
}
