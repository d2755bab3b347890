package dev.jangada.recovery.step;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureRunner;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.MemberConnection;
import dev.jangada.recovery.plan.PlanJson;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.proof.Evidence;
import dev.jangada.recovery.proof.Waiting;
import dev.jangada.recovery.source.SourceFiles;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Starts, resumes, aborts or rehearses the plan of a recovery, with a {@link ProcedureRunner}. */
public final class Recovery {

    private final StepContext context;
    private final ProcedureRunner runner;

    /**
     * Prepares a recovery; nothing is changed yet.
     *
     * @param folder the folder of this recovery on the workstation
     * @param hosts the connected hosts, all of those in the plan
     * @param sources copies the data that the user has chosen
     * @param kubeconfigs the user's kubeconfigs, which are tried at the end
     */
    public Recovery(
            RecoveryPlan plan,
            JournalFolder folder,
            HostConnections hosts,
            SourceFiles sources,
            Supplier<List<KubeconfigContext>> kubeconfigs,
            ProcedureListener listener) {
        this.context = new StepContext(
                plan,
                hosts,
                folder.path(),
                sources,
                new PlannedPki(() -> plan.source().map(sources::pki).orElse(ClusterPki.NONE)),
                new Evidence(),
                new Waiting(listener::waits),
                kubeconfigs);
        this.runner = new ProcedureRunner(context, hosts, folder, listener);
    }

    /** Reads a stored plan, as a {@link ProcedurePlan.Reader}. */
    public static RecoveryPlan readPlan(JsonNode document, String origin) {
        return PlanJson.read(document, origin, StepType::of);
    }

    /**
     * Runs all steps that are not done.
     *
     * @throws Problem with the step that failed
     */
    public RecoveryReport run() {
        return runner.run(() -> RecoveryReport.of(context, runner.folder()));
    }

    /**
     * Returns every host to its state before the recovery.
     *
     * @throws Problem with the step that failed; the abort can be repeated
     */
    public AbortReport abort() {
        List<RestoreVolumes> volumes = context.plan().hostsOf(StepType.RESTORE_VOLUMES).stream()
                .map(host -> new RestoreVolumes(context, host))
                .toList();
        runner.requireHosts();
        if (!volumes.isEmpty() && runner.hasCommitted()) {
            volumes.forEach(RestoreVolumes::markAsUsed);
        }
        return runner.abort(() -> {
            Map<String, List<String>> kept = context.leftovers();
            volumes.forEach(step -> step.writtenDirectories()
                    .forEach(directory -> kept.computeIfAbsent(step.host(), _ -> new ArrayList<>())
                            .add(directory)));
            return new AbortReport(kept, context.deleteCopies(true), AbortReport.removedMembers(context));
        });
    }

    /**
     * Fetches the source and writes the new data directories on the workstation, without changing any host.
     *
     * @return how the new cluster would begin
     */
    public DataStart rehearse() {
        new FetchSource(context).run();
        new WriteData(context).run();
        return WriteData.start(context);
    }

    /**
     * How many revisions the new cluster has written, which an abort would lose.
     *
     * @return 0 if there are none, or no member answers
     * @throws Problem if a host cannot be reached
     */
    public long writes() {
        runner.requireHosts();
        if (!context.plan().isNewCluster() || !runner.hasCommitted()) {
            return 0;
        }
        for (PlannedMember member : context.plan().members()) {
            try (MemberConnection connection = context.connect(member)) {
                long now = connection
                        .client()
                        .status(connection.endpoint())
                        .header()
                        .revision();
                return Math.max(0, now - context.data(member.host()).start().revision());
            } catch (Problem _) {
                // The next member may answer.
            }
        }
        return 0;
    }

    /** Whether a failure of {@link #run} is in the chosen data, so that resuming would fail again. */
    public static boolean needsOtherData(Problem failure) {
        return Set.<Message>of(StepMessage.SURVIVOR_GONE, StepMessage.SOURCE_DAMAGED, StepMessage.HOST_DATA_DAMAGED)
                .contains(failure.message());
    }
}
