package dev.jangada.concurrent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class BackoffTest {

    private final FakeSleeper time = new FakeSleeper();
    private final Backoff backoff =
            Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(5)).withSleeper(time);

    /** Time that passes only while a caller waits. */
    private static final class FakeSleeper implements Backoff.Sleeper {
        private final List<Duration> slept = new ArrayList<>();
        private long now = Long.MAX_VALUE - 5;

        @Override
        public void sleep(Duration time) {
            slept.add(time);
            now += time.toNanos();
        }

        @Override
        public long nanoTime() {
            return now;
        }
    }

    private List<Long> millis(Backoff.Pauses pauses) {
        for (int i = 0; i < 6 && !pauses.isOver(); i++) {
            pauses.sleep();
        }
        return time.slept.stream().map(Duration::toMillis).toList();
    }

    @Test
    void pausesGrowUpToTheLongest() {
        assertThat(millis(backoff.start())).containsExactly(1000L, 2000L, 4000L, 5000L, 5000L, 5000L);
    }

    @Test
    void pausesGrowByTheFactor() {
        assertThat(millis(backoff.withFactor(1.5).start())).containsExactly(1000L, 1500L, 2250L, 3375L, 5000L, 5000L);
    }

    @Test
    void noPauseIsLongerThanTheLongest() {
        var pauses = Backoff.doubling(Duration.ofSeconds(9), Duration.ofSeconds(5))
                .withSleeper(time)
                .start();
        assertThat(pauses.next()).hasSeconds(5);
    }

    @Test
    void theLastPauseEndsWithTheTimeLimit() {
        Backoff.Pauses pauses = backoff.withLimit(Duration.ofMillis(4500)).start();
        assertThat(pauses.left()).hasMillis(4500);
        assertThat(millis(pauses)).containsExactly(1000L, 2000L, 1500L);
        assertThat(pauses.elapsed()).hasMillis(4500);
        assertThat(pauses.left()).isZero();
    }

    @Test
    void theNumberOfRetriesLimitsThePauses() {
        Backoff.Pauses pauses = backoff.withRetries(4).start();
        assertThat(pauses.left()).hasSeconds(12);
        assertThat(millis(pauses)).containsExactly(1000L, 2000L, 4000L, 5000L);
        assertThat(backoff.withRetries(0).start().isOver()).isTrue();
    }

    @Test
    void chanceShortensAPauseByNoMoreThanTheJitter() {
        for (int i = 0; i < 100; i++) {
            assertThat(backoff.withJitter(0.5).start().next()).isBetween(Duration.ofMillis(500), Duration.ofSeconds(1));
        }
    }

    @Test
    void anInterruptEndsThePause() {
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> Backoff.sleep(Duration.ofHours(1))).isInstanceOf(CancellationException.class);
        assertThat(Thread.interrupted()).isTrue();
    }
}
