package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Background;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.cluster.client.Environment;
import dev.jangada.kube.cluster.client.Kubeconfig;
import dev.jangada.kube.cluster.client.ProxyServer;
import dev.jangada.kube.cluster.client.ServerAddress;
import dev.jangada.kube.cluster.client.Timeouts;
import dev.jangada.kube.cluster.client.WebSocket;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which proxy is taken, and that tunnels through one work. */
@Tag("gate")
@Tag("objects")
@Timeout(60)
class ProxyServerTest {

    private static final Authority AUTHORITY = Authority.create("right");

    @TempDir
    Path folder;

    private KubeconfigContext access(String server, String cluster) throws IOException {
        byte[] pem = AUTHORITY.self().certificatePem().getBytes(StandardCharsets.UTF_8);
        Path file = Files.writeString(folder.resolve("config"), """
                current-context: c
                clusters: [{name: c, cluster: {server: "%s", certificate-authority-data: %s %s}}]
                contexts: [{name: c, context: {cluster: c}}]
                """.formatted(
                        server, Base64.getEncoder().encodeToString(pem), cluster));
        return new KubeconfigContext(Optional.of(file), Optional.empty(), "live");
    }

    private Optional<ProxyServer> proxy(String server, String cluster, Map<String, String> variables)
            throws IOException {
        var environment = new Environment(variables);
        Kubeconfig kubeconfig = Kubeconfig.load(access(server, cluster).kubeconfig(), Optional.empty(), environment);
        return ProxyServer.of(kubeconfig, environment, ServerAddress.of(kubeconfig));
    }

    @ParameterizedTest
    @CsvSource({
        "https://far.example, HTTPS_PROXY, proxy.example:8080, proxy.example:8080",
        "https://far.example, https_proxy, http://proxy.example, proxy.example:80",
        "http://far.example, HTTP_PROXY, http://proxy.example:3128/, proxy.example:3128",
        "http://far.example, HTTPS_PROXY, http://proxy.example:3128, ''",
        "https://127.0.0.1:6443, HTTPS_PROXY, http://proxy.example:3128, ''"
    })
    void takesTheEnvironmentsProxy(String server, String variable, String value, String address) throws IOException {
        Optional<ProxyServer> proxy = proxy(server, "", Map.of(variable, value));
        assertThat(proxy.map(each -> each.host() + ":" + each.port()).orElse(""))
                .isEqualTo(address);
    }

    @Test
    void theEnvironmentsProxyIsNotForWhatItsListNames() throws IOException {
        Map<String, String> variables = Map.of("HTTPS_PROXY", "p:1", "NO_PROXY", "corp.local:443,10.0.0.0/8");
        assertThat(proxy("https://api.corp.local", "", variables)).isEmpty();
        assertThat(proxy("https://10.1.2.3:6443", "", variables)).isEmpty();
        assertThat(proxy("https://api.corp.local:6443", "", variables)).isPresent();
        assertThat(proxy("https://10.1.2.3:6443", ", proxy-url: \"http://q:2\"", variables))
                .as("the kubeconfig's proxy is for all")
                .hasValueSatisfying(proxy -> assertThat(proxy.port()).isEqualTo(2));
    }

    @ParameterizedTest
    @CsvSource({
        "socks4://u:verysecret@p:1080, proxy-not-supported",
        "ftp://u:verysecret@p:1080, proxy-not-supported",
        "http://u:verysecret@p x:1, bad-proxy",
        "http://u:verysecret@p_q:1, bad-proxy",
        "http://u:verysecret@p:99999, bad-proxy"
    })
    void saysWhichProxiesItDoesNotKnow(String url, String code) {
        assertThatThrownBy(() -> proxy("https://far.example", ", proxy-url: \"" + url + "\"", Map.of()))
                .isInstanceOfSatisfying(Problem.class, problem -> {
                    assertThat(problem.code()).isEqualTo(code);
                    assertThat(problem).hasNoCause();
                    assertThat(problem.getMessage()).doesNotContain("verysecret");
                });
    }

    @Test
    void showsTheProxyWhoAsksAndTheServerNothingOfIt() throws IOException {
        try (FakeApiServer server = FakeApiServer.overTls(AUTHORITY.context(AUTHORITY.server("s", "127.0.0.1")));
                var proxy = new FakeProxy("Proxy-Authorization: Basic YW5uOnM6IHA=")) {
            KubeconfigContext access =
                    access(server.url(), ", proxy-url: \"http://ann:s%%3A%%20p@127.0.0.1:%d\"".formatted(proxy.port()));
            try (LiveSource source = LiveCluster.open(access, Environment.ofProcess(), KindReaderTest.SHORT)) {
                assertThat(source.provenance().kubernetesVersion()).hasValue("v1.30.0");
            }
            assertThat(proxy.heads())
                    .isNotEmpty()
                    .allSatisfy(head -> assertThat(head).startsWith("CONNECT 127.0.0.1:"));
            assertThat(server.requests())
                    .isNotEmpty()
                    .allSatisfy(request -> assertThat(request.headers()).doesNotContainKey("Proxy-authorization"));
        }
    }

