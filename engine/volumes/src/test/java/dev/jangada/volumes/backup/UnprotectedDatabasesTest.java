package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class UnprotectedDatabasesTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
            # pauses, commands, database, warning, unprotected, exit code
            true,  true,  PostgreSQL, DATABASE_COPIED_LIVE, true,  INCOMPLETE
            true,  false, SQLite,     DATABASE_COPIED_LIVE, true,  INCOMPLETE
            false, true,  PostgreSQL, DATABASE_NOT_PAUSED,  true,  INCOMPLETE
            false, true,  SQLite,     DATABASE_NOT_PAUSED,  true,  DONE
            false, false, PostgreSQL, DATABASE_NOT_PAUSED,  true,  DONE
            false, false, PostgreSQL, DATABASE_MISPLACED,   true,  INCOMPLETE
            true,  true,  PostgreSQL, DATABASE_MISPLACED,   false, DONE
            """)
    void aRunIsPartialUnlessAllThatCouldProtectItsDatabaseIsSwitchedOff(
            boolean pauses,
            boolean commands,
            String database,
            DatabaseWarning warning,
            boolean isUnprotected,
            ExitCode code) {
        var summary = new VolumeSummary(
                new VolumeName("shop", "data"),
                VolumeMethod.FILES,
                Consistency.LIVE,
                false,
                Instant.EPOCH,
                Instant.EPOCH,
                1,
                1,
                Duration.ZERO,
                Optional.of(database),
                isUnprotected,
                Membership.NONE);
        var stored = new VolumeRun.Stored(
                Id.of(new byte[0]), summary, 0, List.of(new Remark(warning.code(), "", "")), List.of());
        var run = new VolumeRun(
                new Origin("prod", Optional.empty(), Optional.empty(), "test"),
                Instant.EPOCH,
                Instant.EPOCH,
                false,
                List.of(stored),
                List.of(),
                List.of(),
                Optional.empty());

        Optional<Problem> found = new UnprotectedDatabases(pauses, commands).in(run, "jangada backup show");

        assertThat(found.map(Problem::exitCode).orElse(ExitCode.DONE)).isEqualTo(code);
    }
}
