package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A deleted namespace is restored on a terminal of 80 columns, and each command says only what the user needs. */
@Tag("release")
@Tag("restore")
@Standalone
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(300)
class ShortOutputTest {

    private static final int COLUMNS = 80;
    private static final List<String> LANGUAGES = List.of("en", "pt-BR");

    private ControlPlane cluster;
    private Path folder;

    @BeforeAll
    void backUpFiveObjects(@TempDir Path temporary) throws IOException {
        folder = temporary;
        cluster = ControlPlane.start();
        LabNamespace shop = LabNamespace.create(cluster.api(), "shop");
        shop.add(LabNamespace.workload("Deployment", "web", "replicas: 2"));
        shop.add(LabNamespace.yaml(
                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {ports: [{port: 80}]}}"));
        shop.add(LabNamespace.yaml("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"));
        shop.add(LabNamespace.yaml("{apiVersion: v1, kind: Secret, metadata: {name: db}}"));
        BackupFixture backups = BackupFixture.onDirectory(folder, cluster);
        backups.init();
        backups.must("backup", "create");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @Test
    @Order(1)
    void aDiffWithoutDifferencesHasTwoLines() {
        for (String language : LANGUAGES) {
            assertFits(run(language, "diff backup:latest live"), 2);
            assertFits(run(language, "diff backup:latest live -n shop"), 2);
        }
        assertThat(run("en", "diff backup:latest live -v").out()).contains("--scrub", "--all", "created by Kubernetes");
    }

    @Test
    @Order(2)
    void aDumpNamesTheOptionThatIncludesWhatItSkips() {
        String dump = "dump:" + folder.resolve("dump");
        assertThat(run("en", "dump " + folder.resolve("dump") + " --all-kinds").out())
                .contains("--system-namespaces")
                .doesNotContain("kubectl");
        assertFits(run("en", "diff " + dump + " live"), 2);
        assertFits(run("en", "diff " + dump + " live -n shop"), 2);
    }

    @Test
    @Order(3)
    void thePlanForFiveObjectsHasAtMostTwelveLines() {
        cluster.kubectl("delete", "namespace", "shop").orFail();
        for (String language : LANGUAGES) {
            CliResult plan = run(language, "restore plan --from backup:latest -n shop");
            assertFits(plan, 12);
            assertThat(plan.out().lines().filter(line -> line.startsWith("+ "))).hasSize(5);
            assertThat(plan.out()).contains("--keep-service-addresses", "--stopped");
        }
        assertThat(run("en", "restore plan --from backup:latest -n shop").out())
                .containsPattern("^Plan: backup:\\w+ \\((just now|\\d+ min ago)\\) → lab, the same cluster\n");
        assertThat(run("en", "restore plan --from backup:latest -n shop -v").out())
                .contains("--include-cluster-resources");
    }

    @Test
    @Order(4)
    void aReportStartsWithTheResultAndEndsWithOneCommand() {
        CliResult restored = run("en", "restore --from backup:latest -n shop --yes");
        assertThat(restored.out()).containsPattern("\n\nDone in [^:]+: 5 created, 0 changed, 0 deleted, 0 failed.\n");
        assertThat(restored.out() + restored.err()).containsOnlyOnce("jangada ").contains("jangada restore undo ");
    }

    @Test
    @Order(5)
    void listsFitTheTerminal() {
        run("en", "backup create");
        for (String language : LANGUAGES) {
            assertFits(run(language, "restore list"), 10);
            assertFits(run(language, "history configmap settings -n shop --from backup:latest"), 10);
            assertFits(run(language, "backup forget --keep-daily 7 --keep-weekly 5 --keep-monthly 3 --dry-run"), 10);
        }
    }

    @Test
    @Order(6)
    void aPlanSaysThatItsSourceWasTakenDuringTheDeletion() {
        cluster.kubectl(
                        "patch",
                        "configmap",
                        "settings",
                        "-n",
                        "shop",
                        "-p",
                        "{\"metadata\":{\"finalizers\":[\"example.com/hold\"]}}")
                .orFail();
        cluster.kubectl("delete", "namespace", "shop", "--wait=false").orFail();
        run("en", "backup create");
        assertThat(run("en", "restore plan --from backup:latest -n shop -o json")
                        .out())
                .contains("source-terminating");
    }

    private static void assertFits(CliResult ran, int maxLines) {
        assertThat(ran.out().lines())
                .hasSizeBetween(1, maxLines)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(COLUMNS));
    }

    private CliResult run(String language, String command) {
        CliResult ran = CliResult.withEnvironment(
                Map.of(
                        "COLUMNS", Integer.toString(COLUMNS),
                        "XDG_CACHE_HOME", folder.resolve("cache").toString(),
                        "XDG_STATE_HOME", folder.resolve("state").toString()),
                false,
                RestoreCli.with(
                        command.split(" "),
                        "--config",
                        folder.resolve("jangada.yaml").toString(),
                        "--lang",
                        language));
        assertThat(ran.code()).as("%s\n%s%s", command, ran.out(), ran.err()).isZero();
        return ran;
    }
}
