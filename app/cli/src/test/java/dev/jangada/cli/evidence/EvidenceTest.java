package dev.jangada.cli.evidence;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("status")
class EvidenceTest {

    @TempDir
    Path folder;

    private RepositoryFixture planted;
    private String verified;

    @BeforeEach
    void plant() throws Exception {
        planted = RepositoryFixture.in(folder, "");
        verified = planted.backup("2026-10-02T03:00:00Z", true, Optional.of(Verdict.OK));
        planted.backup("2026-10-03T03:00:00Z", true, Optional.of(Verdict.FAILED));
        planted.backup("2026-10-09T03:00:00Z", false, Optional.empty());
        planted.rehearsal(verified, "2026-09-15T03:00:00Z");
    }

    private CliResult evidence(String... more) {
        return jangada(java.util.stream.Stream.concat(
                        java.util.stream.Stream.of(
                                "backup",
                                "evidence",
                                "--config",
                                planted.settings().toString()),
                        java.util.stream.Stream.of(more))
                .toArray(String[]::new));
    }

    @Test
    void theMonthIsReportedAsText() {
        CliResult ran = evidence("--month", "2026-10");
        assertThat(ran.err()).isEmpty();
        assertThat(ran.code()).isZero();
        assertThat(ran.out())
                .startsWith(
                        "Backup audit report for production, 2026-10\n3 backups, 1 verified; no restores, no test restores, 2 failures,")
                .contains(
                        verified.substring(0, 8), "not verified", "verification failed", "objects missing", "ana@raft")
                .containsPattern(
                        "Last test restore: 2026-09-15 .*, took 1 min 1 s, backup " + verified.substring(0, 8));
    }

    @Test
    void markdownHasTablesAndPortugueseIsSpoken() {
        CliResult ran = evidence("--month", "2026-10", "-o", "markdown", "--lang", "pt-BR");
        assertThat(ran.out())
                .startsWith("# Relatório de auditoria dos backups de production, 2026-10\n")
                .contains("## Backups\n", "|---|---|---|---|---|\n", "falha na verificação", "## Períodos em que");
    }

    @Test
    void jsonIsForScripts() throws Exception {
        JsonNode json = Json.mapper()
                .readTree(evidence("--month", "2026-10", "-o", "json").out());
        assertThat(json.path("formatVersion").asInt()).isEqualTo(1);
        assertThat(json.path("clean").asBoolean()).isFalse();
        assertThat(json.path("backups")).hasSize(3);
        assertThat(json.path("lastRehearsed").path("seconds").asDouble()).isEqualTo(61.0);
        assertThat(json.path("gaps").size()).isPositive();
    }

    @Test
    void aMonthThatIsNoneIsAMistake() {
        CliResult ran = evidence("--month", "October");
        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("Invalid month \"October\"");
    }
}
