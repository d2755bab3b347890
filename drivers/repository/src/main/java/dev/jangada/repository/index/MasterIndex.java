package dev.jangada.repository.index;

import dev.jangada.problem.Problem;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.BlobType;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.PackedBlob;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The index of a whole repository: which blob is in which pack. Contains only what is stored. A blob can be in several
 * packs. Thread-safe. Takes about 60 bytes a blob; what exceeds a 32nd of the heap is in {@link IndexPages}' files.
 */
public final class MasterIndex {

    private static final int NONE = -1;
    private static final int FIELDS = 6;
    private static final int PACK = 0;
    private static final int OFFSET = 1;
    private static final int LENGTH = 2;
    private static final int PLAIN_LENGTH = 3;
    /** The next entry with the same hash. */
    private static final int NEXT = 4;
    /** The entry of the same pack that was added before. */
    private static final int BEFORE_IN_PACK = 5;

    /** Entries are stored in pages, because a growing array briefly needs twice its memory and stays half empty. */
    private static final int PAGE_BITS = 12;

    private static final int PAGE = 1 << PAGE_BITS;

    private static final int ENTRY_BYTES = Id.BYTES + FIELDS * Integer.BYTES;

    private static final int ENTRIES_PER_HEAD = 2;

    /** Beyond this, the chains get longer instead, so that the heap stays bounded. */
    private static final int MAX_HEADS = 1 << 23;

    private final IndexPages memory;
    private final List<ByteBuffer> pages = new ArrayList<>();
    private int[] heads = new int[PAGE];
    private int count;

    private final List<Id> packs = new ArrayList<>();
    private final Map<Id, Integer> packNumbers = new HashMap<>();
    private int[] lastInPack = new int[64];
    private final Set<Id> savedFiles = new HashSet<>();
    private final Set<Id> distrusted = new HashSet<>();
    private final Set<Id> archived = new HashSet<>();
    private final Set<Id> unsaved = new HashSet<>();
    private @Nullable Problem unreadFile;

    /** Creates an empty index. */
    public MasterIndex() {
        this(Runtime.getRuntime().maxMemory() / 32);
    }

    MasterIndex(long heapBytes) {
        memory = new IndexPages(PAGE * ENTRY_BYTES, heapBytes);
        Arrays.fill(heads, NONE);
    }

    /** Adds a pack. If it exists already, only its new blobs are added. */
    public synchronized void add(Id pack, List<PackedBlob> blobs) {
        Integer known = packNumbers.get(pack);
        int number = known == null ? newPack(pack) : known;
        for (PackedBlob packed : blobs) {
            if (known == null || !isThere(number, packed)) {
                addEntry(number, packed);
            }
        }
    }

    /** Adds the packs of an index file that this process has saved. */
    public synchronized void addSaved(Id file, Map<Id, List<PackedBlob>> contents) {
        savedFiles.add(file);
        contents.forEach(this::add);
    }

    /** Adds a pack from its header, because the index file that lists it may be the one that is damaged. */
    synchronized void addUnsaved(Id pack, List<PackedBlob> blobs) {
        unsaved.add(pack);
        add(pack, blobs);
    }

    /** The packs that no intact index file lists. A writer saves one before it relies on them. */
    public synchronized Set<Id> unsaved() {
        return Set.copyOf(unsaved);
    }

    /** Notes that a writer has saved index files for {@link #unsaved} packs. */
    public synchronized void saved(Collection<Id> files, Set<Id> listedPacks) {
        savedFiles.addAll(files);
        unsaved.removeAll(listedPacks);
    }

    synchronized void setUnreadFile(Problem why) {
        unreadFile = why;
    }

    /** Why an index file could not be read, if its packs could not be read either. A blob that is not found may then still exist. */
    public synchronized Optional<Problem> unreadFile() {
        return Optional.ofNullable(unreadFile);
    }

    /** Returns the index files of {@link #addSaved}. */
    public synchronized Set<Id> savedFiles() {
        return Set.copyOf(savedFiles);
    }

