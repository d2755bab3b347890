package dev.jangada.kube.cluster.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.tls.Loopback;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.ProtocolException;
import java.net.SocketException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.CloseableHttpResponse;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.core5.http.ClassicHttpRequest;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.ContentType;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpEntity;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.HttpResponse;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.message.BasicClassicHttpRequest;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;

/** Sends HTTP requests to an API server with the user's credentials. */
public final class ApiClient implements AutoCloseable {

    public static final String JSON = "application/json";

    /** Accepts every media type. */
    public static final String ANY = "*/*";

    private static final int UNAUTHORIZED = 401;
    private static final int PROXY_AUTHENTICATION_REQUIRED = 407;
    private static final int MOST_NEW_CONNECTIONS = 3;

    private final ClientSettings settings;
    private final String server;
    private final PoolingHttpClientConnectionManager connections;
    private final CloseableHttpClient http;
    private final HttpHost host;
    private final String prefix;
    private final Timeouts timeouts;
    private final RoundTripTime roundTrip;
    private final Reachability reachability;
    private final String context;

    private ApiClient(
            ClientSettings settings,
            Timeouts timeouts,
            RoundTripTime roundTrip,
            Reachability reachability,
            String context) {
        this.settings = settings;
        this.server = settings.server().toString();
        this.connections = HttpClients.connections(settings, timeouts);
        this.http = HttpClients.of(settings, timeouts, connections);
        URI address = settings.server();
        this.host = new HttpHost(address.getScheme(), ServerAddress.host(address), address.getPort());
        this.prefix = Optional.ofNullable(address.getRawPath()).orElse("");
        this.timeouts = timeouts;
        this.roundTrip = roundTrip;
        this.reachability = reachability;
        this.context = context;
    }

    /**
     * Creates a client for a context, without connecting yet.
     *
     * @param waiting notified when a request waits for the server
     * @throws Problem if the context cannot be used
     */
    public static ApiClient of(
            Kubeconfig kubeconfig, Environment environment, Timeouts timeouts, Consumer<Problem> waiting) {
        ClientSettings settings = ClientSettings.of(kubeconfig, environment);
        return of(
                kubeconfig,
                settings,
                timeouts,
                RoundTripTime.to(settings.server().toString()),
                waiting);
    }

    /** Creates a client for a server with a known round-trip time. */
    public static ApiClient of(
            Kubeconfig kubeconfig,
            ClientSettings settings,
            Timeouts timeouts,
            RoundTripTime roundTrip,
            Consumer<Problem> waiting) {
        return new ApiClient(settings, timeouts, roundTrip, new Reachability(waiting), kubeconfig.contextName());
    }

    /** The address of the API server, without a slash at the end. */
    public String server() {
        return server;
    }

    /** Whether the connection is encrypted or local. */
    public boolean isPrivate() {
        return server.startsWith("https:") || Loopback.is(server);
    }

    /** Starts counting the retries of a new task. */
    public ApiRetries retries() {
        return new ApiRetries(timeouts, reachability);
    }

    /** How long a request is retried. */
    public Duration timeout() {
        return timeouts.total();
    }

    /** Starts counting the retries of a new task with another time limit. */
    public ApiRetries retries(Duration total) {
        return new ApiRetries(timeouts.withTotal(total), reachability);
    }

    /** Converts errors of this server into messages. */
    public ApiProblems problems() {
        return new ApiProblems(context, server, settings.tls().certificate().ends());
    }

    /**
     * Sends a GET request. Repeats it only if the server rejects credentials that can be renewed.
     *
     * @param path the path with its query, beginning with a slash
     * @param accept the accepted media types
     * @param large whether the answer may be large, so that compression can help
     * @return the answer with any status, its body unread; the caller closes it
     * @throws IOException if there is no answer
     * @throws Problem if the user's credentials cannot be used
     */
    public ApiResponse get(String path, String accept, boolean large) throws IOException {
        return loggedIn(authorization -> {
            BasicClassicHttpRequest request = request("GET", path, accept, authorization);
            if (large && roundTrip.isFar()) {
                request.addHeader("Accept-Encoding", "gzip");
            }
            long sent = System.nanoTime();
            ApiResponse response = answer(executeAgain(request));
            if (!large) {
                roundTrip.record(Duration.ofNanos(System.nanoTime() - sent));
            }
            return response;
        });
    }

