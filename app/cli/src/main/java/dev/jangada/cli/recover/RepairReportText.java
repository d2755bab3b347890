package dev.jangada.cli.recover;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.recover.procedure.Procedures;
import dev.jangada.recovery.plan.ProcedureWarning;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.proof.ProofMessage;
import dev.jangada.repair.procedure.RepairReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the report of a repair says. */
record RepairReportText(Terminal terminal, RepairReport report) {

    /** The report with all checks, for the file. */
    ReportLayout layout() {
        return layout(ReportLayout.checks(terminal, report.checks()));
    }

    /**
     * Prints the report. Without {@code -v}, checks that have passed are only counted, and so are all if a remaining cause explains the others.
     *
     * @param file where the whole report is stored
     */
    void print(Path file) {
        if (terminal.isVerbose()) {
            layout().print();
            return;
        }
        List<Check> others =
                report.checks().stream().filter(check -> !check.isOk()).toList();
        var lines =
                new ArrayList<>(ReportLayout.checks(terminal, report.remaining().isEmpty() ? others : List.of()));
        int all = report.checks().size();
        lines.add("* " + terminal.text(RecoverMessage.CHECKS_PASSED, all - others.size(), all, file));
        report.checks().stream()
                .map(Check::text)
                .filter(text -> text.message() == ProofMessage.KUBECONFIG_INSTEAD)
                .forEach(text -> lines.addAll(List.of("", terminal.text(text))));
        layout(lines).print();
    }

    private ReportLayout layout(List<String> checks) {
        return new ReportLayout(
                terminal,
                report.plan(),
                terminal.text(verdict(), terminal.text(Procedures.title(report.plan())), report.whole()),
                report.steps(),
                List.of(
                        report.remaining().stream()
                                .map(cause -> "* "
                                        + terminal.text(RecoverMessage.REPORT_REMAINS, terminal.text(cause.headline())))
                                .toList(),
                        checks,
                        ReportLayout.undone(terminal, report.undone()),
                        report.notes().stream()
                                .filter(note -> !ProcedureWarning.isUndone(note))
                                .flatMap(note -> terminal.text(note).lines())
                                .toList(),
                        oldFiles()));
    }

    private RecoverMessage verdict() {
        if (!report.isSuccess() || !report.undone().isEmpty()) {
            return RecoverMessage.REPAIR_NEEDS_ATTENTION;
        }
        return report.checks().stream().allMatch(Check::isOk)
                ? RecoverMessage.REPAIR_WORKS
                : RecoverMessage.REPAIR_WORKS_AS_CHECKED;
    }

    /** The directory has the same path on all hosts. */
    private List<String> oldFiles() {
        return report.oldFiles().values().stream()
                .distinct()
                .map(directory -> terminal.text(
                        RecoverMessage.REPORT_OLD_FILES,
                        String.join(", ", report.oldFiles().keySet()),
                        directory))
                .toList();
    }
}
