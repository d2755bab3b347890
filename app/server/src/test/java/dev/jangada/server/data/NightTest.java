package dev.jangada.server.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.repository.contents.BackupCondition;
import dev.jangada.operations.repository.contents.BackupState;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.server.data.Night.State;
import dev.jangada.settings.RetentionSettings;
import dev.jangada.settings.ScheduleSettings;
import dev.jangada.settings.Settings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hole is loud, and what retention has removed is none. */
@Tag("gate")
@Tag("serve")
class NightTest {

    /** A Friday. */
    private static final LocalDate TODAY = LocalDate.parse("2026-12-18");

    private static final ZoneId RECIFE = ZoneId.of("America/Recife");

    private static ListedBackup backup(LocalDate day, BackupState state) {
        return backup(day, state, Backup.COMPLETE);
    }

    private static ListedBackup backup(LocalDate day, BackupState state, String... tags) {
        Instant time = day.atTime(2, 30).atZone(RECIFE).toInstant();
        Id id = Id.of((day + state.name()).getBytes(StandardCharsets.UTF_8));
        var snapshot = new Snapshot(
                time,
                id,
                Optional.empty(),
                List.of(),
                "production",
                "ana",
                Stream.concat(Stream.of(Backup.TAG), Stream.of(tags)).toList(),
                "test");
        return new ListedBackup(
                new Backup(id, snapshot),
                new BackupCondition(state, List.of()),
                Optional.empty(),
                OptionalLong.of(1),
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    private static EvidenceEntry verified(LocalDate day) {
        Instant time = day.atTime(2, 30).atZone(RECIFE).toInstant();
        Id id = Id.of(day.toString().getBytes(StandardCharsets.UTF_8));
        return new EvidenceEntry(
                id,
                id,
                Evidence.Kind.VERIFY,
                new Evidence.Subject(id.toString(), time, "production", true),
                time,
                Duration.ZERO,
                Evidence.Verdict.OK,
                new Evidence.By("ana", ""),
                "test",
                Optional.empty(),
                false,
                Optional.empty(),
                List.of(),
                0,
                Optional.empty());
    }

    private static List<Night> nights(List<ListedBackup> backups, List<EvidenceEntry> evidence, int keepDaily) {
        return nights(
                backups,
                evidence,
                new RetentionSettings(0, 0, keepDaily, 0, 0, 0, Optional.empty(), List.of(), Optional.empty()));
    }

    private static List<Night> nights(
            List<ListedBackup> backups, List<EvidenceEntry> evidence, RetentionSettings retention) {
        List<ListedBackup> newestFirst = backups.stream()
                .sorted(Comparator.comparing((ListedBackup one) -> one.backup().time())
                        .reversed())
                .toList();
        return Night.of(
                new BackupList("here", newestFirst, evidence, 0, VanishedSnapshots.NONE, Optional.empty(), List.of()),
                RECIFE,
                TODAY,
                Settings.DEFAULT.schedule(),
                retention);
    }

    private static State on(List<Night> nights, String day) {
        return nights.stream()
                .filter(night -> night.date().equals(LocalDate.parse(day)))
                .findFirst()
                .orElseThrow()
                .state();
    }

    private static List<ListedBackup> last(int days) {
        return IntStream.range(0, days)
                .mapToObj(ago -> backup(TODAY.minusDays(ago), BackupState.VERIFIED))
                .toList();
    }

    @Test
    void itIsFiveWeeksFromAMondayToASunday() {
        List<Night> nights = nights(last(1), List.of(), 14);
        assertThat(nights).hasSize(35);
        assertThat(nights.getFirst().date()).isEqualTo("2026-11-16");
        assertThat(nights.getLast().date()).isEqualTo("2026-12-20");
        assertThat(on(nights, "2026-12-19")).isEqualTo(State.NONE);
    }

    @Test
    void aNightIsMissingOnlyIfTheRulesWouldHaveKeptItsBackup() {
        var backups = new java.util.ArrayList<>(last(10));
        backups.removeIf(one -> one.backup().time().toString().startsWith("2026-12-15"));
        backups.add(backup(LocalDate.parse("2026-11-29"), BackupState.VERIFIED));
        List<Night> nights = nights(backups, List.of(), 9);
        assertThat(on(nights, "2026-12-15")).isEqualTo(State.MISSING);
        assertThat(on(nights, "2026-12-05")).as("nine later days have one").isEqualTo(State.REMOVED);
        assertThat(on(nights, "2026-11-28")).as("before the first").isEqualTo(State.NONE);
        assertThat(on(nights(backups, List.of(), 30), "2026-12-05")).isEqualTo(State.MISSING);
        assertThat(on(nights(backups, List.of(), 0), "2026-12-05"))
                .as("without rules nothing is ever removed")
                .isEqualTo(State.MISSING);
    }

    /** Those that hourly backups and the advice for append-only stores use. */
    @Test
    void rulesOfAgeAndHoursKeepNightsToo() {
        var backups = new java.util.ArrayList<>(last(20));
        backups.removeIf(one -> one.backup().time().toString().startsWith("2026-12-08"));
        for (RetentionSettings keeping : List.of(
                new RetentionSettings(
                        0, 0, 0, 0, 0, 0, Optional.of(ResticDuration.parse("14d")), List.of(), Optional.empty()),
                new RetentionSettings(0, 14, 0, 0, 0, 0, Optional.empty(), List.of(), Optional.empty()))) {
            assertThat(on(nights(backups, List.of(), keeping), "2026-12-08")).isEqualTo(State.MISSING);
        }
        for (RetentionSettings removing : List.of(
                new RetentionSettings(
                        0, 0, 0, 0, 0, 0, Optional.of(ResticDuration.parse("7d")), List.of(), Optional.empty()),
                new RetentionSettings(0, 7, 0, 0, 0, 0, Optional.empty(), List.of(), Optional.empty()))) {
            assertThat(on(nights(backups, List.of(), removing), "2026-12-08")).isEqualTo(State.REMOVED);
        }
    }

    @Test
    void aBackupOfSomeObjectsIsNotTheLatest() {
        var whole = backup(TODAY.minusDays(2), BackupState.VERIFIED, Backup.COMPLETE);
        var partial = backup(TODAY.minusDays(1), BackupState.PARTIAL, Backup.INCOMPLETE);
        var limited = backup(TODAY, BackupState.VERIFIED, Backup.COMPLETE, "jangada-part=0123456789abcdef");
        assertThat(new BackupList(
                                "here",
                                List.of(limited, partial, whole),
                                List.of(),
                                0,
                                VanishedSnapshots.NONE,
                                Optional.empty(),
                                List.of())
                        .latest())
                .hasValue(whole.backup());
        assertThat(new BackupList(
                                "here",
                                List.of(limited, partial),
                                List.of(),
                                0,
                                VanishedSnapshots.NONE,
                                Optional.empty(),
                                List.of())
                        .latest())
                .hasValue(limited.backup());
    }

    @Test
    void aBackupOfSomeObjectsFillsNoNight() {
        LocalDate day = TODAY.minusDays(1);
        List<ListedBackup> backups = List.of(
                backup(TODAY.minusDays(2), BackupState.VERIFIED),
                backup(day, BackupState.VERIFIED, Backup.COMPLETE, "jangada-part=0123456789abcdef"));

        assertThat(on(nights(backups, List.of(verified(day)), 14), day.toString()))
                .isEqualTo(State.MISSING);
    }

    @Test
    void evidenceTellsOfABackupThatIsGone() {
        List<Night> nights = nights(last(3), List.of(verified(LocalDate.parse("2026-12-14"))), 14);
        assertThat(on(nights, "2026-12-14")).isEqualTo(State.REMOVED);
        assertThat(on(nights, "2026-12-15")).isEqualTo(State.MISSING);
    }

    @Test
    void theBestBackupOfADayStandsForIt() {
        List<Night> nights =
                nights(List.of(backup(TODAY, BackupState.PARTIAL), backup(TODAY, BackupState.VERIFIED)), List.of(), 14);
        assertThat(nights.stream().flatMap(night -> night.backup().stream()).toList())
                .singleElement()
                .extracting(ListedBackup::state)
                .isEqualTo(BackupState.VERIFIED);
    }

    @Test
    void whoBacksUpWeeklyMissesNoNight() {
        ScheduleSettings usual = Settings.DEFAULT.schedule();
        var weekly = new ScheduleSettings(
                TODAY.getDayOfWeek().name().substring(0, 3) + " 04:30 America/Recife",
                usual.randomDelay(),
                Optional.empty(),
                usual.verify(),
                usual.forget(),
                usual.prune(),
                usual.retryLock(),
                usual.retryUnreachable(),
                usual.timeout(),
                usual.expectsRecorder(),
                false);
        var list = new BackupList(
                "here",
                List.of(backup(TODAY.minusDays(7), BackupState.VERIFIED)),
                List.of(),
                0,
                VanishedSnapshots.NONE,
                Optional.empty(),
                List.of());
        assertThat(Night.of(list, RECIFE, TODAY, weekly, Settings.DEFAULT.retention()))
                .noneMatch(night -> night.state() == State.MISSING);
    }
}
