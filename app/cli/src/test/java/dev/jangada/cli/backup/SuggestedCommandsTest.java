package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.hosts.inventory.ansible.ShellWords;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Brings about what {@code status} can find without hosts, runs the command that it suggests, and checks that this helps. */
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the field
class SuggestedCommandsTest {
    /** In quotes, or at the end after a colon. */
    private static final Pattern COMMAND = Pattern.compile("\"(jangada [^\"]+)\"|: (jangada .+)$");

    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    @AutoClose
    private static final ControlPlane CLUSTER = ControlPlane.start();

    @TempDir
    Path folder;

    private BackupFixture user;

    @BeforeEach
    void start() throws IOException {
        user = BackupFixture.onDirectory(folder, CLUSTER);
        user.init();
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), line + "\n", StandardOpenOption.APPEND);
    }

    private String backUp() {
        String id = user.create().path("id").asText();
        user.must("backup", "verify");
        return id;
    }

    private JsonNode status() {
        return BackupFixture.json(
                user.run("status", "--timeout", "2m", "-o", "json").out());
    }

    private Optional<String> finding(FindingType type) {
        return status().path("findings")
                .valueStream()
                .filter(finding -> finding.path("code").asText().equals(type.code()))
                .map(finding -> finding.path("sentence").asText())
                .findFirst();
    }

    /** Runs the last command in a text as it is printed, and returns its output. */
    private String follow(String text) {
        MatchResult found =
                COMMAND.matcher(text).results().reduce((_, later) -> later).orElseThrow(() -> new AssertionError(text));
        var words = new ArrayList<>(ShellWords.of(Objects.requireNonNullElse(found.group(1), found.group(2))));
        words.set(0, "--yes");
        CliResult ran = CliResult.withEnvironment(
                Map.of(
                        "HOME",
                        folder.toString(),
                        "XDG_STATE_HOME",
                        folder + "/state",
                        "XDG_CACHE_HOME",
                        folder + "/cache"),
                false,
                words.toArray(String[]::new));
        assertThat(ran.code()).as("%s: %s", text, ran).isNotEqualTo(ExitCode.USAGE.code());
        return ran.out() + ran.err();
    }

    private String follow(FindingType type) {
        return follow(
                finding(type).orElseThrow(() -> new AssertionError(type + " is not in " + status().path("findings"))));
    }

    private void isSolved(FindingType type) {
        String output = follow(type);
        assertThat(finding(type)).as(output).isEmpty();
    }

    private String followRow(Layer layer) {
        return follow(status().at("/protection/" + layer.code() + "/next").asText());
    }

    @Test
    void missingOldAndMisdatedBackups() throws IOException {
        isSolved(FindingType.NO_BACKUP);
        isSolved(FindingType.NEVER_VERIFIED);
        String first = BackupFixture.json(user.must("backup", "list", "-o", "json"))
                .at("/backups/0/id")
                .asText();
        var _ = user.makeOlder(first, Duration.ofDays(5));
        isSolved(FindingType.BACKUP_TOO_OLD);
        isSolved(FindingType.VERIFIED_TOO_OLD);
        var _ = user.makeOlder(backUp(), Duration.ofDays(-30));
        var _ = backUp();
        isSolved(FindingType.BACKUPS_MISDATED);
    }

    @Test
    void damageAndCopies() throws IOException {
        configure("copies: [{name: disk, url: \"" + folder.resolve("second") + "\"}]");
        String id = backUp();
        assertThat(follow(FindingType.NOTHING_COPIED)).contains("repository init");
        assertThat(followRow(Layer.SECOND_COPY)).contains("repository init");
        user.must("repository", "init", "-r", "disk");
        var _ = followRow(Layer.SECOND_COPY);
        assertThat(finding(FindingType.COPY_NOT_UPDATED)).isEmpty();

        user.damageManifest(id);
        assertThat(follow(FindingType.BACKUP_UNREADABLE)).contains("is damaged");
        assertThat(follow(FindingType.VERIFICATION_FAILED)).contains(id.substring(0, 8));
        isSolved(FindingType.HEAL_FROM_COPY);

        Path snapshot = folder.resolve("repository/snapshots/" + id);
        Files.delete(snapshot);
        assertThat(finding(FindingType.SNAPSHOTS_VANISHED).orElseThrow()).contains("jangada repository repair");
        isSolved(FindingType.HEAL_FROM_COPY);

        String second = backUp();
        Files.delete(folder.resolve("repository/snapshots/" + second));
        Files.writeString(folder.resolve("repository/snapshots/" + second), "damaged");
        Files.move(folder.resolve("cache"), folder.resolve("old cache"));
        assertThat(follow(FindingType.SNAPSHOTS_DAMAGED)).contains(second.substring(0, 8));
    }

    @Test
    void deletions() {
        CLUSTER.api().post("/api/v1/namespaces", TestObjects.object("Namespace", "shop"));
        IntStream.range(0, 10).forEach(i -> CLUSTER.api().post(SECRETS, TestObjects.object("Secret", "secret-" + i)));
        var _ = backUp();

        deleteShop();
        isSolved(FindingType.NAMESPACES_GONE);
        CLUSTER.api().delete(SECRETS);
        assertThat(follow(FindingType.OBJECTS_GONE)).contains("- Secret default/secret-9");

        deleteShop();
        var _ = backUp();
        isSolved(FindingType.NAMESPACES_DELETED_EARLIER);
        isSolved(FindingType.OBJECTS_DELETED_EARLIER);
    }

    private static void deleteShop() {
        String path = "/api/v1/namespaces/shop";
        CLUSTER.api().delete(path);
        Wait.until(
                Duration.ofMinutes(2),
                () -> !CLUSTER.api().answers(path),
                () -> new IllegalStateException("shop still exists"));
    }

    @Test
    void anotherCluster() throws IOException {
        var _ = backUp();
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            user = BackupFixture.onDirectory(folder, other);
            isSolved(FindingType.CLUSTER_NOT_IN_BACKUPS);
        }
        user = BackupFixture.onDirectory(folder, CLUSTER);
        var _ = user.run("backup", "create");
        isSolved(FindingType.CLUSTER_CHANGED);
    }

    @Test
    void schedule() throws IOException {
        configure("schedule: {expectRecorder: true}");
        var _ = user.run("schedule", "run");
        isSolved(FindingType.RECORDER_MISSING);
        user.must("schedule", "pause");
        isSolved(FindingType.SCHEDULE_PAUSED);
    }

    @Test
    void drills() throws IOException {
        Path settings = folder.resolve("jangada.yaml");
        String before = Files.readString(settings);
        String drill = "drill: {every: 7d, local: true, etcdBinary: \"%s\", apiServerBinary: \"%s\"%s}\n";
        Files.writeString(settings, before + drill.formatted("/bin/false", Parts.path("kube-apiserver"), ""));
        var _ = backUp();
        var _ = follow(FindingType.NO_DRILL);
        assertThat(follow(FindingType.DRILL_NOT_RUN)).contains("/bin/false");
        assertThat(followRow(Layer.DRILL)).contains("/bin/false");

        Files.writeString(
                settings,
                before + drill.formatted(Parts.path("etcd"), Parts.path("kube-apiserver"), ", check: [/bin/false]"));
        try (RunningPages pages = user.serve("--allow-changes")) {
            var _ = pages.submit("/drills", "/drills", "");
            Wait.until(
                    Duration.ofMinutes(5),
                    () -> !pages.read("/drills").contains("A drill is running"),
                    () -> new IllegalStateException(pages.read("/drills")));
            pages.await("/", "the last one that was tested failed its drill");
            for (String page : List.of("/backups", "/restore", "/compare")) {
                pages.await(page, "failed its drill");
            }
        }
        assertThat(follow(FindingType.DRILL_FAILED)).contains("/bin/false");
        assertThat(status().path("findings").toString()).doesNotContain("repository repair");
    }
}
