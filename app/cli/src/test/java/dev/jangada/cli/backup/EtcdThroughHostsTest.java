package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing is known of etcd but an inventory with its hosts. */
@Tag("release")
@Tag("hosts")
@Tag("lab")
@Tag("root")
class EtcdThroughHostsTest {

    @TempDir
    private Path folder;

    @Test
    void itsSnapshotIsInTheBackup(@SharedHosts(masters = 3) HostCluster hosts) throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, hosts.kubeconfig());
        fixture.init();
        hosts.etcd("node1")
                .put(
                        "/registry/configmaps/default/mapa",
                        "{\"kind\":\"ConfigMap\",\"apiVersion\":\"v1\",\"metadata\":{\"name\":\"mapa\"}}"
                                .getBytes(StandardCharsets.UTF_8));
        String inventory = hosts.inventory().toString();

        fixture.must("backup", "create", "--no-api", "--inventory", inventory);
        JsonNode manifest =
                BackupFixture.json(fixture.must("backup", "show", "-o", "json")).path("manifest");
        assertThat(manifest.at("/etcd/endpoint").asText()).endsWith(":2379");
        assertThat(manifest.path("notCovered").toString()).doesNotContain("etcd-snapshot");

        Path saved = folder.resolve("now.db");
        fixture.must("etcd", "save", saved.toString(), "--inventory", inventory);
        assertThat(fixture.must("etcd", "verify", saved.toString())).contains("intact");

        String before = state(hosts);
        assertThat(fixture.must("recover", "run", "--rehearsal", "--inventory", inventory))
                .contains("No host was changed", "data for 3 members");
        assertThat(state(hosts)).isEqualTo(before);
        assertThat(fixture.must("backup", "evidence")).contains("1 test restore");
    }

    /** The process of etcd on each host, and all files that a recovery would touch. */
    private static String state(HostCluster hosts) {
        return hosts.hosts().stream()
                .map(host -> host.shell("systemctl show --property=MainPID etcd; find /var/lib/etcd* /etc/etcd.env"
                        + " /etc/ssl/etcd /var/lib/jangada -printf '%p %i\\n' 2>/dev/null | sort"))
                .collect(Collectors.joining("\n"));
    }
}
