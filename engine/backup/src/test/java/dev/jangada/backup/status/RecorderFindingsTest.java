package dev.jangada.backup.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.changes.Point;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When recorded changes need attention. */
@Tag("gate")
@Tag("continuous-backup")
final class RecorderFindingsTest {

    private static final Instant STORED = Instant.parse("2026-11-28T12:00:00Z");

    private static List<String> codes(Duration age, List<RecorderStatus.Gap> gaps, Optional<Instant> withoutBackup) {
        var status = new RecorderStatus(
                new Point("t", 7, STORED), Optional.empty(), gaps, withoutBackup, Optional.empty(), List.of(), false);
        return RecorderFindings.of(status, STORED.plus(age), words -> String.join(" ", words)).stream()
                .map(finding ->
                        finding.severityWord() + " " + finding.sentence().code())
                .toList();
    }

    @Test
    void aSilentRecorderStaysBehind() {
        assertThat(codes(Duration.ofSeconds(70), List.of(), Optional.empty())).isEmpty();
        assertThat(codes(Duration.ofMinutes(3), List.of(), Optional.empty()))
                .containsExactly("degraded recorder-behind");
        assertThat(codes(Duration.ofDays(4), List.of(), Optional.empty())).containsExactly("degraded recorder-behind");
    }

    @Test
    void changesThatEndInTheFutureDoNotProveThatTheRecorderRuns() {
        assertThat(codes(Duration.ofMinutes(-5), List.of(), Optional.empty())).isEmpty();
        assertThat(codes(Duration.ofDays(-20), List.of(), Optional.empty()))
                .containsExactly("degraded recorder-behind");
    }

    @Test
    void aBackupMayTakeSomeTime() {
        assertThat(codes(Duration.ZERO, List.of(), Optional.of(STORED.minusSeconds(60))))
                .isEmpty();
        assertThat(codes(Duration.ZERO, List.of(), Optional.of(STORED.minusSeconds(3600))))
                .containsExactly("degraded recorder-without-backup");
    }

    @Test
    void onlyARecentGapIsMentioned() {
        var old = new RecorderStatus.Gap(Instant.EPOCH, STORED.minus(Duration.ofDays(2)), "compacted");
        var recent = new RecorderStatus.Gap(STORED.minusSeconds(900), STORED.minusSeconds(60), "compacted");

        assertThat(codes(Duration.ZERO, List.of(old), Optional.empty())).isEmpty();
        assertThat(codes(Duration.ZERO, List.of(old, recent), Optional.empty())).containsExactly("note recorder-gaps");
    }
}
