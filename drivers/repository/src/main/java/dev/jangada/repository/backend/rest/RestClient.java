package dev.jangada.repository.backend.rest;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.Payload;
import dev.jangada.repository.backend.TransientException;
import dev.jangada.repository.backend.TrustedServers;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.tls.ClientTls;
import dev.jangada.tls.ProxyLogin;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.SocketException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpUriRequestBase;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.config.RequestConfig;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClientBuilder;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.EntityTemplate;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/** Sends requests to a REST server, and handles the failures that mean the same for every request. Thread-safe. */
final class RestClient implements AutoCloseable {

    private static final Timeout CONNECT_TIMEOUT = Timeout.ofSeconds(15);

    /** rclone answers an upload only when the cloud has stored it. */
    private static final Timeout MAX_SILENCE = Timeout.ofMinutes(5);

    /** Callers limit how many requests they start. */
    private static final int MAX_CONNECTIONS = 1024;

    /** A server that refuses a larger upload without reading it breaks the connection, and its reason is lost. So it is asked first. */
    private static final int MAX_UNANNOUNCED_BYTES = 128 << 10;

    private static final int MAX_SKIPPED_BYTES = 4096;

    /** Behind a proxy that answers so, the server may still be at work. */
    private static final Set<Integer> PROXY_FAILURES = Set.of(408, 502, 503, 504);

    private final RestServer server;
    private final Set<String> unansweredUploads = ConcurrentHashMap.newKeySet();
    private @Nullable CloseableHttpClient http;

    /**
     * A response whose body has not been read.
     *
     * @param length of the body, or of the file for HEAD; -1 if unknown
     * @param date the time by the server's clock
     * @param modified when the file was saved
     */
    record Response(int status, long length, Optional<Instant> date, Optional<Instant> modified, InputStream body) {}

    /** Reads a response. */
    @FunctionalInterface
    interface Reader<T> {
        T read(Response response) throws IOException;
    }

    RestClient(RestServer server) {
        this.server = server;
    }

    RestServer server() {
        return server;
    }

    /** The paths whose last upload may still be open on the server. The caller removes one that it finds complete. */
    Set<String> unansweredUploads() {
        return unansweredUploads;
    }

    /** Percent-encodes an absolute path. */
    static String encoded(String path) {
        try {
            // The constructor would keep a percent sign that looks like an escape.
            return new URI(null, null, path.replace('%', '\0'), null)
                    .toASCIIString()
                    .replace("%00", "%25");
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(path, e);
        }
    }

    /** Sends a request without a body; see {@link #post}. */
    <T> T send(String method, String path, Map<String, String> headers, Reader<T> reader) {
        RestServer.Access access = server.access();
        var request = new HttpUriRequestBase(method, URI.create(access.origin() + encoded("/" + path)));
        headers.forEach(request::setHeader);
        return send(access, request, path, reader);
    }

    /**
     * Sends a body, and returns the status.
     *
     * @param path below the server's root
     * @param query empty, or with its question mark
     * @throws TransientException for a broken connection and for errors of the server
     * @throws Problem for a rejected login or certificate, and a full disk
     */
    int post(String path, String query, Payload payload) {
        RestServer.Access access = server.access();
        var request = new HttpUriRequestBase("POST", URI.create(access.origin() + encoded("/" + path) + query));
        request.setEntity(new EntityTemplate(payload.length(), ContentType.APPLICATION_OCTET_STREAM, null, out -> {
            for (byte[] segment : payload.segments()) {
                out.write(segment);
            }
        }));
        request.setConfig(RequestConfig.custom()
                .setExpectContinueEnabled(payload.length() > MAX_UNANNOUNCED_BYTES)
                .build());
        if (server.canMissBreaks()) {
            unansweredUploads.add(path);
        }
        return send(access, request, path, Response::status);
    }

