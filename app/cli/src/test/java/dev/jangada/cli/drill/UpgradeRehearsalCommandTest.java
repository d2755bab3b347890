package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.common.GlobalOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Input;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.drill.UpgradeTarget;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code backup drill --kubernetes}, and the offer of {@code cluster upgrade}. */
@Tag("release")
@Tag("drills")
@Standalone
final class UpgradeRehearsalCommandTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource({"--kubernetes=latest, \"latest\"", "--next-etcd-binary=etcd, --kubernetes"})
    void refusesWrongOptionsBeforeTheDrill(String option, String named) throws IOException {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), "{}");

        CliResult result = CliResult.jangada("backup", "drill", "--local", option, "--config=" + settings);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(named);
    }

    @Test
    @Tag("nightly")
    @Timeout(1200)
    void blockersStopTheUpgradeAndSayNothingAboutTheBackup() throws IOException {
        try (ControlPlane cluster = ControlPlane.start(
                        options -> options.kubernetesMinor(24).withoutControllerManager());
                var node = new FakeControlPlaneNode(
                        cluster, "--enable-admission-plugins=NodeRestriction,PodSecurityPolicy")) {
            DrillFixture fixture = DrillFixture.create(folder, cluster, node, "");
            Path settings = folder.resolve("jangada.yaml");
            Files.writeString(
                    settings,
                    Files.readString(settings)
                            .replace(
                                    Parts.path("kube-apiserver").toString(),
                                    Parts.path("kube-apiserver-1.24").toString()));
            fixture.expect(0, "backup", "create");
            assertThat(fixture.expect(2, "backup", "drill", "--kubernetes=1.26").err())
                    .contains("1.25")
                    .doesNotContain("1.26.1");
            assertThat(fixture.expect(2, "backup", "drill", "--kubernetes=1.25").err())
                    .contains("--next-api-server-binary");
            assertThat(fixture.expect(2, "backup", "drill", "--kubernetes=1.23.1")
                            .out())
                    .as("no drill has run")
                    .isEmpty();
            Path next = Parts.path("kube-apiserver-1.25");

            JsonNode report;
            try (ChildJvm drill = fixture.start(
                    Map.of(),
                    "backup",
                    "drill",
                    "--kubernetes=v1.25",
                    "--next-api-server-binary=" + next,
                    "--keep=1h",
                    "--output=json")) {
                drill.await(
                        () -> drill.err().contains(".kubeconfig\n")
                                && drill.out().endsWith("\n}\n"),
                        TIMEOUT);
                String kubeconfig =
                        drill.err().split("export KUBECONFIG=", 2)[1].strip();
                assertThat(cluster.kubectl("--kubeconfig", kubeconfig, "get", "--raw=/version")
                                .orFail())
                        .as("the copy that is kept runs the next version")
                        .contains("v1.25.3");
                drill.signal("TERM");
                assertThat(drill.awaitEnd(TIMEOUT).exit()).as(drill.err()).isEqualTo(5);
                report = BackupFixture.json(drill.out());
            }

            assertThat(report.path("verdict").asText()).isEqualTo("passed");
            assertThat(report.at("/upgrade/verdict").asText()).isEqualTo("failed");
            assertThat(report.at("/upgrade/differences/0/subject").asText())
                    .isEqualTo("--enable-admission-plugins=PodSecurityPolicy");
            assertThat(report.at("/upgrade/notChecked").findValuesAsText("code"))
                    .containsExactly("no-next-etcd", "other-components");
            assertThat(fixture.json("backup", "evidence", "--drill=latest")
                            .path("verdict")
                            .asText())
                    .isEqualTo("passed");
            assertThat(fixture.json("status").path("findings").findValuesAsText("code"))
                    .noneMatch(code -> code.contains("drill"));

            var target = new UpgradeTarget("1.25.3", Optional.of(next), Optional.empty());
            assertThat(offer(node, target, "n\n"))
                    .doesNotContain("PodSecurityPolicy")
                    .contains("1.25.3");
            assertThat(offer(node, target, "y\n", "--yes")).isEmpty();
            assertThatThrownBy(() -> offer(node, target, "y\n"))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("upgrade-refused"));
            // The node has no container runtime, so the rehearsal cannot run, which must not stop the upgrade.
            assertThat(offer(node, new UpgradeTarget("1.25.3", Optional.empty(), Optional.empty()), "y\n"))
                    .contains("/v1.25.3/");
        }
    }

    /** Returns everything that was printed. */
    private String offer(FakeControlPlaneNode node, UpgradeTarget target, String typed, String... options) {
        var text = new StringWriter();
        var terminal = new Terminal(
                new Input(new StringReader(typed), true),
                new PrintWriter(text, true),
                new PrintWriter(text, true),
                true,
                true,
                Map.of("HOME", node.home().toString()),
                Locale.ENGLISH);
        var jangada = new Jangada(terminal, CommandLine.populateCommand(new GlobalOptions(terminal), options));
        Cluster cluster = jangada.globals().clusterOf(folder.resolve("jangada.yaml"));
        Backup backup;
        try (Repository repository = cluster.repository().open()) {
            backup = new Backups(repository).list(Optional.empty()).getFirst();
        }
        RehearsalOffer.make(jangada, cluster, backup, target);
        return text.toString();
    }
}
