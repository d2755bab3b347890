package dev.jangada.repository.backend.sftp;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.TransientException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.client.channel.ChannelSubsystem;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.channel.ChannelAsyncOutputStream;
import org.apache.sshd.common.channel.ChannelOutputStream;
import org.apache.sshd.common.io.AbstractIoWriteFuture;
import org.apache.sshd.common.io.IoWriteFuture;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.util.buffer.Buffer;
import org.apache.sshd.common.util.buffer.ByteArrayBuffer;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.sftp.SftpModuleProperties;
import org.apache.sshd.sftp.client.SftpVersionSelector;
import org.apache.sshd.sftp.client.impl.DefaultSftpClient;
import org.apache.sshd.sftp.common.SftpConstants;
import org.apache.sshd.sftp.common.SftpException;
import org.jspecify.annotations.Nullable;

/** One connection to an SFTP server, which all threads share. Once it is broken, every call fails with a {@link TransientException}. */
final class SftpConnection extends DefaultSftpClient {

    /** An interrupt in the middle of a request would break the connection for all callers, so the library runs on other threads. */
    private static final ExecutorService THREADS = Executors.newCachedThreadPool(
            Thread.ofPlatform().name("sftp").daemon().factory());

    /** Replaces the library's limit for each request, which may be queued behind many others on a slow line. */
    private static final Duration NO_TIMEOUT = Duration.ofDays(365);

    private final Duration maxSilence;
    private final AtomicReference<@Nullable SftpMessage> failure;
    private final Buffer received;
    private volatile long heardAt;

    private SftpConnection(ClientSession session, Duration maxSilence, AtomicReference<@Nullable SftpMessage> failure)
            throws IOException {
        this.maxSilence = maxSilence;
        this.failure = failure;
        this.received = new ByteArrayBuffer();
        super(session, SftpVersionSelector.fixedVersionSelector(SftpConstants.SFTP_V3), null);
    }

    /**
     * Starts SFTP in a session, which is closed with this connection.
     *
     * @param location for messages
     * @param maxSilence how long the server may send nothing while a response is awaited
     * @throws Problem if the server does not start SFTP
     */
    static SftpConnection open(ClientSession session, String location, Duration maxSilence) {
        SftpModuleProperties.SFTP_CHANNEL_OPEN_TIMEOUT.set(session, maxSilence);
        CoreModuleProperties.IDLE_TIMEOUT.set(session, NO_TIMEOUT);
        var failure = new AtomicReference<@Nullable SftpMessage>();
        try {
            return new SftpConnection(session, maxSilence, failure);
        } catch (IOException | IllegalStateException e) {
            boolean isRefused = session.isOpen() || failure.get() != null;
            session.close(true);
            if (e.getCause() instanceof InterruptedException interrupt) {
                throw cancelled(interrupt);
            }
            throw isRefused
                    ? new Problem(e, ExitCode.FAILED, SftpMessage.SFTP_NOT_OFFERED, location)
                    : new TransientException(new Problem(e, ExitCode.FAILED, SftpMessage.SFTP_BROKEN));
        }
    }

    /** The library would move a partial response with every SSH packet, which costs 0.25 s of processor time for each GB. */
    @Override
    protected int data(byte[] bytes, int start, int length) throws IOException {
        heardAt = System.nanoTime();
        received.putRawBytes(bytes, start, length);
        try {
            while (receive(received)) {
                received.compact();
            }
            return length;
        } catch (IOException e) {
            failure.compareAndSet(null, SftpMessage.SFTP_MALFORMED);
            throw e;
        }
    }

    /** Queues each request. The library would wait until the socket has taken it, which costs a tenth more processor time. */
    @Override
    protected ChannelSubsystem createSftpChannelSubsystem(ClientSession session) {
        return new SftpChannelSubsystem() {
            @Override
            protected ChannelAsyncOutputStream createAsyncInput(Session unused) {
                byte type = SshConstants.SSH_MSG_CHANNEL_DATA;
                var queue = new ChannelOutputStream(this, getRemoteWindow(), NO_TIMEOUT, log, type, false);
                return new ChannelAsyncOutputStream(this, type) {
                    @Override
                    public IoWriteFuture writeBuffer(Buffer request) throws IOException {
                        queue.write(request.array(), request.rpos(), request.available());
                        queue.flush();
                        return AbstractIoWriteFuture.fulfilled(type, true);
                    }
                };
            }
        };
    }

    /** Starts calls of the library. */
    <T> Future<T> start(Callable<T> calls) {
        return THREADS.submit(calls);
    }

    /**
     * Waits as long as the server answers anything.
     *
     * @throws SftpException if the server has refused a request
     */
    <T> T await(Future<T> calls) throws SftpException {
        while (true) {
            long before = heardAt;
            try {
                return calls.get(maxSilence.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (heardAt == before) {
                    throw fail(SftpMessage.SFTP_SILENT, e);
                }
            } catch (ExecutionException e) {
                throw switch (e.getCause()) {
                    case SftpException refusal -> throw refusal;
                    case Error error -> throw error;
                    case null, default -> fail(isOpen() ? SftpMessage.SFTP_MALFORMED : SftpMessage.SFTP_BROKEN, e);
                };
            } catch (InterruptedException e) {
                throw cancelled(e);
            }
        }
    }

    private TransientException fail(SftpMessage reason, Exception cause) {
        failure.compareAndSet(null, reason);
        close();
        return new TransientException(
                new Problem(cause, ExitCode.FAILED, Objects.requireNonNull(failure.get()), maxSilence.toSeconds()));
    }

    private static CancellationException cancelled(InterruptedException cause) {
        Thread.currentThread().interrupt();
        var cancelled = new CancellationException("interrupted");
        cancelled.initCause(cause);
        return cancelled;
    }

    @Override
    public boolean isOpen() {
        return getClientSession().isOpen() && super.isOpen();
    }

    @Override
    public void close() {
        getClientSession().close(true);
    }

    /** Sends a request that opens a file. */
    byte[] openWith(Buffer request) throws IOException {
        return checkHandle(SftpConstants.SSH_FXP_OPEN, request);
    }

    /** Waits for the status of a request that was {@linkplain #send sent}. */
    void requireSuccess(int id) throws IOException {
        checkResponseStatus(response(SftpConstants.SSH_FXP_STATUS, id));
    }

    /** Waits for the next entries of a directory; none at its end. */
    List<DirEntry> entries(int id) throws IOException {
        return Objects.requireNonNullElse(
                checkDirResponse(response(SftpConstants.SSH_FXP_READDIR, id), null), List.of());
    }
}
