package dev.jangada.volumes.mover;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Lets only a few volumes pass their data through this process at a time, because each needs buffers. Thread-safe. */
public final class Streams {

    public static final int MAX_PARALLEL = 4;

    private final Semaphore free = new Semaphore(MAX_PARALLEL, true);

    /** A mover whose tasks wait for their turn. */
    public Mover limit(Mover mover) {
        return new Mover() {
            @Override
            public CaptureTask.Result capture(CaptureTask task, SnapshotWriter writer, Transfer transfer) {
                return inTurn(() -> mover.capture(task, writer, transfer));
            }

            @Override
            public RestoredTree restore(RestoreTask task, Transfer transfer) {
                return inTurn(() -> mover.restore(task, transfer));
            }
        };
    }

    <T> T inTurn(Supplier<T> work) {
        try {
            free.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for other volumes");
        }
        try {
            return work.get();
        } finally {
            free.release();
        }
    }
}
