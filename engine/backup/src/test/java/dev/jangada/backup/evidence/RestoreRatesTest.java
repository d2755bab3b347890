package dev.jangada.backup.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.RestoreRates.Estimate;
import dev.jangada.backup.evidence.RestoreRates.Sample;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
class RestoreRatesTest {

    private static final long GB = 1_000_000_000;
    private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");

    private static Sample sample(long bytes, int seconds) {
        return new Sample(bytes, Duration.ofSeconds(seconds));
    }

    @Test
    void theStoredRestoresGiveTheRate(@TempDir Path directory) {
        try (Repository repository = PlainRepository.init(directory)) {
            var store = new EvidenceStore(repository);
            // The last is an overwrite, or a restore of an earlier release.
            for (Map<String, Long> numbers : List.of(
                    Map.of(EvidenceEntry.FILLED_BYTES, GB),
                    Map.of(EvidenceEntry.FILLED_BYTES, 5 * GB),
                    Map.of("volumeBytes", 90 * GB))) {
                store.add(new Evidence(
                        Evidence.Kind.RESTORE,
                        new Evidence.Subject("a".repeat(64), NOW, "production", true),
                        NOW,
                        Duration.ofMinutes(1),
                        Evidence.Verdict.OK,
                        new Evidence.By("ana", ""),
                        "test",
                        numbers,
                        List.of()));
            }

            Estimate estimate = RestoreRates.of(store.list(Optional.empty()))
                    .estimate(30 * GB)
                    .orElseThrow();
            assertThat(estimate).isEqualTo(new Estimate(30 * GB, Duration.ofMinutes(10), 2));
            assertThat(estimate.text().in(Locale.ENGLISH))
                    .startsWith("about 10 min")
                    .contains("estimated from 2 earlier");
        }
    }

    @Test
    void smallVolumesSayNothingAboutLargeOnes() {
        var rates = new RestoreRates(List.of(sample(4_000, 9), sample(20_000_000, 10)));

        assertThat(rates.estimate(100 * GB)).isEmpty();
        assertThat(rates.estimate(0)).isEmpty();
        assertThat(rates.estimate(30_000_000)).contains(new Estimate(30_000_000, Duration.ofMinutes(1), 1));
    }

    @Test
    void onlyTheLastTenCount() {
        var samples = new ArrayList<>(Collections.nCopies(10, sample(GB, 60)));
        samples.add(sample(GB, 6000));

        assertThat(new RestoreRates(samples).estimate(2 * GB))
                .contains(new Estimate(2 * GB, Duration.ofMinutes(2), 10));
    }
}
