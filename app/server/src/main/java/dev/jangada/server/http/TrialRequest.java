package dev.jangada.server.http;

import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;

/**
 * A request of a server to itself, over HTTP/2 as kubectl sends it. The first request takes ten times as long as the second, because the Java
 * runtime then loads TLS, HTTP and all that an answer needs. So the server asks first, while it waits for its sources anyway.
 */
final class TrialRequest {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** RFC 9113, section 3.4. */
    private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int END_OF_STREAM = 1;
    private static final int END_OF_HEADERS = 4;
    private static final int STREAM = 1;

    /** {@code GET https://127.0.0.1/} in HPACK (RFC 7541, appendix A): three known fields, and a name with a new value. */
    private static final byte[] GET = {(byte) 0x82, (byte) 0x87, (byte) 0x84, 0x41, (byte) HttpsServer.ADDRESS.length()
    };

    private TrialRequest() {}

    /** Sends the request, and waits for the end of the answer. */
    static void send(X509Certificate certificate, int port) throws IOException {
        try (var socket = (SSLSocket)
                tls(certificate).getSocketFactory().createSocket(InetAddress.ofLiteral(HttpsServer.ADDRESS), port)) {
            socket.setSoTimeout((int) REQUEST_TIMEOUT.toMillis());
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setApplicationProtocols(new String[] {"h2"});
            socket.setSSLParameters(parameters);
            OutputStream out = new BufferedOutputStream(socket.getOutputStream());
            out.write(PREFACE.getBytes(StandardCharsets.US_ASCII));
            out.write(frame(SETTINGS, 0, 0, 0));
            byte[] host = HttpsServer.ADDRESS.getBytes(StandardCharsets.US_ASCII);
            out.write(frame(HEADERS, END_OF_STREAM | END_OF_HEADERS, STREAM, GET.length + host.length));
            out.write(GET);
            out.write(host);
            out.flush();
            awaitEnd(new DataInputStream(socket.getInputStream()));
        }
    }

    private static SSLContext tls(X509Certificate certificate) {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new SingleTrust(certificate)}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    /** The head of a frame: RFC 9113, section 4.1. */
    private static byte[] frame(int type, int flags, int stream, int length) {
        return new byte[] {0, 0, (byte) length, (byte) type, (byte) flags, 0, 0, 0, (byte) stream};
    }

    private static void awaitEnd(DataInputStream in) throws IOException {
        boolean isOver = false;
        while (!isOver) {
            int lengthAndType = in.readInt();
            int flags = in.readUnsignedByte();
            int stream = in.readInt();
            in.skipNBytes(lengthAndType >>> Byte.SIZE);
            isOver = stream == STREAM && (flags & END_OF_STREAM) != 0;
        }
    }
}
