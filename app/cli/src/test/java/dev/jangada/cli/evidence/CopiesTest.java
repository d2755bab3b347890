package dev.jangada.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.Span;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Suggestions;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands for copies in the settings, on a machine that pulls them and has no cluster. */
@Tag("gate")
@Tag("repository")
@Tag("long")
class CopiesTest {
    private final Path folder;
    private final RepositoryFixture first;
    private final RepositoryFixture usb;

    CopiesTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        RepositoryFixture.in(Files.createDirectory(folder.resolve("nas")), "");
        this.usb = RepositoryFixture.in(Files.createDirectory(folder.resolve("usb")), "");
        this.first = RepositoryFixture.in(Files.createDirectory(folder.resolve("first")), """
            schedule: {copyOnly: true, retryUnreachable: 0m}
            metrics: {textfile: jangada.prom}
            retention: {keepLast: 5}
            copies:
              - {name: usb, url: ../usb/repository}
              - {name: nas, url: ../nas/repository, passwordFile: ../nas/passphrase, retention: {keepLast: 1}}
            """);
        backUp(Duration.ofHours(50));
        backUp(Duration.ofHours(3));
    }

    private void backUp(Duration ago) {
        first.backup(Instant.now().minus(ago).plusSeconds(600).toString(), true, Optional.of(Evidence.Verdict.OK));
    }

    private CliResult run(int code, String words) {
        return runAsItIs(code, words + " --config " + first.settings());
    }

    private Map<String, String> environment() {
        return Map.of("HOME", folder.toString(), "XDG_STATE_HOME", folder + "/state");
    }

    private CliResult runAsItIs(int code, String words) {
        CliResult result = CliResult.withEnvironment(environment(), false, words.split(" ", -1));
        assertThat(result.code()).as(words + "\n" + result.out() + result.err()).isEqualTo(code);
        return result;
    }

    private JsonNode json(int code, String words) throws IOException {
        return Json.mapper().readTree(run(code, words + " -o json").out());
    }

    /** The command at the end of a message. */
    private static String advice(String message) {
        return message.substring(message.lastIndexOf(": jangada ") + ": jangada ".length())
                .strip();
    }

    private void remove(Path repository) throws IOException {
        Files.move(repository, folder.resolve("gone"));
        Files.createDirectory(repository);
    }

    @Test
    void aRunAppliesTheRulesOfEachCopyAndReportsTheLag() throws IOException {
        assertThat(json(0, "status").at("/protection/second-copy/state").asText())
                .isEqualTo("unknown");

        assertThat(run(0, "schedule run").out())
                .containsPattern("nas: copy +done.*2 backups")
                .containsPattern("nas: forget +done.*1 backup removed");
        assertThat(run(0, "schedule run").out()).containsPattern("nas: copy +done.*no new backups");

        assertThat(json(0, "backup list -r nas").path("backups")).hasSize(1);
        assertThat(json(0, "backup list -r usb").path("backups")).hasSize(2);
        assertThat(run(0, "status").out()).containsPattern("(?m)^  nas +on +backups 3 h$");
        assertThat(json(0, "schedule status")
                        .at("/lastCopyRuns/nas/steps/0/step")
                        .asText())
                .isEqualTo("copy");
        assertThat(first.folder().resolve("jangada-status.prom"))
                .content()
                .containsPattern("jangada_copy_newest_timestamp_seconds.*copy=\"nas\",data=\"backups\"} 1")
                .containsPattern("jangada_copy_failing.*copy=\"usb\"} 0");
        assertThat(first.repository().resolve("status"))
                .as("the report of the machine that backs up")
                .isDirectoryNotContaining(file -> !file.endsWith("record.json"));
    }

    @Test
    void aCopyThatHasVanishedIsReportedAndStopsNoOther() throws IOException {
        remove(usb.repository());

        JsonNode targets = json(1, "backup copy").path("targets");

        assertThat(targets.at("/0/failure/code").asText()).isEqualTo("copy-missing");
        assertThat(targets.at("/1/copies")).hasSize(2);
        assertThat(run(1, "schedule run").out())
                .containsPattern("usb: copy +failed")
                .containsPattern("nas: prune +done");
        assertThat(usb.repository()).isEmptyDirectory();
        JsonNode status = json(3, "status");
        assertThat(status.findValuesAsText("code")).contains("copy-not-updated");
        assertThat(status.at("/protection/second-copy/copies").findValuesAsText("state"))
                .containsExactly("failing", "on");

        runAsItIs(0, advice(run(1, "backup copy --to usb").err()));
        run(0, "backup copy --to usb");
        run(0, "status");
    }

    @Test
    void aCopyIsBehindIfABackupWaitsTooLongAndNotAfterItIsRemovedFromTheSettings() throws IOException {
        Path settings = first.settings();
        Files.writeString(settings, Files.readString(settings).replace("copyOnly: true", "copyOnly: true, maxAge: 1h"));
        run(0, "backup copy");
        backUp(Duration.ofMinutes(20));
        run(0, "status");

        backUp(Duration.ofHours(2));
        assertThat(json(3, "status").findValuesAsText("code")).contains("copy-behind");

        Files.writeString(settings, Files.readString(settings).replaceFirst("(?m)^ +- .name: usb.*\\n", ""));
        new Suggestions(environment(), List.of("--config", settings.toString())).solve(FindingType.COPY_BEHIND);
        run(0, "status");
    }

    @Test
    void aLostRepositoryLeadsToTheCopyAndIsFilledFromIt() throws IOException {
        String id = json(0, "backup list").at("/backups/0/id").asText();
        run(0, "backup copy");
        remove(first.repository());

        String message = run(1, "backup list").err();

        assertThat(message).contains("usb, nas").doesNotContain("init");
        assertThat(runAsItIs(0, advice(message)).out()).hasLineCount(3);
        assertThat(run(3, "status").out())
                .containsPattern("(?m)^  nas +on +backups 3 h$")
                .doesNotContain("repository init");
        run(0, "repository init");
        run(0, "backup copy -r nas --to " + first.repository());
        assertThat(json(0, "backup list").path("backups")).hasSize(2);

        for (String where : List.of(" -r usb", "")) {
            assertThat(run(0, "backup list" + where).out()).contains(id.substring(0, 8));
            run(0, "backup forget --yes " + id.substring(0, 8) + where);
            assertThat(json(0, "backup list" + where).findValuesAsText("original"))
                    .hasSize(1)
                    .doesNotContain(id);
        }
    }

    @Test
    void keyCommandsCoverTheCopiesThatInheritThePassphraseAndNameTheOthers() throws IOException {
        CliResult added = run(0, "repository key add --generate -o json");
        JsonNode key = Json.mapper().readTree(added.out());
        Path paper = Files.writeString(
                folder.resolve("paper"), key.path("passphrase").asText());

        run(0, "backup list -r usb --password-file " + paper);
        assertThat(added.err()).contains("jangada repository key add -r nas");
        assertThat(json(0, "repository key list").at("/copies/0/keys").findValuesAsText("id"))
                .hasSize(2)
                .contains(key.at("/copies/0/key").asText());

        run(0, "repository key remove " + key.path("key").asText());
        assertThat(json(0, "repository key list -r usb").path("keys")).hasSize(1);
    }

    @Test
    void aCopyThatMissedANewPassphraseGetsItWithTheNamedCommand() throws IOException {
        Path settingsFile = first.folder().resolve("passphrase");
        Path old = Files.copy(settingsFile, folder.resolve("old"));
        Path fresh = Files.writeString(folder.resolve("new"), "another");
        Path unplugged = Files.move(usb.repository(), folder.resolve("unplugged"));

        String said =
                run(3, "repository key passwd --new-password-file " + fresh).err();
        Files.writeString(settingsFile, "another");
        Files.move(unplugged, usb.repository());
        runAsItIs(
                0,
                advice(said.lines()
                                .filter(line -> line.contains("-r usb --password-file"))
                                .findFirst()
                                .orElseThrow())
                        .replace("OLD_FILE", old.toString())
                        .replace("NEW_FILE", fresh.toString()));

        run(0, "backup copy --to usb");
    }

    @Test
    void aHoldThatACopyShowsIsAcceptedInTheFirstRepository() throws IOException {
        first.backup(
                "production",
                Instant.now().toString(),
                true,
                Optional.of(Evidence.Verdict.OK),
                List.of(
                        "jangada-sequence=1",
                        new Hold(
                                        Hold.OBJECTS,
                                        HoldReason.SHRUNK,
                                        Instant.now(),
                                        Optional.of(Hold.Copy.at(
                                                Instant.parse(json(0, "backup list")
                                                        .at("/backups/1/time")
                                                        .asText()),
                                                1)))
                                .tag()));
        run(0, "backup copy");

        assertThat(json(3, "status -r usb").findValuesAsText("accept"))
                .containsExactlyElementsOf(json(3, "status").findValuesAsText("accept"))
                .isNotEmpty();
        assertThat(run(5, "backup create --accept objects -r usb").err())
                .contains(json(3, "status").findValuesAsText("accept").getFirst());
        assertThat(json(0, "backup list -r usb").path("backups")).hasSize(3);
    }

    /** The recorder continues after a loss, which is then a gap and no longer damage. */
    @Test
    void changesThatHaveBecomeAGapReturnFromTheCopy() throws IOException {
        Instant start = Instant.now().minus(Duration.ofDays(5));
        try (Repository repository = first.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("spool"), 0);
            writer.begin("1", 0, start);
            IntConsumer record = day -> {
                Instant time = start.plus(Duration.ofDays(day));
                writer.append(List.of(Change.deletion(day, 0, new byte[] {'k'}, time)));
                writer.flush();
                writer.fold(time, "jangada test");
            };
            record.accept(1);
            Set<Path> before = packs(first);
            record.accept(2);
            Set<Path> lost = packs(first);
            lost.removeAll(before);
            record.accept(3);
            run(0, "backup copy --to usb");
            for (Path pack : lost) {
                Files.delete(pack);
            }
            record.accept(4);
        }
        assertThat(spans()).hasSize(2);

        assertThat(run(0, "repository repair").out()).contains("and recorded changes");

        assertThat(spans()).singleElement().extracting(Span::after, Span::last).containsExactly(0L, 4L);

        run(0, "repository check --read-data");
    }

    private List<Span> spans() {
        try (Repository repository = first.open()) {
            return ChangeLog.open(repository, "production").live().orElseThrow().spans();
        }
    }

    private static Set<Path> packs(RepositoryFixture of) throws IOException {
        try (Stream<Path> files = Files.walk(of.repository().resolve("data"))) {
            return files.filter(Files::isRegularFile).collect(Collectors.toCollection(HashSet::new));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"repository check", "backup verify"})
    void aCopyInWhichACommandFindsDamageFailsUntilItIsUpdated(String command) throws IOException {
        run(0, "backup copy");
        for (Path pack : packs(usb)) {
            Files.delete(pack);
        }

        run(4, command + " -r usb");

        assertThat(json(3, "status").at("/protection/second-copy/copies").findValuesAsText("state"))
                .containsExactly("failing", "on");
        assertThat(run(3, "status").out()).contains("jangada backup copy --to usb");
        assertThat(runAsItIs(0, advice(run(4, "repository check -r usb").err())).out())
                .contains("was stored again");
        run(0, "status");
        runAsItIs(0, advice(run(4, "repository check -r usb").err()) + " --yes");
        run(0, "repository check -r usb --read-data");
    }

    @ParameterizedTest
    @ValueSource(strings = {"backup verify", "backup prune --yes"})
    void theAdviceForDamagedSnapshotFilesInACopyRepairsThatCopy(String command) throws IOException {
        run(0, "backup copy");
        JsonNode before = json(0, "backup list -r usb").path("backups");
        for (JsonNode backup : before) {
            Path file =
                    usb.repository().resolve("snapshots/" + backup.path("id").asText());
            Files.delete(file);
            Files.writeString(file, "damaged");
        }

        assertThat(run(4, command + " -r usb").err()).containsIgnoringWhitespaces("jangada repository check -r usb");
        runAsItIs(0, advice(run(4, "repository check -r usb").err()));

        run(0, "repository check -r usb --read-data");
        assertThat(json(0, "backup list -r usb").path("backups")).hasSameSizeAs(before);
    }

    @Test
    void aHealedRepositoryIsNotSentBackToTheRepair() throws IOException {
        run(0, "backup copy --to usb");
        Path pack = Collections.max(
                packs(first), Comparator.comparingLong(file -> file.toFile().length()));
        byte[] bytes = Files.readAllBytes(pack);
        bytes[20] ^= 1;
        Files.delete(pack);
        Files.write(pack, bytes);
        assertThat(run(4, "repository check --read-data").err()).contains("repository repair");

        run(0, "repository repair");

        CliResult check = run(4, "repository check --read-data");
        assertThat(check.out() + check.err()).contains("backup prune").doesNotContain("repository repair");
    }

    @Test
    void aVanishedBackupIsCopiedBackWithoutDoublingTheOthers() throws IOException {
        run(0, "backup copy --to usb");
        JsonNode before = json(0, "backup list").path("backups");
        Files.delete(first.repository()
                .resolve("snapshots")
                .resolve(before.path(0).path("id").asText()));

        run(0, "backup copy -r usb --to " + first.repository());

        assertThat(json(0, "backup list").path("backups")).hasSameSizeAs(before);
    }

    @Test
    void damageLeadsToARepairThatTriesEachCopy() throws IOException {
        run(0, "backup copy");
        remove(usb.repository());
        for (Path pack : packs(first)) {
            Files.delete(pack);
        }

        String repair = advice(run(4, "repository check").err());

        assertThat(json(3, "status").findValuesAsText("code")).contains("heal-from-copy");
        CliResult partly = runAsItIs(3, repair);
        assertThat(partly.out()).contains("Restored from the copy nas");
        assertThat(partly.err()).contains("Could not heal the data from the copy usb");
        Files.delete(usb.repository());
        Files.move(folder.resolve("gone"), usb.repository());
        assertThat(json(0, "repository repair").path("restorable").asBoolean()).isTrue();
        run(0, "repository check --read-data");
    }
}
