package dev.jangada.notify.http;

import static dev.jangada.lab.FakeReceiver.SECRET;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.FakeReceiver.Request;
import dev.jangada.lab.pki.Authority;
import dev.jangada.notify.Failure;
import dev.jangada.notify.Failure.Kind;
import dev.jangada.notify.Notification;
import dev.jangada.notify.Samples;
import dev.jangada.notify.Sender;
import dev.jangada.notify.Topic;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("status")
@Timeout(300)
class HttpTargetsTest {

    private static final Notification INCIDENT = Samples.incident("O namespace produção foi excluído.");

    @TempDir
    Path folder;

    @AutoClose
    final FakeReceiver receiver;

    HttpTargetsTest() throws IOException {
        receiver = FakeReceiver.start();
    }

    private Endpoint endpoint(String url, Optional<Path> caFile, Map<String, String> environment) throws IOException {
        return new Endpoint(Files.writeString(folder.resolve("url"), url), caFile, environment);
    }

    private Endpoint endpoint(String url) throws IOException {
        return endpoint(url, Optional.empty(), Map.of());
    }

    private static Optional<Failure> send(Endpoint endpoint) {
        return Samples.SENDER.send(Webhook.generic(endpoint), INCIDENT);
    }

    private static void assertFailure(Optional<Failure> failure, Kind kind, String code) {
        assertThat(failure).map(Failure::kind).contains(kind);
        assertThat(failure.orElseThrow().reason().code()).isEqualTo(code);
        for (Throwable each = failure.orElseThrow().reason(); each != null; each = each.getCause()) {
            assertThat(each.toString()).doesNotContain(SECRET);
        }
    }

    @Test
    void postsJsonWithTheQueryAndTheLoginOfTheUrl() throws IOException {
        String url = receiver.url().replace("://", "://ana:s%40l@") + "?sp=%2Frun&sig=a-b";

        assertThat(send(endpoint(url))).isEmpty();

        assertThat(receiver.requests()).singleElement().satisfies(request -> {
            assertThat(request.target()).isEqualTo("/" + SECRET + "?sp=%2Frun&sig=a-b");
            assertThat(request.headers().getFirst("Content-Type")).startsWith("application/json");
            assertThat(request.headers().getFirst("Authorization")).isEqualTo("Basic YW5hOnNAbA==");
            assertThat(request.json()).isEqualTo(INCIDENT.json());
        });
    }

    @Test
    void uptimeKumaGetsTheStateInTheQueryAndNoTest() throws IOException {
        var ping = new PingUrl("ping", endpoint(receiver.url() + "/api/push/abc?status=up&msg=OK&ping="));
        for (boolean isProblem : List.of(true, false)) {
            var run = new Notification(
                    "1", "a", Topic.SCHEDULED_RUN, isProblem, Samples.TIME, "ação &status=up", "", Optional.empty());
            assertThat(Samples.SENDER.send(ping, run)).isEmpty();
        }
        var test = Notification.of("a", Topic.TEST, false, Samples.TIME, Locale.ENGLISH, "");
        assertFailure(Samples.SENDER.send(ping, test), Kind.PERMANENT, "push-not-tested");

        String start = "GET /" + SECRET + "/api/push/abc?ping=&msg=a%C3%A7%C3%A3o+%26status%3Dup&status=";
        assertThat(receiver.requests())
                .map(request -> request.method() + " " + request.target())
                .containsExactly(start + "down", start + "up");
    }

    @Test
    void readsAUrlAsWindowsWritesIt() throws IOException {
        Endpoint endpoint = endpoint("");
        String text = "\uFEFF\r\n " + receiver.url().replace("http", "HTTP") + "\u00A0\r\n";
        Files.writeString(endpoint.urlFile(), text, StandardCharsets.UTF_16LE);

        assertThat(send(endpoint)).isEmpty();
        assertThat(receiver.requests()).extracting(Request::target).containsExactly("/" + SECRET);
    }