    private int newPack(Id pack) {
        int number = packs.size();
        packs.add(pack);
        packNumbers.put(pack, number);
        if (number == lastInPack.length) {
            lastInPack = Arrays.copyOf(lastInPack, number * 2);
        }
        lastInPack[number] = NONE;
        return number;
    }

    private boolean isThere(int pack, PackedBlob packed) {
        for (int at = first(packed.blob()); at != NONE; at = following(at, packed.blob())) {
            if (field(at, PACK) == pack && field(at, OFFSET) == (int) packed.offset()) {
                return true;
            }
        }
        return false;
    }

    private void addEntry(int pack, PackedBlob packed) {
        if (count == pages.size() * PAGE) {
            pages.add(memory.next());
        }
        if (count == ENTRIES_PER_HEAD * heads.length && heads.length < MAX_HEADS) {
            rehash();
        }
        Id id = packed.blob().id();
        int at = start(count);
        page(count)
                .putLong(at, id.a())
                .putLong(at + 8, id.b())
                .putLong(at + 16, id.c())
                .putLong(at + 24, id.d());
        int slot = slot(id.a());
        set(count, PACK, pack);
        set(count, OFFSET, Math.toIntExact(packed.offset()));
        // The sign encodes the type.
        set(count, LENGTH, packed.blob().type() == BlobType.DATA ? packed.length() : ~packed.length());
        set(count, PLAIN_LENGTH, packed.uncompressedLength());
        set(count, NEXT, heads[slot]);
        set(count, BEFORE_IN_PACK, lastInPack[pack]);
        heads[slot] = count;
        lastInPack[pack] = count;
        count++;
    }

    private ByteBuffer page(int entry) {
        return pages.get(entry >>> PAGE_BITS);
    }

    private static int start(int entry) {
        return (entry & PAGE - 1) * ENTRY_BYTES;
    }

    private int field(int entry, int field) {
        return page(entry).getInt(start(entry) + Id.BYTES + field * Integer.BYTES);
    }

    private void set(int entry, int field, int value) {
        page(entry).putInt(start(entry) + Id.BYTES + field * Integer.BYTES, value);
    }

    /** One of the four parts of an entry's ID. */
    private long word(int entry, int word) {
        return page(entry).getLong(start(entry) + word * Long.BYTES);
    }

    private Id id(int entry) {
        return new Id(word(entry, 0), word(entry, 1), word(entry, 2), word(entry, 3));
    }

    private boolean isOf(int entry, Blob blob) {
        Id id = blob.id();
        return word(entry, 0) == id.a()
                && word(entry, 1) == id.b()
                && word(entry, 2) == id.c()
                && word(entry, 3) == id.d()
                && field(entry, LENGTH) >= 0 == (blob.type() == BlobType.DATA);
    }

    private void rehash() {
        heads = new int[heads.length * 2];
        Arrays.fill(heads, NONE);
        for (int entry = 0; entry < count; entry++) {
            int slot = slot(word(entry, 0));
            set(entry, NEXT, heads[slot]);
            heads[slot] = entry;
        }
    }

    private int slot(long beginning) {
        return (int) beginning & heads.length - 1;
    }

    private int first(Blob blob) {
        return matching(heads[slot(blob.id().a())], blob);
    }

    private int following(int entry, Blob blob) {
        return matching(field(entry, NEXT), blob);
    }

    private int matching(int from, Blob blob) {
        int at = from;
        while (at != NONE && !isOf(at, blob)) {
            at = field(at, NEXT);
        }
        return at;
    }

    private PackedBlob packed(int entry) {
        int length = field(entry, LENGTH);
        Blob blob = length >= 0 ? Blob.data(id(entry)) : Blob.tree(id(entry));
        return new PackedBlob(blob, field(entry, OFFSET), length >= 0 ? length : ~length, field(entry, PLAIN_LENGTH));
    }

    public synchronized boolean contains(Blob blob) {
        return first(blob) != NONE;
    }

