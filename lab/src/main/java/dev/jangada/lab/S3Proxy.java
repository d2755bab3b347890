package dev.jangada.lab;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An HTTP server before a real S3 server, for stand-ins that change some of its responses. It signs each request again. */
public final class S3Proxy implements AutoCloseable {

    private static final List<String> REQUEST_HEADERS = List.of("content-md5", "range", "if-none-match");
    private static final List<String> RESPONSE_HEADERS = List.of("Content-Range", "Last-Modified");
    private static final String LENGTH = "Content-Length";

    /** Responds to each request. */
    @FunctionalInterface
    public interface Handler {
        void handle(Call call) throws IOException;
    }

    private final HttpServer server;

    public S3Proxy(S3Gateway gateway, Handler handler) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            try (exchange) {
                handler.handle(new Call(gateway, exchange));
            }
        });
        server.start();
    }

    public String endpoint() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    @Override
    public void close() {
        server.stop(0);
    }

    /** One request. */
    public record Call(S3Gateway gateway, HttpExchange exchange) {

        /** Responds with an error, without asking the server. */
        public void refuse(int status, String code) throws IOException {
            var _ = body();
            respond(status, ("<Error><Code>" + code + "</Code></Error>").getBytes(StandardCharsets.US_ASCII));
        }

        /** Sends the request to the server. */
        public HttpResponse<byte[]> forward() throws IOException {
            Map<String, String> headers = new HashMap<>();
            for (String name : REQUEST_HEADERS) {
                String value = exchange.getRequestHeaders().getFirst(name);
                if (value != null) {
                    headers.put(name, value);
                }
            }
            URI uri = exchange.getRequestURI();
            String query = uri.getRawQuery() == null
                    ? ""
                    : Stream.of(uri.getRawQuery().split("&"))
                            .map(parameter -> parameter.contains("=") ? parameter : parameter + "=")
                            .sorted()
                            .collect(Collectors.joining("&", "?", ""));
            return gateway.send(exchange.getRequestMethod(), uri.getRawPath() + query, headers, body());
        }

        /** Responds with the status and headers of the server's response, and this body. */
        public void respond(HttpResponse<byte[]> response, byte[] body) throws IOException {
            Stream.concat(RESPONSE_HEADERS.stream(), isHead() ? Stream.of(LENGTH) : Stream.empty())
                    .forEach(name -> response.headers()
                            .firstValue(name)
                            .ifPresent(value -> exchange.getResponseHeaders().set(name, value)));
            respond(response.statusCode(), body);
        }

        private void respond(int status, byte[] body) throws IOException {
            boolean isEmpty = isHead() || body.length == 0;
            exchange.sendResponseHeaders(status, isEmpty ? -1 : body.length);
            if (!isEmpty) {
                exchange.getResponseBody().write(body);
            }
        }

        private boolean isHead() {
            return exchange.getRequestMethod().equals("HEAD");
        }

        /** Without TLS, the client signs its body in chunks: {@code LENGTH;chunk-signature=…}, a line break, the bytes, a line break. */
        private byte[] body() throws IOException {
            byte[] sent = exchange.getRequestBody().readAllBytes();
            if (!exchange.getRequestHeaders().containsKey("x-amz-decoded-content-length")) {
                return sent;
            }
            var plain = new ByteArrayOutputStream();
            String text = new String(sent, StandardCharsets.ISO_8859_1);
            int at = 0;
            for (int length = -1; length != 0; ) {
                length = Integer.parseInt(text.substring(at, text.indexOf(';', at)), 16);
                at = text.indexOf("\r\n", at) + 2;
                plain.write(sent, at, length);
                at += length + 2;
            }
            return plain.toByteArray();
        }
    }
}
