package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.PageCommands.Step;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Types the commands of pages, and compares their exit codes and output.
 *
 * @param asShown replaces the directories and addresses of this run by those of the manual's examples
 */
record PageReader(Shell shell, UnaryOperator<String> asShown) {

    /** A variable that a reader sets for the commands after it. */
    private static final Pattern ASSIGNMENT = Pattern.compile("([A-Z]+)=(\\$\\(.*\\))");

    /** All steps run even after a failure, so that the clean-up leaves the cluster usable. */
    void follow(List<Step> steps) throws IOException {
        var failures = new ArrayList<String>();
        for (Step step : steps) {
            run(step).ifPresent(failures::add);
        }
        assertThat(failures).withFailMessage(() -> String.join("\n", failures)).isEmpty();
    }

    /** Runs a command, and describes what is wrong with its exit code or output. */
    private Optional<String> run(Step step) throws IOException {
        Matcher assignment = ASSIGNMENT.matcher(step.command());
        if (assignment.matches()) {
            String value = shell.run("exec 2>/dev/null; printf %s " + assignment.group(2))
                    .output();
            shell.set(assignment.group(1), value);
            return value.isEmpty() ? Optional.of("$ " + step.command() + "\n--- no value") : Optional.empty();
        }
        Shell.Ended ended =
                step.isOnScreen() ? shell.onScreen(step.command(), step.answer()) : shell.run(step.command());
        if (ended.exit() != step.exit()) {
            return Optional.of("$ %s\n--- exit code %d instead of %d\n%s"
                    .formatted(step.command(), ended.exit(), step.exit(), ended.output()));
        }
        return step.shown().isEmpty() ? Optional.empty() : step.shown().get().compare(asShown.apply(ended.output()));
    }
}
