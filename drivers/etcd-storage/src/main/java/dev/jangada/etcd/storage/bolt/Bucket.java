package dev.jangada.etcd.storage.bolt;

import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** A bucket of a database: records sorted by their keys, stored in leaf pages. */
public final class Bucket {

    /** Leaf pages that one thread processes at a time. */
    private static final int PART = 256;

    private final BoltFile file;
    private final byte[] name;
    private final String nameText;
    private final @Nullable Page inline;
    private final PageTree tree;

    Bucket(BoltFile file, byte[] name, @Nullable Page inline, PageTree tree) {
        this.file = file;
        this.name = name;
        this.nameText = new String(name, StandardCharsets.UTF_8);
        this.inline = inline;
        this.tree = tree;
    }

    public String name() {
        return nameText;
    }

    public byte[] nameBytes() {
        return name.clone();
    }

    public BoltFile file() {
        return file;
    }

    /** Returns the number of leaf pages; an inline bucket has one. */
    public int leaves() {
        return inline != null ? 1 : tree.leaves().length;
    }

    /** Returns leaf page {@code i}, whose elements are not yet {@linkplain Page#check verified}. */
    public Page leaf(int i) {
        return inline != null ? inline : Page.at(file, tree.leaves()[i]);
    }

    PageTree tree() {
        return tree;
    }

    boolean inline() {
        return inline != null;
    }

    /**
     * Processes all leaf pages in parallel.
     *
     * @param work receives the first leaf and the end (exclusive) of a part, and returns the part's result
     * @return the results, in the order of the keys
     */
    public <T> List<T> scan(BiFunction<Integer, Integer, T> work) {
        int parts = (leaves() + PART - 1) / PART;
        return file.read(() ->
                Parts.map(parts, part -> work.apply(part * PART, Math.min(leaves(), (part + 1) * PART))));
    }

    /** Returns a cursor at the first record. */
    public Cursor cursor() {
        return new Cursor(this, 0, 0);
    }

    /** Returns a cursor at the first record whose key is equal to or greater than the given one. */
    public Cursor from(MemorySegment key) {
        return file.read(() -> {
            int low = 0;
            int high = leaves();
            // Finds the last leaf whose first key is not greater than the wanted one.
            while (high - low > 1) {
                int middle = (low + high) >>> 1;
                Page page = leaf(middle);
                page.check();
                if (page.count() > 0 && compare(page, 0, key) <= 0) {
                    low = middle;
                } else if (page.count() > 0) {
                    high = middle;
                } else {
                    // An empty leaf has no key to compare with: search the remaining leaves sequentially.
                    break;
                }
            }
            var cursor = new Cursor(this, low, 0);
            while (cursor.valid() && Lexicographic.compare(cursor.key(), key) < 0) {
                cursor.next();
            }
            return cursor;
        });
    }

    private int compare(Page page, int i, MemorySegment key) {
        return Lexicographic.compare(file.bytes(), page.keyStart(i), page.keyLength(i), key, 0, key.byteSize());
    }

    /** Returns the value of a key; empty if the key does not exist. */
    public Optional<MemorySegment> get(byte[] key) {
        MemorySegment wanted = MemorySegment.ofArray(key);
        Cursor cursor = from(wanted);
        return cursor.valid() && Lexicographic.compare(cursor.key(), wanted) == 0
                ? Optional.of(cursor.value())
                : Optional.empty();
    }
}
