package dev.jangada.cli.evidence;

import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.MonthReport;
import dev.jangada.backup.evidence.RestoreRates;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.problem.Message;
import dev.jangada.volumes.store.MissedInterval;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The audit report of a month, as text or Markdown. */
final class EvidenceReportText {

    private static final int SHORT_ID_LENGTH = 8;

    private final Terminal terminal;
    private final MonthReport report;
    private final Map<EvidenceEntry, List<String>> failures;
    private final boolean markdown;

    /** @param failures the remarks of the events that failed */
    EvidenceReportText(
            Terminal terminal, MonthReport report, Map<EvidenceEntry, List<String>> failures, boolean markdown) {
        this.terminal = terminal;
        this.report = report;
        this.failures = failures;
        this.markdown = markdown;
    }

    /** @param missed empty if no volume has an interval of its own */
    void print(Optional<RestoreRates.Estimate> estimate, Optional<List<MissedInterval>> missed) {
        heading(1, terminal.text(EvidenceCommandMessage.TITLE, report.cluster(), report.month()));
        long verified =
                report.backups().stream().filter(MonthReport.Line::verified).count();
        prose(terminal.text(
                EvidenceCommandMessage.SUMMARY,
                report.backups().size(),
                verified,
                report.count(Kind.RESTORE, true),
                report.count(Kind.REHEARSAL, true),
                report.failures(),
                report.gaps().size(),
                report.count(Kind.DRILL, true)));
        fact(EvidenceCommandMessage.LAST_VERIFIED, report.lastVerified());
        report.lastRestored().ifPresent(_ -> fact(EvidenceCommandMessage.LAST_RESTORED, report.lastRestored()));
        boolean isDrill = report.lastRehearsed()
                .filter(entry -> entry.kind() == Kind.DRILL)
                .isPresent();
        fact(
                isDrill ? EvidenceCommandMessage.LAST_PASSED_DRILL : EvidenceCommandMessage.LAST_REHEARSED,
                report.lastRehearsed());
        estimate.ifPresent(known -> fact(EvidenceCommandMessage.RESTORE_ESTIMATE, terminal.text(known.text())));
        heading(2, terminal.text(EvidenceCommandMessage.BACKUPS));
        table(
                List.of(
                        EvidenceCommandMessage.HEAD_TIME,
                        EvidenceCommandMessage.HEAD_BACKUP,
                        EvidenceCommandMessage.HEAD_STATE,
                        EvidenceCommandMessage.HEAD_VERIFICATION,
                        EvidenceCommandMessage.HEAD_NOTE),
                report.backups().stream().map(this::backup).toList());
        heading(2, terminal.text(EvidenceCommandMessage.EVENTS));
        table(
                List.of(
                        EvidenceCommandMessage.HEAD_TIME,
                        EvidenceCommandMessage.HEAD_WHAT,
                        EvidenceCommandMessage.HEAD_BACKUP,
                        EvidenceCommandMessage.HEAD_RESULT,
                        EvidenceCommandMessage.HEAD_TOOK,
                        EvidenceCommandMessage.HEAD_BY),
                report.events().stream()
                        .filter(entry -> entry.kind() != Kind.DRILL)
                        .map(this::event)
                        .toList());
        failures();
        drills();
        if (!report.workloads().isEmpty()) {
            heading(2, terminal.text(EvidenceCommandMessage.WORKLOADS));
            print(
                    WorkloadRecord.columns().stream().map(terminal::text).toList(),
                    report.workloads().stream()
                            .map(workload -> EvidenceFormat.cells(terminal, workload))
                            .toList());
        }

        report.maxAge().ifPresent(age -> {
            heading(2, terminal.text(EvidenceCommandMessage.GAPS, age.toHours()));
            if (report.gaps().isEmpty()) {
                terminal.say(EvidenceCommandMessage.NO_GAPS);
            }
            report.gaps()
                    .forEach(gap -> terminal.line((markdown ? "- " : "")
                            + terminal.text(
                                    EvidenceCommandMessage.GAP,
                                    TimeFormat.text(gap.from()),
                                    TimeFormat.text(gap.to()),
                                    gap.length().toHours(),
                                    gap.length().toDays())));
        });
        missed.ifPresent(some -> {
            heading(2, terminal.text(EvidenceCommandMessage.MISSED_INTERVALS));
            if (some.isEmpty()) {
                terminal.say(EvidenceCommandMessage.NO_GAPS);
            }
            some.forEach(each -> terminal.line((markdown ? "- " : "")
                    + terminal.text(
                            EvidenceCommandMessage.MISSED_INTERVAL,
                            Terminal.printable(each.volume()),
                            each.every(),
                            TimeFormat.text(each.from()),
                            TimeFormat.text(each.to()))));
        });
    }

