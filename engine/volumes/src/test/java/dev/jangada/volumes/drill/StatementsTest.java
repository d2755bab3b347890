package dev.jangada.volumes.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DatabaseMessage;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatementsTest {

    private final Statements statements = new Statements("shop/db.statefulset", _ -> {});

    @Test
    void theValuesOfSecretsAreNotStored() {
        statements.hide(List.of("app", "marked-secret"));
        statements.stopped(new Problem(
                ExitCode.CORRUPT, WorkloadMessage.DATABASE_EXITED, "app", 1, "FATAL: postgres://app:marked-secret@db"));

        Remark text = statements.result(false).checks().getFirst().text();
        assertThat(List.of(text.english(), text.portuguese())).allMatch(line -> line.endsWith("postgres://app:***@db"));
    }

    @Test
    void aRefusalIsWordedInEachLanguageWithoutSecrets() {
        statements.hide(List.of("marked-secret"));
        statements.unknown(
                WorkloadMessage.ROWS_NOT_CHECKED,
                "MongoDB",
                LocalizedMessage.of(DatabaseMessage.LOGIN_DENIED, "root:marked-secret"));

        Remark text = statements.result(false).checks().getFirst().text();
        assertThat(text.english()).contains("denied the login").endsWith("root:***");
        assertThat(text.portuguese()).contains("recusou o login").endsWith("root:***");
    }

    @ParameterizedTest
    @CsvSource({"0, PASSED", "200, PASSED", "202, STARTED"})
    void aDatabaseThatHasLostMostRowsHasOnlyStarted(long earlierRows, DrilledWorkload.State expected) {
        statements.rows(100, LocalizedMessage.of(WorkloadMessage.NO_KNOWN_DATABASE));
        statements.started(WorkloadMessage.FILES_STARTED, 1, Duration.ofSeconds(1));
        statements.compareRows(earlierRows);

        assertThat(statements.result(false).workload().state()).isEqualTo(expected);
    }

    @Test
    void theRowsOfFilesWhoseCheckWasCutOffAreNotAddedToThoseOfTheDump() {
        LocalizedMessage text = LocalizedMessage.of(WorkloadMessage.NO_KNOWN_DATABASE);
        statements.rows(100, text);
        statements.stopped(new Problem(ExitCode.FAILED, WorkloadMessage.NO_KNOWN_DATABASE));
        statements.rows(100, text);
        statements.started(WorkloadMessage.DUMP_LOADED, 1, Duration.ofSeconds(1));

        assertThat(statements.result(false).workload().rows()).hasValue(100);
    }
}
