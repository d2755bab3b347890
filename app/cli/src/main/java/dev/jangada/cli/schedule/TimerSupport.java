package dev.jangada.cli.schedule;

import dev.jangada.backup.schedule.Systemd;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellWords;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.ChildProcess;
import dev.jangada.settings.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** What the timer of a new cluster needs on this machine besides its units. */
public final class TimerSupport {

    private final Jangada jangada;
    private final Scope scope = new ScopeOption().scope();

    public TimerSupport(Jangada jangada) {
        this.jangada = jangada;
    }

    public boolean hasSystemd() {
        return Systemd.here(scope, jangada.folders()).isPresent();
    }

    /** The file from which systemd gives variables to runs. */
    public Path variablesFile() {
        return variables().kept();
    }

    /** The names of the storage's variables that this shell has and scheduled runs lack. */
    public List<String> missingVariables(Settings settings) {
        return ofStorage(variables().missing(settings, true));
    }

    /** The names of those that scheduled runs do not get with the same value. */
    public List<String> conflictingVariables(Settings settings) {
        return variables().notKept(ofStorage(variables().needed(settings, true)));
    }

    /** Adds variables of this shell to {@link #variablesFile}. */
    public void store(List<String> names) {
        if (!names.isEmpty()) {
            variables().keep(names);
        }
    }

    private ShellVariables variables() {
        return ShellVariables.of(jangada, scope);
    }

    private static List<String> ofStorage(List<String> names) {
        return names.stream()
                .filter(ShellVariables.OF_STORAGE.asMatchPredicate())
                .toList();
    }

    /** Lets the units of a user run after logout and at boot. Returns whether they do. */
    public boolean keepRunning() {
        if (scope == Scope.SYSTEM || Systemd.lingers()) {
            return true;
        }
        try {
            return ChildProcess.run(List.of("loginctl", "--no-ask-password", "enable-linger"))
                            .exit()
                    == 0;
        } catch (IOException notInstalled) {
            return false;
        }
    }

    /** Warns if the units of this user stop at logout. */
    static void warnWithoutLinger(Terminal terminal, Scope scope) {
        if (scope == Scope.USER && !Systemd.lingers()) {
            terminal.warn(ScheduleCommandMessage.LINGER, ShellWords.of(List.of(System.getProperty("user.name"))));
        }
    }
}
