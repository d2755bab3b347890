package dev.jangada.restore.target;

import dev.jangada.concurrent.Workers;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits how many requests are sent at a time. The limit grows while the server accepts them and halves when it answers 429 (additive
 * increase, multiplicative decrease, as in TCP).
 */
public final class Throttle implements Workers.Gate {

    private static final int INITIAL_LIMIT = 8;
    private static final int MAX_LIMIT = 32;
    /** Refusals within a second come from the same overload. */
    private static final long ONE_SECOND = 1_000_000_000;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private double limit = INITIAL_LIMIT;
    private int running;
    private long lastRefusal = System.nanoTime() - ONE_SECOND;

    @Override
    public void enter() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (running >= (int) limit) {
                changed.await();
            }
            running++;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void leave() {
        lock.lock();
        try {
            running--;
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    void onAccepted() {
        lock.lock();
        try {
            limit = Math.min(MAX_LIMIT, limit + 1 / limit);
            changed.signal();
        } finally {
            lock.unlock();
        }
    }

    void onTooManyRequests() {
        lock.lock();
        try {
            long now = System.nanoTime();
            if (now - lastRefusal >= ONE_SECOND) {
                limit = Math.max(1, limit / 2);
                lastRefusal = now;
            }
        } finally {
            lock.unlock();
        }
    }
}
