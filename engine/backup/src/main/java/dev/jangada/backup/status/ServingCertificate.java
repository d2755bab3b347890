package dev.jangada.backup.status;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Reads the expiry of a server's certificate. Only does a TLS handshake and sends no data, so the certificate does not
 * need to be trusted.
 */
final class ServingCertificate {

    private static final int HTTPS = 443;

    private ServingCertificate() {}

    /**
     * The expiry; empty if the server shows no certificate.
     *
     * @param server the server's address; empty result for anything except https
     * @param timeout the timeout of the connection and of each read
     */
    static Optional<Instant> expiry(URI server, Duration timeout) {
        if (!"https".equals(server.getScheme()) || server.getHost() == null) {
            return Optional.empty();
        }
        String host = server.getHost().replaceAll("^\\[(.*)]$", "$1");
        int port = server.getPort() < 0 ? HTTPS : server.getPort();
        var seen = new Seen();
        try (var plain = new Socket()) {
            plain.connect(new InetSocketAddress(host, port), (int) timeout.toMillis());
            plain.setSoTimeout((int) timeout.toMillis());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {seen}, null);
            try (var socket = (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true)) {
                if (!isLiteral(host)) {
                    SSLParameters parameters = socket.getSSLParameters();
                    parameters.setServerNames(List.of(new SNIHostName(host)));
                    socket.setSSLParameters(parameters);
                }
                socket.startHandshake();
            }
        } catch (IOException | IllegalArgumentException e) {
            // A server that requires a client certificate aborts the handshake, but only after it has sent its own.
            return seen.ends();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
        return seen.ends();
    }

    private static boolean isLiteral(String host) {
        try {
            InetAddress.ofLiteral(host);
            return true;
        } catch (IllegalArgumentException itIsAName) {
            return false;
        }
    }

    /** Accepts every certificate, because no data is sent over this connection. */
    private static final class Seen extends X509ExtendedTrustManager {

        private final AtomicReference<@Nullable X509Certificate> certificate = new AtomicReference<>();

        Optional<Instant> ends() {
            return Optional.ofNullable(certificate.get())
                    .map(shown -> shown.getNotAfter().toInstant());
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {
            certificate.set(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            certificate.set(chain[0]);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {
            certificate.set(chain[0]);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {
            throw new IllegalStateException("this side has no clients");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {
            throw new IllegalStateException("this side has no clients");
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {
            throw new IllegalStateException("this side has no clients");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
