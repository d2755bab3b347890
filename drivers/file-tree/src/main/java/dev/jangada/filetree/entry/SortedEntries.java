package dev.jangada.filetree.entry;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Sorts entries by path in bounded memory: sorted runs on disk are merged while they are read. */
public final class SortedEntries implements Entries, AutoCloseable {

    private static final int MAX_RUN_ENTRIES = 1 << 15;

    private static final int MAX_RUN_BLOBS = 1 << 17;

    private final EntrySpool runs;
    private final PriorityQueue<Head> heads = new PriorityQueue<>(Comparator.comparing(head -> head.entry.path()));
    private @Nullable TreePath last;

    private record Head(Entry entry, Entries rest) {}

    /** Reads all unsorted entries. Of several with the same path, which a listing has after a rename, one is kept. */
    public SortedEntries(Entries unsorted, Path scratch) {
        this(unsorted, scratch, MAX_RUN_ENTRIES);
    }

    SortedEntries(Entries unsorted, Path scratch, int runEntries) {
        runs = new EntrySpool(scratch);
        try {
            var run = new ArrayList<Entry>();
            var spilled = new ArrayList<Entries>();
            var blobs = new AtomicLong();
            unsorted.forEach(entry -> {
                run.add(entry);
                blobs.addAndGet(entry.node().content().size() + entry.earlier().size());
                if (run.size() == runEntries || blobs.get() > MAX_RUN_BLOBS) {
                    blobs.set(0);
                    long start = runs.end();
                    run.sort(Comparator.comparing(Entry::path));
                    run.forEach(runs::add);
                    run.clear();
                    spilled.add(runs.open(start, runs.end()));
                }
            });
            spilled.forEach(this::offer);
            run.sort(Comparator.comparing(Entry::path));
            Iterator<Entry> inMemory = run.iterator();
            offer(() -> inMemory.hasNext() ? inMemory.next() : null);
        } catch (RuntimeException e) {
            runs.close();
            throw e;
        }
    }

    private void offer(Entries run) {
        Entry first = run.next();
        if (first != null) {
            heads.add(new Head(first, run));
        }
    }

    @Override
    public @Nullable Entry next() {
        for (Head head = heads.poll(); head != null; head = heads.poll()) {
            offer(head.rest);
            if (!head.entry.path().equals(last)) {
                last = head.entry.path();
                return head.entry;
            }
        }
        return null;
    }

    @Override
    public void close() {
        runs.close();
    }
}
