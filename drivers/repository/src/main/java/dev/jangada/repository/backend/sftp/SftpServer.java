package dev.jangada.repository.backend.sftp;

import dev.jangada.hosts.ssh.SshSubsystem;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.TransientException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Keeps the connection to an SFTP server: it is made when it is first needed, and again after it broke. Thread-safe. */
final class SftpServer implements AutoCloseable {

    private final SftpLocation location;
    private final Duration maxSilence;
    private @Nullable SshSubsystem ssh;
    private @Nullable SftpFiles files;
    private @Nullable RuntimeException lastFailure;
    private final AtomicInteger failures = new AtomicInteger();
    private boolean isClosed;

    SftpServer(SftpLocation location, Duration maxSilence) {
        this.location = location;
        this.maxSilence = maxSilence;
    }

    /**
     * Returns the files of the server. Threads that waited for the same attempt to connect share its failure.
     *
     * @throws TransientException if the server cannot be reached
     * @throws Problem if its key is wrong, or it refuses the login
     */
    SftpFiles files() {
        int before = failures.get();
        synchronized (this) {
            if (isClosed) {
                throw new CancellationException("the repository is closed");
            }
            if (files == null || !files.connection().isOpen()) {
                if (failures.get() != before && lastFailure != null) {
                    throw lastFailure;
                }
                files = new SftpFiles(connect());
            }
            return files;
        }
    }

    private SftpConnection connect() {
        if (files != null) {
            files.connection().close();
        }
        try {
            if (ssh == null) {
                ssh = new SshSubsystem(location.server(), location.person(), location.prompt());
            }
            return SftpConnection.open(ssh.connect(), location.server().address(), maxSilence);
        } catch (Problem | TransientException e) {
            lastFailure = e instanceof Problem problem && SshSubsystem.isUnreachable(problem)
                    ? new TransientException(problem)
                    : e;
            failures.incrementAndGet();
            throw lastFailure;
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (files != null) {
            files.connection().close();
        }
        if (ssh != null) {
            ssh.close();
        }
    }
}
