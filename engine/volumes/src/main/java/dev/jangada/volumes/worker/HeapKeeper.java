package dev.jangada.volumes.worker;

import dev.jangada.concurrent.Backoff;
import java.time.Duration;

/**
 * Keeps the heap near the size of what is in use, because a Job shares its node with production. Buffers of uploads live long enough to
 * become old, and the serial collector would not look at them again until the heap has reached its limit.
 */
final class HeapKeeper {
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(20);
    private static final long MIN_GARBAGE_BYTES = 40 << 20;

    private HeapKeeper() {}

    /** Runs until the process ends. */
    static void start() {
        Thread.ofPlatform().name("heap").daemon().start(() -> {
            for (long live = 0; ; Backoff.sleep(CHECK_INTERVAL)) {
                // A large index makes collections expensive, so they become rarer as it grows.
                if (usedBytes() - live > Math.max(MIN_GARBAGE_BYTES, live / 4)) {
                    System.gc();
                    live = usedBytes();
                }
            }
        });
    }

    private static long usedBytes() {
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }
}
