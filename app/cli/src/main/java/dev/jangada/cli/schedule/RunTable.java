package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepResult;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The steps of a run as rows of a table. */
final class RunTable {

    private RunTable() {}

    /** A row for each step with its result, followed by its warnings. */
    static List<List<String>> rows(Terminal terminal, RunStatus status) {
        return rows(terminal, status, step -> terminal.text(ScheduleCommandMessage.STEP, step));
    }

    /** The row for a drill that is scheduled for a later run. */
    static List<String> drillNotDue(Terminal terminal, Instant until) {
        return List.of(
                terminal.text(ScheduleCommandMessage.STEP, terminal.text(ScheduleCommandMessage.STEP_DRILL)),
                terminal.text(ScheduleCommandMessage.DRILL_NOT_DUE, until));
    }

    /** The rows for the volume backups of a run. */
    static List<List<String>> volumeRows(Terminal terminal, RunStatus status) {
        return rows(terminal, status, step -> terminal.text(ScheduleCommandMessage.STEP_OF_VOLUMES, step));
    }

    /** The rows for the update of a copy. */
    static List<List<String>> copyRows(Terminal terminal, String copy, RunStatus status) {
        return rows(terminal, status, step -> terminal.text(ScheduleCommandMessage.STEP_OF_COPY, copy, step));
    }

    private static List<List<String>> rows(Terminal terminal, RunStatus status, UnaryOperator<String> label) {
        return status.steps().stream()
                .flatMap(result -> Stream.concat(
                        Stream.of(List.of(label.apply(terminal.text(name(result))), fact(terminal, result))),
                        warnings(terminal, result)))
                .toList();
    }

    private static Stream<List<String>> warnings(Terminal terminal, StepResult result) {
        return result.warnings().stream()
                .map(warning -> List.of(
                        terminal.text(ScheduleCommandMessage.STEP_WARNING),
                        Terminal.printable(warning.english().replace('\n', ' '))));
    }

    private static String fact(Terminal terminal, StepResult result) {
        String outcome = terminal.text(outcome(result));
        if (result.outcome() != StepResult.Outcome.SKIPPED) {
            outcome = terminal.text(ScheduleCommandMessage.TOOK, outcome, result.took());
        }
        return outcome
                + numbers(terminal, result)
                + result.failure()
                        .map(failure -> ": " + Terminal.printable(failure.english()))
                        .orElse("");
    }

    /** The most important numbers of a step. */
    private static String numbers(Terminal terminal, StepResult result) {
        Map<String, Long> numbers = result.numbers();
        if (result.step() == Step.CREATE && numbers.containsKey("volumes")) {
            String added = terminal.size(numbers.getOrDefault("storedBytes", 0L));
            return ": " + terminal.text(ScheduleCommandMessage.VOLUMES_CREATED, numbers.get("volumes"), added);
        }
        if (numbers.containsKey("sampledBytes") && !numbers.containsKey("objects")) {
            long sampled = numbers.getOrDefault("sampledBytes", 0L);
            return ": " + terminal.text(ScheduleCommandMessage.VOLUMES_SAMPLED, terminal.size(sampled), sampled);
        }
        if (numbers.containsKey("protectedUntil")) {
            return ": "
                    + terminal.text(
                            ScheduleCommandMessage.PROTECTED, Instant.ofEpochSecond(numbers.get("protectedUntil")));
        }
        if (numbers.containsKey("changesSince")) {
            return ": "
                    + terminal.text(
                            ScheduleCommandMessage.CHANGES_EXPIRED,
                            numbers.getOrDefault("removed", 0L),
                            Instant.ofEpochSecond(numbers.get("changesSince")));
        }
        if (numbers.containsKey("workloadsStarted")) {
            return ": "
                    + terminal.text(
                            ScheduleCommandMessage.DRILLED_WITH_WORKLOADS,
                            terminal.text(ScheduleCommandMessage.DRILLED, numbers.get("objects")),
                            numbers.get("workloadsStarted"),
                            numbers.get("workloads"));
        }
        Message sentence = switch (result.step()) {
            case CREATE -> ScheduleCommandMessage.CREATED;
            case VERIFY -> ScheduleCommandMessage.VERIFIED;
            case FORGET -> ScheduleCommandMessage.FORGOTTEN;
            case PRUNE -> ScheduleCommandMessage.PRUNED;
            case PROTECT -> ScheduleCommandMessage.PROTECTED;
            case DRILL -> ScheduleCommandMessage.DRILLED;
            case COPY -> ScheduleCommandMessage.COPIED;
        };
        return numbers.isEmpty()
                ? ""
                : ": "
                        + terminal.text(
                                sentence,
                                numbers.getOrDefault(
                                        result.step() == Step.FORGET ? "removed" : "objects",
                                        numbers.getOrDefault("copied", 0L)),
                                terminal.size(numbers.getOrDefault(
                                        result.step() == Step.PRUNE ? "freedBytes" : "storedBytes", 0L)),
                                numbers.getOrDefault("retained", 0L));
    }

    private static Message name(StepResult result) {
        return switch (result.step()) {
            case CREATE -> ScheduleCommandMessage.STEP_CREATE;
            case VERIFY -> ScheduleCommandMessage.STEP_VERIFY;
            case FORGET -> ScheduleCommandMessage.STEP_FORGET;
            case PRUNE -> ScheduleCommandMessage.STEP_PRUNE;
            case PROTECT -> ScheduleCommandMessage.STEP_PROTECT;
            case DRILL -> ScheduleCommandMessage.STEP_DRILL;
            case COPY -> ScheduleCommandMessage.STEP_COPY;
        };
    }

    private static Message outcome(StepResult result) {
        if (result.step() == Step.DRILL
                && result.outcome() != StepResult.Outcome.OK
                && result.exitCode() != ExitCode.CORRUPT) {
            return ScheduleCommandMessage.OUTCOME_NOT_RUN;
        }
        return switch (result.outcome()) {
            case OK -> ScheduleCommandMessage.OUTCOME_OK;
            case INCOMPLETE -> ScheduleCommandMessage.OUTCOME_INCOMPLETE;
            case FAILED -> ScheduleCommandMessage.OUTCOME_FAILED;
            case SKIPPED -> ScheduleCommandMessage.OUTCOME_SKIPPED;
        };
    }
}
