package dev.jangada.hosts.restore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.FileType;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("hosts")
class ShownConfigurationTest {

    private static List<String> difference(String text) {
        String before = "first=1\n" + text + "\n";
        String after = "first=2\n" + text + "\n";
        return ShownConfiguration.difference(before.getBytes(UTF_8), after.getBytes(UTF_8));
    }

    /** Lines of configuration as Kubespray and kubeadm write it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_INITIAL_CLUSTER_TOKEN=k8s_etcd",
                "ETCD_KEY_FILE=/etc/ssl/etcd/ssl/member-node1-key.pem",
                "ETCDCTL_KEY=/etc/ssl/etcd/ssl/admin-node1-key.pem",
                "ETCD_INITIAL_CLUSTER=etcd1=https://10.0.0.11:2380,etcd2=https://10.0.0.12:2380",
                "    - --service-account-signing-key-file=/etc/kubernetes/ssl/sa.key",
                "    - --enable-bootstrap-token-auth=true",
                "    - --anonymous-auth=True",
                "    - --authorization-mode=Node,RBAC",
                "    - --tls-cipher-suites=TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256,TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
                "    - --encryption-provider-config=/etc/kubernetes/ssl/secrets_encryption.yaml",
                "    image: registry.k8s.io/pause@sha256:"
                        + "ee6521f290b2168b6e0935a181d4cff9be1ac3f505666ef0e3c98fae8199917a",
                "authentication:\n  anonymous:\n    enabled: false\n  webhook:\n    cacheTTL: 2m0s",
                "tlsPrivateKeyFile: /var/lib/kubelet/pki/kubelet.key",
                "ExecStart=/usr/local/bin/kubelet $KUBE_LOGTOSTDERR $KUBELET_API_SERVER",
                "User=root",
            })
    void usualConfigurationIsShown(String line) {
        assertThat(difference(line)).containsExactly("- first=1", "+ first=2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Environment=HTTPS_PROXY=http://ana:jangada@proxy:3128",
                "ETCDCTL_USER=root:jangada",
                "  bgp_password: jangada",
                "  - {name: bgp_password, value: \"\"}\n  password:\n    jangada",
                "          password = \"jangada\"",
                "          auth = \"YW5hOmphbmdhZGE=\"",
                "\"k8s_auth_token\": \"jangada\"",
                "  token: abcdef.0123456789abcdef",
                "certificateKey: e6a2eb8581237ab72a4f494f30285ec12a9694d750b9785706a83bfcbbbd2204",
                "    client-key-data: LS0tLS1CRUdJTg==",
                "Authorization: Bearer jangada",
                "-----BEGIN PRIVATE KEY-----",
                "# QmVtLXZpbmRvIGEgYm9yZG8gZGEgamFuZ2FkYTEy",
                "not text \u0000",
            })
    void whatCouldBeASecretHidesTheWholeFile(String line) {
        assertThat(difference(line)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "/etc/etcd.env,                               true",
        "/etc/systemd/system/kubelet.service,         true",
        "/etc/kubernetes/manifests/kube-apiserver.yaml, true",
        "/var/lib/kubelet/config.yaml,                true",
        "/etc/kubernetes/admin.conf,                  false",
        "/etc/kubernetes/ssl/ca.key,                  false",
        "/etc/kubernetes/ssl/secrets_encryption.yaml, false",
        "/etc/cni/net.d/calico-kubeconfig,            false",
        "/etc/ssl/etcd/ssl/ca-key.pem,                false",
        "/root/notes.txt,                             false",
    })
    void onlyKnownFilesAreShown(String path, boolean isShown) {
        var backup = new FakeBackup().with(path, FileType.FILE, "root", "", 10, "");
        assertThat(ShownConfiguration.isShown(backup.stat(path).orElseThrow())).isEqualTo(isShown);
    }
}
