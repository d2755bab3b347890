package dev.jangada.filetree.remote;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes blocks of bytes from one thread to another. Waiting has a time limit, and ends with an interrupt. */
final class Pipe {

    /** Only stalls end a transfer, however long it takes. */
    static final Duration NO_LIMIT = Duration.ofDays(30);

    private static final int MAX_QUEUED_BYTES = 2 << 20;

    private final Deque<byte[]> blocks = new ArrayDeque<>();
    private long queued;
    private boolean isEnded;

    /** Adds a block; returns false if the pipe has ended. */
    synchronized boolean put(byte[] block, Duration limit) throws TimeoutException {
        await(() -> queued < MAX_QUEUED_BYTES, limit);
        if (isEnded) {
            return false;
        }
        blocks.add(block);
        queued += block.length;
        notifyAll();
        return true;
    }

    /** Removes a block; returns null if the pipe is empty and has ended. */
    synchronized @Nullable ByteBuffer take(Duration limit) throws TimeoutException {
        await(() -> !blocks.isEmpty(), limit);
        byte[] block = blocks.poll();
        if (block == null) {
            return null;
        }
        queued -= block.length;
        notifyAll();
        return ByteBuffer.wrap(block);
    }

    /** A stream that adds blocks, and waits for room without a limit. */
    OutputStream sink() {
        return new OutputStream() {
            @Override
            public void write(int value) throws IOException {
                write(new byte[] {(byte) value});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                try {
                    if (!put(Arrays.copyOfRange(bytes, offset, offset + length), NO_LIMIT)) {
                        throw new EOFException("the reader has ended");
                    }
                } catch (TimeoutException e) {
                    throw new IOException(e);
                }
            }
        };
    }

    synchronized void end() {
        isEnded = true;
        notifyAll();
    }

    private void await(BooleanSupplier condition, Duration limit) throws TimeoutException {
        long deadline = System.nanoTime() + limit.toNanos();
        try {
            while (!isEnded && !condition.getAsBoolean()) {
                long left = deadline - System.nanoTime();
                if (left <= 0) {
                    throw new TimeoutException();
                }
                TimeUnit.NANOSECONDS.timedWait(this, left);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted during a transfer");
        }
    }
}
