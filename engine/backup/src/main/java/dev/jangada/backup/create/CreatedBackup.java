package dev.jangada.backup.create;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.write.WrittenSnapshot;
import java.time.Duration;
import java.util.Optional;

/**
 * The result of creating a backup.
 *
 * @param manifest its manifest, with warnings and gaps to show to the user
 * @param written how much new data was written to the repository
 * @param took how long it took
 * @param lockLeftBehind why the repository's lock could not be deleted, if it could not
 */
public record CreatedBackup(
        Backup backup,
        BackupManifest manifest,
        WrittenSnapshot written,
        Duration took,
        Optional<Problem> lockLeftBehind) {

    /** Whether it was taken from an empty or another cluster, or has failed to confirm a new one. */
    public boolean isOfUnconfirmedCluster() {
        return whyUnconfirmed().isPresent();
    }

    /** The warning of a backup that {@link #isOfUnconfirmedCluster}. */
    public Optional<Problem> whyUnconfirmed() {
        return manifest.warnings().stream()
                .filter(warning ->
                        warning.is(BackupMessage.CLUSTER_CHANGED) || warning.is(BackupMessage.NOT_A_NEW_CLUSTER))
                .findFirst();
    }
}
