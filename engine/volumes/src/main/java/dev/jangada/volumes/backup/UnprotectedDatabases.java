package dev.jangada.volumes.backup;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.database.DatabaseServer;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.store.VolumeRun;
import java.util.List;
import java.util.Optional;

/**
 * Finds the databases that make a run partial: those with neither a consistent copy nor a dump, unless the user has switched off all that
 * could have protected them.
 *
 * @param pauses whether the settings allow pauses
 * @param databaseCommands whether they allow the databases' own methods
 */
public record UnprotectedDatabases(boolean pauses, boolean databaseCommands) {

    /**
     * Names them; empty if there are none.
     *
     * @param showCommand shows the reasons and the remedies
     */
    public Optional<Problem> in(VolumeRun run, String showCommand) {
        List<VolumeRun.Stored> found = run.stored().stream()
                .filter(volume -> volume.summary().isUnprotected() && !isChosen(volume))
                .toList();
        return found.stream()
                .findFirst()
                .map(first -> new Problem(
                        ExitCode.INCOMPLETE,
                        VolumeBackupMessage.UNPROTECTED_DATABASES,
                        found.size(),
                        first.summary().name().toString(),
                        showCommand));
    }

    /** A database whose files are missing from the backup is never what the settings have asked for. */
    private boolean isChosen(VolumeRun.Stored volume) {
        boolean hasCommand = databaseCommands
                && volume.summary().database().filter(DatabaseServer::isProduct).isPresent();
        return !pauses && !hasCommand && volume.warnings().stream().anyMatch(DatabaseWarning::isAboutLiveDatabase);
    }
}
