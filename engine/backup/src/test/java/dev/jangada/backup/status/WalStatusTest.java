package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.metrics.PrometheusText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When the log of a database needs attention. */
@Tag("gate")
@Tag("continuous-backup")
final class WalStatusTest {

    private static final Instant NOW = Instant.parse("2027-01-09T12:00:00Z");

    private static List<String> findings(WalStatus status) {
        return status.findings(NOW, words -> String.join(" ", words)).stream()
                .map(finding -> finding.severityWord() + " " + finding.code())
                .toList();
    }

    private static List<String> findings(Optional<Instant> stored, Optional<Instant> withoutBackup) {
        return findings(new WalStatus(
                List.of(new WalStatus.Database("shop/data", stored, stored, withoutBackup, Optional.empty())),
                false,
                List.of()));
    }

    @Test
    void onlyAStoredLogCounts() {
        assertThat(findings(Optional.of(NOW.minusSeconds(40)), Optional.empty()))
                .isEmpty();
        assertThat(findings(Optional.of(NOW.minusSeconds(200)), Optional.empty()))
                .containsExactly("degraded wal-behind");
        assertThat(findings(Optional.empty(), Optional.empty())).containsExactly("degraded wal-behind");
    }

    @Test
    void theBackupAfterAGapMayTakeSomeTime() {
        assertThat(findings(Optional.of(NOW), Optional.of(NOW.minusSeconds(600))))
                .isEmpty();
        assertThat(findings(Optional.of(NOW), Optional.of(NOW.minusSeconds(3600))))
                .containsExactly("degraded wal-without-backup");
    }

    @Test
    void theMetricClaimsOnlyALogThatHasItsBackup() {
        var out = new PrometheusText("cais");
        Optional<Instant> stored = Optional.of(Instant.ofEpochSecond(1000));
        new WalStatus(
                        List.of(
                                new WalStatus.Database("shop/data", stored, stored, Optional.empty(), Optional.empty()),
                                new WalStatus.Database("bank/data", stored, stored, stored, Optional.empty())),
                        false,
                        List.of())
                .addMetrics(out);

        assertThat(out.toString().lines())
                .endsWith(
                        "jangada_wal_stored_timestamp_seconds{cluster=\"cais\",volume=\"shop/data\"} 1000",
                        "jangada_wal_stored_timestamp_seconds{cluster=\"cais\",volume=\"bank/data\"} 0");
    }

    @Test
    void anUpgradeOnlyProposesIt() {
        assertThat(findings(new WalStatus(List.of(), false, List.of("shop/data"))))
                .containsExactly("note wal-not-set-up");
    }
}
