package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code jangada cluster remove-node}: removes hosts from the cluster. */
@Command(name = "remove-node")
final class ClusterRemoveNodeCommand extends ChangeCommand {

    @Parameters(arity = "1..*", paramLabel = "HOST", descriptionKey = "cluster.remove-node.hosts")
    private List<String> hosts;

    @Option(names = ChangeCommand.SWEEP, descriptionKey = "cluster.remove-node.sweep")
    private boolean isSwept;

    @Mixin
    private FreshBackupOptions backup = new FreshBackupOptions();

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    ClusterRemoveNodeCommand(Jangada jangada) {
        super(jangada);
    }

    @Override
    ChangeRequest request() {
        return ChangeRequest.removeNodes(hosts, isSwept, backup.backups(jangada));
    }

    @Override
    List<String> words() {
        var words = new ArrayList<>(List.of("remove-node"));
        words.addAll(hosts);
        words.addAll(backup.arguments());
        if (isSwept) {
            words.add(SWEEP);
        }
        return words;
    }

    @Override
    void confirm(ChangeCluster change) {
        Confirmation.require(
                jangada,
                change.plan().runsKubespray() ? ClusterMessage.ASK_REMOVE : ClusterMessage.ASK_REMOVE_LOST,
                String.join(", ", change.plan().hosts()));
    }
}
