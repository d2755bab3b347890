package dev.jangada.cli.restore;

import dev.jangada.cli.access.RepositoryAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.problem.ExitCode;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreReport;
import java.io.IOException;
import java.nio.file.Files;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code jangada restore undo}: undoes a restore, with a plan of its own. */
@Command(name = "undo")
final class RestoreUndoCommand extends EarlierRestoreCommand {

    /** Only needed to undo a restore that has overwritten volume data or Secrets. */
    @Mixin
    private RepositoryAccessOptions repository = new RepositoryAccessOptions();

    RestoreUndoCommand(Jangada jangada, RestoreCommand restore) {
        super(jangada, restore);
    }

    @Override
    public Integer call() throws IOException {
        RestoreFolder done = earlier("undo", repository.cluster(jangada));
        done.repositoryCopy().ifPresent(copy -> repository.preferCopy(jangada, copy));
        try (RestoreRun undo = RestoreRun.undo(jangada, done, apply, repository)) {
            int code = finish(undo);
            if (code == ExitCode.INCOMPLETE.code() && !apply.force && keepsObjects(undo)) {
                jangada.terminal().flush();
                jangada.terminal()
                        .note(
                                RestoreCommandMessage.RESTORE_UNDO_REGARDLESS,
                                undo.followUp().with(id, "--force"));
            }
            return code;
        }
    }

    /** Whether the undo has left objects that {@code --force} takes too. A dry run has no files any more. */
    private static boolean keepsObjects(RestoreRun undo) {
        return Files.exists(undo.folder().plan())
                && RestoreReport.of(undo.folder()).failures().stream()
                        .anyMatch(failure -> failure.reason().message().yieldsToForcedUndo());
    }
}
