package dev.jangada.etcd.storage.mvcc;

import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.Bucket;
import dev.jangada.etcd.storage.bolt.Page;
import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Finds the newest record of every key up to a revision, in one parallel pass over the bucket. A hash table stores for
 * each key the position of its record, 16 bits of its hash and whether it is a deletion; the keys themselves are
 * compared in the mapped file. Takes 11 to 22 bytes of heap a key, and half as much again with groups.
 */
final class NewestRecords {

    /** The empty prefix, which matches every key. */
    static final byte[] EVERY_KEY = {};

    private static final int TABLES = 256;
    private static final int STRETCHES_BITS = 12;
    private static final int TAG_SHIFT = 48;
    private static final long TOMBSTONE = 1L << 47;
    private static final long BUMP = 1L << 46;

    /** Positions up to 64 TiB. */
    private static final long OFFSET = BUMP - 1;

    /** Pages that are sampled to estimate the number of records. */
    private static final int SAMPLE = 1000;

    /** Typical minimum size of a record; for smaller ones the tables grow as needed. */
    private static final int SMALL = 256;

    private final BoltFile file;
    private final Table[] tables = new Table[TABLES];

    /** Random, so that nobody can write keys with the same hash on purpose. */
    private final long seed = ThreadLocalRandom.current().nextLong();

    private final @Nullable GroupFinder groups;

    private NewestRecords(BoltFile file, long expected, @Nullable GroupFinder groups) {
        this.file = file;
        this.groups = groups;
        int slots = Integer.highestOneBit((int) Math.min(expected * 3 / 2 / TABLES + 8, 1 << 28)) << 1;
        Arrays.setAll(tables, i -> new Table(slots));
    }

    /**
     * Finds the newest records.
     *
     * @param upTo the highest revision to include
     */
    static NewestRecords of(Bucket bucket, long upTo) {
        return of(bucket, upTo, EVERY_KEY, null);
    }

    /**
     * Finds the newest records.
     *
     * @param upTo the highest revision to include
     * @param prefix the prefix of the keys to include; empty for all
     * @param groups assigns keys to groups; null if not needed
     */
    static NewestRecords of(Bucket bucket, long upTo, byte[] prefix, @Nullable GroupFinder groups) {
        long expected = prefix.length > 0 ? 0 : expected(bucket);
        var newest = new NewestRecords(bucket.file(), expected, groups);
        bucket.scan((from, to) -> {
            var adding = newest.new Adding(upTo, prefix);
            for (int i = from; i < to; i++) {
                adding.add(bucket.leaf(i));
            }
            return true;
        });
        return newest;
    }

    /** Estimates the number of records from the headers of some pages, limited by the size of the file. */
    private static long expected(Bucket bucket) {
        int looked = Math.min(bucket.leaves(), SAMPLE);
        long count = 0;
        for (int i = 0; i < looked; i++) {
            count += bucket.leaf((int) ((long) bucket.leaves() * i / looked)).count();
        }
        long records = looked == 0 ? 0 : count * bucket.leaves() / looked;
        return Math.min(records, bucket.file().bytes().byteSize() / SMALL);
    }

