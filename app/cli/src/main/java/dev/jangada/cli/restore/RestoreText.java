package dev.jangada.cli.restore;

import dev.jangada.cli.common.Progress;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.operations.source.SelectionArguments;
import dev.jangada.operations.source.SourceName;
import dev.jangada.restore.Action;
import dev.jangada.restore.ConsequenceSummary;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.RestoreReport.Failure;
import dev.jangada.restore.consequence.ConsequenceType;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A restore as text: its plan, its report, and the one command that helps next. */
final class RestoreText implements RestoreOutput {

    /** Up to so many objects with the same reason are named one by one. */
    private static final int FEW_FAILURES = 3;

    private final Terminal terminal;
    private final FollowUpCommand followUp;
    private final boolean showAll;

    private boolean hasSkippedChanges;
    private boolean hasStoppedWorkloads;
    private boolean isStarted;

    /**
     * An output.
     *
     * @param followUp the commands that are proposed next
     * @param showAll whether every object is listed, not only the first ones
     */
    RestoreText(Terminal terminal, FollowUpCommand followUp, boolean showAll) {
        this.terminal = terminal;
        this.followUp = followUp;
        this.showAll = showAll;
    }

    @Override
    public void plan(RestoreRun run) {
        new PlanText(terminal, run, showAll).print();
        if (run.plan().header().writes() == 0 && !run.isOfItself()) {
            run.plan().entries((entry, _) -> {
                hasSkippedChanges |= entry.hasReason(RestoreMessage.DIFFERS);
                hasStoppedWorkloads |= entry.has(ConsequenceType.HELD_STOPPED);
            });
        }
        terminal.flush();
    }

    @Override
    public void nothingToDo(PlanHeader header) {
        long impossible = header.count(Action.CANNOT);
        if (header.hasNote(RestoreMessage.OBJECTS_HELD_BACK)) {
            // Replacing also resets what the user has changed, and can overwrite the data of a copy.
            terminal.say(
                    RestoreCommandMessage.RESTORE_ONLY_HELD_BACK,
                    hasStoppedWorkloads ? "--existing replace --force" : "--force");
        } else if (impossible == 0 && !header.isWhole()) {
            terminal.say(RestoreCommandMessage.RESTORE_NOTHING_WRITTEN);
        } else if (impossible == 0) {
            terminal.say(
                    hasSkippedChanges
                            ? RestoreCommandMessage.RESTORE_ONLY_SKIPPED
                            : RestoreCommandMessage.RESTORE_NOTHING_TO_DO);
        } else {
            terminal.say(RestoreCommandMessage.RESTORE_NOTHING_POSSIBLE, impossible);
        }
    }

    @Override
    public void report(RestoreReport report, Optional<Effort> effort, ReadinessResult readiness) {
        terminal.line("");
        print(report, effort, readiness);
    }

    @Override
    public Progress progress() {
        return Progress.start(terminal);
    }

    @Override
    public void close() {
        // Text has no end mark.
    }

    /** Prints the report of an earlier restore. */
    void printEarlier(RestoreReport report, ReadinessResult readiness, Optional<String> undo, boolean isStarted) {
        this.isStarted = isStarted;

        if (undo.isPresent()) {
            // Its consequences and next steps no longer apply.
            printResult(report, Optional.empty(), undo);
        } else {
            print(report, Optional.empty(), readiness);
        }
    }