    private void failures() {
        if (failures.values().stream().allMatch(List::isEmpty)) {
            return;
        }
        heading(2, terminal.text(EvidenceCommandMessage.FAILURE_DETAILS));
        failures.forEach((entry, remarks) -> {
            if (!remarks.isEmpty()) {
                terminal.line((markdown ? "- " : "") + TimeFormat.text(entry.begun()) + ", "
                        + EvidenceFormat.kind(terminal, entry.kind()));
                remarks.forEach(remark -> terminal.line((markdown ? "  - " : "  ") + Terminal.printable(remark)));
            }
        });
    }

    /** Drills have their own table, with the IDs of their reports. */
    private void drills() {
        List<List<String>> rows = report.events().stream()
                .filter(entry -> entry.kind() == Kind.DRILL)
                .map(drill -> List.of(
                        TimeFormat.text(drill.begun()),
                        brief(drill.about().id()),
                        EvidenceFormat.verdict(terminal, drill),
                        EvidenceFormat.took(terminal, drill.took()),
                        Terminal.printable(drill.by().toString()),
                        drill.id().brief()))
                .toList();
        if (!rows.isEmpty()) {
            heading(2, terminal.text(EvidenceCommandMessage.DRILLS));
            table(
                    List.of(
                            EvidenceCommandMessage.HEAD_TIME,
                            EvidenceCommandMessage.HEAD_BACKUP,
                            EvidenceCommandMessage.HEAD_RESULT,
                            EvidenceCommandMessage.HEAD_TOOK,
                            EvidenceCommandMessage.HEAD_BY,
                            EvidenceCommandMessage.HEAD_REPORT),
                    rows);
        }
    }

    private List<String> backup(MonthReport.Line line) {
        // On a terminal, the time would not fit; the next table has it.
        String verification = line.verification()
                .map(entry -> terminal.text(
                                entry.good() ? EvidenceCommandMessage.VERIFIED : EvidenceCommandMessage.VERIFY_FAILED)
                        + (markdown ? " " + TimeFormat.text(entry.begun()) : ""))
                .orElseGet(() -> terminal.text(EvidenceCommandMessage.NOT_VERIFIED));
        Message complete = line.complete() ? EvidenceCommandMessage.COMPLETE : EvidenceCommandMessage.INCOMPLETE;
        return List.of(
                TimeFormat.text(line.time()),
                brief(line.id()),
                terminal.text(complete),
                verification,
                line.present() ? "" : terminal.text(EvidenceCommandMessage.GONE));
    }

    private List<String> event(EvidenceEntry entry) {
        return List.of(
                TimeFormat.text(entry.begun()),
                EvidenceFormat.kind(terminal, entry.kind()),
                brief(entry.about().id()),
                EvidenceFormat.verdict(terminal, entry),
                EvidenceFormat.took(terminal, entry.took()),
                Terminal.printable(entry.by().toString()));
    }

    private void fact(EvidenceCommandMessage name, Optional<EvidenceEntry> entry) {
        String value = entry.map(found -> terminal.text(
                        EvidenceCommandMessage.AT_TOOK,
                        TimeFormat.text(found.begun()),
                        EvidenceFormat.took(terminal, found.took()),
                        brief(found.about().id())))
                .orElseGet(() -> terminal.text(EvidenceCommandMessage.NEVER));
        fact(name, value);
    }

    private void fact(EvidenceCommandMessage name, String value) {
        prose((markdown ? "- " : "") + terminal.text(name) + ": " + value);
    }

    private void prose(String text) {
        if (markdown) {
            terminal.line(text);
        } else {
            terminal.paragraph(text);
        }
    }

    private void heading(int level, String text) {
        if (level > 1) {
            terminal.line("");
        }
        terminal.line((markdown ? "#".repeat(level) + " " : "") + text);
        if (markdown) {
            terminal.line("");
        }
    }

    private void table(List<EvidenceCommandMessage> names, List<List<String>> rows) {
        if (rows.isEmpty()) {
            terminal.say(EvidenceCommandMessage.NOTHING);
            return;
        }
        print(names.stream().map(terminal::text).toList(), rows);
    }

    private void print(List<String> head, List<List<String>> rows) {
        if (!markdown) {
            var table = new TextTable(head.size());
            table.row(head.stream()
                    .map(name -> name.toUpperCase(terminal.locale()))
                    .toList());
            rows.forEach(table::row);
            terminal.print(table);
            return;
        }
        var lines = new ArrayList<String>();
        lines.add(head.stream().collect(Collectors.joining(" | ", "| ", " |")));
        lines.add("|" + "---|".repeat(head.size()));
        rows.forEach(row -> lines.add(row.stream()
                .map(cell -> " " + cell.replace("|", "\\|") + " ")
                .collect(Collectors.joining("|", "|", "|"))));
        lines.forEach(terminal::line);
    }

    private static String brief(String id) {
        return id.substring(0, Math.min(SHORT_ID_LENGTH, id.length()));
    }
}