    /**
     * Sends a write request. Repeats it only if the server rejects credentials that can be renewed.
     *
     * @return the beginning of the answer, whatever its status; to be closed
     * @throws IOException if there is no answer; the server may have executed the request, unless it is a
     *     {@link java.net.ConnectException}
     * @throws Problem if the user's credentials cannot be had or sent
     */
    public ApiResponse send(ApiRequest asked) throws IOException {
        return loggedIn(authorization -> {
            BasicClassicHttpRequest request = request(asked.method(), asked.path(), asked.accept(), authorization);
            if (asked.body().length > 0) {
                request.setEntity(new ByteArrayEntity(asked.body(), ContentType.parse(asked.contentType())));
            }
            return answer(execute(request));
        });
    }

    /**
     * Opens a WebSocket.
     *
     * @param protocols the subprotocols, the preferred one first
     * @throws ApiStatusException if the server rejects the request
     * @throws IOException if there is no valid answer
     */
    public WebSocket webSocket(String path, List<String> protocols) throws IOException, ApiStatusException {
        String key = WebSocket.newKey();
        HttpClientContext exchange = HttpClientContext.create();
        // The request cannot be repeated, so it must not get a connection that the server has closed meanwhile.
        connections.closeIdle(TimeValue.ZERO_MILLISECONDS);
        ApiResponse response = loggedIn(authorization -> {
            BasicClassicHttpRequest request = request("GET", path, ANY, authorization);
            request.addHeader("Connection", "Upgrade");
            request.addHeader("Upgrade", "websocket");
            request.addHeader("Sec-WebSocket-Version", "13");
            request.addHeader(WebSocket.KEY_HEADER, key);
            request.addHeader(WebSocket.PROTOCOL_HEADER, String.join(",", protocols));
            return answer((CloseableHttpResponse) http.executeOpen(host, request, exchange));
        });
        try {
            if (!(exchange.getAttribute(UpgradingExecutor.UPGRADED) instanceof UpgradingExecutor.Upgraded upgraded)) {
                throw response.failure();
            }
            if (!upgraded.accept().equals(WebSocket.accept(key)) || !protocols.contains(upgraded.protocol())) {
                throw new ProtocolException("invalid WebSocket handshake");
            }
            upgraded.socket().setSoTimeout((int) WebSocket.POLL_INTERVAL.toMillis());
            return new WebSocket(
                    upgraded.input(), upgraded.socket().getOutputStream(), response::close, timeouts.idle());
        } catch (IOException | ApiStatusException e) {
            response.close();
            throw e;
        }
    }

    @FunctionalInterface
    private interface Sending {
        ApiResponse with(Optional<String> authorization) throws IOException;
    }

    private ApiResponse loggedIn(Sending sending) throws IOException {
        Optional<String> shown = settings.login().authorization();
        ApiResponse response = sending.with(shown);
        if (response.status() == UNAUTHORIZED && shown.isPresent()) {
            try {
                if (!settings.login().renew(shown.get())) {
                    return response;
                }
            } catch (Problem | CancellationException e) {
                response.close();
                throw e;
            }
            response.close();
            return sending.with(settings.login().authorization());
        }
        // The pool may return several connections with an old certificate.
        for (int i = 0; i < MOST_NEW_CONNECTIONS && isOutdated(response, shown); i++) {
            response.close();
            connections.closeIdle(TimeValue.ZERO_MILLISECONDS);
            response = sending.with(shown);
        }
        return response;
    }

    /** Whether the server rejected a certificate for which there is a newer one. */
    private boolean isOutdated(ApiResponse response, Optional<String> shown) {
        return response.status() == UNAUTHORIZED
                && shown.isEmpty()
                && settings.tls().certificate().isRenewed();
    }

