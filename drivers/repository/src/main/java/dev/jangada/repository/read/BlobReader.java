package dev.jangada.repository.read;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Backend;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.crypto.DecryptionException;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.PackedBlob;
import dev.jangada.repository.format.Tree;
import dev.jangada.repository.format.TreeReader;
import dev.jangada.repository.format.TreeReferences;
import dev.jangada.repository.format.Zstandard;
import dev.jangada.repository.index.BlobLocation;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.index.ReloadableIndex;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Reads single blobs: finds them in the index, fetches their bytes, decrypts, decompresses and verifies the hash. */
public final class BlobReader {

    /** Longer blobs, which only directories with many files have, are decompressed as a stream. */
    private static final int MAX_DECOMPRESSED_BYTES = 8 << 20;

    /** Blobs with no more than this between them are fetched in one request. */
    private static final int MAX_GAP_BYTES = 256 << 10;

    /** By so much, the gaps of one request can exceed its blobs. */
    private static final int SPARE_GAP_BYTES = 64 << 10;

    private final Backend backend;
    private final EncryptionKey key;
    private final MasterIndex index;
    private final Optional<ReloadableIndex> newer;

    public BlobReader(Backend backend, EncryptionKey key, MasterIndex index) {
        this(backend, key, index, Optional.empty());
    }

    /** Creates a reader that looks for new index files before it reports a blob as missing. */
    public BlobReader(Backend backend, EncryptionKey key, ReloadableIndex index) {
        this(backend, key, index.index(), Optional.of(index));
    }

    private BlobReader(Backend backend, EncryptionKey key, MasterIndex index, Optional<ReloadableIndex> newer) {
        this.backend = backend;
        this.key = key;
        this.index = index;
        this.newer = newer;
    }

    /**
     * Whether the index has a blob that another client has just stored. Only lists the index files if the given ones do not have it.
     *
     * @param indexFiles those that the client has saved
     */
    public boolean isStored(Blob blob, Collection<Id> indexFiles) {
        newer.ifPresent(known -> {
            known.read(indexFiles);
            long generation = known.generation();
            if (!index.contains(blob)) {
                known.refresh(generation);
            }
        });
        return index.contains(blob);
    }

    /** Returns the uncompressed length of a blob; 0 if it is not in the index. */
    public int plainLength(Blob blob) {
        return index.uncompressedLength(blob).orElse(0);
    }

    /**
     * Loads the content of a blob.
     *
     * @throws Problem if it is in no pack, or corrupt in all
     */
    public byte[] load(Blob blob) {
        return load(blob, (packed, bytes) -> decode(packed, bytes, 0, key));
    }

    /** Loads data blobs with few requests. Those that are missing or damaged are not in the result, and {@link #load} says why. */
    Map<Id, byte[]> loadIntact(List<Id> ids) {
        var contents = new HashMap<Id, byte[]>();
        Workers.inOrder(neighbours(ids), backend.connections(), this::loadRange, contents::putAll);
        return contents;
    }

    /** Groups blobs that are close to each other in a pack. The gaps in a group are hardly larger than its blobs. */
    private List<List<BlobLocation>> neighbours(List<Id> ids) {
        List<BlobLocation> places = ids.stream()
                .distinct()
                .flatMap(id -> intactFirst(index.find(Blob.data(id))).stream().limit(1))
                .sorted(Comparator.comparing(BlobLocation::pack)
                        .thenComparingLong(place -> place.packed().offset()))
                .toList();
        var groups = new ArrayList<List<BlobLocation>>();
        long allowedGap = 0;
        for (BlobLocation place : places) {
            boolean isSamePack =
                    !groups.isEmpty() && groups.getLast().getLast().pack().equals(place.pack());
            long gap =
                    isSamePack ? place.packed().offset() - end(groups.getLast().getLast()) : Long.MAX_VALUE;
            if (gap > Math.min(MAX_GAP_BYTES, allowedGap)) {
                groups.add(new ArrayList<>());
                allowedGap = SPARE_GAP_BYTES;
            } else {
                allowedGap -= gap;
            }
            allowedGap += place.packed().length();
            groups.getLast().add(place);
        }
        return groups;
    }

    private static long end(BlobLocation place) {
        return place.packed().offset() + place.packed().length();
    }

