package dev.jangada.cli.demo;

import static dev.jangada.cli.backup.BackupFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CheapKey;
import dev.jangada.cli.CliResult;
import dev.jangada.files.UserFolders;
import dev.jangada.problem.ExitCode;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands at a moment, on what the recorder has stored of a real cluster whose namespace was deleted. */
@Tag("gate")
@Tag("manual")
class RecordedSampleTest {

    private static final Instant BEFORE =
            Instant.parse(SampleFiles.recordedTimes().getFirst());
    private static final Instant AFTER =
            Instant.parse(SampleFiles.recordedTimes().getLast());

    @TempDir
    private static Path folder;

    private static SampleFiles sample;

    @BeforeAll
    static void unpack() {
        sample = SampleFiles.unpack(
                new UserFolders(Map.of("XDG_CACHE_HOME", folder.toString(), "XDG_STATE_HOME", folder.toString())),
                SampleFiles.WITH_CHANGES);
        CheapKey.replaceIn(Path.of(sample.file("repository")), "sample");
    }

    private static CliResult run(String... words) {
        return CliResult.withEnvironment(
                Map.of("XDG_CACHE_HOME", folder.toString(), "XDG_STATE_HOME", folder.toString()),
                false,
                Stream.concat(Stream.of(words), Stream.of("-n", "shop", "--config", sample.settings()))
                        .toArray(String[]::new));
    }

    @Test
    void aDumpNamesTheMomentThatWasChosenAndThatNameMeansTheSame() {
        CliResult ran = run("dump", folder.resolve("dump").toString(), "--from", "backup:@" + BEFORE, "-o", "json");
        JsonNode moment = json(ran.out()).path("moment");
        String resolved = moment.path("source").asText();

        assertThat(ran.err()).contains(resolved);
        assertThat(Instant.parse(moment.path("time").asText())).isBetween(BEFORE.minusSeconds(10), BEFORE);
        assertThat(moment.path("zone").asText())
                .isEqualTo(ZoneId.systemDefault().getId());
        assertThat(moment.path("timeline").asText()).hasSize(16);
        for (String name :
                List.of(resolved, "backup:@" + moment.path("revision").asLong())) {
            assertThat(run("get", "cm/coupons", "-o", "name", "--from", name).out())
                    .isEqualToIgnoringNewLines("configmap/coupons");
        }
    }

    @Test
    void aDiffOfTwoMomentsHasWhatWasDeletedBetweenThem() {
        JsonNode diff = json(run("diff", "backup:@" + BEFORE, "backup:@" + AFTER, "-o", "json")
                .out());

        assertThat(diff.path("objects").findValuesAsText("change")).containsOnly("removed");
        assertThat(diff.path("objects").findValuesAsText("name")).contains("shop", "coupons", "web");
        assertThat(diff.at("/before/moment/revision").asLong())
                .isPositive()
                .isLessThan(diff.at("/after/moment/revision").asLong());
    }

    @Test
    void aHistoryHasTheTimeOfADeletion() {
        JsonNode history = json(run("history", "cm/settings", "--from", "backup:@now", "-o", "json")
                .out());

        assertThat(history.path("revisions").findValuesAsText("what")).containsExactly("oldest", "changed", "deleted");
        assertThat(Instant.parse(history.at("/revisions/2/time").asText())).isBetween(BEFORE, AFTER);
        assertThat(history.at("/moment/revision").asLong())
                .isGreaterThan(history.at("/revisions/2/revision").asLong());
    }

    @Test
    void aTimeAfterTheEndIsRefusedAndNowSaysWhereThatIs() {
        CliResult refused = run("get", "cm", "--from", "backup:@" + AFTER.plusSeconds(3_600));
        CliResult newest = run("dump", folder.resolve("newest").toString(), "--from", "backup:@now", "-o", "json");
        String end = json(newest.out()).at("/moment/source").asText();

        assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
        assertThat(refused.out()).isEmpty();
        assertThat(refused.err()).contains(end);
        assertThat(newest.err()).contains(end);
    }

    @Test
    void anEtcdFileIsDatedByItsLeases() {
        String file = "etcd:" + sample.file("today.db") + "@";
        JsonNode leases = json(
                run("get", "leases", "-A", "-o", "json", "--from", file + "now").out());
        // The only renewal after the accident.
        Instant last = Instant.parse(leases.findValuesAsText("renewTime").stream()
                .max(String::compareTo)
                .orElseThrow());

        assertThat(run("get", "cm/settings", "--from", file + last.minusMillis(1))
                        .code())
                .isZero();
        assertThat(run("get", "cm/settings", "--from", file + last).code()).isEqualTo(ExitCode.FAILED.code());
        assertThat(run("get", "cm/settings", "--from", file + last.plusSeconds(1))
                        .code())
                .isEqualTo(ExitCode.USAGE.code());
    }

    @Test
    void aPlanSaysWhichMomentIsTheSourceAndWhereADeletedNamespaceIs() {
        CliResult plan = run("restore", "plan", "--from", "backup:@" + BEFORE, "--to", "backup:@" + AFTER);
        CliResult late = run("restore", "plan", "--from", "backup:@now", "--to", "backup:@" + AFTER);

        assertThat(plan.err()).contains("Source: revision", "Target: revision");
        assertThat(late.code()).isEqualTo(ExitCode.USAGE.code());
        String offered = late.err().strip().replaceAll("(?s).*\\s", "");
        assertThat(run("get", "cm/coupons", "--from", offered).code())
                .as(late.err())
                .isZero();
    }
}
