package dev.jangada.etcd.storage.mvcc;

import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.Parts;
import dev.jangada.protobuf.SegmentView;
import java.util.ArrayList;
import java.util.List;

/**
 * Sorts records by their keys with a quicksort over eight bytes of the keys at a time. Keys often have long common
 * prefixes, so comparing whole keys would read them from the mapped file many times. Takes 8 bytes of heap a record.
 */
final class KeySort {

    /** Smaller ranges are sorted by insertion. */
    private static final int FEW = 12;

    /** Smaller ranges are sorted by a single thread. */
    private static final int MANY = 1 << 14;

    private static final long[] NONE = {};

    private final BoltFile file;
    private final long[] records;

    /** The current eight bytes of record {@code offset + i}. */
    private final long[] words;

    private final int offset;

    private KeySort(BoltFile file, long[] records, int from, int to) {
        this.file = file;
        this.records = records;
        this.words = to - from > FEW ? new long[to - from] : NONE;
        this.offset = from;
    }

    /**
     * Sorts a range of records in place. They must be intact, and all keys must differ.
     *
     * @param depth the length of a prefix that all their keys have in common
     */
    static void sort(BoltFile file, long[] records, int from, int to, int depth) {
        var sort = new KeySort(file, records, from, to);
        List<Range> work = new ArrayList<>();
        sort.split(new Range(from, to, depth), work);
        Parts.map(work.size(), i -> {
            sort.new Sorter().sort(work.get(i));
            return true;
        });
    }

    /** Records whose keys have a common prefix. */
    private record Range(int from, int to, int depth) {

        int size() {
            return to - from;
        }
    }

    /** Splits large ranges by their next bytes; the rest is sorted by several threads. */
    private void split(Range range, List<Range> work) {
        var pending = new ArrayList<>(List.of(range));
        var sorter = new Sorter();
        while (!pending.isEmpty()) {
            Range next = pending.removeLast();
            if (next.size() < MANY) {
                work.add(next);
            } else {
                pending.addAll(sorter.byNextWord(next));
            }
        }
    }

    /** The work of one thread. */
    private final class Sorter {

        private final RecordView one = new RecordView(file);
        private final RecordView other = new RecordView(file);
        private final SegmentView bytes = file.view();

        void sort(Range range) {
            var pending = new ArrayList<>(List.of(range));
            while (!pending.isEmpty()) {
                Range next = pending.removeLast();
                if (next.size() <= FEW) {
                    insertionSort(next.from, next.to);
                } else {
                    pending.addAll(byNextWord(next));
                }
            }
        }

        /** Sorts a range by the next eight bytes, and returns the ranges in which these are equal. */
        List<Range> byNextWord(Range range) {
            for (int i = range.from; i < range.to; i++) {
                words[i - offset] = word(records[i], range.depth);
            }
            quicksort(range.from, range.to - 1);
            var equal = new ArrayList<Range>();
            int start = range.from;
            for (int i = range.from + 1; i <= range.to; i++) {
                if (i == range.to || words[i - offset] != words[start - offset]) {
                    if (i - start > 1) {
                        equal.add(behindEnded(new Range(start, i, range.depth + 8)));
                    }
                    start = i;
                }
            }
            return equal;
        }

        /** Moves keys that end within the last eight bytes to the front, the shorter ones first. */
        private Range behindEnded(Range range) {
            int ended = range.from;
            for (int i = range.from; i < range.to; i++) {
                one.require(records[i]);
                if (one.keyLength <= range.depth) {
                    swap(i, ended++);
                }
            }
            insertionSort(range.from, ended);
            return new Range(ended, range.to, range.depth);
        }

        /** Returns eight bytes of a key as a number with the same order, padded with zeros. */
        private long word(long record, int depth) {
            one.require(record);
            int rest = one.keyLength - depth;
            long at = one.keyStart + depth;
            if (rest >= 8) {
                return bytes.getBigEndianLong(at) ^ Long.MIN_VALUE;
            }
            long word = 0;
            for (int i = 0; i < rest; i++) {
                word |= (bytes.getByte(at + i) & 0xffL) << 56 - 8 * i;
            }
            return word ^ Long.MIN_VALUE;
        }

        private void insertionSort(int from, int to) {
            for (int i = from + 1; i < to; i++) {
                long record = records[i];
                one.require(record);
                int at = i - 1;
                for (; at >= from; at--) {
                    other.require(records[at]);
                    if (one.compareKey(other) >= 0) {
                        break;
                    }
                    records[at + 1] = records[at];
                }
                records[at + 1] = record;
            }
        }

        /**
         * Sorts words together with their records. Recursion is only used for the smaller part, to limit the stack.
         */
        private void quicksort(int from, int to) {
            int low = from;
            int high = to;
            while (low < high) {
                long pivot = middle(words[low - offset], words[((low + high) >>> 1) - offset], words[high - offset]);
                int left = low;
                int right = high;
                while (left <= right) {
                    while (words[left - offset] < pivot) {
                        left++;
                    }
                    while (words[right - offset] > pivot) {
                        right--;
                    }
                    if (left <= right) {
                        swap(left++, right--);
                    }
                }
                if (right - low < high - left) {
                    quicksort(low, right);
                    low = left;
                } else {
                    quicksort(left, high);
                    high = right;
                }
            }
        }

        private static long middle(long a, long b, long c) {
            return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
        }

        private void swap(int i, int j) {
            long record = records[i];
            records[i] = records[j];
            records[j] = record;
            long word = words[i - offset];
            words[i - offset] = words[j - offset];
            words[j - offset] = word;
        }
    }
}
