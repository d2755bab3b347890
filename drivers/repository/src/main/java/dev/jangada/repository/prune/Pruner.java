package dev.jangada.repository.prune;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.check.PackChecker;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.documents.BulkDeletion;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.index.IndexLoader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.ReadAheadBackend;
import dev.jangada.repository.write.BlobWriter;
import dev.jangada.repository.write.IndexFiles;
import dev.jangada.repository.write.WriteSettings;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Deletes data that no snapshot needs, under an exclusive lock. A crash at any time is safe: first it writes new packs
 * and their index, then an index of all kept packs; then it deletes the old index files, and the old packs last. If old
 * index files are under retention, their packs are kept too, and the next prune only retries the deletion.
 */
public final class Pruner {

    private static final int PACKS_AT_A_TIME = 2;
    /**
     * Nobody else writes during a prune. The hour is for a client that has not yet noticed that its lock was removed.
     */
    private static final Duration LEFTOVERS = Duration.ofHours(1);

    /** If more blobs are copied from a pack, its unused parts are fetched with them. */
    private static final int MAX_BLOB_REQUESTS = 32;

    private final EncryptedFiles files;
    private final Backend backend;
    private final RepositoryLock lock;
    private final List<Id> oldIndexFiles;
    private final IndexFileContents found = new IndexFileContents();
    private final MasterIndex index;
    private final UsedBlobs used;

    /**
     * Creates a prune.
     *
     * @param lock an exclusive lock, held until the prune has ended
     * @param damaged the packs that are known to be corrupt or missing
     */
    public Pruner(EncryptedFiles files, RepositoryLock lock, Set<Id> damaged) {
        this.files = files;
        this.backend = files.backend();
        this.lock = lock;
        this.oldIndexFiles = files.list(FileKind.INDEX);
        this.index = IndexLoader.load(files, oldIndexFiles, found::note);
        damaged.forEach(index::distrust);
        this.used = new UsedBlobs(
                backend, index, new BlobReader(backend, files.key(), index), new PackChecker(backend, files.key()));
    }

    /** Returns the packs that are known to be corrupt or missing, including those that this prune has come across. */
    public Set<Id> damagedPacks() {
        return index.distrusted();
    }

    /**
     * Plans the prune.
     *
     * @param snapshots the IDs of all snapshots, which the record has confirmed
     * @param known those whose files need not be read
     * @throws Problem if the repository is corrupt, because pruning could make it worse
     */
    public PrunePlan plan(Set<Id> snapshots, Map<Id, Snapshot> known, PruneOptions options) {
        Set<Id> roots = ConcurrentHashMap.newKeySet();
        Workers.forEach(
                snapshots,
                backend.connections(),
                id -> roots.add(known.containsKey(id) ? known.get(id).tree() : root(id)));
        used.addBelow(roots);
        return new PrunePlanner(backend, index, used, options).plan();
    }

    private Id root(Id snapshot) {
        try {
            return Snapshot.parse(files.read(FileKind.SNAPSHOT, snapshot)).tree();
        } catch (MalformedException e) {
            throw files.damaged(FileKind.SNAPSHOT, snapshot, e);
        } catch (MissingFileException e) {
            throw new Problem(
                    e, ExitCode.REFUSED, RepositoryMessage.CHANGED_MEANWHILE, backend.location(), snapshot.brief());
        }
    }

    /**
     * Carries out a plan. On a full disk, only the steps that free space immediately.
     *
     * @param protect receives the packs that take over needed data, before the old ones are deleted; it throws to keep those
     */
    public PruneResult run(PrunePlan plan, WriteSettings settings, Consumer<Set<Id>> protect) {
        lock.ensureHeld();
        backend.deleteLeftovers(lock.now().minus(LEFTOVERS));
        int retained = BulkDeletion.delete(backend, FileKind.PACK, plan.unindexed());
        PrunePlan written = write(plan, settings);
        Set<Id> gone = written.obsolete();
        if (!gone.isEmpty()) {
            protect.accept(successors(gone));
            Set<Id> standing = found.reusable(written.keep(), index);
            int retainedIndex = remove(oldIndexFiles.stream()
                    .filter(file -> !standing.contains(file))
                    .toList());
            retained += retainedIndex;
            if (retainedIndex > 0) {
                // A retained index file still lists the old packs, so they must be kept too.
                return new PruneResult(0, 0, 0, retained + gone.size());
            }
            if (!standing.isEmpty()) {
                // They list no deleted pack, so it does no harm if they are retained.
                IndexFiles.save(files, index, written.keep());
                retained += remove(standing);
            }
            lock.ensureHeld();
            retained += BulkDeletion.delete(backend, FileKind.PACK, gone);
        }
        return new PruneResult(
                plan.unindexed().size() + gone.size(), written.repack().size(), written.freedBytes(), retained);
    }

