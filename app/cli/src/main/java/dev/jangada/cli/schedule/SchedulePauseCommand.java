package dev.jangada.cli.schedule;

import dev.jangada.cli.common.DurationText;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.problem.ExitCode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code jangada schedule pause}: skips the scheduled runs for a limited time. */
@Command(name = "pause")
final class SchedulePauseCommand implements Callable<Integer> {
    private static final String FOR = "--for";

    private final Jangada jangada;

    @Option(names = FOR, paramLabel = "DURATION", descriptionKey = "schedule.pause.for")
    private String period = "1d";

    SchedulePauseCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        PauseSchedule.Result result =
                new PauseSchedule(jangada.globals().cluster()).pause(DurationText.parse(FOR, period));
        jangada.terminal()
                .say(
                        ScheduleCommandMessage.PAUSED,
                        result.pause().until(),
                        jangada.globals().followUp("jangada", "schedule", "resume"));
        return exitCode(jangada.terminal(), result);
    }

    static int exitCode(Terminal terminal, PauseSchedule.Result result) {
        result.notShared().ifPresent(why -> terminal.warn(ScheduleCommandMessage.PAUSE_NOT_SHARED, why));
        return (result.notShared().isEmpty() ? ExitCode.DONE : ExitCode.INCOMPLETE).code();
    }
}
