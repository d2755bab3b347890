package dev.jangada.volumes.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.volumes.database.DatabaseMessage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
class StatementsTest {

    private static final LocalizedMessage ANY_TEXT = LocalizedMessage.of(WorkloadMessage.NO_KNOWN_DATABASE);

    private static final Evidence.Subject SUBJECT = new Evidence.Subject("0a", Instant.EPOCH, "prod", true);

    private final List<String> printed = new ArrayList<>();
    private final Statements statements = new Statements("shop/db.statefulset", Optional.empty(), printed::add);

    /** The statements about a workload that has started once with the spec "a". */
    private Statements afterAStart(long rows, boolean hasMissed) {
        var start = new WorkloadRecord.Start(Instant.EPOCH, SUBJECT, OptionalLong.of(rows), "a");
        var earlier = new WorkloadRecord(
                "shop/web.pod",
                DrilledWorkload.State.PASSED,
                Instant.EPOCH,
                Optional.of(start),
                Optional.empty(),
                hasMissed);
        return new Statements(earlier.name(), Optional.of(earlier), printed::add);
    }

    @ParameterizedTest
    @CsvSource({
        "a, false, RESTORED, true,  If it does not start in the next drill either",
        "a, true,  FAILED,   true,  has now not started twice",
        "b, true,  RESTORED, false, This is a limit of the test"
    })
    void aContainerThatExitsIsJudgedByItsPast(
            String spec, boolean hasMissed, DrilledWorkload.State state, boolean isMiss, String text) {
        Statements web = afterAStart(0, hasMissed);
        web.spec(spec);
        web.restored(1, Duration.ofSeconds(1));
        web.stopped(new Problem(ExitCode.FAILED, WorkloadMessage.CONTAINER_EXITED, "web", 1));

        WorkloadDrill.Result result = web.result(false);
        assertThat(result.workload().state()).isEqualTo(state);
        assertThat(result.workload().hasMissed()).isEqualTo(isMiss);
        assertThat(result.checks().getLast().text().english()).contains(text);
        assertThat(result.checks().getLast().state() == DrillRecord.State.FAILED)
                .isEqualTo(state == DrilledWorkload.State.FAILED);
    }

    @Test
    void aServerThatDidNotStartByItselfIsExplainedUnlessItsPodPasses() {
        statements.triedAlone(
                new Problem(ExitCode.FAILED, WorkloadMessage.DATABASE_EXITED, "db", 1, "no such library"));
        statements.startOver();
        statements.started(WorkloadMessage.FILES_STARTED, 1, Duration.ofSeconds(1), false);
        assertThat(statements.result(false).checks()).hasSize(1);

        statements.unknown(WorkloadMessage.CHECK_NOT_STARTED);
        assertThat(statements.result(false).checks().getLast().text().english()).contains("no such library");
    }

    @Test
    void theEndOfALogIsPrintedWithoutSecretsAndNotStored() throws IOException {
        statements.secrets().hide(Stream.of("marked-1", "marked-1-and-more"));
        statements.secrets().hideVariables(Json.mapper().readTree("""
                {"spec": {"containers": [{"env": [{"name": "DB_PASSWORD", "value": "marked-2"}, {"name": "HOST", "value": "db.shop"}]}]}}"""));
        statements.log("early\n".repeat(100) + """
                marked-1-and-more marked-2 db.shop
                dial postgres://app:marked@3@db.shop/app?sslpassword=marked-4&x=1 {"token": "marked-5"}""");
        statements.stopped(new Problem(ExitCode.FAILED, WorkloadMessage.CONTAINER_EXITED, "web", 1));

        assertThat(printed)
                .hasSize(15)
                .endsWith(
                        "*** *** db.shop",
                        "dial postgres://app:***@db.shop/app?sslpassword=***&x=1 {\"token\": \"***\"}");
        assertThat(statements.result(false).checks().toString()).doesNotContain("db.shop");
    }

    @Test
    void theValuesOfSecretsAreNotStored() {
        statements.secrets().hide(Stream.of("app", "marked-secret"));
        statements.stopped(new Problem(
                ExitCode.CORRUPT,
                WorkloadMessage.DATABASE_DAMAGED,
                "PostgreSQL",
                "FATAL: postgres://app:marked-secret@db"));

        Remark text = statements.result(false).checks().getFirst().text();
        assertThat(List.of(text.english(), text.portuguese()))
                .allMatch(line -> line.contains("postgres://app:***@db)"));
    }

    @Test
    void aRefusalIsWordedInEachLanguageWithoutSecrets() {
        statements.secrets().hide(Stream.of("marked-secret"));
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
        Statements database = afterAStart(earlierRows, false);
        database.rows(100, ANY_TEXT);
        database.started(WorkloadMessage.FILES_STARTED, 1, Duration.ofSeconds(1), true);

        assertThat(database.result(false).workload().state()).isEqualTo(expected);
    }

    @Test
    void theRowsOfFilesWhoseCheckWasCutOffAreNotAddedToThoseOfTheDump() {
        statements.rows(100, ANY_TEXT);
        statements.stopped(new Problem(ExitCode.FAILED, WorkloadMessage.NO_KNOWN_DATABASE));
        statements.rows(100, ANY_TEXT);
        statements.started(WorkloadMessage.DUMP_LOADED, 1, Duration.ofSeconds(1), false);

        assertThat(statements.result(false).workload().rows()).hasValue(100);
    }
}
