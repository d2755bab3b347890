package dev.jangada.cli.evidence;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules of {@code backup forget}, as options and as settings. */
@Tag("gate")
@Tag("retention")
class ForgetTest {

    @TempDir
    Path folder;

    private RepositoryFixture planted;
    private String verified;
    private String older;
    private String newest;

    @BeforeEach
    void plant() throws Exception {
        planted = RepositoryFixture.in(folder, "retention:\n  keepLast: 1\n");
        verified = planted.backup("2026-10-01T03:00:00Z", true, Optional.of(Verdict.OK));
        older = planted.backup("2026-10-02T03:00:00Z", true, Optional.empty());
        newest = planted.backup("2026-10-03T03:00:00Z", true, Optional.empty());
    }

    private CliResult forget(String... more) {
        return jangada(Stream.concat(
                        Stream.of(
                                "backup",
                                "forget",
                                "--config",
                                planted.settings().toString()),
                        Stream.of(more))
                .toArray(String[]::new));
    }

    private List<String> left() {
        try (Repository repository = planted.open()) {
            return new Backups(repository)
                    .list(Optional.empty()).stream()
                            .map(backup -> backup.id().toString())
                            .toList();
        }
    }

    @Test
    void theRulesOfTheSettingsAreAppliedAndTheVerifiedOneStays() {
        CliResult dry = forget("--dry-run");
        assertThat(dry.code()).as(dry.err()).isZero();
        assertThat(dry.out()).contains("newest verified", older.substring(0, 8), "nothing was removed");
        assertThat(left()).hasSize(3);
        assertThat(forget("--yes").code()).isZero();
        assertThat(left()).containsExactly(verified, newest);
    }

    @Test
    void thePlanAndTheListSayWhyABackupStays() throws Exception {
        Instant time = Instant.parse("2026-10-02T03:00:00Z");
        var hold = new Hold(Hold.ETCD, HoldReason.UNREAD, time, Optional.of(Hold.Copy.at(time, 1)));
        planted.backup(
                "production",
                "2026-10-04T03:00:00Z",
                true,
                Optional.empty(),
                List.of(NumberTag.SEQUENCE.of(1), hold.tag()));
        assertThat(planted.run("backup", "pin", older).code()).isZero();
        String held = "held: " + hold.why();

        assertThat(forget("--keep-daily", "3", "--dry-run").out().replaceAll("\\s+", " "))
                .contains("production daily; pinned; " + held);
        JsonNode plan = Json.mapper()
                .readTree(forget("--keep-daily", "3", "--dry-run", "-o", "json").out());
        assertThat(plan.at("/kept/2/keepReasons"))
                .extracting(JsonNode::asText)
                .containsExactly("daily", "pinned", held);
        assertThat(plan.at("/kept/2/keepReasonCodes"))
                .extracting(JsonNode::asText)
                .containsExactly("daily", "pinned", "held");

        List<String> lines = planted.run("backup", "list").out().lines().toList();
        assertThat(lines.get(1)).endsWith("(newest verified)");
        assertThat(lines.get(2)).endsWith("(pinned; " + held + ")");
        assertThat(lines.subList(3, 5)).noneMatch(line -> line.contains("("));
        assertThat(planted.run("backup", "list", "--lang", "pt-BR").out()).contains("(fixado; retido: ");
        lines = planted.run("backup", "list", "--wide").out().lines().toList();
        int column = lines.getFirst().indexOf("WHY KEPT");
        assertThat(lines.stream().skip(1).map(line -> line.substring(column)))
                .containsExactly(
                        "newest verified", "pinned; " + held, "-", "last; newest with all objects; created last");
        JsonNode list = Json.mapper()
                .readTree(planted.run("backup", "list", "-o", "json").out());
        assertThat(list.findValues("held")).extracting(JsonNode::asBoolean).containsExactly(false, true, false, false);
        assertThat(list.at("/backups/1/keepReasonCodes"))
                .extracting(JsonNode::asText)
                .containsExactly("pinned", "held");
    }

    @Test
    void optionsStandForAllOfRestics() throws Exception {
        JsonNode all = Json.mapper()
                .readTree(forget("--keep-daily", "unlimited", "--dry-run", "-o", "json")
                        .out());
        assertThat(all.path("removed")).isEmpty();
        JsonNode within = Json.mapper()
                .readTree(forget("--keep-within-daily", "1d12h", "--dry-run", "-o", "json")
                        .out());
        assertThat(within.path("removed")).isEmpty();
        assertThat(within.path("kept").get(0).path("keepReasons").get(0).asText())
                .isEqualTo("daily, within 1d12h");
    }

    @Test
    void anEmptyTagKeepsWhatTheUserGaveNone() throws Exception {
        JsonNode untagged = Json.mapper()
                .readTree(forget("--keep-tag", "", "--dry-run", "-o", "json").out());
        assertThat(untagged.path("removed")).isEmpty();
        assertThat(untagged.path("kept")).hasSize(3);
    }

    @Test
    void theLastVerifiedOneIsRefusedByName() {
        CliResult refused = forget(verified.substring(0, 10), "--yes");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).contains("newest verified backup of production");
        assertThat(left()).hasSize(3);
        assertThat(forget(older.substring(0, 10), "--yes").code()).isZero();
        assertThat(left()).containsExactly(verified, newest);
    }

    @Test
    void oldEvidenceAloneIsToldAndNobodyIsAsked() {
        String gone = "ab".repeat(32);
        planted.rehearsal(gone, "2024-01-01T03:00:00Z");
        planted.rehearsal(gone, "2024-02-01T03:00:00Z");
        CliResult ran = forget("--keep-last", "unlimited");
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out())
                .contains("remove  1 audit record", "Removed 1 old audit record")
                .doesNotContain("Nothing to remove", "backup");
        try (Repository repository = planted.open()) {
            assertThat(new EvidenceStore(repository).list(Optional.empty()))
                    .extracting(EvidenceEntry::kind)
                    .containsExactlyInAnyOrder(Kind.VERIFY, Kind.REHEARSAL);
        }
        assertThat(left()).hasSize(3);
        assertThat(forget("--keep-last", "unlimited").out()).contains("Nothing to remove");
    }

    @Test
    void aRuleThatKeepsNothingIsNotTakenForTheSettings() {
        CliResult nothing = forget("--keep-last", "0", "--yes");
        assertThat(nothing.code()).isEqualTo(2);
        assertThat(nothing.err()).contains("would keep no backups").hasLineCount(1);
        assertThat(forget(older.substring(0, 10), "--keep-daily", "0", "--yes").code())
                .isEqualTo(2);
        assertThat(left()).hasSize(3);
        assertThat(forget("--keep-last", "0", "--keep-daily", "3", "--yes").code())
                .isZero();
        assertThat(left()).hasSize(3);
    }

    @Test
    void mistakesAreSaid() {
        CliResult count = forget("--keep-daily", "many");
        assertThat(count.code()).isEqualTo(2);
        assertThat(count.err()).contains("Invalid value \"many\" for --keep-daily");
        assertThat(forget("--keep-within", "1x").err()).contains("Invalid age \"1x\"");
    }
}
