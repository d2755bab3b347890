package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class PruneStepTest {

    private static RunStatus run(long freed, long retained) {
        return run(Done.complete(Map.of("freedBytes", freed, "retained", retained)));
    }

    private static RunStatus run(Done done) {
        return new StepRunner("c", "t", Optional.empty(), Locale.ENGLISH, Clock.systemUTC(), Duration.ofHours(1))
                .run(List.of(new Work(Step.PRUNE, Due.ALWAYS, () -> done)), Optional::empty);
    }

    private static String text(RunStatus status) {
        var terminal = new Terminal(
                Input.NOTHING,
                new PrintWriter(new StringWriter()),
                new PrintWriter(new StringWriter()),
                false,
                false,
                Map.of(),
                Locale.ENGLISH);
        return RunTable.rows(terminal, status).getFirst().getLast();
    }

    @Test
    void anIncompletePruneIsPartialAndSaysWhy() {
        var why = new Problem(ExitCode.INCOMPLETE, ScheduleCommandMessage.NO_PROGRAM);
        RunStatus status = run(new Done(Map.of("freedBytes", 0L, "retained", 27L), Optional.of(why), List.of()));
        assertThat(status.exitCode()).isEqualTo(ExitCode.INCOMPLETE);
        assertThat(text(status)).startsWith("partial").contains(why.getMessage());
    }

    @Test
    void whatIsRetainedForAWhileIsExpectedAndTold() {
        RunStatus status = run(4_000, 5);
        assertThat(status.exitCode()).isEqualTo(ExitCode.DONE);
        assertThat(text(status)).startsWith("done").endsWith("freed, 5 files kept by storage retention");
        assertThat(text(run(4_000, 1))).endsWith("freed, 1 file kept by storage retention");
    }

    @Test
    void whereNothingIsRetainedNothingIsSaidOfIt() {
        assertThat(text(run(0, 0))).startsWith("done").endsWith(" freed");
    }
}
