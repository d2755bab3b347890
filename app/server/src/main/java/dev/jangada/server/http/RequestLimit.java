package dev.jangada.server.http;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** Answers only so many requests at the same time. The others wait for a moment, then are asked to come back. */
public final class RequestLimit implements RequestHandler {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final Semaphore places;
    private final Duration timeout;
    private final RequestHandler next;

    /**
     * A limit.
     *
     * @param most how many requests are answered at the same time
     */
    public RequestLimit(int most, RequestHandler next) {
        this(most, TIMEOUT, next);
    }

    /** A limit with its own timeout. */
    RequestLimit(int most, Duration timeout, RequestHandler next) {
        this.places = new Semaphore(most);
        this.timeout = timeout;
        this.next = next;
    }

    @Override
    public void handle(Request request, Response response) throws IOException {
        boolean isIn = false;
        try {
            isIn = places.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (!isIn) {
            PlainRefusal.sendBusy(request, response);
            return;
        }
        try {
            next.handle(request, response);
        } finally {
            places.release();
        }
    }
}
