package dev.jangada.backup.changes;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.RecentFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Recent files that wait for their upload, in order. They are kept encrypted on the local disk, or in memory if that fails. One thread can
 * add files while another uploads.
 */
final class Spool {

    private static final long MAX_MEMORY_BYTES = 16 << 20;

    /** A waiting file; its content is null if it is on the disk. */
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Waiting(String name, long size, byte @Nullable [] content, Point end) {}

    private final Repository repository;
    private final RecentFiles remote;
    private final RecentFiles local;
    private final long maxDiskBytes;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Object uploading = new Object();
    private long diskBytes;
    private long memoryBytes;

    /** Takes over the files that an earlier process has left. */
    Spool(Repository repository, String cluster, Path directory, long maxDiskBytes) {
        this.repository = repository;
        this.remote = repository.recent();
        this.local = remote.in(directory);
        this.maxDiskBytes = maxDiskBytes;
        if (Files.isDirectory(directory)) {
            local.backend().deleteLeftovers(Instant.now().minus(Duration.ofHours(1)));
            for (RecentName name : RecentName.list(local, cluster)) {
                waiting.add(new Waiting(name.text(), 0, null, end(name.timeline(), name.span())));
            }
        }
    }

    private static Point end(String timeline, Span span) {
        return new Point(timeline, span.last(), span.until());
    }

    /** Throws a {@link Problem} if no further file should be added. */
    synchronized void requireRoom() {
        if (memoryBytes >= MAX_MEMORY_BYTES) {
            throw new Problem(
                    ExitCode.FAILED,
                    ChangesMessage.CHANGES_SPOOL_FULL,
                    local.backend().location());
        }
    }

    synchronized void add(RecentFile file) {
        byte[] encrypted = remote.encrypt(file.bytes());
        String name = RecentName.of(file, encrypted);
        boolean isOnDisk = diskBytes + encrypted.length <= maxDiskBytes && saveLocally(name, encrypted);
        var added = new Waiting(
                name,
                encrypted.length,
                isOnDisk ? null : encrypted,
                end(file.header().id(), file.span()));
        waiting.add(added);
        count(added, added.size);
    }

    private boolean saveLocally(String name, byte[] encrypted) {
        try {
            local.save(name, encrypted);
            return true;
        } catch (Problem | CancellationException unusableDisk) {
            // A full local disk must not stop the uploads. It is reported when the memory is used up too.
            return false;
        }
    }

    private void count(Waiting file, long bytes) {
        if (file.content == null) {
            diskBytes += bytes;
        } else {
            memoryBytes += bytes;
        }
    }

    /** The size of the waiting files, in bytes. */
    synchronized long bytes() {
        return diskBytes + memoryBytes;
    }

    /**
     * Uploads all files. A file that fails stays first in line.
     *
     * @param stored called with the end of each uploaded file
     */
    void upload(Consumer<Point> stored) {
        synchronized (uploading) {
            for (Waiting file = first(); file != null; file = first()) {
                Optional<byte[]> content = file.content == null ? local.load(file.name) : Optional.of(file.content);
                if (content.isPresent()) {
                    repository.requireSame();
                    remote.save(file.name, content.get());
                    stored.accept(file.end);
                }
                removeFirst();
                if (file.content == null) {
                    local.remove(file.name);
                }
            }
        }
    }

    private synchronized @Nullable Waiting first() {
        return waiting.peek();
    }

    private synchronized void removeFirst() {
        Waiting file = waiting.remove();
        count(file, -file.size);
    }
}
