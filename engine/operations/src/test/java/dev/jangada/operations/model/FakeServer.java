package dev.jangada.operations.model;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Function;

/** Accepts connections on loopback. The JDK's HTTP server cannot be used, because it puts the real time into its Date header. */
final class FakeServer implements AutoCloseable {

    /** Talks to one client. */
    interface Protocol {
        void serve(DataInputStream in, OutputStream out) throws IOException;
    }

    /** A request, with its path and query as the target. */
    record Request(String target, String body) {}

    record Response(int status, String body) {}

    private final ServerSocket socket;

    FakeServer(Protocol protocol) {
        try {
            socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Thread.ofVirtual().start(() -> accept(protocol));
    }

    /** A server for HTTP/1.1 whose responses have the true time. */
    static FakeServer http(FakeTime time, Function<Request, Response> handler) {
        return new FakeServer((in, out) -> {
            while (true) {
                String target = line(in).split(" ", -1)[1];
                int length = 0;
                for (String header = line(in); !header.isEmpty(); header = line(in)) {
                    if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                        length = Integer.parseInt(
                                header.substring(header.indexOf(':') + 1).strip());
                    }
                }
                Response response =
                        handler.apply(new Request(target, new String(in.readNBytes(length), StandardCharsets.UTF_8)));
                byte[] body = response.body().getBytes(StandardCharsets.UTF_8);
                String date =
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(time.now().atZone(ZoneOffset.UTC));
                out.write(("HTTP/1.1 " + response.status() + " Fake\r\nContent-Type: application/json\r\nDate: " + date
                                + "\r\nContent-Length: " + body.length + "\r\n\r\n")
                        .getBytes(StandardCharsets.US_ASCII));
                out.write(body);
                out.flush();
            }
        });
    }

    private static String line(DataInputStream in) throws IOException {
        var line = new StringBuilder();
        for (int next = in.readUnsignedByte(); next != '\n'; next = in.readUnsignedByte()) {
            line.append((char) next);
        }
        return line.toString().strip();
    }

    private void accept(Protocol protocol) {
        try {
            while (true) {
                Socket client = socket.accept();
                Thread.ofVirtual().start(() -> serve(client, protocol));
            }
        } catch (IOException closed) {
            return;
        }
    }

    private static void serve(Socket client, Protocol protocol) {
        try (client) {
            client.setTcpNoDelay(true);
            protocol.serve(
                    new DataInputStream(new BufferedInputStream(client.getInputStream())),
                    new BufferedOutputStream(client.getOutputStream()));
        } catch (IOException clientHasLeft) {
            return;
        }
    }

    String url() {
        return "http://127.0.0.1:" + socket.getLocalPort();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
