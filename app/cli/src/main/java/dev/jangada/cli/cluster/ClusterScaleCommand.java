package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Confirmation;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.install.ChangeCluster;
import dev.jangada.operations.install.ChangeRequest;
import dev.jangada.problem.ExitCode;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** {@code jangada cluster scale}: adds the hosts that are in the inventory and not in the cluster yet. */
@Command(name = "scale")
final class ClusterScaleCommand extends ChangeCommand {

    ClusterScaleCommand(Jangada jangada) {
        super(jangada);
    }

    @Override
    ChangeRequest request() {
        return ChangeRequest.scale();
    }

    @Override
    List<String> words() {
        return List.of("scale");
    }

    @Override
    ExitCode showAndRun(ChangeCluster change) {
        if (change.hasNothingToAdd()) {
            jangada.terminal().note(ClusterMessage.NOTHING_TO_ADD);
            return run(change, Optional.empty(), () -> {});
        }
        return super.showAndRun(change);
    }

    @Override
    void confirm(ChangeCluster change) {
        Confirmation.require(
                jangada,
                ClusterMessage.ASK_SCALE,
                String.join(", ", change.plan().hosts()));
    }
}
