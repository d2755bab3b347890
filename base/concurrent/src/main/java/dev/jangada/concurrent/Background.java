package dev.jangada.concurrent;

import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A task that runs beside the work of the caller, on a thread of its own. Closing it ends the task, if it still runs. */
public final class Background<T> implements AutoCloseable {

    private final ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor();
    private final Future<T> result;
    private final Consumer<T> release;

    private Background(Supplier<T> task, Consumer<T> release) {
        this.release = release;
        this.result = thread.submit(task::get);
    }

    public static <T> Background<T> start(Supplier<T> task) {
        return new Background<>(task, _ -> {});
    }

    /**
     * Starts a task that opens a resource.
     *
     * @param release closes the resource when this object is closed, whether or not the caller has waited for it
     */
    public static <T> Background<T> open(Supplier<T> task, Consumer<T> release) {
        return new Background<>(task, release);
    }

    /** Whether the task has ended, so that {@link #await} does not wait. */
    public boolean isDone() {
        return result.isDone();
    }

    /**
     * Waits for the result. Throws what the task has thrown.
     *
     * @throws CancellationException if the thread of the caller is interrupted; the task goes on until this object is closed
     */
    public T await() {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while waiting for a task");
        } catch (ExecutionException e) {
            Workers.throwIfAny(e.getCause());
            throw new IllegalStateException(e);
        }
    }

    /** Interrupts the task if it still runs, and waits for its end. */
    @Override
    public void close() {
        Interrupts.andWait(thread);
        if (result.state() == Future.State.SUCCESS) {
            release.accept(result.resultNow());
        }
    }
}
