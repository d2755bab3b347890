package dev.jangada.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whose clock is wrong: that of the machine where a backup was made, or this one's. */
@Tag("gate")
@Tag("backup")
class TrustedTimeTest {

    private static final Instant NOW = Instant.parse("2026-11-28T12:00:00Z");

    private final List<Backup> backups = new ArrayList<>();
    private final Map<Id, Instant> savedAt = new HashMap<>();

    private Backup backup(String date, String saved, Optional<Backup> parent) {
        Id id = Id.of(date.getBytes(StandardCharsets.UTF_8));
        var backup = new Backup(
                id,
                new Snapshot(
                        Instant.parse(date),
                        id,
                        parent.map(Backup::id),
                        List.of("/objects"),
                        "production",
                        "ana",
                        List.of("jangada", "complete"),
                        "jangada"));
        backups.add(backup);
        savedAt.put(id, Instant.parse(saved));
        return backup;
    }

    private Backup backup(String date) {
        return backup(date, date, Optional.empty());
    }

    private TrustedTime time() {
        return TrustedTime.of(NOW, backups, savedAt);
    }

    @Test
    void aDateThatTheStoreHadNotReachedIsWrong() {
        Backup good = backup("2026-11-27T03:00:00Z");
        Backup wrong = backup("2099-01-01T03:00:00Z", "2026-11-26T03:00:00Z", Optional.empty());
        assertThat(time().isClockBehind()).isFalse();
        assertThat(time().misdated(backups)).containsExactly(wrong);
        assertThat(time().correctlyDated(backups)).containsExactly(good);
    }

    @Test
    void whereTheStoreGotBackupsAtTheirDatesThisClockIsBehind() {
        backup("2026-11-27T03:00:00Z");
        Backup newest = backup("2026-12-03T03:00:00Z", "2026-12-03T03:01:00Z", Optional.empty());
        Backup wrong = backup("2099-01-01T03:00:00Z", "2026-11-26T03:00:00Z", Optional.empty());
        assertThat(time().isClockBehind()).isTrue();
        assertThat(time().now()).isEqualTo("2026-12-03T03:01:00Z");
        assertThat(Backup.latest(time().correctlyDated(backups))).contains(newest);
        assertThat(time().misdated(backups)).containsExactly(wrong);
    }

    /** On a disk of the machine whose clock was ahead the files have its dates too. */
    @Test
    void aClockThatWasSetBackIsNotBehind() {
        Backup wrong = backup("2099-01-01T03:00:00Z");
        assertThat(time().isClockBehind()).isTrue();
        Backup after = backup("2026-11-28T03:00:00Z", "2026-11-28T03:00:00Z", Optional.of(wrong));
        assertThat(time().isClockBehind()).isFalse();
        assertThat(Backup.latest(time().correctlyDated(backups))).contains(after);
    }

    /** What this machine itself makes while its clock is behind changes nothing about that, where the store has a clock. */
    @Test
    void aBackupThatIsMadeWithAClockThatIsBehindDoesNotHideIt() {
        Backup newest = backup("2026-12-03T03:00:00Z");
        backup("2026-11-28T11:00:00Z", "2026-12-04T11:00:00Z", Optional.of(newest));
        assertThat(time().isClockBehind()).isTrue();
        assertThat(time().misdated(backups)).isEmpty();
    }

    @Test
    void aWrongDateStaysWrongWhenItsTimeHasCome() {
        backup("2026-11-27T03:00:00Z");
        Backup wrong = backup("2026-11-28T03:00:00Z", "2026-10-01T03:00:00Z", Optional.empty());
        assertThat(time().misdated(backups)).containsExactly(wrong);
    }

    /** A file server without a battery, or files that were copied without their times. */
    @Test
    void aStoreWhoseOwnClockIsWrongSaysNothing() {
        backup("2026-11-25T03:00:00Z");
        backup("2026-11-26T03:00:00Z");
        Backup newest = backup("2026-11-27T03:00:00Z", "1970-01-03T00:00:00Z", Optional.empty());
        assertThat(Backup.latest(time().correctlyDated(backups))).contains(newest);
        savedAt.replaceAll((id, time) -> Instant.parse("2026-02-01T00:00:00Z"));
        assertThat(time().misdated(backups)).isEmpty();
        Backup wrong = backup("2099-01-01T03:00:00Z", "2026-02-01T00:00:00Z", Optional.empty());
        assertThat(time().misdated(backups)).containsExactly(wrong);
    }

    @Test
    void clocksThatDifferALittleAreNotWrong() {
        Backup minutes = backup(NOW.plus(Duration.ofMinutes(5)).toString(), NOW.toString(), Optional.empty());
        Backup zone = backup("2026-11-28T06:00:00Z", "2026-11-28T03:00:00Z", Optional.empty());
        assertThat(time().correctlyDated(backups)).containsExactly(minutes, zone);
        assertThat(time().isClockBehind()).isFalse();
    }
}
