package dev.jangada.operations.install;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPeriod;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.StoredNights;
import dev.jangada.operations.retention.ForgetBackups;
import dev.jangada.operations.retention.PinBackup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("installation")
class FreshBackupTest {

    private final StoredNights stored;
    private final Backup before;

    FreshBackupTest(@TempDir Path directory) {
        stored = new StoredNights(directory, "");
        before = stored.backUp(0);
    }

    @AfterEach
    void close() {
        stored.close();
    }

    @Test
    void theBackupBeforeAChangeOutlastsTheRulesFor30Days() {
        Instant end = FreshBackup.pin(stored.cluster(), before).until().orElseThrow();
        stored.backUp(1);

        assertThat(Duration.between(Instant.now(), end)).isBetween(Duration.ofDays(29), Duration.ofDays(30));
        var keepOne = ForgetBackups.Request.byPolicy(RetentionPolicy.NONE.keep(RetentionPeriod.LAST, 1));
        assertThat(ForgetBackups.plan(stored.cluster(), stored.repository(), keepOne)
                        .isEmpty())
                .isTrue();
    }

    @Test
    void aShorterPinIsExtendedAndALongerOneStays() {
        var pins = new PinBackup(stored.cluster(), stored.repository());
        Instant soon = pins.pin(before, Optional.of(Duration.ofDays(2))).until().orElseThrow();
        assertThat(FreshBackup.pin(stored.cluster(), before).until().orElseThrow())
                .isAfter(soon);

        var _ = pins.pin(before, Optional.empty());
        assertThat(FreshBackup.pin(stored.cluster(), before).until()).isEmpty();
    }

    @Test
    void aChangeIsRefusedIfItsBackupCannotBePinned() {
        stored.beforeCall((name, _) -> {
            if (name.startsWith("save") || name.startsWith("create")) {
                throw new Problem(ExitCode.FAILED, ChangeMessage.NO_INVENTORY);
            }
        });

        assertThatThrownBy(() -> FreshBackup.pin(stored.cluster(), before))
                .isInstanceOfSatisfying(
                        Problem.class, refusal -> assertThat(refusal.exitCode()).isEqualTo(ExitCode.REFUSED));
    }
}
