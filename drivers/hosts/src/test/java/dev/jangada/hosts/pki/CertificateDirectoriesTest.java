package dev.jangada.hosts.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("certificates")
class CertificateDirectoriesTest {

    /** Kubespray with {@code etcd_cert_dir: /opt/etcd/ssl}. */
    @Test
    void aCaInACustomDirectoryIsFoundInTheBackup() {
        Identity ca = Authority.create("etcd-ca").self();
        var saved = new FakeSavedHost(Map.of(
                "/etc/etcd.env", "ETCD_TRUSTED_CA_FILE=/opt/etcd/ssl/ca.pem\n",
                "/opt/etcd/ssl/ca.pem", ca.certificatePem(),
                "/opt/etcd/ssl/ca-key.pem", ca.keyPem()));
        assertThat(ClusterPki.read(Map.of("node1", saved), Optional.empty(), Instant.now())
                        .files())
                .containsOnlyKeys("/opt/etcd/ssl/ca.pem", "/opt/etcd/ssl/ca-key.pem");
    }

    @Test
    void usualPlacesAndTopLevelDirectoriesAreLeftOut() {
        byte[] manifest = """
            - --client-ca-file=/etc/kubernetes/ssl/ca.crt
            - --etcd-cafile=/srv/etcd/certs/ca.pem
            - --peer-trusted-ca-file=/srv/etcd/certs/peer/ca.pem
            - --trusted-ca-file=/etc/ca.pem
            """.getBytes(UTF_8);
        assertThat(CertificateDirectories.outside(List.of("/etc/kubernetes"), CertificateDirectories.namedIn(manifest)))
                .containsExactly("/srv/etcd/certs");
    }
}
