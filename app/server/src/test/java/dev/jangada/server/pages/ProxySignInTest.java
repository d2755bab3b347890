package dev.jangada.server.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.AtomicFile;
import dev.jangada.server.http.HttpServer;
import dev.jangada.server.http.IdentityHeaders;
import dev.jangada.server.http.ReverseProxy;
import dev.jangada.server.login.Grants;
import dev.jangada.server.login.Role;
import dev.jangada.server.login.UserFile;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests to a single cluster as an authenticating proxy forwards them. Names in headers are only text; nothing connects to them. */
@Tag("gate")
@Tag("web-ui")
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProxySignInTest {

    private static final String TRUSTED = "127.0.0.1";
    private static final String OTHER = "127.0.0.2";
    private static final String HOST = "Host: backup.example.org";
    private static final String USER = "X-Forwarded-Email: joão@example.org";
    private static final String GROUPS = "X-Forwarded-Groups: ";

    private Path users;
    private Path log;
    private PageServer server;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        users = folder.resolve("users");
        log = folder.resolve(".local/state/jangada/audit.log");
        String lines = """
                ana:HASH:admin
                rui:HASH:staging=admin
                @operações:*:admin
                @acme:shop:*:production=view
                @everyone:*:monitor
                @testers:*:staging=admin
                """;
        AtomicFile.replace(users, lines.replace("HASH", SampleFleet.HASH).getBytes(StandardCharsets.UTF_8));
        ReverseProxy proxy = ReverseProxy.of("https://backup.example.org", HttpServer.LOOPBACK::equals)
                .withIdentity(new IdentityHeaders("X-Forwarded-Email", "X-Forwarded-Groups"));
        server = PageServer.start(
                new PageAccess(
                        HttpServer.LOOPBACK, 0, Optional.empty(), Optional.of(UserFile.of(users)), Optional.of(proxy)),
                SampleCluster.lost(folder).changeable(),
                (_, _) -> {});
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private String send(String from, String request, String form, String... headers) throws IOException {
        int port = URI.create(server.address()).getPort();
        try (var socket = new Socket(HttpServer.LOOPBACK, port, InetAddress.ofLiteral(from), 0)) {
            String text = request + " HTTP/1.0\r\n" + String.join("\r\n", headers) + "\r\n"
                    + (form.isEmpty() ? "" : "Content-Length: " + form.length() + "\r\n") + "\r\n" + form;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    /** A page that has only the frame, which names the user and the role. */
    private String frame(String groups) throws IOException {
        return send(TRUSTED, "GET /nothing", "", HOST, USER, GROUPS + groups);
    }

    private static int status(String response) {
        return Integer.parseInt(response.substring(9, 12));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            everyone                   | can monitor
            other, everyone, acme:shop | can view
            testers,everyone           | can monitor
            everyone,operações         | can restore and remove
            """)
    void theHighestRoleOfAllGroupsApplies(String groups, String rights) throws Exception {
        assertThat(frame(groups))
                .contains("joão@example.org · " + rights + "<")
                .doesNotContain("Set-Cookie", "/sign-out");
        assertThat(Files.readString(log)).contains("joão@example.org", "\"via\":\"proxy\"");
    }

    @ParameterizedTest
    @CsvSource({"''", "other", "Everyone", "testers", "ana"})
    void withoutAGroupForTheClusterThereIsNoAccess(String groups) throws Exception {
        for (String user : new String[] {USER, "X-Forwarded-Email: ana"}) {
            String page = send(TRUSTED, "GET /backups", "", HOST, user, GROUPS + groups);
            assertThat(status(page)).isEqualTo(403);
            assertThat(page).contains("name=\"password\"").doesNotContain("production");
            assertThat(status(send(TRUSTED, "GET /metrics", "", HOST, user, GROUPS + groups)))
                    .isIn(401, 403);
        }
    }

    @Test
    void headersCountOnlyFromTheProxyAndOnlyOnce() throws Exception {
        String admin = GROUPS + "operações";
        assertThat(status(send(OTHER, "GET /nothing", "", HOST, USER, admin))).isEqualTo(401);
        assertThat(status(send(OTHER, "GET /nothing", "", HOST, USER, admin, "X-Forwarded-For: " + TRUSTED)))
                .isEqualTo(401);
        assertThat(status(send(TRUSTED, "GET /nothing", "", HOST, admin))).isEqualTo(401);
        assertThat(status(send(TRUSTED, "GET /nothing", "", HOST, USER, admin, GROUPS + "everyone")))
                .isEqualTo(401);
        assertThat(status(send(TRUSTED, "GET /nothing", "", HOST, "X-Forwarded-Email: ana", USER, admin)))
                .isEqualTo(401);
        assertThat(status(send(TRUSTED, "GET /nothing", "", HOST, USER, admin, "X-Forwarded-For: " + OTHER)))
                .isEqualTo(404);
    }

    @Test
    void formsStillNeedTheirTokenHostAndOrigin() throws Exception {
        String admin = GROUPS + "operações";
        String form = "key=" + BrowserSession.formKey(send(TRUSTED, "GET /backups/create", "", HOST, USER, admin));
        String post = "POST /backups/create";
        assertThat(status(send(TRUSTED, post, "key=", HOST, USER, admin))).isEqualTo(403);
        assertThat(status(send(TRUSTED, post, form, HOST, "X-Forwarded-Email: eva", admin)))
                .as("the token of another user")
                .isEqualTo(403);
        assertThat(status(send(TRUSTED, post, form, HOST, USER, admin, "Origin: https://other.example.org")))
                .isEqualTo(403);
        assertThat(status(send(TRUSTED, post, form, "Host: other.example.org", USER, admin)))
                .isEqualTo(421);
        assertThat(Files.readString(log)).doesNotContain("backup-started");
        assertThat(status(send(TRUSTED, post, form, HOST, USER, admin, "Origin: https://backup.example.org")))
                .isEqualTo(303);
        assertThat(Files.readString(log)).contains("\"user\":\"joão@example.org\",\"action\":\"backup-started\"");
    }

    @Test
    void aChangedGroupAppliesToTheNextRequest() throws Exception {
        UserFile.putGroup(users, "interns", Grants.everywhere(Role.VIEW));
        Files.setLastModifiedTime(users, FileTime.fromMillis(1000));
        assertThat(frame("interns")).contains("can view");
        UserFile.putGroup(users, "interns", Grants.parse("staging=view").orElseThrow());
        assertThat(status(frame("interns"))).isEqualTo(403);
    }

    @Test
    void groupsHaveNoAccessWhileTheUsersFileIsGone() throws Exception {
        assertThat(status(frame("operações"))).isEqualTo(404);
        Path away = Files.move(users, users.resolveSibling("away"));
        try {
            assertThat(status(frame("operações"))).isEqualTo(503);
        } finally {
            Files.move(away, users);
        }
        assertThat(status(frame("operações"))).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({"ana, 404", "rui, 403"})
    void localUsersSignInWithAndWithoutTheProxy(String user, int status) throws Exception {
        String signedIn =
                send(OTHER, "POST /sign-in", "user=" + user + "&password=" + SampleFleet.PASSWORD, "Host: localhost");
        String cookie = "Cookie: " + signedIn.replaceFirst("(?s).*Set-Cookie: ([^;]+);.*", "$1");
        assertThat(status(send(OTHER, "GET /nothing", "", "Host: localhost", cookie)))
                .isEqualTo(status);
        assertThat(status(send(TRUSTED, "GET /nothing", "", HOST, cookie, USER, GROUPS + "other")))
                .isEqualTo(status);
    }

    @Test
    void aGroupLineIsNoAccount() throws Exception {
        assertThat(status(send(OTHER, "POST /sign-in", "user=%40everyone&password=*", HOST)))
                .isEqualTo(401);
    }
}
