package dev.jangada.repository.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.format.Id;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repository")
class ScrubPositionTest {
    private static final Instant START = Instant.parse("2026-03-01T02:00:00Z");
    private static final Duration PERIOD = Duration.ofDays(30);

    private final List<Id> packs = IntStream.range(0, 500)
            .mapToObj(i -> Id.of(("pack " + i).getBytes(StandardCharsets.UTF_8)))
            .toList();

    /** Runs for a year, checks that no pack waits for longer than the period, and returns the largest share. */
    private double year(
            Duration interval, IntPredicate isMissed, IntPredicate isKilled, IntFunction<Duration> clockError) {
        var read = new HashMap<Id, Instant>();
        ScrubPosition position = ScrubPosition.first(START);
        double largest = 0;
        for (int run = 0; interval.multipliedBy(run).toDays() < 365; run++) {
            Instant now = START.plus(interval.multipliedBy(run));
            Instant clock = now.plus(clockError.apply(run));
            if (isMissed.test(run)) {
                continue;
            }
            if (isKilled.test(run)) {
                position = position.begun(clock);
                continue;
            }
            List<Id> share =
                    packs.stream().filter(position.packs(clock)::includes).toList();
            largest = Math.max(largest, (double) share.size() / packs.size());
            assertThat(packs.stream()
                            .map(pack -> read.getOrDefault(pack, START))
                            .min(Comparator.naturalOrder())
                            .orElseThrow())
                    .as("run %d", run)
                    .isAfterOrEqualTo(now.minus(PERIOD));
            share.forEach(pack -> read.put(pack, now));
            position = ScrubPosition.parse(position.finished(clock).json()).orElseThrow();
        }
        return largest;
    }

    @Test
    void everyScheduleReadsEveryPackInTimeAndOnlyItsShare() {
        // The first run reads a day's share.
        assertThat(year(Duration.ofHours(6), _ -> false, _ -> false, _ -> Duration.ZERO))
                .isLessThan(0.06);
        assertThat(year(Duration.ofDays(1), _ -> false, _ -> false, _ -> Duration.ZERO))
                .isLessThan(0.09);
        assertThat(year(Duration.ofDays(7), _ -> false, _ -> false, _ -> Duration.ZERO))
                .isLessThan(0.4);
    }

    @Test
    void missedAndKilledRunsAreMadeUpFor() {
        assertThat(year(Duration.ofDays(1), run -> run % 20 > 13, run -> run % 20 == 3, _ -> Duration.ZERO))
                .isLessThan(0.4);
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, -3, 3, 400})
    void aWrongClockSkipsNothingAndReadsAtMostHalf(int days) {
        assertThat(year(Duration.ofDays(1), _ -> false, _ -> false, run -> Duration.ofDays(run % 50 > 40 ? days : 0)))
                .isLessThan(0.56);
    }
}
