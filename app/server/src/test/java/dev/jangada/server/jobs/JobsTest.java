package dev.jangada.server.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("web-ui")
class JobsTest {
    @Test
    void aJobEndsWithItsFirstFailureEvenIfTheCleanupFails() {
        var ofWork = new Problem(ExitCode.FAILED, JobsMessage.BUG, "work");
        var ofCleanup = new Problem(ExitCode.FAILED, JobsMessage.BUG, "cleanup");
        var failed = new Job(Instant.EPOCH);
        var done = new Job(Instant.EPOCH);
        try (var jobs = new Jobs()) {
            jobs.start(
                    failed,
                    "failed",
                    () -> {
                        throw ofWork;
                    },
                    () -> {
                        throw ofCleanup;
                    });
            jobs.start(done, "done", () -> {}, () -> {
                throw ofCleanup;
            });
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> !jobs.isAnyRunning(),
                    () -> new IllegalStateException("the jobs are still running"));
        }

        assertThat(List.of(failed, done)).allMatch(Job::isOver);
        assertThat(failed.problem()).containsSame(ofWork);
        assertThat(done.problem()).containsSame(ofCleanup);
    }
}
