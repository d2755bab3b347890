package dev.jangada.notify.mail;

import dev.jangada.notify.mail.MailServer.Encryption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

/**
 * A proxy for GreenMail, which accepts every recipient. It ends TLS, refuses addresses that begin with
 * {@code nobody}, and passes everything else on.
 */
final class FakeMailGateway implements AutoCloseable {

    private final ServerSocket listener = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    private final List<String> inClear = new CopyOnWriteArrayList<>();
    private final Set<String> deferred = new CopyOnWriteArraySet<>();
    private final int serverPort;
    private final Encryption encryption;
    private final SSLContext tls;

    FakeMailGateway(int serverPort, Encryption encryption, SSLContext tls) throws IOException {
        this.serverPort = serverPort;
        this.encryption = encryption;
        this.tls = tls;
        Thread.startVirtualThread(() -> {
            while (!listener.isClosed()) {
                untilClosed(this::serve);
            }
        });
    }

    /** The addresses that get the reply 450. The test changes the set. */
    Set<String> deferred() {
        return deferred;
    }

    int port() {
        return listener.getLocalPort();
    }

    /** The commands that arrived without TLS, without their arguments. */
    List<String> commandsInClear() {
        return inClear.stream().map(line -> line.strip().split(" ", 2)[0]).toList();
    }

    private void serve() throws IOException {
        try (Socket plain = listener.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
            if (encryption == Encryption.STARTTLS) {
                write(plain, line(server));
                inClear.add(line(plain));
                write(plain, "250-gateway\r\n250-AUTH PLAIN LOGIN\r\n250 STARTTLS\r\n");
                inClear.add(line(plain));
                write(plain, "220 go ahead\r\n");
            }
            Socket client = encryption == Encryption.NONE ? plain : secure(plain);
            Thread.startVirtualThread(
                    () -> untilClosed(() -> server.getInputStream().transferTo(client.getOutputStream())));
            for (String line = line(client); !line.isEmpty(); line = line(client)) {
                if (encryption == Encryption.NONE) {
                    inClear.add(line);
                }
                if (line.startsWith("RCPT TO:<nobody")) {
                    write(client, "550 no such user\r\n");
                } else if (deferred.contains(line.strip().replaceFirst("^RCPT TO:<(.*)>$", "$1"))) {
                    write(client, "450 try again later\r\n");
                } else {
                    write(server, line);
                }
            }
        }
    }

    private Socket secure(Socket plain) throws IOException {
        var secure = (SSLSocket) tls.getSocketFactory().createSocket(plain, null, true);
        secure.startHandshake();
        return secure;
    }

    private static String line(Socket from) throws IOException {
        var line = new StringBuilder();
        for (int next = from.getInputStream().read();
                next >= 0;
                next = from.getInputStream().read()) {
            line.append((char) next);
            if (next == '\n') {
                break;
            }
        }
        return line.toString();
    }

    private static void write(Socket to, String text) throws IOException {
        to.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    private interface Work {
        void run() throws IOException;
    }

    private static void untilClosed(Work work) {
        try {
            work.run();
        } catch (IOException closed) {
            // The client or the test has ended the connection.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
