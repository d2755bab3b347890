package dev.jangada.operations.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("release")
@Tag("drills")
@Tag("lab")
class UserCheckTest {

    private static CheckResult run(Duration timeout, String... words) {
        return new UserCheck(List.of(words)).run(Map.of(), timeout, _ -> {});
    }

    private static void assertCannotRun(String code, Duration timeout, String... words) {
        assertThatThrownBy(() -> run(timeout, words))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo(code));
    }

    @Test
    void onlyAProgramThatRanAndFailedIsAFinding() {
        Duration timeout = Duration.ofMinutes(1);
        CheckResult failed = run(timeout, "sh", "-c", "echo password; exit 3");
        assertThat(failed.state()).isEqualTo(DrillRecord.State.FAILED);
        assertThat(failed.message().arguments()).containsExactly("sh", 3);

        assertCannotRun("check-not-started", timeout, "/nonexistent/check");
        assertCannotRun("check-lacks-command", timeout, "sh", "-c", "/nonexistent/kubectl");
        assertCannotRun("check-killed", timeout, "sh", "-c", "kill $$");
        assertCannotRun("check-too-slow", Duration.ZERO, "tail", "-f", "/dev/null");
    }
}
