package dev.jangada.operations.recover;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.PlanOwnership;
import dev.jangada.hosts.procedure.PlanTarget;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.UnfinishedProcedure;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.recover.procedure.ProcedureFinder;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.status.Diagnose;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.AbortReport;
import dev.jangada.recovery.step.DataStart;
import dev.jangada.recovery.step.LostHosts;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.RecoveryReport;
import dev.jangada.recovery.volumes.RecoveredData;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.procedure.RepairAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairKind;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairProcedure;
import dev.jangada.repair.procedure.RepairReport;
import dev.jangada.repair.procedure.RepairSequence;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;

/**
 * Diagnoses a cluster, and plans, runs, resumes and aborts its repairs and recoveries, over one connection to each host. Plans that were
 * neither saved nor run are deleted on {@link #close}. Not thread-safe.
 */
public final class Recover implements AutoCloseable {

    /** The ID of a plan that is only shown. */
    static final String PREVIEW_ID = "ID";

    private final Instant started = Instant.now();
    private final Cluster cluster;
    private final RecoverySources sources;
    private final RecoveryHosts connected;
    private final HostConnections hosts;
    private final PlanFolders folders;
    private final Diagnose diagnoser;
    private final RepairAccess access;
    private final Proposer proposer;
    private final RepairSequence sequence = new RepairSequence();

    /**
     * Connects to all hosts with etcd or a control plane. If all logins time out, they are tried once more, with a longer timeout.
     *
     * @throws Problem if the cluster has no hosts with etcd, or if {@link OwnRecovery#isNeeded}
     */
    public Recover(Cluster cluster) {
        this.cluster = cluster;
        this.sources = new RecoverySources(cluster);
        this.folders = new PlanFolders(Procedures.store(cluster));
        this.connected = RecoveryHosts.connect(cluster);
        this.hosts = connected.connections();
        this.diagnoser = new Diagnose(cluster);
        this.access = new ClusterRepairAccess(cluster, hosts, diagnoser, connected.inventory());
        this.proposer = new Proposer(cluster, connected, sources, access);
        try {
            RecoveryScope.requireNoRancher(hosts);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /**
     * The progress of the running or newest procedure of a cluster, whichever workstation runs it.
     *
     * @throws Problem if there is none
     */
    public static ProcedureProgress<ProcedurePlan> status(Cluster cluster) {
        return new ProcedureFinder(cluster)
                .find()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RecoveryMessage.NO_RECOVERY));
    }

    /** The connected hosts. */
    public HostConnections hosts() {
        return hosts;
    }

    /** Whether the hosts come from a Kubespray inventory. */
    public boolean hasInventory() {
        return connected.inventory().isPresent();
    }

    /** Whether the settings were restored from a backup, so that backups stay off until the next setup. */
    public boolean awaitsSetup() {
        return AwaitedCluster.isAwaited(cluster);
    }

    /** Like {@link #propose}, with a plan that is only shown. */
    public Proposal preview(RecoverRequest request, PlanningListener listener) {
        return proposer.propose(request, PREVIEW_ID, listener);
    }

    /** Diagnoses the cluster, and plans the least invasive way to make it work. The plan may have obstacles. */
    public Proposal propose(RecoverRequest request, PlanningListener listener) {
        return bound(proposer.propose(request, folders.newDraft(), listener));
    }

    /**
     * What the diagnosis after a repair proposes.
     *
     * @return empty if nothing is left, or the procedure was maintenance; without a plan if a cause has outlasted its repair
     */
    public Optional<Proposal> after(RepairReport report, RecoverRequest request, PlanningListener listener) {
        return switch (sequence.after(report)) {
            case END -> Optional.empty();
            case STUCK -> {
                listener.diagnosed(report.diagnosis());
                yield Optional.of(new Proposal(Optional.of(report.diagnosis()), Optional.empty(), Optional.empty()));
            }
            case PLAN_AGAIN ->
                Optional.of(bound(proposer.propose(report.diagnosis(), request, folders.newDraft(), listener)));
        };
    }

