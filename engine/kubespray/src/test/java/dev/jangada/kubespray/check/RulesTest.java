package dev.jangada.kubespray.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.settings.NetworkSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One change to a correct inventory, and the findings that it must cause. */
@Tag("gate")
@Tag("installation")
class RulesTest {

    private static final NetworkSettings NOTHING = new NetworkSettings(List.of(), 0);
    private static final String HOSTS = """
        cp1 ip=10.0.0.11 etcd_member_name=etcd1
        w1 ip=10.0.0.12
        [kube_control_plane]
        cp1
        [etcd]
        cp1
        [kube_node]
        w1
        [k8s_cluster:children]
        kube_control_plane
        kube_node
        [all:vars]
        auto_renew_certificates=True
        etcd_backup_retention_count=5
        upstream_dns_servers=['10.0.0.1']
        """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        2.31.0 | all | etcd_quota_backend_bytes: 8589934592, etcd_compaction_retention: 30m |
        2.31.0 | all | etcd_quota_backend_bytes: 8G | error not-a-number:etcd_quota_backend_bytes
        2.31.0 | all | ipip: false, ignore_assert_errors: true | warning checks-switched-off, warning removed-ipip
        2.31.0 | all | kube_service_addresses_ipv6: 'fd85:::0/116' | warning not-a-network:kube_service_addresses_ipv6
        2.31.0 | all | kube_service_addresses_ipv6: 'fd85:::0/116', ipv6_stack: true | error not-a-network:kube_service_addresses_ipv6
        2.31.0 | all | kube_network_plugin: flannel, calico_ipip_mode: no, calico_version: latest | warning not-a-choice:calico_ipip_mode
        2.31.0 | all | own: true, helm_enabled: '{{ own }}' |
        2.26.0 | all | kubeadm_patches: {enabled: false}, kubelet_custom_flags: --v=2 |
        2.26.0 | all | kubeadm_patches: [] | error changed-form:kubeadm_patches
        2.27.0 | all | kubeadm_patches: {enabled: false} | error changed-form:kubeadm_patches
        2.27.0 | kube_node | kubelet_custom_flags: --v=2 | error changed-form:kubelet_custom_flags on w1
        2.28.0 | all | kube_network_plugin: cilium, cilium_kube_proxy_replacement: strict | error cilium-kube-proxy-mode
        2.31.0 | all | node_taints: 'a=b:NoSchedule', node_labels: a=b | error not-a-map:node_labels, error not-a-list:node_taints
        2.31.0 | all | kube_feature_gates: A=true | warning not-a-list:kube_feature_gates
        2.31.0 | all | kube_api_anonymous_auth: false | error anonymous-auth-disabled
        2.31.0 | all | resolvconf_mode: docker_dns | warning docker-dns-without-docker
        2.31.0 | all | upstream_dns_servers: [] | warning dns-loop
        2.31.0 | all | upstream_dns_servers: [], resolvconf_mode: none |
        2.31.0 | all | kube_api_pwd: x, dns_server: 10.233.0.2 | warning removed-variable:dns_server, warning removed-variable:kube_api_pwd
        2.31.0 | all | metallb_ip_range: [10.0.0.200-10.0.0.210] | warning removed-variable:metallb_ip_range
        2.31.0 | all | krew_enabled: false, krew_root_dir: /usr/local/krew |
        2.26.0 | all | kubelet_fail_cgroup_v1: true | warning newer-variable:kubelet_fail_cgroup_v1
        2.31.0 | all | Kube_Network_Plugin: flannel | warning unknown-variable:Kube_Network_Plugin
        2.31.0 | all | files_repo: 'http://mirror', yum_repo: 'http://mirror' | error unused-mirror:files_repo, warning unread-variable:yum_repo
        2.31.0 | all | registry_host: mirror, kube_image_repo: '{{ registry_host }}' |
        2.31.0 | all | registry_host: 'http://mirror:8989', kube_image_repo: '{{ registry_host }}' | error invalid-image-repository:kube_image_repo
        2.31.0 | all | quay_image_repo: 'mirror/quay/', docker_image_repo: 'mirror:5000/hub', own_image_repo: 'http://mirror' | error invalid-image-repository:quay_image_repo
        2.31.0 | all | github_url: mirror/github, kubeadm_download_url: 'file:///srv/kubeadm' | error invalid-download-url:github_url
        2.31.0 | all | kube_version: latest | error unsupported-kubernetes:kube_version
        2.31.0 | all | kube_version: 1.34.x | error unsupported-kubernetes:kube_version
        2.31.0 | kube_node | containerd_version: latest | error no-checksum:containerd_version on w1
        2.31.0 | all | calico_version: 3.20.0, etcd_version: 3.5.21 | error no-checksum:calico_version
        2.31.0 | all | etcd_version: 3.5.99, etcd_binary_checksum: 'sha256:00' |
        2.27.0 | all | etcd_version: 3.5.16 | error version-without-v:etcd_version
        2.31.0 | kube_node | container_manager: docker, gvisor_enabled: true | error gvisor-without-containerd:w1 on w1, warning different-values, warning different-values
        2.31.0 | etcd | etcd_deployment_type: docker | error etcd-in-docker
        2.31.0 | all | calico_pool_cidr: 10.9.0.0/24 | error pool-outside-pod-network:calico_pool_cidr
        2.31.0 | all | metallb_enabled: true, kube_proxy_strict_arp: true, metallb_config: {address_pools: {a: {ip_range: [10.0.0.12-10.0.0.20, 10.233.0.0/24]}}} | error address-in-network:metallb_config, error host-in-pool:metallb_config
        """)
    void variables(String release, String group, String variables, @Nullable String expected) throws IOException {
        assertFindings(check(cluster("new", release, HOSTS, group, variables)), expected);
    }

    @Test
    void podAddressesAreCheckedOnEachNode() throws IOException {
        PlannedCluster cluster =
                cluster("new", "2.31.0", HOSTS + "kube_network_plugin=flannel", "kube_node", "kubelet_max_pods: 500");
        assertFindings(check(cluster), "error few-pod-addresses:kubelet_max_pods on w1");
        assertThat(check(cluster).getFirst().file()).hasValue(folder.resolve("new/group_vars/kube_node.yml"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        [kube_nodes] | warning misspelled-group
        [databases] | warning host-without-role
        [k8s_cluster] | warning single-control-plane, warning single-etcd
        """)
    void aHostOutsideTheGroupsOfRoles(String section, String expected) throws IOException {
        assertFindings(check(cluster("new", "2.31.0", HOSTS + section + "\nw2 ip=10.0.0.13", "all", "")), expected);
    }

    @Test
    void kubeadmRunsEtcdOnTheControlPlaneWhateverTheGroupLists() throws IOException {
        String hosts = HOSTS.replace("[etcd]\ncp1", "cp2 ip=10.0.0.13\n[etcd]\ne[1:3]")
                .replace("[all:vars]", "[etcd:vars]\nip={{ lookup('dig') }}\n[all:vars]");
        PlannedCluster cluster = cluster("new", "2.31.0", hosts, "k8s_cluster", "etcd_deployment_type: kubeadm");
        assertThat(cluster.hosts(HostRole.ETCD)).containsExactly("cp1", "cp2");
        assertThat(cluster.hosts()).contains("e1");
        assertFindings(check(cluster), "warning etcd-group-not-used, warning even-kubeadm-etcd");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        all | kube_encrypt_secret_data: true | | error changed-value:kube_encrypt_secret_data
        all | | kube_encrypt_secret_data: true |
        all | kube_encrypt_secret_data: true | kube_encrypt_secret_data: true, kube_encryption_algorithm: aescbc | error changed-value:kube_encryption_algorithm
        all | | kube_encryption_algorithm: aescbc |
        all | kube_encrypt_secret_data: true | kube_encrypt_secret_data: true, kube_encryption_resources: [secrets, configmaps] |
        all | kube_encrypt_secret_data: true | kube_encrypt_secret_data: true, kube_encryption_resources: [configmaps] | error changed-value:kube_encryption_resources
        all | | calico_datastore: etcd | error changed-value:calico_datastore
        all | | dns_domain: example.org | error changed-value:dns_domain
        all | | cluster_name: example.org | error changed-value:cluster_name
        all | calico_ipip_mode: Always, calico_vxlan_mode: Never | | error changed-value:calico_ipip_mode, error changed-value:calico_vxlan_mode
        all | ipv6_stack: true | | error changed-value:ipv6_stack
        all | enable_dual_stack_networks: true | ipv6_stack: true |
        all | | kube_pods_subnet_ipv6: fd00::/112 |
        kube_node | | container_manager: crio | error changed-value:container_manager on w1, warning different-values
        """)
    void changesOfARunningCluster(
            String group, @Nullable String before, @Nullable String after, @Nullable String expected)
            throws IOException {
        PlannedCluster installed = cluster("old", "2.31.0", HOSTS, group, Objects.toString(before, ""));
        PlannedCluster cluster = cluster("new", "2.31.0", HOSTS, group, Objects.toString(after, ""));
        assertFindings(ClusterCheck.of(cluster, NOTHING, Optional.of(installed)), expected);
    }

    @Test
    void hostsOfARunningClusterKeepAddressAndRole() throws IOException {
        Optional<PlannedCluster> installed = Optional.of(cluster("old", "2.31.0", HOSTS, "all", ""));
        assertFindings(
                ClusterCheck.of(
                        cluster("moved", "2.31.0", HOSTS.replace("10.0.0.1", "10.0.1.1"), "all", ""),
                        NOTHING,
                        installed),
                "error changed-address:ip on cp1, warning changed-address:ip on w1");
        assertThat(ClusterCheck.of(
                        cluster("other", "2.31.0", HOSTS.replace("[etcd]\ncp1", "[etcd]\nw1"), "all", ""),
                        NOTHING,
                        installed))
                .extracting(Finding::selector)
                .contains("left-group:cp1");
    }

    @Test
    void theValuesOfSeparateEtcdHostsAreRecordedToo() throws IOException {
        String hosts = HOSTS.replace("[etcd]\ncp1", "[etcd]\ne1");
        Map<String, String> recorded = cluster("old", "2.31.0", hosts, "etcd", "etcd_data_dir: /data/etcd")
                .fixedValues();
        assertFindings(
                ClusterCheck.ofRunning(
                        cluster("new", "2.31.0", hosts, "etcd", ""), Optional.empty(), recorded, List.of(), List.of()),
                "error changed-value:etcd_data_dir on e1");
    }

    /** The inventory is the same, but the default of the release changes. */
    @Test
    void anUpgradeKeepsTheIdentityStoreOfCilium() throws IOException {
        String variables = "kube_network_plugin: cilium";
        assertFindings(
                ClusterCheck.of(
                        cluster("new", "2.28.0", HOSTS, "all", variables),
                        NOTHING,
                        Optional.of(cluster("old", "2.27.1", HOSTS, "all", variables))),
                "error changed-value:cilium_identity_allocation_mode");
    }

    @Test
    void theOldNameOfTheSshAddressTakesPrecedence() throws IOException {
        String hosts = "cp1 ansible_host=10.0.0.11\nw1 ansible_host=10.0.0.12 ansible_ssh_host=10.0.0.11\n" + HOSTS;
        assertFindings(
                ClusterCheck.ofTargets(cluster("new", "2.31.0", hosts, "all", "")), "error duplicate-address:w1 on w1");
    }

    @Test
    void anUnreadFileMakesDefaultsUnknown() throws IOException {
        PlannedCluster installed =
                cluster("old", "2.31.0", HOSTS, "all", "kube_network_plugin: flannel, kube_version: 1.33.1");
        Path vault = Files.createDirectories(folder.resolve("new/group_vars")).resolve("k8s_cluster.yml");
        Files.writeString(vault, "$ANSIBLE_VAULT;1.1;AES256\n3031\n");
        PlannedCluster cluster = cluster("new", "2.31.0", HOSTS, "all", "");
        assertThat(cluster.values().text("kube_network_plugin")).isEmpty();
        assertThat(cluster.values().kubernetes()).isEmpty();
        assertThat(cluster.fixedValues()).isEmpty();
        assertFindings(ClusterCheck.of(cluster, NOTHING, Optional.of(installed)), "warning encrypted-file");
    }

    @Test
    void anInventoryDirectoryIsReadAsKubesprayReadsIt() throws IOException {
        Path directory = Files.createDirectories(folder.resolve("new"));
        Files.writeString(directory.resolve("hosts"), HOSTS);
        Files.writeString(directory.resolve("retired.txt"), "[kube_node]\nretired1\n");
        Files.writeString(directory.resolve("README.md"), "Inventory\nThis is our production cluster.\n");
        var cluster = new PlannedCluster(WrittenInventories.read(directory), KubesprayReleases.newest());
        assertThat(cluster.inventory().ansible().hosts()).containsExactly("cp1", "w1", "retired1");
        assertFindings(ClusterCheck.ofTargets(cluster), "error unparsable-file");
    }

    private static void assertFindings(List<Finding> findings, @Nullable String expected) {
        assertThat(findings)
                .extracting(finding -> finding.severity().word() + " " + finding.selector()
                        + finding.host().map(host -> " on " + host).orElse(""))
                .containsExactlyInAnyOrder(expected == null ? new String[0] : expected.split(", ", -1));
    }

    private static List<Finding> check(PlannedCluster cluster) {
        return ClusterCheck.of(cluster, NOTHING, Optional.empty());
    }

    private PlannedCluster cluster(String name, String release, String hosts, String group, String variables)
            throws IOException {
        Path groupVars = Files.createDirectories(folder.resolve(name).resolve("group_vars"));
        Files.writeString(groupVars.resolve(group + ".yml"), "{" + variables + "}");
        return new PlannedCluster(
                WrittenInventories.read(Files.writeString(groupVars.resolveSibling("hosts"), hosts)),
                KubesprayReleases.of(release));
    }
}
