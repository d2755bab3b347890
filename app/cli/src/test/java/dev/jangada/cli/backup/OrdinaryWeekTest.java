package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What people do between the setup and a disaster: name backups, delete namespaces, and pause the schedule. */
@Tag("release")
@Tag("status")
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the field
class OrdinaryWeekTest {
    private static final String SHOP = "/api/v1/namespaces/shop";

    @TempDir
    Path folder;

    @AutoClose
    private final ControlPlane cluster = ControlPlane.start();

    private BackupFixture user;

    @BeforeEach
    void start() throws IOException {
        user = BackupFixture.onDirectory(folder, cluster);
        configure("retention: {keepLast: 1}");
        user.init();
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), line + "\n", StandardOpenOption.APPEND);
    }

    private String must(String line) {
        return user.must(line.split(" ", -1));
    }

    private String status() {
        return must("status --timeout 2m");
    }

    private List<String> ids(String options) {
        return BackupFixture.json(must("backup list -o json" + options))
                .path("backups")
                .valueStream()
                .map(backup -> backup.path("original").asText().substring(0, 8))
                .toList();
    }

    @Test
    void aTaggedBackupOutlastsTheRulesAndIsFoundByItsTag() throws IOException {
        configure("copies: [{name: disk, url: \"" + folder.resolve("second") + "\"}]");
        must("repository init -r disk");
        cluster.api().post("/api/v1/namespaces/default/configmaps", TestObjects.object("ConfigMap", "settings"));
        assertThat(must("backup create --tag before-upgrade")).contains("Retention keeps this backup at least until");
        String tagged = ids("").getFirst();
        cluster.api().delete("/api/v1/namespaces/default/configmaps/settings");
        must("backup create --tag hourly --keep-for 0");
        must("schedule run");

        for (String place : List.of("", " -r disk")) {
            assertThat(ids(place)).hasSize(2).contains(tagged);
            assertThat(must("get cm -n default --from backup:before-upgrade" + place))
                    .contains("settings");
        }
        assertThat(must("backup list --tag before-upgrade"))
                .contains("before-upgrade (pinned until")
                .hasLineCount(2);
        assertThat(must("backup forget --dry-run"))
                .containsPattern("keep +" + tagged + ".*before-upgrade +pinned until");

        assertThat(must("backup pin before-upgrade")).contains(tagged, "until you unpin it");
        assertThat(user.run("backup", "forget", tagged, "--yes").code()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(must("backup evidence")).contains("pin");
        must("backup unpin before-upgrade");
        must("backup copy");
        must("backup forget --yes");
        must("backup forget --yes -r disk");
        assertThat(ids("")).doesNotContain(tagged);
        assertThat(ids(" -r disk")).doesNotContain(tagged);
    }

    @Test
    void aRepeatedTagMeansTheNewestBackupExceptForARemoval() {
        must("backup create --tag daily");
        must("backup create --tag daily");
        List<String> both = ids("");
        must("backup create --tag " + both.getFirst().substring(0, 6));

        CliResult shown = user.run("backup", "show", "daily");
        assertThat(shown.out()).contains(both.getLast());
        assertThat(shown.err()).contains("2 backups have the tag daily");
        assertThat(user.run("backup", "forget", "daily", "--yes").code()).isEqualTo(ExitCode.USAGE.code());
        assertThat(user.run("backup", "show", both.getFirst().substring(0, 6)).err())
                .contains("also the beginning of the ID");
        assertThat(must("backup show tag=" + both.getFirst().substring(0, 6))).contains(ids("").getLast());
        // Scripts remove the backups that they have tagged.
        must("backup forget --yes " + both.getFirst());
    }

    @Test
    void aDeletedNamespaceStaysVisibleUntilItIsRestored() {
        createShop(1);
        must("backup create");
        String before = ids("").getFirst();
        deleteShop();
        must("schedule run");
        must("schedule run");

        assertThat(ids("")).hasSize(2).contains(before);
        String restore = "jangada restore --from backup:" + before + " -n shop";
        assertThat(status()).contains("Namespace shop was deleted", restore).doesNotContain("but ");
        try (RunningPages pages = user.serve()) {
            pages.await("/", "Namespace shop was deleted");
            pages.await("/restore", "Deleted recently", "Namespace shop was deleted");
            pages.await("/namespaces", "shop deleted Restore it", "default backed up");
        }

        must(restore.substring("jangada ".length()) + " --yes");
        assertThat(status()).doesNotContain("Namespace shop");
        must("schedule run");
        assertThat(ids("")).doesNotContain(before);
        assertThat(status()).doesNotContain("shop");
    }

    @Test
    void anEmptyNamespaceOfTheSameNameEndsNoHold() {
        createShop(1);
        must("backup create");
        String before = ids("").getFirst();
        deleteShop();
        createShop(0);
        must("schedule run");
        must("schedule run");

        assertThat(ids("")).contains(before);
        assertThat(status()).contains("Objects were deleted in namespace shop", "backup:" + before);
    }

    @Test
    void aPeriodInMonthsIsNotReadAsMinutes() {
        CliResult refused = user.run("backup", "create", "--tag", "audit", "--keep-for", "3m");
        assertThat(refused.code()).isEqualTo(ExitCode.USAGE.code());
        assertThat(refused.err()).contains("90d");

        must("backup create --tag audit --keep-for 90d");
        must("backup create");
        assertThat(user.run("backup", "forget", "audit", "--yes").code()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(must("backup forget --dry-run")).containsPattern("pinned until [\\d-]+ [\\d:]+ UTC");
    }

    @Test
    void manyDeletedObjectsStayVisibleUntilTheyAreDismissed() {
        createShop(12);
        must("backup create");
        cluster.api().delete(SHOP + "/secrets/secret-0");
        must("schedule run");
        assertThat(status()).as("everyday work").doesNotContain("shop");

        cluster.api().delete(SHOP + "/secrets");
        must("schedule run");
        must("schedule run");
        assertThat(status()).contains("Objects were deleted in namespace shop", "--accept namespace:shop");

        must("backup create --accept namespace:shop");
        assertThat(status()).doesNotContain("shop");
    }

    @Test
    void theDeletionOfAnExcludedNamespaceHoldsNothing() throws IOException {
        configure("incidents: {excludeNamespaces: [sh*]}");
        createShop(1);
        must("backup create");
        deleteShop();
        must("schedule run");

        assertThat(ids("")).hasSize(1);
    }

    @Test
    void aPausedScheduleMakesNoBackupOnAnyMachine() throws IOException {
        must("schedule run");
        List<String> before = ids("");
        assertThat(user.run("schedule", "pause", "--for", "8d").code()).isEqualTo(ExitCode.USAGE.code());
        assertThat(must("schedule pause --for 2d")).contains("paused until");
        assertThat(must("schedule status")).contains("paused until");

        Files.move(folder.resolve("state"), folder.resolve("state of another machine"));
        assertThat(must("schedule run")).contains("paused until");
        assertThat(ids("")).isEqualTo(before);
        assertThat(status())
                .contains("Scheduled backups are paused until", "jangada schedule resume")
                .doesNotContain("objects are missing");

        must("schedule resume");
        must("schedule run");
        assertThat(ids("")).isNotEqualTo(before);
        assertThat(status()).doesNotContain("paused");
    }

    @Test
    void aPauseWorksWhileTheRepositoryIsAway() throws IOException {
        Files.move(folder.resolve("repository"), folder.resolve("in repair"));

        CliResult paused = user.run("schedule", "pause");

        assertThat(paused.code()).as(paused.err()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(paused.err()).contains("only for this user on this machine");
        assertThat(must("schedule run")).contains("paused until");
    }

    @Test
    void theWebUiTagsAndPins() {
        try (RunningPages pages = user.serve("--allow-changes")) {
            var _ = pages.submit("/backups/create", "/backups/create", "tag=before-upgrade");
            pages.await("/backups/create?started=1", "retention keeps it at least until");
            pages.await("/backups", "before-upgrade pinned until");
            pages.await("/restore", "before-upgrade");
            String page = "/backups/" + ids("").getFirst();

            var _ = pages.submit(page, page + "/pin", "");
            assertThat(must("backup list")).contains("before-upgrade (pinned)");
            var _ = pages.submit(page, page + "/unpin", "");
            assertThat(must("backup list")).doesNotContain("pinned");
        }
    }

    private void createShop(int secrets) {
        cluster.api().post("/api/v1/namespaces", TestObjects.object("Namespace", "shop"));
        for (int i = 0; i < secrets; i++) {
            cluster.api().post(SHOP + "/secrets", TestObjects.object("Secret", "secret-" + i));
        }
    }

    private void deleteShop() {
        cluster.api().delete(SHOP);
        Wait.until(
                Duration.ofMinutes(2),
                () -> !cluster.api().answers(SHOP),
                () -> new IllegalStateException("shop still exists"));
    }
}
