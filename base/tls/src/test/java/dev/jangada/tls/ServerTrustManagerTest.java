package dev.jangada.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Go's TLS client accepts and refuses; the sentences are told by all who speak TLS. Source of the rules: Go, crypto/x509, verify.go. */
@Tag("gate")
@Tag("base")
@Timeout(60)
class ServerTrustManagerTest {

    private static final Authority AUTHORITY = Authority.create("cluster");
    private static final ServerTrustManager TRUST =
            ServerTrustManager.of(List.of(AUTHORITY.self().certificate()));

    private static List<X509Certificate> chain(Identity... identities) {
        return Arrays.stream(identities).map(Identity::certificate).toList();
    }

    private static void refuses(ServerTrustManager trust, Identity shown, CertificateFault fault, String... words) {
        assertThatThrownBy(() -> trust.check(chain(shown), "127.0.0.1"))
                .isInstanceOfSatisfying(ServerCertificateException.class, refused -> {
                    assertThat(refused.fault()).isEqualTo(fault);
                    assertThat(refused.reason().getMessage()).contains(words);
                });
    }

    /** Through the whole of Java's TLS, which has checks of its own. */
    @Test
    void acceptsAServerWhoseKeyMayNotSign() throws Exception {
        SSLContext server = AUTHORITY.context(AUTHORITY.serverThatMayNotSign("apiserver", "127.0.0.1"));
        connect(server, TRUST, "127.0.0.1");
        assertThatThrownBy(() -> connect(server, TRUST, "localhost"))
                .isInstanceOf(SSLHandshakeException.class)
                .satisfies(failure -> assertThat(ServerCertificateException.findIn(failure))
                        .hasValueSatisfying(
                                refused -> assertThat(refused.fault()).isEqualTo(CertificateFault.WRONG_NAME)));
    }

    /** Connects to the loopback address, and asks for a name. */
    private static void connect(SSLContext serving, ServerTrustManager trust, String name) throws Exception {
        try (var server = (SSLServerSocket)
                        serving.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                ExecutorService there = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> answered = there.submit(() -> {
                try (var connection = (SSLSocket) server.accept()) {
                    connection.startHandshake();
                } catch (IOException _) {
                    // The client hangs up when it does not trust the server.
                }
            });
            var plain = new Socket(server.getInetAddress(), server.getLocalPort());
            try (var client = (SSLSocket) ClientTls.context(trust, Optional.empty())
                    .getSocketFactory()
                    .createSocket(plain, name, server.getLocalPort(), true)) {
                client.startHandshake();
            }
            answered.get();
        }
    }

    @Test
    void tellsWhatIsWrongWithACertificate() {
        Instant now = Instant.now();
        Instant past = Instant.parse("2024-02-03T00:00:00Z");
        Instant future = Instant.parse("2124-02-03T00:00:00Z");
        refuses(
                TRUST,
                AUTHORITY.server("s", past.minus(Duration.ofDays(1)), past, "127.0.0.1"),
                CertificateFault.EXPIRED,
                "expired at 2024-02-03T00:00:00Z");
        refuses(
                TRUST,
                AUTHORITY.server("s", future, future.plus(Duration.ofDays(1)), "127.0.0.1"),
                CertificateFault.NOT_YET_VALID,
                "2124-02-03T00:00:00Z",
                "clocks");
        refuses(
                TRUST,
                AUTHORITY.server("s", "10.0.0.1", "api.example.org"),
                CertificateFault.WRONG_NAME,
                "it is for 10.0.0.1, api.example.org, not for 127.0.0.1");
        refuses(TRUST, AUTHORITY.server("s"), CertificateFault.NO_NAME, "127.0.0.1");
        refuses(TRUST, AUTHORITY.client("s"), CertificateFault.NOT_FOR_SERVERS, "extended key usage");
        Authority stranger = Authority.create("stranger");
        refuses(TRUST, stranger.server("s", "127.0.0.1"), CertificateFault.UNKNOWN_AUTHORITY, "CN=stranger");
        refuses(
                TRUST,
                Authority.create("cluster").server("s", "127.0.0.1"),
                CertificateFault.UNKNOWN_AUTHORITY,
                "CN=cluster");
        refuses(
                ServerTrustManager.ofMachine(),
                AUTHORITY.server("s", now, now.plus(Duration.ofDays(1)), "127.0.0.1"),
                CertificateFault.UNKNOWN_AUTHORITY,
                "CN=cluster");
        refuses(
                ServerTrustManager.of(List.of()),
                AUTHORITY.server("s"),
                CertificateFault.UNKNOWN_AUTHORITY,
                "CN=cluster");
    }

