package dev.jangada.concurrent;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on virtual threads, a limited number at a time. The first exception of a task ends the work and is thrown to the caller.
 *
 * <p>Use {@link #inOrder} to read: if a task fails, it interrupts the others. Use {@link #forEach}, or an instance for tasks that arrive
 * one by one, to write: after a failure, no new task starts, but running tasks finish.
 */
public final class Workers implements AutoCloseable {

    /** Limits the number of running tasks. */
    public interface Gate {

        /** Waits until another task may run. */
        void enter() throws InterruptedException;

        /** Must be called when a task has finished. */
        void leave();
    }

    private final Gate gate;
    private final MemoryBudget memory;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** The running tasks, and one more. */
    private final Phaser underWay = new Phaser(1);

    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Whether the failure was thrown to the caller. */
    private boolean thrown;

    /** Runs this many tasks at a time. */
    public Workers(int parallel) {
        this(gate(parallel));
    }

    /** Runs as many tasks at a time as the gate allows. */
    public Workers(Gate gate) {
        this(gate, Integer.MAX_VALUE);
    }

    /**
     * Runs as many tasks at a time as the gate and the memory allow.
     *
     * @param bytes the maximum size of the data of all running and waiting tasks together
     */
    public Workers(Gate gate, int bytes) {
        this.gate = gate;
        this.memory = new MemoryBudget(bytes);
    }

    private static Gate gate(int parallel) {
        var turns = new Semaphore(parallel);
        return new Gate() {
            @Override
            public void enter() throws InterruptedException {
                turns.acquire();
            }

            @Override
            public void leave() {
                turns.release();
            }
        };
    }

    /**
     * Runs a task for each item and returns when all have finished.
     *
     * @param parallel the maximum number of running tasks
     * @throws CancellationException if the thread is interrupted; running tasks are interrupted too, and have finished
     */
    public static <T> void forEach(Iterable<T> items, int parallel, Consumer<? super T> work) {
        try (var workers = new Workers(parallel)) {
            for (T item : items) {
                workers.run(() -> work.accept(item));
            }
            workers.await();
        }
    }

    /**
     * Computes a result for each item and passes the results to a consumer in the order of the items, each as soon as possible.
     *
     * @param parallel the maximum number of running tasks
     * @param work runs on several threads
     * @param consumer runs on the thread of the caller
     * @throws CancellationException if the thread is interrupted
     */
    public static <T, R> void inOrder(
            Iterable<T> items, int parallel, Function<? super T, ? extends R> work, Consumer<? super R> consumer) {
        inOrder(items, parallel, Integer.MAX_VALUE, work, result -> {
            consumer.accept(result);
            return true;
        });
    }

    /**
     * Like {@link #inOrder(Iterable, int, Function, Consumer)}, for large results, and for consumers that may stop early.
     *
     * @param ahead the maximum number of results that are computed or wait for the consumer
     * @param consumer returns whether it wants more results
     */
    public static <T, R> void inOrder(
            Iterable<T> items,
            int parallel,
            int ahead,
            Function<? super T, ? extends R> work,
            Predicate<? super R> consumer) {
        Iterator<T> left = items.iterator();
        Deque<Future<R>> results = new ArrayDeque<>();
        var turns = new Semaphore(parallel);
        var failure = new AtomicReference<@Nullable Throwable>();
        ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        try {
            boolean wanted = true;
            while (wanted && (left.hasNext() || !results.isEmpty())) {
                while (left.hasNext() && results.size() < ahead) {
                    T item = left.next();
                    results.add(threads.submit(() -> {
                        turns.acquire();
                        try {
                            return work.apply(item);
                        } catch (RuntimeException | Error e) {
                            if (failure.compareAndSet(null, e)) {
                                Interrupts.once(threads);
                            }
                            throw e;
                        } finally {
                            turns.release();
                        }
                    }));
                }
                wanted = consumer.test(results.remove().get());
            }
        } catch (ExecutionException | RejectedExecutionException e) {
            throwIfAny(failure.get());
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            throw interrupted();
        } finally {
            Interrupts.andWait(threads);
        }
    }

    /**
     * Waits for a turn, and starts a task.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public void run(Runnable task) {
        run(0, task);
    }

    /**
     * Waits for memory and a turn, and starts a task.
     *
     * @param size the size of the task's data in bytes
     * @throws CancellationException if the thread is interrupted
     */
    public void run(int size, Runnable task) {
        reserve(size);
        try {
            gate.enter();
        } catch (InterruptedException e) {
            throw cancelled();
        }
        begin(size, () -> inTurn(task));
    }

    /**
     * Waits for memory, and queues a task, which starts when it is its turn.
     *
     * @param size the size of the task's data in bytes
     * @throws CancellationException if the thread is interrupted
     */
    public void queue(int size, Runnable task) {
        reserve(size);
        begin(size, () -> {
            try {
                gate.enter();
            } catch (InterruptedException e) {
                throw interrupted();
            }
            inTurn(task);
        });
    }

    private void reserve(int size) {
        throwIfFailed();
        try {
            memory.reserve(size);
        } catch (CancellationException e) {
            throw cancelled();
        }
    }

    private void inTurn(Runnable task) {
        try {
            if (failure.get() == null) {
                task.run();
            }
        } finally {
            gate.leave();
        }
    }

    private void begin(int size, Runnable work) {
        underWay.register();
        threads.execute(() -> {
            try {
                work.run();
            } catch (RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            } finally {
                memory.release(size);
                underWay.arriveAndDeregister();
            }
        });
    }

    /** Prevents further tasks from starting, because the caller fails with an exception of its own. */
    public void stop(RuntimeException why) {
        failure.compareAndSet(null, why);
        thrown = true;
    }

    /**
     * Waits until all tasks have finished.
     *
     * @throws CancellationException if the thread is interrupted
     */
    public void await() {
        try {
            underWay.awaitAdvanceInterruptibly(underWay.arrive());
        } catch (InterruptedException e) {
            throw cancelled();
        }
        throwIfFailed();
    }

    /** Waits until all tasks have finished, and throws the first failure unless another method has thrown it. */
    @Override
    public void close() {
        if (Thread.currentThread().isInterrupted()) {
            Interrupts.andWait(threads);
        } else {
            threads.close();
        }
        if (!thrown) {
            if (Thread.currentThread().isInterrupted()) {
                throw interrupted();
            }
            throwIfFailed();
        }
    }

    private CancellationException cancelled() {
        CancellationException cancelled = interrupted();
        stop(cancelled);
        Interrupts.once(threads);
        return cancelled;
    }

    private void throwIfFailed() {
        Throwable first = failure.get();
        thrown |= first != null;
        throwIfAny(first);
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted while working");
    }

    /** Throws an exception of another thread, if there is one. */
    public static void throwIfAny(@Nullable Throwable failure) {
        if (failure instanceof RuntimeException e) {
            throw e;
        }
        if (failure instanceof Error e) {
            throw e;
        }
        if (failure != null) {
            throw new IllegalStateException(failure);
        }
    }
}
