package dev.jangada.cli.volumes.data;

import static dev.jangada.cli.backup.BackupFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.repository.Repository;
import dev.jangada.repository.prune.PruneOptions;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Finds, compares and measures stored files, with no cluster. */
@Tag("gate")
@Tag("volume-restore")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // backUp() sets the fields
class FileHistoryTest {

    private static final String INVOICE = "invoices/Ac\u0327a\u0303o $x.pdf";

    private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    private final List<String> ids = new ArrayList<>();
    private BackupFixture fixture;

    /** The invoice changes in the third backup and is gone in the fourth. The PVC of the wiki is deleted after the first. */
    @BeforeAll
    void backUp(@TempDir Path folder) throws IOException {
        fixture = BackupFixture.onDirectory(folder, folder.resolve("no-kubeconfig"));
        fixture.init();
        for (int day = 0; day < 4; day++) {
            var files = new TreeMap<>(Map.of(
                    "app.conf",
                    "a\nport=" + (day / 3) + "\n",
                    "shared",
                    noise(9),
                    "var/cache/" + day,
                    noise(day),
                    "odd\033[2J",
                    ""));
            if (day < 3) {
                files.put(INVOICE, day < 2 ? "draft" : "final!");
            }
            var volumes = new TreeMap<String, Map<String, String>>(Map.of("shop/uploads", files));
            if (day == 0) {
                volumes.put("wiki/pages", Map.of("acao.md", noise(8), "shared", noise(9)));
            }
            // No disk has room for two weeks of this.
            ids.add("backup:" + new StoredVolumes(fixture).backUpFiles(timeOf(day), volumes, 1L << 50));
        }
    }

    private Instant timeOf(int day) {
        return now.minus(Duration.ofDays(4 - day));
    }

    /** Takes 30 kB and a little when it is compressed. */
    private static String noise(int seed) {
        byte[] bytes = new byte[30_000];
        new Random(seed).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Test
    void aSearchHasTheVersionsOfEachFileAndACommandThatWorks(@TempDir Path local) throws IOException {
        JsonNode files = json(fixture.must("volumes", "find", "a\u00e7\u00e3o", "-ojson"))
                .path("files");

        assertThat(files.findValuesAsText("path")).containsExactly(INVOICE, "acao.md");
        JsonNode versions = files.at("/0/versions");
        assertThat(versions.findValuesAsText("source")).containsExactly(ids.get(1), ids.get(2));
        assertThat(versions.findValuesAsText("firstSeen"))
                .containsExactly(timeOf(0).toString(), timeOf(2).toString());
        assertThat(versions.findValuesAsText("goneAt"))
                .containsExactly(timeOf(3).toString());
        assertThat(fixture.must("volumes", "find", "acao", "-n", "w*"))
                .contains("wiki/pages: acao.md")
                .doesNotContain("shop");
        assertThat(fixture.must("volumes", "find", "invoices/*.pdf", "uploads"))
                .contains("gone", "--from " + ids.get(2) + " '--path=" + INVOICE + "'");
        assertThat(json(fixture.must("volumes", "find", "cache", "-ojson")).at("/files/0/versions"))
                .as("a directory whose files change")
                .hasSize(1);
        String command = json(fixture.must("volumes", "find", "app.conf", "-ojson"))
                .at("/files/0/versions/0/restoreCommand")
                .asText();
        assertThat(fixture.suggestions()
                        .run(": " + command + " --to-dir=" + local)
                        .code())
                .isZero();
        assertThat(local.resolve("app.conf")).hasContent("a\nport=0\n");
        assertThat(fixture.must("volumes", "find", "odd")).doesNotContain("\033", "--path");
        assertThat(fixture.run("volumes", "find", "nothing").code()).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {INVOICE, "invoices/A\u00e7\u00e3o $x.pdf", "invoices/*.pdf"})
    void aPathThatABackupLacksLeadsToTheBackupThatHasIt(String path) {
        CliResult result = fixture.run("volumes", "cat", "uploads", path);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).containsIgnoringWhitespaces(INVOICE, "--from " + ids.get(2));
    }

    @Test
    void aComparisonHasTheFilesTheirSizesAndTheirLines() {
        CliResult result = fixture.run("volumes", "diff", "uploads", ids.get(2), "backup:latest", "--text");

        assertThat(result.code()).as(result.err()).isEqualTo(6);
        assertThat(result.out().lines())
                .containsSubsequence(
                        "~ app.conf  9 B → 9 B", "    -port=0", "    +port=1", "- invoices/", "- " + INVOICE + "  6 B");
        assertThat(json(fixture.run("volumes", "diff", "uploads", ids.get(0), ids.get(1), "-ojson")
                                .out())
                        .path("files"))
                .extracting(file ->
                        file.path("change").asText() + " " + file.path("path").asText())
                .containsExactly("removed var/cache/0", "added var/cache/1");
        assertThat(fixture.must("volumes", "diff", "uploads", ids.get(0), ids.get(1), "--path=invoices"))
                .contains("No differences");
        assertThat(fixture.run("volumes", "diff", "uploads", ids.get(0), ids.get(1), "--path=typo", "-ojson"))
                .extracting(CliResult::code, CliResult::out)
                .containsExactly(2, "");
        assertThat(fixture.must("diff", ids.get(0), ids.get(1))).contains("jangada volumes diff");
    }

    @Test
    void statusWarnsOfAFullDiskAndLeadsToWhatGrows() {
        assertThat(fixture.suggestions().follow(FindingType.REPOSITORY_FILLING))
                .contains("-n shop --overwrite", "jangada.dev/exclude-paths=var/cache");
        assertThat(json(fixture.must("volumes", "space", "-n", "shop", "-ojson"))
                        .at("/namespaces/0/volumes/0/growth/0/dailyBytes")
                        .asLong())
                .isBetween(30_000L, 33_000L);
    }

    @Test
    void aPruneFreesWhatWasPredicted(@TempDir Path folder) throws IOException {
        var own = new StoredVolumes(BackupFixture.onDirectory(folder, folder.resolve("no-kubeconfig")));
        own.fixture().init();
        var small = new TreeMap<>(Map.of("shared", noise(1), "own", noise(2)));
        IntStream.range(0, 1000).forEach(i -> small.put("small/" + i, "file " + i));
        var _ = own.backUpFiles(
                timeOf(0), Map.of("shop/a", small, "shop/b", Map.of("copy", noise(1), "own", noise(3))), 0);
        JsonNode shop = json(own.fixture().must("volumes", "space", "-ojson")).at("/namespaces/0");

        try (Repository repository = own.open()) {
            Repository volumes = repository.nested().orElseThrow();
            long before = volumes.packBytes();
            assertThat(shop.path("exclusiveBytes").asLong()).isCloseTo(before, Percentage.withPercentage(1));
            var _ = volumes.forget(List.of(new VolumeStore(repository)
                    .catalog(Optional.empty())
                    .previous(new VolumeName("shop", "a"))
                    .orElseThrow()
                    .id()));
            assertThat(volumes.prune(new PruneOptions(0, 0), _ -> true)).isPresent();
            assertThat(shop.at("/volumes/0/exclusiveBytes").asLong())
                    .isCloseTo(before - volumes.packBytes(), Percentage.withPercentage(1));
            assertThat(shop.at("/volumes/1/bytes").asLong())
                    .isCloseTo(volumes.packBytes(), Percentage.withPercentage(1));
        }
    }
}
