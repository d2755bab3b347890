package dev.jangada.hosts.ssh;

import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.core.CoreModuleProperties;

/**
 * Logs in, for a subsystem such as SFTP, to a server that is not a host of the cluster, and may have no shell. Keys, configuration and the
 * check of the host key are the same as for hosts. A passphrase is asked for once, even if a connection is made again.
 */
public final class SshSubsystem implements AutoCloseable {

    /** On a slow line, the answer to a keepalive waits behind megabytes of data. */
    private static final Duration MAX_SILENCE = Duration.ofMinutes(2);

    /** What the server may send without waiting; enough for 500 MB/s at a round trip of 30 ms. Nothing is buffered for it. */
    private static final long WINDOW_BYTES = 16 << 20;

    private final SshTarget target;
    private final SshSessions sessions;

    /**
     * A server. What is empty is left to {@code ~/.ssh/config}.
     *
     * @param address an IP address, a DNS name, or a {@code Host} of {@code ~/.ssh/config}
     * @param keyFile the only key that is offered, besides those in the configuration
     */
    public record Server(String address, Optional<Integer> port, Optional<String> user, Optional<Path> keyFile) {

        private Host host() {
            return new Host(
                    address,
                    address,
                    port,
                    user,
                    keyFile,
                    HostValue.NONE,
                    Become.NOBODY,
                    keyFile.isPresent() ? List.of("-oIdentitiesOnly=yes") : List.of(),
                    Set.of(),
                    HostValue.NONE,
                    HostValue.NONE,
                    HostValue.NONE);
        }
    }

    /**
     * Reads the user's configuration, without contacting the server.
     *
     * @throws Problem if an option of OpenSSH cannot be followed
     */
    public SshSubsystem(Server server, SshUser user, SshPrompt prompt) {
        this.target = new SshTargets(user, Optional.empty()).of(server.host());
        target.allWarnings().forEach(prompt::warn);
        this.sessions = new SshSessions(new OneAtATime(prompt), Map.of(), SshConnector.USUAL_LIMIT);
        sessions.allowSilence(MAX_SILENCE);
    }

    /**
     * Logs in, with a connection of its own.
     *
     * @throws Problem if that fails; see {@link #isUnreachable}
     */
    public ClientSession connect() {
        try {
            HostSession session = sessions.connect(target, HostValue.NONE);
            CoreModuleProperties.WINDOW_SIZE.set(session, WINDOW_BYTES);
            return session;
        } catch (Problem problem) {
            // The advice for a host names an option that applies to hosts only.
            if (problem.message() == SshMessage.HOST_KEY_UNKNOWN) {
                throw new Problem(
                        problem.exitCode(),
                        SshMessage.SERVER_KEY_UNKNOWN,
                        problem.localized().arguments().toArray());
            }
            throw problem;
        }
    }

    /** Whether {@link #connect} failed for a reason that may pass, unlike a wrong key. */
    public static boolean isUnreachable(Problem failure) {
        return failure.message() == SshMessage.NOT_CONNECTED
                && !(failure.localized().arguments().getLast() instanceof Problem reason
                        && reason.message() == SshMessage.NO_COMMON_ALGORITHM);
    }

    /** Closes all connections. */
    @Override
    public void close() {
        sessions.close();
    }
}
