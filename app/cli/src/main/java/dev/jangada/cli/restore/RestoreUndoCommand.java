package dev.jangada.cli.restore;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.kube.cluster.restore.RestoreFolder;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada restore undo}: undoes a restore, with a plan of its own. */
@Command(name = "undo")
final class RestoreUndoCommand extends EarlierRestoreCommand {

    /** Only needed to undo a restore that has overwritten volume data. */
    @Mixin
    private RepositoryAccessOptions repository = new RepositoryAccessOptions();

    RestoreUndoCommand(Jangada jangada, RestoreCommand restore) {
        super(jangada, restore);
    }

    @Override
    public Integer call() throws IOException {
        RestoreFolder done = earlier("undo");
        done.repositoryCopy().ifPresent(copy -> repository.preferCopy(jangada, copy));
        try (RestoreRun undo = RestoreRun.undo(jangada, done, apply.cluster(), repository)) {
            return finish(undo);
        }
    }
}
