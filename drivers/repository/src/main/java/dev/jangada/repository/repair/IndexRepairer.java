package dev.jangada.repository.repair;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.documents.BulkDeletion;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackHeader;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.IndexLoader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.index.PackHeaderReader;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.IndexFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Rebuilds the index from intact index files and, for packs that are missing or wrong in those, from the packs'
 * headers. Old index files are deleted after the new ones are saved. Packs are never changed. Takes twice 60 bytes of
 * memory a blob.
 */
public final class IndexRepairer {

    private final EncryptedFiles files;
    private final Backend backend;
    private final PackHeaderReader tails;
    private final RepositoryLock lock;

    private final List<Id> damaged = Collections.synchronizedList(new ArrayList<>());
    private final List<Id> added = Collections.synchronizedList(new ArrayList<>());
    private final List<Id> missing = new ArrayList<>();
    private final Map<Id, LocalizedMessage> unreadable = Collections.synchronizedMap(new TreeMap<>());
    private final MasterIndex fresh = new MasterIndex();

    /**
     * Creates a repair.
     *
     * @param files the files without a cache, because an intact cached copy would hide a corrupt file
     * @param lock an exclusive lock, held until the repair has ended
     */
    public IndexRepairer(EncryptedFiles files, RepositoryLock lock) {
        this.files = files;
        this.backend = files.backend();
        this.tails = new PackHeaderReader(backend::load, files.key());
        this.lock = lock;
    }

    /**
     * Runs the repair.
     *
     * @param askEveryPack whether to read the header of every pack, also of those that the index lists with the correct
     *     length
     */
    public IndexRepair run(boolean askEveryPack) {
        List<Id> oldFiles = files.list(FileKind.INDEX);
        MasterIndex old = IndexLoader.loadIntact(files, (id, _) -> damaged.add(id));
        Map<Id, Long> sizes = files.sizes(FileKind.PACK, old.packs());

        old.packs().stream().filter(pack -> !sizes.containsKey(pack)).forEach(missing::add);
        var ask = new HashMap<Id, Long>();
        sizes.forEach((pack, size) -> {
            List<PackedBlob> blobs = old.blobs(pack);
            if (!askEveryPack && old.containsPack(pack) && size == PackHeader.packLength(blobs)) {
                fresh.add(pack, blobs);
            } else {
                ask.put(pack, size);
            }
        });
        Workers.forEach(ask.entrySet(), backend.connections(), pack -> ask(pack.getKey(), pack.getValue(), old));

        boolean isNeeded = !damaged.isEmpty() || !missing.isEmpty() || !added.isEmpty();
        int retained = 0;
        if (isNeeded) {
            lock.ensureHeld();
            IndexFiles.save(files, fresh, fresh.packs());
            lock.ensureHeld();
            // Encrypting the same data twice results in different files, so no old file has the name of a new one.
            retained = BulkDeletion.delete(backend, FileKind.INDEX, oldFiles);
        }
        return new IndexRepair(
                fresh.packs().size(),
                ask.size(),
                damaged,
                added,
                missing,
                unreadable,
                isNeeded,
                retained,
                Optional.empty());
    }

    /** What is archived is intact, and must not be dropped from the index. */
    private static void refuseIfArchived(MalformedException why) {
        if (why.getCause() instanceof Problem archived && DamageReason.isArchived(archived)) {
            throw archived;
        }
    }

    private void ask(Id pack, long size, MasterIndex old) {
        try {
            List<PackedBlob> blobs = tails.read(pack, size);
            fresh.add(pack, blobs);
            if (!blobs.equals(old.blobs(pack))) {
                added.add(pack);
            }
        } catch (MalformedException e) {
            // Without its header, only a damaged index file may still say what the pack has.
            if (!damaged.isEmpty() && !old.containsPack(pack)) {
                refuseIfArchived(e);
            }
            unreadable.put(pack, e.damage());
            if (old.containsPack(pack)) {
                fresh.add(pack, old.blobs(pack));
            }
        }
    }
}
