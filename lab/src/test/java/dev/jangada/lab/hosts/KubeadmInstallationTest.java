package dev.jangada.lab.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("release")
@Tag("tooling")
@Standalone
@Tag("root")
@Timeout(1_200)
class KubeadmInstallationTest {

    private static final String ETCD_MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    @Test
    void bootsWhatKubeadmInstalledAndKeepsItsEndpointWithoutAHost() {
        try (HostCluster cluster = HostCluster.start(
                options -> options.masters(3).layout(Layout.KUBEADM).encryptedSecrets())) {
            SystemdHost first = cluster.host("node1");
            assertThat(first.read(ETCD_MANIFEST))
                    .contains("--initial-cluster=node1=https://" + first.address() + ":2380\n")
                    .doesNotContain("--initial-cluster-state");
            assertThat(cluster.host("node3").read(ETCD_MANIFEST)).contains("--initial-cluster-state=existing");
            assertThat(cluster.etcdctl("node2", "member", "list").orFail().lines())
                    .hasSize(3)
                    .allMatch(member -> member.contains("started") && member.endsWith("false"));
            var _ = kubectl(cluster, "create", "secret", "generic", "sealed").orFail();
            assertThat(cluster.etcdctl("node1", "get", "/registry/secrets/default/sealed")
                            .orFail())
                    .contains("k8s:enc:secretbox:");

            List<SystemdHost> holders = cluster.hosts().stream()
                    .filter(host -> host.shell("ip -4 address show host0").contains(".10/32"))
                    .toList();
            assertThat(holders).hasSize(1);
            holders.getFirst().cutPower();

            Wait.until(
                    Duration.ofMinutes(2),
                    () -> kubectl(cluster, "get", "--namespace=kube-system", "configmap/kubeadm-config")
                                    .exit()
                            == 0,
                    () -> new LabException("no other host took the virtual IP address"));
        }
    }

    private static CommandResult kubectl(HostCluster cluster, String... arguments) {
        Stream<String> start = Stream.of(
                Parts.path("kubectl").toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--cache-dir=" + cluster.kubeconfig().resolveSibling("cache"),
                "--request-timeout=20s");
        return CommandResult.of(Stream.concat(start, Stream.of(arguments)).toList(), new byte[0]);
    }
}
