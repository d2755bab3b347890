package dev.jangada.cli;

import dev.jangada.cli.AotTrainingBucket.Answer;
import dev.jangada.kube.model.BuiltinKinds;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;

/**
 * The API server of the {@link AotTraining}. It has two kinds with some thousand objects; and, behind the path {@link #EMPTY}, all kinds
 * without objects, where objects can be created. So the runtime also learns TLS, long lists and many writes. It also serves the
 * {@link AotTrainingBucket}.
 */
final class AotTrainingServer implements AutoCloseable {

    /** The path of the server without objects. */
    static final String EMPTY = "/empty";

    private static final char[] PASSWORD = "rehearsal".toCharArray();
    private static final int OBJECTS = 3_000;

    private static final String DISCOVERY = """
            {"kind":"APIGroupDiscoveryList","apiVersion":"apidiscovery.k8s.io/v2","items":[%s]}""";
    private static final String CORE = """
            {"metadata":{},"versions":[{"version":"v1","resources":[
            {"resource":"configmaps","responseKind":{"kind":"ConfigMap"},"scope":"Namespaced","singularResource":"configmap","shortNames":["cm"],"verbs":["create","get","list"]},
            {"resource":"namespaces","responseKind":{"kind":"Namespace"},"scope":"Cluster","singularResource":"namespace","shortNames":["ns"],"verbs":["create","get","list"]}]}]}""";
    private static final String NAMESPACE = """
            {"kind":"Namespace","apiVersion":"v1","metadata":{"name":"%s","uid":"u","resourceVersion":"1","creationTimestamp":"2026-01-01T00:00:00Z"},"spec":{"finalizers":["kubernetes"]}}""";
    private static final String LIST = """
            {"kind":"%sList","apiVersion":"v1","metadata":{"resourceVersion":"1"%s},"items":[%s]}""";
    private static final String VERSION = "{\"gitVersion\":\"v1.36.0\"}";
    private static final String CONFIG_MAP = """
            {"metadata":{"name":"m-%d","namespace":"shop","uid":"u-%1$d","resourceVersion":"%1$d","creationTimestamp":"2026-01-01T00:00:00Z","labels":{"app":"web"},"managedFields":[{"manager":"kubectl","operation":"Update","fieldsType":"FieldsV1","fieldsV1":{"f:data":{}}}]},"data":{"a":"é \\"quoted\\"","b":"line\\nline"}}""";

    private final SSLServerSocket socket;
    private final AotTrainingBucket bucket = new AotTrainingBucket();

    private AotTrainingServer(SSLServerSocket socket) {
        this.socket = socket;
    }

