package dev.jangada.operations.schedule;

import dev.jangada.concurrent.Backoff;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Retries a step while the API server, etcd or the repository cannot be reached. After a reboot they may start later than the timers, and
 * the next run is a night away.
 */
final class StepRetries {

    private static final Backoff BACKOFF = Backoff.doubling(Duration.ofSeconds(2), Duration.ofMinutes(1));

    private final Consumer<LocalizedMessage> listener;
    private final Backoff.Pauses pauses;
    private volatile boolean hasEffects;

    StepRetries(Consumer<LocalizedMessage> listener, Duration limit) {
        this(listener, BACKOFF.withLimit(limit));
    }

    StepRetries(Consumer<LocalizedMessage> listener, Backoff backoff) {
        this.listener = listener;
        this.pauses = backoff.start();
    }

    /** Whether the time limit is over. */
    boolean isOver() {
        return pauses.isOver();
    }

    /** Says that the current work has begun something that must not be done again and again, such as the hooks of an application. */
    void noMore() {
        hasEffects = true;
    }

    /** Whether the current work is repeated if it throws this problem. */
    boolean repeats(Problem problem) {
        return problem.isTransient() && !hasEffects && !isOver();
    }

    /**
     * Repeats some work until it succeeds, fails for another reason, or the time limit is over. Every wait is reported.
     *
     * @throws Problem the last one
     */
    <T> T until(Supplier<T> work) {
        hasEffects = false;
        while (true) {
            try {
                return work.get();
            } catch (Problem problem) {
                if (!repeats(problem)) {
                    throw problem;
                }
                waitBecauseOf(problem);
            }
        }
    }

    private void waitBecauseOf(Problem problem) {
        Duration left = pauses.left();
        Duration wait = pauses.next();
        listener.accept(LocalizedMessage.of(
                PartMessage.TRYING_AGAIN,
                problem,
                wait.toSeconds(),
                DateTimeFormatter.ofPattern("HH:mm:ss")
                        .format(Instant.now().plus(left).atZone(ZoneId.systemDefault()))));
        pauses.sleep(wait);
    }
}
