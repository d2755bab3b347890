package dev.jangada.repository;

import dev.jangada.problem.Problem;
import dev.jangada.repository.copy.BlobHealer;
import dev.jangada.repository.copy.CopiedSnapshot;
import dev.jangada.repository.copy.CopyResult;
import dev.jangada.repository.copy.SnapshotCopier;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.write.BlobWriter;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** Moves data from one open repository to another, under their locks. */
record RepositoryPair(Repository source, Repository target) {

    /** See {@link Repository#copyTo}. */
    CopyResult copy(Collection<Id> snapshots, Consumer<CopiedSnapshot> each, BiConsumer<Id, Problem> damaged) {
        Optional<RepositoryLock> reading = source.lockForReading();
        try {
            CopyResult result = copyLocked(snapshots, each, damaged, _ -> {});
            reading.ifPresent(RepositoryLock::ensureHeld);
            return result;
        } finally {
            reading.ifPresent(RepositoryLock::close);
        }
    }

    /**
     * Copies snapshots from a source that the caller keeps from being pruned.
     *
     * @param onRead called from any thread with the size of each piece of a pack that was copied
     */
    CopyResult copyLocked(
            Collection<Id> snapshots,
            Consumer<CopiedSnapshot> each,
            BiConsumer<Id, Problem> damaged,
            LongConsumer onRead) {
        target.requireSame();
        RepositoryLock writing = target.locks().lockShared();
        List<CopiedSnapshot> copied;
        try (writing) {
            var copier = new SnapshotCopier(
                    source.files(),
                    source.record(),
                    target.writers().filesUnder(writing),
                    target.record(),
                    writing,
                    () -> target.writers().index(writing, true),
                    target.hasKnownDamage(),
                    target.writeSettings(),
                    onRead);
            try {
                copied = copier.copy(snapshots, each, damaged);
            } finally {
                source.suspect(copier.damagedPacks());
            }
        }
        return new CopyResult(copied, writing.deletionProblem());
    }

    /** See {@link Repository#healFrom}. */
    long heal(Collection<Id> trees) {
        target.requireSame();
        Optional<RepositoryLock> reading = source.lockForReading();
        try (RepositoryLock lock = target.locks().lockShared()) {
            EncryptedFiles from = source.files();
            EncryptedFiles to = target.files();
            MasterIndex fresh = target.writers().index(lock, true);
            var writer = new BlobWriter(lock.fence(to), fresh, target.writeSettings());
            var healer = new BlobHealer(
                    writer,
                    new BlobReader(to.backend(), to.key(), fresh),
                    new BlobReader(from.backend(), from.key(), source.reloadIndex()),
                    Math.min(to.backend().connections(), from.backend().connections()));
            try {
                trees.forEach(healer::heal);
                writer.flush();
            } catch (RuntimeException e) {
                writer.abandon();
                throw e;
            }
            return writer.storedBytes();
        } finally {
            reading.ifPresent(RepositoryLock::close);
        }
    }
}