    private BasicClassicHttpRequest request(String method, String path, String accept, Optional<String> authorization) {
        var request = new BasicClassicHttpRequest(method, host, prefix + path);
        request.addHeader("Accept", accept);
        authorization.ifPresent(value -> request.addHeader("Authorization", value));
        settings.impersonation().forEach(header -> request.addHeader(header.name(), header.value()));
        return request;
    }

    private ApiResponse answer(CloseableHttpResponse response) throws IOException {
        try {
            if (response.getCode() == PROXY_AUTHENTICATION_REQUIRED) {
                throw new ProxyLoginException();
            }
            reachability.answered();
            return new ApiResponse(
                    response.getCode(),
                    retryAfter(response),
                    warnings(response),
                    date(response),
                    body(response),
                    response);
        } catch (IOException e) {
            response.close(CloseMode.IMMEDIATE);
            throw e;
        }
    }

    private CloseableHttpResponse execute(ClassicHttpRequest request) throws IOException {
        return (CloseableHttpResponse) http.executeOpen(host, request, null);
    }

    /** Repeats a request once, because an idle connection may have been closed by the server. */
    private CloseableHttpResponse executeAgain(ClassicHttpRequest request) throws IOException {
        try {
            return execute(request);
        } catch (NoHttpResponseException | ConnectionClosedException | SocketException e) {
            if (e instanceof ConnectException || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            return execute(request);
        }
    }

    private static InputStream body(ClassicHttpResponse response) throws IOException {
        HttpEntity entity = response.getEntity();
        if (entity == null) {
            return InputStream.nullInputStream();
        }
        return "gzip".equals(entity.getContentEncoding())
                ? new GZIPInputStream(entity.getContent(), 1 << 16)
                : entity.getContent();
    }

    /** The server's warnings: the texts of its {@code Warning} headers (RFC 7234, code 299). */
    private static List<String> warnings(HttpResponse response) {
        return Stream.of(response.getHeaders("Warning"))
                .map(header -> header.getValue()
                        .replaceAll("^\\d+ \\S+ \"(.*)\"$", "$1")
                        .replace("\\\"", "\""))
                .toList();
    }

    private static Optional<String> date(HttpResponse response) {
        return Optional.ofNullable(response.getFirstHeader("Date")).map(Header::getValue);
    }

    private static Optional<Duration> retryAfter(HttpResponse response) {
        Header header = response.getFirstHeader("Retry-After");
        String seconds = header == null ? "" : header.getValue();
        return seconds.matches("\\d{1,9}")
                ? Optional.of(Duration.ofSeconds(Long.parseLong(seconds)))
                : Optional.empty();
    }

    /**
     * Reads a small document completely.
     *
     * @throws ApiStatusException if the server answers with an error
     * @throws Problem if the server does not answer
     */
    public byte[] fetch(String path, String accept, RetryMode mode) throws ApiStatusException {
        var retries = new ApiRetries(mode.timeouts(timeouts), reachability);
        while (true) {
            try (ApiResponse response = get(path, accept, false)) {
                if (response.ok()) {
                    return response.body().readAllBytes();
                }
                ApiStatusException failure = response.failure();
                if (!mode.outlasts(failure)
                        || !retries.waitBeforeRetry(failure, problems().of(failure, path))) {
                    throw failure;
                }
            } catch (IOException e) {
                Problem why = problems().of(e);
                if (mode != RetryMode.READING
                        || !problems().isTransient(e)
                        || !retries.waitBeforeRetryWithoutResponse(why)) {
                    throw why;
                }
            }
        }
    }

    /** Reads a small document as a JSON tree. */
    public JsonNode fetchTree(String path, String accept, RetryMode mode) throws ApiStatusException {
        byte[] body = fetch(path, accept, mode);
        try {
            return Json.mapper().readTree(body);
        } catch (IOException e) {
            throw problems().notAnApiServer(e, path);
        }
    }

    @Override
    public void close() {
        http.close(CloseMode.GRACEFUL);
    }
}
