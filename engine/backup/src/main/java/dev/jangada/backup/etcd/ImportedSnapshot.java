package dev.jangada.backup.etcd;

import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.format.EtcdSnapshotInfo.Origin;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.KineDatabase;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** What a {@link SnapshotProducer} has written, verified. */
public final class ImportedSnapshot implements TakenSnapshot {

    private final String source;
    private final Instant takenAt;
    private final WorkDirectory directory;
    private final SortedMap<String, Path> files = new TreeMap<>();
    private final List<Problem> warnings = new ArrayList<>();
    private @Nullable WorkingSnapshot snapshot;

    private ImportedSnapshot(String source, Instant takenAt, WorkDirectory directory) {
        this.source = source;
        this.takenAt = takenAt;
        this.directory = directory;
    }

    /**
     * Takes a snapshot and verifies it.
     *
     * @param checking called when it was received completely
     * @throws Problem if there is none, it is damaged, or the disk is full
     */
    public static ImportedSnapshot take(SnapshotProducer producer, Path workFolder, Clock clock, Runnable checking) {
        var taken = new ImportedSnapshot(producer.name(), clock.instant(), new WorkDirectory(workFolder));
        try {
            Path output = taken.directory.resolve("output");
            try {
                producer.writeTo(output);
            } catch (IOException e) {
                throw taken.directory.failure(e);
            }
            checking.run();
            taken.verify(output, workFolder);
            if (producer.keepsArchive() && EtcdFile.isArchive(output)) {
                taken.files.put(BackupLayout.ARCHIVE, output);
            }
            return taken;
        } catch (RuntimeException e) {
            taken.close();
            throw e;
        }
    }

    private void verify(Path output, Path workFolder) {
        try {
            snapshot = WorkingSnapshot.open(
                    output,
                    workFolder,
                    this::keep,
                    remark -> warnings.add(new Problem(ExitCode.DONE, BackupMessage.SNAPSHOT_REMARK, source, remark)));
            if (!isSqlite() && !snapshot.mvcc().file().hasTrailer()) {
                throw new Problem(ExitCode.CORRUPT, BackupMessage.SNAPSHOT_WITHOUT_CHECKSUM);
            }
            snapshot.faults(1).stream().findFirst().ifPresent(fault -> {
                throw fault;
            });
        } catch (Problem problem) {
            // Exit code 4 would say that a stored backup is damaged.
            throw new Problem(problem, ExitCode.FAILED, BackupMessage.SNAPSHOT_UNUSABLE, source, problem);
        }
    }

    private void keep(KineDatabase database) {
        database.requireIntactIndexes();
        try {
            files.put(BackupLayout.SQLITE, Files.copy(database.file(), directory.resolve(BackupLayout.SQLITE)));
        } catch (IOException e) {
            throw directory.failure(e);
        }
    }

    /** Whether the program's output was an archive, which is stored too. */
    public boolean hasArchive() {
        return files.containsKey(BackupLayout.ARCHIVE);
    }

    private boolean isSqlite() {
        return files.containsKey(BackupLayout.SQLITE);
    }

    @Override
    public WorkingSnapshot snapshot() {
        return Objects.requireNonNull(snapshot);
    }

    @Override
    public Instant takenAt() {
        return takenAt;
    }

    @Override
    public String source() {
        return source;
    }

    @Override
    public EtcdSnapshotInfo info() {
        Mvcc keys = snapshot().mvcc();
        Path sqlite = directory.resolve(BackupLayout.SQLITE);
        try {
            return new EtcdSnapshotInfo(
                    takenAt,
                    source,
                    "",
                    "",
                    "",
                    keys.currentRevision(),
                    keys.compactRevision(),
                    0,
                    0,
                    isSqlite() ? Files.size(sqlite) : snapshot().size(),
                    isSqlite()
                            ? sha256(sqlite)
                            : snapshot().data(takenAt, source).digest().orElseThrow(),
                    isSqlite() ? 0 : snapshot().hashKv(),
                    EtcdSnapshotInfo.NO_MEMBER,
                    isSqlite() ? Origin.SQLITE : Origin.PROGRAM);
        } catch (IOException e) {
            throw directory.failure(e);
        }
    }

    private static String sha256(Path file) throws IOException {
        try (var content = new DigestInputStream(Files.newInputStream(file), Id.sha256())) {
            content.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(content.getMessageDigest().digest());
        }
    }

    @Override
    public void forEachFile(FileSink sink) throws IOException {
        for (Map.Entry<String, Path> file : files.entrySet()) {
            try (InputStream content = Files.newInputStream(file.getValue())) {
                sink.accept(file.getKey(), Files.size(file.getValue()), content);
            }
        }
        if (!isSqlite()) {
            sink.accept(BackupLayout.SNAPSHOT, snapshot().size(), snapshot().stream());
        }
    }

    @Override
    public List<Problem> warnings() {
        return warnings;
    }

    @Override
    public void close() {
        try (directory) {
            if (snapshot != null) {
                snapshot.close();
            }
        }
    }
}
