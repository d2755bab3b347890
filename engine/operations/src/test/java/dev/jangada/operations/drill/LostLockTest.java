package dev.jangada.operations.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.report.Check;
import dev.jangada.drill.report.CheckResult;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.Verdict;
import dev.jangada.repository.lock.RepositoryLock;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("drills")
class LostLockTest {

    @Test
    void missingDataIsDamageOnlyIfNoPruneCouldHaveRemovedIt(@TempDir Path directory) {
        CheckResult damage = CheckResult.failed(Check.BACKUP, DrillOperationMessage.VOLUME_REPOSITORY_DAMAGED, "");
        var report = new DrillReport(
                "backup:latest",
                Instant.EPOCH,
                0,
                Optional.empty(),
                List.of(damage),
                Optional.empty(),
                DrillReport.Counts.NONE,
                List.of(),
                List.of());
        try (StoredBackups stored = StoredBackups.in(directory);
                RepositoryLock lock = stored.repository().lockForReading().orElseThrow()) {
            assertThat(RunDrill.unlessLockLost(report, Optional.of(lock)).verdict())
                    .isEqualTo(Verdict.FAILED);
            assertThat(stored.repository().locks().unlock(/* all= */ true)).isOne();
            assertThat(RunDrill.unlessLockLost(report, Optional.of(lock)).verdict())
                    .isEqualTo(Verdict.COULD_NOT_RUN);
        }
    }
}
