package dev.jangada.concurrent;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs tasks that each load one host. The next task is one of the least busy host, so that no link is idle while others have a queue.
 *
 * <p>For one thread, which starts the tasks while it waits in {@link #runFor} or {@link #finish}. These throw what a task has thrown, and a
 * {@link CancellationException} if the thread is interrupted.
 */
public final class HostWorkers implements AutoCloseable {

    private final Limits limits;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    /** The result of a task is its host. */
    private final CompletionService<String> ended = new ExecutorCompletionService<>(threads);

    private final Map<String, Queue<Runnable>> waiting = new LinkedHashMap<>();
    private final Map<String, Integer> running = new HashMap<>();
    private long lastBusy = System.nanoTime();

    /** How many hosts may be busy, and how many tasks may run on each and on all together. */
    public record Limits(int hosts, int tasksPerHost, int tasks) {}

    public HostWorkers(Limits limits) {
        this.limits = limits;
    }

    /** Queues a task. */
    public void add(String host, Runnable task) {
        waiting.computeIfAbsent(host, _ -> new ArrayDeque<>()).add(task);
    }

    /** Starts tasks as there is room for them, and returns after some time. */
    public void runFor(Duration time) {
        long deadline = System.nanoTime() + time.toNanos();
        do {
            step(deadline - System.nanoTime());
        } while (deadline - System.nanoTime() > 0);
    }

    /** Runs all tasks to their end. */
    public void finish() {
        while (isBusy()) {
            step(Long.MAX_VALUE);
        }
    }

    /** For how long there has been no task. */
    public Duration idleTime() {
        return isBusy() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - lastBusy);
    }

    private boolean isBusy() {
        return !running.isEmpty() || !waiting.isEmpty();
    }

    private void step(long nanos) {
        for (Optional<String> host = nextHost(); host.isPresent(); host = nextHost()) {
            start(host.get());
        }
        try {
            Future<String> task = ended.poll(nanos, TimeUnit.NANOSECONDS);
            if (task != null) {
                running.computeIfPresent(task.get(), (_, tasks) -> tasks == 1 ? null : tasks - 1);
                lastBusy = System.nanoTime();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while working");
        } catch (ExecutionException e) {
            Workers.throwIfAny(e.getCause());
            throw new IllegalStateException(e);
        }
    }

    private Optional<String> nextHost() {
        if (running.values().stream().mapToInt(Integer::intValue).sum() >= limits.tasks) {
            return Optional.empty();
        }
        return waiting.keySet().stream()
                .filter(host -> load(host) == 0 ? running.size() < limits.hosts : load(host) < limits.tasksPerHost)
                .min(Comparator.comparingInt(this::load));
    }

    private int load(String host) {
        return running.getOrDefault(host, 0);
    }

    private void start(String host) {
        Queue<Runnable> queue = Objects.requireNonNull(waiting.get(host));
        var _ = ended.submit(queue.remove(), host);
        running.merge(host, 1, Integer::sum);
        if (queue.isEmpty()) {
            waiting.remove(host);
        }
    }

    /** Waits for the running tasks, and starts no others. They are interrupted if this thread is. */
    @Override
    public void close() {
        if (Thread.currentThread().isInterrupted()) {
            Interrupts.andWait(threads);
        } else {
            threads.close();
        }
    }
}