    /**
     * Diagnoses the cluster, and makes the plan of a maintenance procedure for {@link #run(RepairPlan, ProcedureListener)}.
     *
     * @param planner adds the steps, or obstacles
     * @throws Problem if another procedure has not finished
     */
    public RepairPlan planMaintenance(RepairKind kind, BiConsumer<Diagnosis, RepairDraft> planner) {
        return planMaintenance((diagnosis, draft) -> {
            planner.accept(diagnosis, draft);
            return kind;
        });
    }

    /** The same, with a planner that returns the kind: {@link RepairKind#REPAIR} if the cluster turns out not to work. */
    public RepairPlan planMaintenance(BiFunction<Diagnosis, RepairDraft, RepairKind> planner) {
        connected.locks().stream().findFirst().ifPresent(other -> {
            throw new Problem(
                    ExitCode.REFUSED,
                    RecoveryMessage.UNFINISHED,
                    Procedures.title(other.plan()),
                    other.holder().orElseThrow());
        });
        var draft = new RepairDraft(access);
        RepairKind kind = planner.apply(access.diagnose(), draft);
        return bound(draft.toPlan(folders.newDraft(), kind, List.of()));
    }

    /** Surveys the hosts, and plans a recovery without a diagnosis. The plan may have obstacles. */
    public RecoveryPlan plan(RecoverRequest request, PlanningListener listener) {
        return bound(proposer.planRecovery(request, folders.newDraft(), listener));
    }

    /** Records in executable plans which cluster they are for. */
    private Proposal bound(Proposal proposal) {
        return new Proposal(
                proposal.diagnosis(),
                proposal.repair().map(this::bound),
                proposal.recovery().map(this::bound));
    }

    private RepairPlan bound(RepairPlan plan) {
        return plan.isExecutable() ? plan.withTarget(identify(plan)) : plan;
    }

    private RecoveryPlan bound(RecoveryPlan plan) {
        return plan.isExecutable() ? plan.withTarget(identify(plan)) : plan;
    }

    private PlanTarget identify(ProcedurePlan plan) {
        return new PlanOwnership(hosts, configuredName()).identify(plan);
    }

    /**
     * Surveys the hosts, and makes a plan for {@link #rehearse}, by default with the latest backup.
     *
     * @throws Problem if the request names the data of a host
     */
    public RecoveryPlan planRehearsal(RecoverRequest request, PlanningListener listener) {
        String from = request.from().orElse(SourceName.StoredBackup.LATEST.toString());
        if (request.fromHost().isPresent()) {
            throw new Problem(ExitCode.USAGE, RecoveryMessage.REHEARSAL_OF_HOST, from);
        }
        var withSource = new RecoverRequest(
                Optional.of(from),
                request.gone(),
                request.allowsUnsupportedVersion(),
                request.rejoin(),
                request.restoresVolumes(),
                request.isForced());
        return proposer.planRecovery(withSource, folders.newDraft(), listener);
    }

    /** The volumes and dumps of the backup that a new plan restores; empty unless hosts were reinstalled or volumes lost. */
    public Optional<RecoveredData> data(RecoveryPlan plan) {
        return sources.describe(plan);
    }

    /** Keeps a plan that the user has confirmed, so that it can be resumed. */
    public void save(ProcedurePlan plan) {
        var _ = folders.saved(plan);
    }

    /**
     * The procedure of this cluster that has not ended.
     *
     * @throws Problem if there is none
     */
    public UnfinishedProcedure<ProcedurePlan> unfinished() {
        return UnfinishedProcedure.find(folders.store(), hosts, configuredName())
                .orElseThrow(() -> new Problem(ExitCode.USAGE, RecoveryMessage.NOTHING_UNFINISHED));
    }

    /**
     * Takes over an unfinished procedure.
     *
     * @param gone the hosts that were lost after it began
     * @return the rest of its plan, for {@link #run} or {@link #abort}
     * @throws Problem if one of these hosts is unknown or alive
     */
    public ProcedurePlan resume(UnfinishedProcedure<ProcedurePlan> unfinished, List<String> gone) {
        save(unfinished.plan());
        connected.requireKnownOrWorkers(gone);
        if (unfinished.plan() instanceof RepairPlan repair) {
            LostHosts.requireLost(hosts, gone);
            return repair.without(gone);
        }
        return LostHosts.leaveOut((RecoveryPlan) unfinished.plan(), hosts, gone);
    }