    /**
     * Rewrites packs and writes an index of all kept ones.
     *
     * @return the plan that can now be completed: without space for new packs, unused packs can still be deleted
     */
    private PrunePlan write(PrunePlan plan, WriteSettings settings) {
        long wasted = plan.repack().stream().mapToLong(this::wasted).sum();
        try {
            if (!plan.repack().isEmpty()) {
                repack(plan.repack(), settings);
            }
            writeIndex(plan);
            return plan;
        } catch (Problem e) {
            if (!BackendErrors.isDiskFull(e) || plan.repack().isEmpty()) {
                throw e;
            }
            dropNewFiles(plan);
            if (plan.unused().isEmpty()) {
                throw e;
            }
            PrunePlan less = plan.withoutRepacking(wasted);
            writeIndex(less);
            return less;
        }
    }

    /** The packs that have copies of the blobs in some others: the new ones, and those of a prune that was interrupted. */
    private Set<Id> successors(Set<Id> gone) {
        return gone.stream()
                .flatMap(pack -> index.blobs(pack).stream())
                .flatMap(packed -> index.find(packed.blob()).stream())
                .map(BlobLocation::pack)
                .filter(pack -> !gone.contains(pack))
                .collect(Collectors.toSet());
    }

    private long wasted(Id pack) {
        List<PackedBlob> all = index.blobs(pack);
        return PackHeader.packLength(all) - PackHeader.packLength(used.neededFrom(pack, all));
    }

    /** Writes the new index before old index files are deleted, unless an earlier prune has already written it. */
    private void writeIndex(PrunePlan plan) {
        if (plan.obsolete().isEmpty() || !found.reusable(plan.keep(), index).isEmpty()) {
            return;
        }
        try {
            IndexFiles.save(files, index, plan.keep());
        } catch (Problem e) {
            if (!BackendErrors.isDiskFull(e) || !removeWithoutNewIndex(plan)) {
                throw e;
            }
            IndexFiles.save(files, index, plan.keep());
        }
    }

    /**
     * Removes the index files that name only packs that nothing needs, as a backup leaves them that found the disk full, and those packs:
     * no new index is needed for that.
     *
     * @return whether any pack was removed
     */
    private boolean removeWithoutNewIndex(PrunePlan plan) {
        Set<Id> unneeded = found.namingOnly(plan.unused());
        if (remove(unneeded) > 0) {
            return false;
        }
        var packs = new HashSet<>(plan.unused());
        packs.removeAll(found.namedBeside(unneeded));
        lock.ensureHeld();
        return BulkDeletion.delete(backend, FileKind.PACK, packs) < packs.size();
    }

    /** Deletes the files that this prune has written; index files first, because indexed packs must exist. */
    private void dropNewFiles(PrunePlan plan) {
        var newIndexFiles = new HashSet<>(files.list(FileKind.INDEX));
        oldIndexFiles.forEach(newIndexFiles::remove);
        remove(newIndexFiles);
        var newPacks = new HashSet<>(files.list(FileKind.PACK));
        Stream.of(plan.keep(), plan.obsolete()).forEach(newPacks::removeAll);
        lock.ensureHeld();
        BulkDeletion.delete(backend, FileKind.PACK, newPacks);
    }

    /** Deletes index files; returns how many are under retention. */
    private int remove(Collection<Id> indexFiles) {
        lock.ensureHeld();
        return BulkDeletion.delete(backend, FileKind.INDEX, indexFiles);
    }

    private void repack(Set<Id> packs, WriteSettings settings) {
        var writer = new BlobWriter(files, index, settings);
        boolean whole = false;
        try {
            Workers.forEach(packs, PACKS_AT_A_TIME, pack -> repack(pack, writer));
            writer.flush();
            whole = true;
        } finally {
            if (!whole) {
                // Nothing must be written after the lock is released.
                writer.abandon();
            }
        }
    }

    private void repack(Id pack, BlobWriter writer) {
        List<PackedBlob> needed = used.neededFrom(pack, index.blobs(pack));
        // A pack of audit records has thousands of blobs. Of a damaged pack, only the needed parts may be readable.
        Backend source = needed.size() > MAX_BLOB_REQUESTS && !used.knownAsDamaged(pack)
                ? new ReadAheadBackend(backend, index)
                : backend;
        for (PackedBlob packed : needed) {
            var handle =
                    new Handle(FileKind.PACK, pack.toString(), packed.blob().type() == BlobType.TREE);
            byte[] encrypted;
            try {
                encrypted = source.load(handle, packed.offset(), packed.length());
                // Verified, so that corrupt data is not copied.
                BlobReader.decryptVerified(packed, encrypted, 0, files.key());
            } catch (MalformedException | MissingFileException | TruncatedFileException e) {
                index.distrust(pack);
                throw new Problem(
                        e,
                        ExitCode.CORRUPT,
                        RepositoryMessage.PRUNE_UNSOUND,
                        backend.location(),
                        "pack " + pack.brief());
            } catch (Problem e) {
                if (DamageReason.isReadFailure(e)) {
                    index.distrust(pack);
                }
                throw e;
            }
            writer.add(packed.blob(), encrypted, packed.uncompressedLength());
        }
    }
}
