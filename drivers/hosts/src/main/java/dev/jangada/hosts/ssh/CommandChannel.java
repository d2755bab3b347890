package dev.jangada.hosts.ssh;

import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.client.channel.ChannelExec;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.future.CloseFuture;
import org.apache.sshd.common.future.DefaultCloseFuture;
import org.apache.sshd.common.io.AbstractIoWriteFuture;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.session.ConnectionService;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.io.functors.IOFunction;

/**
 * The channel of a command, which sends nothing after its close message. The library's own can still send input when the command has ended,
 * and OpenSSH then ends the whole connection, or passes the input to the next command with that channel number.
 *
 * <p>The close message waits for the writes in progress without blocking a thread, because they may need that thread for a key exchange.
 */
final class CommandChannel extends ChannelExec {

    /** The writes in progress, plus one until the channel begins to close. */
    private final AtomicInteger users = new AtomicInteger(1);

    private final AtomicBoolean isEnding = new AtomicBoolean();
    private final CloseFuture unused = new DefaultCloseFuture("writes", null);
    private volatile IoWriteFuture lastWrite = AbstractIoWriteFuture.fulfilled("nothing", true);

    private CommandChannel(String command) {
        super(command, StandardCharsets.UTF_8, null, Map.of());
    }

    /** A new channel of a connection, which is not open yet. */
    static CommandChannel create(HostSession session, String command) throws IOException {
        var channel = new CommandChannel(command);
        session.getService(ConnectionService.class).registerChannel(channel);
        return channel;
    }

    /**
     * Sends input, and waits until the input before it has been written to the socket. The library queues as many packets as the host's window
     * allows. That can be millions of small ones, behind which keepalives wait until the connection is given up.
     */
    void send(byte[] bytes, int count) throws IOException {
        IoWriteFuture previous = lastWrite;
        getInvertedIn().write(bytes, 0, count);
        // The rest of the input may depend on the command's answer.
        getInvertedIn().flush();
        previous.await();
    }

    @Override
    public IoWriteFuture writePacket(Buffer buffer) throws IOException {
        IoWriteFuture write = unlessEnding(_ -> super.writePacket(buffer));
        lastWrite = write;
        return write;
    }

    @Override
    protected IoWriteFuture sendEof() throws IOException {
        return unlessEnding(_ -> super.sendEof());
    }

    private IoWriteFuture unlessEnding(IOFunction<CommandChannel, IoWriteFuture> write) throws IOException {
        users.incrementAndGet();
        try {
            return isEnding.get() ? AbstractIoWriteFuture.fulfilled(this, new EOFException()) : write.apply(this);
        } finally {
            release();
        }
    }

    private void release() {
        if (users.decrementAndGet() == 0) {
            unused.setClosed();
        }
    }

    @Override
    protected Closeable getInnerCloseable() {
        if (!isEnding.getAndSet(true)) {
            release();
        }
        return builder().when(unused).close(super.getInnerCloseable()).build();
    }
}
