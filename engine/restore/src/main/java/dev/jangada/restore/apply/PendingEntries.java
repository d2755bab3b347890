package dev.jangada.restore.apply;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Plan.Numbered;
import dev.jangada.restore.PlanBlock;
import dev.jangada.restore.PlanEntry;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The entries of one kind that are still to be worked on, by their objects' keys. The entries stay in the plan; 24 to 32 bytes of each are
 * kept. For one thread.
 */
public final class PendingEntries implements AutoCloseable {

    private final PlanBlock.Reader reader;
    private final Function<PlanEntry, ObjectKey> keyOf;
    private final long[] hashes;
    /** A hash table with open addressing: the entry's place in the block plus one, or 0. */
    private final int[] slots;

    private final BitSet pending = new BitSet();
    private int size;

    private PendingEntries(PlanBlock block, Function<PlanEntry, ObjectKey> keyOf) {
        this.keyOf = keyOf;
        this.hashes = new long[block.size()];
        this.slots = new int[Integer.highestOneBit(Math.max(1, block.size())) << 2];
        this.reader = block.open();
    }

    /** The wanted entries of a block, by their objects' keys in the source. */
    static PendingEntries ofSource(PlanBlock block, Predicate<Numbered> wanted) {
        return of(block, wanted, PlanEntry::source);
    }

    /** The wanted entries of a block, by their objects' keys in the target. */
    public static PendingEntries ofTarget(PlanBlock block, Predicate<Numbered> wanted) {
        return of(block, wanted, PlanEntry::target);
    }

    private static PendingEntries of(
            PlanBlock block, Predicate<Numbered> wanted, Function<PlanEntry, ObjectKey> keyOf) {
        var entries = new PendingEntries(block, keyOf);
        boolean complete = false;
        try {
            for (int i = 0; i < block.size(); i++) {
                Numbered numbered = entries.reader.entry(i);
                if (wanted.test(numbered)) {
                    entries.add(i, keyOf.apply(numbered.entry()));
                }
            }
            complete = true;
            return entries;
        } finally {
            if (!complete) {
                entries.close();
            }
        }
    }

    private void add(int i, ObjectKey key) {
        hashes[i] = KeyHash.of(key).low();
        int slot = firstSlot(hashes[i]);
        while (slots[slot] != 0) {
            slot = (slot + 1) & (slots.length - 1);
        }
        slots[slot] = i + 1;
        pending.set(i);
        size++;
    }

    private int firstSlot(long hash) {
        return (int) (hash ^ (hash >>> 32)) & (slots.length - 1);
    }

    /** The number of entries that are left. */
    public int size() {
        return size;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Removes the entry of an object; empty if there is none left. */
    public Optional<Numbered> take(ObjectKey key) {
        long hash = KeyHash.of(key).low();
        for (int slot = firstSlot(hash); slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            int i = slots[slot] - 1;
            if (hashes[i] == hash && pending.get(i)) {
                Numbered found = reader.entry(i);
                if (keyOf.apply(found.entry()).equals(key)) {
                    pending.clear(i);
                    size--;
                    return Optional.of(found);
                }
            }
        }
        return Optional.empty();
    }

    /** Removes all entries that are left. */
    public void takeRemaining(Consumer<Numbered> consumer) {
        for (int i = pending.nextSetBit(0); i >= 0; i = pending.nextSetBit(i + 1)) {
            pending.clear(i);
            size--;
            consumer.accept(reader.entry(i));
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
