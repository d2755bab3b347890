package dev.jangada.operations.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.settings.table.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
@Tag("setup")
class DetectedSettingsTest {

    @TempDir
    Path root;

    private Path write(String path, String text) throws IOException {
        Path file = root.resolve(path);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Map<Setting, String> look() {
        return new DetectedSettings(root, root.resolve("home")).detect(Optional.empty(), Optional.empty());
    }

    @Test
    void nothingIsFoundWhereNothingIs() {
        assertThat(look()).isEmpty();
    }

    private Optional<String> nameOf(String server, String authority) throws IOException {
        write("home/.kube/config", """
   current-context: kubernetes-admin@kubernetes
   contexts: [{name: kubernetes-admin@kubernetes, context: {cluster: kubernetes}}]
   clusters: [{name: kubernetes, cluster: {server: "%s", certificate-authority-data: "%s"}}]
   """.formatted(server, authority));
        return new DetectedSettings(root, root.resolve("home")).uniqueName(look());
    }

    @Test
    void clustersWithTheDefaultContextGetDifferentNames() throws IOException {
        assertThat(nameOf("https://k8s.example.org:6443", "YQ==")).contains("k8s.example.org");
        assertThat(nameOf("https://[fd00::1]:6443", "YQ==")).contains("fd00--1");
        assertThat(nameOf("https://127.0.0.1:6443", "YQ=="))
                .isPresent()
                .isNotEqualTo(nameOf("https://127.0.0.1:6443", "Yg=="));
        assertThat(nameOf("https://localhost:6443", "")).isEmpty();
    }

    @Test
    void aHostOfKubeadm() throws IOException {
        Path admin = write("etc/kubernetes/admin.conf", "current-context: kubernetes-admin@kubernetes\n");
        Path ca = write("etc/kubernetes/pki/etcd/ca.crt", "");
        Path crt = write("etc/kubernetes/pki/apiserver-etcd-client.crt", "");
        Path key = write("etc/kubernetes/pki/apiserver-etcd-client.key", "");
        assertThat(look())
                .containsEntry(Setting.CLUSTER_KUBECONFIG, admin.toString())
                .containsEntry(Setting.CLUSTER_CONTEXT, "kubernetes-admin@kubernetes")
                .containsEntry(Setting.ETCD_ENDPOINTS, "https://127.0.0.1:2379")
                .containsEntry(Setting.ETCD_CA_FILE, ca.toString())
                .containsEntry(Setting.ETCD_CERT_FILE, crt.toString())
                .containsEntry(Setting.ETCD_KEY_FILE, key.toString());
    }

    @Test
    void aHostOfKubespray() throws IOException {
        write("home/.kube/config", "current-context: mine\n");
        write("etc/kubernetes/admin.conf", "current-context: theirs\n");
        Path ca = write("etc/ssl/etcd/ssl/ca.pem", "");
        Path certificate = write("etc/ssl/etcd/ssl/admin-node1.pem", "");
        Path key = write("etc/ssl/etcd/ssl/admin-node1-key.pem", "");
        write("etc/ssl/etcd/ssl/member-node1.pem", "");
        Path encryption = write("etc/kubernetes/ssl/secrets_encryption.yaml", "");
        assertThat(look())
                .containsEntry(Setting.CLUSTER_KUBECONFIG, "~/.kube/config")
                .containsEntry(Setting.CLUSTER_CONTEXT, "mine")
                .containsEntry(Setting.ETCD_CA_FILE, ca.toString())
                .containsEntry(Setting.ETCD_CERT_FILE, certificate.toString())
                .containsEntry(Setting.ETCD_KEY_FILE, key.toString())
                .containsEntry(Setting.ETCD_ENCRYPTION_CONFIG_FILE, encryption.toString());
    }

    @Test
    void aNamedContextSelectsTheKubeconfigThatHasIt() throws IOException {
        Path second = write("b", "contexts: [{name: south}]");
        Optional<String> both = Optional.of(write("a", "contexts: [{name: north}]") + ":" + second);

        assertThat(new DetectedSettings(root, root).detect(both, Optional.of("south")))
                .containsEntry(Setting.CLUSTER_KUBECONFIG, second.toString());
        assertThat(new DetectedSettings(root, root).detectKubeconfig(both, Optional.of("west")))
                .isEmpty();
    }
}