    private <T> T send(RestServer.Access access, HttpUriRequestBase request, String path, Reader<T> reader) {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("interrupted");
        }
        access.authorization().ifPresent(login -> request.setHeader(HttpHeaders.AUTHORIZATION, login));
        boolean isAnswered = false;
        boolean isRead = false;
        try {
            ClassicHttpResponse answer = http().executeOpen(null, request, null);
            isAnswered = true;
            Response response = response(answer);
            if (request.getEntity() != null && !PROXY_FAILURES.contains(response.status)) {
                unansweredUploads.remove(path);
            }
            requireNoGeneralFailure(request, path, response.status);
            T result = reader.read(response);
            isRead = response.body.readNBytes(MAX_SKIPPED_BYTES).length < MAX_SKIPPED_BYTES;
            return result;
        } catch (IOException e) {
            throw maybeOfFile(
                    unanswered(access, request, path, e), isAnswered && !(e instanceof InterruptedIOException));
        } finally {
            if (!isRead) {
                // Closing the response would read all of it, however long.
                request.cancel();
            }
        }
    }

    private static RuntimeException maybeOfFile(RuntimeException failure, boolean isPossible) {
        return isPossible && failure instanceof TransientException passing ? passing.maybeOfFile() : failure;
    }

    private static Response response(ClassicHttpResponse answer) throws IOException {
        Header length = answer.getFirstHeader(HttpHeaders.CONTENT_LENGTH);
        return new Response(
                answer.getCode(),
                length != null && length.getValue().matches("\\d{1,18}") ? Long.parseLong(length.getValue()) : -1,
                Optional.ofNullable(DateUtils.parseStandardDate(answer, HttpHeaders.DATE)),
                Optional.ofNullable(DateUtils.parseStandardDate(answer, HttpHeaders.LAST_MODIFIED))
                        .filter(time -> time.isAfter(Instant.EPOCH)),
                answer.getEntity() == null
                        ? InputStream.nullInputStream()
                        : answer.getEntity().getContent());
    }

    private void requireNoGeneralFailure(HttpUriRequestBase request, String path, int status) {
        if (status == 401) {
            server.loginFailed();
            throw new Problem(ExitCode.FAILED, RestMessage.REST_LOGIN_FAILED, server.location(""));
        }
        if (status == 507) {
            throw new Problem(ExitCode.FAILED, RepositoryMessage.DISK_FULL, server.location(""));
        }
        if (status >= 500 && status != 501 || status == 408 || status == 429) {
            throw maybeOfFile(failed(request, path, new IOException("HTTP " + status), status == 500), status == 500);
        }
    }

    private RuntimeException unanswered(
            RestServer.Access access, HttpUriRequestBase request, String path, IOException e) {
        if (Thread.currentThread().isInterrupted()) {
            var cancelled = new CancellationException("interrupted");
            cancelled.initCause(e);
            return cancelled;
        }
        if (TrustedServers.speaksPlainly(e)) {
            return new Problem(e, ExitCode.FAILED, RestMessage.REST_NO_TLS, access.origin());
        }
        Optional<Problem> refused = TrustedServers.refusal(e, access.origin());
        return refused.isPresent()
                ? refused.get()
                : failed(request, path, e, e instanceof SocketException && !(e instanceof ConnectException));
    }

    /** rclone answers a full disk with a general error, or breaks the connection. */
    private RuntimeException failed(HttpUriRequestBase request, String path, IOException e, boolean mayBeFull) {
        String why = String.valueOf(e.getMessage());
        return server.explainFailure(path)
                .orElseGet(() -> mayBeFull && request.getEntity() != null
                        ? new TransientException(new Problem(e, ExitCode.FAILED, RestMessage.REST_UPLOAD_FAILED, why))
                        : new TransientException(why, e));
    }

    private synchronized CloseableHttpClient http() {
        if (http == null) {
            var connections = PoolingHttpClientConnectionManagerBuilder.create()
                    .setMaxConnTotal(MAX_CONNECTIONS)
                    .setMaxConnPerRoute(MAX_CONNECTIONS)
                    .setDefaultConnectionConfig(ConnectionConfig.custom()
                            .setConnectTimeout(CONNECT_TIMEOUT)
                            .setSocketTimeout(MAX_SILENCE)
                            .setValidateAfterInactivity(Timeout.ofSeconds(2))
                            .build());
            server.trust()
                    .ifPresent(trust -> connections.setTlsSocketStrategy(
                            new DefaultClientTlsStrategy(ClientTls.context(trust, Optional.empty()))));
            HttpClientBuilder client = HttpClientBuilder.create()
                    .setConnectionManager(connections.build())
                    .setUserAgent("jangada")
                    .disableRedirectHandling()
                    .disableAutomaticRetries()
                    .disableCookieManagement()
                    .disableContentCompression();
            server.proxy().ifPresent(proxy -> useProxy(client, proxy));
            http = client.build();
        }
        return http;
    }

    private static void useProxy(HttpClientBuilder client, URI url) {
        var proxy = new HttpHost(url.getScheme(), url.getHost().replaceAll("^\\[|]$", ""), url.getPort());
        client.setProxy(proxy);
        ProxyLogin.in(url).ifPresent(login -> {
            var credentials = new BasicCredentialsProvider();
            credentials.setCredentials(
                    new AuthScope(proxy),
                    new UsernamePasswordCredentials(
                            login.name(), login.password().toCharArray()));
            client.setDefaultCredentialsProvider(credentials);
        });
    }

    @Override
    public synchronized void close() {
        if (http != null) {
            http.close(CloseMode.IMMEDIATE);
        }
        server.close();
    }
}
