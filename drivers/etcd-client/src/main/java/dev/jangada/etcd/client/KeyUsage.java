package dev.jangada.etcd.client;

import dev.jangada.protobuf.ProtoReader;
import dev.jangada.protobuf.ProtoWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * How much space the current values of the keys with one prefix take in a running etcd.
 *
 * @param keys the number of keys
 * @param bytes the size of keys and values; for a large group, extrapolated from its first keys
 */
public record KeyUsage(String prefix, long keys, long bytes) {

    /** A value can have 1.5 MiB, and a page must fit into a gRPC message of 16 MiB. */
    private static final int PAGE_KEYS = 8;

    private static final int MAX_SAMPLE_KEYS = 256;
    private static final long MAX_SAMPLE_BYTES = 16L << 20;
    private static final int MAX_GROUPS = 2_000;

    /** Source: etcdserverpb.RangeRequest: as a key it is the first of all, and as the end of a range it includes all later keys. */
    private static final String UNBOUNDED = "\0";

    /** One key, with the size of key and value. */
    private record Entry(String key, long bytes) {}

    /** The first keys of a range, and how many it has in all. */
    private record Page(List<Entry> entries, long count) {}

    /**
     * Measures all groups of keys with a few small reads each, so that a full etcd is not loaded further. Needs no quorum.
     *
     * @param prefixOf the prefix of a key's group, which ends with an ASCII character; or the key itself, for a group of one
     * @return the largest group first
     */
    public static List<KeyUsage> measure(EtcdClient client, Endpoint endpoint, UnaryOperator<String> prefixOf) {
        var groups = new ArrayList<KeyUsage>();
        String from = UNBOUNDED;
        while (groups.size() < MAX_GROUPS) {
            List<Entry> next = read(client, endpoint, from, UNBOUNDED, 1).entries();
            if (next.isEmpty()) {
                break;
            }
            String first = next.getFirst().key();
            String prefix = prefixOf.apply(first);
            from = prefix.equals(first) ? first + '\0' : after(prefix);
            groups.add(sample(client, endpoint, prefix, first, from));
        }
        return groups.stream()
                .sorted(Comparator.comparingLong(KeyUsage::bytes).reversed())
                .toList();
    }

    private static String after(String prefix) {
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }

    private static KeyUsage sample(EtcdClient client, Endpoint endpoint, String prefix, String first, String end) {
        long keys = 0;
        long bytes = 0;
        long unread;
        String from = first;
        do {
            Page page = read(client, endpoint, from, end, PAGE_KEYS);
            for (Entry entry : page.entries()) {
                keys++;
                bytes += entry.bytes();
                from = entry.key() + '\0';
            }
            unread = page.count() - page.entries().size();
        } while (unread > 0 && keys < MAX_SAMPLE_KEYS && bytes < MAX_SAMPLE_BYTES);
        return new KeyUsage(prefix, keys + unread, bytes + unread * bytes / Math.max(1, keys));
    }

    /** Keys have one character for each byte, so that any key can be continued from. */
    private static Page read(EtcdClient client, Endpoint endpoint, String from, String end, int limit) {
        // Source: etcdserverpb.RangeRequest: key, range_end, limit, serializable.
        var request = new ProtoWriter()
                .bytes(1, from.getBytes(StandardCharsets.ISO_8859_1))
                .bytes(2, end.getBytes(StandardCharsets.ISO_8859_1))
                .number(3, limit)
                .number(7, 1);
        return client.call(endpoint, EtcdMethod.RANGE, request, response -> {
            var entries = new ArrayList<Entry>();
            long count = 0;
            while (response.next()) {
                switch (response.field()) {
                    case 2 -> entries.add(entry(response.message()));
                    case 4 -> count = response.number();
                    default -> {}
                }
            }
            return new Page(entries, count);
        });
    }

    /** Source: mvccpb.KeyValue. */
    private static Entry entry(ProtoReader in) throws IOException {
        String key = "";
        long valueBytes = 0;
        while (in.next()) {
            switch (in.field()) {
                case 1 -> key = StandardCharsets.ISO_8859_1.decode(in.bytes()).toString();
                case 5 -> valueBytes = in.bytes().remaining();
                default -> {}
            }
        }
        return new Entry(key, key.length() + valueBytes);
    }
}
