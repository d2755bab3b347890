package dev.jangada.operations.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.format.BackupManifestJson;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClockCheckTest {

    private static final Instant SERVER = Instant.parse("2026-03-02T04:30:00Z");

    @Test
    void onlyAClockThatIsFarAheadIsReported() {
        assertThat(ClockCheck.compare(SERVER.plus(Duration.ofMinutes(59)), SERVER))
                .isEmpty();
        assertThat(ClockCheck.compare(SERVER.minus(Duration.ofDays(60)), SERVER))
                .isEmpty();
        assertThat(ClockCheck.compare(SERVER.plus(Duration.ofMinutes(61)), SERVER))
                .isPresent();
    }

    /** Volume retention runs in another process, which has only the stored manifest. */
    @Test
    void theWarningIsFoundInAStoredManifest() {
        Problem warning =
                ClockCheck.compare(SERVER.plus(Duration.ofDays(60)), SERVER).orElseThrow();
        var manifest = new BackupManifest(
                "jangada",
                "prod",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                SERVER,
                SERVER,
                Duration.ZERO,
                Selection.ALL,
                Optional.empty(),
                Optional.empty(),
                HostFilesSummary.NONE,
                List.of(),
                List.of(),
                List.of(),
                List.of(warning));
        BackupManifest stored = BackupManifestJson.read(
                "backup", BackupManifestJson.manifest(manifest), BackupManifestJson.kinds(manifest));

        assertThat(ClockCheck.warningIn(manifest)).isPresent();
        assertThat(ClockCheck.warningIn(stored)).isPresent();
    }
}
