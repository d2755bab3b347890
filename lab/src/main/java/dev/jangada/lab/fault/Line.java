package dev.jangada.lab.fault;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** A long or bad line to a port on loopback: it delays both directions without limiting their rate, and breaks connections. */
public final class Line implements AutoCloseable {

    private static final int BUFFER_BYTES = 256 << 10;
    private static final int MAX_PIECES = 4096;

    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    private record Piece(byte[] bytes, long due) {}

    private final int target;
    private final long oneWayNanos;
    private final ServerSocket listener;
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads =
            Executors.newCachedThreadPool(Thread.ofPlatform().daemon().factory());
    private final AtomicInteger cuts = new AtomicInteger();
    private volatile LongSupplier lifetime = () -> Long.MAX_VALUE;
    private volatile boolean hidesCuts;

    private Line(int target, Duration roundTrip) throws IOException {
        this.target = target;
        this.oneWayNanos = roundTrip.toNanos() / 2;
        this.listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    }

    /** Starts a line on a port of its own. */
    public static Line to(int port, Duration roundTrip) {
        try {
            var line = new Line(port, roundTrip);
            line.threads.execute(line::accept);
            return line;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Breaks each new connection after a number of bytes, counted in both directions. */
    public void cutAfter(LongSupplier bytes) {
        lifetime = bytes;
    }

    /** From now on, the server does not notice that a connection has ended until {@link #cutAll}, as after a lost route. */
    public void hideCutsFromServer() {
        hidesCuts = true;
    }

    /** Breaks all connections, at both ends. */
    public void cutAll() {
        sockets.forEach(this::close);
    }

    /** How many connections it has broken. */
    public int cuts() {
        return cuts.get();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                threads.execute(() -> connect(client));
            }
        } catch (IOException closed) {
            return;
        }
    }

    private void connect(Socket client) {
        sockets.add(client);
        try {
            var server = new Socket(InetAddress.getLoopbackAddress(), target);
            sockets.add(server);
            client.setTcpNoDelay(true);
            server.setTcpNoDelay(true);
            var left = new AtomicLong(lifetime.getAsLong());
            threads.execute(() -> receive(client, server, left));
            receive(server, client, left);
        } catch (IOException refused) {
            close(client);
        }
    }

    /** An empty piece marks the end. */
    private void receive(Socket from, Socket to, AtomicLong left) {
        BlockingQueue<Piece> pieces = new ArrayBlockingQueue<>(MAX_PIECES);
        threads.execute(() -> deliver(pieces, from, to));
        try {
            try {
                InputStream in = from.getInputStream();
                byte[] buffer = new byte[BUFFER_BYTES];
                for (int count = in.read(buffer); count > 0; count = in.read(buffer)) {
                    long allowed = left.getAndAdd(-count);
                    pieces.put(new Piece(
                            Arrays.copyOf(buffer, Math.clamp(allowed, 0, count)), System.nanoTime() + oneWayNanos));
                    if (allowed <= count) {
                        cuts.addAndGet(allowed > 0 ? 1 : 0);
                        break;
                    }
                }
            } catch (IOException _) {
                // One side has gone.
            }
            pieces.put(new Piece(new byte[0], 0));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void deliver(BlockingQueue<Piece> pieces, Socket from, Socket to) {
        try {
            OutputStream out = to.getOutputStream();
            for (Piece piece = pieces.take(); piece.bytes.length > 0; piece = pieces.take()) {
                Thread.sleep(Duration.ofNanos(Math.max(0, piece.due - System.nanoTime())));
                out.write(piece.bytes);
            }
        } catch (IOException _) {
            // One side has gone.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            for (Socket socket : List.of(from, to)) {
                if (!hidesCuts || socket.getLocalPort() == port()) {
                    close(socket);
                }
            }
        }
    }

    private void close(Socket socket) {
        sockets.remove(socket);
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Breaks all connections and ends. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cutAll();
        threads.shutdownNow();
    }
}
