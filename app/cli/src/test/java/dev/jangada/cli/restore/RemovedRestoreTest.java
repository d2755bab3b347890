package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.SampleDumps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What old restores saved can be removed, but not what may be the last copy. A real plan; what came of it is made up. */
@Tag("gate")
@Tag("restore")
class RemovedRestoreTest {

    private static final String OLD = "20260101-000000-001";
    private static final String UNFINISHED = "20260201-000000-001";
    private static final String NEWEST = "20260301-000000-001";
    private static final String PLANNED = "20260401-000000-001";

    @TempDir
    private Path folder;

    private Path restores;

    @SuppressWarnings("NullAway.Init") // the method below fills the field in
    RemovedRestoreTest() {}

    private CliResult jangada(String... words) {
        return CliResult.withEnvironment(Map.of("XDG_STATE_HOME", folder.toString()), false, words);
    }

    @BeforeEach
    void plant() throws IOException {
        Path dumps = SampleDumps.unpack();
        Path plan = folder.resolve("plan.jsonl");
        jangada(
                "restore",
                "plan",
                "--from",
                "dump:" + dumps.resolve("before"),
                "--to",
                "dump:" + dumps.resolve("after"),
                "--save",
                plan.toString());
        restores = Files.createDirectories(folder.resolve("jangada/restores"));
        for (String id : List.of(OLD, UNFINISHED, NEWEST, PLANNED)) {
            Path restore = Files.createDirectory(restores.resolve(id));
            String day = id.replaceAll("^(....)(..)(..).*", "$1-$2-$3");
            Files.writeString(
                    restore.resolve("plan.jsonl"),
                    Files.readString(plan)
                            .replaceFirst("\"created\":\"[^\"]+\"", "\"created\":\"" + day + "T00:00:00Z\""));
            if (id.equals(PLANNED)) {
                continue;
            }
            Files.writeString(Files.createDirectory(restore.resolve("before")).resolve("secrets.json"), "{}");
            Files.writeString(
                    restore.resolve("journal.jsonl"),
                    "{\"began\":\"" + day + "T00:00:00Z\"}\n"
                            + (id.equals(UNFINISHED)
                                    ? ""
                                    : "{\"ended\":\"" + day + "T00:01:00Z\",\"counts\":{\"created\":3}}\n"));
        }
    }

    private List<String> left() throws IOException {
        try (Stream<Path> folders = Files.list(restores)) {
            return folders.filter(Files::isDirectory)
                    .map(each -> each.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void byAge() throws IOException {
        assertThat(jangada("restore", "remove", "--older-than", "1d").code())
                .as("nobody said yes")
                .isEqualTo(5);
        assertThat(left()).hasSize(4);
        CliResult ran = jangada("restore", "remove", "--older-than", "1d", "--yes");
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.out()).contains(OLD, PLANNED, "2 restores removed");
        assertThat(left()).containsExactly(UNFINISHED, NEWEST);
        assertThat(jangada("restore", "remove", "--older-than", "1d", "--yes").out())
                .contains("Nothing to remove");
    }

    @Test
    void whatMayBeLeftInTheClusterIsNamedWithExitCode3() throws IOException {
        Files.writeString(restores.resolve(UNFINISHED).resolve("shared.json"), """
                {"formatVersion":1,"namespace":"shop","name":"journal","server":"https://127.0.0.1:1","context":"gone","version":1}""");

        CliResult ran = jangada("restore", "remove", UNFINISHED, "--yes", "--force");

        assertThat(ran.code()).as(ran.err()).isEqualTo(3);
        assertThat(ran.err()).contains("shop/journal");
        assertThat(left()).doesNotContain(UNFINISHED);
    }

    @Test
    void byName() throws IOException {
        CliResult last = jangada("restore", "remove", NEWEST, "--yes");
        assertThat(last.code()).isEqualTo(5);
        assertThat(last.err()).contains("may have their last copy");
        assertThat(jangada("restore", "remove", UNFINISHED, "--yes").err()).contains("is unfinished");
        assertThat(jangada("restore", "remove", OLD, "--yes").code()).isZero();
        assertThat(jangada("restore", "remove", NEWEST, UNFINISHED, "--yes", "--force")
                        .code())
                .isZero();
        assertThat(left()).containsExactly(PLANNED);
        assertThat(jangada("restore", "remove").code()).isEqualTo(2);
        assertThat(jangada("restore", "remove", "--older-than", "3m").err()).contains("Invalid age");
    }
}