    @Test
    void readsAUrlInQuotesOrAngleBrackets() throws IOException {
        for (String form : List.of("\"%s\"", "'%s'", "<%s>")) {
            assertThat(send(endpoint(form.formatted(receiver.url())))).isEmpty();
        }
        assertThat(receiver.requests()).extracting(Request::target).containsOnly("/" + SECRET);
    }

    @Test
    void retriesABusyServerAsLateAsItAsks() throws IOException {
        receiver.respond(429, Map.of("Retry-After", "7"), "");
        receiver.respond(500);
        var pauses = new ArrayList<Duration>();

        assertThat(Samples.sender(pauses::add).send(Webhook.generic(endpoint(receiver.url())), INCIDENT))
                .isEmpty();

        assertThat(pauses).containsExactly(Duration.ofSeconds(7), Duration.ofSeconds(2));
        assertThat(receiver.requests()).extracting(Request::json).hasSize(3).containsOnly(INCIDENT.json());
    }

    @Test
    void doesNotWaitForAServerThatAsksForALongPause() throws IOException {
        receiver.respond(429, Map.of("Retry-After", "3600"), "");

        assertFailure(send(endpoint(receiver.url())), Kind.TEMPORARY, "server-busy");
        assertThat(receiver.requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"500,TEMPORARY,server-busy,3", "400,REJECTED,content-refused,1", "404,PERMANENT,url-refused,1"})
    void explainsAStatusWithoutTheUrl(int status, Kind kind, String code, int attempts) throws IOException {
        receiver.respond(status, status, status);

        assertFailure(send(endpoint(receiver.url())), kind, code);
        assertThat(receiver.requests()).hasSize(attempts);
    }

    @ParameterizedTest
    @ValueSource(ints = {302, 307})
    void followsNoRedirect(int status) throws IOException {
        receiver.respond(status, Map.of("Location", receiver.url() + "/moved"), "");

        assertFailure(send(endpoint(receiver.url())), Kind.PERMANENT, "redirected");
        assertThat(receiver.requests()).hasSize(1);
    }

    @Test
    void givesUpOnASilentServerWithoutRepeatingTheMessage() throws IOException {
        receiver.respond(FakeReceiver.SILENCE);
        var impatient = new Sender(Duration.ofMillis(300), Samples.SENDER.backoff());

        assertFailure(
                impatient.send(Webhook.generic(endpoint(receiver.url())), INCIDENT), Kind.TEMPORARY, "no-response");
        assertThat(receiver.requests()).hasSizeLessThan(2);
    }

    @Test
    void explainsAClosedPort() throws IOException {
        try (var reserved = new Socket()) {
            reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertFailure(
                    send(endpoint("http://127.0.0.1:" + reserved.getLocalPort() + "/" + SECRET)),
                    Kind.TEMPORARY,
                    "cannot-connect");
        }
    }

    @Test
    void verifiesTheCaAndTheNameOfTheServer() throws IOException {
        Authority authority = Authority.create("private");
        Optional<Path> ca = Optional.of(
                Files.writeString(folder.resolve("ca.pem"), authority.self().certificatePem()));
        try (var right = FakeReceiver.start(authority.context(authority.server("s", "127.0.0.1")));
                var other = FakeReceiver.start(authority.context(authority.server("s", "other.example")))) {
            assertFailure(send(endpoint(right.url())), Kind.PERMANENT, "bad-certificate");
            assertFailure(send(endpoint(other.url(), ca, Map.of())), Kind.PERMANENT, "bad-certificate");
            assertThat(send(endpoint(right.url(), ca, Map.of()))).isEmpty();

            assertThat(right.requests()).hasSize(1);
            assertThat(other.requests()).isEmpty();
        }
    }

