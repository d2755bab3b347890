package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Holds, a copy, volume data with its own key, stored settings and the recovery sheet of a released version open whole, without a server.
 * {@code src/test/released/make-protected} made the files with that version, and says what they are.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("long")
@ParameterizedClass
@CsvSource({"v4, 2026-12-31T00:14:00Z, 10.185.90.10", "v5, 2027-01-01T15:04:00Z, 10.163.164.10"})
class ReleasedProtectionTest extends ReleasedSetup {

    private final String apiServer;

    ReleasedProtectionTest(String version, Instant written, String apiServer) {
        super(version, written);
        this.apiServer = apiServer;
    }

    @Test
    void everyAnswerHasTheSameValues() throws IOException {
        useCheapKeys();
        for (String line : lines("answers/commands")) {
            String[] words = line.split(" ", 2);
            JsonNode released = released("answers/" + words[0] + ".json");
            JsonNode today = json(words[1]);
            // Audit records expire. Format 2 of "backup forget" lists all reasons to keep a backup, under another name.
            ReleasedFolder.assertSameValues(
                    line, released, today, List.of("removedEvidence", "formatVersion", "reasons"));
            for (int i = 0; i < released.path("kept").size(); i++) {
                assertThat(today.at("/kept/" + i + "/keepReasons")).containsAll(released.at("/kept/" + i + "/reasons"));
            }
        }
    }

    @Test
    void everyBackupIsWhatKubectlAndFindSaw() throws IOException {
        useCheapKeys();
        assertThat(backups).hasSize(5);
        for (String backup : backups) {
            assertObjects(backup, backup, "");
            assertVolume("shop/uploads", backup, backup, "");
        }
        assertCopyIsWhole(lines("truth/backups-in-copy"));
        assertThat(output("repository check --read-data")).contains("intact");
        assertThat(output("repository check --read-data -r copy1")).contains("intact");
    }

    /** 1.0.0 had no record of snapshots. */
    @Test
    void theRecordOfSnapshotsKnowsADeletedBackup() throws IOException {
        useCheapKeys();
        for (Path file : ReleasedFolder.files(home.resolve("repository/snapshots"))) {
            if (String.valueOf(file.getFileName()).startsWith(backups.getFirst())) {
                Files.delete(file);
            }
        }

        assertThat(status().path("findings").findValuesAsText("code").contains("snapshots-vanished"))
                .isEqualTo(Files.exists(folder.resolve("repository/record")));
    }

    @Test
    void forgetAndPruneKeepWhatIsHeld() throws IOException {
        useCheapKeys();

        output("backup forget --keep-last 1 --yes");
        output("backup prune --yes");

        assertThat(ids("")).containsExactly(backups.get(1), backups.getLast());
        for (String backup : ids("")) {
            assertObjects(backup, backup, "");
            assertVolume("shop/uploads", backup, backup, "");
        }
        // The held files outlive the backup that they belong to.
        JsonNode holds = json("backup forget --dry-run").path("holds");
        assertThat(holds.findValuesAsText("subject")).containsExactly("objects", "shop/uploads");
        assertVolume(
                "shop/uploads", backups.get(2), holds.at("/1/source").asText().substring("backup:".length()), "");
        assertThat(output("repository check --read-data")).contains("intact");
    }

    @Test
    void theCopyKeepsWhatIsHeldAndDoesNotGetWhatHasExpired() throws IOException {
        useCheapKeys();
        List<String> before = ids(" -r copy1");

        output("backup copy");
        assertThat(ids(" -r copy1")).isEqualTo(before);

        output("backup forget -r copy1 --yes");
        output("backup prune -r copy1 --yes");
        assertThat(ids(" -r copy1")).contains(before.getFirst(), before.getLast());
        assertObjects(backups.get(1), before.getFirst(), " -r copy1");
        JsonNode holds = json("backup forget -r copy1 --dry-run").path("holds");
        assertVolume(
                "shop/uploads",
                backups.get(2),
                holds.at("/1/source").asText().substring("backup:".length()),
                " -r copy1");

        // Only the list has kept the others out.
        Files.delete(home.resolve("copy/status/expired.json"));
        output("backup copy");
        assertThat(ids(" -r copy1")).hasSameSizeAs(backups);
    }

