package dev.jangada.backup.schedule;

import static dev.jangada.backup.schedule.Statuses.result;
import static dev.jangada.backup.schedule.Statuses.status;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.schedule.StepResult.Outcome;
import dev.jangada.files.UserEnvironment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
class FailureCommandTest {

    private static final RunStatus BAD =
            status(Optional.empty(), result(Step.CREATE, Outcome.OK), result(Step.VERIFY, Outcome.FAILED));

    @TempDir
    Path directory;

    private FailureCommand shell(String script) {
        return new FailureCommand(List.of("/bin/sh", "-c", script, "sh", directory.toString()), Duration.ofSeconds(30));
    }

    @Test
    void theReasonIsInTheEnvironmentAndNowhereElse() throws Exception {
        var command = shell(
                "env | grep ^JANGADA_ | sort > \"$1/told\"; cat > \"$1/input\"; printf %s \"$JANGADA_REASON\" > \"$1/reason\"");
        assertThat(command.run(BAD, Path.of("/state/production.json"))).isEmpty();
        assertThat(Files.readAllLines(directory.resolve("told")))
                .contains(
                        "JANGADA_STEP=verify",
                        "JANGADA_OUTCOME=failed",
                        "JANGADA_CODE=some-code",
                        "JANGADA_EXIT_CODE=4",
                        "JANGADA_STATUS_FILE=/state/production.json");
        assertThat(Files.readString(directory.resolve("reason"))).isEqualTo("Why \"VERIFY\" is so.\n100 % of it.");
        assertThat(directory.resolve("input")).isEmptyFile();
    }

    /** Such programs write to chats, often with all of their environment. */
    @Test
    void whatOpensTheRepositoryIsNotHandedOn() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "JANGADA_PASSWORD", "a",
                "AWS_SECRET_ACCESS_KEY", "b",
                "AWS_SESSION_TOKEN", "c",
                "AWS_ACCESS_KEY_ID", "d",
                "RESTIC_PASSWORD", "e",
                "ETCDCTL_PASSWORD", "f",
                "PATH", "/bin",
                "JANGADA_PASSWORD_FILE", "/etc/p",
                "SMTP_HOST", "mail"));
        environment.putAll(
                Map.of("RESTIC_REST_USERNAME", "g", "RESTIC_REST_PASSWORD", "h", "RCLONE_CONFIG_CLOUD_KEY", "i"));
        environment.putAll(Map.of(
                "AZURE_STORAGE_KEY",
                "j",
                "OS_PASSWORD",
                "k",
                "B2_ACCOUNT_KEY",
                "l",
                "ST_KEY",
                "m",
                "GOOGLE_APPLICATION_CREDENTIALS",
                "n",
                "GOOGLE_ACCESS_TOKEN",
                "o"));
        environment.put("GOOGLE_CHAT_WEBHOOK", "for the program");
        UserEnvironment.removeSecrets(environment);
        assertThat(environment).containsOnlyKeys("PATH", "JANGADA_PASSWORD_FILE", "SMTP_HOST", "GOOGLE_CHAT_WEBHOOK");
    }

    @Test
    void aGoodRunIsNotTold() {
        RunStatus good = status(Optional.empty(), result(Step.CREATE, Outcome.OK), result(Step.PRUNE, Outcome.SKIPPED));
        assertThat(shell("touch \"$1/told\"").run(good, Path.of("/x"))).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void itsOwnFailuresAreWarnings() {
        assertThat(shell("exit 7").run(BAD, Path.of("/x")).orElseThrow()).hasMessageContaining("exit code 7");
    }

    @Test
    void whyItCannotBeStartedIsToldInFewWords() throws Exception {
        assertThat(starting(Path.of("/no/such/program")))
                .isEqualTo("Cannot start the onFailure program /no/such/program (no such file or directory).");
        Path plain = Files.writeString(directory.resolve("plain (1)"), "");
        assertThat(starting(plain)).isEqualTo("Cannot start the onFailure program " + plain + " (permission denied).");
    }

    private static String starting(Path program) {
        return String.valueOf(new FailureCommand(List.of(program.toString()), Duration.ofSeconds(1))
                .run(BAD, Path.of("/x"))
                .orElseThrow()
                .getMessage());
    }

    @Test
    void oneThatHangsIsEndedWithWhatItStarted() throws Exception {
        var hanging = new FailureCommand(
                List.of("/bin/sh", "-c", "sleep 1000 & echo $! > \"$1/pid\"; wait", "sh", directory.toString()),
                Duration.ofSeconds(3));
        assertThat(hanging.run(BAD, Path.of("/x")).orElseThrow()).hasMessageContaining("longer than");
        long sleeper = Long.parseLong(Files.readString(directory.resolve("pid")).strip());
        ProcessHandle.of(sleeper).ifPresent(process -> process.onExit().join());
        assertThat(ProcessHandle.of(sleeper).map(ProcessHandle::isAlive).orElse(false))
                .isFalse();
    }
}