    private Map<Id, byte[]> loadRange(List<BlobLocation> group) {
        var contents = new HashMap<Id, byte[]>();
        long start = group.getFirst().packed().offset();
        var pack = new Handle(FileKind.PACK, group.getFirst().pack().toString(), false);
        try {
            byte[] range = backend.load(pack, start, (int) (end(group.getLast()) - start));
            for (BlobLocation place : group) {
                PackedBlob packed = place.packed();
                contents.put(packed.blob().id(), decode(packed, range, (int) (packed.offset() - start), key));
            }
        } catch (MalformedException | MissingFileException | TruncatedFileException loadedAlone) {
            return contents;
        } catch (Problem e) {
            var _ = DamageReason.ofOrThrow(e);
        }
        return contents;
    }

    private <T> T load(Blob blob, Decoder<T> decoder) {
        if (newer.isEmpty()) {
            return load(blob, index.find(blob), decoder);
        }
        long moment = newer.get().generation();
        List<BlobLocation> places = index.find(blob);
        try {
            return load(blob, places, decoder);
        } catch (Problem e) {
            // Another client may have written it, or moved it to another pack, since the index was read.
            if (e.exitCode() != ExitCode.CORRUPT) {
                throw e;
            }
            newer.get().refresh(moment);
            List<BlobLocation> now = index.find(blob);
            if (now.equals(places)) {
                throw e;
            }
            return load(blob, now, decoder);
        }
    }

    private <T> T load(Blob blob, List<BlobLocation> places, Decoder<T> decoder) {
        if (places.isEmpty()) {
            throw index.unreadFile()
                    .orElseGet(() -> new Problem(
                            ExitCode.CORRUPT,
                            RepositoryMessage.BLOB_NOT_INDEXED,
                            backend.location(),
                            blob.id().brief()));
        }
        Exception last = null;
        Problem unreadable = null;
        for (BlobLocation place : intactFirst(places)) {
            try {
                return load(place, decoder);
            } catch (MalformedException | MissingFileException | TruncatedFileException e) {
                last = e;
            } catch (Problem e) {
                // A bad sector must not hide another copy.
                var _ = DamageReason.ofOrThrow(e);
                unreadable = unreadable != null && DamageReason.isArchived(unreadable) ? unreadable : e;
            }
            index.distrust(place.pack());
        }
        // A copy that could not be read may be intact.
        if (unreadable != null) {
            throw unreadable;
        }
        throw new Problem(
                last,
                ExitCode.CORRUPT,
                RepositoryMessage.BLOB_DAMAGED,
                backend.location(),
                blob.id().brief(),
                places.getFirst().pack().brief(),
                last == null ? "" : DamageReason.of(last));
    }

    private List<BlobLocation> intactFirst(List<BlobLocation> places) {
        return places.size() == 1
                ? places
                : places.stream()
                        .sorted(Comparator.comparing(place -> index.isDistrusted(place.pack())))
                        .toList();
    }

    private <T> T load(BlobLocation place, Decoder<T> decoder) throws MalformedException {
        PackedBlob packed = place.packed();
        var handle =
                new Handle(FileKind.PACK, place.pack().toString(), packed.blob().type() == BlobType.TREE);
        try {
            return decoder.decode(packed, backend.load(handle, packed.offset(), packed.length()));
        } catch (MalformedException e) {
            // The cached copy may be corrupt, or the data corrupted in transit: the pack is only reported if it is
            // corrupt twice.
            backend.invalidateCache(handle);
            return decoder.decode(packed, backend.load(handle, packed.offset(), packed.length()));
        }
    }

    /**
     * Decrypts, decompresses and verifies a blob.
     *
     * @param bytes contains the encrypted blob
     * @param at where the blob starts in the array
     */
    public static byte[] decode(PackedBlob packed, byte[] bytes, int at, EncryptionKey key) throws MalformedException {
        return plain(packed, decrypt(packed, bytes, at, key));
    }

    /**
     * Decrypts and verifies a blob, but returns it as it was stored: still compressed if it was.
     *
     * @param bytes contains the encrypted blob
     * @param at where the blob starts in the array
     */
    public static byte[] decryptVerified(PackedBlob packed, byte[] bytes, int at, EncryptionKey key)
            throws MalformedException {
        byte[] stored = decrypt(packed, bytes, at, key);
        if (packed.uncompressedLength() <= MAX_DECOMPRESSED_BYTES) {
            plain(packed, stored);
        } else if (!Zstandard.idOfContent(stored, packed.uncompressedLength())
                .equals(packed.blob().id())) {
            throw new MalformedException(DamageMessage.OTHER_CONTENT);
        }
        return stored;
    }

    private static byte[] decrypt(PackedBlob packed, byte[] bytes, int at, EncryptionKey key)
            throws MalformedException {
        try {
            return key.decrypt(bytes, at, packed.length());
        } catch (DecryptionException e) {
            throw new MalformedException(e, e.damage());
        }
    }