    /** The receiver plays the proxy, so the name in the URL is never resolved. */
    @Test
    void usesTheProxyOfTheEnvironmentWithItsLogin() throws IOException {
        String url = "http://chat.invalid/" + SECRET;
        receiver.respond(407, Map.of("Proxy-Authenticate", "Basic realm=\"proxy\""), "");

        assertThat(send(endpoint(
                        url, Optional.empty(), Map.of("http_proxy", "ana:s%40l@127.0.0.1:" + receiver.port()))))
                .isEmpty();

        Request last = receiver.requests().getLast();
        assertThat(last.target()).isEqualTo(url);
        assertThat(last.headers().getFirst("Proxy-Authorization")).isEqualTo("Basic YW5hOnNAbA==");
        assertFailure(
                send(endpoint(
                        url,
                        Optional.empty(),
                        Map.of("HTTP_PROXY", "socks5://u:" + SECRET + "@127.0.0.1:" + receiver.port()))),
                Kind.PERMANENT,
                "bad-proxy");
    }

    @Test
    void aProxyForHttpsSeesOnlyTheHost() throws Exception {
        Authority authority = Authority.create("private");
        Path ca = Files.writeString(folder.resolve("ca.pem"), authority.self().certificatePem());
        try (var chat = FakeReceiver.start(authority.context(authority.server("s", "chat.invalid")));
                var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var head = new FutureTask<>(() -> tunnel(proxy, chat.port()));
            Thread.startVirtualThread(head);
            Map<String, String> environment = Map.of("HTTPS_PROXY", "http://127.0.0.1:" + proxy.getLocalPort());

            assertThat(send(endpoint("https://chat.invalid/" + SECRET, Optional.of(ca), environment)))
                    .isEmpty();

            assertThat(head.get()).startsWith("CONNECT chat.invalid:443 ").doesNotContain(SECRET);
            assertThat(chat.requests()).extracting(Request::target).containsExactly("/" + SECRET);
        }
    }

    /** Connects one client to a port, whatever it asks for, and returns its request. */
    private static String tunnel(ServerSocket proxy, int port) throws IOException {
        try (Socket client = proxy.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            String head = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .collect(Collectors.joining("\n"));
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            Thread.startVirtualThread(
                    new FutureTask<>(() -> server.getInputStream().transferTo(client.getOutputStream())));
            try {
                client.getInputStream().transferTo(server.getOutputStream());
            } catch (SocketException reset) {
                // The client closes without waiting for the rest of the response.
            }
            return head;
        }
    }

    @ParameterizedTest
    @CsvSource({
        "chat.invalid/%s,BAD_URL",
        "https://chat.invalid/a %s,BAD_URL",
        "https://chat.invalid:99999/%s,BAD_URL",
        "file:///%s,BAD_URL",
        "http://ana:%s@chat.invalid/,PASSWORD_WITHOUT_TLS"
    })
    void refusesAUrlWithoutQuotingIt(String url, HttpMessage message) throws IOException {
        Endpoint endpoint = endpoint(url.replace("%s", SECRET));

        assertThatThrownBy(endpoint::check)
                .satisfies(hasProblem(message, endpoint.urlFile()))
                .hasNoCause();
    }

    @ParameterizedTest
    @CsvSource({"SCHEDULED_RUN,false,/", "SCHEDULED_RUN,true,/fail", "TEST,false,/log"})
    void aPingTellsTheStateByItsPath(Topic topic, boolean isProblem, String end) throws IOException {
        var ping = new PingUrl("ping", endpoint(receiver.url() + "/?create=1"));
        Notification result = Notification.of("production", topic, isProblem, Samples.TIME, Locale.ENGLISH, "why");

        assertThat(Samples.SENDER.send(ping, result)).isEmpty();

        assertThat(receiver.requests().getFirst().target()).isEqualTo("/" + SECRET + end + "?create=1");
        assertThat(receiver.requests().getFirst().body()).isEqualTo(result.plainText());
    }

    @Test
    void aPingThatTheMonitorIgnoresIsAFailure() throws IOException {
        receiver.respond(200, Map.of(), "OK (not found)");

        assertFailure(
                Samples.SENDER.send(new PingUrl("ping", endpoint(receiver.url())), INCIDENT),
                Kind.PERMANENT,
                "unknown-check");
    }
}
