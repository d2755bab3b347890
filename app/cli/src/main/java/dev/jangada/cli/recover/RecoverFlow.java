package dev.jangada.cli.recover;

import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.status.DiagnosisText;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.hosts.HostScript;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.UnfinishedProcedure;
import dev.jangada.operations.recover.Proposal;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.RecoverRequest;
import dev.jangada.problem.ExitCode;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.repair.procedure.RepairPlan;
import java.util.List;
import java.util.Optional;

/** Leads from a diagnosis to a repair or a recovery, and from a repair to what the next diagnosis finds. */
record RecoverFlow(ProcedureDialog dialog, Recover recover) {

    RecoverFlow(Jangada jangada, Recover recover, HostAccessOptions access, BackupOptions backups) {
        this(new ProcedureDialog(jangada, access, backups.arguments()), recover);
    }

    int start(RecoverRequest request) {
        Proposal proposal = recover.propose(request, new PlanningProgress(dialog.terminal()));
        new PlanText(dialog.terminal()).print(proposal, recover);
        if (!proposal.isExecutable()) {
            boolean isDone = proposal.recovery().stream()
                    .flatMap(plan -> plan.warnings().stream())
                    .noneMatch(ProcedureWarning::isUndone);
            return (proposal.isRefused() ? ExitCode.REFUSED : isDone ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
        }
        return run(proposal, request);
    }

    /** Shows what {@link #start} would do, and returns the exit code. */
    int preview(RecoverRequest request) {
        Proposal proposal = recover.preview(request, new PlanningProgress(dialog.terminal()));
        new PlanText(dialog.terminal()).print(proposal, recover);
        return (proposal.isRefused() ? ExitCode.REFUSED : ExitCode.DONE).code();
    }

    int resume(List<String> lost, boolean restoresVolumes) {
        ProcedurePlan plan = takeOver(lost);
        if (plan instanceof RepairPlan repair) {
            return goOn(
                    repairs().run(repair, lost),
                    new RecoverRequest(Optional.empty(), lost, false, Optional.empty(), true, false));
        }
        var recovery = (RecoveryPlan) plan;
        return recoveries().run(restoresVolumes ? recovery : recovery.withoutVolumes(), lost);
    }

    int abort(List<String> lost) {
        ProcedurePlan plan = takeOver(lost);
        return plan instanceof RepairPlan repair
                ? repairs().abort(repair, lost)
                : recoveries().abort((RecoveryPlan) plan, lost);
    }

    RecoveryRun recoveries() {
        return new RecoveryRun(dialog, recover);
    }

    private RepairRun repairs() {
        return new RepairRun(dialog, recover);
    }

    private int run(Proposal proposal, RecoverRequest request) {
        return proposal.repair().isPresent()
                ? goOn(repairs().start(proposal.repair().get()), request)
                : recoveries().start(proposal.recovery().orElseThrow());
    }

    /** Continues with a cause that the repair has uncovered. The user has confirmed no plan that replaces the data of the cluster. */
    private int goOn(RepairRun.Outcome outcome, RecoverRequest request) {
        Terminal terminal = dialog.terminal();
        var progress = new PlanningProgress(terminal, diagnosis -> {
            terminal.line("");
            new DiagnosisText(terminal).print(diagnosis);
        });
        Optional<Proposal> next = outcome.report().flatMap(report -> recover.after(report, request, progress));
        if (next.isEmpty()) {
            return outcome.exitCode();
        }
        new PlanText(terminal).print(next.get(), recover);
        if (!next.get().isExecutable()) {
            return next.get().isRefused() ? ExitCode.INCOMPLETE.code() : outcome.exitCode();
        }
        if (next.get().recovery().filter(RecoveryPlan::isNewCluster).isPresent()) {
            terminal.say(RecoverMessage.NEXT_REPLACE_DATA, dialog.command(request.gone(), "run"));
            return ExitCode.INCOMPLETE.code();
        }
        int code = run(next.get(), request);
        boolean hasLeftSome = !outcome.report().orElseThrow().undone().isEmpty();
        return code == ExitCode.DONE.code() && hasLeftSome ? ExitCode.INCOMPLETE.code() : code;
    }

    /** The rest of the unfinished procedure. If another workstation holds it, the user must confirm. */
    private ProcedurePlan takeOver(List<String> lost) {
        UnfinishedProcedure<ProcedurePlan> found = recover.unfinished();
        found.holder()
                .filter(holder -> !holder.equals(HostScript.WHO))
                .ifPresent(holder -> Confirmation.requireWord(
                        dialog.jangada(),
                        holder,
                        RecoverMessage.TYPE_HOLDER,
                        found.plan().id()));
        return recover.resume(found, lost);
    }
}
