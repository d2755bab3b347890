package dev.jangada.lab;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Limits how many test classes with servers run at once, in all processes. A slot is a lock on one byte of a file, so a kill frees it. */
final class ServerSlots {

    static final ServerSlots OF_MACHINE = new ServerSlots(
            Parts.cache().resolve("server-slots"),
            Optional.ofNullable(System.getenv("JANGADA_LAB_SERVERS"))
                    .map(Integer::parseInt)
                    .orElse(Math.max(2, Runtime.getRuntime().availableProcessors())));

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final Path file;
    private final int count;
    private final ReentrantLock queue = new ReentrantLock(true);
    private final Set<Integer> taken = new HashSet<>();

    /** Stays open, because closing a file ends all locks of the process on it. */
    private @Nullable FileChannel channel;

    ServerSlots(Path file, int count) {
        this.file = file;
        this.count = count;
    }

    /** Waits for a slot. Closing the result frees it. */
    Closeable take() throws IOException, InterruptedException {
        queue.lockInterruptibly();
        try {
            while (true) {
                Closeable slot = tryTake();
                if (slot != null) {
                    return slot;
                }
                Thread.sleep(POLL_INTERVAL);
            }
        } finally {
            queue.unlock();
        }
    }

    /** Returns null if all slots are taken. */
    synchronized @Nullable Closeable tryTake() throws IOException {
        if (channel == null) {
            Files.createDirectories(file.toAbsolutePath().getParent());
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        }
        // The highest first, which leaves the others to processes with a lower limit.
        for (int slot = count - 1; slot >= 0; slot--) {
            FileLock lock = taken.contains(slot) ? null : channel.tryLock(slot, 1, false);
            if (lock != null) {
                taken.add(slot);
                return () -> free(lock);
            }
        }
        return null;
    }

    private synchronized void free(FileLock lock) throws IOException {
        lock.release();
        taken.remove((int) lock.position());
    }
}