    /** What an administrator has added to the operating system's, which Java does not look at. */
    @Test
    void trustsTheAuthoritiesOfTheSystem(@TempDir Path folder) throws IOException {
        Identity server = AUTHORITY.server("s", "127.0.0.1");
        String unreadable = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
        String file = Files.writeString(
                        folder.resolve("ca.crt"), unreadable + AUTHORITY.self().certificatePem())
                .toString();
        String none = folder.resolve("none").toString();
        for (Map<String, String> places : List.of(
                Map.of("SSL_CERT_FILE", file, "SSL_CERT_DIR", none),
                Map.of("SSL_CERT_FILE", none, "SSL_CERT_DIR", none + ":" + folder))) {
            ServerTrustManager trust = ServerTrustManager.ofMachineAnd(List.of(), places);
            assertThatCode(() -> trust.check(chain(server), "127.0.0.1")).doesNotThrowAnyException();
            refuses(trust, AUTHORITY.server("s", "10.0.0.1"), CertificateFault.WRONG_NAME, "10.0.0.1");
        }
        refuses(
                ServerTrustManager.ofMachineAnd(List.of(), Map.of("SSL_CERT_FILE", none, "SSL_CERT_DIR", none)),
                server,
                CertificateFault.UNKNOWN_AUTHORITY,
                "CN=cluster");
    }

    @Test
    void aServerMaySendItsAuthorityAndOthers() {
        Identity server = AUTHORITY.server("s", "127.0.0.1");
        Identity other = Authority.create("other").self();
        assertThatCode(() -> {
                    TRUST.check(chain(server, AUTHORITY.self()), "127.0.0.1");
                    TRUST.check(chain(server, other), "127.0.0.1");
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aCertificateThatIsTrustedItselfNeedsNoAuthority() {
        Identity server = AUTHORITY.server("s", "127.0.0.1");
        ServerTrustManager trust = ServerTrustManager.ofMachineAnd(chain(server));
        assertThatCode(() -> trust.check(chain(server), "127.0.0.1")).doesNotThrowAnyException();
        assertThatThrownBy(() -> trust.check(chain(server), "127.0.0.2"))
                .isInstanceOf(ServerCertificateException.class);
        Instant past = Instant.parse("2024-02-03T00:00:00Z");
        Identity expired = AUTHORITY.server("s", past.minus(Duration.ofDays(1)), past, "127.0.0.1");
        refuses(ServerTrustManager.of(chain(expired)), expired, CertificateFault.EXPIRED, "2024-02-03");
    }

    @ParameterizedTest
    @CsvSource({
        "api.example.org, api.example.org, true",
        "API.example.org, api.example.org, true",
        "api.example.org, *.example.org, true",
        "a.b.example.org, *.example.org, false",
        "example.org, *.example.org, false",
        "127.0.0.1, 127.0.0.1, true",
        "127.0.0.9, 127.0.0.1, false",
    })
    void aNameIsThatOfTheCertificate(String asked, String held, boolean right) {
        List<X509Certificate> shown = chain(AUTHORITY.server("s", held));
        if (right) {
            assertThatCode(() -> TRUST.check(shown, asked)).doesNotThrowAnyException();
        } else {
            assertThatThrownBy(() -> TRUST.check(shown, asked)).isInstanceOf(ServerCertificateException.class);
        }
    }

    @Test
    void trustsNobodyWhoseNameIsNotKnown() {
        X509Certificate[] shown = {AUTHORITY.server("s", "127.0.0.1").certificate()};
        assertThatThrownBy(() -> TRUST.checkServerTrusted(shown, "UNKNOWN")).isInstanceOf(CertificateException.class);
        assertThatThrownBy(() -> TRUST.checkClientTrusted(shown, "UNKNOWN")).isInstanceOf(CertificateException.class);
    }
}
