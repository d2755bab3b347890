package dev.jangada.repository;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.chunk.Chunker;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RepositoryConfig;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.write.IndexFiles;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.repository.write.WriteSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts the writers of a repository, with an index in which the packs that new snapshots must not rely on are marked. Thread-safe. */
final class Writers {

    /** A run of volume backups starts a writer for each volume, and lists the packs and index files only this often. */
    private static final Duration LISTING_AGE = Duration.ofMinutes(10);

    private final EncryptedFiles files;
    private final RecordOfSnapshots record;
    private final LazyIndex index;
    private final RepositoryConfig configuration;
    private final Supplier<Stream<Id>> damagedPacks;
    private @Nullable RepositoryLock listedUnder;
    private long listedAt;

    Writers(
            EncryptedFiles files,
            RecordOfSnapshots record,
            LazyIndex index,
            RepositoryConfig configuration,
            Supplier<Stream<Id>> damagedPacks) {
        this.record = record;
        this.files = files;
        this.index = index;
        this.configuration = configuration;
        this.damagedPacks = damagedPacks;
    }

    /** @param lock closed with the writer, or if it cannot be started */
    SnapshotWriter start(WriteSettings settings, RepositoryLock lock, boolean listsPacks) {
        try {
            // Read under the lock, so that nothing of it is pruned until the snapshot is there.
            return writer(index(lock, listsPacks), settings, lock, lock::close);
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** @param held stays open */
    SnapshotWriter startUnder(RepositoryLock held, WriteSettings settings) {
        return writer(indexUnder(held), settings, held, () -> {});
    }

    /** Nothing is pruned while a lock is held, and a writer whose lock was lost stores no snapshot. So the index stays valid. */
    private synchronized MasterIndex indexUnder(RepositoryLock held) {
        if (held.equals(listedUnder) && System.nanoTime() - listedAt < LISTING_AGE.toNanos()) {
            MasterIndex known = index.get().index();
            damagedPacks.get().forEach(known::distrust);
            return known;
        }
        MasterIndex fresh = index(held, true);
        listedUnder = held;
        listedAt = System.nanoTime();
        return fresh;
    }

    private SnapshotWriter writer(MasterIndex known, WriteSettings settings, RepositoryLock lock, Runnable release) {
        return new SnapshotWriter(
                filesUnder(lock),
                known,
                new Chunker.Factory(configuration.polynomial()),
                new BlobReader(files.backend(), files.key(), known),
                lock,
                release,
                settings);
    }

    /** The files for a writer. Its snapshots are recorded when the lock is released. */
    EncryptedFiles filesUnder(RepositoryLock lock) {
        return record.recording(lock.fence(files), lock);
    }

    /** @param listsPacks whether missing and archived packs are looked for */
    MasterIndex index(RepositoryLock lock, boolean listsPacks) {
        MasterIndex fresh = index.reload();

        damagedPacks.get().forEach(fresh::distrust);
        var unsaved = new HashSet<>(fresh.unsaved());
        if (listsPacks || !unsaved.isEmpty()) {
            // Taken before the listing, because other writers of this process add to the index.
            var missing = new HashSet<>(fresh.packs());
            missing.removeAll(files.sizes(FileKind.PACK, missing, (pack, _) -> fresh.markArchived(pack))
                    .keySet());
            missing.forEach(fresh::distrust);
            unsaved.removeAll(missing);
            // Otherwise a new snapshot would rely on the damaged index file too.
            fresh.saved(IndexFiles.save(lock.fence(files), fresh, unsaved), unsaved);
        }
        return fresh;
    }
}