    /** Counts the records from the headers of all pages. */
    static long count(Bucket bucket) {
        return bucket
                .scan((from, to) -> {
                    long count = 0;
                    for (int i = from; i < to; i++) {
                        count += bucket.leaf(i).count();
                    }
                    return count;
                })
                .stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** The work of one thread. */
    private final class Adding {

        private final LeafScan scan = new LeafScan(file);
        private final RecordView other = new RecordView(file);
        private final long upTo;
        private final byte[] prefix;
        private final GroupFinder.@Nullable Cursor group = groups == null ? null : groups.new Cursor();

        Adding(long upTo, byte[] prefix) {
            this.upTo = upTo;
            this.prefix = prefix;
        }

        void add(Page page) {
            scan.begin(page);
            while (scan.next() && scan.main <= upTo) {
                if (prefix.length == 0 || scan.hasPrefix(prefix)) {
                    int found = group == null ? 0 : group.find(scan);
                    long hash = scan.hash(seed);
                    Table table = tables[(int) (hash & (TABLES - 1))];
                    synchronized (table) {
                        table.add(scan, hash, found, other);
                    }
                }
            }
        }
    }

    boolean isNewest(RecordView view) {
        long hash = hash(view);
        return tables[(int) (hash & (TABLES - 1))].contains(view.element, hash);
    }

    /**
     * Returns the records that are not deletions, approximately in the order of the file, so that they can be read
     * quickly.
     */
    long[] puts(boolean bumpToo) {
        long leftOut = bumpToo ? TOMBSTONE : TOMBSTONE | BUMP;
        int shift = Math.max(
                0,
                Long.SIZE
                        - STRETCHES_BITS
                        - Long.numberOfLeadingZeros(file.bytes().byteSize()));
        int[] next = new int[(1 << STRETCHES_BITS) + 1];
        for (Table table : tables) {
            for (long slot : table.slots) {
                if (slot != 0 && (slot & leftOut) == 0) {
                    next[(int) ((slot & OFFSET) >>> shift) + 1]++;
                }
            }
        }
        Arrays.parallelPrefix(next, Math::addExact);
        long[] all = new long[next[next.length - 1]];
        for (int t = 0; t < TABLES; t++) {
            for (long slot : tables[t].slots) {
                if (slot != 0 && (slot & leftOut) == 0) {
                    all[next[(int) ((slot & OFFSET) >>> shift)]++] = slot & OFFSET;
                }
            }
            // Frees the table, because both copies may not fit into memory.
            tables[t] = new Table(0);
        }
        return all;
    }

    /** Receives a record and its group number. */
    interface PutConsumer {
        void accept(long record, int group);
    }

    /**
     * Iterates over the records that are neither deletions nor the marker of a bump, always in the same order.
     *
     * @param last whether the records can be freed afterwards
     */
    void forEachPut(boolean last, PutConsumer consumer) {
        for (int t = 0; t < TABLES; t++) {
            Table table = tables[t];
            for (int i = 0; i < table.slots.length; i++) {
                long slot = table.slots[i];
                if (slot != 0 && (slot & (TOMBSTONE | BUMP)) == 0) {
                    consumer.accept(slot & OFFSET, table.groupOf(i));
                }
            }
            if (last) {
                tables[t] = new Table(0);
            }
        }
    }

    /** Returns the number of records that are not deletions, including the marker of a bump. */
    long countPuts() {
        long count = 0;
        for (Table table : tables) {
            for (long slot : table.slots) {
                count += slot == 0 || (slot & TOMBSTONE) != 0 ? 0 : 1;
            }
        }
        return count;
    }

    private long hash(RecordView view) {
        return ByteHash.of(file.view(), view.keyStart, view.keyLength, seed);
    }

    /** One of many hash tables, so that threads rarely need the same one. */
    private final class Table {

        private long[] slots;

        /** Group numbers of the keys; empty if not needed. */
        private int[] groupIds;

        private int size;

        Table(int capacity) {
            slots = new long[capacity];
            groupIds = new int[groups == null ? 0 : capacity];
        }

        int groupOf(int slot) {
            return groupIds.length == 0 ? 0 : groupIds[slot];
        }

        void add(LeafScan scan, long hash, int group, RecordView other) {
            if (size >= slots.length - slots.length / 4) {
                grow(other);
            }
            int slot = slot(scan.keyStart, scan.keyLength, hash, other);
            if (slots[slot] == 0) {
                size++;
                if (groupIds.length > 0) {
                    groupIds[slot] = group;
                }
            } else if (!isNewer(scan, slots[slot] & OFFSET)) {
                return;
            }
            slots[slot] = scan.element
                    | (scan.tombstone ? TOMBSTONE : 0)
                    | (scan.bump ? BUMP : 0)
                    | hash >>> TAG_SHIFT << TAG_SHIFT;
        }

        private boolean isNewer(LeafScan scan, long element) {
            long main = RecordView.main(file, element);
            return scan.main > main || scan.main == main && scan.sub > RecordView.sub(file, element);
        }

        /** Whether a record is the newest of its key, which has this hash. */
        boolean contains(long element, long hash) {
            int mask = slots.length - 1;
            for (int at = (int) (hash >>> 8) & mask; mask >= 0 && slots[at] != 0; at = at + 1 & mask) {
                if ((slots[at] & OFFSET) == element) {
                    return true;
                }
            }
            return false;
        }

        /** Returns the slot of a key, or the one where it would be inserted. */
        private int slot(long keyStart, int keyLength, long hash, RecordView other) {
            int mask = slots.length - 1;
            for (int at = (int) (hash >>> 8) & mask; ; at = at + 1 & mask) {
                long entry = slots[at];
                if (entry == 0) {
                    return at;
                }
                if (entry >>> TAG_SHIFT == hash >>> TAG_SHIFT) {
                    other.require(entry & OFFSET);
                    if (other.hasKey(keyStart, keyLength)) {
                        return at;
                    }
                }
            }
        }

        private void grow(RecordView other) {
            long[] old = slots;
            int[] oldIds = groupIds;
            slots = new long[Math.max(8, old.length * 2)];
            groupIds = new int[groups == null ? 0 : slots.length];
            int mask = slots.length - 1;
            for (int i = 0; i < old.length; i++) {
                if (old[i] != 0) {
                    other.require(old[i] & OFFSET);
                    int at = (int) (hash(other) >>> 8) & mask;
                    while (slots[at] != 0) {
                        at = at + 1 & mask;
                    }
                    slots[at] = old[i];
                    if (oldIds.length > 0) {
                        groupIds[at] = oldIds[i];
                    }
                }
            }
        }
    }
}
