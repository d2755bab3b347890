package dev.jangada.operations.recover;

import dev.jangada.backup.Backups;
import dev.jangada.backup.export.Export;
import dev.jangada.backup.format.BackedUpServer;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.replay.ReplayedSnapshot;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.files.Directories;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.UnfinishedDirectory;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.restore.LocalCopy;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.restore.hosts.HostFilesBackup;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

/** Exports a backup for the restore procedure of a distribution that manages its control plane itself. No host is contacted. */
public final class OwnRecovery implements AutoCloseable {

    /** As for Jangada's own recoveries. */
    private static final long REVISION_BUMP = 1_000_000_000;

    private final Cluster cluster;
    private final Repository repository;
    private final StoredEtcdData data;
    private final OwnProcedure procedure;

    private OwnRecovery(Cluster cluster, Repository repository, StoredEtcdData data) {
        this.cluster = cluster;
        this.repository = repository;
        this.data = data;
        var backups = new Backups(repository);
        this.procedure = new OwnProcedure(
                RecoveryScope.platform(backups, data.backup()),
                backups.manifest(data.backup()),
                BackupEtcdSnapshot.of(repository, data.backup()).archive().isPresent());
    }

    /** Whether {@link Recover} has refused a cluster because this is the way to recover it. */
    public static boolean isNeeded(Problem problem) {
        return problem.message() == RecoveryMessage.OWN_PROCEDURE;
    }

    /**
     * Finds the backup, by default the latest.
     *
     * @throws Problem if the request names no backup, or one without a snapshot
     */
    public static OwnRecovery plan(Cluster cluster, RecoverRequest request) {
        String from = request.from().orElse(SourceName.StoredBackup.LATEST.toString());
        if (request.fromHost().isPresent() || !(SourceName.parse(from) instanceof SourceName.StoredBackup name)) {
            throw new Problem(ExitCode.USAGE, RecoveryMessage.OWN_NEEDS_BACKUP, from);
        }
        Repository repository = cluster.repository().open();
        try {
            StoredEtcdData data = StoredEtcdData.findToRestore(cluster, new Backups(repository), name);
            try {
                if (data.revision() < data.snapshot().revision()) {
                    throw new Problem(
                            ExitCode.USAGE,
                            RecoveryMessage.OWN_EARLIER_REVISION,
                            from,
                            data.backup().sourceName());
                }
                return new OwnRecovery(cluster, repository, data);
            } catch (RuntimeException e) {
                data.close();
                throw e;
            }
        } catch (RuntimeException e) {
            repository.close();
            throw e instanceof Problem problem && problem.message() == BackupMessage.NO_ETCD
                    ? new Problem(problem, ExitCode.USAGE, RecoveryMessage.OWN_WITHOUT_DATASTORE, from)
                    : e;
        }
    }

    /** The backup or moment, as a source. */
    public String source() {
        return data.backup().sourceName()
                + (data.revision() == data.snapshot().revision() ? "" : "@" + data.revision());
    }

    /** The time of its data. */
    public Instant time() {
        return data.time();
    }

    public OwnProcedure procedure() {
        return procedure;
    }

    /** Where {@link #export} writes. */
    public Path directory() {
        return cluster.stateFolder()
                .resolve("exports")
                .resolve(data.backup().id().brief() + "-" + data.revision());
    }

    /**
     * Writes the files that the procedure needs. Only the user can read them, and they replace an earlier export of the same data.
     *
     * @throws Problem if the backup is damaged, or they cannot be written
     */
    public void export() {
        Path directory = directory();
        try (var unfinished = UnfinishedDirectory.in(PrivateFiles.createDirectories(directory.resolveSibling("")))) {
            Path files = PrivateFiles.createDirectory(unfinished.path().resolve("files"));
            write(files);
            if (Files.exists(directory)) {
                Directories.delete(directory);
            }
            Files.move(files, directory);
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    private void write(Path files) {
        Backup backup = data.backup();
        var export = new Export(repository, backup);
        Path database = files.resolve(data.snapshot().fileName());
        if (data.snapshot().isSqlite()) {
            var _ = export.etcd(database);
        } else {
            try (EtcdFile snapshot = data.open()) {
                var _ = Export.etcd(
                        () -> ReplayedSnapshot.raised(snapshot.bolt(), data.newestRevision() + REVISION_BUMP, files),
                        database);
            }
        }
        if (procedure.hasArchive()) {
            export.file(BackupEtcdSnapshot.ARCHIVE_PATH, files.resolve(OwnProcedure.ARCHIVE));
        }
        procedure
                .server()
                .filter(server -> server.token() != BackedUpServer.Token.MISSING)
                .ifPresent(server -> export.file(server.tokenPath(), files.resolve(OwnProcedure.TOKEN)));
        var hosts = new HostFilesBackup(cluster, repository, backup);
        List<LocalCopy.Part> parts = BackedUpFiles.hosts(repository, backup).stream()
                .map(host -> {
                    LocalCopy.Part all = hosts.select(host, List.of());
                    return new LocalCopy.Part(host, all.saved(), all.paths());
                })
                .toList();
        if (!parts.isEmpty()) {
            var _ = LocalCopy.write(files.resolve(BackupLayout.HOSTS), parts);
        }
    }

    @Override
    public void close() {
        try (repository) {
            data.close();
        }
    }
}
