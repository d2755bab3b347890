package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.Wait;
import dev.jangada.server.http.CertificateFiles;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.http.IdentityHeaders;
import dev.jangada.server.http.ReverseProxy;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A fleet below a path prefix of the real oauth2-proxy, configured as in the manual. */
@Tag("nightly")
@Tag("web-ui")
@Tag("lab")
@Timeout(300)
class Oauth2ProxyTest {

    private static final String USERS = """
            ana:HASH:admin
            @operações:*:recife=admin
            @acme:shop:*:natal=monitor
            """;

    @TempDir
    private Path home;

    @Test
    void usersGetTheRolesOfTheirGroups() throws Exception {
        var fleet = new SampleFleet(home);
        fleet.withBackups("recife");
        fleet.withBackups("natal");
        int port = Ports.free();
        String origin = "https://127.0.0.1:" + port;
        X509Certificate certificate = CertificateFiles.made(home.resolve("tls"), Clock.systemUTC())
                .current()
                .certificate();
        ReverseProxy trusted = ReverseProxy.of(origin + "/jangada", HttpServer.LOOPBACK::equals)
                .withIdentity(new IdentityHeaders("X-Forwarded-Email", "X-Forwarded-Groups"));
        var provider = new FakeIdentityProvider();
        try (PageServer server = fleet.serve(USERS, Optional.of(trusted));
                HttpServer issuer = HttpServer.start(HttpServer.LOOPBACK, 0, Optional.empty(), provider);
                var joao = new BrowserSession(origin, certificate);
                var eva = new BrowserSession(origin, certificate);
                var guest = new BrowserSession(origin, certificate)) {
            Process proxy = start(port, issuer.address(), server.address());
            try {
                provider.signsIn("joão@example.org", "staff", "operações", "acme:shop");
                String overview = follow(joao, "/jangada/").body();
                assertThat(overview).contains("joão@example.org", "/jangada/clusters/recife/", "/clusters/natal/");
                String form = "key="
                        + BrowserSession.formKey(joao.get("/jangada/clusters/recife/backups/create")
                                .body());
                assertThat(joao.post("/jangada/clusters/recife/backups/create", form, "Origin", origin)
                                .headers()
                                .firstValue("Location"))
                        .hasValue("/jangada/clusters/recife/backups/create?started=1");
                assertThat(fleet.cluster("recife").stateFolder().resolve("audit.log"))
                        .content(StandardCharsets.UTF_8)
                        .contains("\"user\":\"joão@example.org\",\"action\":\"backup-started\"");
                assertThat(joao.post("/jangada/clusters/natal/backups/create", form, "Origin", origin)
                                .statusCode())
                        .isEqualTo(403);

                // The proxy replaces the client's own headers, even for a user without groups.
                String[] own = {"X-Forwarded-Groups", "acme:shop", "X-Forwarded-Email", "ana"};
                provider.signsIn("eva@example.org", "operações");
                assertThat(follow(eva, "/jangada/").statusCode()).isEqualTo(200);
                assertThat(eva.get("/jangada/", own).body())
                        .contains("eva@example.org", "recife")
                        .doesNotContain("natal");
                provider.signsIn("guest@example.org");
                assertThat(follow(guest, "/jangada/").statusCode()).isEqualTo(403);
                assertThat(guest.get("/jangada/", own).statusCode()).isEqualTo(403);
            } finally {
                proxy.destroy();
                assertThat(proxy.waitFor(1, TimeUnit.MINUTES)).isTrue();
            }
            try (var emergency = new BrowserSession(server.address())) {
                assertThat(emergency
                                .post("/jangada/sign-in", "user=ana&password=" + SampleFleet.PASSWORD)
                                .statusCode())
                        .isEqualTo(200);
            }
        }
    }

    private static HttpResponse<String> follow(BrowserSession browser, String address) throws Exception {
        HttpResponse<String> response = browser.get(address);
        Optional<String> next = response.headers().firstValue("Location");
        return next.isPresent() ? follow(browser, next.get()) : response;
    }

    private Process start(int port, String issuer, String upstream) throws IOException {
        Path log = home.resolve("proxy.log");
        Path settings = Files.writeString(
                home.resolve("oauth2-proxy.cfg"), """
                provider = "oidc"
                oidc_issuer_url = "%s"
                client_id = "%s"
                client_secret = "unused"
                cookie_secret = "0123456789abcdef"
                scope = "openid email groups"
                email_domains = ["example.org"]
                skip_provider_button = true
                http_address = ""
                https_address = "127.0.0.1:%d"
                redirect_url = "https://127.0.0.1:%<d/oauth2/callback"
                tls_cert_file = "tls/tls.crt"
                tls_key_file = "tls/tls.key"
                upstreams = ["%s/"]
                """.formatted(issuer, FakeIdentityProvider.CLIENT, port, upstream));
        Process proxy = new ProcessBuilder(Parts.path("oauth2-proxy").toString(), "--config", settings.toString())
                .directory(home.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Wait.until(
                Duration.ofMinutes(1),
                () -> !proxy.isAlive() || isListening(port),
                () -> new IllegalStateException("oauth2-proxy does not listen"));
        assertThat(proxy.isAlive()).as(Files.readString(log)).isTrue();
        return proxy;
    }

    private static boolean isListening(int port) {
        try (var _ = new Socket(HttpServer.LOOPBACK, port)) {
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }
}
