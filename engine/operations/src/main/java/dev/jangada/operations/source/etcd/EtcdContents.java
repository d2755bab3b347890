package dev.jangada.operations.source.etcd;

import dev.jangada.backup.etcd.EtcdFileData;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.mvcc.DatabaseStatus;
import dev.jangada.etcd.storage.mvcc.KeyGrouping;
import dev.jangada.etcd.storage.mvcc.PrefixStats;
import dev.jangada.kube.storage.KeyDirectories;
import dev.jangada.kube.storage.KeyLayout;
import dev.jangada.kube.storage.StoredKeys;
import dev.jangada.kube.storage.StoredValue;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.problem.Problem;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The live keys of an etcd by resource, or by prefix if Kubernetes does not use it.
 *
 * @param kubernetes whether Kubernetes uses it
 * @param groups most bytes first
 * @param rest keys with too many different prefixes to be grouped, if there are any
 */
public record EtcdContents(boolean kubernetes, List<Group> groups, Optional<PrefixStats> rest) {

    private static final int MAX_PREFIX_SLASHES = 3;

    /**
     * The keys of one resource, or with one prefix.
     *
     * @param prefix their common prefix
     * @param kind their resource, as {@code deployments.apps}; empty if unknown
     * @param encrypted how many of them have an encrypted value, by what that says of itself, for example
     *     {@code aescbc:v1:key1}
     */
    public record Group(String prefix, String kind, long keys, long bytes, Map<String, Long> encrypted) {

        public Group {
            encrypted = Collections.unmodifiableMap(new TreeMap<>(encrypted));
        }

        private Group plus(PrefixStats census) {
            var schemes = new TreeMap<>(encrypted);
            EncryptionConfiguration.scheme(census.valuePrefix().getBytes(StandardCharsets.ISO_8859_1))
                    .ifPresent(scheme -> schemes.merge(scheme, census.keys(), Long::sum));
            return new Group(prefix, kind, keys + census.keys(), bytes + census.bytes(), schemes);
        }

        /**
         * Counts a scheme that starts with another one as that one. The name of an encryption key may hold colons, and random bytes after
         * it may look like more of the name; the true name is found beside it many times.
         */
        private Group withSchemesOf(Set<String> all) {
            var schemes = new TreeMap<String, Long>();
            encrypted.forEach((scheme, count) -> schemes.merge(
                    all.stream()
                            .filter(shorter -> scheme.startsWith(shorter + ":"))
                            .min(Comparator.naturalOrder())
                            .orElse(scheme),
                    count,
                    Long::sum));
            return new Group(prefix, kind, keys, bytes, schemes);
        }

        /** How many keys have an encrypted value. */
        public long encryptedKeys() {
            return encrypted.values().stream().mapToLong(Long::longValue).sum();
        }
    }

    /** How the keys of a file are to be grouped while they are counted. */
    public static KeyGrouping sorting(Optional<String> prefix) {
        return KindSorting.under(prefix);
    }

    /**
     * Groups the counts of a status by resource.
     *
     * @param status counted by {@link #sorting}
     * @param data where the values are
     */
    public static EtcdContents of(EtcdFile file, DatabaseStatus status, EtcdFileData data, Optional<String> prefix) {
        // The keys that show the layout may be among those that were not grouped.
        boolean all = status.prefixes().stream().noneMatch(PrefixStats::isRest);
        Optional<KeyLayout> layout =
                layout(all ? KeyPrefixes.of(status) : data.at(status.revision()), data.name(), prefix);
        Optional<String> unusual = layout.map(KeyLayout::prefixes)
                .map(List::getFirst)
                .filter(found -> prefix.isEmpty() && !KeyLayout.isKnownPrefix(found));
        // Where Kubernetes is in an unusual place, its directories were not known while the keys were counted.
        List<PrefixStats> counted =
                unusual.isPresent() ? file.status(sorting(unusual)).prefixes() : status.prefixes();
        Map<String, Group> groups = new TreeMap<>();
        for (PrefixStats census : counted) {
            if (census.isRest()) {
                continue;
            }
            Group group = group(layout, census.prefix());
            groups.put(group.prefix, groups.getOrDefault(group.prefix, group).plus(census));
        }
        Set<String> schemes = groups.values().stream()
                .flatMap(group -> group.encrypted.keySet().stream())
                .collect(Collectors.toSet());
        return new EtcdContents(
                layout.isPresent(),
                groups.values().stream()
                        .map(group -> group.withSchemesOf(schemes))
                        .sorted(Comparator.comparingLong(Group::bytes)
                                .reversed()
                                .thenComparing(Group::prefix))
                        .toList(),
                counted.stream().filter(PrefixStats::isRest).findFirst());
    }

