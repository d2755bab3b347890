package dev.jangada.cli.cluster;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TextTable;
import dev.jangada.kubespray.run.ClusterRun;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.kubespray.run.RunReport;
import dev.jangada.kubespray.run.RunReport.Failure;
import dev.jangada.kubespray.run.RunState;
import dev.jangada.problem.NameList;
import dev.jangada.problem.PrintedTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Prints what a run has done: its result, failures, Ansible's recap for each host, the slowest tasks, and how to continue. */
final class RunText {

    private static final int SLOWEST = 5;
    private static final Duration SLOW = Duration.ofSeconds(10);
    private static final List<String> COUNTS =
            List.of("ok", "changed", "unreachable", "failures", "rescued", "ignored");

    private final Terminal terminal;
    private final ClusterRuns runs;

    RunText(Terminal terminal, ClusterRuns runs) {
        this.terminal = terminal;
        this.runs = runs;
    }

    /** How a run ended, in the user's language. */
    String result(ClusterRun run) {
        return terminal.text(
                switch (RunState.of(run)) {
                    case DONE -> ClusterMessage.RUN_DONE;
                    case INTERRUPTED -> ClusterMessage.RUN_INTERRUPTED;
                    case FAILED -> ClusterMessage.RUN_FAILED;
                    case RUNNING -> ClusterMessage.RUN_RUNNING;
                    case LOST -> ClusterMessage.RUN_LOST;
                });
    }

    /**
     * Prints a run.
     *
     * @param withDetails whether with the slowest tasks, and with the log of a successful run
     */
    void print(ClusterRun run, boolean withDetails) {
        RunReport report = RunReport.of(run);
        Optional<ClusterRun> before = runs.before(run);
        String took = run.duration().map(this::duration).orElse("?");
        terminal.line("");
        terminal.paragraph(terminal.text(ClusterMessage.RUN_TITLE, run.action(), run.cluster(), result(run), took)
                + before.flatMap(ClusterRun::duration).map(this::before).orElse(""));
        run.hasSnapshots()
                .ifPresent(answer ->
                        terminal.say(answer ? ClusterMessage.WITH_SNAPSHOTS : ClusterMessage.WITHOUT_SNAPSHOTS));
        recap(report.recap());
        if (withDetails) {
            slowest(report, before.map(RunReport::of));
        }
        // Behind the recap: that of a hundred hosts is longer than the screen.
        // In a successful run, Kubespray has handled them.
        failures(RunState.of(run) == RunState.DONE ? List.of() : report.failures());
        if (withDetails || RunState.of(run) != RunState.DONE) {
            terminal.line("");
            terminal.say(ClusterMessage.RUN_LOG, run.folder().id());
        }
        if (!EnumSet.of(RunState.DONE, RunState.RUNNING).contains(RunState.of(run))) {
            terminal.say(isUntouched(report) ? ClusterMessage.NOTHING_DONE : ClusterMessage.HALF_DONE, run.command());
        }
    }

    /** A task that has failed can have changed its host, but not one that could not connect. */
    private static boolean isUntouched(RunReport report) {
        return !report.failures().isEmpty()
                && report.failures().stream().allMatch(Failure::isUnreachable)
                && !report.recap().isEmpty()
                && report.recap().values().stream().allMatch(counts -> counts.getOrDefault("changed", 0) == 0);
    }

    private String before(Duration duration) {
        return " " + terminal.text(ClusterMessage.RUN_BEFORE, duration);
    }

    /** A duration in the user's language. */
    String duration(Duration duration) {
        return PrintedTime.duration(terminal.locale(), duration);
    }

    /** Hosts on which the same task failed in the same way are in one line. */
    private void failures(List<Failure> failures) {
        if (!failures.isEmpty()) {
            terminal.line("");
        }
        var hosts = new LinkedHashMap<Failure, List<String>>();
        failures.forEach(failure -> hosts.computeIfAbsent(
                        new Failure("", failure.task(), failure.message(), failure.isUnreachable()),
                        _ -> new ArrayList<>())
                .add(failure.host()));
        hosts.forEach((failure, names) -> terminal.paragraph(sentence(terminal, NameList.of(names), failure)));
    }

    /** A task that has failed on some hosts. */
    static String sentence(Terminal terminal, String hosts, Failure failure) {
        return terminal.text(
                failure.isUnreachable() ? ClusterMessage.LIVE_UNREACHABLE : ClusterMessage.LIVE_FAILED,
                hosts,
                failure.task(),
                failure.message().isBlank()
                        ? terminal.text(ClusterMessage.NO_MESSAGE)
                        : failure.message().strip());
    }

    private void recap(Map<String, Map<String, Integer>> hosts) {
        if (hosts.isEmpty()) {
            return;
        }
        var table = new TextTable(1);
        var head = new ArrayList<>(List.of(terminal.text(ClusterMessage.HOST)));
        COUNTS.forEach(count -> head.add(count.equals("failures") ? "failed" : count));
        table.row(head);
        hosts.forEach((host, counts) -> {
            var row = new ArrayList<>(List.of(host));
            COUNTS.forEach(count -> row.add(String.valueOf(counts.getOrDefault(count, 0))));
            table.row(row);
        });
        terminal.line("");
        terminal.print(table);
    }

    private void slowest(RunReport report, Optional<RunReport> before) {
        List<RunReport.Task> slowest = report.slowest(SLOWEST).stream()
                .filter(task -> task.took().compareTo(SLOW) > 0)
                .toList();
        if (!slowest.isEmpty()) {
            terminal.line("");
            terminal.say(ClusterMessage.SLOWEST);
            slowest.forEach(task -> terminal.paragraph("%13s  %s".formatted(duration(task.took()), task.name())
                    + before.flatMap(earlier -> earlier.same(task))
                            .map(RunReport.Task::took)
                            .map(this::before)
                            .orElse("")));
        }
    }
}
