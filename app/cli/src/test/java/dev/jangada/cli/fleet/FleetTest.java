package dev.jangada.cli.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.operations.fleet.Fleet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands on a fleet whose clusters exist only as settings and status documents. */
@Tag("gate")
@Tag("status")
class FleetTest {
    private final TestFleet fleet;

    FleetTest(@TempDir Path folder) {
        fleet = new TestFleet(folder);
    }

    @Test
    void aCommandWorksOnExactlyOneCluster() throws IOException {
        fleet.addHealthy("a");
        fleet.addHealthy("b");
        Map<String, String> ofAnother = Map.of(
                "JANGADA_REPOSITORY",
                fleet.repository("b").toString(),
                "JANGADA_PASSWORD",
                "wrong",
                "KUBECONFIG",
                "/nowhere");

        assertThat(fleet.jangada(ofAnother, "repository", "info", "--cluster", "a")
                        .out())
                .contains(fleet.repository("a").toString());
        assertThat(fleet.jangada("--cluster=b", "repository", "info").out())
                .contains(fleet.repository("b").toString());
        assertRefused(fleet.jangada(ofAnother, "get", "pods", "--cluster", "a"), "cluster.kubeconfig");
        assertRefused(fleet.jangada("backup", "list"), "--cluster with one of: a, b");
        assertRefused(fleet.jangada("backup", "list", "--cluster", "c"), "has no cluster c");
        assertRefused(fleet.jangada("backup", "list", "--cluster", "../fleet/a"), "not a valid cluster name");
        assertRefused(fleet.jangada("status", "--config", "x.yaml"), "--fleet or --config");
        assertRefused(fleet.jangada("status", "--repository", "/x"), "--cluster with one of");
        assertRefused(CliResult.jangada("repository", "info", "--cluster", "a"), "--cluster");
    }

    private static void assertRefused(CliResult result, String reason) {
        assertThat(result.err()).contains(reason);
        assertThat(result.code()).isEqualTo(2);
    }

    @Test
    void configInitAddsACluster() throws IOException {
        fleet.addHealthy("a");
        CliResult added = fleet.jangada("config", "init", "--cluster", "b");
        assertThat(added.code()).as(added.err()).isZero();
        assertThat(fleet.directory().resolve("b/jangada.yaml")).content().containsPattern("\n  name: \"?b");
    }

    @Test
    void aClusterThatHasLostItsSettingsStaysInTheOverview() throws IOException {
        fleet.addHealthy("a");
        assertThat(fleet.jangada("config", "init", "--cluster", "b").code()).isZero();
        Files.delete(fleet.directory().resolve("b/jangada.yaml"));

        assertThat(fleet.summaries()).hasSize(2).first().asString().startsWith("b: unknown");
    }

    @Test
    void theSuggestedBackupIsOneThatUpdatesTheOverview() throws IOException {
        fleet.addHealthy("a");

        assertThat(fleet.jangada("status", "--cluster", "a").out())
                .contains("jangada schedule run --cluster a --fleet " + fleet.directory())
                .doesNotContain("backup create");
    }

    private Path usualKubeconfig() throws IOException {
        return Files.writeString(
                Files.createDirectories(fleet.folder().resolve("home/.kube")).resolve("config"), """
                current-context: other
                contexts: [{name: other, context: {cluster: other}}]
                clusters: [{name: other, cluster: {server: "https://127.0.0.1:1"}}]
                """);
    }

    @Test
    void theCurrentContextIsNotFollowed() throws IOException {
        Path usual = usualKubeconfig();
        fleet.settings("usual", "/backups/usual", "cluster: {kubeconfig: ~/.kube/config}\n");
        fleet.settings("context", "/backups/context", "cluster: {context: production}\n");

        assertRefused(fleet.jangada("get", "pods", "--cluster", "usual"), "cluster.context");
        assertRefused(
                fleet.jangada(
                        "config",
                        "init",
                        "--cluster",
                        "new",
                        "--repository",
                        fleet.repository("new").toString()),
                "--context");
        assertThat(fleet.jangada("config", "init", "--cluster", "new").code()).isZero();
        assertThat(fleet.directory().resolve("new/jangada.yaml")).content().doesNotContainPattern("\n  context:");
        // Without a file, the client would read the KUBECONFIG of the process.
        assertThat(fleet.cluster("context")
                        .api()
                        .kubeAccess("live", Optional.empty())
                        .kubeconfig())
                .contains(usual);
    }

    @Test
    void aFleetKeepsItsIdentityWhenItsLinkIsSwitched() throws IOException {
        Files.createSymbolicLink(
                fleet.directory(), Files.createDirectory(fleet.folder().resolve("release-1")));
        String id = Fleet.in(fleet.directory()).id();
        Files.delete(fleet.directory());
        Files.createSymbolicLink(
                fleet.directory(), Files.createDirectory(fleet.folder().resolve("release-2")));
        assertThat(Fleet.in(fleet.directory().resolve(".")).id()).isEqualTo(id);
    }

    @Test
    void runsAreSpreadOverTheNightUnlessTheSettingsHaveATime() throws IOException {
        for (int i = 0; i < 20; i++) {
            fleet.settings("c" + i, "/backups/" + i, "");
        }
        fleet.settings("fixed", "/backups/fixed", "schedule:\n  calendar: \"12:34\"\n");
        fleet.settings("broken", "/backups/broken", "nonsense\n");

        CliResult printed = fleet.jangada("schedule", "install", "--cron", "--program", "/usr/bin/jangada");

        assertThat(printed.code()).isEqualTo(3);
        assertThat(printed.err()).contains("broken: ").containsOnlyOnce("cron does not catch up");
        List<String> lines = printed.out().lines().toList();
        assertThat(lines).hasSize(21);
        assertThat(lines.getLast())
                .startsWith("34 12 * * * /usr/bin/jangada --fleet " + fleet.directory() + " --cluster fixed ");
        assertThat(lines.subList(0, 20).stream()
                        .map(line -> line.substring(0, line.indexOf('*')))
                        .distinct())
                .hasSizeGreaterThan(17)
                .allMatch(time -> time.matches("\\d+ (22|23|0|3|4|5) "));
        assertThat(fleet.jangada("schedule", "install", "--cron", "--program", "/usr/bin/jangada", "--cluster", "c0")
                        .out())
                .isEqualTo(lines.getFirst() + "\n");
    }
}
