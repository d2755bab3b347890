package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.RecorderUnit;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.operations.schedule.ScheduledRun;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada schedule remove}: removes the systemd timer and the recorder, and switches continuous backup off. */
@Command(name = "remove")
final class ScheduleRemoveCommand implements Callable<Integer> {

    private final Jangada jangada;

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Option(names = "--continuous", descriptionKey = "schedule.remove.continuous")
    private boolean continuous;

    ScheduleRemoveCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Optional<Fleet> fleet = jangada.globals().wholeFleet();
        if (fleet.isPresent()) {
            return removeAll(fleet.get());
        }
        ClusterSchedule schedule = ClusterSchedule.of(jangada);
        Optional<Systemd> systemd = schedule.systemd(scope.scope());
        String timer = schedule.name() + ".timer";
        boolean hasRecorder =
                systemd.filter(here -> here.has(schedule.recorderFile())).isPresent();
        boolean hasTimer = !continuous
                && systemd.filter(here -> here.has(timer) || here.has(schedule.name() + ".service"))
                        .isPresent();
        if (hasRecorder) {
            systemd.orElseThrow().removeRecorder(schedule.recorderFile());
            jangada.terminal().say(ScheduleCommandMessage.REMOVED, schedule.recorderFile());
        }
        if (hasTimer) {
            systemd.orElseThrow().remove(schedule.name());
            jangada.terminal().say(ScheduleCommandMessage.REMOVED, timer);
        }
        var backup = new ContinuousBackup(jangada);
        boolean wasOn = hasRecorder || continuous ? backup.switchOff(hasRecorder) : backup.switchOffIfPossible();
        if (!continuous) {
            ScheduledRun.switchOff(
                    jangada.globals().cluster(), jangada.terminal().locale());
        }
        if (!continuous && systemd.isEmpty()) {
            // A line in a crontab still starts backups.
            var crontab = new Problem(ExitCode.FAILED, ScheduleCommandMessage.NO_SYSTEMD_TO_ASK);
            if (!wasOn) {
                throw crontab;
            }
            jangada.terminal().warn(crontab);
        }
        if (!hasRecorder && !hasTimer && !wasOn) {
            if (continuous) {
                throw new Problem(ExitCode.FAILED, ScheduleCommandMessage.NOT_RECORDING);
            }
            // This reports that the timer is not installed.
            systemd.orElseThrow().remove(schedule.name());
        }
        return 0;
    }

    /** Only for the clusters with units here: others may be backed up by another machine. */
    private int removeAll(Fleet fleet) {
        Systemd systemd = Systemd.here(scope.scope(), jangada.folders())
                .orElseThrow(() -> new Problem(ExitCode.FAILED, ScheduleCommandMessage.NO_SYSTEMD_TO_ASK));
        List<FleetMember> installed = FleetSchedule.installed(fleet, systemd).stream()
                .filter(member -> !continuous || systemd.has(RecorderUnit.file(member.unitName())))
                .toList();
        if (installed.isEmpty()) {
            throw new Problem(ExitCode.FAILED, ScheduleCommandMessage.FLEET_NOT_INSTALLED, fleet.directory());
        }
        var units = new FleetUnits(jangada, fleet);
        return units.forEach(installed, member -> units.remove(systemd, member, continuous));
    }
}