    @ParameterizedTest
    @CsvSource({"http", "https", "socks5"})
    void aWebSocketWorksThroughTheTunnel(String scheme) throws IOException, ApiStatusException {
        SSLContext tls = AUTHORITY.context(AUTHORITY.server("s", "127.0.0.1"));
        try (ServerSocket server =
                        tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
                FakeProxy proxy = scheme.equals("https") ? FakeProxy.overTls(tls) : new FakeProxy("");
                var received = Background.start(() -> answerWebSocket(server))) {
            KubeconfigContext access = access(
                    "https://127.0.0.1:" + server.getLocalPort(),
                    ", proxy-url: \"%s://127.0.0.1:%d\"".formatted(scheme, proxy.port()));
            var environment = Environment.ofProcess();
            Kubeconfig kubeconfig = Kubeconfig.load(access.kubeconfig(), Optional.empty(), environment);
            try (ApiClient api = ApiClient.of(kubeconfig, environment, Timeouts.DEFAULT, _ -> {});
                    WebSocket socket = api.webSocket("/", List.of("new", "old"))) {
                var message = new byte[1];
                assertThat(socket.nextMessage()).isTrue();
                assertThat(socket.read(message, 0, 1)).isOne();
                // The connection must outlast a read that times out.
                socket.expireIn(Duration.ofMillis(100));
                assertThatThrownBy(socket::nextMessage).isInstanceOf(WebSocket.ExpiredException.class);
                socket.send(message);
                assertThat(received.await()).isEqualTo('x');
            }
            assertThat(proxy.heads()).hasSize(1);
        }
    }

    /** Accepts a WebSocket, sends a message together with the headers, and returns the message of one byte that it receives. */
    private static int answerWebSocket(ServerSocket server) {
        try (Socket client = server.accept()) {
            var input = new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.ISO_8859_1));
            String key = input.lines()
                    .takeWhile(line -> !line.isEmpty())
                    .filter(line -> line.startsWith("Sec-WebSocket-Key: "))
                    .map(line -> line.substring(line.indexOf(' ') + 1) + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11")
                    .collect(Collectors.joining());
            byte[] accept = MessageDigest.getInstance("SHA-1").digest(key.getBytes(StandardCharsets.ISO_8859_1));
            client.getOutputStream()
                    .write(("HTTP/1.1 101 OK\r\nSec-WebSocket-Protocol: old\r\nSec-WebSocket-Accept: "
                                    + Base64.getEncoder().encodeToString(accept) + "\r\n\r\n\202\001x")
                            .getBytes(StandardCharsets.ISO_8859_1));
            var frame = new int[7];
            for (int i = 0; i < frame.length; i++) {
                frame[i] = input.read();
            }
            return frame[6] ^ frame[2];
        } catch (IOException | NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void saysThatItIsTheProxyWhoseCertificateIsRefused() throws IOException {
        Authority stranger = Authority.create("stranger");
        try (FakeApiServer server = FakeApiServer.overTls(AUTHORITY.context(AUTHORITY.server("s", "127.0.0.1")));
                var proxy = FakeProxy.overTls(stranger.context(stranger.server("p", "127.0.0.1")))) {
            KubeconfigContext access =
                    access(server.url(), ", proxy-url: \"https://127.0.0.1:%d\"".formatted(proxy.port()));
            assertThatThrownBy(() -> LiveCluster.open(access, Environment.ofProcess(), KindReaderTest.SHORT))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("bad-proxy-certificate"));
            assertThat(server.requests()).isEmpty();
        }
    }

    /** The server is not on this machine, by its name, and only the proxy can tell where it is. */
    @Test
    void warnsOfAServerThatIsReachedWithoutTls() throws IOException {
        try (FakeApiServer server = FakeApiServer.of(request -> Optional.empty());
                var proxy = new FakeProxy("")) {
            KubeconfigContext access = access(
                    "http://api.invalid:" + server.port(),
                    ", proxy-url: \"socks5://127.0.0.1:%d\"".formatted(proxy.port()));
            try (LiveSource source = LiveCluster.open(access, Environment.ofProcess(), KindReaderTest.SHORT)) {
                assertThat(source.warnings())
                        .singleElement()
                        .satisfies(warning -> assertThat(warning.code()).isEqualTo("unencrypted"));
            }
        }
    }

    @Test
    void saysThatTheProxyWantsToKnowWhoAsks() throws IOException {
        try (FakeApiServer server = FakeApiServer.overTls(AUTHORITY.context(AUTHORITY.server("s", "127.0.0.1")));
                var proxy = new FakeProxy("Proxy-Authorization: other")) {
            KubeconfigContext access =
                    access(server.url(), ", proxy-url: \"http://127.0.0.1:%d\"".formatted(proxy.port()));
            assertThatThrownBy(() -> LiveCluster.open(access, Environment.ofProcess(), KindReaderTest.SHORT))
                    .isInstanceOfSatisfying(
                            Problem.class, problem -> assertThat(problem.code()).isEqualTo("proxy-login"));
        }
    }
}
