package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.hosts.inventory.ansible.ShellWords;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the commands that {@code status} suggests, as they are printed.
 *
 * @param options select the cluster for {@code status}; a suggested command does not get them
 */
public record Suggestions(Map<String, String> environment, List<String> options) {
    /** In quotes, or at the end after a colon. */
    private static final Pattern COMMAND = Pattern.compile("\"(jangada [^\"]+)\"|: (jangada .+)$");

    public JsonNode status() {
        return status("2m");
    }

    private JsonNode status(String timeout) {
        String[] words = Stream.concat(Stream.of("status", "--timeout", timeout, "-o", "json"), options.stream())
                .toArray(String[]::new);
        CliResult status = CliResult.withEnvironment(environment, false, words);
        assertThat(status.out()).as(status.err()).contains("\"findings\"");
        return BackupFixture.json(status.out());
    }

    /** The text of a finding, if the status has it. */
    public Optional<String> finding(FindingType type) {
        return finding(status(), type);
    }

    /** The same, from the output of {@code status -o json}. */
    public static Optional<String> finding(JsonNode status, FindingType type) {
        return status.path("findings")
                .valueStream()
                .filter(finding -> finding.path("code").asText().equals(type.code()))
                .map(finding -> finding.path("sentence").asText())
                .findFirst();
    }

    /** The text of a finding that the status must have. */
    public String text(FindingType type) {
        return finding(type).orElseThrow(() -> new AssertionError(type + " is not in " + status().path("findings")));
    }

    /** Waits for a finding, because components take some seconds to fail. */
    public void await(FindingType type) {
        Wait.until(
                Duration.ofMinutes(3),
                () -> finding(type).isPresent(),
                () -> new IllegalStateException(type + " is not in " + status().path("findings")));
    }

    /** Runs the last command of a finding that {@code status} has with a short time limit. */
    public CliResult followHasty(FindingType type) {
        JsonNode hasty = status("2s");
        return run(finding(hasty, type)
                .orElseThrow(() -> new AssertionError(type + " is not in " + hasty.path("findings"))));
    }

    /** Runs the last command in a text, and confirms its questions. */
    public CliResult run(String text) {
        MatchResult found =
                COMMAND.matcher(text).results().reduce((_, later) -> later).orElseThrow(() -> new AssertionError(text));
        var words = new ArrayList<>(ShellWords.of(Objects.requireNonNullElse(found.group(1), found.group(2))));
        words.set(0, "--yes");
        CliResult ran = CliResult.withEnvironment(environment, false, words.toArray(String[]::new));
        assertThat(ran.code()).as("%s: %s", text, ran).isNotEqualTo(ExitCode.USAGE.code());
        return ran;
    }

    /** Runs the last command of a finding, and returns its output. */
    public String follow(FindingType type) {
        return output(text(type));
    }

    /** Runs the next step in a row of the protection table, and returns its output. */
    public String follow(Layer layer) {
        return output(status().at("/protection/" + layer.code() + "/next").asText());
    }

    /** Asserts that the last command of a finding ends it. */
    public void solve(FindingType type) {
        String output = follow(type);
        assertThat(finding(type)).as(output).isEmpty();
    }

    private String output(String text) {
        CliResult ran = run(text);
        return ran.out() + ran.err();
    }
}
