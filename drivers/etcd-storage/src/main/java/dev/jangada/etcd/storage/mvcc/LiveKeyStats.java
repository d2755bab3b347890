package dev.jangada.etcd.storage.mvcc;

import dev.jangada.etcd.storage.bolt.Parts;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Number and size of live keys, in total and by prefix. */
record LiveKeyStats(long keys, long bumps, long bytes, List<PrefixStats> prefixes) {

    /** Number of parts that are counted in parallel, each with the full number of prefixes. */
    private static final int PARTS = 16;

    static LiveKeyStats of(Mvcc mvcc, KeyGrouping sorting) {
        long[] records = NewestRecords.of(mvcc.bucket(), mvcc.currentRevision()).puts(true);
        Counter total = count(mvcc, sorting, records, Set.of());
        if (total.groups.containsKey(Counter.REST)) {
            // Another part may have counted some of these prefixes as the rest, so everything is counted again with
            // fixed prefixes.
            total.groups.remove(Counter.REST);
            total = count(mvcc, sorting, records, total.groups.keySet());
        }
        List<PrefixStats> census = total.groups.entrySet().stream()
                .map(group -> group.getKey().census(group.getValue()))
                .sorted(Comparator.comparingLong(PrefixStats::bytes)
                        .reversed()
                        .thenComparing(PrefixStats::prefix)
                        .thenComparing(PrefixStats::valuePrefix))
                .toList();
        return new LiveKeyStats(
                census.stream().mapToLong(PrefixStats::keys).sum(),
                total.bumps,
                census.stream().mapToLong(PrefixStats::bytes).sum(),
                census);
    }

    private static Counter count(Mvcc mvcc, KeyGrouping sorting, long[] records, Set<Beginning> told) {
        List<Counter> parts = Parts.map(PARTS, part -> {
            var counter = new Counter(mvcc, sorting, told);
            int end = (int) ((part + 1L) * records.length / PARTS);
            for (int i = (int) ((long) part * records.length / PARTS); i < end; i++) {
                counter.add(records[i]);
            }
            return counter;
        });
        var total = new Counter(mvcc, sorting, told);
        parts.forEach(total::add);
        return total;
    }

    /** The prefixes of a key and its value, with one character for each byte. */
    private record Beginning(String key, String value) {
        PrefixStats census(Group group) {
            return new PrefixStats(
                    new String(key.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8),
                    value,
                    group.keys,
                    group.bytes);
        }

        // The generated methods use method handles, which are slow until they are compiled.
        @Override
        public int hashCode() {
            return 31 * key.hashCode() + value.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Beginning that && key.equals(that.key) && value.equals(that.value);
        }
    }

    private static final class Group {
        private long keys;
        private long bytes;
    }

    private static final class Counter {

        private static final Beginning REST = new Beginning("", "");

        private final Map<Beginning, Group> groups = new HashMap<>();
        private final Mvcc mvcc;
        private final KeyGrouping sorting;
        private final RecordView view;
        private long bumps;

        /** Creates a counter for known prefixes, and for more up to the limit. */
        Counter(Mvcc mvcc, KeyGrouping sorting, Set<Beginning> told) {
            told.forEach(beginning -> groups.put(beginning, new Group()));
            this.mvcc = mvcc;
            this.sorting = sorting;
            this.view = new RecordView(mvcc.file());
        }

        void add(long record) {
            view.requireRevision(record);
            if (view.bump()) {
                bumps++;
                return;
            }
            // Only the sizes are needed, but a corrupt record has none.
            if (view.all() != null) {
                throw view.fault(MvccMessage.NOT_A_RECORD).problem();
            }
            byte[] key = copy(view.keyStart, view.keyLength);
            int value = sorting.valuePrefixLength(mvcc.file().bytes(), view.valueStart, view.valueLength);
            Group group = group(new Beginning(
                    new String(key, 0, sorting.keyPrefixLength(key), StandardCharsets.ISO_8859_1),
                    value == 0 ? "" : new String(copy(view.valueStart, value), StandardCharsets.ISO_8859_1)));
            group.keys++;
            group.bytes += view.keyLength + view.valueLength;
        }

        private byte[] copy(long start, int length) {
            byte[] bytes = new byte[length];
            mvcc.file().view().copy(start, bytes, length);
            return bytes;
        }

        private Group group(Beginning beginning) {
            Group known = groups.get(beginning);
            return known != null
                    ? known
                    : groups.computeIfAbsent(
                            groups.size() < PrefixStats.MAX_PREFIXES ? beginning : REST, unknown -> new Group());
        }

        void add(Counter other) {
            bumps += other.bumps;
            other.groups.forEach((beginning, counted) -> {
                Group group = group(beginning);
                group.keys += counted.keys;
                group.bytes += counted.bytes;
            });
        }
    }
}
