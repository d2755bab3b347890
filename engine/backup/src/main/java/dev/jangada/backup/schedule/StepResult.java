package dev.jangada.backup.schedule;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Remark;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a step of a scheduled run.
 *
 * @param begun when it began
 * @param took how long it took
 * @param exitCode the exit code that the step would have as a single command
 * @param failure why it failed or was skipped, in the language of the run; an internal error has the code {@code bug}
 * @param warnings warnings for the user; they do not change the outcome
 * @param numbers what was counted, by name in English
 */
public record StepResult(
        Step step,
        Outcome outcome,
        Instant begun,
        Duration took,
        ExitCode exitCode,
        Optional<Remark> failure,
        List<Remark> warnings,
        Map<String, Long> numbers) {

    public StepResult {
        warnings = List.copyOf(warnings);
        numbers = Map.copyOf(numbers);
    }

    /** The outcome of a step. */
    public enum Outcome {
        /** Well. */
        OK,
        /** Done partly. */
        INCOMPLETE,
        /** Not. */
        FAILED,
        /** It was not its turn, or an earlier step failed. */
        SKIPPED;

        /** The word in files. */
        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Optional<Outcome> of(String word) {
            for (Outcome outcome : values()) {
                if (outcome.word().equals(word)) {
                    return Optional.of(outcome);
                }
            }
            return Optional.empty();
        }
    }
}
