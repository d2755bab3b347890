package dev.jangada.hosts.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import dev.jangada.tls.Pem;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("certificates")
class CertificateReissuerTest {

    private static final String CA = "/etc/kubernetes/ssl/ca.crt";

    private static ClusterPki backup(Authority authority) {
        return ClusterPki.read(
                Map.of(
                        "node1",
                        new FakeSavedHost(Map.of(
                                CA,
                                authority.self().certificatePem(),
                                "/etc/kubernetes/ssl/ca.key",
                                authority.self().keyPem(),
                                "/etc/kubernetes/ssl/sa.key",
                                "old key",
                                "/etc/kubernetes/ssl/.before-restore-20260101-000000/sa.key",
                                "the key before that",
                                "/etc/kubernetes/manifests/kube-apiserver.yaml",
                                "    - \"--advertise-address=10.0.0.11\"\n"))),
                Optional.of("uid"),
                Instant.now());
    }

    private static CertificateReissuer renewal(Authority backup, Authority present, Map<String, String> moved) {
        return new CertificateReissuer(
                backup(backup),
                Map.of(CA, List.of(present.self().certificatePem().getBytes(UTF_8))),
                new ReissueReason.ChangedAddresses(moved));
    }

    private static X509Certificate certificate(String text) throws GeneralSecurityException {
        return Pem.certificates(text.getBytes(UTF_8)).getFirst();
    }