    /**
     * Prints a report.
     *
     * @param effort the work that was done just now; empty for an earlier restore
     */
    void print(RestoreReport report, Optional<Effort> effort, ReadinessResult readiness) {
        PlanHeader header = report.plan().header();
        printResult(report, effort, Optional.empty());
        if (!report.failures().isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_FAILURES);
            listed(failures(terminal, report.failures(), showAll));
        }
        DataText.printReport(terminal, report, undoArguments(report));
        List<Map.Entry<String, Long>> warnings = warnings(report);
        if (!warnings.isEmpty()) {
            terminal.say(RestoreCommandMessage.RESTORE_WARNINGS);
            listed(warnings.stream()
                    .map(warning -> "  " + warning.getValue() + " × " + warning.getKey())
                    .toList());
        }
        GapSummary.lines(header.incomplete(), showAll)
                .forEach(what -> terminal.say(RestoreCommandMessage.RESTORE_UNREAD, what));
        if (wrote(report)) {
            header.notes().stream()
                    .filter(note ->
                            note.message().concernsLaterUse() || note.message().leavesIncomplete(header.options()))
                    .forEach(note -> terminal.say(RestoreCommandMessage.RESTORE_NOTE, note.in(terminal.locale())));
            DataText.printDumps(terminal, header.notes());
        }
        ConsequenceSummary consequences = ConsequenceSummary.of(report, ConsequenceText.maxObjects(showAll));
        ConsequenceText.print(terminal, consequences.groupsForReport(), false);
        ConsequenceText.lines(terminal, readiness, showAll).forEach(terminal::paragraph);
        readiness
                .unpulled("jangada " + followUp.with(ReadinessResult.importArguments(header)))
                .map(terminal::text)
                .ifPresent(terminal::paragraph);
        if (Files.exists(report.folder().before()) && (effort.isEmpty() || terminal.isVerbose())) {
            terminal.say(
                    RestoreCommandMessage.RESTORE_OLD_OBJECTS, report.folder().before());
        }
        nextCommands(report, consequences).stream()
                .limit(terminal.isVerbose() ? Long.MAX_VALUE : 1)
                .forEach(terminal::paragraph);
    }

    private static boolean wrote(RestoreReport report) {
        return Stream.of(Outcome.CREATED, Outcome.CHANGED, Outcome.DELETED)
                .anyMatch(outcome -> report.count(outcome) > 0);
    }

    private void printResult(RestoreReport report, Optional<Effort> effort, Optional<String> undoneBy) {
        String counts = terminal.text(
                RestoreCommandMessage.RESTORE_COUNTS,
                report.count(Outcome.CREATED),
                report.count(Outcome.CHANGED),
                report.count(Outcome.DELETED),
                report.count(Outcome.SAME),
                report.failures().size());
        if (effort.isPresent()) {
            terminal.say(
                    report.complete()
                            ? RestoreCommandMessage.RESTORE_DONE_IN
                            : RestoreCommandMessage.RESTORE_PARTIAL_IN,
                    effort.get().took(),
                    counts);
            return;
        }
        PlanHeader header = report.plan().header();
        terminal.say(
                RestoreCommandMessage.RESTORE_REPORT,
                report.folder().id(),
                PlanText.source(terminal, header),
                PlanText.target(header));
        terminal.say(
                RestoreCommandMessage.RESTORE_STATE, RestoreState.of(report).text(terminal, undoneBy));
        terminal.paragraph(counts);
        report.began().ifPresent(began -> terminal.say(RestoreCommandMessage.RESTORE_BEGAN, began));
        report.ended().ifPresent(ended -> terminal.say(RestoreCommandMessage.RESTORE_ENDED, ended));
    }

    static double seconds(Duration took) {
        return took.toMillis() / 1000.0;
    }

    private void listed(List<String> lines) {
        long most = showAll ? Long.MAX_VALUE : PlanText.MOST_LINES;
        lines.stream().limit(most).forEach(terminal::paragraph);
        if (lines.size() > most) {
            terminal.say(RestoreCommandMessage.RESTORE_AND_MORE, lines.size() - most);
        }
    }

    /** The commands that may follow, the most useful first. */
    private List<String> nextCommands(RestoreReport report, ConsequenceSummary consequences) {
        String withRepository = followUp.with(report.folder().id());
        RestoreState state = RestoreState.of(report);
        PlanHeader header = report.plan().header();
        var commands = new ArrayList<String>();
        if (state != RestoreState.DONE && report.isWorthResuming()) {
            commands.add(terminal.text(
                    state == RestoreState.PLANNED
                            ? RestoreCommandMessage.RESTORE_APPLY_WITH_ID
                            : RestoreCommandMessage.RESTORE_NEXT_RESUME,
                    followUp.resume(report.folder().id())));
        }
        if (consequences.has(ConsequenceType.VOLUME_RESERVED)) {
            commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_REPORT, withRepository));
        }
        boolean holdsBack = header.hasNote(RestoreMessage.OBJECTS_HELD_BACK);
        if (consequences.leavesStopped() && !holdsBack && !isStarted) {
            commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_START, withRepository));
        }
        if ((holdsBack || consequences.holdsBack()) && !isStarted) {
            String stopped = header.starts().map(followUp::with).orElse(withRepository);
            commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_FORCE, stopped));
        }
        if (wrote(report) && !consequences.rulesOutUndo()) {
            commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_UNDO, undoArguments(report)));
        }
        if (state == RestoreState.DONE && isComparable(header)) {
            commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_DIFF, diffArguments(header)));
        }
        commands.add(terminal.text(RestoreCommandMessage.RESTORE_NEXT_REPORT, withRepository));
        return commands.stream().distinct().toList();
    }

    /** An undo needs the repository only for volume data that was saved there. */
    private String undoArguments(RestoreReport report) {
        String id = report.folder().id();
        return report.plan().header().overwritesData()
                        || ConsequenceSummary.of(report.plan(), 1)
                                .overwrittenPvc()
                                .isPresent()
                ? followUp.with(id)
                : followUp.globals().followUp(id);
    }

    /** Whether source and target must be equal now: not if volumes were rebound, a restore was undone, or objects were changed on the way. */
    private static boolean isComparable(PlanHeader header) {
        RestoreOptions options = header.options();
        boolean ofItself = options.flags().contains(RestoreFlag.VERBATIM)
                || (header.sameCluster() && SourceName.isLive(header.source()));
        return !ofItself
                && !options.has(RestoreFlag.VOLUME_DATA)
                && !options.stopsWorkloads()
                && options.namespaceMapping().isEmpty()
                && options.nodeMapping().isEmpty()
                && options.release().isEmpty()
                && options.mappings().equals(Mappings.NONE)
                && options.modifiers().isEmpty();
    }

    /** The arguments of {@code jangada diff} that compare source and target. */
    private String diffArguments(PlanHeader header) {
        return followUp.with(Stream.concat(
                        Stream.of(
                                header.source(),
                                new SourceName.Live(header.target().context()).toString()),
                        SelectionArguments.of(header.options().selection()).stream())
                .toArray(String[]::new));
    }

    /** The lines about failures; many with the same reason are one line, unless all are wanted. */
    static List<String> failures(Terminal terminal, List<Failure> failures, boolean all) {
        Map<String, List<Failure>> byReason = new LinkedHashMap<>();
        failures.forEach(
                failure -> byReason.computeIfAbsent(failure.reason().in(terminal.locale()), _ -> new ArrayList<>())
                        .add(failure));
        var lines = new ArrayList<String>();
        byReason.forEach((why, alike) -> {
            if (all || alike.size() <= FEW_FAILURES) {
                alike.forEach(failure -> lines.add("  ! " + failure.object() + ": " + why));
            } else {
                lines.add("  ! "
                        + terminal.text(
                                RestoreCommandMessage.RESTORE_FAILED_ALIKE,
                                alike.size(),
                                alike.getFirst().object(),
                                why));
            }
        });
        return lines;
    }

    /** The warnings of the API server, each once with the number of objects that it was about; the most frequent first. */
    static List<Map.Entry<String, Long>> warnings(RestoreReport report) {
        var counts = new TreeMap<String, Long>();
        report.warnings().forEach(warning -> counts.merge(warning.text(), 1L, Long::sum));
        return counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()))
                .toList();
    }
}
