package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real hosts, on which etcd runs and Kubernetes does not. */
@Tag("release")
@Tag("installation")
@Tag("lab")
@Tag("root")
class HostsCheckTest {

    @TempDir
    private Path home;

    @Test
    void hostsThatCannotReachEachOtherAreFound(@SharedHosts(masters = 3) HostCluster cluster) throws IOException {
        // Kubespray cannot be fetched to check the mirror, which must not hide the other findings.
        Path settings = Files.writeString(
                home.resolve("jangada.yaml"),
                "kubespray: {mirror: 'http://127.0.0.1/files', url: '%s'}"
                        .formatted(home.resolve("missing").toUri()));
        SystemdHost first = cluster.host("node1");
        String third = cluster.host("node3").address();
        var _ = first.run("ip", "route", "add", "unreachable", third).orFail();
        JsonNode json;
        try {
            CliResult ran = CliResult.withEnvironment(
                    Map.of("HOME", home.toString()),
                    false,
                    "cluster",
                    "check",
                    "--connect",
                    "--config",
                    settings.toString(),
                    "--inventory",
                    cluster.inventory().toString(),
                    "-o",
                    "json");
            assertThat(ran.code()).as(ran.err()).isEqualTo(5);
            json = Json.mapper().readTree(ran.out());
        } finally {
            var _ = first.run("ip", "route", "del", "unreachable", third).orFail();
        }
        assertThat(json.get("connected").asBoolean()).isTrue();
        assertThat(json.get("findings").findValuesAsText("id"))
                .contains("closed-port", "running-node", "no-toolchain")
                .doesNotContain("unreachable-host", "no-root", "host-not-checked", "unknown-system", "foreign-address");
        assertThat(json.get("findings").findValuesAsText("text"))
                .as("etcd listens there, and the API server does not yet")
                .contains("node1 cannot connect to node3 on port 2380.", "node1 cannot connect to node3 on port 6443.")
                .noneMatch(text -> text.contains("node2 cannot") || text.contains("to node2"));
        assertThat(first.run("ss", "-Hlnt", "sport = :6443").stdout())
                .as("no host listens any longer")
                .isEmpty();
    }
}
