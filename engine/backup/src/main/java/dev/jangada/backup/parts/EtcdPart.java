package dev.jangada.backup.parts;

import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.etcd.ImportedSnapshot;
import dev.jangada.backup.etcd.SnapshotProducer;
import dev.jangada.backup.etcd.TakenSnapshot;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.format.BackupLayout;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.hosts.EncryptionKeyTrial;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.backup.verify.Verification;
import dev.jangada.kube.model.Gap;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.chunk.Chunking;
import dev.jangada.repository.write.DirectoryWriter;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The etcd snapshot of a backup, or the SQLite database in its place. */
final class EtcdPart implements BackupPart {

    @Override
    public void capture(CaptureContext context, ManifestDraft manifest) {
        BackupInputs inputs = context.inputs();
        manifest.etcd = inputs.taken().map(taken -> store(context, taken, manifest));
        manifest.encryptedValues = inputs.encryption().map(EncryptionKeyTrial.Result::values);
        inputs.gap().ifPresent(manifest.gaps::add);
        manifest.warnings.addAll(inputs.warnings());
        if (manifest.etcd.isEmpty()) {
            manifest.notCovered.addFirst(BackupManifest.ETCD_SNAPSHOT);
        }
    }

    private static EtcdSnapshotInfo store(CaptureContext context, TakenSnapshot taken, ManifestDraft manifest) {
        DirectoryWriter root = context.root();
        try (DirectoryWriter directory = root.directory(BackupLayout.ETCD, BackupLayout.directory())) {
            // Without a time of its own, the snapshot of an unchanged etcd is an identical tree entry, and its long
            // list of blobs is stored once.
            TakenSnapshot.FileSink sink = (name, size, content) -> directory.file(
                    name,
                    BackupLayout.file(Instant.EPOCH),
                    observed(content, size, context.request().progress()),
                    Chunking.ETCD);
            if (context.inputs().isK0s() && !(taken instanceof ImportedSnapshot imported && imported.hasArchive())) {
                storeArchive(context.request(), sink).ifPresent(manifest.gaps::add);
            }
            taken.forEachFile(sink);
        } catch (IOException e) {
            throw taken.snapshot().failure(e);
        }
        if (taken instanceof WorkingSnapshot.Taken ofMember) {
            root.file(
                    BackupLayout.SNAPSHOT_RECORD,
                    BackupLayout.file(taken.takenAt()),
                    ofMember.saved().record().toJson());
        }
        return taken.info();
    }

    /** Only the archive of {@code k0s backup} has the CAs, and {@code k0s restore} takes nothing else. */
    private static Optional<Gap> storeArchive(BackupRequest request, TakenSnapshot.FileSink sink) throws IOException {
        var missing = new Problem(ExitCode.INCOMPLETE, BackupMessage.K0S_WITHOUT_ARCHIVE);
        Optional<SnapshotProducer> program = request.etcd().flatMap(EtcdSnapshotRequest::archive);
        ImportedSnapshot output;
        try {
            output = ImportedSnapshot.take(
                    program.orElseThrow(() -> missing), request.workFolder(), request.clock(), () -> {});
        } catch (Problem problem) {
            return Optional.of(new Gap(BackupEtcdSnapshot.ARCHIVE_PATH, problem));
        }
        try (output) {
            output.forEachFile((name, size, content) -> {
                if (name.equals(BackupLayout.ARCHIVE)) {
                    sink.accept(name, size, content);
                }
            });
            return Optional.of(new Gap(BackupEtcdSnapshot.ARCHIVE_PATH, missing))
                    .filter(_ -> !output.hasArchive());
        }
    }

    /** Reports progress; closing the stream leaves the snapshot's file open. */
    private static InputStream observed(InputStream content, long total, CreateProgress progress) {
        return new FilterInputStream(content) {
            private long read;

            @Override
            public int read(byte[] target, int offset, int length) throws IOException {
                int count = super.read(target, offset, length);
                read += Math.max(0, count);
                progress.stored(read, total);
                return count;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public Optional<String> path(BackupManifest manifest) {
        return manifest.etcd().map(etcd -> "/" + BackupLayout.ETCD + "/" + etcd.fileName());
    }

    @Override
    public void verify(VerifyContext context, BackupManifest manifest) {
        manifest.etcd().ifPresent(expected -> {
            String path = BackupLayout.ETCD + "/" + expected.fileName();
            if (context.tree.find(path).isPresent()) {
                context.isEtcdVerified = matches(context, expected);
            } else {
                context.lacks(
                        new Problem(ExitCode.CORRUPT, BackupMessage.FILE_ABSENT, context.backup.sourceName(), path));
            }
        });
    }

    private static boolean matches(VerifyContext context, EtcdSnapshotInfo expected) {
        BackupEtcdSnapshot etcd = BackupEtcdSnapshot.of(context.repository, context.backup);
        try (WorkingSnapshot snapshot = etcd.extract(context.options.workFolder())) {
            context.count(etcd.file().size() + etcd.readArchive());
            List<Problem> faults = snapshot.faults(Verification.MAX_FINDINGS);
            faults.forEach(context::add);
            if (!faults.isEmpty()) {
                return false;
            }
            boolean same = etcd.file().size() == expected.size()
                    && snapshot.mvcc().currentRevision() == expected.revision()
                    && snapshot.mvcc().compactRevision() == expected.compactRevision()
                    && (expected.isSqlite() || snapshot.hashKv() == expected.hashKv());
            if (!same) {
                context.add(new Problem(
                        ExitCode.CORRUPT,
                        BackupMessage.ETCD_DIFFERS,
                        context.backup.sourceName(),
                        Long.toString(snapshot.mvcc().currentRevision()),
                        Long.toString(expected.revision())));
            }
            return same;
        }
    }
}
