package dev.jangada.hosts;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * A port on loopback of this machine that leads to an address as a host reaches it, for servers that only the host can reach. Each
 * connection is a command on the host, so it works where sshd does not allow port forwarding. Needs bash there.
 *
 * <p>Connections of other users of this machine are closed at once: the server may not ask for a certificate.
 */
public final class HostPort implements AutoCloseable {

    /**
     * Connects standard input and output. The loop that reads from the server decides when it is over; the other one ends it when there is no
     * more input.
     */
    private static final String RELAY = """
        exec 3<>"/dev/tcp/$1/$2" 4<&0 || exit 1
        cat <&3 & reader=$!
        { cat <&4 >&3; kill $reader; } >/dev/null 2>&1 &
        wait $reader
        """;

    private static final Duration LIMIT = Duration.ofHours(6);
    private static final Duration ERROR_TIMEOUT = Duration.ofSeconds(10);
    private static final int WAITING = 50;

    private final ConnectedHost host;
    private final String address;
    private final int port;
    private final ServerSocket server;
    private final Set<Socket> connections = ConcurrentHashMap.newKeySet();

    private volatile CompletableFuture<String> lastError = CompletableFuture.completedFuture("");

    private HostPort(ConnectedHost host, String address, int port, ServerSocket server) {
        this.host = host;
        this.address = address;
        this.port = port;
        this.server = server;
    }

    /**
     * Opens a port. The server is not contacted before the first connection.
     *
     * @param host the host, with whatever rights
     * @param address the name or IP address of the server, as the host knows it
     * @param port the server's port
     */
    public static HostPort open(ConnectedHost host, String address, int port) {
        try {
            var opened =
                    new HostPort(host, address, port, new ServerSocket(0, WAITING, InetAddress.getLoopbackAddress()));
            Thread.ofVirtual().name("port of " + host.name()).start(opened::accept);
            return opened;
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, HostsMessage.NO_PORT, host.name(), FileFailure.reason(e));
        }
    }

    /** Where to connect to. */
    public InetSocketAddress local() {
        return new InetSocketAddress(server.getInetAddress(), server.getLocalPort());
    }

    /**
     * The error that the last relay printed on the host, such as "Connection refused"; empty if there was none. Waits for that relay to end,
     * which is a moment after its connection has.
     */
    public Optional<String> lastError() {
        return Optional.of(lastError
                        .completeOnTimeout("", ERROR_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                        .join())
                .filter(error -> !error.isEmpty());
    }

    private void accept() {
        while (!server.isClosed()) {
            try {
                Socket connection = server.accept();
                connections.add(connection);
                var error = new CompletableFuture<String>();
                lastError = error;
                Thread.ofVirtual().name("connection to " + host.name()).start(() -> error.complete(pass(connection)));
            } catch (IOException closed) {
                return;
            }
        }
    }

    /** Returns the last error that the relay printed, if any. */
    private String pass(Socket connection) {
        try (connection) {
            if (LocalConnection.isOfOther(connection)) {
                return "";
            }
            connection.setTcpNoDelay(true);
            var relay = new Command(
                    // Under sshd, bash would read ~/.bashrc, whose output would become part of the stream.
                    List.of("bash", "--norc", "-c", RELAY, "relay", address, Integer.toString(port)),
                    connection::getInputStream,
                    LIMIT);
            return host.run(relay, connection.getOutputStream()).lastError();
        } catch (IOException | RuntimeException lost) {
            // The client sees the end of the connection, and knows what it was for.
            return "";
        } finally {
            connections.remove(connection);
        }
    }

    /** Closes the port and its connections. */
    @Override
    public void close() {
        try {
            server.close();
            for (Socket connection : connections) {
                connection.close();
            }
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, HostsMessage.NO_PORT, host.name(), FileFailure.reason(e));
        }
    }
}
