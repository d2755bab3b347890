package dev.jangada.operations.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.hosts.restore.SavedPaths;
import dev.jangada.repair.diagnosis.HostBackup;
import dev.jangada.repository.Repository;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Finds the files of hosts in the backups of a cluster.
 *
 * @param repository provides the open repository, if there is one
 * @param clusterName finds the name that the cluster's backups have
 */
record HostBackups(Supplier<Optional<Repository>> repository, Function<Backups, Optional<String>> clusterName) {
    /** Each backup that is looked at costs a request to the store. */
    private static final int MAX_BACKUPS = 10;

    /** The newest intact backup for which a host was read to the end. */
    Optional<HostBackup> last(String host) {
        return repository.get().map(Backups::new).flatMap(backups -> {
            List<Backup> all = clusterName
                    .apply(backups)
                    .map(name -> backups.list(Optional.of(name)))
                    .orElse(List.of());
            return backups.time(all).correctlyDated(all).reversed().stream()
                    .limit(MAX_BACKUPS)
                    .flatMap(backup -> files(backups, backup, host).stream())
                    .findFirst();
        });
    }

    private static Optional<HostBackup> files(Backups backups, Backup backup, String host) {
        return backups.manifestIfIntact(backup).stream()
                .flatMap(manifest -> manifest.hostFiles().hosts().stream())
                .filter(saved -> saved.name().equals(host) && saved.isRead())
                .findFirst()
                .map(saved -> new HostBackup(
                        backup.sourceName(),
                        backup.time(),
                        new SavedPaths(BackedUpFiles.of(backups.repository(), backup, host), saved.paths())));
    }
}
