package dev.jangada.operations.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.operations.repository.catalog.StoredNights;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("retention")
class PinBackupTest {
    @AutoClose
    final StoredNights nights;

    PinBackupTest(@TempDir Path folder) {
        nights = new StoredNights(folder, "retention: {keepLast: 1}\n");
    }

    private ForgetBackups plan() {
        return ForgetBackups.plan(
                nights.cluster(), nights.repository(), ForgetBackups.Request.byPolicy(RetentionPolicy.NONE));
    }

    private PinBackup pins() {
        return new PinBackup(nights.cluster(), nights.repository());
    }

    @Test
    void aPinKeepsTheVolumeDataUntilItEnds() {
        Backup pinned = nights.backUpWith(0, "db");
        Backup expired = nights.backUpWith(1, "db");
        Backup newest = nights.backUpWith(2, "db");
        var _ = pins().pin(pinned, Optional.of(Duration.ofDays(1)));
        var _ = pins().pin(expired, Optional.empty());
        var _ = pins().pin(expired, Optional.of(Duration.ZERO));

        var _ = plan().run();

        assertThat(nights.catalog().backups(Optional.empty())).containsExactly(pinned, newest);
        assertThat(nights.volumes()).containsExactly("db@0", "db@2");
    }

    @Test
    void theTimeOfATaggedBackupCountsFromItsDate() {
        Backup kept = nights.backUp(
                0, "long", NumberTag.KEEP_FOR.of(Duration.ofDays(36_500).toSeconds()));
        var _ = nights.backUp(1, "short", NumberTag.KEEP_FOR.of(Pin.OF_TAGGED.toSeconds()));
        var _ = nights.backUp(2, "of-an-earlier-release");
        Backup newest = nights.backUp(3);

        var _ = plan().run();

        assertThat(nights.catalog().backups(Optional.empty())).containsExactly(kept, newest);
    }

    @Test
    void aPinThatComesAfterThePlanStopsTheRemoval() {
        Backup old = nights.backUpWith(0, "db");
        var _ = nights.backUpWith(1, "db");
        ForgetBackups forget = plan();
        var _ = pins().pin(old, Optional.empty());

        assertThatThrownBy(forget::run).hasMessageContaining("is pinned");

        assertThat(nights.catalog().backups(Optional.empty())).contains(old);
        assertThat(nights.volumes()).contains("db@0");
    }
}
