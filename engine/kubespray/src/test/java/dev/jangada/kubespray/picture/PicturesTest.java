package dev.jangada.kubespray.picture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.kubespray.cluster.PlannedCluster;
import dev.jangada.kubespray.plan.WrittenInventories;
import dev.jangada.kubespray.release.KubesprayReleases;
import dev.jangada.settings.NetworkSettings;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

@Tag("gate")
@Tag("installation")
class PicturesTest {

    private static final NetworkSettings RESERVED = new NetworkSettings(List.of("10.20.0.0/16"), 0);

    private static PlannedCluster cluster(String inventory) {
        Path file = Path.of(System.getProperty("jangada.root"), "engine/kubespray/src/test/inventories", inventory);
        return new PlannedCluster(
                KubesprayInventory.read(
                        file, Path.of("/home/user"), TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {}),
                KubesprayReleases.newest());
    }

    private static String text(String svg) throws Exception {
        return DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(svg)))
                .getDocumentElement()
                .getTextContent();
    }

    @Test
    void theTopologyHasEveryHostAsText() throws Exception {
        String text = text(TopologyPicture.of(cluster("right-external-etcd.yaml"), Locale.ENGLISH));
        assertThat(text).contains("Control plane", "Workers", "etcd, port 2379", "Kubernetes API, port 6443");
        for (int i = 1; i <= 8; i++) {
            assertThat(text).contains("node" + i, "10.0.0." + (10 + i));
        }
    }

    @Test
    void theAddressPlanShowsWhatOverlaps() throws Exception {
        String right = text(AddressPicture.of(cluster("right-ha.yaml"), RESERVED, Locale.ENGLISH));
        assertThat(right).contains("10.233.64.0/18", "10.20.0.0/16").doesNotContain("These networks overlap");
        assertThat(text(AddressPicture.of(cluster("nodes-in-pods.yaml"), RESERVED, Locale.of("pt", "BR"))))
                .contains("Estas redes se sobrepõem");
    }

    /** With {@code JANGADA_WRITE_PICTURES=1} in the environment, this test draws them again. */
    @ParameterizedTest
    @CsvSource({"en,en", "pt-BR,pt"})
    void thePicturesOfTheGuideAreThoseOfTheProduct(String folder, String language) throws IOException {
        Path guide = Path.of(System.getProperty("jangada.root"), "docs", folder);
        Locale locale = Locale.of(language);
        Map<Path, String> pictures = Map.of(
                guide.resolve("topology.svg"), TopologyPicture.of(cluster("right-ha.yaml"), locale),
                guide.resolve("addresses.svg"), AddressPicture.of(cluster("right-ha.yaml"), RESERVED, locale));
        for (Map.Entry<Path, String> picture : pictures.entrySet()) {
            if (System.getenv("JANGADA_WRITE_PICTURES") != null) {
                Files.writeString(picture.getKey(), picture.getValue());
            }
            assertThat(picture.getKey()).hasContent(picture.getValue());
        }
    }

    @Test
    void thePageHasNoPasswordAndKeepsTextAsText() {
        String page = NetworkPage.of(cluster("password.yaml"), "<script>alert(1)</script>", RESERVED, Locale.ENGLISH);
        assertThat(page)
                .contains("&lt;script&gt;", "4789/UDP", "10.0.0.11", "default-src 'none'")
                .doesNotContain("<script", "Planted-Secret-17", "179/TCP");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        kube_network_plugin: flannel, flannel_backend_type: host-gw | Flannel uses no tunnel | UDP packets
        kube_network_plugin: cilium, cilium_tunnel_mode: disabled | Cilium uses no tunnel | 8472
        kube_network_plugin: cilium, cilium_tunnel_mode: geneve | 6081/UDP | 8472
        kube_network_plugin: cilium, cilium_encryption_enabled: true, cilium_encryption_type: wireguard | 51871/UDP | ESP
        kube_network_plugin: cilium, cilium_identity_allocation_mode: kvstore | nodes etcd hosts 2379/TCP | Calico
        calico_vxlan_port: 8472 | 8472/UDP | 4789
        calico_wireguard_enabled: true | 51820/UDP | 51821
        calico_datastore: etcd | nodes etcd hosts 2379/TCP | Cilium
        etcd_events_cluster_enabled: true | etcd hosts etcd hosts 2382/TCP | 51820
        ansible_port: 2222 | all hosts 2222/TCP | hosts 22/TCP
        loadbalancer_apiserver: {address: 10.0.0.100, port: 8443} | API load balancer (10.0.0.100) 8443/TCP | kube-vip
        kube_vip_enabled: true, kube_vip_address: 10.0.0.99 | kube-vip virtual IP (10.0.0.99) 6443/TCP | load balancer
        metallb_enabled: true, metallb_config: {address_pools: {a: {ip_range: [10.5.0.0/24]}}} | MetalLB pools (10.5.0.0/24) | BGP
        kube_network_plugin: '{{ plugin.name }}' | 4789/UDP Pods, encapsulated in VXLAN (may be needed, depending on kube_network_plugin) | need no routes
        """)
    void thePageFitsTheInventory(String variables, String present, String absent, @TempDir Path folder)
            throws IOException {
        assertThat(pageText(cluster(folder, "[kube_control_plane]\ncp1\n", variables)))
                .contains(present)
                .doesNotContain(absent);
    }

    @Test
    void sshGoesThroughTheBastion(@TempDir Path folder) throws IOException {
        assertThat(pageText(cluster(
                        folder, "bastion ansible_host=10.9.0.1 ansible_port=2200\n[kube_control_plane]\ncp1\n", "")))
                .contains("bastion host (10.9.0.1) 2200/TCP", "bastion host all hosts 22/TCP")
                .doesNotContain("administrators all hosts");
    }

    @Test
    void longNamesAreDrawnInFull(@TempDir Path folder) throws Exception {
        PlannedCluster cluster = cluster(
                folder,
                "[kube_control_plane]\nkubernetes-production-master-0\n[kube_node]\nkubernetes-production-worker-0\n",
                "");
        assertThat(text(TopologyPicture.of(cluster, Locale.ENGLISH)))
                .contains("kubernetes-production-master-0", "kubernetes-production-worker-0");
    }

    private static String pageText(PlannedCluster cluster) {
        return NetworkPage.of(cluster, "test", RESERVED, Locale.ENGLISH).replaceAll("(?:<[^>]*>)+", " ");
    }

    private static PlannedCluster cluster(Path folder, String hosts, String variables) throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve("group_vars")).resolve("all.yml"), "{" + variables + "}");
        return new PlannedCluster(
                WrittenInventories.read(Files.writeString(folder.resolve("hosts"), hosts)), KubesprayReleases.newest());
    }
}
