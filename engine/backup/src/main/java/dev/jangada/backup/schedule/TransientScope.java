package dev.jangada.backup.schedule;

import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.concurrent.Backoff;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts a process that outlives the service of a scheduled run, because a timer does not start a service that is still running. The
 * process gets a scope unit of its own, and inherits the environment, the sandbox and the log of the service.
 *
 * @param name the name of the unit, without suffix
 */
public record TransientScope(Scope manager, String name) {
    private static final Backoff POLLING =
            Backoff.doubling(Duration.ofMillis(5), Duration.ofMillis(50)).withLimit(Duration.ofSeconds(30));

    /** The name of the unit. */
    public String unit() {
        return name + ".scope";
    }

    /**
     * Starts this program again, with more arguments.
     *
     * @return whether it has left the service; if not, it is not running
     */
    public boolean startAgain(String... arguments) {
        try {
            // ProcessHandle omits the arguments of a long command line.
            byte[] line = Files.readAllBytes(Path.of("/proc/self/cmdline"));
            var command = new ArrayList<>(List.of(new String(line, StandardCharsets.UTF_8).split("\0", -1)));
            command.removeLast();
            command.addAll(List.of(arguments));
            return start(command);
        } catch (IOException noSystemdRun) {
            return false;
        }
    }

    private boolean start(List<String> command) throws IOException {
        var words = new ArrayList<>(List.of("systemd-run", "--scope", "--quiet", "--collect", "--unit=" + unit()));
        // The default is the command line, which would fill the journal with the class path.
        words.add("--description=The rest of a scheduled run (Jangada)");
        if (manager == Scope.USER) {
            words.add("--user");
        }
        words.add("--");
        words.addAll(command);
        Process process = new ProcessBuilder(words).inheritIO().start();
        Backoff.Pauses pauses = POLLING.start();
        while (process.isAlive() && !pauses.isOver()) {
            if (isInScope(process)) {
                return true;
            }
            pauses.sleep();
        }
        process.destroyForcibly();
        return false;
    }

    private boolean isInScope(Process process) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), "cgroup"))
                    .contains("/" + unit());
        } catch (IOException exited) {
            return false;
        }
    }
}
