package dev.jangada.server.http;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.apache.hc.core5.http.URIScheme;
import org.apache.hc.core5.http.config.CharCodingConfig;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.impl.bootstrap.HttpAsyncServer;
import org.apache.hc.core5.http2.HttpVersionPolicy;
import org.apache.hc.core5.http2.config.H2Config;
import org.apache.hc.core5.http2.impl.nio.bootstrap.H2ServerBootstrap;
import org.apache.hc.core5.http2.ssl.H2ServerTlsStrategy;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.reactor.IOReactorConfig;
import org.apache.hc.core5.util.Timeout;

/** A running server of the library. */
final class ListeningServer implements AutoCloseable {

    /** The address of servers that only this machine reaches. */
    static final String LOOPBACK = "127.0.0.1";

    private static final System.Logger LOGGER = System.getLogger(ListeningServer.class.getName());
    private static final int THREADS = 2;
    private static final String EXCEPTION = "Exception: ";

    /** For addresses with a search in them, and for the cookies of other servers on this machine, which browsers send too. */
    private static final int LONGEST_LINE = 16 << 10;

    /** Browsers and proxies together send thirty. Over HTTP/1.1, only this and the length of each limit what a head takes. */
    private static final int MOST_HEADERS = 64;

    /** Of all headers of a request together, over HTTP/2: there, few bytes can stand for many megabytes of them. */
    private static final int LARGEST_HEAD = 64 << 10;

    /**
     * What a server takes from clients.
     *
     * @param largestBody the size of the largest body of a request, in bytes
     * @param allBodies how much the bodies of all requests take together, in bytes; anyone can send them, also without a login
     * @param silence how long a connection may be silent until it is closed
     */
    record Limits(int largestBody, int allBodies, Timeout silence) {}

    private final HttpAsyncServer server;
    private final int port;

    private ListeningServer(HttpAsyncServer server, int port) {
        this.server = server;
        this.port = port;
    }

    /**
     * Starts a server.
     *
     * @param address the address and the port; port 0 for any that is free
     * @param certificate its certificate; without one it speaks HTTP/1.1 without TLS
     * @param limits what it takes from clients
     * @throws java.net.BindException if the port is in use or not permitted
     */
    static ListeningServer start(
            InetSocketAddress address,
            Optional<? extends CertificateSource> certificate,
            Limits limits,
            RequestHandler handler)
            throws IOException {
        var room = new Semaphore(limits.allBodies());
        H2ServerBootstrap bootstrap = H2ServerBootstrap.bootstrap()
                .setIOReactorConfig(IOReactorConfig.custom()
                        .setIoThreadCount(THREADS)
                        .setTcpNoDelay(true)
                        // Else the port is in use for a minute after a server with connections has ended.
                        .setSoReuseAddress(true)
                        .setSoTimeout(limits.silence())
                        .build())
                .setHttp1Config(Http1Config.custom()
                        .setMaxLineLength(LONGEST_LINE)
                        .setMaxHeaderCount(MOST_HEADERS)
                        .build())
                .setH2Config(H2Config.custom()
                        // The default suits only clients: the library refuses it for a server.
                        .setPushEnabled(false)
                        .setMaxHeaderListSize(LARGEST_HEAD)
                        .build())
                // Warnings are in the user's language, and clients of Go read headers as UTF-8.
                .setCharset(CharCodingConfig.custom()
                        .setCharset(StandardCharsets.UTF_8)
                        .setMalformedInputAction(CodingErrorAction.REPLACE)
                        .setUnmappableInputAction(CodingErrorAction.REPLACE)
                        .build())
                .setExceptionCallback(failure -> LOGGER.log(System.Logger.Level.DEBUG, "a connection failed", failure))
                .setIOSessionListener(new ClosingConnections())
                .setRequestRouter((request, context) -> () -> new Exchange(handler, limits.largestBody(), room));
        certificate.ifPresentOrElse(
                known -> bootstrap.setTlsStrategy(new H2ServerTlsStrategy(
                        SingleKey.context(known), (endpoint, engine) -> preferFastCipher(engine), null)),
                () -> bootstrap.setVersionPolicy(HttpVersionPolicy.FORCE_HTTP_1));
        HttpAsyncServer server = bootstrap.create();
        server.start();
        boolean listens = false;
        try {
            var bound = (InetSocketAddress)
                    server.listen(address, certificate.isPresent() ? URIScheme.HTTPS : URIScheme.HTTP)
                            .get()
                            .getAddress();
            listens = true;
            return new ListeningServer(server, bound.getPort());
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IOException failure ? plain(failure) : new IOException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the server started", e);
        } finally {
            if (!listens) {
                server.close(CloseMode.IMMEDIATE);
            }
        }
    }

    /** What the system says of a port, such as "Address already in use", without what the library writes before it. */
    private static IOException plain(IOException failure) {
        String text = String.valueOf(failure.getMessage());
        int end = text.lastIndexOf(EXCEPTION);
        return failure instanceof BindException && end >= 0
                ? new BindException(text.substring(end + EXCEPTION.length()))
                : failure;
    }

    /**
     * Puts ChaCha20 first. Until the Java runtime has compiled everything, which takes longer than most commands run, AES costs a multiple of
     * reading the objects.
     */
    private static void preferFastCipher(SSLEngine engine) {
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setCipherSuites(Stream.of(parameters.getCipherSuites())
                .sorted(Comparator.comparing(suite -> !suite.contains("CHACHA20")))
                .toArray(String[]::new));
        parameters.setUseCipherSuitesOrder(true);
        engine.setSSLParameters(parameters);
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        server.close(CloseMode.IMMEDIATE);
    }
}