    /** A CA that was made again has the same name, so only its signature tells it from the first. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void whatTheNewCaHasSignedIsIssuedByTheOldOne(boolean isRsa) throws GeneralSecurityException {
        Authority old = isRsa ? Authority.createWithRsa("kubernetes") : Authority.create("kubernetes");
        Authority present = isRsa ? Authority.create("kubernetes") : Authority.createWithRsa("kubernetes");
        Identity server = present.server("kube-apiserver", "localhost", "10.9.0.11");
        CertificateReissuer renewal = renewal(old, present, Map.of());

        String renewed = renewal.renewed("# kept\n" + server.certificatePem() + server.keyPem());
        X509Certificate certificate = certificate(renewed);
        assertThatCode(() -> certificate.verify(old.self().certificate().getPublicKey()))
                .doesNotThrowAnyException();
        assertThat(renewed).startsWith("# kept\n").endsWith(server.keyPem());
        assertThat(certificate.getPublicKey()).isEqualTo(server.certificate().getPublicKey());
        assertThat(certificate.getSubjectX500Principal())
                .isEqualTo(server.certificate().getSubjectX500Principal());
        assertThat(List.copyOf(certificate.getSubjectAlternativeNames()))
                .isEqualTo(List.copyOf(server.certificate().getSubjectAlternativeNames()));
        assertThat(certificate.getExtendedKeyUsage())
                .isEqualTo(server.certificate().getExtendedKeyUsage());
        assertThat(certificate.getIssuerX500Principal())
                .isEqualTo(old.self().certificate().getSubjectX500Principal());
        assertThat(renewal.renewed(renewed)).as("again").isEqualTo(renewed);
    }

    @Test
    void certificatesInKubeconfigsToo() throws GeneralSecurityException {
        Authority old = Authority.create("kubernetes");
        Authority present = Authority.create("kubernetes");
        Identity admin = present.client("kubernetes-admin", "kubeadm:cluster-admins");
        String renewed = renewal(old, present, Map.of())
                .renewed("""
                    clusters:
                    - cluster:
                        certificate-authority-data: %s
                    users:
                    - user:
                        client-certificate-data: %s
                    """.formatted(encoded(present.self().certificatePem()), encoded(admin.certificatePem())));
        List<X509Certificate> certificates = renewed.lines()
                .filter(line -> line.contains("-data: "))
                .map(line -> new String(Base64.getDecoder().decode(line.substring(line.indexOf(": ") + 2)), UTF_8))
                .map(pem -> {
                    try {
                        return certificate(pem);
                    } catch (GeneralSecurityException e) {
                        throw new IllegalStateException(pem, e);
                    }
                })
                .toList();
        assertThat(certificates.getFirst()).isEqualTo(old.self().certificate());
        certificates.getLast().verify(old.self().certificate().getPublicKey());
        assertThat(certificates.getLast().getSubjectX500Principal().getName()).contains("kubeadm:cluster-admins");
    }

    private static String encoded(String pem) {
        return Base64.getEncoder().encodeToString(pem.getBytes(UTF_8));
    }

    @Test
    void anAddressThatAHostNoLongerHasIsReplaced() throws GeneralSecurityException {
        Authority authority = Authority.create("kubernetes");
        CertificateReissuer renewal = renewal(authority, authority, Map.of("10.0.0.11", "10.9.0.11"));
        Identity moved = authority.server("etcd", "localhost", "10.0.0.11", "10.0.0.12");
        assertThat(certificate(renewal.renewed(moved.certificatePem())).getSubjectAlternativeNames())
                .extracting(name -> (Object) name.get(1))
                .containsExactly("localhost", "10.9.0.11", "10.0.0.12");
        String other = authority.server("etcd", "10.0.0.12").certificatePem();
        assertThat(renewal.renewed(other)).isEqualTo(other);
    }

    private static Authorities authorities(Authority authority) {
        // The key is on another host than the certificate, beside that of another CA.
        return Authorities.merge(List.of(
                Authorities.of(Map.of(CA, authority.self().certificatePem().getBytes(UTF_8))),
                Authorities.of(Map.of(
                        "/a.key", Authority.create("other").self().keyPem().getBytes(UTF_8))),
                Authorities.of(
                        Map.of("/b.key", authority.self().traditionalKeyPem().getBytes(UTF_8)))));
    }

    private static String renew(Authorities authorities, Instant end, String text) {
        Map<X509Certificate, Instant> ends =
                Map.of(CertificateText.certificates(text).getFirst(), end);
        return new CertificateReissuer(authorities, new ReissueReason.Renewal(Instant.now(), ends)).renewed(text);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRenewalAlwaysGivesTheSameCertificateAndEndsWithTheCa(boolean isRsa) throws GeneralSecurityException {
        Authority authority = isRsa ? Authority.createWithRsa("kubernetes") : Authority.create("kubernetes");
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Identity expired = authority.server("etcd", now.minus(Duration.ofDays(9)), now.minusSeconds(1), "node1");
        Instant end = now.plus(Duration.ofDays(100));

        String renewed = renew(authorities(authority), end, expired.certificatePem());
        String capped = renew(authorities(authority), now.plus(Duration.ofDays(36_500)), renewed);

        assertThat(certificate(renewed).getNotAfter().toInstant()).isEqualTo(end);
        assertThat(certificate(renewed).getSerialNumber())
                .isNotIn(
                        expired.certificate().getSerialNumber(),
                        certificate(capped).getSerialNumber());
        assertThat(Stream.of(expired.certificatePem(), renewed).map(text -> renew(authorities(authority), end, text)))
                .containsOnly(renewed);
        assertThat(certificate(capped).getNotAfter())
                .isEqualTo(authority.self().certificate().getNotAfter());
    }

    @Test
    void aCaWithoutItsKeyRenewsNothing() {
        Authority authority = Authority.create("kubernetes");
        Authorities external = Authorities.of(Map.of(
                CA,
                authority.self().certificatePem().getBytes(UTF_8),
                "/etc/kubernetes/ssl/ca.key",
                Authority.create("kubernetes").self().keyPem().getBytes(UTF_8)));
        String server = authority.server("etcd", "node1").certificatePem();

        assertThat(external.canSign(authority.self().certificate())).isFalse();
        assertThat(renew(external, Instant.now(), server)).isEqualTo(server);
    }

    @Test
    void anExtendedCaKeepsItsKeyAndReplacesTheOldOneInKubeconfigs() {
        Authority authority = Authority.create("kubernetes");
        Instant end = Instant.now().plus(Duration.ofDays(3650)).truncatedTo(ChronoUnit.SECONDS);
        Authorities extended = authorities(authority).extendedUntil(end);
        String kubeconfig = "certificate-authority-data: \"%s\"\n"
                .formatted(encoded(authority.self().certificatePem()));

        X509Certificate after =
                CertificateText.certificates(renew(extended, end, kubeconfig)).getFirst();

        assertThat(after.getNotAfter().toInstant()).isEqualTo(end);
        assertThat(Authorities.isAuthority(after)).isTrue();
        assertThat(extended.issuerOf(authority.client("alice").certificate())).contains(after);
        assertThat(new CertificateReissuer(extended, new ReissueReason.ChangedAddresses(Map.of())).renewed(kubeconfig))
                .isEqualTo(kubeconfig);
    }

    @Test
    void whatOthersHaveSignedStays() {
        Authority old = Authority.create("kubernetes");
        Authority present = Authority.create("kubernetes");
        String other = Authority.create("kubernetes").server("kubelet", "node1").certificatePem();
        assertThat(renewal(old, present, Map.of()).renewed(other)).isEqualTo(other);
    }

    @Test
    void anExpiredCaOfTheBackupIsOfNoUse() {
        Authority authority = Authority.create("kubernetes");
        ClusterPki pki = backup(authority);
        assertThat(pki.files()).containsOnlyKeys(CA, "/etc/kubernetes/ssl/ca.key", "/etc/kubernetes/ssl/sa.key");
        assertThat(pki.addresses()).isEqualTo(Map.of("node1", "10.0.0.11"));
        ClusterPki later = ClusterPki.read(
                Map.of(
                        "node1",
                        new FakeSavedHost(Map.of(
                                CA,
                                authority.self().certificatePem(),
                                "/etc/kubernetes/ssl/ca.key",
                                authority.self().keyPem()))),
                Optional.empty(),
                Instant.now().plus(Duration.ofDays(4000)));
        assertThat(later.expired()).containsExactly(CA);
        assertThat(later.isEmpty()).isTrue();
    }
}
