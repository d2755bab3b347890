package dev.jangada.server.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("gate")
@Tag("serve")
@Timeout(60)
class CachedValueTest {

    private static final Duration LONG = Duration.ofSeconds(30);
    private static final Duration SHORT = Duration.ofMillis(20);

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Clock clock = Clock.systemUTC();

    @AfterEach
    void end() {
        threads.shutdownNow();
    }

    @Test
    void itIsReadOnceForAllWhoAskAndAgainForWhoWantsItNewer() {
        var reads = new AtomicInteger();
        var kept = new CachedValue<Integer>(clock, threads, partly -> reads.incrementAndGet());
        Instant begin = clock.instant();
        assertThat(kept.since(begin, LONG).value()).hasValue(1);
        assertThat(kept.since(begin, LONG))
                .isEqualTo(new CachedValue.Known<>(java.util.Optional.of(1), java.util.Optional.empty(), true, false));
        assertThat(kept.since(clock.instant().plusNanos(1), LONG).value()).hasValue(2);
    }

    @Test
    void whatIsKnownSoFarIsShownUntilAllIs() {
        var rest = new CountDownLatch(1);
        var kept = new CachedValue<String>(clock, threads, partly -> {
            partly.accept("half");
            await(rest);
            return "whole";
        });
        Instant begin = clock.instant();
        CachedValue.Known<String> known = kept.since(begin, SHORT);
        while (known.value().isEmpty()) {
            known = kept.since(begin, SHORT);
        }
        assertThat(known.value()).hasValue("half");
        assertThat(known.isWhole()).isFalse();
        assertThat(known.isBeingRead()).isTrue();
        rest.countDown();
        known = kept.since(begin, LONG);
        assertThat(known.value()).hasValue("whole");
        assertThat(known.isWhole()).isTrue();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void aProblemTakesThePlaceOfTheOldValueAndAMistakeIsThrown() {
        var reads = new AtomicInteger();
        var kept = new CachedValue<String>(clock, threads, partly -> switch (reads.incrementAndGet()) {
            case 1 -> "good";
            case 2 ->
                throw new Problem(
                        ExitCode.FAILED,
                        FileFailure.reason(new IOException("lost")).message(),
                        "lost");
            default -> throw new IllegalStateException("a mistake, for this test");
        });
        assertThat(kept.since(clock.instant(), LONG).value()).hasValue("good");
        CachedValue.Known<String> lost = kept.since(clock.instant().plusNanos(1), LONG);
        assertThat(lost.value()).isEmpty();
        assertThat(lost.problem()).isPresent();
        Instant later = clock.instant().plusNanos(1);
        assertThatThrownBy(() -> kept.since(later, LONG)).hasRootCauseMessage("a mistake, for this test");
    }

    /** Something may have changed since a reading has begun: who asks after that gets the next one. */
    @Test
    void aReadingThatHasBegunEarlierIsNotNewEnough() throws InterruptedException {
        var reads = new AtomicInteger();
        var rest = new CountDownLatch(1);
        var kept = new CachedValue<Integer>(clock, threads, partly -> {
            int read = reads.incrementAndGet();
            await(rest);
            return read;
        });
        assertThat(kept.since(clock.instant(), Duration.ZERO).isBeingRead()).isTrue();
        var answer = new AtomicInteger();
        Instant later = clock.instant().plusNanos(1);
        Thread asking = Thread.ofPlatform().start(() -> answer.set(kept.require(later)));
        while (asking.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        rest.countDown();
        asking.join();
        assertThat(answer).hasValue(2);
    }

    @Test
    void neitherAnOldProblemNorAClockThatWasSetBackKeepsTheValueAway() {
        var now = new AtomicReference<>(Instant.parse("2026-12-18T12:00:00Z"));
        var reads = new AtomicInteger();
        var kept = new CachedValue<Integer>(((InstantSource) now::get).withZone(ZoneOffset.UTC), threads, partly -> {
            if (reads.incrementAndGet() == 1) {
                throw new Problem(
                        ExitCode.FAILED,
                        FileFailure.reason(new IOException("lost")).message(),
                        "lost");
            }
            return reads.get();
        });
        assertThat(kept.since(Instant.EPOCH, LONG).problem()).isPresent();
        assertThat(kept.since(Instant.EPOCH, LONG).problem()).as("at once").isPresent();
        now.set(now.get().plusSeconds(11));
        assertThat(kept.since(Instant.EPOCH, LONG).value()).hasValue(2);
        now.set(now.get().minus(Duration.ofDays(1)));
        assertThat(kept.since(Instant.EPOCH, LONG).value()).hasValue(3);
    }
}
