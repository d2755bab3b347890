package dev.jangada.repository.backend;

import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reuses a long listing of the snapshots. A scheduled run asks for it dozens of times, and a bucket takes a request for each 1,000 files.
 *
 * <p>Every writer adds a file to the record of snapshots, whose listing is short. So a listing is reused only while nobody else has changed the
 * record. Other programs do not change it: their work shows after {@link #MAX_AGE}, or after {@link #expire}. Thread-safe.
 */
final class SnapshotListing {

    /** A bucket lists so many files with one request. */
    private static final int PAGE_FILES = 1000;

    private static final Duration MAX_AGE = Duration.ofMinutes(1);

    private final Function<FileKind, Map<String, Long>> list;
    private final Supplier<Map<String, Instant>> times;
    private final Supplier<Instant> now;

    /** The files of the record, as they were last listed. */
    private Set<String> record = new HashSet<>();

    /** The listing that can be reused, with what this process has saved and removed since. */
    private @Nullable Map<String, Long> sizes;

    private boolean isDouble;
    private long listedAt;
    private final Map<String, Instant> savedAt = new HashMap<>();

    /** Counts all changes, so that a listing which was made during one is not kept. */
    private long changes;

    /** The arguments ask the storage. */
    SnapshotListing(
            Function<FileKind, Map<String, Long>> list, Supplier<Map<String, Instant>> times, Supplier<Instant> now) {
        this.list = list;
        this.times = times;
        this.now = now;
    }

    /** @param needsDouble whether listings are made twice at present; then a single one is not reused */
    Map<String, Long> list(FileKind kind, boolean needsDouble) {
        if (kind == FileKind.SNAPSHOT) {
            return snapshots(needsDouble);
        }
        Map<String, Long> files = list.apply(kind);
        if (kind == FileKind.RECORD) {
            recordListed(files.keySet());
        }
        return files;
    }

    private synchronized void recordListed(Set<String> files) {
        if (!record.equals(files)) {
            record = new HashSet<>(files);
            expire();
        }
    }

    private Map<String, Long> snapshots(boolean needsDouble) {
        if (isKept()) {
            recordListed(list.apply(FileKind.RECORD).keySet());
        }
        long before;
        synchronized (this) {
            if (sizes != null && (isDouble || !needsDouble) && System.nanoTime() - listedAt < MAX_AGE.toNanos()) {
                return new HashMap<>(sizes);
            }
            before = changes;
        }
        long begun = System.nanoTime();
        Map<String, Long> listed = list.apply(FileKind.SNAPSHOT);
        synchronized (this) {
            // Where nothing can be deleted, the record has as many files as there are snapshots.
            boolean savesRequests = listed.size() > PAGE_FILES && !record.isEmpty() && record.size() <= PAGE_FILES;
            sizes = savesRequests && changes == before ? new HashMap<>(listed) : null;
            isDouble = needsDouble;
            listedAt = begun;
        }
        return listed;
    }

    private synchronized boolean isKept() {
        return sizes != null;
    }

    /** A file is written once, so its time is asked for again only together with that of a new file. */
    Map<String, Instant> modificationTimes(boolean needsDouble) {
        if (hasTimes()) {
            Set<String> names = snapshots(needsDouble).keySet();
            synchronized (this) {
                if (savedAt.keySet().containsAll(names)) {
                    var known = new HashMap<>(savedAt);
                    known.keySet().retainAll(names);
                    return known;
                }
            }
        }
        Map<String, Instant> listed = times.get();
        synchronized (this) {
            savedAt.clear();
            if (sizes != null) {
                savedAt.putAll(listed);
            }
        }
        return listed;
    }

    private synchronized boolean hasTimes() {
        return sizes != null && !savedAt.isEmpty();
    }

    /** Runs the request that saves a file. */
    void saving(Handle handle, long size, Runnable save) {
        change(handle, save);
        @Nullable Instant time = handle.kind() == FileKind.SNAPSHOT && hasTimes() ? timeIfKnown() : null;
        synchronized (this) {
            if (handle.kind() == FileKind.RECORD) {
                changes++;
                record.add(handle.name());
            } else if (handle.kind() == FileKind.SNAPSHOT) {
                changes++;
                if (sizes != null) {
                    sizes.put(handle.name(), size);
                }
                if (time != null) {
                    savedAt.put(handle.name(), time);
                }
            }
        }
    }

    /** The file is stored, so this must not fail. */
    private @Nullable Instant timeIfKnown() {
        try {
            return now.get();
        } catch (Problem | TransientException takenFromTheNextListing) {
            return null;
        }
    }

    /** Runs the request that removes a file. */
    void removing(Handle handle, Runnable remove) {
        change(handle, remove);
        synchronized (this) {
            if (handle.kind() == FileKind.RECORD) {
                changes++;
                record.remove(handle.name());
            } else if (handle.kind() == FileKind.SNAPSHOT) {
                changes++;
                if (sizes != null) {
                    sizes.remove(handle.name());
                }
            }
        }
    }

    /** A request that has failed may have arrived too. */
    private void change(Handle handle, Runnable request) {
        try {
            request.run();
        } catch (RuntimeException e) {
            if (handle.kind() == FileKind.SNAPSHOT) {
                expire();
            }
            throw e;
        }
    }

    /** Lets the storage make the next listing. */
    synchronized void expire() {
        changes++;
        sizes = null;
    }
}
