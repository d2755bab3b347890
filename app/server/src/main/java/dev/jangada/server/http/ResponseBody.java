package dev.jangada.server.http;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.hc.core5.http.nio.DataStreamChannel;
import org.apache.hc.core5.http2.H2Error;
import org.apache.hc.core5.http2.H2StreamResetException;
import org.jspecify.annotations.Nullable;

/**
 * The body of a response between the thread that writes it and the library's thread that sends it. It holds a few pieces at most, so a slow
 * client slows the writer instead of filling memory.
 */
final class ResponseBody extends OutputStream {

    /** Sends status and headers. */
    @FunctionalInterface
    interface Head {
        void send() throws IOException;
    }

    private static final int PIECE = 32 << 10;
    private static final int PIECES = 8;

    /** The time after which a client that takes nothing is left. */
    private static final Duration WRITE_TIMEOUT = Duration.ofMinutes(5);

    private enum End {
        /** More may come. */
        OPEN,
        /** All of it was written. */
        COMPLETE,
        /** It cannot be completed, and the client has to notice. */
        BROKEN,
        /** The client knows that it has ended, or has left. */
        OVER
    }

    private final Head head;
    private final BlockingQueue<ByteBuffer> written = new ArrayBlockingQueue<>(PIECES);
    private ByteBuffer piece = ByteBuffer.allocate(PIECE);
    private boolean headSent;

    private volatile End end = End.OPEN;
    private volatile @Nullable ByteBuffer sending;
    private volatile @Nullable DataStreamChannel channel;

    ResponseBody(Head head) {
        this.head = head;
    }

    boolean isSent() {
        return headSent;
    }

    /** Forgets what was written, none of which has been sent. */
    void reset() {
        written.clear();
        piece.clear();
    }

    @Override
    public void write(int single) throws IOException {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        int at = from;
        while (at < from + length) {
            if (!piece.hasRemaining()) {
                pass();
            }
            int part = Math.min(piece.remaining(), from + length - at);
            piece.put(bytes, at, part);
            at += part;
        }
    }

    @Override
    public void flush() throws IOException {
        if (piece.position() > 0) {
            pass();
        }
        sendHead();
        wakeSender();
    }

    /** Ends the body. */
    void complete() throws IOException {
        if (piece.position() > 0) {
            pass();
        }
        end(End.COMPLETE);
        sendHead();
        wakeSender();
    }

    /** Lets the client notice that the rest is missing. */
    void breakOff() {
        end(End.BROKEN);
        wakeSender();
    }

    /** The client has left: what is still written goes nowhere. */
    void abandon() {
        end = End.OVER;
        written.clear();
    }

    private synchronized void end(End how) {
        if (end == End.OPEN) {
            end = how;
        }
    }

    private void pass() throws IOException {
        piece.flip();
        if (!written.offer(piece)) {
            sendHead();
            if (!offerWithinTimeout(piece)) {
                breakOff();
                throw new IOException("the client has taken nothing for " + WRITE_TIMEOUT.toMinutes() + " minutes");
            }
        }
        if (end == End.OVER) {
            throw new IOException("the client has left");
        }
        piece = ByteBuffer.allocate(PIECE);
        wakeSender();
    }

    private boolean offerWithinTimeout(ByteBuffer full) throws IOException {
        try {
            return written.offer(full, WRITE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a client was awaited");
        }
    }

    private void sendHead() throws IOException {
        if (!headSent) {
            headSent = true;
            head.send();
        }
    }

    private void wakeSender() {
        DataStreamChannel known = channel;
        if (known != null && end != End.OVER) {
            try {
                known.requestOutput();
            } catch (CancelledKeyException closed) {
                // The library has not told yet that the client has left.
                abandon();
            }
        }
    }

    /** Whether there is something to send; called by the library. */
    boolean hasOutput() {
        ByteBuffer current = sending;
        return end != End.OVER
                && (end != End.OPEN || !written.isEmpty() || (current != null && current.hasRemaining()));
    }

    /** Sends what the connection takes; called by the library, from one thread at a time. */
    void sendTo(DataStreamChannel connection) throws IOException {
        channel = connection;
        while (end != End.OVER) {
            ByteBuffer current = sending;
            if (current == null || !current.hasRemaining()) {
                // The end is looked at first: what was written before it is seen then.
                End known = end;
                current = written.poll();
                sending = current;
                if (current == null) {
                    finish(known, connection);
                    return;
                }
            }
            if (connection.write(current) <= 0 && current.hasRemaining()) {
                return;
            }
        }
    }

    private void finish(End known, DataStreamChannel connection) throws IOException {
        if (known == End.COMPLETE) {
            end = End.OVER;
            connection.endStream();
        } else if (known == End.BROKEN) {
            end = End.OVER;
            throw new H2StreamResetException(H2Error.INTERNAL_ERROR, "the answer cannot be completed");
        }
    }
}
