package dev.jangada.concurrent;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * Runs long work while checking that it may continue.
 *
 * @param check called after each interval. If it throws, the work is interrupted and awaited
 */
public record Watched(Duration interval, Runnable check) {

    private static final Duration USUAL_INTERVAL = Duration.ofSeconds(5);
    private static final Backoff POLLING_BACKOFF = Backoff.doubling(Duration.ofMillis(5), Duration.ofMillis(100));

    /** Checks every few seconds. */
    public static Watched by(Runnable check) {
        return new Watched(USUAL_INTERVAL, check);
    }

    /** Returns the result of the work. */
    public <T> T get(Supplier<T> work) {
        try (Background<T> running = Background.start(work)) {
            Backoff.Pauses pauses = POLLING_BACKOFF.start();
            Duration nextCheck = interval;
            while (!running.isDone()) {
                if (pauses.elapsed().compareTo(nextCheck) >= 0) {
                    check.run();
                    nextCheck = pauses.elapsed().plus(interval);
                }
                pauses.sleep();
            }
            return running.await();
        }
    }

    /** As {@link #get}, for work without a result. */
    public void run(Runnable work) {
        var _ = get(() -> {
            work.run();
            return true;
        });
    }
}
