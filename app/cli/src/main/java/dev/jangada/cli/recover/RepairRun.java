package dev.jangada.cli.recover;

import dev.jangada.cli.access.HostAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.procedure.RepairPlan;
import dev.jangada.repair.procedure.RepairReport;
import java.util.List;
import java.util.Optional;

/** Runs or aborts a repair on the terminal: the confirmation, the progress, the report, and the next command if it stops. */
public final class RepairRun {

    private final ProcedureDialog dialog;
    private final Recover recover;

    /**
     * How a run has ended.
     *
     * @param report empty if a step has failed
     */
    record Outcome(int exitCode, Optional<RepairReport> report) {}

    RepairRun(ProcedureDialog dialog, Recover recover) {
        this.dialog = dialog;
        this.recover = recover;
    }

    /**
     * Shows a plan of {@link Recover#planMaintenance}, asks for confirmation, and runs it.
     *
     * @return the exit code
     */
    public static int maintain(Jangada jangada, Recover recover, HostAccessOptions access, RepairPlan plan) {
        int code = show(jangada.terminal(), plan);
        return plan.isExecutable()
                ? new RepairRun(new ProcedureDialog(jangada, access, List.of()), recover)
                        .start(plan)
                        .exitCode()
                : code;
    }

    /**
     * Only shows a plan.
     *
     * @return the exit code
     */
    public static int show(Terminal terminal, RepairPlan plan) {
        new PlanText(terminal).print(plan);
        return (plan.obstacles().isEmpty() ? ExitCode.DONE : ExitCode.REFUSED).code();
    }

    Outcome start(RepairPlan plan) {
        dialog.confirm(plan, RecoverMessage.TYPE_NAME);
        return run(plan, List.of());
    }

    Outcome run(RepairPlan plan, List<String> lost) {
        Terminal terminal = dialog.terminal();
        RepairReport report;
        try {
            report = recover.run(plan, dialog.progress(plan, /* isUndoing= */ false));
        } catch (RuntimeException failure) {
            int code = dialog.printFailure(failure);
            terminal.note(
                    RecoverMessage.NEXT_RESUME_REPAIR, dialog.command(lost, "resume"), dialog.command(lost, "abort"));
            return new Outcome(code, Optional.empty());
        }
        var text = new RepairReportText(terminal, report);
        text.print(recover.saveReport(report, text.layout().markdown()));
        boolean isDone = report.isSuccess() && report.undone().isEmpty();
        return new Outcome((isDone ? ExitCode.DONE : ExitCode.INCOMPLETE).code(), Optional.of(report));
    }

    int abort(RepairPlan plan, List<String> lost) {
        dialog.confirm(plan, RecoverMessage.TYPE_NAME_TO_ABORT);
        List<LocalizedMessage> notUndone;
        try {
            notUndone = recover.abort(plan, dialog.progress(plan, /* isUndoing= */ true));
        } catch (RuntimeException failure) {
            return dialog.printFailedAbort(failure, plan, lost);
        }
        Terminal terminal = dialog.terminal();
        terminal.say(
                notUndone.isEmpty() ? RecoverMessage.REPAIR_ABORTED : RecoverMessage.REPAIR_ABORTED_PARTLY,
                terminal.text(Procedures.title(plan)));
        notUndone.forEach(change -> terminal.paragraph("* " + terminal.text(change)));
        return ExitCode.DONE.code();
    }
}
