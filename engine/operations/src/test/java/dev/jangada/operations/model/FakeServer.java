package dev.jangada.operations.model;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.List;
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

    /** With the status 101, the body is the output of a command in a container. */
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
                String key = "";
                for (String header = line(in); !header.isEmpty(); header = line(in)) {
                    if (header.toLowerCase(Locale.ROOT).startsWith("content-length:")) {
                        length = Integer.parseInt(
                                header.substring(header.indexOf(':') + 1).strip());
                    } else if (header.toLowerCase(Locale.ROOT).startsWith("sec-websocket-key:")) {
                        key = header.substring(header.indexOf(':') + 1).strip();
                    }
                }
                Response response =
                        handler.apply(new Request(target, new String(in.readNBytes(length), StandardCharsets.UTF_8)));
                if (response.status() == 101) {
                    answerExec(key, response.body(), new DataOutputStream(out));
                    in.transferTo(OutputStream.nullOutputStream());
                    return;
                }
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

    /** Source: RFC 6455. The first byte of a message is its channel. */
    private static void answerExec(String key, String output, DataOutputStream out) throws IOException {
        try {
            byte[] accept = MessageDigest.getInstance("SHA-1")
                    .digest((key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11").getBytes(StandardCharsets.US_ASCII));
            out.writeBytes(
                    "HTTP/1.1 101 Fake\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Protocol: v5.channel.k8s.io\r\n"
                            + "Sec-WebSocket-Accept: " + Base64.getEncoder().encodeToString(accept) + "\r\n\r\n");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
        for (String message : List.of("\1" + output, "\3{\"status\":\"Success\"}")) {
            out.write(new byte[] {(byte) 0x82, 126});
            out.writeShort(message.length());
            out.writeBytes(message);
        }
        out.flush();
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
