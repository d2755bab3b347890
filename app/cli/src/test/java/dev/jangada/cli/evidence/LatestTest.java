package dev.jangada.cli.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.terminal.TimeFormat;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which backup {@code latest} is, and what is said where that is doubtful. */
@Tag("gate")
@Tag("status")
class LatestTest {

    @TempDir
    Path folder;

    private RepositoryFixture planted;

    @BeforeEach
    void plant() throws Exception {
        planted = RepositoryFixture.in(folder, "");
    }

    @Test
    void aDocumentThatCannotBeReadMayBeNewerUnlessTheRecordHasIt() throws IOException {
        String older = planted.backup("2026-10-01T03:00:00Z", true, Optional.empty());
        String newer = planted.backup("2026-10-02T03:00:00Z", true, Optional.empty());
        assertThat(planted.run("backup", "show").err())
                .contains("backup:" + newer.substring(0, 8))
                .hasLineCount(1);

        Path document = planted.repository().resolve("snapshots").resolve(newer);
        byte[] whole = Files.readAllBytes(document);
        assertThat(document.toFile().setWritable(true)).isTrue();
        Files.write(document, Arrays.copyOf(whole, whole.length / 2));
        assertThat(planted.run("backup", "show").err())
                .contains("backup:" + newer.substring(0, 8))
                .hasLineCount(1);

        try (Repository repository = planted.open()) {
            repository.record().remove(List.of(Id.parse(newer)), () -> {});
        }
        assertThat(planted.run("backup", "show").err())
                .contains("1 snapshot in ", "There may be a newer backup", "backup:" + older.substring(0, 8));
        assertThat(planted.run("backup", "verify", "--no-evidence").err()).contains("There may be a newer backup");
        // Who names one is not told of others.
        assertThat(planted.run("backup", "show", older).err()).doesNotContain("newer backup");
    }

    @Test
    void aPartIsNeverTheLatestBackupOfTheCluster() {
        String whole = planted.backup("2026-10-01T03:00:00Z", true, Optional.empty());
        String part = part("2026-10-02T03:00:00Z");
        String newest = part("2026-10-03T03:00:00Z");
        assertThat(planted.run("backup", "show").err())
                .contains("backup:" + whole.substring(0, 8))
                .doesNotContain(newest.substring(0, 8));
        assertThat(planted.run("backup", "show", part).err()).doesNotContain("newer");
        assertThat(planted.run("backup", "list").out())
                .contains("SCOPE")
                .containsPattern("(?m)^" + newest.substring(0, 8) + ".* selected objects ");
        assertThat(planted.run("backup", "list", "-o", "json").out())
                .contains("\"holds\" : \"all\"", "\"holds\" : \"part\"");
        assertThat(planted.run("backup", "forget", "--keep-last", "1", "--yes").out())
                .contains("remove  " + part.substring(0, 8))
                .containsPattern("keep +" + newest.substring(0, 8) + ".*  selected objects");
        assertThat(planted.run("backup", "list").out()).contains(whole.substring(0, 8), newest.substring(0, 8));
    }

    @Test
    void whereThereAreOnlyPartsTheNewestIsTakenAndThatIsSaid() {
        String part = part("2026-10-02T03:00:00Z");
        assertThat(planted.run("backup", "show").err())
                .contains("Using " + part.substring(0, 8) + " as \"latest\", because no backup of");
        assertThat(planted.run("backup", "forget", part.substring(0, 8), "--yes")
                        .code())
                .isEqualTo(5);
    }

    @Test
    void aBackupOfAClockThatWasAheadIsPassedOverAndThatIsSaid() {
        String good = planted.backup("2026-10-01T03:00:00Z", true, Optional.empty());
        String ahead = planted.backup("2099-10-02T03:00:00Z", true, Optional.empty());
        assertThat(planted.run("backup", "show").err())
                .contains(ahead.substring(0, 8) + " is dated " + TimeFormat.text(Instant.parse("2099-10-02T03:00:00Z")))
                .contains("backup:" + good.substring(0, 8));
        assertThat(planted.run("backup", "forget", "--keep-last", "1", "--dry-run")
                        .out())
                .containsPattern("keep +" + ahead.substring(0, 8) + ".*date in the future")
                .containsPattern("keep +" + good.substring(0, 8) + ".*last");
    }

    private String part(String time) {
        return planted.backup("production", time, true, Optional.empty(), List.of("jangada-part=0123456789abcdef"));
    }

    @Test
    void aCopyThatLeavesOutWhatCannotBeReadIsNotWhole() throws IOException {
        String lost = planted.backup("2026-10-01T03:00:00Z", true, Optional.empty());
        Path document = planted.repository().resolve("snapshots").resolve(lost);
        assertThat(document.toFile().setWritable(true)).isTrue();
        Files.write(document, new byte[] {1, 2, 3});
        Path second = Files.createDirectory(folder.resolve("second"));
        RepositoryFixture other = RepositoryFixture.in(second, "");
        CliResult copy = planted.run(
                "backup",
                "copy",
                "--to",
                other.repository().toString(),
                "--to-password-file",
                second.resolve("passphrase").toString());
        assertThat(copy.code()).as(copy.err()).isEqualTo(3);
        assertThat(copy.err()).contains(lost.substring(0, 8));
    }
}