    /** Whether Kubernetes keeps its objects in an etcd. */
    public static boolean isKubernetes(EtcdFileData data, Optional<String> prefix) {
        return layout(data, prefix).isPresent();
    }

    /** Where Kubernetes keeps its objects in an etcd, if it does. */
    static Optional<KeyLayout> layout(EtcdFileData data, Optional<String> prefix) {
        long revision = data.currentRevision();
        if (prefix.isEmpty()) {
            // Every cluster has namespaces; where it has them in the usual place, no other key needs to be looked at.
            StoredKeys namespaces = data.at(revision, KeyLayout.DEFAULT_PREFIX + "/namespaces/");
            if (namespaces.size() > 0) {
                return layout(namespaces, data.name(), prefix);
            }
        }
        return layout(data.at(revision), data.name(), prefix);
    }

    private static Optional<KeyLayout> layout(StoredKeys keys, String name, Optional<String> prefix) {
        try {
            return Optional.of(KeyLayout.of(keys, name, prefix));
        } catch (Problem problem) {
            if (prefix.isPresent()) {
                throw problem;
            }
            return Optional.empty();
        }
    }

    private static Group group(Optional<KeyLayout> layout, String prefix) {
        if (layout.isPresent()) {
            for (String known : layout.get().prefixes()) {
                Optional<KeyLayout.ObjectLocation> place =
                        layout.get().locate(prefix.endsWith("/") ? prefix + "x" : prefix);
                if (prefix.startsWith(known + "/") && place.isPresent()) {
                    KeyLayout.Resource resource = place.get().resource();
                    return new Group(known + "/" + resource.path() + "/", resource.name(), 0, 0, Map.of());
                }
            }
        }
        return new Group(shortened(prefix), "", 0, 0, Map.of());
    }

    /** The part of a prefix up to its third slash, or to the last one before; empty without a slash. */
    private static String shortened(String prefix) {
        int at = -1;
        for (int i = 0; i < MAX_PREFIX_SLASHES; i++) {
            int next = prefix.indexOf('/', at + 1);
            if (next < 0) {
                break;
            }
            at = next;
        }
        return prefix.substring(0, at + 1);
    }

    /**
     * Groups keys by resource and by how their values are encrypted. Every value is looked at, because after encryption is enabled only
     * new values are encrypted.
     */
    private record KindSorting(KeyDirectories directories) implements KeyGrouping {

        /** For the {@code --etcd-prefix} of the API server; if empty, for the common ones. */
        static KindSorting under(Optional<String> prefix) {
            return new KindSorting(KeyDirectories.under(prefix));
        }

        @Override
        public int keyPrefixLength(byte[] key) {
            return directories.length(key);
        }

        @Override
        public int valuePrefixLength(MemorySegment bytes, long start, int length) {
            return EncryptionConfiguration.headLength(bytes, start, length);
        }
    }

    /**
     * The prefixes that a status has counted, as if they were keys. They are enough to find where Kubernetes keeps its objects, without
     * sorting all keys again.
     *
     * @param revision the revision that was counted
     * @param prefixes the prefixes, in the order of their bytes
     */
    private record KeyPrefixes(long revision, List<byte[]> prefixes) implements StoredKeys {

        static KeyPrefixes of(DatabaseStatus status) {
            return new KeyPrefixes(
                    status.revision(),
                    status.prefixes().stream()
                            .filter(census -> !census.isRest())
                            .map(PrefixStats::prefix)
                            .map(prefix -> prefix.getBytes(StandardCharsets.UTF_8))
                            .sorted(Arrays::compareUnsigned)
                            .toList());
        }

        @Override
        public int size() {
            return prefixes.size();
        }

        @Override
        public StoredValue get(int i) {
            return new StoredValue(prefixes.get(i), () -> new byte[0], 0, 0, 0, 0, false);
        }

        @Override
        public int lowerBound(byte[] key) {
            int low = 0;
            int high = prefixes.size();
            while (low < high) {
                int middle = (low + high) >>> 1;
                if (Arrays.compareUnsigned(prefixes.get(middle), key) < 0) {
                    low = middle + 1;
                } else {
                    high = middle;
                }
            }
            return low;
        }
    }
}
