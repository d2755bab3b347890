package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.recover.Recover;
import dev.jangada.operations.recover.RecoverRequest;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.AbortReport;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.RecoveryReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs, tests or aborts a recovery on the terminal: the confirmation, the progress, the report, and the next command if it stops. */
record RecoveryRun(ProcedureDialog dialog, Recover recover) {

    int start(RecoveryPlan plan) {
        dialog.confirm(plan, RecoverMessage.TYPE_NAME);
        recover.save(plan);
        return run(plan, List.of());
    }

    int rehearse(RecoverRequest request) {
        RecoveryPlan plan = recover.planRehearsal(request, new PlanningProgress(terminal()));
        new PlanText(terminal()).print(plan, recover);
        if (!plan.isExecutable()) {
            return ExitCode.REFUSED.code();
        }
        Recover.Rehearsal result = recover.rehearse(plan);
        terminal()
                .say(
                        RecoverMessage.REHEARSED,
                        plan.members().size(),
                        terminal().size(result.start().size()),
                        Long.toString(result.start().restoredRevision()),
                        result.took());
        return ExitCode.DONE.code();
    }

    int abort(RecoveryPlan plan, List<String> lost) {
        long writes = recover.writes(plan);
        if (writes > 0) {
            dialog.confirm(plan, RecoverMessage.TYPE_NAME_TO_LOSE, writes);
        } else {
            dialog.confirm(plan, RecoverMessage.TYPE_NAME_TO_ABORT);
        }
        Terminal terminal = terminal();
        AbortReport report;
        try {
            report = recover.abort(plan, dialog.progress(plan, /* isUndoing= */ true));
        } catch (RuntimeException failure) {
            return dialog.printFailedAbort(failure, plan, lost);
        }
        terminal.say(report.notUndone().isEmpty() ? RecoverMessage.ABORTED : RecoverMessage.ABORTED_PARTLY);
        report.notUndone().forEach(change -> terminal.paragraph("* " + terminal.text(change)));
        if (!report.kept().isEmpty()) {
            terminal.say(RecoverMessage.ABORTED_LEFTOVERS);
            ReportText.places(report.kept()).forEach(terminal::line);
        }
        report.localCopy()
                .ifPresent(copy ->
                        terminal.say(RecoverMessage.LOCAL_COPY, plan.survivor().orElseThrow(), copy));
        return ExitCode.DONE.code();
    }

    int run(RecoveryPlan plan, List<String> lost) {
        Terminal terminal = terminal();
        RecoveryReport report;
        try {
            report = recover.run(plan, dialog.progress(plan, /* isUndoing= */ false));
        } catch (RuntimeException failure) {
            int code = dialog.printFailure(failure);
            if (failure instanceof Problem problem && Recovery.needsOtherData(problem)) {
                terminal.note(RecoverMessage.NEXT_OTHER_DATA, dialog.command(lost, "abort"), otherData(plan));
            } else {
                terminal.note(
                        RecoverMessage.NEXT_RESUME,
                        String.join(", ", plan.hosts()),
                        dialog.command(lost, "resume"),
                        dialog.command(lost, "abort"));
            }
            return code;
        }
        ReportLayout layout = new ReportText(terminal, report, recover, dialog::forSameHosts).layout();
        recover.saveReport(report, layout.markdown());
        layout.print();
        if (recover.awaitsSetup()) {
            terminal.line("");
            terminal.say(
                    RecoverMessage.NEXT_SETUP,
                    "jangada " + dialog.jangada().globals().followUp("setup"));
        }
        return (report.hasFailedChecks() || !report.undone().isEmpty() ? ExitCode.INCOMPLETE : ExitCode.DONE).code();
    }

    /** One command for each other source of data, each on its own line. */
    private String otherData(RecoveryPlan plan) {
        Stream<String> hosts = plan.members().stream()
                .map(PlannedMember::host)
                .filter(host -> plan.source().isEmpty() && !plan.survivor().equals(Optional.of(host)))
                .map(host -> "host:" + host);
        return Stream.concat(hosts, Stream.of(plan.source().isEmpty() ? "backup:latest" : "backup:ID"))
                .map(source -> "    " + dialog.command(plan.gone(), "run", "--from", source))
                .collect(Collectors.joining("\n"));
    }

    private Terminal terminal() {
        return dialog.terminal();
    }
}
