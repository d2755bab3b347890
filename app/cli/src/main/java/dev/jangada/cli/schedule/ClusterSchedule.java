package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.RecorderUnit;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.backup.schedule.UnitOptions;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.Directories;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.RepositoryChoice;
import dev.jangada.operations.fleet.FleetSchedule;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.RepositorySettings;
import dev.jangada.settings.ScheduleSettings;
import dev.jangada.settings.Settings;
import dev.jangada.settings.SettingsFile;
import dev.jangada.settings.TrustedWriters;
import dev.jangada.settings.messages.Mistake;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files and systemd units of the scheduled backups of a cluster.
 *
 * @param jangada the context of the command
 * @param cluster the cluster's name
 */
record ClusterSchedule(Jangada jangada, String cluster) {

    private static final Path PACKAGED_SETTINGS = Path.of("/etc/jangada/jangada.yaml");

    /** Units are compared without their program. */
    private static final Path ANY_PROGRAM = Path.of("/jangada");

    static ClusterSchedule of(Jangada jangada) {
        String cluster = jangada.globals()
                .cluster()
                .name()
                .orElseThrow(() -> new Problem(ExitCode.USAGE, CommandMessage.NO_CLUSTER_NAME));
        return new ClusterSchedule(jangada, cluster);
    }

    /** The common name of the units and files. */
    String name() {
        return UnitFiles.name(unitCluster());
    }

    private String unitCluster() {
        return member().map(FleetMember::unitName).orElse(cluster);
    }

    private Optional<FleetMember> member() {
        return jangada.globals().cluster().member();
    }

    /** The status of the last run. */
    RunStatusFile statusFile() {
        return RunStatusFile.in(jangada.globals().cluster().stateFolder(), cluster);
    }

    /** The systemd of this machine, if it has one. */
    Optional<Systemd> systemd(Scope scope) {
        return Systemd.here(scope, jangada.folders());
    }

    /** The timer that backs up this cluster: the one installed for it, else that of the Debian package, which has its settings here. */
    Optional<Systemd.Timer> timer(Systemd systemd) {
        boolean isOfPackage = jangada.globals()
                .config()
                .filter(file -> file.toAbsolutePath().normalize().equals(PACKAGED_SETTINGS))
                .isPresent();
        return systemd.timer(name()).or(() -> isOfPackage ? systemd.packagedTimer() : Optional.empty());
    }

    /**
     * The contents of the units.
     *
     * @param program Jangada's launcher as the user names it, or null
     */
    UnitOptions order(Scope scope, @Nullable Path program) {
        return order(scope, program, List.of("schedule", "run"));
    }

    /**
     * The recorder's unit.
     *
     * @param program Jangada's launcher as the user names it, or null
     */
    RecorderUnit recorder(Scope scope, @Nullable Path program) {
        return RecorderUnit.of(order(scope, program, List.of("backup", "record")));
    }

    /** The name of the recorder's unit file. */
    String recorderFile() {
        return RecorderUnit.file(unitCluster());
    }

    private UnitOptions order(Scope scope, @Nullable Path program, List<String> command) {
        Path settings =
                jangada.globals().config().orElse(SettingsFile.DEFAULT_NAME).toAbsolutePath();
        if (!Files.exists(settings)) {
            throw new Problem(ExitCode.USAGE, CommandMessage.NO_SETTINGS);
        }
        String language = jangada.terminal().locale().getLanguage().equals("pt") ? "pt-BR" : "en";
        ScheduleSettings schedule = jangada.globals().settings().schedule();
        Path executable = program == null ? launcher() : program.toAbsolutePath();
        List<String> arguments = Stream.of(
                        member().map(known -> List.of(
                                        "--fleet",
                                        known.fleet()
                                                .toAbsolutePath()
                                                .normalize()
                                                .toString(),
                                        "--cluster",
                                        known.name()))
                                .orElse(List.of("--config", settings.normalize().toString())),
                        List.of("--lang", language),
                        jangada.globals().clusterOptions(),
                        command)
                .flatMap(List::stream)
                .toList();
        Stream.concat(Stream.of(executable.toString()), arguments.stream())
                .filter(word -> word.chars().anyMatch(Character::isISOControl))
                .findFirst()
                .ifPresent(word -> {
                    // Neither a unit nor a crontab can hold it.
                    throw new Problem(
                            ExitCode.USAGE, ScheduleCommandMessage.CONTROL_CHARACTER, Terminal.printable(word));
                });
        Optional<Duration> interval = jangada.globals().settings().timerInterval();
        return new UnitOptions(
                unitCluster(),
                executable,
                arguments,
                interval.map(every -> "*:0/" + every.toMinutes()).orElseGet(this::calendar),
                interval.isPresent() ? Duration.ZERO : schedule.randomDelay(),
                schedule.timeout(),
                needed(settings, executable),
                scope);
    }

