package dev.jangada.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.drill.controlplane.BackedUpNode;
import dev.jangada.drill.controlplane.FakeSavedFiles;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.problem.Message;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("drills")
final class CertificatesCheckTest {

    private final Instant now = Instant.now();

    private final Authority authority = Authority.create("kubernetes");
    private final Identity tokens = authority.client("tokens");
    private final FakeSavedFiles files = new FakeSavedFiles()
            .file("/pki/ca.crt", authority.self().certificatePem())
            .file("/pki/sa.key", tokens.traditionalKeyPem())
            .file("/pki/sa.pub", tokens.publicKeyPem());

    @Test
    void aCertificateThatExpiredAfterAnOldBackupIsNoFinding() {
        write("apiserver", authority.server("apiserver", Instant.EPOCH, now.minus(Duration.ofDays(1)), "kubernetes"));

        assertThat(run(now)).containsExactly(CheckMessage.CERTIFICATE_EXPIRED, CheckMessage.TOKEN_KEY_MATCHES);
        assertThat(run(now.minus(Duration.ofDays(2))))
                .containsExactly(CheckMessage.CERTIFICATES_WERE_VALID, CheckMessage.TOKEN_KEY_MATCHES);
    }

    @Test
    void findsACertificateOfAnotherCluster() {
        write("apiserver", Authority.create("kubernetes").server("apiserver", "kubernetes"));

        assertThat(run(now)).containsExactly(CheckMessage.OTHER_CA, CheckMessage.TOKEN_KEY_MATCHES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/pki/apiserver.key", "/pki/ca.key", "/pki/sa.key", "/pki/peer.key"})
    void findsAWrongKey(String file) {
        write("apiserver", authority.server("apiserver", "kubernetes"));
        write("peer", authority.peer("etcd", "localhost"));
        files.file("/etc/etcd.env", "ETCD_PEER_CERT_FILE=/pki/peer.crt\nETCD_PEER_KEY_FILE=\"/pki/peer.key\"\n");
        assertThat(run(now)).containsExactly(CheckMessage.CERTIFICATES_VALID, CheckMessage.TOKEN_KEY_MATCHES);

        files.file(file, authority.client("other").keyPem());

        assertThat(run(now)).containsOnlyOnce(CheckMessage.KEY_MISMATCH);
    }

    @Test
    void findsAnExpiredCertificateInAKubeconfig() {
        write("apiserver", authority.server("apiserver", "kubernetes"));
        String pem = authority
                .client("scheduler", Instant.EPOCH, now.minusSeconds(60))
                .certificatePem();
        files.file(
                "/etc/kubernetes/scheduler.conf",
                "client-certificate-data: "
                        + Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)));

        assertThat(run(now)).containsExactly(CheckMessage.CERTIFICATE_EXPIRED, CheckMessage.TOKEN_KEY_MATCHES);
    }

    @Test
    void checksADedicatedEtcdHost() {
        files.file("/etc/etcd.env", "ETCD_CERT_FILE=/pki/member.crt\nETCD_KEY_FILE=/pki/lost.key\n");
        write("member", authority.server("etcd", Instant.EPOCH, now.minusSeconds(60), "localhost"));

        assertThat(run(now, BackedUpNode.ofAnyHost("etcd1", files)))
                .containsExactly(CheckMessage.ETCD_FILE_MISSING, CheckMessage.CERTIFICATE_EXPIRED);
    }

    @Test
    void findsANodeThatRejectsTheTokensOfAnother() {
        BackedUpNode other = new FakeSavedFiles()
                .file("/pki/sa.pub", authority.client("other").publicKeyPem())
                .node("--service-account-key-file=/pki/sa.pub");

        assertThat(run(
                        now,
                        files.node(
                                "--service-account-key-file=/pki/sa.pub",
                                "--service-account-signing-key-file=/pki/sa.key"),
                        other))
                .containsOnlyOnce(CheckMessage.KEY_MISMATCH);
    }

    private void write(String name, Identity identity) {
        files.file("/pki/" + name + ".crt", identity.certificatePem()).file("/pki/" + name + ".key", identity.keyPem());
    }

    private List<Message> run(Instant asOf) {
        BackedUpNode node = files.node(
                "--client-ca-file=/pki/ca.crt",
                "--tls-cert-file=/pki/apiserver.crt",
                "--tls-private-key-file=/pki/apiserver.key",
                "--service-account-key-file=/pki/sa.pub",
                "--service-account-signing-key-file=/pki/sa.key");
        return run(asOf, node);
    }

    private List<Message> run(Instant asOf, BackedUpNode... nodes) {
        return new CertificatesCheck(asOf, now)
                .run(List.of(nodes), List.of(authority.self().certificate())).stream()
                        .map(result -> result.message().message())
                        .toList();
    }
}
