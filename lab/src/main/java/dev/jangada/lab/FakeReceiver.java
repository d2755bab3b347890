package dev.jangada.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;

/** A stand-in on loopback for a chat, a monitor or any other receiver of notifications. It records requests, and responds with 202. */
public final class FakeReceiver implements AutoCloseable {

    /** The part of the URL that must not appear in any output. */
    public static final String SECRET = "marked-secret-7f3a";

    /** Instead of a status: the connection stays open without a response. */
    public static final int SILENCE = 0;

    private static final Duration ARRIVAL_TIMEOUT = Duration.ofMinutes(2);

    /**
     * A request that has arrived.
     *
     * @param target its path and query
     */
    public record Request(String method, String target, Headers headers, String body) {

        /** The body as JSON. */
        public JsonNode json() {
            try {
                return new ObjectMapper().readTree(body);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private record Response(int status, Map<String, String> headers, String body) {}

    private final HttpServer server;
    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final Queue<HttpExchange> unanswered = new ConcurrentLinkedQueue<>();

    private FakeReceiver(HttpServer server) {
        this.server = server;
        server.createContext("/", this::handle);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.start();
    }

    /** Starts a receiver without TLS. */
    public static FakeReceiver start() throws IOException {
        return new FakeReceiver(HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0));
    }

    /** Starts a receiver with TLS. */
    public static FakeReceiver start(SSLContext tls) throws IOException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls));
        return new FakeReceiver(server);
    }

    public int port() {
        return server.getAddress().getPort();
    }

    /** Its URL, which ends in {@link #SECRET}. */
    public String url() {
        return (server instanceof HttpsServer ? "https" : "http") + "://127.0.0.1:" + port() + "/" + SECRET;
    }

    /** Writes the URL to a private file. */
    public Path writeUrl(Path file) throws IOException {
        return Files.setPosixFilePermissions(
                Files.writeString(file, url() + "\n"), PosixFilePermissions.fromString("rw-------"));
    }

    /** Gives the next requests these statuses, with a body that repeats the URL as error pages do. */
    public void respond(int... statuses) {
        for (int status : statuses) {
            respond(status, Map.of(), url());
        }
    }

    /** Gives the next request this response. */
    public void respond(int status, Map<String, String> headers, String body) {
        responses.add(new Response(status, headers, body));
    }

    /** Closes the connections that have met {@link #SILENCE}. */
    public void hangUp() {
        unanswered.forEach(HttpExchange::close);
    }

    /** The requests so far. */
    public List<Request> requests() {
        return List.copyOf(requests);
    }

    /** Waits until at least so many requests have arrived, and returns all. */
    public List<Request> await(int count) {
        Wait.until(
                ARRIVAL_TIMEOUT,
                () -> requests.size() >= count,
                () -> new IllegalStateException("expected " + count + " requests, got " + requests));
        return requests();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        Response next = responses.poll();
        Response response = next == null ? new Response(202, Map.of(), "OK") : next;
        if (response.status() == SILENCE) {
            unanswered.add(exchange);
        }
        requests.add(new Request(
                exchange.getRequestMethod(), exchange.getRequestURI().toString(), exchange.getRequestHeaders(), body));
        if (response.status() != SILENCE) {
            try (exchange) {
                response.headers().forEach(exchange.getResponseHeaders()::add);
                exchange.sendResponseHeaders(response.status(), 0);
                exchange.getResponseBody().write(response.body().getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
