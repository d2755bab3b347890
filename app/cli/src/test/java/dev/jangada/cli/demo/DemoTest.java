package dev.jangada.cli.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("manual")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DemoTest {

    private static final Pattern COMMAND = Pattern.compile("^\\$ jangada (.*)$", Pattern.MULTILINE);

    /** The files of the sample, as a command names them in their directory. */
    private static final Pattern FILE = Pattern.compile("(?<=etcd:)(?=today\\.db)");

    @TempDir
    static Path caches;

    private Path folder = Path.of("");
    private CliResult tour = new CliResult(0, "", "");

    @BeforeAll
    void takeTheTour() {
        folder = caches.resolve("jangada/demo");
        tour = demo();
    }

    private static CliResult demo(String... more) {
        return CliResult.withEnvironment(environment(), false, with("demo", more));
    }

    private static Map<String, String> environment() {
        return Map.of(
                "XDG_CACHE_HOME",
                caches.toString(),
                "XDG_STATE_HOME",
                caches.resolve("state").toString(),
                // The user's own, which the tour leaves alone.
                "JANGADA_REPOSITORY",
                caches.resolve("none").toString());
    }

    private static String[] with(String first, String... more) {
        return Stream.concat(Stream.of(first), Stream.of(more)).toArray(String[]::new);
    }

    private static List<String> commands(CliResult ran) {
        return COMMAND.matcher(ran.out().replace(" \\\n  ", " "))
                .results()
                .map((MatchResult command) -> command.group(1))
                .toList();
    }

    @Test
    void theTourShowsWhatHappenedWhoDidItAndHowToRestoreIt() {
        assertThat(tour.err()).isEmpty();
        assertThat(tour.code()).isZero();
        assertThat(commands(tour)).hasSize(4);
        assertThat(tour.out())
                .contains("- ConfigMap shop/settings")
                .contains("data.password: (4 bytes) → (8 bytes)")
                .contains("tidy-up.sh")
                .contains("Planned result: 2 created, 3 changed, 0 deleted, 4 already the same.")
                .containsPattern("Backup [0-9a-f]{8} is intact: \\d+ objects and the etcd snapshot")
                .doesNotContain("changeme");
        assertThat(tour.out().lines()).hasSizeBetween(50, 75);
        assertFitsTheScreen(tour);
    }

    private static void assertFitsTheScreen(CliResult ran) {
        assertThat(ran.out().lines()).filteredOn(line -> line.length() > 100).isEmpty();
    }

    @Test
    void itsCommandsCanBeTypedInItsDirectory() {
        assertThat(tour.out()).contains("\n  cd " + folder + "\n");
        for (String command : commands(tour)) {
            // The tests have a directory of their own, so the files get their complete paths.
            String typed = FILE.matcher(command).replaceAll(folder + "/") + " --config " + folder + "/jangada.yaml";
            CliResult ran = CliResult.jangada(typed.split(" "));
            assertThat(ran.code()).as("%s\n%s", typed, ran.err()).isIn(0, 6);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "etcd|etcd:today.db@|cronjob.batch/nightly-report",
                "backup|repository check --read-data|currency: BRL",
                "moment|restore plan --from backup:@|+ ConfigMap shop/coupons",
                "recover|etcd restore snap.db --all-members members|have the same HashKV"
            })
    void theOtherChaptersWorkToo(String chapter, String command, String output) {
        CliResult ran = demo(chapter);
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(commands(ran)).anyMatch(each -> each.contains(command));
        assertThat(ran.out()).contains(output).doesNotContain("bytes))");
        assertFitsTheScreen(ran);
    }

    @Test
    void theRecordedNodesHaveOneCause() {
        assertThat(demo("recover").out())
                .containsPattern("\nCause: \\d+ certificates have expired on node1, node2, node3")
                .containsOnlyOnce("\nRepair: ");
    }

    /** Also that a second run replaces what the first one has created. */
    @Test
    void inPortuguese() {
        assertThat(demo("recover").code()).isZero();
        CliResult again = demo("recover", "--lang", "pt-BR");
        assertThat(again.code()).as(again.err()).isZero();
        assertThat(again.out()).contains("Todos os objetos estão lá?").doesNotContain("Source ");
        assertFitsTheScreen(again);
    }

    @Test
    void onATerminalItWaitsForTheEnterKeyBetweenCommands() {
        CliResult ran = CliResult.typing(environment(), "\n\n\n", "demo", "backup");
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.err().split("Press Enter", -1)).hasSize(4);
    }

    @Test
    void theFilesAreTheUsersAlone() throws IOException {
        assertThat(Files.getPosixFilePermissions(folder.resolve("repository-password")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(Files.getPosixFilePermissions(folder)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }
}