    /**
     * Starts the server on loopback.
     *
     * @param keyStore the server's key, PKCS #12
     */
    static AotTrainingServer start(Path keyStore) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream in = Files.newInputStream(keyStore)) {
            store.load(in, PASSWORD);
        }
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        var server = new AotTrainingServer((SSLServerSocket)
                context.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress()));
        Thread.ofVirtual().start(server::accept);
        return server;
    }

    String url() {
        return "https://127.0.0.1:" + socket.getLocalPort();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                Thread.ofVirtual().start(() -> serve(connection));
            } catch (IOException _) {
                // Closed: the rehearsal is over.
            }
        }
    }

    private void serve(Socket connection) {
        // One character is one byte.
        try (connection;
                var in = new BufferedReader(
                        new InputStreamReader(connection.getInputStream(), StandardCharsets.ISO_8859_1))) {
            OutputStream out = connection.getOutputStream();
            for (String request = in.readLine(); request != null; request = in.readLine()) {
                var headers = new HashMap<String, String>();
                for (String header = in.readLine(); header != null && !header.isEmpty(); header = in.readLine()) {
                    String[] parts = header.split(":", 2);
                    headers.put(parts[0].toLowerCase(Locale.ROOT), parts[1].strip());
                }
                if (headers.containsKey("expect")) {
                    out.write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                }
                int length = Integer.parseInt(headers.getOrDefault("content-length", "0"));
                var sent = new char[length];
                for (int read = 0; read < length; ) {
                    read += Math.max(0, in.read(sent, read, length - read));
                }
                String method = request.split(" ")[0];
                String url = request.split(" ")[1];
                Answer answer = url.startsWith(AotTrainingBucket.PATH)
                        ? bucket.answer(method, url, headers.getOrDefault("range", ""), new String(sent))
                        : new Answer(200, new String(answer(url, new String(sent)), StandardCharsets.ISO_8859_1));
                byte[] body = answer.body().getBytes(StandardCharsets.ISO_8859_1);
                out.write(("HTTP/1.1 " + answer.status() + " OK\r\nContent-Type: application/json\r\nDate: "
                                + DateTimeFormatter.RFC_1123_DATE_TIME.format(ZonedDateTime.now(ZoneOffset.UTC))
                                + "\r\nContent-Length: " + body.length + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
                out.write(body, 0, method.equals("HEAD") ? 0 : body.length);
                out.flush();
            }
        } catch (IOException _) {
            // The client has gone.
        }
    }

    private static byte[] answer(String url, String sent) {
        if (!sent.isEmpty()) {
            // Created and changed objects are returned as they were sent.
            return sent.replaceFirst("\"metadata\":\\{", "\"metadata\":{\"uid\":\"u\",\"resourceVersion\":\"2\",")
                    .getBytes(StandardCharsets.ISO_8859_1);
        }
        String path = url.replaceAll("\\?.*", "");
        String answer = path.startsWith(EMPTY) ? ofEmpty(path.substring(EMPTY.length())) : ofFull(url, path);
        return answer.getBytes(StandardCharsets.UTF_8);
    }

    private static String ofFull(String url, String path) {
        return switch (path) {
            case "/api" -> DISCOVERY.formatted(CORE);
            case "/apis" -> DISCOVERY.formatted("");
            case "/version" -> VERSION;
            case "/api/v1/configmaps" -> list(url);
            case "/api/v1/namespaces" -> LIST.formatted("Namespace", "", NAMESPACE.formatted("shop"));
            default -> NAMESPACE.formatted(path.substring(path.lastIndexOf('/') + 1));
        };
    }

    private static String ofEmpty(String path) {
        String last = path.substring(path.lastIndexOf('/') + 1);
        return switch (path) {
            case "/api" -> DISCOVERY.formatted(kinds(true));
            case "/apis" -> DISCOVERY.formatted(kinds(false));
            case "/version" -> VERSION;
            default ->
                BuiltinKinds.all().stream()
                        .filter(kind -> kind.plural().equals(last))
                        .findFirst()
                        .map(kind -> LIST.formatted(kind.kind(), "", ""))
                        .orElse(NAMESPACE.formatted(last));
        };
    }

    private static String kinds(boolean core) {
        return BuiltinKinds.all().stream()
                .filter(kind -> kind.group().isEmpty() == core)
                .map(kind -> """
                        {"metadata":{"name":"%s"},"versions":[{"version":"%s","resources":[
                        {"resource":"%s","responseKind":{"kind":"%s"},"scope":"%s","singularResource":"%s","verbs":["create","get","list","patch"]}]}]}""".formatted(
                                kind.group(),
                                kind.version(),
                                kind.plural(),
                                kind.kind(),
                                kind.namespaced() ? "Namespaced" : "Cluster",
                                kind.singular()))
                .collect(Collectors.joining(","));
    }

    private static String list(String url) {
        int from = number(url, "continue");
        int to = Math.min(OBJECTS, from + number(url, "limit"));
        String items = IntStream.range(from, to).mapToObj(CONFIG_MAP::formatted).collect(Collectors.joining(","));
        String next = to < OBJECTS ? ",\"continue\":\"" + to + "\",\"remainingItemCount\":" + (OBJECTS - to) : "";
        return LIST.formatted("ConfigMap", next, items);
    }

    private static int number(String url, String parameter) {
        String digits = url.replaceAll(".*[?&]" + parameter + "=(\\d+).*", "$1");
        return digits.equals(url) ? 0 : Integer.parseInt(digits);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
