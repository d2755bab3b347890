package dev.jangada.restore.apply;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Uids by the hash of their object's key, 48 to 96 bytes an object. Safe for use by several threads. */
final class UidTable {

    private static final int WORDS = 4;

    /** A hash table with open addressing. A slot has the two halves of the hash and of the uid; it is free if the hash is zero. */
    private long[] words = new long[WORDS << 6];

    private int size;

    /** Uids that are no UUIDs. API servers create UUIDs, but objects may come into etcd in other ways. */
    private final Map<KeyHash, String> others = new HashMap<>();

    synchronized void put(KeyHash hash, String uid) {
        Optional<UUID> parsed = parsed(uid);
        if (parsed.isEmpty()) {
            others.put(hash, uid);
            return;
        }
        others.remove(hash);
        if ((size + 1) * WORDS * 3 > words.length * 2) {
            grow();
        }
        put(hash, parsed.get().getMostSignificantBits(), parsed.get().getLeastSignificantBits());
    }

    private void put(KeyHash hash, long high, long low) {
        int slot = slot(hash);
        if (isFree(slot)) {
            size++;
        }
        words[slot] = hash.high();
        words[slot + 1] = hash.low();
        words[slot + 2] = high;
        words[slot + 3] = low;
    }

    /** The slot of a hash, or the free one where it belongs. */
    private int slot(KeyHash hash) {
        int mask = words.length / WORDS - 1;
        int slot = (int) hash.low() & mask;
        while (!isFree(slot * WORDS) && (words[slot * WORDS] != hash.high() || words[slot * WORDS + 1] != hash.low())) {
            slot = (slot + 1) & mask;
        }
        return slot * WORDS;
    }

    private boolean isFree(int slot) {
        return words[slot] == 0 && words[slot + 1] == 0;
    }

    private void grow() {
        long[] old = words;
        words = new long[old.length << 1];
        size = 0;
        for (int i = 0; i < old.length; i += WORDS) {
            if (old[i] != 0 || old[i + 1] != 0) {
                put(new KeyHash(old[i], old[i + 1]), old[i + 2], old[i + 3]);
            }
        }
    }

    synchronized Optional<String> get(KeyHash hash) {
        String other = others.get(hash);
        if (other != null) {
            return Optional.of(other);
        }
        int slot = slot(hash);
        return isFree(slot) ? Optional.empty() : Optional.of(new UUID(words[slot + 2], words[slot + 3]).toString());
    }

    /** Empty if the text is no UUID, or not in its usual form. */
    private static Optional<UUID> parsed(String uid) {
        try {
            return Optional.of(UUID.fromString(uid))
                    .filter(parsed -> parsed.toString().equals(uid));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
