package dev.jangada.concurrent;

import java.util.concurrent.ExecutorService;

/** Interrupts the tasks of an executor only once. A second interrupt would reach them in the middle of their clean-up. */
final class Interrupts {
    private Interrupts() {}

    static void once(ExecutorService threads) {
        synchronized (threads) {
            if (!threads.isShutdown()) {
                threads.shutdownNow();
            }
        }
    }

    /** Interrupts the tasks, and waits for their end. */
    static void andWait(ExecutorService threads) {
        // With the flag set, closing the executor would interrupt them again.
        boolean wasInterrupted = Thread.interrupted();
        once(threads);
        threads.close();
        if (wasInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
