package dev.jangada.backup.schedule;

import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.files.ChildProcess;
import dev.jangada.files.Directories;
import dev.jangada.files.UserFolders;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Installs and queries units of systemd, of the system or of a user.
 *
 * @param scope system or user
 * @param directory the directory for unit files of the administrator
 * @param stamps the directory in which systemd stores when timers last elapsed
 * @param systemctl the path of {@code systemctl}
 */
public record Systemd(Scope scope, Path directory, Path stamps, Path systemctl) {

    /** Source: systemd.exec(5), process exit codes: EXIT_EXEC. */
    private static final int EXIT_EXEC = 203;

    /** The settings file in a service, quoted as {@link UnitFiles} does. */
    private static final Pattern SETTINGS =
            Pattern.compile("(?m)^ExecStart=.*? \"--config\" \"((?:[^\"\\\\]|\\\\.)*+)\"");

    /**
     * The running systemd, if there is one.
     *
     * @param user the user for {@link Scope#USER}
     */
    public static Optional<Systemd> here(Scope scope, UserFolders user) {
        // Source: sd_booted(3).
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            return Optional.empty();
        }
        return Optional.of(new Systemd(scope, directory(scope, user), stamps(scope, user), Path.of("systemctl")));
    }

    /** Whether the units of this user run without a login. Source: loginctl(1), enable-linger. */
    public static boolean lingers() {
        return Files.exists(Path.of("/var/lib/systemd/linger", System.getProperty("user.name")));
    }

    private static Path directory(Scope scope, UserFolders user) {
        return scope == Scope.SYSTEM
                ? Path.of("/etc/systemd/system")
                : user.config().resolve("systemd").resolve("user");
    }

    /** Source: systemd.timer(5), Persistent; timer_setup_persistent() of systemd. */
    private static Path stamps(Scope scope, UserFolders user) {
        Path base = scope == Scope.SYSTEM ? Path.of("/var/lib") : user.data();
        return base.resolve("systemd").resolve("timers");
    }

    /**
     * Tests whether systemd can start a program. SELinux, for example, forbids programs in home directories, and the
     * first scheduled run would fail.
     *
     * @param program the absolute path; it is run with {@code --version}
     * @throws Problem if systemd cannot start it; not if systemd cannot be asked
     */
    public void tryToStart(Path program) {
        var command = new ArrayList<String>();
        command.add(String.valueOf(systemctl.resolveSibling("systemd-run")));
        if (scope == Scope.USER) {
            command.add("--user");
        }
        command.addAll(List.of("--quiet", "--wait", "--collect", program.toString(), "--version"));
        try {
            if (ChildProcess.run(command).exit() == EXIT_EXEC) {
                throw new Problem(ExitCode.FAILED, ScheduleMessage.PROGRAM_NOT_STARTED, program);
            }
        } catch (IOException notThere) {
            return;
        }
    }

    /**
     * Installs the units and starts the timer. Replaces installed units; a run in progress is not interrupted.
     *
     * @throws Problem if that fails; the unit files are unchanged then
     */
    public void install(UnitFiles units) {
        install(Map.of(units.serviceFile(), units.service(), units.timerFile(), units.timer()), units.timerFile());
    }

    /**
     * Installs and starts the recorder. One that is running is restarted.
     *
     * @throws Problem if that fails; the unit file is unchanged then
     */
    public void install(RecorderUnit unit) {
        install(Map.of(unit.file(), unit.text()), unit.file());
    }

    private void install(Map<String, String> files, String started) {
        Map<String, Optional<byte[]>> before = new LinkedHashMap<>();
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_WRITE, directory, FileFailure.reason(e));
        }
        files.keySet().forEach(file -> before.put(file, content(file)));
        try {
            files.forEach(this::write);
            tell("daemon-reload");
            tell("enable", "--now", started);
            // An active unit keeps its old calendar or command until it is restarted.
            tell("restart", started);
        } catch (Problem problem) {
            before.forEach(this::restore);
            forgetQuietly();
            boolean isElsewhere = scope == Scope.USER
                    && !directory.endsWith(".config/systemd/user")
                    && String.valueOf(problem.getMessage()).contains("does not exist");
            throw isElsewhere
                    ? new Problem(problem, problem.exitCode(), ScheduleMessage.OTHER_CONFIG_HOME, problem, directory)
                    : problem;
        }
    }

    /**
     * Stops the timer and removes the units. Also removes what systemd remembers of them: a failed state, which it
     * would list for ever, and the last trigger time, which would start a run as soon as the timer is installed again.
     *
     * @param name the name of the units
     * @throws Problem if they are not installed, or cannot be removed
     */
    public void remove(String name) {
        String timer = name + ".timer";
        String service = name + ".service";
        if (content(timer).isEmpty() && content(service).isEmpty()) {
            throw new Problem(ExitCode.FAILED, ScheduleMessage.NOT_INSTALLED, timer);
        }
        tell("disable", "--now", timer);
        resetFailed(service);
        restore(timer, Optional.empty());
        restore(service, Optional.empty());
        delete(stamps.resolve("stamp-" + timer));
        tell("daemon-reload");
    }

    /**
     * Stops the recorder and removes its unit.
     *
     * @throws Problem if it is not installed, or cannot be removed
     */
    public void removeRecorder(String file) {
        if (content(file).isEmpty()) {
            throw new Problem(ExitCode.FAILED, ScheduleMessage.RECORDER_NOT_INSTALLED, file);
        }
        tell("disable", "--now", file);
        resetFailed(file);
        restore(file, Optional.empty());
        tell("daemon-reload");
    }

    private void resetFailed(String service) {
        if (tell("show", "--value", "--property=ActiveState", service).equals("failed")) {
            tell("reset-failed", service);
        }
    }

    /**
     * The state of a service.
     *
     * @param enabled systemd's word: {@code enabled}, {@code disabled} …
     * @param active systemd's word: {@code active} while it runs, {@code activating} between restarts
     */
    public record Service(String enabled, String active) {}

    /** The state of a service; empty if it is not installed. */
    public Optional<Service> service(String file) {
        return content(file)
                .map(_ -> show(file, "UnitFileState,ActiveState"))
                .map(said -> new Service(said.getOrDefault("UnitFileState", ""), said.getOrDefault("ActiveState", "")));
    }

    /** The names of all unit files in the directory where units are installed. */
    public List<String> files() {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName())).toList();
        } catch (NoSuchFileException none) {
            return List.of();
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_READ, directory, FileFailure.reason(e));
        }
    }

    /**
     * Finds another settings file that uses the timer or the recorder of a cluster name. A file that is gone does not count, because it was
     * moved or its units cannot run.
     *
     * @param settings the file that is about to be installed
     */
    public Optional<Path> otherSettings(String cluster, Path settings) {
        return Stream.of(UnitFiles.name(cluster) + ".service", RecorderUnit.file(cluster))
                .flatMap(file -> text(file).stream())
                .flatMap(service -> SETTINGS.matcher(service).results())
                .map(match -> Path.of(match.group(1)
                        .replaceAll("\\\\(.)", "$1")
                        .replace("%%", "%")
                        .replace("$$", "$")))
                .filter(file -> !Files.notExists(file)
                        && !Directories.resolveLinks(file).equals(Directories.resolveLinks(settings)))
                .findFirst();
    }

    /** Whether a unit file is installed. */
    public boolean has(String file) {
        return content(file).isPresent();
    }

    /** Whether the installed recorder is up to date; also true if none is installed. */
    public boolean isCurrent(RecorderUnit unit) {
        return text(unit.file()).map(unit::doesTheSameAs).orElse(true);
    }

    /**
     * The state of a timer.
     *
     * @param enabled systemd's word: {@code enabled}, {@code disabled} …
     * @param active systemd's word: {@code active} while it is waiting
     * @param next when it triggers next, as systemd prints it; empty if never
     * @param last when it last triggered, as systemd prints it; empty if never
     */
    public record Timer(String enabled, String active, String next, String last) {}

    /** Whether the installed units are up to date; also true if none are installed. */
    public boolean isCurrent(UnitFiles units) {
        Optional<String> service = text(units.serviceFile());
        Optional<String> timer = text(units.timerFile());
        return service.isEmpty()
                || timer.isEmpty()
                || units.doesTheSameAs(new UnitFiles(units.name(), service.get(), timer.get()));
    }

    private Optional<String> text(String file) {
        return content(file).map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    /** Mounts the disk that {@code /etc/fstab} has for a directory. Returns whether it is mounted. */
    public boolean mount(Path point) {
        try {
            tell("start", MountUnits.name(point));
            return true;
        } catch (Problem stillMissing) {
            return false;
        }
    }

    /** The state of a timer; empty if it is not installed. */
    public Optional<Timer> timer(String name) {
        return content(name + ".timer").isEmpty() ? Optional.empty() : Optional.of(state(name));
    }

    /** The state of the timer that the Debian package brings; empty if it is not there, or not enabled. */
    public Optional<Timer> packagedTimer() {
        return scope == Scope.SYSTEM && Files.exists(Path.of("/usr/lib/systemd/system/jangada.timer"))
                ? Optional.of(state("jangada")).filter(timer -> timer.enabled().equals("enabled"))
                : Optional.empty();
    }

    private Map<String, String> show(String unit, String names) {
        String said = tell("show", "--property=" + names, unit);
        Map<String, String> properties = new HashMap<>();
        said.lines().forEach(line -> {
            int equals = line.indexOf('=');
            if (equals > 0) {
                properties.put(line.substring(0, equals), line.substring(equals + 1));
            }
        });
        return properties;
    }

    private Timer state(String name) {
        Map<String, String> properties =
                show(name + ".timer", "UnitFileState,ActiveState,NextElapseUSecRealtime,LastTriggerUSec");
        return new Timer(
                properties.getOrDefault("UnitFileState", ""),
                properties.getOrDefault("ActiveState", ""),
                time(properties.getOrDefault("NextElapseUSecRealtime", "")),
                time(properties.getOrDefault("LastTriggerUSec", "")));
    }

    private static String time(String said) {
        return said.equals("n/a") || said.equals("0") ? "" : said;
    }

    private Optional<byte[]> content(String file) {
        try {
            return Optional.of(Files.readAllBytes(directory.resolve(file)));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, ScheduleMessage.CANNOT_READ, directory.resolve(file), FileFailure.reason(e));
        }
    }

    private void write(String file, String text) {
        ScheduleOutput.writePublic(directory.resolve(file), text.getBytes(StandardCharsets.UTF_8));
    }

    private void restore(String file, Optional<byte[]> content) {
        Path path = directory.resolve(file);
        if (content.isPresent()) {
            ScheduleOutput.writePublic(path, content.get());
        } else {
            delete(path);
        }
    }

    private static void delete(Path path) {
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.CANNOT_WRITE, path, FileFailure.reason(e));
        }
    }

    /** Cleans up after a failure, and ignores further errors. */
    private void forgetQuietly() {
        try {
            tell("daemon-reload");
        } catch (Problem sameAgain) {
            return;
        }
    }

    private String tell(String... words) {
        var command = new ArrayList<String>();
        command.add(systemctl.toString());
        if (scope == Scope.USER) {
            command.add("--user");
        }
        command.addAll(List.of(words));
        try {
            ChildProcess.Result result = ChildProcess.run(command);
            String said = result.output();
            if (result.exit() != 0) {
                throw new Problem(
                        ExitCode.FAILED,
                        ScheduleMessage.SYSTEMCTL_FAILED,
                        String.join(" ", command),
                        result.exit(),
                        said.isEmpty() || said.endsWith(".") ? said : said + ".");
            }
            return said;
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, ScheduleMessage.SYSTEMCTL_MISSING, systemctl, FileFailure.reason(e));
        }
    }
}
