package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.CrontabLine;
import dev.jangada.backup.schedule.RecorderUnit;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.backup.schedule.UnitOptions;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.DryRunOption;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.continuous.RecordChanges;
import dev.jangada.operations.continuous.SwitchRecorder;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.settings.CalendarCheck;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada schedule install}: installs a systemd timer and, on request, the recorder, or prints a line for cron. */
@Command(name = "install")
final class ScheduleInstallCommand implements Callable<Integer> {

    private final Jangada jangada;

    /** Notes that were printed already, and would be the same for each cluster of a fleet. */
    private final Set<Object> printed = new HashSet<>();

    @Mixin
    private ScopeOption scope = new ScopeOption();

    @Option(names = "--program", paramLabel = "FILE", descriptionKey = "schedule.program")
    @Nullable
    private Path program;

    @Mixin
    private DryRunOption dryRun = new DryRunOption();

    @Option(names = "--cron", descriptionKey = "schedule.cron")
    private boolean cron;

    @Option(names = "--continuous", descriptionKey = "schedule.install.continuous")
    private boolean continuous;

    ScheduleInstallCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        Optional<Fleet> fleet = jangada.globals().wholeFleet();
        if (fleet.isEmpty()) {
            install(jangada);
            return 0;
        }
        var units = new FleetUnits(jangada, fleet.get());
        int code = units.forEach(fleet.get().members(), member -> install(jangada.selecting(member)));
        if (!dryRun.isOn() && !cron) {
            Systemd.here(scope.scope(), jangada.folders())
                    .ifPresent(
                            systemd -> units.orphans(systemd).forEach(member -> units.remove(systemd, member, false)));
        }
        return code;
    }

    private void install(Jangada one) {
        ClusterSchedule schedule = ClusterSchedule.of(one);
        UnitOptions order = schedule.order(scope.scope(), program);
        Terminal terminal = one.terminal();
        if (continuous) {
            if (cron || (!dryRun.isOn() && schedule.systemd(order.scope()).isEmpty())) {
                throw new Problem(
                        ExitCode.USAGE,
                        ScheduleCommandMessage.RECORDER_NEEDS_SYSTEMD,
                        one.globals().followUp("jangada", "backup", "record"));
            }
            var _ = RecordChanges.plan(one.globals().cluster());
        }
        if (order.scope() == Scope.SYSTEM && !cron) {
            requireRoot(schedule.filesOpenToOthers(order));
        }
        warnOfVariables(one, order.scope());
        if (one.globals().settings().retention().isEmpty()
                && !one.globals().settings().schedule().copyOnly()) {
            one.globals()
                    .cluster()
                    .member()
                    .ifPresentOrElse(
                            member ->
                                    terminal.hint(CommandMessage.NO_RETENTION_IN, member.name(), member.settingsFile()),
                            () -> terminal.hint(CommandMessage.NO_RETENTION));
        }
        if (cron) {
            terminal.out().println(CrontabLine.of(order));
            noteOnce(ScheduleCommandMessage.CRON_MISSES);
            return;
        }
        CalendarCheck.refusal(schedule.calendar()).ifPresent(said -> {
            throw new Problem(ExitCode.USAGE, ScheduleCommandMessage.CALENDAR_REFUSED, schedule.calendar(), said);
        });
        schedule.warnings().forEach(terminal::warn);
        UnitFiles units = UnitFiles.of(order);
        Optional<RecorderUnit> recorder =
                continuous ? Optional.of(schedule.recorder(order.scope(), program)) : Optional.empty();
        if (dryRun.isOn()) {
            terminal.out().print("# " + units.serviceFile() + "\n" + units.service());
            terminal.out().print("\n# " + units.timerFile() + "\n" + units.timer());
            recorder.ifPresent(unit -> terminal.out().print("\n# " + unit.file() + "\n" + unit.text()));
            return;
        }
        Optional<Systemd> systemd = schedule.systemd(order.scope());
        if (systemd.isEmpty()) {
            noteOnce(ScheduleCommandMessage.NO_SYSTEMD);
            terminal.out().println(CrontabLine.of(order));
            noteOnce(ScheduleCommandMessage.CRON_MISSES);
            return;
        }
        if (continuous) {
            SwitchRecorder.obstacle(one.globals().cluster()).ifPresent(reason -> {
                throw reason;
            });
        }
        requireOwnUnits(one, systemd.get(), order);
        systemd.get().tryToStart(order.program());
        var shell = ShellVariables.of(one, order.scope());
        if (shell.keepProxies()) {
            terminal.say(ScheduleCommandMessage.PROXY_KEPT, String.join(", ", shell.proxies()), shell.kept());
        }
        boolean hasPackagedTimer = continuous
                && !systemd.get().has(units.timerFile())
                && schedule.timer(systemd.get()).isPresent();
        if (!hasPackagedTimer) {
            systemd.get().install(units);
            one.globals()
                    .settings()
                    .timerInterval()
                    .ifPresentOrElse(
                            every -> terminal.say(
                                    ScheduleCommandMessage.INSTALLED_FOR_APPLICATIONS,
                                    units.timerFile(),
                                    every,
                                    schedule.calendar()),
                            () -> terminal.say(ScheduleCommandMessage.INSTALLED, units.timerFile(), order.calendar()));
        }
        recorder.ifPresent(unit -> {
            systemd.get().install(unit);
            new ContinuousBackup(one).switchOn();
            terminal.say(
                    ScheduleCommandMessage.RECORDER_INSTALLED,
                    unit.file(),
                    one.globals().followUp("jangada", "status"));
        });
        if (printed.add(ScheduleCommandMessage.LINGER)) {
            TimerSupport.warnWithoutLinger(terminal, order.scope());
        }
    }

    /** Clusters can have the same name: kubeadm gives every context the same one. */
    private static void requireOwnUnits(Jangada one, Systemd systemd, UnitOptions order) {
        Path settings = one.globals().config().orElse(SettingsFile.DEFAULT_NAME).toAbsolutePath();
        systemd.otherSettings(order.cluster(), settings).ifPresent(other -> {
            throw new Problem(
                    ExitCode.REFUSED,
                    ScheduleCommandMessage.UNITS_OF_OTHER_SETTINGS,
                    order.cluster(),
                    other,
                    settings,
                    one.globals()
                            .followUp(
                                    "jangada",
                                    "schedule",
                                    "remove",
                                    order.scope() == Scope.USER ? "--user" : "--system"));
        });
    }

    private void noteOnce(ScheduleCommandMessage note) {
        if (printed.add(note)) {
            jangada.terminal().note(note);
        }
    }

    private void warnOfVariables(Jangada one, Scope runs) {
        var shell = ShellVariables.of(one, runs);
        Settings settings = one.globals().settings();
        boolean isKubeconfigNamed = one.globals()
                .namedKubeconfig()
                .or(() -> settings.cluster().kubeconfig())
                .isPresent();
        List<String> missing = new ArrayList<>(shell.missing(settings, isKubeconfigNamed));
        if (!cron && (dryRun.isOn() || ClusterSchedule.of(one).systemd(runs).isPresent())) {
            missing.removeAll(shell.proxies());
            List<String> others = shell.otherProxies();
            if (!others.isEmpty() && printed.add(others)) {
                jangada.terminal().warn(ScheduleCommandMessage.PROXY_DIFFERS, String.join(", ", others), shell.kept());
            }
        }
        if (missing.remove("KUBECONFIG")) {
            jangada.terminal().warn(ScheduleCommandMessage.KUBECONFIG_LEFT);
        }
        if (!missing.isEmpty() && printed.add(missing)) {
            jangada.terminal().warn(ScheduleCommandMessage.VARIABLES_LEFT, String.join(", ", missing), shell.kept());
        }
        if (PrivateFiles.isOpenToOthers(shell.kept()) && printed.add(shell.kept())) {
            jangada.terminal().warn(ScheduleCommandMessage.VARIABLES_OPEN, shell.kept());
        }
    }

    /** Refuses files that others than root can change. Units that are only printed may be for another machine, so there it is a warning. */
    private void requireRoot(List<Problem> reasons) {
        if (dryRun.isOn()) {
            reasons.forEach(why -> jangada.terminal().warn(ScheduleCommandMessage.NOT_OF_ROOT, why));
        } else if (!reasons.isEmpty()) {
            throw new Problem(ExitCode.REFUSED, ScheduleCommandMessage.NOT_OF_ROOT, reasons.getFirst());
        }
    }
}
