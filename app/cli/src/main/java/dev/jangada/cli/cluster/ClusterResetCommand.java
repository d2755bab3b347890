package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kubespray.run.RunningObjects;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code jangada cluster reset}: uninstalls a cluster, after it has shown what is lost. */
@Command(name = "reset")
final class ClusterResetCommand extends ChangeCommand {

    @Option(names = ChangeCommand.SWEEP, descriptionKey = "cluster.reset.sweep")
    private boolean isSwept;

    @Mixin
    private FreshBackupOptions backup = new FreshBackupOptions();

    ClusterResetCommand(Jangada jangada) {
        super(jangada);
    }

    @Override
    ChangeRequest request() {
        return ChangeRequest.reset(isSwept, backup.backups(jangada));
    }

    @Override
    List<String> words() {
        var words = new ArrayList<>(isSwept ? sweepWords() : List.of("reset"));
        words.addAll(backup.arguments());
        return words;
    }

    @Override
    List<String> sweepWords() {
        return List.of("reset", SWEEP);
    }

    @Override
    ExitCode showAndRun(ChangeCluster change) {

        if (change.isSweepOnly()) {
            return run(change, Optional.empty(), () -> {});
        }
        requireOperator(change);
        return run(change, Optional.empty(), () -> preview(change));
    }

    @Override
    void preview(ChangeCluster change) {
        List<String> hosts = change.plan().hosts();
        jangada.terminal().say(ClusterMessage.RESET_HOSTS, hosts.size(), String.join(", ", hosts));
        if (!change.isUninstalled()) {
            printObjects(change);
        }
        show(change);
    }

    private void printObjects(ChangeCluster change) {
        Terminal terminal = jangada.terminal();
        try {
            RunningObjects objects = change.runningObjects();
            terminal.say(
                    ClusterMessage.RESET_OBJECTS,
                    objects.counts().entrySet().stream()
                            .map(count -> count.getKey() + ": " + count.getValue())
                            .collect(Collectors.joining(", ")));
            terminal.say(ClusterMessage.RESET_NAMESPACES, String.join(", ", objects.namespaces()));
        } catch (Problem unknown) {
            terminal.say(ClusterMessage.RESET_UNKNOWN, unknown);
        }
    }

    @Override
    void confirm(ChangeCluster change) {
        if (change.isSweepOnly()) {
            Confirmation.require(jangada, ClusterMessage.ASK_SWEEP);
        } else {
            Confirmation.requireWord(jangada, change.clusterName(), ClusterMessage.TYPE_NAME);
        }
    }
}
