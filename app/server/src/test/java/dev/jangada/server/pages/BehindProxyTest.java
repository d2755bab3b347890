package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.files.AtomicFile;
import dev.jangada.problem.Problem;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.http.ReverseProxy;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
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

/** Requests as a reverse proxy forwards them after it has ended TLS. The addresses in headers are only text; nothing connects to them. */
@Tag("gate")
@Tag("web-ui")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BehindProxyTest {

    /** The hash of "myPassword", with a low cost. */
    private static final String HASH = "$2y$05$c4WoMPo3SXsafkva.HHa6uXQZWr7oboPiC2bT/r7q1BB8I2s0BRqC";

    private static final String HOST = "Host: backup.example.org";
    private static final String ORIGIN = "Origin: https://backup.example.org";
    private static final String PASSWORD = "user=ana&password=myPassword";

    private static final ReverseProxy PROXY =
            ReverseProxy.of("https://Backup.example.org:443/ops/jangada/", HttpServer.LOOPBACK::equals);

    private final List<String> links = new CopyOnWriteArrayList<>();
    private Path log;
    private PageServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        Path users = folder.resolve("users");
        AtomicFile.replace(users, ("ana:" + HASH + "\n").getBytes(StandardCharsets.UTF_8));
        log = folder.resolve(".local/state/jangada/audit.log");
        server = PageServer.start(
                new PageAccess(
                        HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(users)), Optional.of(PROXY)),
                SampleCluster.lost(folder).served(),
                (_, link) -> links.add(link));
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private String send(String request, String form, String... headers) throws IOException {
        return send(HttpServer.LOOPBACK, request, form, headers);
    }

    /** HTTP/1.0, as nginx speaks by default. Java's client does not let a test set the Host header. */
    private String send(InetAddress from, String request, String form, String... headers) throws IOException {
        try (var socket =
                new Socket(HttpServer.LOOPBACK, URI.create(server.address()).getPort(), from, 0)) {
            String text = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n"
                    + (form.isEmpty() ? "" : "Content-Length: " + form.length() + "\r\n") + "\r\n" + form;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @CsvSource({"/ops/jangada, backup.example.org", "'', 127.0.0.1:8080"})
    void everyAddressStaysBelowThePrefix(String forwardedPrefix, String host) throws Exception {
        String form = send("GET " + forwardedPrefix + "/backups", "", "Host: " + host);
        assertThat(form).contains("action=\"/ops/jangada/sign-in?to=%2Fbackups\"");
        String signedIn = send("POST " + forwardedPrefix + "/sign-in?to=%2Fbackups", PASSWORD, "Host: " + host, ORIGIN);
        assertThat(signedIn)
                .contains("0; url=/ops/jangada/backups", "; Path=/ops/jangada/; HttpOnly; SameSite=Strict; Secure");
        String cookie = "Cookie: " + signedIn.replaceFirst("(?s).*Set-Cookie: (__Secure-[^;]+);.*", "$1");

        String page = send("GET " + forwardedPrefix + "/nothing", "", "Host: " + host, cookie);
        assertThat(Pattern.compile("(?:href|src|action)=\"([^#\"][^\"]*)")
                        .matcher(page)
                        .results()
                        .map(found -> found.group(1)))
                .hasSizeGreaterThan(10)
                .allMatch(address -> address.startsWith("/ops/jangada/"));
        assertThat(send(
                        "POST " + forwardedPrefix + "/backups/create",
                        "key=" + BrowserSession.formKey(page),
                        "Host: " + host,
                        ORIGIN,
                        cookie,
                        "Referer: https://backup.example.org/ops/jangada/backups"))
                .as("a viewer starts no backup; the language link leads to the page with the form")
                .contains(" 403 ", "href=\"/ops/jangada/backups?lang=pt-BR\"");
        assertThat(links).as("a link would be in the log of a service").isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "other.example.org, https://other.example.org, 421",
        "backup.example.org, https://other.example.org, 403",
        "backup.example.org, http://backup.example.org, 403"
    })
    void otherNamesAndOriginsAreStillRefused(String host, String origin, int status) throws Exception {
        assertThat(send("POST /ops/jangada/sign-in", PASSWORD, "Host: " + host, "Origin: " + origin))
                .contains(" " + status + " ", "--public-url");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        127.0.0.1 | 192.0.2.9            | 192.0.2.1           | 192.0.2.1
        127.0.0.1 | 192.0.2.9, 192.0.2.2 | 127.0.0.1           | 192.0.2.2
        127.0.0.1 | 192.0.2.9            | 192.0.2.3:4711      | 192.0.2.3
        127.0.0.1 | 192.0.2.9            | [2001:db8::1]:4711  | 2001:db8:0:0:0:0:0:1
        127.0.0.1 | 192.0.2.9            | unknown             | 127.0.0.1
        127.0.0.2 | 192.0.2.9            | 192.0.2.4           | 127.0.0.2
        """)
    void onlyTrustedProxiesNameTheClient(String peer, String firstLine, String lastLine, String client)
            throws Exception {
        send(
                InetAddress.ofLiteral(peer),
                "POST /sign-in",
                PASSWORD,
                HOST,
                "X-Forwarded-For: " + firstLine,
                "X-Forwarded-For: " + lastLine);

        assertThat(Files.readAllLines(log).getLast()).contains("\"from\":\"" + client + "\"");
    }

    @Test
    void wrongPasswordsOfOneClientDoNotLockOutAnother() throws Exception {
        for (int i = 0; i < 10; i++) {
            send("POST /sign-in", "user=ana&password=wrong", HOST, "X-Forwarded-For: 192.0.2.20");
        }

        assertThat(send("POST /sign-in", PASSWORD, HOST, "X-Forwarded-For: 192.0.2.20"))
                .contains(" 429 ");
        assertThat(send("POST /sign-in", PASSWORD, HOST, "X-Forwarded-For: 192.0.2.21"))
                .contains("Set-Cookie");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://a.example",
                "a.example",
                "https://a.example/x?y",
                "https://u@a.example",
                "https://a.example/../x",
                "https://a.example//x",
                "https://a.example/x;y"
            })
    void aPublicUrlIsHttpsWithAPlainPath(String url) {
        assertThatThrownBy(() -> ReverseProxy.of(url, _ -> false))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("bad-public-url"));
    }

    @Test
    void aProxyNeedsUsersEvenOnLoopback() {
        assertThatThrownBy(() ->
                        new PageAccess(HttpServer.LOOPBACK, 0, Optional.empty(), Optional.empty(), Optional.of(PROXY)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.code()).isEqualTo("needs-users"));
    }
}
