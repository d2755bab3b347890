package dev.jangada.drill.upgrade;

import dev.jangada.drill.controlplane.DrillControlPlane;
import dev.jangada.drill.controlplane.ServerExit;
import dev.jangada.drill.programs.InstalledProgram;
import dev.jangada.hosts.facts.ExitReason;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Severity;
import java.util.List;
import java.util.Optional;

/**
 * Starts the next API server. The server names only the first setting that it refuses, so each is reported and removed until it starts.
 */
final class NextApiServer {

    private final DrillControlPlane controlPlane;
    private final InstalledProgram program;
    private final Optional<InstallerFlags> installer;
    private final Differences found;
    private List<String> backupFlags;
    private List<String> drillFlags;

    NextApiServer(
            DrillControlPlane controlPlane,
            InstalledProgram program,
            Optional<InstallerFlags> installer,
            Differences found) {
        this.controlPlane = controlPlane;
        this.program = program;
        this.installer = installer;
        this.found = found;
        this.backupFlags = controlPlane.backupFlags();
        this.drillFlags = controlPlane.flags();
    }

    /**
     * Replaces the current server, and reports the settings that it refuses or that the installer will omit.
     *
     * @return false if the server exits for a reason that is not a single setting
     */
    boolean start() {
        boolean hasStarted = startWithoutRefusedSettings();
        installer.ifPresent(each -> each.lostFrom(backupFlags).forEach(found::add));
        return hasStarted;
    }

    private boolean startWithoutRefusedSettings() {
        boolean isRefused;
        do {
            isRefused = remove(parseBackupFlags(), backupFlags);
        } while (isRefused);
        while (true) {
            Optional<ServerExit> exit = controlPlane.restartApiServer(program, drillFlags);
            if (exit.isEmpty()) {
                return true;
            }
            if (!remove(exit.get().log(), drillFlags)) {
                String reason = refusal(controlPlane, exit.get());
                found.add(Difference.of(Severity.ERROR, "kube-apiserver", UpgradeMessage.API_SERVER_EXITS, reason));
                return false;
            }
        }
    }

    /**
     * Why a server refused to start.
     *
     * @throws Problem if it exited after a signal, or because its machine is slow or full
     */
    static String refusal(DrillControlPlane controlPlane, ServerExit exit) {
        if (!exit.isRefusal()) {
            throw controlPlane.stopped(exit);
        }
        return exit.reason();
    }

    /** A drill omits flags such as those for OIDC and auditing. With {@code --version}, the server parses them without starting. */
    private String parseBackupFlags() {
        return controlPlane.parse(program, backupFlags).map(ServerExit::log).orElse("");
    }

    /** Reports and removes the setting that the error in a log names; false if it names none. */
    private boolean remove(String log, List<String> flags) {
        String error = Setting.errorIn(log);
        Optional<Setting> named = Setting.namedBy(error, flags);
        if (named.isEmpty()) {
            return false;
        }
        Setting setting = named.get();
        String cause = ExitReason.readable(Setting.cause(error));
        if (!setting.isIn(backupFlags)) {
            throw new Problem(ExitCode.FAILED, UpgradeMessage.DRILL_FLAG_REFUSED, program.version(), cause);
        }
        String subject = setting.toString();
        found.add(installer
                .flatMap(each -> each.droppedBy(setting))
                .map(name -> Difference.of(Severity.NOTE, subject, UpgradeMessage.SETTING_DROPPED, subject, name))
                .orElseGet(
                        () -> Difference.of(Severity.ERROR, subject, UpgradeMessage.SETTING_REFUSED, subject, cause)));
        backupFlags = setting.removeFrom(backupFlags);
        drillFlags = setting.removeFrom(drillFlags);
        return true;
    }
}