    /**
     * Runs all steps of a plan that are not done.
     *
     * @throws Problem with the step that failed; the hosts stay locked until the recovery is resumed or aborted
     */
    public RecoveryReport run(RecoveryPlan plan, ProcedureListener listener) {
        return ProcedureSources.of(cluster, plan).run(recovery(plan, folders.saved(plan), listener)::run);
    }

    /** Like {@link #run(RecoveryPlan, ProcedureListener)}, for a repair. */
    public RepairReport run(RepairPlan plan, ProcedureListener listener) {
        return ProcedureSources.of(cluster, plan)
                .run(new RepairProcedure(plan, access, folders.saved(plan), listener)::run);
    }

    /** Stores a report in the folder of its recovery, as JSON and as the given text. */
    public void saveReport(RecoveryReport report, String markdown) {
        var _ = folders.saveReport(report.plan(), report.toJson(), markdown);
    }

    /** Stores a report in the folder of its repair, as JSON and as the given text, and returns the file with the text. */
    public Path saveReport(RepairReport report, String markdown) {
        return folders.saveReport(report.plan(), report.toJson(), markdown);
    }

    /**
     * Undoes the steps of a repair that have begun.
     *
     * @return what cannot be undone
     * @throws Problem with the step that failed; the abort can be repeated
     */
    public List<LocalizedMessage> abort(RepairPlan plan, ProcedureListener listener) {
        return ProcedureSources.of(cluster, plan)
                .end(new RepairProcedure(plan, access, folders.saved(plan), listener).abort());
    }

    /** How many revisions the new cluster has written, which {@link #abort} would lose. */
    public long writes(RecoveryPlan plan) {
        return recovery(plan, folders.saved(plan), ProcedureListener.NONE).writes();
    }

    /**
     * Returns every host to its state before the recovery.
     *
     * @throws Problem with the step that failed; the abort can be repeated
     */
    public AbortReport abort(RecoveryPlan plan, ProcedureListener listener) {
        return ProcedureSources.of(cluster, plan)
                .end(recovery(plan, folders.saved(plan), listener).abort());
    }

    /**
     * The result of a rehearsal.
     *
     * @param start how the new cluster would begin
     * @param took the time since the hosts were contacted
     */
    public record Rehearsal(DataStart start, Duration took) {}

    /** Writes and checks the new data on the workstation, without changing any host. Only an audit record in the repository is kept. */
    public Rehearsal rehearse(RecoveryPlan plan) {

        DataStart start =
                recovery(plan, folders.draft(plan), ProcedureListener.NONE).rehearse();
        Duration took = Duration.between(started, Instant.now());
        try {
            var _ = sources.snapshots()
                    .note(
                            plan.source().orElseThrow(),
                            backup -> Evidence.of(
                                    Evidence.Kind.REHEARSAL,
                                    backup,
                                    started,
                                    took,
                                    Evidence.Verdict.OK,
                                    cluster.tool(),
                                    Map.of("bytes", start.size(), "revision", start.restoredRevision()),
                                    List.of("data directories of etcd written for " + String.join(", ", plan.hosts())
                                            + "; nothing was changed there")));
        } catch (Problem problem) {
            cluster.notices().warn(RecoveryMessage.NO_EVIDENCE, problem);
        }
        return new Rehearsal(start, took);
    }

    private Recovery recovery(RecoveryPlan plan, JournalFolder folder, ProcedureListener listener) {
        return new Recovery(
                plan,
                folder,
                hosts,
                sources,
                () -> KubeconfigCandidates.of(cluster.api(), connected.inventory()),
                listener);
    }

    /** Plans are bound to the name in the settings, not to the name under which backups are searched. */
    private Optional<String> configuredName() {
        return cluster.settings().cluster().name();
    }

    @Override
    public void close() {
        try (connected;
                sources;
                diagnoser) {
            folders.removeDrafts();
        }
    }
}
