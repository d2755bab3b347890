package dev.jangada.volumes.backup;

import dev.jangada.volumes.mount.VolumePath;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;

/** Keeps the volumes of one run from disturbing the applications together. Thread-safe. */
final class Turns {

    private final Map<String, Semaphore> nodes = new ConcurrentHashMap<>();
    private final Map<String, Semaphore> namespaces = new ConcurrentHashMap<>();

    private final Semaphore reads;

    /** @param reads how many volumes may be read at once, which limits the memory */
    Turns(int reads) {
        this.reads = new Semaphore(reads, true);
    }

    /** The right to read or pause. */
    interface Turn extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Waits until no other volume is read on the node of a path, so that the backup leaves its disks and network to the applications.
     *
     * @throws CancellationException if the thread is interrupted
     */
    Turn toRead(VolumePath path) {
        Turn node = take(nodes, path.host().node());
        try {
            Turn read = take(reads);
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
    Turn toPause(String namespace) {
        return take(namespaces, namespace);
    }

    private static Turn take(Map<String, Semaphore> all, String name) {
        return take(all.computeIfAbsent(name, _ -> new Semaphore(1, true)));
    }

    private static Turn take(Semaphore turn) {
        try {
            turn.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for a turn");
        }
        return turn::release;
    }
}
