package dev.jangada.repository.index;

import dev.jangada.concurrent.MemoryBudget;
import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.EncryptedDocument;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.IndexDocument;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;

/** Loads the index files of a repository into memory. */
public final class IndexLoader {

    /** How many bytes of index files are unpacked at a time. Their JSON is four times as large. */
    private static final int MAX_UNPACKED_BYTES = 4 << 20;

    private IndexLoader() {}

    /** Loads all index files. If one is damaged, the headers of the packs are read instead. */
    public static MasterIndex load(EncryptedFiles files) {
        var index = new MasterIndex();
        readInto(index, files, list(files), (_, _) -> {});
        return index;
    }

    /**
     * Loads some index files; fails if one is corrupt.
     *
     * @param names called for every pack of every file, from several threads
     */
    public static MasterIndex load(EncryptedFiles files, Collection<Id> ids, Names names) {
        var index = new MasterIndex();
        readInto(index, files, ids, names, refusing(files));
        return index;
    }

    /**
     * As {@link #load(EncryptedFiles)}.
     *
     * @param damaged called for each damaged index file
     */
    public static MasterIndex load(EncryptedFiles files, BiConsumer<Id, MalformedException> damaged) {
        var index = new MasterIndex();
        readInto(index, files, list(files), damaged);
        return index;
    }

    /**
     * Loads only the index files that are intact.
     *
     * @param damaged called for each of the others
     */
    public static MasterIndex loadIntact(EncryptedFiles files, BiConsumer<Id, MalformedException> damaged) {
        var index = new MasterIndex();
        readInto(index, files, list(files), Names.NONE, damaged);
        return index;
    }

    /** Whether some index files can be read, and have the content that their names promise. */
    public static boolean areIntact(EncryptedFiles files, Collection<Id> ids) {
        var isIntact = new AtomicBoolean(true);
        Workers.forEach(ids, files.backend().connections(), id -> {
            try {
                var _ = files.read(FileKind.INDEX, id);
            } catch (MalformedException | MissingFileException e) {
                isIntact.set(false);
            }
        });
        return isIntact.get();
    }

    /** Lists the index files twice: data that the index lacks counts as lost, and retention does not keep backups that have lost data. */
    private static List<Id> list(EncryptedFiles files) {
        try (var _ = files.backend().listingTwice()) {
            return files.list(FileKind.INDEX);
        }
    }

    static void readInto(
            MasterIndex index, EncryptedFiles files, Collection<Id> ids, BiConsumer<Id, MalformedException> damaged) {
        var failures = new ConcurrentLinkedQueue<Problem>();
        readInto(index, files, ids, Names.NONE, (id, why) -> {
            failures.add(files.damaged(FileKind.INDEX, id, why));
            damaged.accept(id, why);
        });
        if (!failures.isEmpty()) {
            readHeaders(index, files, failures.element());
        }
    }

    /** Adds the packs that the index lacks. A damaged index file thus makes a command slower, but neither stops backups nor hides any. */
    private static void readHeaders(MasterIndex index, EncryptedFiles files, Problem damage) {
        var archived = new HashSet<Id>();
        Map<Id, Long> sizes = files.sizes(FileKind.PACK, List.of(), (pack, _) -> archived.add(pack));
        sizes.keySet().removeIf(index::containsPack);
        var headers = new PackHeaderReader(files.backend()::load, files.key());
        Workers.forEach(sizes.entrySet(), files.backend().connections(), pack -> {
            try {
                if (!archived.contains(pack.getKey())) {
                    index.addUnsaved(pack.getKey(), headers.read(pack.getKey(), pack.getValue()));
                }
            } catch (MalformedException reportedByARepair) {
                index.setUnreadFile(damage);
            }
        });
        archived.stream()
                .filter(sizes::containsKey)
                .findFirst()
                .ifPresent(pack -> index.setUnreadFile(new Problem(
                        ExitCode.CORRUPT,
                        RepositoryMessage.FILE_ARCHIVED,
                        Handle.of(FileKind.PACK, pack.toString()),
                        files.backend().location())));
    }

    private static BiConsumer<Id, MalformedException> refusing(EncryptedFiles files) {
        return (id, why) -> {
            throw files.damaged(FileKind.INDEX, id, why);
        };
    }

    private static void readInto(
            MasterIndex index,
            EncryptedFiles files,
            Collection<Id> ids,
            Names names,
            BiConsumer<Id, MalformedException> damaged) {
        var unpacking = new MemoryBudget(MAX_UNPACKED_BYTES);
        Workers.forEach(ids, files.backend().connections(), id -> {
            try {
                byte[] encrypted = files.encrypted(FileKind.INDEX, id);
                unpacking.reserve(encrypted.length);
                try {
                    IndexDocument.read(EncryptedDocument.decrypt(encrypted, files.key()), (pack, blobs) -> {
                        index.add(pack, blobs);
                        names.named(id, pack, blobs.size());
                    });
                } finally {
                    unpacking.release(encrypted.length);
                }
            } catch (MalformedException e) {
                damaged.accept(id, e);
            } catch (MissingFileException replacedMeanwhile) {
                // Another client has replaced it, and wrote the new one first. If that happens during a read without a
                // lock, a missing blob is noticed when it is needed.
                return;
            }
        });
    }

    /** Receives which index file lists which pack. */
    @FunctionalInterface
    public interface Names {

        /** Ignores them. */
        Names NONE = (file, pack, blobs) -> {};

        /** Called for each pack in an index file, with its number of blobs. */
        void named(Id file, Id pack, int blobs);
    }
}
