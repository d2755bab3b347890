package dev.jangada.kube.storage;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Finds the part of an etcd key that identifies the resource, for example {@code /registry/pods/}. It consists of the
 * prefix and one segment, or two if the first one is an API group or {@code services}. Works on bytes only, so that it
 * is fast enough for all keys of a file. Thread-safe.
 */
public final class KeyDirectories {

    /** The only directory with subdirectories for resources that is not an API group; see {@link KeyLayout}. */
    private static final byte[] SERVICES = KeyLayout.bytes("services/");

    /** Kept as a whole key, because it shows what the prefix is. */
    private static final byte[] KNOWN_KEY = KeyLayout.bytes(KeyLayout.KUBE_SYSTEM);

    /** Number of slashes for keys that do not belong to Kubernetes, such as {@code /app/settings/}. */
    private static final int SLASHES = 3;

    private final List<byte[]> prefixes;

    private KeyDirectories(List<byte[]> prefixes) {
        this.prefixes = prefixes;
    }

    /**
     * Creates an instance for a prefix.
     *
     * @param prefix the API server's {@code --etcd-prefix}; if empty, all known prefixes
     */
    public static KeyDirectories under(Optional<String> prefix) {
        return new KeyDirectories(prefix.map(KeyLayout::normal).map(List::of).orElse(KeyLayout.KNOWN_PREFIXES).stream()
                .map(known -> KeyLayout.bytes(known + "/"))
                .toList());
    }

    /**
     * Returns the length of a key's resource part, including the final slash: {@code /registry/pods/},
     * {@code /registry/services/specs/}, {@code /registry/example.com/widgets/}. For a key with another prefix, returns
     * the length up to its third slash, or that of the whole key; for the namespace kube-system, always that of the
     * whole key.
     */
    public int length(byte[] key) {
        for (byte[] prefix : prefixes) {
            if (has(prefix, key, 0)) {
                boolean two = has(SERVICES, key, prefix.length) || hasDot(key, prefix.length);
                return upTo(two ? 2 : 1, key, prefix.length);
            }
        }
        return key.length > KNOWN_KEY.length && has(KNOWN_KEY, key, key.length - KNOWN_KEY.length)
                ? key.length
                : upTo(SLASHES, key, 0);
    }

    private static boolean has(byte[] part, byte[] key, int at) {
        return key.length - at >= part.length && Arrays.equals(part, 0, part.length, key, at, at + part.length);
    }

    /** Whether the segment that starts at a position contains a dot. */
    private static boolean hasDot(byte[] key, int from) {
        for (int i = from; i < key.length; i++) {
            if (key[i] == '.' || key[i] == '/') {
                return key[i] == '.';
            }
        }
        return false;
    }

    /** Returns the position after a number of slashes; the length of the key if it has fewer. */
    private static int upTo(int slashes, byte[] key, int from) {
        int found = 0;
        for (int i = from; i < key.length; i++) {
            if (key[i] == '/' && ++found == slashes) {
                return i + 1;
            }
        }
        return key.length;
    }

    @Override
    public String toString() {
        return prefixes.stream()
                .map(prefix -> new String(prefix, StandardCharsets.UTF_8))
                .toList()
                .toString();
    }
}