    /** When the cluster is backed up. The timer starts more often if applications have shorter intervals. */
    String calendar() {
        return member().map(known -> FleetSchedule.calendar(known, jangada.folders()))
                .orElse(jangada.globals().settings().schedule().calendar());
    }

    /** The files that must exist before a run can start. */
    private List<Path> needed(Path settings, Path executable) {
        Settings said = jangada.globals().settings();
        RepositorySettings repository = said.repository();
        return Stream.of(
                        Optional.of(executable),
                        Optional.of(settings),
                        jangada.globals()
                                .namedKubeconfig()
                                .or(() -> said.cluster().kubeconfig()),
                        repository.passwordFile(),
                        RepositoryChoice.location(repository)
                                .flatMap(location -> location instanceof RepositoryLocation.Directory directory
                                        ? Optional.of(directory.path())
                                        : Optional.empty()))
                .flatMap(Optional::stream)
                // systemd looks for the disks of a path, not of what a link on it leads to.
                .flatMap(file -> Stream.of(file.toAbsolutePath().normalize(), Directories.resolveLinks(file)))
                .distinct()
                // No unit can hold such a path, and the run itself needs none of them in it.
                .filter(file -> file.toString().chars().noneMatch(Character::isISOControl))
                .toList();
    }

    /** Whether the installed timer matches the settings and this version; true if there are no settings to compare. */
    boolean isCurrent(Systemd systemd) {
        return !hasSettings() || systemd.isCurrent(UnitFiles.of(order(systemd.scope(), ANY_PROGRAM)));
    }

    /** The same for the recorder. */
    boolean isRecorderCurrent(Systemd systemd) {
        return !hasSettings() || systemd.isCurrent(recorder(systemd.scope(), ANY_PROGRAM));
    }

    private boolean hasSettings() {
        return Files.exists(jangada.globals().config().orElse(SettingsFile.DEFAULT_NAME));
    }

    /** Warnings about valid settings that probably do not do what is wanted. */
    List<Problem> warnings() {
        Path settings = jangada.globals().config().orElse(SettingsFile.DEFAULT_NAME);
        return SettingsFile.read(settings, jangada.folders().home())
                .warnings(Clock.system(ZoneId.systemDefault()))
                .stream()
                .map(Mistake::problem)
                .toList();
    }

    /** The launcher in the archive, beside the Java runtime of this process. */
    private static Path launcher() {
        Path runtime = Path.of(System.getProperty("java.home"));
        Path launcher = runtime.resolveSibling("bin").resolve("jangada");
        if (!Files.isExecutable(launcher)) {
            throw new Problem(ExitCode.USAGE, ScheduleCommandMessage.NO_PROGRAM);
        }
        return launcher;
    }

    /** The files that a timer of root runs or reads although other users can change them, each with the reason. */
    List<Problem> filesOpenToOthers(UnitOptions order) {
        Settings settings = jangada.globals().settings();
        var files = new ArrayList<Path>(
                List.of(order.program(), jangada.globals().config().orElse(SettingsFile.DEFAULT_NAME)));
        jangada.globals().cluster().api().kubeconfig().ifPresent(files::add);
        Stream.concat(
                        Stream.of(settings.repository()),
                        settings.copies().stream().map(CopySettings::repository))
                .flatMap(repository -> Stream.of(repository.passwordFile(), repository.credentialsFile()))
                .forEach(file -> file.ifPresent(files::add));
        files.add(ShellVariables.of(jangada, order.scope()).kept());
        settings.drill().etcdBinary().ifPresent(files::add);
        settings.drill().apiServerBinary().ifPresent(files::add);
        settings.programs().stream()
                .filter(program -> program.contains("/"))
                .map(Path::of)
                .forEach(files::add);
        TrustedWriters root = TrustedWriters.ofRoot();
        return files.stream()
                .filter(Files::exists)
                .flatMap(file -> root.untrusted(file).stream())
                .toList();
    }
}
