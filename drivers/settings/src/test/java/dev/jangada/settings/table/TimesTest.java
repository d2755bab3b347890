package dev.jangada.settings.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.ResticDuration;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Times as people write them into settings. */
@Tag("gate")
@Tag("setup")
class TimesTest {

    @Test
    void whatIsWrittenIsReadAgain() {
        long seed = Long.getLong("jangada.seed", 1);
        System.out.println("seed " + seed);
        var random = new Random(seed);
        for (int i = 0; i < 2_000; i++) {
            long weeks = random.nextInt(100);
            long days = random.nextInt(1_000);
            long hours = random.nextInt(1_000);
            long minutes = random.nextInt(10_000);
            Duration span = Duration.ofDays(7 * weeks + days).plusHours(hours).plusMinutes(minutes);
            String typed = part(random, weeks, "w")
                    + part(random, days, "d")
                    + part(random, hours, "h")
                    + part(random, minutes, "min");
            if (!typed.isEmpty()) {
                assertThat(TimeSpans.parse(typed))
                        .as("%s, seed %s", typed, seed)
                        .isEqualTo(span);
            }
            assertThat(TimeSpans.parse(TimeSpans.text(span)))
                    .as("seed %s", seed)
                    .isEqualTo(span);

            var within = new ResticDuration(
                    random.nextInt(10), random.nextInt(30), random.nextInt(400), 1 + random.nextInt(99));
            assertThat(ResticDuration.parse(within.toString()))
                    .as("seed %s", seed)
                    .isEqualTo(within);
        }
    }

    /** Nothing may be left away or written, also with a zero before it. */
    private static String part(Random random, long count, String unit) {
        return count == 0 && random.nextBoolean() ? "" : (random.nextInt(4) == 0 ? "0" : "") + count + unit;
    }
}
