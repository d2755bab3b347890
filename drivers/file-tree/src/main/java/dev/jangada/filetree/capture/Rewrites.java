package dev.jangada.filetree.capture;

import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.entry.Entries;
import dev.jangada.filetree.entry.Entry;
import dev.jangada.filetree.entry.EntrySpool;
import dev.jangada.filetree.remote.RemoteDirectory;
import dev.jangada.repository.format.Node;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Finds the files that were overwritten in place while they were read. Unlike a log that grows, such a copy can be a state that the file never had. */
final class Rewrites {

    /** A file of one page, such as a heartbeat, is read at once. */
    private static final int PAGE_BYTES = 4096;

    /** SQLite and LMDB write to these while they only read, and initialize them at each start. */
    private static final Pattern LOCK_TABLE = Pattern.compile(".*-(shm|lock)|lock[.]mdb");

    private final RemoteDirectory remote;
    private final Instant settledBefore;
    private final Set<Long> mapped = new HashSet<>();
    private final Set<Long> grown = new HashSet<>();
    private PathSample found = PathSample.NONE;

    Rewrites(RemoteDirectory remote, Instant settledBefore) {
        this.remote = remote;
        this.settledBefore = settledBefore;
    }

    PathSample found() {
        return found;
    }

    static boolean canTear(Entry entry) {
        return entry.isFile()
                && entry.node().size() > PAGE_BYTES
                && !LOCK_TABLE.matcher(entry.node().name()).matches();
    }

    /**
     * Call it between a listing and its read. The first write to a page that is mapped later, or that has been written back, sets the times
     * of its file, so the next listing shows it.
     */
    void noteMapped(EntrySpool planned) {
        Predicate<Entry> mayBeDirty = entry ->
                entry.isPending() && !entry.node().attributes().changed().isBefore(settledBefore) && canTear(entry);
        if (planned.open().anyMatch(mayBeDirty)) {
            LongPredicate isMapped = remote.mappedInodes();
            planned.open().forEach(entry -> {
                if (mayBeDirty.test(entry) && isMapped.test(entry.node().inode())) {
                    mapped.add(entry.node().inode());
                }
            });
        }
    }

    /** Compares the listings from before and after the last read. */
    void compareListings(Entries before, Entries after) {
        before.join(after, (entry, later) -> later.ifPresent(now -> compareListed(entry, now.node())), _ -> {});
    }

    private void compareListed(Entry entry, Node now) {
        Node was = entry.node();
        if (canTear(entry)
                && was.inode() == now.inode()
                && !was.attributes().modified().equals(now.attributes().modified())) {
            if (now.size() > was.size()) {
                grown.add(was.inode());
            } else {
                found = found.plus(entry.path());
            }
        }
    }

    /**
     * Reads the mapped and the grown files once more, unless a rewritten one is known already.
     *
     * @param read fetches the pending entries
     */
    void compareContent(EntrySpool stored, Supplier<EntrySpool> spools, UnaryOperator<EntrySpool> read) {
        if (!found.isEmpty()
                || (mapped.isEmpty() && grown.isEmpty())
                || !stored.open().anyMatch(this::isSuspect)) {
            return;
        }
        EntrySpool again = spools.get();
        stored.open().forEach(entry -> again.add(isSuspect(entry) ? entry.after(entry) : entry));
        // Where files cannot be read by name, that would transfer the whole directory again.
        Entries second = remote.canReadByName() ? read.apply(again).open() : Entries.NONE;
        stored.open()
                .join(
                        second,
                        (entry, later) -> {
                            if (isSuspect(entry)
                                    && later.filter(now -> now.state() == Entry.State.STORED)
                                            .map(now -> differs(entry.node(), now.node()))
                                            .orElseGet(() ->
                                                    mapped.contains(entry.node().inode()))) {
                                found = found.plus(entry.path());
                            }
                        },
                        _ -> {});
    }

    private boolean isSuspect(Entry entry) {
        Node file = entry.node();
        return entry.state() == Entry.State.STORED
                && canTear(entry)
                && (mapped.contains(file.inode())
                        || (grown.contains(file.inode()) && file.content().size() > 1));
    }

    /** Appending changes only the last chunk. */
    private boolean differs(Node first, Node second) {
        if (second.size() < first.size()) {
            // A log may have been rotated since.
            return mapped.contains(first.inode());
        }
        if (second.size() == first.size()) {
            return !first.content().equals(second.content());
        }
        int whole = Math.min(first.content().size() - 1, second.content().size());
        return !first.content().subList(0, whole).equals(second.content().subList(0, whole));
    }
}
