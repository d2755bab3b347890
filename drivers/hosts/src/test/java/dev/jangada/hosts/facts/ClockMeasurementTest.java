package dev.jangada.hosts.facts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The offset of a host's clock, measured over a slow connection. */
@Tag("gate")
@Tag("hosts")
class ClockMeasurementTest {

    @Test
    void neitherTheLoginNorTheRoundTripCounts() throws IOException {
        var seconds = new AtomicLong(1_800_000_000);
        InstantSource here = () -> Instant.ofEpochSecond(seconds.get());
        var measurement = new ClockMeasurement(here.withZone(ZoneOffset.UTC), OutputStream.nullOutputStream());

        // The host is 3 s ahead, the login takes 10 s, and each way takes 2 s.
        seconds.addAndGet(12);
        measurement.write("1800000013.000000000\n".getBytes(US_ASCII));
        assertThat(measurement.input().read()).isEqualTo('\n');
        assertThat(measurement.ahead()).isEmpty();
        seconds.addAndGet(4);
        measurement.write("1800000017.000000000\n".getBytes(US_ASCII));

        assertThat(measurement.ahead()).hasValue(Duration.ofSeconds(3));
    }
}
