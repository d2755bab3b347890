package dev.jangada.cli.restore;

import dev.jangada.cli.terminal.Colour;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.DataResult;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.store.Consistency;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/** The volume data of a plan and of a report, as text. */
final class DataText {
    private DataText() {}

    /** Whether an entry belongs in the table. */
    static boolean hasFiles(PlanEntry entry) {
        return entry.data().flatMap(PlannedData::files).isPresent();
    }

    /** Prints the size, age and consistency of each volume's data, and whether it is written. */
    static void printPlan(Terminal terminal, List<PlanEntry> entries, boolean showAll) {
        if (entries.isEmpty()) {
            return;
        }
        var table = new TextTable(5);
        table.row(List.of(
                terminal.text(RestoreCommandMessage.RESTORE_DATA_COLUMNS).split("\\|")));
        List<PlanEntry> listed = entries.stream()
                .sorted(Comparator.comparing(entry -> !entry.writesData()))
                .limit(showAll ? Long.MAX_VALUE : PlanText.MOST_LINES)
                .toList();
        Map<Instant, Long> pausedAt = entries.stream()
                .map(DataText::files)
                .filter(files -> files.consistency().equals(Consistency.PAUSED.code()))
                .collect(Collectors.groupingBy(StoredData::time, Collectors.counting()));
        for (PlanEntry entry : listed) {
            PlannedData data = entry.data().orElseThrow();
            StoredData files = data.files().orElseThrow();
            String consistency = pausedAt.getOrDefault(files.time(), 0L) > 1
                    ? terminal.text(RestoreCommandMessage.RESTORE_DATA_TOGETHER, files.consistency())
                    : files.consistency();
            if (files.replay().isPresent()) {
                consistency = terminal.text(RestoreCommandMessage.RESTORE_DATA_WITH_WAL, files.consistency());
            }
            table.row(List.of(
                    Terminal.printable(entry.target().path()),
                    terminal.size(files.bytes()),
                    TimeFormat.ago(terminal, Duration.between(files.time(), Instant.now())),
                    Terminal.printable(
                            files.withHooks()
                                    ? terminal.text(RestoreCommandMessage.RESTORE_DATA_WITH_HOOKS, consistency)
                                    : consistency),
                    terminal.text(
                            switch (data.use()) {
                                case IF_LOST -> RestoreCommandMessage.RESTORE_DATA_IF_LOST;
                                case NEW_VOLUME, REPLACE, RESERVE, PREPARE, MOVE ->
                                    RestoreCommandMessage.RESTORE_DATA_NEW_VOLUME;
                                case IF_EMPTY -> RestoreCommandMessage.RESTORE_DATA_IF_EMPTY;
                                case OVERWRITE ->
                                    data.paths().isEmpty()
                                            ? RestoreCommandMessage.RESTORE_DATA_OVERWRITE
                                            : RestoreCommandMessage.RESTORE_DATA_PATHS;
                                case PUT_BACK -> RestoreCommandMessage.RESTORE_DATA_PUT_BACK;
                                case TAKE_BACK -> RestoreCommandMessage.RESTORE_DATA_TAKE_BACK;
                                case KEPT, PREVIOUS_VOLUME -> RestoreCommandMessage.RESTORE_DATA_KEPT;
                            })));
        }
        terminal.line("");
        terminal.print(table);
        if (listed.size() < entries.size()) {
            terminal.say(RestoreCommandMessage.RESTORE_AND_MORE, entries.size() - listed.size());
        }
        if (listed.stream().anyMatch(entry -> files(entry).consistency().equals(Consistency.UNCHANGED.code()))) {
            terminal.paragraph(terminal.text(Consistency.unchangedNote()));
        }
        if (entries.stream()
                .anyMatch(entry -> entry.writesData()
                        && !entry.data().orElseThrow().needsNoStop()
                        && files(entry).consistency().equals("live"))) {
            terminal.paragraph(Colour.YELLOW, terminal.text(RestoreCommandMessage.RESTORE_DATA_LIVE));
        }
    }

    /** Prints the notes about database dumps, with each command on a line of its own, so that it can be pasted. */
    static void printDumps(Terminal terminal, List<Reason> notes) {
        notes.stream().filter(note -> note.message().isAboutDump()).forEach(note -> {
            terminal.paragraph(terminal.text(note.message(), note.arguments().getFirst(), "")
                    .strip());
            terminal.line("  " + note.arguments().getLast());
        });
    }

    /** Only names the dumps. The report has their commands, when the databases can run. */
    static void nameDumps(Terminal terminal, List<Reason> notes) {
        List<String> names = notes.stream()
                .filter(note -> note.message().isAboutDump())
                .map(note -> String.valueOf(note.arguments().getFirst()))
                .distinct()
                .toList();
        if (!names.isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_DUMPS, String.join(", ", names));
        }
    }

    private static StoredData files(PlanEntry entry) {
        return entry.data().flatMap(PlannedData::files).orElseThrow();
    }

    /**
     * Prints how much data was restored, and what waits for data that was not.
     *
     * @param undo the arguments of {@code jangada restore undo}
     */
    static void printReport(Terminal terminal, RestoreReport report, String undo) {
        DataResult result = DataResult.of(report);
        if (result.volumes() > 0) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_RESTORED, result.volumes());
        }
        if (!result.filled().isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_FILLED, String.join(", ", result.filled()));
        }
        if (!result.replaced().isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_REPLACED, String.join(", ", result.replaced()));
        }
        if (!result.kept().isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_NOT_EMPTY, String.join(", ", result.kept()));
        }
        var replaces = new AtomicBoolean();
        if (report.plan().header().overwritesData()) {
            report.plan()
                    .entries((entry, _) ->
                            replaces.compareAndSet(false, entry.replacement().isPresent()));
        }
        if (result.waiting() > 0 && replaces.get()) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_STAY_STOPPED, undo);
        } else if (result.waiting() > 0) {
            terminal.say(
                    report.plan().header().overwritesData()
                            ? RestoreCommandMessage.RESTORE_DATA_INCOMPLETE
                            : RestoreCommandMessage.RESTORE_DATA_WAITING,
                    undo);
        } else if (result.volumes() == 0
                && report.plan().header().overwritesData()
                && ConsequenceSummary.of(report.plan(), 1).groups().stream()
                        .noneMatch(group -> group.type().changesFilesInUse())
                && !report.failures().isEmpty()
                && report.failures().stream().noneMatch(RestoreReport.Failure::isTakenOver)) {
            terminal.say(RestoreCommandMessage.RESTORE_DATA_UNTOUCHED);
        }
    }
}
