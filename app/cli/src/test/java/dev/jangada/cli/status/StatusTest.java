package dev.jangada.cli.status;

import static dev.jangada.cli.CliResult.jangada;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The page as a user sees it, of real servers. */
@Tag("release")
@Tag("status")
@Lab
class StatusTest {

    @TempDir
    Path folder;

    @Test
    void withoutANameItIsThatOfTheContextAndWithoutARepositoryThatIsSaid(@SourceCluster ControlPlane cluster)
            throws Exception {
        String context = cluster.kubectl("config", "current-context").orFail().strip();
        CliResult page = jangada(cluster.kubeconfig(), "status");
        assertThat(page.code()).as(page.out() + page.err()).isIn(0, 3);
        assertThat(page.err()).contains("Using the kubeconfig context " + context + " as the cluster name");
        assertThat(page.out())
                .contains("cluster")
                .contains(context)
                .contains("* Backups were not checked, because no repository is set. ");
        CliResult json = jangada(cluster.kubeconfig(), "status", "-o", "json", "--quiet");
        assertThat(json.err()).isEmpty();
        JsonNode seen = Json.mapper().readTree(json.out());
        assertThat(seen.path("cluster").asText()).isEqualTo(context);
        assertThat(seen.path("findings").findValuesAsText("code")).contains("no-repository");
        assertThat(jangada(cluster.kubeconfig(), "status", "--cluster", "other").err())
                .isEmpty();
    }

    @Test
    void whoseServerDoesNotAnswerIsNamedByTheContextToo() throws Exception {
        Path nobody = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: c
                clusters: [{name: c, cluster: {server: "http://127.0.0.1:1"}}]
                contexts: [{name: c, context: {cluster: c}}]
                """);
        CliResult page = jangada(nobody, "status");
        assertThat(page.code()).isEqualTo(1);
        assertThat(page.err()).startsWith("Using the kubeconfig context c ");
        assertThat(page.out()).contains("down", "* The API server does not respond. ", "127.0.0.1:1 refuses");
    }

    @Test
    void hostsAreCheckedWithoutAKubeconfigOrAName() throws Exception {
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), """
                cluster: {kubeconfig: nowhere}
                hosts: [{name: node1, address: 127.0.0.1, port: 1, roles: [control-plane]}]
                """);

        CliResult page = CliResult.withEnvironment(
                Map.of("HOME", folder.toString()), false, "status", "--config", settings.toString(), "-o", "json");

        assertThat(page.code()).as(page.err()).isEqualTo(3);
        JsonNode seen = Json.mapper().readTree(page.out());
        assertThat(seen.path("unknown").asBoolean()).isTrue();
        assertThat(seen.path("findings").findValuesAsText("code")).contains("api-unknown", "host-unreachable");
        assertThat(seen.path("causes").findValuesAsText("code")).containsExactly("hosts-unreachable");
        assertThat(seen.at("/causes/0/hosts/0").asText()).isEqualTo("node1");
        assertThat(seen.at("/causes/0/remedy/kind").asText()).isEqualTo("manual");
    }

    @Test
    void howFullEtcdMayBecomeIsShown() throws Exception {
        try (EtcdCluster etcd = EtcdCluster.start(options -> options.members(1))) {
            Path settings = Files.writeString(
                    folder.resolve("jangada.yaml"), """
                    cluster:
                      name: production
                      kubeconfig: nowhere
                      etcd:
                        endpoints: ["%s"]
                    """.formatted(etcd.leader().endpoint()));
            CliResult page = jangada("status", "--config", settings.toString());
            assertThat(page.out())
                    .contains("1 member up, no redundancy")
                    .containsPattern("m1 +leader +3\\.6\\.\\d+ +[0-9.]+ kB of 8\\.6 GB +[0-9.]+ kB +0 +http://");
            JsonNode seen = Json.mapper()
                    .readTree(jangada("status", "--config", settings.toString(), "-o", "json")
                            .out());
            assertThat(seen.at("/etcd/members/0/dbSizeQuota").asLong()).isEqualTo(8_589_934_592L);
        }
    }
}
