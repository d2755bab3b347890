package dev.jangada.cli.backup;

import dev.jangada.backup.format.Backup;
import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code jangada backup unpin}: leaves a backup to the retention rules. */
@Command(name = "unpin")
final class BackupUnpinCommand implements Callable<Integer> {
    private final Jangada jangada;

    @Parameters(paramLabel = "ID", descriptionKey = "backup.pin.id")
    private String id;

    @Mixin
    private BackupAccessOptions use;

    @SuppressWarnings("NullAway.Init") // picocli fills the fields in
    BackupUnpinCommand(Jangada jangada) {
        this.jangada = jangada;
    }

    @Override
    public Integer call() {
        try (Repository repository = use.open(jangada)) {
            Backup backup = use.browse(jangada, repository).find(id, false);
            boolean wasPinned = new PinBackup(use.cluster(jangada), repository).unpin(backup);
            jangada.terminal()
                    .say(
                            wasPinned ? BackupCommandMessage.UNPINNED : BackupCommandMessage.NOT_PINNED,
                            backup.id().brief(),
                            backup.time());
        }
        return ExitCode.DONE.code();
    }
}
