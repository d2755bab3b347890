package dev.jangada.etcd.client.grpc;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** Opens sockets for HTTP/2, with TLS for {@code https} addresses. */
final class Sockets {

    private Sockets() {}

    /**
     * Connects and, if needed, performs the TLS handshake.
     *
     * @param way where to connect, if not to the address that the server's name has
     * @param timeout the timeout for each of the two
     * @throws IOException if one of them fails, as thrown by the JDK
     */
    static Socket connect(URI server, Optional<InetSocketAddress> way, Optional<SSLContext> tls, Duration timeout)
            throws IOException {
        // Parsed here, because Java's URI does not support host names with an underscore. IPv6 addresses are in
        // brackets.
        String authority = server.getRawAuthority();
        int colon = authority.lastIndexOf(':');
        String host = authority.substring(0, colon).replaceAll("^\\[|]$", "");
        int port = Integer.parseInt(authority, colon + 1, authority.length(), 10);
        InetSocketAddress address = way.orElseGet(() -> new InetSocketAddress(host, port));
        if (address.isUnresolved()) {
            throw new UnknownHostException(host);
        }
        var socket = new Socket();
        try {
            socket.setTcpNoDelay(true);
            socket.setKeepAlive(true);
            socket.connect(address, (int) timeout.toMillis());
            socket.setSoTimeout((int) timeout.toMillis());
            return server.getScheme().equals("https") ? secured(socket, host, port, tls.orElseThrow()) : socket;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    private static SSLSocket secured(Socket plain, String host, int port, SSLContext tls) throws IOException {
        var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, host, port, true);
        SSLParameters parameters = socket.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        socket.setSSLParameters(parameters);
        socket.startHandshake();
        return socket;
    }
}
