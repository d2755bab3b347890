package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.files.AtomicFile;
import dev.jangada.problem.Problem;
import dev.jangada.server.http.CertificateFiles;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.http.TrustingClient;
import dev.jangada.server.login.UserFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages as other machines reach them: over TLS, with a password, and nothing without. */
@Tag("gate")
@Tag("web-ui")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RemoteAccessTest {

    /** The hash of "myPassword", with a low cost. */
    private static final String HASH = "$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC";

    /** Only this machine reaches it, but the server takes it for one that others reach. */
    private static final InetAddress ADDRESS = InetAddress.ofLiteral("127.0.0.2");

    /** For documentation (RFC 5737): no machine has it, so nothing could listen there. */
    private static final InetAddress ELSEWHERE = InetAddress.ofLiteral("192.0.2.1");

    private final List<String> links = new CopyOnWriteArrayList<>();
    private Path users;
    private Path log;
    private CertificateFiles certificate;
    private PageServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        users = folder.resolve("users");
        write("ana:" + HASH + ":admin\nrui:" + HASH + "\n");
        log = folder.resolve(Path.of(".local", "state", "jangada", "audit.log"));
        certificate = TrustingClient.certificate(ADDRESS, folder);
        server = PageServer.start(
                new PageAccess(ADDRESS, 0, Optional.of(certificate), Optional.of(UserFile.of(users))),
                SampleCluster.lost(folder).served(),
                (name, link) -> links.add(link),
                Clock.systemUTC(),
                local -> false);
    }

    private void write(String lines) throws IOException {
        AtomicFile.replace(users, lines.getBytes(StandardCharsets.UTF_8));
    }

    private int port() {
        return Integer.parseInt(server.address().replaceFirst(".*:", ""));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private BrowserSession browser() {
        return new BrowserSession(server.address(), certificate.current().certificate());
    }

    private static HttpResponse<String> signIn(BrowserSession browser, String page, String user) throws Exception {
        return browser.post("/sign-in?to=" + page, "user=" + user + "&password=myPassword");
    }

    @Test
    void withoutUsersOrTlsOtherMachinesGetNothing() {
        assertThatThrownBy(() -> new PageAccess(ELSEWHERE, 0, Optional.of(certificate), Optional.empty()))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("jangada serve add-user");
        assertThatThrownBy(() -> new PageAccess(ELSEWHERE, 0, Optional.empty(), Optional.of(UserFile.of(users))))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> HttpServer.start(ELSEWHERE, 0, Optional.empty(), (request, response) -> {}))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(links).as("a link would stand in the log of a service").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/", "/backups", "/object?kind=secrets&name=db", "/nothing", "/sign-in", "/sign-in?key="})
    void withoutLoginThereIsOnlyTheLoginPage(String path) throws Exception {
        try (BrowserSession browser = browser()) {
            for (HttpResponse<String> answer : List.of(browser.get(path), browser.post(path, "key=x"))) {
                assertThat(answer.statusCode()).isEqualTo(401);
                assertThat(answer.body())
                        .contains("name=\"password\"", "autocomplete=\"current-password\"")
                        .doesNotContain("production", "127.0.0.1:" + SampleCluster.closedPort());
                assertThat(answer.headers().firstValue("Set-Cookie")).isEmpty();
            }
            assertThat(browser.get("/jangada.css").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void aPasswordLeadsToThePageThatWasWanted() throws Exception {
        try (BrowserSession browser = browser()) {
            assertThat(browser.get("/compare?left=live&right=%22x").body())
                    .contains("to=%2Fcompare%3Fleft%3Dlive%26right%3D%2522x");
            HttpResponse<String> wrong = browser.post("/sign-in", "user=ana&password=guess");
            assertThat(wrong.statusCode()).isEqualTo(401);
            assertThat(wrong.body()).contains("Incorrect user or password").doesNotContain("guess");
            HttpResponse<String> answer = signIn(browser, "%2Fbackups%3Fa%3D1", "ana");
            assertThat(answer.body()).contains("0; url=/backups?a=1");
            assertThat(answer.headers().firstValue("Set-Cookie").orElseThrow())
                    .startsWith("__Host-jangada-")
                    .endsWith("; Path=/; HttpOnly; SameSite=Strict; Secure");
            assertThat(browser.get("/backups").body()).contains("ana", "Sign out");
            assertThat(Files.readString(log))
                    .contains(
                            "\"user\":\"ana\",\"action\":\"sign-in-refused\",\"from\":\"127.0.0.1\"",
                            "\"user\":\"ana\",\"action\":\"signed-in\"")
                    .doesNotContain("guess", "myPassword");
        }
    }

    @ParameterizedTest
    @CsvSource({"https://evil.example/x, /https%3A/evil.example/x", "//evil.example, /evil.example", "%22%3E, /%22%3E"})
    void aSignInLeadsToNoOtherSite(String to, String page) throws Exception {
        try (BrowserSession browser = browser()) {
            assertThat(signIn(browser, to, "rui").body()).contains("0; url=" + page + "\"");
        }
    }

    @Test
    void aSessionEndsWithItsUserAndSaysSo() throws Exception {
        String before = Files.readString(users);
        try (BrowserSession browser = browser()) {
            assertThat(signIn(browser, "", "rui").statusCode()).isEqualTo(200);
            assertThat(browser.get("/nothing").statusCode())
                    .as("signed in, and without a role in the file a monitor")
                    .isEqualTo(403);
            write(before.replace("rui:", "eva:"));
            HttpResponse<String> answer = browser.get("/nothing");
            assertThat(answer.statusCode()).isEqualTo(401);
            assertThat(answer.body()).contains("Your session has expired");
        } finally {
            write(before);
        }
    }

    @Test
    void whileTheUsersFileIsInvalidSessionsPasswordsAndProgramsAreRefused() throws Exception {
        String before = Files.readString(users);
        try (BrowserSession browser = browser()) {
            assertThat(signIn(browser, "", "ana").statusCode()).isEqualTo(200);
            write("rui:" + HASH + ":veiw\n");
            var answers = new ArrayList<>(List.of(browser.get("/backups"), signIn(browser, "", "ana")));
            // More than the limit for wrong passwords, as Prometheus would send: ana:myPassword.
            for (int i = 0; i < 12; i++) {
                answers.add(browser.get("/metrics", "Authorization", "Basic YW5hOm15UGFzc3dvcmQ="));
            }
            for (HttpResponse<String> answer : answers) {
                assertThat(answer.statusCode()).isEqualTo(503);
                assertThat(answer.body())
                        .contains("cannot use its users file")
                        .doesNotContain("production", "veiw", users.toString());
            }
            write(before);
            assertThat(signIn(browser, "", "ana").statusCode()).isEqualTo(200);
        } finally {
            write(before);
        }
    }

    /** Java's client sets these headers itself. */
    @ParameterizedTest
    @CsvSource({
        "evil.example, '', 421, does not accept this host name",
        "127.0.0.1, https://evil.example, 403, Cross-site request rejected",
        "127.0.0.1, '', 401, Password"
    })
    void requestsThatWereNotMeantForThisServerAreRefused(String host, String origin, int status, String sentence)
            throws Exception {
        try (var socket =
                (SSLSocket) TrustingClient.context(certificate.current().certificate())
                        .getSocketFactory()
                        .createSocket(ADDRESS, port())) {
            String head = "GET / HTTP/1.1\r\nHost: " + host + ":" + port() + "\r\nConnection: close\r\n"
                    + (origin.isEmpty() ? "" : "Origin: " + origin + "\r\n") + "\r\n";
            socket.getOutputStream().write(head.getBytes(StandardCharsets.US_ASCII));
            var answer = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(answer.readLine()).contains(" " + status + " ");
            assertThat(String.join("\n", answer.readAllLines())).contains(sentence);
        }
    }

    @Test
    void whatIsTooLargeIsRefusedAndChangesNothing() throws Exception {
        try (BrowserSession browser = browser()) {
            assertThat(browser.post("/sign-in", "user=ana&password=myPassword&x=" + "x".repeat(70_000))
                            .statusCode())
                    .isEqualTo(413);
        }
    }

    @Test
    void prometheusNeedsAUserToo() throws Exception {
        try (BrowserSession browser = browser()) {
            HttpResponse<String> refused = browser.get("/metrics");
            assertThat(refused.statusCode()).isEqualTo(401);
            assertThat(refused.headers().firstValue("WWW-Authenticate")).hasValue("Basic realm=\"Jangada\"");
            assertThat(refused.body()).contains("jangada serve add-user").doesNotContain("production");
            // rui:guess
            assertThat(browser.get("/metrics", "Authorization", "Basic cnVpOmd1ZXNz")
                            .statusCode())
                    .isEqualTo(401);
            assertThat(Files.readString(log)).contains("\"user\":\"rui\",\"action\":\"sign-in-refused\"");
            // rui:myPassword
            HttpResponse<String> answer = browser.get("/metrics", "Authorization", "Basic cnVpOm15UGFzc3dvcmQ=");
            assertThat(answer.statusCode()).isEqualTo(200);
            assertThat(answer.body())
                    .contains(
                            "jangada_repository_up{cluster=\"production\"} 1",
                            "jangada_step_last_success_timestamp_seconds{cluster=\"production\",step=\"create\"} 0",
                            "certificate=\"jangada serve\"");
        }
    }
}
