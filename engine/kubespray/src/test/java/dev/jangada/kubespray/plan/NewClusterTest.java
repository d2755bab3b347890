package dev.jangada.kubespray.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.check.ClusterCheck;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.problem.Problem;
import dev.jangada.settings.NetworkSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("installation")
class NewClusterTest {

    private static final List<String> SEVEN = List.of("10.0.0.[11:17]");

    @TempDir
    private Path folder;

    /** Nothing that the rules find is ever written, whatever the administrator chooses. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "SINGLE|2.31.0|",
                "HA|2.31.0|",
                "EXTERNAL_ETCD|2.31.0|",
                "HA|2.24.3|",
                "HA|2.31.0|kube_network_plugin: cilium",
                "HA|2.28.1|kube_network_plugin: flannel, helm_enabled: true",
                "HA|2.31.0|metallb_enabled: true, kube_version: 1.34.7",
                "HA|2.31.0|kube_external_ca_mode: true",
                "SINGLE|2.31.0|kube_pods_subnet: 172.20.0.0/16",
            })
    void theChecksFindNothing(Topology topology, String release, String variables) throws IOException {
        NewCluster cluster = WrittenInventories.cluster(topology, release, SEVEN, variables == null ? "" : variables);
        for (Locale locale : List.of(Locale.ENGLISH, Locale.of("pt", "BR"))) {
            PlannedCluster read = WrittenInventories.read(WrittenInventories.write(cluster, folder, locale), release);
            assertThat(ClusterCheck.of(read, cluster.networks(), Optional.empty()))
                    .filteredOn(finding -> !finding.id().startsWith("single-"))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "SINGLE, node1, node1, node2 node3 node4 node5 node6 node7",
        "HA, node1 node2 node3, node1 node2 node3, node4 node5 node6 node7",
        "EXTERNAL_ETCD, node1 node2 node3, node4 node5 node6, node7"
    })
    void eachTopologyHasItsRoles(Topology topology, String masters, String members, String workers) throws IOException {
        NewCluster cluster = WrittenInventories.cluster(topology, "2.31.0", SEVEN, "");
        PlannedCluster read =
                WrittenInventories.read(WrittenInventories.write(cluster, folder, Locale.ENGLISH), "2.31.0");
        assertThat(read.hosts(HostRole.CONTROL_PLANE)).containsExactly(masters.split(" "));
        assertThat(read.hosts(HostRole.ETCD)).containsExactly(members.split(" "));
        assertThat(read.hosts(HostRole.WORKER)).containsExactly(workers.split(" "));
    }

    @Test
    void onlyWhatDiffersFromTheDefaultsIsWrittenWithItsMeaning() {
        NewCluster cluster = WrittenInventories.cluster(
                Topology.HA,
                "2.31.0",
                SEVEN,
                "kube_network_plugin: calico, kube_proxy_mode: nftables, own_setting: 'no'");
        assertThat(cluster.groupVariables(Locale.ENGLISH))
                .contains("\n# How kube-proxy forwards Service traffic to Pods.\nkube_proxy_mode: nftables\n")
                .contains("\nown_setting: 'no'\n")
                .doesNotContain("kube_network_plugin", "kube_pods_subnet");
    }

    /** The usual networks are reserved, and so is nearly everything else. */
    @Test
    void networksOverlapWithNothingAndHaveRoomForThePlannedNodes() throws IOException {
        NewCluster plain = WrittenInventories.cluster(Topology.HA, "2.31.0", SEVEN, "kube_network_plugin: flannel");
        var networks = new NetworkSettings(List.of("10.128.0.0/9", "172.16.0.0/12", "10.64.0.0/10"), 500);
        var cluster = new NewCluster(
                plain.topology(), plain.hosts(), plain.user(), plain.release(), networks, plain.variables());
        PlannedCluster read =
                WrittenInventories.read(WrittenInventories.write(cluster, folder, Locale.ENGLISH), "2.31.0");
        assertThat(ClusterCheck.of(read, networks, Optional.empty())).isEmpty();
        assertThat(read.values().network("kube_pods_subnet").orElseThrow().prefix())
                .isEqualTo(15);
    }

    @Test
    void manyHostsGetNamesOfTheSameLength() {
        assertThat(NewHost.of(List.of("10.0.0.[11:22]")))
                .extracting(NewHost::name)
                .startsWith("node01", "node02")
                .endsWith("node11", "node12");
        assertThat(NewHost.of(List.of("master[1:2]=10.0.0.[11:12]", "10.0.0.20")))
                .extracting(NewHost::name)
                .containsExactly("master1", "master2", "node3");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"server", "10.0.0.300", "Node1=10.0.0.1", "a[1:3]=10.0.0.[1:2]", "10.0.0.[3:1]", "=10.0.0.1 x"})
    void whatIsNoHostIsAProblem(String text) {
        assertThatThrownBy(() -> NewHost.of(List.of(text))).isInstanceOf(Problem.class);
    }

    @Test
    void theClusterSurvivesARebootAndAResetSparesSysctlConf() {
        assertThat(WrittenInventories.cluster(Topology.HA, "2.31.0", SEVEN, "").groupVariables(Locale.ENGLISH))
                .contains("\nresolvconf_mode: none\n", "\nsysctl_file_path: /etc/sysctl.d/99-kubespray.conf\n");
        NewCluster withServers =
                WrittenInventories.cluster(Topology.HA, "2.31.0", SEVEN, "upstream_dns_servers: [10.0.0.1]");
        assertThat(withServers.groupVariables(Locale.ENGLISH)).doesNotContain("resolvconf_mode");
        assertThat(withServers.check()).isEmpty();
    }
}
