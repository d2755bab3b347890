package dev.jangada.lab;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls until something is true. */
public final class Wait {

    private static final long MIN_PAUSE = Duration.ofMillis(50).toNanos();
    private static final long MAX_PAUSE = Duration.ofSeconds(1).toNanos();

    /** A pause lasts this many times as long as a check, so that an expensive check leaves the CPU to what it waits for. */
    private static final int PAUSE_PER_CHECK = 5;

    private Wait() {}

    /**
     * Returns when the condition holds.
     *
     * @param timeout how long it may take
     * @param late what to throw when it took longer
     */
    public static void until(Duration timeout, BooleanSupplier condition, Supplier<? extends RuntimeException> late) {
        long deadline = System.nanoTime() + timeout.toNanos();
        long previousCheck = 0;
        while (true) {
            long start = System.nanoTime();
            if (condition.getAsBoolean()) {
                return;
            }
            long check = System.nanoTime() - start;
            if (System.nanoTime() > deadline) {
                throw late.get();
            }
            if (Thread.interrupted()) {
                Thread.currentThread().interrupt();
                throw new LabException("interrupted while waiting");
            }
            // One slow check, such as the first with its class loading, does not make the pause longer.
            LockSupport.parkNanos(Math.clamp(PAUSE_PER_CHECK * Math.min(check, previousCheck), MIN_PAUSE, MAX_PAUSE));
            previousCheck = check;
        }
    }
}
