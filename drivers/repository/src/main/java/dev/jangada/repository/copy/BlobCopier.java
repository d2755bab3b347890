package dev.jangada.repository.copy;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.documents.EncryptedFiles;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.index.IndexLoader;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.repository.read.BoundedTreeReader;
import dev.jangada.repository.write.BlobWriter;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * Copies the blobs of a tree that are missing in another repository. Blobs are decrypted, verified and encrypted with
 * the target's key, but not compressed again. Memory: two bits a blob of the source, and 4 MiB or one blob for each of
 * at most four packs.
 */
final class BlobCopier {

    private static final int PACKS_AT_A_TIME = 4;
    private static final int PIECE = 4 << 20;
    /** Unneeded bytes between two wanted blobs are fetched too if there are at most this many. */
    private static final int GAP = 64 << 10;

    private final EncryptedFiles from;
    private final BlobWriter writer;
    private final EncryptionKey toKey;
    private final LongConsumer onRead;
    private final MasterIndex index;
    private final BlobReader reader;
    private final BoundedTreeReader trees;
    private final BitSet seenTrees = new BitSet();
    private final BitSet wanted = new BitSet();

    BlobCopier(EncryptedFiles from, BlobWriter writer, EncryptionKey toKey, LongConsumer onRead) {
        this.onRead = onRead;
        this.from = from;
        this.writer = writer;
        this.toKey = toKey;
        this.index = IndexLoader.load(from);
        this.reader = new BlobReader(from.backend(), from.key(), index);
        this.trees = new BoundedTreeReader(reader);
    }

    /** Returns the packs of the source that could not be read. */
    Set<Id> damagedPacks() {
        return index.distrusted();
    }

    /** Copies a tree and everything below it; trees that this copier has copied before are skipped. */
    void copyTree(Id root) {
        Set<Id> packs = ConcurrentHashMap.newKeySet();
        Set<Id> level = Set.of(root);
        while (!level.isEmpty()) {
            Set<Id> next = ConcurrentHashMap.newKeySet();
            Workers.forEach(level, from.backend().connections(), id -> {
                if (isNewTree(id)) {
                    want(Blob.tree(id), packs);
                    // Also descends below existing trees: an interrupted writer may have stored a tree without its
                    // content.
                    trees.forEachNode(id, node -> {
                        node.content().forEach(content -> want(Blob.data(content), packs));
                        node.subtree().ifPresent(next::add);
                    });
                }
            });
            level = next;
        }
        Workers.forEach(packs, Math.min(PACKS_AT_A_TIME, from.backend().connections()), this::copyPack);
    }

    private boolean isNewTree(Id id) {
        int ordinal = index.ordinal(Blob.tree(id));
        if (ordinal < 0) {
            // Reading it reports what is missing.
            return true;
        }
        synchronized (seenTrees) {
            boolean isNew = !seenTrees.get(ordinal);
            seenTrees.set(ordinal);
            return isNew;
        }
    }

    private void want(Blob blob, Set<Id> packs) {
        if (writer.has(blob)) {
            return;
        }
        int ordinal = index.ordinal(blob);
        if (ordinal < 0) {
            // Reports what is missing.
            reader.load(blob);
        }
        synchronized (wanted) {
            wanted.set(ordinal);
        }
        packs.add(index.find(blob).getFirst().pack());
    }

    private void copyPack(Id pack) {
        List<PackedBlob> piece = new ArrayList<>();
        for (PackedBlob packed : index.blobs(pack)) {
            if (isWantedFrom(pack, packed)) {
                if (!piece.isEmpty() && !belongsTo(piece, packed)) {
                    copyPiece(pack, piece);
                    piece.clear();
                }
                piece.add(packed);
            }
        }
        if (!piece.isEmpty()) {
            copyPiece(pack, piece);
        }
        writer.flushIndexIfDue();
    }

    private boolean isWantedFrom(Id pack, PackedBlob packed) {
        int ordinal = index.ordinal(packed.blob());
        boolean isWanted;
        synchronized (wanted) {
            isWanted = wanted.get(ordinal);
        }
        return isWanted && index.find(packed.blob()).getFirst().pack().equals(pack) && writer.reserve(packed.blob());
    }

    private static boolean belongsTo(List<PackedBlob> piece, PackedBlob packed) {
        PackedBlob last = piece.getLast();
        return packed.offset() - (last.offset() + last.length()) <= GAP
                && packed.offset() + packed.length() - piece.getFirst().offset() <= PIECE;
    }

    private void copyPiece(Id pack, List<PackedBlob> piece) {
        long start = piece.getFirst().offset();
        long end = piece.getLast().offset() + piece.getLast().length();
        var handle = new Handle(
                FileKind.PACK, pack.toString(), piece.getFirst().blob().type() == BlobType.TREE);
        byte[] bytes;
        try {
            bytes = from.backend().load(handle, start, Math.toIntExact(end - start));
        } catch (MissingFileException | TruncatedFileException e) {
            piece.forEach(this::copyFromElsewhere);
            return;
        } catch (Problem e) {
            var _ = DamageReason.ofOrThrow(e);
            piece.forEach(this::copyFromElsewhere);
            return;
        }
        for (PackedBlob packed : piece) {
            try {
                byte[] stored = BlobReader.decryptVerified(packed, bytes, (int) (packed.offset() - start), from.key());
                if (packed.isCompressed()) {
                    writer.add(packed.blob(), toKey.encrypt(stored), packed.uncompressedLength());
                } else {
                    writer.saveReserved(packed.blob(), stored);
                }
            } catch (MalformedException e) {
                copyFromElsewhere(packed);
            }
        }
        onRead.accept(end - start);
    }

    /** Loads the blob again, from other packs if necessary. */
    private void copyFromElsewhere(PackedBlob packed) {
        writer.saveReserved(packed.blob(), reader.load(packed.blob()));
    }
}
