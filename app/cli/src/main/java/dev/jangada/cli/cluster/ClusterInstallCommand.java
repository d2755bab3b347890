package dev.jangada.cli.cluster;

import dev.jangada.cli.common.CommandRunner;
import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import dev.jangada.operations.setup.DetectedSettings;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.problem.ExitCode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code jangada cluster install}: installs a cluster with Kubespray, or continues a failed install. */
@Command(name = "install")
final class ClusterInstallCommand extends ChangeCommand {

    private final CommandRunner runner;

    ClusterInstallCommand(Jangada jangada, CommandRunner runner) {
        super(jangada);
        this.runner = runner;
    }

    @Override
    ChangeRequest request() {
        return ChangeRequest.install();
    }

    @Override
    List<String> words() {
        return List.of("install");
    }

    @Override
    ExitCode showAndRun(ChangeCluster change) {
        requireOperator(change);
        show(change);
        return run(change, change.installed().isEmpty() ? askForSnapshots() : Optional.empty(), () -> {});
    }

    /** The exit code stays that of the installation. */
    @Override
    void afterSuccess(Path inventory) {
        Terminal terminal = jangada.terminal();
        Optional<String> source =
                AwaitedCluster.sourceToRecover(jangada.globals().cluster());
        if (source.isPresent()) {
            terminal.hint(
                    ClusterMessage.RECOVER_NEXT,
                    jangada.globals().followUp("jangada", "recover", "run", "--from", source.get()));
            return;
        }
        boolean hasKubeconfig = DetectedSettings.kubeconfigOf(inventory).isPresent();
        if (hasKubeconfig && !jangada.globals().yes() && Confirmation.ask(jangada, ClusterMessage.ASK_SETUP)) {
            var words = new ArrayList<>(List.of("setup", "--inventory", inventory.toString()));
            jangada.globals().config().ifPresent(file -> words.addAll(List.of("--config", file.toString())));
            words.addAll(List.of("--lang", terminal.locale().toLanguageTag()));
            if (runner.run(terminal, words.toArray(String[]::new)) == ExitCode.DONE.code()) {
                return;
            }
        }
        terminal.hint(
                ClusterMessage.SETUP_NEXT,
                jangada.globals().followUp("jangada", "setup", "--inventory", inventory.toString()));
    }

    /** Snapshots of virtual machines are the only way back to clean hosts. Both answers continue; scripts get a reminder instead. */
    private Optional<Boolean> askForSnapshots() {
        if (jangada.globals().yes() || !jangada.terminal().canAsk()) {
            jangada.terminal().note(ClusterMessage.SNAPSHOT_REMINDER);
            return Optional.empty();
        }
        return Optional.of(Confirmation.ask(jangada, ClusterMessage.ASK_SNAPSHOTS));
    }

    @Override
    void confirm(ChangeCluster change) {
        Confirmation.require(
                jangada,
                change.installed().isEmpty() ? ClusterMessage.ASK_INSTALL : ClusterMessage.ASK_INSTALL_AGAIN,
                change.inventory()
                        .planned()
                        .values()
                        .kubernetes()
                        .map(String::valueOf)
                        .orElse("?"),
                change.plan().hosts().size(),
                String.join(", ", change.plan().hosts()));
    }
}