    private static byte[] plain(PackedBlob packed, byte[] stored) throws MalformedException {
        byte[] plain = packed.isCompressed() ? Zstandard.decompress(stored, packed.uncompressedLength()) : stored;
        if (!Id.of(plain).equals(packed.blob().id())) {
            throw new MalformedException(DamageMessage.OTHER_CONTENT);
        }
        return plain;
    }

    /** Loads a directory. */
    public Tree tree(Id id) {
        try {
            return Tree.parse(load(Blob.tree(id)));
        } catch (MalformedException e) {
            throw damaged(id, e);
        }
    }

    /**
     * Iterates over the nodes of a directory without keeping them.
     *
     * @param consumer called for each node, in stored order
     */
    public void forEachNode(Id id, Consumer<Node> consumer) {
        Supplier<Optional<Node>> nodes = nodes(id);
        for (Optional<Node> node = nodes.get(); node.isPresent(); node = nodes.get()) {
            consumer.accept(node.get());
        }
    }

    /** As {@link #forEachNode}, for the subdirectories and the nodes with some names. */
    public void forEachDirectoryOr(Id id, Predicate<String> isWanted, Consumer<Node> consumer) {
        var _ = reading(id, reader -> {
            for (Optional<Node> node = reader.nextDirectoryOr(isWanted);
                    node.isPresent();
                    node = reader.nextDirectoryOr(isWanted)) {
                consumer.accept(node.get());
            }
            return reader;
        });
    }

    /** Opens a directory. Each call of the result returns the next node in stored order, and empty at the end. */
    public Supplier<Optional<Node>> nodes(Id id) {
        TreeReader reader = reading(id, opened -> opened);
        return () -> {
            try {
                return reader.next();
            } catch (MalformedException e) {
                throw damaged(id, e);
            }
        };
    }

    /** Finds a node of a directory by name. */
    public Optional<Node> find(Id id, String name) {
        return reading(id, reader -> reader.find(name));
    }

    /**
     * Whether the index has a directory and everything below it, in packs that are not known to be corrupt or missing.
     *
     * @throws Problem if a directory cannot be read
     */
    public boolean isIndexed(Id root) {
        return allBelow(root, index::isIntact);
    }

    /** As {@link #isIndexed}, and none of it is only in archived packs, so that a new snapshot can rely on it. */
    public boolean isReusable(Id root) {
        return allBelow(root, index::isReusable);
    }

    private boolean allBelow(Id root, Predicate<Blob> isUsable) {
        var left = new ArrayDeque<>(List.of(root));
        Predicate<Blob> isPresent = blob -> {
            if (blob.type() == BlobType.TREE) {
                left.push(blob.id());
            }
            return isUsable.test(blob);
        };
        boolean isComplete = isUsable.test(Blob.tree(root));
        while (isComplete && !left.isEmpty()) {
            Id tree = left.pop();
            try {
                Json json = json(tree);
                isComplete = json.isCompressed
                        ? TreeReferences.allMatch(json.stream(), isPresent)
                        : TreeReferences.allMatch(json.bytes, isPresent);
            } catch (MalformedException e) {
                throw damaged(tree, e);
            }
        }
        return isComplete;
    }

    private <T> T reading(Id tree, Parser<T> parser) {
        Json json = json(tree);
        try {
            return parser.parse(json.isCompressed ? new TreeReader(json.stream()) : new TreeReader(json.bytes));
        } catch (MalformedException e) {
            throw damaged(tree, e);
        }
    }

    private Json json(Id tree) {
        return load(
                Blob.tree(tree),
                (packed, bytes) -> packed.uncompressedLength() > MAX_DECOMPRESSED_BYTES
                        ? new Json(decryptVerified(packed, bytes, 0, key), true)
                        : new Json(decode(packed, bytes, 0, key), false));
    }

    private Problem damaged(Id tree, MalformedException why) {
        return new Problem(
                why,
                ExitCode.CORRUPT,
                RepositoryMessage.BLOB_DAMAGED,
                backend.location(),
                tree.brief(),
                "-",
                why.damage());
    }

    @FunctionalInterface
    private interface Parser<T> {
        T parse(TreeReader reader) throws MalformedException;
    }

    /** The verified content of a tree. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared, and too large to copy.
    private record Json(byte[] bytes, boolean isCompressed) {

        InputStream stream() throws MalformedException {
            return isCompressed ? Zstandard.decompressing(bytes) : new ByteArrayInputStream(bytes);
        }
    }

    @FunctionalInterface
    private interface Decoder<T> {
        T decode(PackedBlob packed, byte[] encrypted) throws MalformedException;
    }
}
