package dev.jangada.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.changes.Span;
import dev.jangada.cli.CliResult;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.access.ConfiguredRetention;
import dev.jangada.problem.ResticDuration;
import dev.jangada.repository.Repository;
import dev.jangada.settings.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that maintain a repository also maintain its change log. */
@Tag("gate")
@Tag("continuous-backup")
class ChangeLogCommandsTest {

    private static final Instant START = Instant.parse("2026-09-01T03:00:00Z");

    private final Path folder;
    private final RepositoryFixture fixture;

    /** Records one change a day for five days, and folds all but the last. There is no rule for backups. */
    ChangeLogCommandsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        this.fixture =
                RepositoryFixture.in(Files.createDirectory(folder.resolve("first")), "retention: {keepChanges: 2d}\n");
        fixture.backup(day(5).toString(), true, Optional.empty());
        try (Repository repository = fixture.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("spool"), 0);
            writer.begin("1", 0, START);
            for (int day = 1; day <= 5; day++) {
                writer.fold(day(day), "jangada test");
                writer.append(List.of(Change.deletion(day, 0, new byte[] {'k'}, day(day))));
                writer.flush();
            }
        }
    }

    private static Instant day(int number) {
        return START.plus(Duration.ofDays(number));
    }

    private JsonNode json(String... words) throws IOException {
        CliResult result = fixture.run(
                Stream.concat(Stream.of(words), Stream.of("-o", "json")).toArray(String[]::new));
        assertThat(result.code()).as(result.err()).isZero();
        return Json.mapper().readTree(result.out());
    }

    private static List<Span> spans(RepositoryFixture in) {
        try (Repository repository = in.open()) {
            return ChangeLog.open(repository, "production").live().orElseThrow().spans();
        }
    }

    @Test
    void changesExpireOnlyByTheSettingsAndAfterAConfirmation() throws IOException {
        JsonNode plan = json("backup", "forget", "--dry-run").at("/changes/0");
        assertThat(plan.path("removedSnapshots").asInt()).isEqualTo(1);
        assertThat(plan.at("/expired/0/revision").asLong()).isEqualTo(2);

        assertThat(fixture.run("backup", "forget").code()).isNotZero();
        assertThat(json("backup", "forget", "--keep-last", "1").at("/changes/0/expired"))
                .isEmpty();
        assertThat(spans(fixture)).containsExactly(new Span(0, 5, START, day(5)));

        CliResult done = fixture.run("backup", "forget", "--yes");
        assertThat(done.code()).as(done.err()).isZero();
        assertThat(spans(fixture)).containsExactly(new Span(2, 5, day(3), day(5)));
        assertThat(json("backup", "forget").at("/changes/0/expired")).isEmpty();
        assertThat(json("backup", "forget").has("changes")).isFalse();
    }

    @Test
    void onlyTheNightlyRunExpiresChangesByDefault() throws IOException {
        RepositoryFixture unset = RepositoryFixture.in(Files.createDirectory(folder.resolve("unset")), "");
        unset.backup(day(30).toString(), true, Optional.empty());
        try (Repository repository = unset.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("other-spool"), 0);
            writer.begin("1", 0, START);
            writer.append(List.of(Change.deletion(1, 0, new byte[] {'k'}, day(1))));
            writer.flush();
        }

        CliResult done = unset.run("backup", "forget", "--yes");

        assertThat(done.code()).as(done.err()).isZero();
        assertThat(spans(unset)).containsExactly(new Span(0, 1, START, day(1)));
        assertThat(ConfiguredRetention.nightly(Settings.DEFAULT.retention()).changes())
                .contains(ResticDuration.parse("14d"));
    }

    /** A link to a directory is the stand-in for a bad sector. */
    @Test
    void aRepairPutsBackTheChangesThatCanBeReadAgain() throws IOException {
        List<Path> packs;
        try (Stream<Path> files = Files.walk(fixture.repository().resolve("data"))) {
            packs = files.filter(Files::isRegularFile).toList();
        }
        Path aside = Files.createDirectory(folder.resolve("aside"));
        for (Path pack : packs) {
            Files.move(pack, aside.resolve(pack.getFileName()));
            Files.createSymbolicLink(pack, aside);
        }
        try (Repository repository = fixture.open()) {
            ChangeWriter writer = ChangeWriter.open(repository, "production", folder.resolve("spool"), 0);
            writer.fold(day(6), "jangada test");
        }
        for (Path pack : packs) {
            Files.move(aside.resolve(pack.getFileName()), pack, StandardCopyOption.REPLACE_EXISTING);
        }
        Span whole = new Span(0, 5, START, day(5));
        assertThat(spans(fixture)).doesNotContain(whole);

        CliResult repaired = fixture.run("repository", "repair");

        assertThat(repaired.code()).as(repaired.err()).isZero();
        assertThat(spans(fixture)).containsExactly(whole);
    }

    @Test
    void aCopyHasTheWholeLog() throws IOException {
        RepositoryFixture second = RepositoryFixture.in(Files.createDirectory(folder.resolve("second")), "");
        String passphrase = second.folder().resolve("passphrase").toString();

        JsonNode copied =
                json("backup", "copy", "--to", second.repository().toString(), "--to-password-file", passphrase);

        assertThat(copied.at("/changes/0/revision").asLong()).isEqualTo(5);
        assertThat(spans(second)).isEqualTo(spans(fixture));
        assertThat(json("repository", "info").path("recentFiles").asInt()).isEqualTo(2);
    }
}
