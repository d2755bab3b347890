package dev.jangada.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("web-ui")
@Timeout(60)
class HttpsServerTest {

    private static final ServerCertificate CERTIFICATE = ServerCertificate.create();

    private static HttpRequest.Builder request(HttpsServer server, String path) {
        return HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port() + path));
    }

    @ParameterizedTest
    @EnumSource
    void aRequestReachesTheHandlerAsItWasSent(HttpClient.Version version) throws Exception {
        RequestHandler echo = (request, response) -> response.send(
                201,
                "text/plain",
                (request.method()
                                + request.path()
                                + request.parameter("q")
                                + request.header("X-A")
                                + request.header("Cookie")
                                + request.host()
                                + new String(request.body(), StandardCharsets.UTF_8))
                        .getBytes(StandardCharsets.UTF_8));
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, echo);
                HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), version)) {
            var answer = TrustingClient.send(
                    client,
                    request(server, "/a%2Fb/c+d?q=x%3Dy+z&q=2")
                            .header("X-A", "1")
                            // Over HTTP/2 they are sent one by one, as browsers do.
                            .header("Cookie", "a=1")
                            .header("Cookie", "b=2")
                            .POST(HttpRequest.BodyPublishers.ofString("é"))
                            .build(),
                    BodyHandlers.ofString());
            assertThat(answer.version()).isEqualTo(version);
            assertThat(answer.statusCode()).isEqualTo(201);
            assertThat(answer.headers().firstValue("Cache-Control")).hasValue("no-store");
            assertThat(answer.body()).isEqualTo("POST[a/b, c+d]x=y z1a=1; b=2127.0.0.1:" + server.port() + "é");
        }
    }

    /** Anyone can send them, also without a login. */
    @ParameterizedTest
    @EnumSource
    void headersThatWouldFillMemoryReachNoHandler(HttpClient.Version version) throws Exception {
        var reached = new AtomicLong();
        RequestHandler counting = (request, response) -> reached.incrementAndGet();
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, counting);
                HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), version)) {
            HttpRequest.Builder oneLong = request(server, "/").header("X-A", "x".repeat(100_000));
            HttpRequest.Builder many = request(server, "/");
            for (int i = 0; i < 100; i++) {
                many.header("X-" + i, "x".repeat(1000));
            }
            for (HttpRequest.Builder large : List.of(oneLong, many)) {
                try {
                    int status = TrustingClient.send(client, large.build(), BodyHandlers.discarding())
                            .statusCode();
                    assertThat(status).isBetween(400, 499);
                } catch (IOException cutOff) {
                    // A refusal too.
                }
            }
            assertThat(reached).hasValue(0);
        }
    }

    /** They must not fill memory together either: anyone can send them, also without a login. */
    @Test
    void bodiesFindNoRoomWhileOthersTakeIt() throws Exception {
        var isHeld = new CountDownLatch(1);
        var mayEnd = new CompletableFuture<Void>();
        RequestHandler holding = (request, response) -> {
            if (request.path().isEmpty()) {
                isHeld.countDown();
                mayEnd.join();
            }
            response.send(200, "text/plain", request.body());
        };
        var limits = new ListeningServer.Limits(1000, 1500, org.apache.hc.core5.util.Timeout.ofMinutes(1));
        try (ListeningServer server = ListeningServer.start(
                        new InetSocketAddress(HttpServer.LOOPBACK, 0), Optional.empty(), limits, holding);
                HttpClient client = HttpClient.newHttpClient()) {
            var first = client.sendAsync(body(server, "/", 1000), BodyHandlers.ofByteArray());
            assertThat(isHeld.await(30, TimeUnit.SECONDS)).isTrue();
            var refused = client.send(body(server, "/next", 1000), BodyHandlers.ofString());
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.headers().firstValue("Retry-After")).hasValue("5");
            assertThat(client.send(body(server, "/small", 100), BodyHandlers.ofByteArray())
                            .body())
                    .hasSize(100);
            mayEnd.complete(null);
            assertThat(first.join().body()).hasSize(1000);
            assertThat(client.send(body(server, "/next", 1000), BodyHandlers.ofByteArray())
                            .body())
                    .hasSize(1000);
        }
    }

    private static HttpRequest body(ListeningServer server, String path, int bytes) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                .version(HttpClient.Version.HTTP_1_1)
                .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[bytes]))
                .build();
    }

    /** {@code jangada serve --address} takes any address of this machine, and must then answer under it. */
    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1", "127.0.0.2", "[::1]", "[0:0:0:0:0:0:0:1]"})
    void aLocalServerAnswersUnderEveryAddressOfThisMachineAlone(String name) {
        var names = SameOrigin.local("http", (request, response) -> {}).names();
        assertThat(names)
                .accepts(name)
                .rejects(name + ".evil.example", "evil.example", "192.0.2.1", "[2001:db8::1]", "");
    }

    @Test
    void whoFindsNoPlaceIsToldSoAndAsksAgain() throws IOException {
        var full = new RequestLimit(0, Duration.ZERO, (request, response) -> response.status(204));
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, full);
                HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), HttpClient.Version.HTTP_1_1)) {
            var answer = TrustingClient.send(
                    client,
                    request(server, "/").header("Accept-Language", "pt-BR").build(),
                    BodyHandlers.ofString());
            assertThat(answer.statusCode()).isEqualTo(503);
            assertThat(answer.headers().firstValue("Retry-After")).hasValue("5");
            assertThat(answer.body()).contains("Recarregue a página");
        }
    }

    @Test
    void aPathIsOneLineOfALogWithoutItsParameters() {
        assertThat(Request.forPage("/a%0Ab/c?key=secret").loggedPath()).isEqualTo("/a?b/c");
    }

    /** A client that reads slowly slows the handler, instead of filling memory. */
    @ParameterizedTest
    @EnumSource
    void aLargeAnswerIsNeverHeldWhole(HttpClient.Version version) throws Exception {
        int pieces = 640;
        byte[] piece = new byte[100_000];
        var written = new AtomicLong();
        RequestHandler large = (request, response) -> {
            for (int i = 0; i < pieces; i++) {
                response.body().write(piece);
                written.addAndGet(piece.length);
            }
        };
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, large);
                HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), version);
                InputStream body = TrustingClient.send(
                                client, request(server, "/").build(), BodyHandlers.ofInputStream())
                        .body()) {
            long read = body.readNBytes(1_000_000).length;
            // What the handler may be ahead by is in buffers of both sides and of the system.
            assertThat(written.get()).isLessThan((long) pieces * piece.length / 2);
            read += body.transferTo(java.io.OutputStream.nullOutputStream());
            assertThat(read).isEqualTo((long) pieces * piece.length);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anErrorIsAnAnswerAsLongAsThatIsPossible(HttpClient.Version version) throws Exception {
        RequestHandler broken = (request, response) -> {
            response.header("X-A", "1").body().write(new byte[request.path().isEmpty() ? 10 : 1_000_000]);
            throw new IllegalStateException("a bug, for this test");
        };
        var counts = new AnswerCounts();
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, counts.of(broken));
                HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), version)) {
            var early = TrustingClient.send(client, request(server, "/").build(), BodyHandlers.ofString());
            assertThat(early.statusCode()).isEqualTo(500);
            assertThat(early.body()).isEmpty();
            assertThat(early.headers().firstValue("X-A")).isEmpty();
            assertThatThrownBy(() ->
                            TrustingClient.send(client, request(server, "/late").build(), BodyHandlers.ofByteArray()))
                    .isInstanceOf(IOException.class);
            assertThat(counts.now()).isEqualTo(Map.of(500, 1L, 200, 1L));
        }
    }

    /** As informers do that end: 100 answers without an end, on one connection. */
    @Test
    void clientsThatLeaveAreNoticed() throws Exception {
        int watches = 100;
        var begun = new CountDownLatch(watches);
        var left = new CountDownLatch(watches);
        RequestHandler quiet = (request, response) -> {
            response.body().flush();
            begun.countDown();
            response.awaitLeaving(Duration.ofMinutes(1));
            left.countDown();
        };
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, quiet)) {
            HttpClient client = TrustingClient.of(CERTIFICATE.certificate(), HttpClient.Version.HTTP_2);
            long threads = threadsOfTheServer();
            for (int i = 0; i < watches; i++) {
                var _ = TrustingClient.sendAsync(
                        client, request(server, "/" + i).build(), BodyHandlers.ofInputStream());
            }
            assertThat(begun.await(30, TimeUnit.SECONDS)).isTrue();
            assertThat(threadsOfTheServer()).isLessThan(threads + watches / 4);
            client.shutdownNow();
            assertThat(left.await(30, TimeUnit.SECONDS)).isTrue();
        }
    }

    private static long threadsOfTheServer() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !thread.getName().startsWith("HttpClient"))
                .count();
    }

    /** It is sent as kubectl would send it, and its answer is awaited. */
    @Test
    void theServerCanAskItself() throws IOException {
        var asked = new ArrayList<String>();
        RequestHandler noting = (request, response) -> {
            asked.add(request.method() + " " + request.host() + request.path());
            response.send(401, "text/plain", new byte[100]);
        };
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, noting)) {
            server.tryOut(CERTIFICATE);
            assertThat(asked).containsExactly("GET 127.0.0.1[]");
            // Another server at its port would not be believed.
            assertThatThrownBy(
                            () -> TrialRequest.send(ServerCertificate.create().certificate(), server.port()))
                    .isInstanceOf(IOException.class);
        }
        assertThat(asked).hasSize(1);
    }

    @Test
    void aPortThatIsInUseIsSaidToBe() throws IOException {
        RequestHandler nothing = (request, response) -> response.status(204);
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, nothing)) {
            assertThatThrownBy(() -> HttpsServer.start(server.port(), CERTIFICATE, nothing))
                    .isInstanceOf(BindException.class);
        }
    }

    /** For a minute after it has closed a connection, the kernel gives a port only to those who want it all the same. */
    @Test
    void aServerThatIsStartedAgainGetsItsPort() throws IOException {
        RequestHandler nothing = (request, response) -> response.send(200, "text/plain", new byte[] {'a'});
        InetAddress here = InetAddress.getLoopbackAddress();
        int port;
        try (HttpServer server = HttpServer.start(here, 0, Optional.empty(), nothing);
                var client = new Socket(here, server.port())) {
            port = server.port();
            client.setSoTimeout(20_000);
            client.getOutputStream()
                    .write("GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(client.getInputStream().readAllBytes()).isNotEmpty();
        }
        HttpServer.start(here, port, Optional.empty(), nothing).close();
    }

    /** Of the whole network, only this machine reaches it: what the kernel says of the port. */
    @Test
    void itListensOnLoopbackAlone() throws IOException {
        RequestHandler nothing = (request, response) -> response.status(204);
        try (HttpsServer server = HttpsServer.start(0, CERTIFICATE, nothing)) {
            String port = ":%04X ".formatted(server.port());
            String listening = " 0A ";
            List<String> sockets = Stream.of("/proc/net/tcp", "/proc/net/tcp6")
                    .map(Path::of)
                    .filter(Files::exists)
                    .flatMap(HttpsServerTest::lines)
                    .filter(line -> line.contains(port) && line.contains(listening))
                    .toList();
            assertThat(sockets).hasSize(1);
            // 127.0.0.1 in the order of this machine's bytes, also as an address of IPv6.
            assertThat(sockets.getFirst()).contains("0100007F" + port);
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