    /** Marks a pack as corrupt or missing. Its blobs are still found, but writers store them again. */
    public synchronized void distrust(Id pack) {
        if (containsPack(pack)) {
            distrusted.add(pack);
        }
    }

    /** Returns the packs of {@link #distrust}. */
    public synchronized Set<Id> distrusted() {
        return Set.copyOf(distrusted);
    }

    public synchronized boolean isDistrusted(Id pack) {
        return distrusted.contains(pack);
    }

    /** Marks a pack as being in an archive class. It is not damaged, but new snapshots must be readable, so writers store its blobs again. */
    public synchronized void markArchived(Id pack) {
        archived.add(pack);
    }

    public synchronized boolean isArchived(Id pack) {
        return archived.contains(pack);
    }

    /** Whether any pack is {@link #markArchived archived}. */
    public synchronized boolean hasArchived() {
        return !archived.isEmpty();
    }

    /** Whether a new snapshot can rely on a blob: it is in a pack that is not known to be corrupt, missing or archived. */
    public synchronized boolean isReusable(Blob blob) {
        return isInPack(blob, false);
    }

    /** Whether an existing snapshot still has a blob: it is in a pack that is not known to be corrupt or missing. */
    public synchronized boolean isIntact(Blob blob) {
        return isInPack(blob, true);
    }

    private boolean isInPack(Blob blob, boolean mayBeArchived) {
        for (int at = first(blob); at != NONE; at = following(at, blob)) {
            if (distrusted.isEmpty() && archived.isEmpty()) {
                return true;
            }
            Id pack = packs.get(field(at, PACK));
            if (archived.contains(pack) ? mayBeArchived : !distrusted.contains(pack)) {
                return true;
            }
        }
        return false;
    }

    /** Finds all locations of a blob, the last added first. */
    public synchronized List<BlobLocation> find(Blob blob) {
        var found = new ArrayList<BlobLocation>(1);
        for (int at = first(blob); at != NONE; at = following(at, blob)) {
            found.add(new BlobLocation(packs.get(field(at, PACK)), packed(at)));
        }
        return found;
    }

    /**
     * Returns a permanent number for a blob, below {@link #size}; -1 if the index does not contain it. For a blob in
     * several packs, it is the number of the location that {@link #find} currently returns first.
     */
    public synchronized int ordinal(Blob blob) {
        return first(blob);
    }

    /** Returns the uncompressed length of a blob, in bytes. */
    public synchronized OptionalInt uncompressedLength(Blob blob) {
        int at = first(blob);
        if (at == NONE) {
            return OptionalInt.empty();
        }
        PackedBlob packed = packed(at);
        return OptionalInt.of(
                packed.isCompressed() ? packed.uncompressedLength() : packed.length() - EncryptionKey.OVERHEAD);
    }

    /** Returns the number of entries; a blob in several packs is counted for each. */
    public synchronized int size() {
        return count;
    }

    /** Returns the IDs of all packs. */
    public synchronized List<Id> packs() {
        return List.copyOf(packs);
    }

    public synchronized boolean containsPack(Id pack) {
        return packNumbers.containsKey(pack);
    }

    /** Returns the blobs of a pack in the order of their offsets; empty if the pack is unknown. */
    public synchronized List<PackedBlob> blobs(Id pack) {
        Integer number = packNumbers.get(pack);
        var blobs = new ArrayList<PackedBlob>();
        if (number != null) {
            for (int at = lastInPack[number]; at != NONE; at = field(at, BEFORE_IN_PACK)) {
                blobs.add(packed(at));
            }
            blobs.sort(Comparator.comparingLong(PackedBlob::offset));
        }
        return blobs;
    }

    /** Calls a consumer for every pack with its blobs. Packs that are added meanwhile may be missing. */
    public void forEachPack(BiConsumer<Id, List<PackedBlob>> consumer) {
        for (Id pack : packs()) {
            consumer.accept(pack, blobs(pack));
        }
    }
}
