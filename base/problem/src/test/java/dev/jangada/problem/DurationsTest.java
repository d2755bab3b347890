package dev.jangada.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("base")
final class DurationsTest {

    @ParameterizedTest
    @CsvSource({
        "90m,PT90M", "90min,PT90M", "1h30m,PT90M", "1h 30m,PT90M", "30s,PT30S", "7d,P7D", "1w2d12h30min,P9DT12H30M",
        "2 hours,PT2H", "10 segundos,PT10S", "hourly,PT1H", "daily,P1D", "weekly,P7D", "0,PT0S", "0m,PT0S"
    })
    void readsWhatPeopleType(String text, Duration meant) {
        assertThat(Durations.parse(text)).contains(meant);
        assertThat(text).matches(Durations.ANY);
        assertThat(text.matches(Durations.POSITIVE)).isEqualTo(meant.isPositive());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "90",
                "m",
                "1M",
                "1mo",
                "2 months",
                "500ms",
                "-5m",
                "1h30",
                "monthly",
                "99999999999999999999d"
            })
    void guessesNothing(String text) {
        assertThat(Durations.parse(text)).isEmpty();
        assertThat(text).doesNotMatch(Durations.ANY).doesNotMatch(Durations.POSITIVE);
    }
}
