package dev.jangada.filetree;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("volumes")
final class BandwidthLimitTest {

    @Test
    void queuesTransfersAndSavesUpOnlyAShortPause() {
        var now = new AtomicLong();
        var limit = new BandwidthLimit(1000, now::get);

        assertThat(limit.reserve(500)).isEqualTo(Duration.ofMillis(500));
        assertThat(limit.reserve(500)).isEqualTo(Duration.ofSeconds(1));
        now.set(Duration.ofHours(1).toNanos());
        assertThat(limit.reserve(100)).isZero();
        assertThat(limit.reserve(1000)).isEqualTo(Duration.ofMillis(900));
    }
}
