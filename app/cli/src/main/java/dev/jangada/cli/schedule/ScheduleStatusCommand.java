package dev.jangada.cli.schedule;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.JsonOutput;
import dev.jangada.cli.common.OutputOption;
import dev.jangada.cli.terminal.KeyValueList;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.fleet.Fleet;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada schedule status}: shows the timer, the recorder and the last run, and ends with the exit code of that run. */
@Command(name = "status")
final class ScheduleStatusCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Mixin
    private OutputOption output = new OutputOption();

    ScheduleStatusCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() throws IOException {
        Optional<Fleet> fleet = jangada.globals().wholeFleet();
        if (fleet.isPresent()) {
            return new FleetScheduleStatus(jangada, fleet.get(), scope.scope()).print(output.isJson());
        }
        ClusterSchedule schedule = ClusterSchedule.of(jangada);
        Optional<Systemd> systemd = schedule.systemd(scope.scope());
        Optional<Systemd.Timer> timer = systemd.flatMap(schedule::timer);
        systemd.filter(_ -> timer.isPresent())
                .ifPresent(found -> TimerSupport.warnWithoutLinger(jangada.terminal(), found.scope()));
        boolean isCurrent =
                timer.isEmpty() || systemd.filter(schedule::isCurrent).isPresent();
        Optional<Systemd.Service> recorder = systemd.flatMap(found -> found.service(schedule.recorderFile()));
        boolean isRecorderCurrent = recorder.isEmpty()
                || systemd.filter(schedule::isRecorderCurrent).isPresent();
        LastRuns last = LastRuns.of(jangada.globals().cluster(), schedule);
        Optional<Instant> pausedUntil = SchedulePause.read(
                        jangada.globals().cluster().stateFolder(), schedule.cluster())
                .filter(pause -> pause.isActive(Instant.now()))
                .map(SchedulePause::until);
        if (output.isJson()) {
            ObjectNode json = json(schedule, timer, isCurrent, last);
            pausedUntil.ifPresent(end -> json.put("pausedUntil", end.toString()));
            recorder.ifPresent(found -> json.putObject("recorder")
                    .put("enabled", found.enabled())
                    .put("active", found.active())
                    .put("current", isRecorderCurrent));
            JsonOutput.print(jangada.terminal(), json);
        } else {
            text(timer, recorder, last);
            pausedUntil.ifPresent(end -> jangada.terminal()
                    .say(
                            ScheduleCommandMessage.PAUSED,
                            end,
                            jangada.globals().followUp("jangada", "schedule", "resume")));
            jangada.terminal().out().flush();
        }
        if (!isRecorderCurrent) {
            jangada.terminal()
                    .warn(
                            ScheduleCommandMessage.RECORDER_OUTDATED,
                            jangada.globals().followUp("jangada", "schedule", "install", "--continuous"));
        } else if (!isCurrent) {
            jangada.terminal()
                    .warn(
                            ScheduleCommandMessage.OUTDATED,
                            jangada.globals().followUp("jangada", "schedule", "install"));
        }
        return last.exitCode().code();
    }

    private void text(Optional<Systemd.Timer> timer, Optional<Systemd.Service> recorder, LastRuns last) {
        Optional<RunStatus> run = last.run();
        Optional<RunStatus> drill = last.drill();
        Map<String, RunStatus> copies = last.copies();
        Terminal terminal = jangada.terminal();
        var facts = new KeyValueList(terminal);
        facts.add(
                ScheduleCommandMessage.TIMER,
                timer.map(found -> terminal.text(ScheduleCommandMessage.TIMER_FACT, found.enabled(), found.active()))
                        .orElseGet(() -> terminal.text(ScheduleCommandMessage.TIMER_NONE)));
        timer.filter(found -> !found.next().isEmpty())
                .ifPresent(found -> facts.add(ScheduleCommandMessage.NEXT, found.next()));
        last.nextBackup().ifPresent(time -> facts.add(ScheduleCommandMessage.NEXT_BACKUP, TimeFormat.text(time)));
        recorder.ifPresent(found -> facts.add(
                ScheduleCommandMessage.RECORDER,
                terminal.text(ScheduleCommandMessage.TIMER_FACT, found.enabled(), found.active())));
        last.inProgress()
                .forEach(part ->
                        facts.add(ScheduleCommandMessage.IN_PROGRESS, terminal.text(part.text(), part.since())));
        if (copies.isEmpty() || !jangada.globals().settings().schedule().copyOnly()) {
            facts.add(
                    ScheduleCommandMessage.LAST_RUN,
                    run.map(status -> TimeFormat.text(status.begun()))
                            .orElseGet(() -> terminal.text(ScheduleCommandMessage.NEVER_RUN)));
        }
        run.ifPresent(
                status -> RunTable.rows(terminal, status).forEach(row -> facts.add(row.getFirst(), row.getLast())));
        last.applications().ifPresent(status -> {
            facts.add(ScheduleCommandMessage.LAST_APPLICATION_RUN, TimeFormat.text(status.begun()));
            RunTable.volumeRows(terminal, status).forEach(row -> facts.add(row.getFirst(), row.getLast()));
        });
        last.volumes().ifPresent(status -> {
            facts.add(ScheduleCommandMessage.LAST_VOLUME_RUN, TimeFormat.text(status.begun()));
            RunTable.volumeRows(terminal, status).forEach(row -> facts.add(row.getFirst(), row.getLast()));
        });
        drill.ifPresent(status -> {
            facts.add(ScheduleCommandMessage.LAST_DRILL_RUN, TimeFormat.text(status.begun()));
            RunTable.rows(terminal, status).forEach(row -> facts.add(row.getFirst(), row.getLast()));
        });
        if (drill.isEmpty() && jangada.globals().settings().drill().interval().isPresent()) {
            facts.add(ScheduleCommandMessage.LAST_DRILL_RUN, terminal.text(ScheduleCommandMessage.NO_DRILL_YET));
        }
        copies.forEach((name, status) -> {
            facts.add(terminal.text(ScheduleCommandMessage.LAST_COPY_RUN, name), TimeFormat.text(status.begun()));
            RunTable.copyRows(terminal, name, status).forEach(row -> facts.add(row.getFirst(), row.getLast()));
        });
        facts.print();
    }

    static ObjectNode json(ClusterSchedule schedule, Optional<Systemd.Timer> timer, boolean isCurrent, LastRuns last) {
        ObjectNode json = Json.object().put("formatVersion", 1).put("cluster", schedule.cluster());
        timer.ifPresent(found -> json.putObject("timer")
                .put("enabled", found.enabled())
                .put("active", found.active())
                .put("next", found.next())
                .put("last", found.last())
                .put("current", isCurrent));
        last.addTo(json);
        return json;
    }
}
