package dev.jangada.cli.schedule;

import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.operations.schedule.ScheduledRun;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code jangada schedule resume}: ends a pause. */
@Command(name = "resume")
final class ScheduleResumeCommand implements Callable<Integer> {
    private final Jangada jangada;

    ScheduleResumeCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        PauseSchedule.Result result = new PauseSchedule(jangada.globals().cluster()).resume();
        String[] now = Stream.concat(
                        Stream.of("jangada"),
                        ScheduledRun.commandForNow(jangada.globals().settings()).stream())
                .toArray(String[]::new);
        jangada.terminal()
                .say(
                        result.wasActive() ? ScheduleCommandMessage.RESUMED : ScheduleCommandMessage.NOT_PAUSED,
                        jangada.globals().followUp(now));
        return SchedulePauseCommand.exitCode(jangada.terminal(), result);
    }
}
