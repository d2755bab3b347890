package dev.jangada.operations.recover.installation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.recovery.installation.SavedControlPlane;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The generated kubeadm configuration. {@code NewHostsTest} installs hosts with it. */
@Tag("gate")
@Tag("lost-hosts")
final class KubeadmConfigurationTest {
    /** Edited by hand after the installation, and upgraded. */
    private static final String API_SERVER = """
            apiVersion: v1
            kind: Pod
            metadata: {name: kube-apiserver, namespace: kube-system}
            spec:
              containers:
              - image: registry.k8s.io/kube-apiserver:v1.30.4
                command:
                - kube-apiserver
                - --advertise-address=192.168.0.1
                - --secure-port=8443
                - --client-ca-file=/etc/kubernetes/pki/ca.crt
                - --kubelet-certificate-authority=/etc/kubernetes/pki/ca.crt
                - --service-cluster-ip-range=10.233.0.0/18
                - --service-account-issuer=https://new.test
                - --service-account-issuer=https://old.test
                - --encryption-provider-config=/enc/keys.yaml
                volumeMounts: [{name: enc, mountPath: /enc, readOnly: true}, {name: k8s-certs, mountPath: /etc/kubernetes/pki}]
              volumes:
              - {name: enc, hostPath: {path: /etc/kubernetes/enc, type: Directory}}
              - {name: k8s-certs, hostPath: {path: /etc/kubernetes/pki}}
            """;

    private static final Map<String, String> FILES = Map.of(
            ControlPlaneSettings.MANIFESTS + "kube-apiserver.yaml",
            API_SERVER,
            "/var/lib/kubelet/kubeadm-flags.env",
            "KUBELET_KUBEADM_ARGS=\"--node-ip=192.168.0.1 --hostname-override=node1.shop.test\"",
            "/var/lib/kubelet/config.yaml",
            "{kind: KubeletConfiguration, clusterDNS: [10.233.0.10], clusterDomain: shop.internal, providerID: lost}");

    private static final ControlPlaneSettings SAVED = new ControlPlaneSettings(
            path -> Optional.ofNullable(FILES.get(path)).map(text -> text.getBytes(StandardCharsets.UTF_8)));

    private final Host worker = host("node2", "10.9.0.2", HostRole.WORKER);
    private final Host first = host("node1", "10.9.0.1", HostRole.CONTROL_PLANE);

    private static Host host(String name, String address, HostRole role) {
        return new Host(
                name,
                address,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(role),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
    }

    private KubeadmConfiguration configuration(String apiVersion) {
        var stored = (ObjectNode) KubeYaml.read("""
                {apiVersion: kubeadm.k8s.io/%s, kind: ClusterConfiguration, kubernetesVersion: v1.29.0,
                 controlPlaneEndpoint: "192.168.0.1:8443", apiServer: {certSANs: [192.168.0.1, 192.168.0.10]}}
                """.formatted(apiVersion));
        var saved = new SavedControlPlane(Map.of("node1", SAVED), Set.of("node1.shop.test", "node2.shop.test"));
        return new KubeadmConfiguration(
                stored,
                NewHosts.of(List.of(worker, first), saved, Map.of("node1", "10.0.0.1", "node2", "10.0.0.2"), Map.of()));
    }

    @Test
    void theFirstNodeGetsTheSettingsOfTheManifestWithItsOldNameAndNewAddress() {
        List<ObjectNode> documents = configuration("v1beta4").of(first);

        assertThat(documents.get(0).at("/nodeRegistration/name").asText()).isEqualTo("node1.shop.test");
        assertThat(documents.get(0).at("/nodeRegistration/kubeletExtraArgs"))
                .isEqualTo(
                        KubeYaml.read("{a: [{name: node-ip, value: 10.9.0.1}]}").get("a"));
        assertThat(documents.get(0).get("localAPIEndpoint"))
                .hasToString("{\"bindPort\":8443,\"advertiseAddress\":\"10.9.0.1\"}");
        assertThat(documents.get(1)).isEqualTo(KubeYaml.read("""
                apiVersion: kubeadm.k8s.io/v1beta4
                kind: ClusterConfiguration
                kubernetesVersion: v1.30.4
                controlPlaneEndpoint: 10.9.0.1:8443
                networking: {serviceSubnet: 10.233.0.0/18}
                apiServer:
                  certSANs: [10.9.0.1, 192.168.0.10]
                  extraArgs:
                  - {name: encryption-provider-config, value: /enc/keys.yaml}
                  - {name: kubelet-certificate-authority, value: /etc/kubernetes/pki/ca.crt}
                  - {name: service-account-issuer, value: "https://new.test"}
                  - {name: service-account-issuer, value: "https://old.test"}
                  extraVolumes:
                  - {name: enc, hostPath: /etc/kubernetes/enc, mountPath: /enc, readOnly: true, pathType: DirectoryOrCreate}
                """));
        assertThat(documents.get(2).toString())
                .contains("10.233.0.10", "shop.internal")
                .doesNotContain("providerID");
    }

    @Test
    void kubeVipGetsTheKubeconfigThatHasPermissionsDuringTheInit() {
        assertThat(
                        configuration("v1beta4")
                                .duringInit(
                                        "{mountPath: /etc/kubernetes/admin.conf, hostPath: {path: '/etc/kubernetes/admin.conf'}}"))
                .isEqualTo(
                        "{mountPath: /etc/kubernetes/admin.conf, hostPath: {path: '/etc/kubernetes/super-admin.conf'}}");
    }

    @Test
    void theOlderApiHasArgumentsAsAMap() {
        assertThat(configuration("v1beta3").of(first).get(1).at("/apiServer/extraArgs"))
                .isEqualTo(
                        KubeYaml.read(
                                "{encryption-provider-config: /enc/keys.yaml, kubelet-certificate-authority: /etc/kubernetes/pki/ca.crt, service-account-issuer: 'https://new.test'}"));
    }

    @Test
    void aWorkerJoinsUnderItsOldNameWithTheTokenOfTheFirstNode() {
        KubeadmConfiguration configuration = configuration("v1beta4");
        ObjectNode join = configuration.of(worker).getFirst();

        assertThat(join.at("/nodeRegistration/name").asText()).isEqualTo("node2.shop.test");
        assertThat(join.has("controlPlane")).isFalse();
        assertThat(join.at("/discovery/tlsBootstrapToken"))
                .isEqualTo(configuration.of(first).getFirst().at("/bootstrapTokens/0/token"));
    }

    @Test
    void kubesprayGetsTheSameSettingsAsVariables() {
        assertThat(KubesprayVariables.of(SAVED, Set.of("kube-proxy", "kube-flannel"))
                        .toString())
                .contains(
                        "\"kube_network_plugin\":\"flannel\"",
                        "\"kube_version\":\"1.30.4\"",
                        "\"kube_service_addresses\":\"10.233.0.0/18\"",
                        "\"cluster_name\":\"shop.internal\"",
                        "\"kube_encrypt_secret_data\":true");
    }
}