    @Test
    void statusReadsTheHoldsAndBothRecordsOfTheCopy() throws IOException {
        useCheapKeys();
        String row = "/protection/second-copy/copies/0";
        JsonNode released = released("answers/status.json");
        Path lag = state.resolve("schedule/jangada-shop@lag-copy1.json");
        var attempt = (ObjectNode) Json.mapper().readTree(lag.toFile());

        Files.delete(lag);
        JsonNode status = status();
        assertSameValues(released.at(row), status.at(row));
        assertSameValues(released.path("holds"), status.path("holds"));
        assertThat(status.path("findings").findValuesAsText("code")).contains("objects-held", "volume-held");

        // The file counts only if it is newer than the audit record.
        write(
                lag,
                attempt.put("attemptedAt", written.toString())
                        .put("good", false)
                        .toString());
        assertThat(status().at(row + "/state").asText()).isEqualTo("failing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"repository", "copy"})
    void theSheetRestoresTheSettingsOnANewMachine(String location, @TempDir Path machine) throws IOException {
        // With --new-cluster, the setup does not look for the cluster at its stored address. It ends when it finds no
        // other one.
        CliResult setup = run(
                machine,
                "setup -r %s --password-file %s --new-cluster --kubeconfig %s --no-schedule --yes"
                        .formatted(home.resolve(location), home.resolve("sheet"), home.resolve("private/admin.conf")));

        assertThat(setup.code()).as(setup.out() + setup.err()).isEqualTo(2);
        // Paths are fitted to the machine, and what nobody has confirmed becomes a comment.
        assertThat(Files.readAllLines(machine.resolve(SETTINGS)))
                .map(line -> line.replaceFirst("^# ", ""))
                .containsAll(lines("truth/settings.yaml").stream()
                        .filter(line -> !line.contains("/srv/released"))
                        .map(line -> line.replaceFirst("^# ", ""))
                        .toList())
                .anyMatch(line -> line.contains("url: ")
                        && line.contains(home.resolve(location).toString()));
        assertThat(machine.resolve(SETTINGS).resolveSibling("kubeconfig"))
                .content()
                .contains("https://" + apiServer + ":6443", "client-key-data");
        CliResult verified = run(machine, "backup verify --volumes");
        assertThat(verified.code()).as(verified.err()).isZero();
        assertThat(verified.out()).contains("volume data is intact");
    }

    @Test
    @Tag("lab")
    void resticChecksEverythingWithTheSheetAfterAPrune() {
        for (String location : List.of("", " -r copy1")) {
            output("backup forget --keep-last 1 --yes" + location);
            output("backup prune --yes" + location);
        }

        for (String directory : List.of("repository", "repository/volume-data", "copy", "copy/volumes")) {
            List<String> restic = List.of(
                    Parts.path("restic").toString(),
                    "-r",
                    home.resolve(directory).toString(),
                    "-p",
                    home.resolve("sheet").toString(),
                    "--no-cache",
                    "check",
                    "--read-data");
            assertThat(CommandResult.of(restic, new byte[0]).orFail())
                    .as(directory)
                    .contains("no errors were found");
        }
    }

    /** @param originals the IDs that its backups have in the first repository */
    private void assertCopyIsWhole(List<String> originals) throws IOException {
        List<String> ids = ids(" -r copy1");
        assertThat(ids).hasSameSizeAs(originals).hasSize(3);
        for (int i = 0; i < ids.size(); i++) {
            assertObjects(originals.get(i), ids.get(i), " -r copy1");
            assertVolume("shop/uploads", originals.get(i), ids.get(i), " -r copy1");
        }
    }

    private void assertObjects(String truth, String backup, String location) throws IOException {
        ObjectNode data = Json.object();
        json("get configmaps -n shop -l app=shop --from backup:" + backup + location)
                .path("items")
                .forEach(item -> data.set(item.at("/metadata/name").asText(), item.path("data")));
        assertThat(data).as(backup).isEqualTo(released("truth/configmaps-" + truth + ".json"));
    }
}
