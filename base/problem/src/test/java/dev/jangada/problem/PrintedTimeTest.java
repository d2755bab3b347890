package dev.jangada.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("base")
class PrintedTimeTest {

    @Test
    void anyTimeCanBePrinted() {
        assertThat(PrintedTime.of(Instant.parse("2026-12-27T04:26:50.285773652Z"), ZoneId.of("UTC")))
                .isEqualTo("2026-12-27 04:26:50 UTC");
        assertThat(PrintedTime.of(Instant.MAX)).startsWith("+1000000000-");
    }
}
