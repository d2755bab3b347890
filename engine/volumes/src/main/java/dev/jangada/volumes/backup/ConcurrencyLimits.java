package dev.jangada.volumes.backup;

import dev.jangada.volumes.mount.VolumePath;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Keeps the volumes of one run from disturbing the applications together. Thread-safe. */
final class ConcurrencyLimits {

    private final Map<String, Semaphore> nodes = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> namespaces = new ConcurrentHashMap<>();

    private final Semaphore reads;

    /** @param reads how many volumes may be read at once, which limits the memory */
    ConcurrencyLimits(int reads) {
        this.reads = new Semaphore(reads, true);
    }

    /** The right to read or pause. */
    interface Permit extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Waits until no other volume is read on the node of a path, so that the backup leaves its disks and network to the applications.
     *
     * @throws CancellationException if the thread is interrupted
     */
    Permit toRead(VolumePath path) {
        Permit node = take(nodes, path.host().node());
        try {
            Permit read = take(reads);
            return () -> {
                read.close();
                node.close();
            };
        } catch (CancellationException e) {
            node.close();
            throw e;
        }
    }

    /**
     * Waits until no other Pod of a namespace is paused. Operators give each replica a workload of its own, so owners do not show replicas.
     *
     * @throws CancellationException if the thread is interrupted
     */
    Permit toPause(String namespace) {
        return take(namespaces, namespace);
    }

    private static Permit take(Map<String, Semaphore> all, String name) {
        return take(all.computeIfAbsent(name, _ -> new Semaphore(1, true)));
    }

    private static Permit take(Semaphore semaphore) {
        try {
            semaphore.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for a permit");
        }
        return semaphore::release;
    }
}
