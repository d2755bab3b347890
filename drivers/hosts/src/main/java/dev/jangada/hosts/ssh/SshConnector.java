package dev.jangada.hosts.ssh;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Connects to hosts with SSH. One object serves all hosts of a command: keys are read once, a passphrase is asked for once, and a
 * connection to a jump host is shared.
 */
public final class SshConnector implements AutoCloseable {

    /** How long a connection may take, unless a command must answer sooner. */
    public static final Duration USUAL_LIMIT = Duration.ofSeconds(15);

    private final SshPrompt prompt;
    private final Optional<Host> bastion;
    private final SshTargets targets;
    private final SshSessions sessions;
    private final Optional<Function<Host, ConnectedHost>> otherWay;

    /**
     * Prepares connections.
     *
     * @param user whose keys and configuration are used
     * @param fingerprints the right host keys by the host's name or address, as {@code SHA256:…}; others are still looked up in
     *     {@code known_hosts}
     * @param bastion the host through which the others are reached, unless their SSH options name another way
     * @param limit how long each connection may take, and how long a host may then give no sign of life
     */
    public SshConnector(
            SshUser user, SshPrompt prompt, Map<String, String> fingerprints, Optional<Host> bastion, Duration limit) {
        this(user, prompt, fingerprints, bastion, limit, Optional.empty());
    }

    /**
     * Prepares connections that need not use SSH.
     *
     * @param otherWay connects to every host in place of SSH, if present
     */
    public SshConnector(
            SshUser user,
            SshPrompt prompt,
            Map<String, String> fingerprints,
            Optional<Host> bastion,
            Duration limit,
            Optional<Function<Host, ConnectedHost>> otherWay) {
        this.otherWay = otherWay;
        this.prompt = new OneAtATime(prompt);
        this.bastion = bastion;
        this.targets = new SshTargets(user, bastion);
        this.sessions = new SshSessions(this.prompt, Map.copyOf(fingerprints), limit);
    }

    /**
     * Connects to a host.
     *
     * @throws Problem with host and reason: no answer, a wrong or unknown host key, or no key that the host accepts
     */
    public ConnectedHost connect(Host host) {
        if (otherWay.isPresent()) {
            return otherWay.get().apply(host);
        }
        SshTarget target = target(host);
        return new SshHost(sessions.connect(target, host.password()), command(host), host.become(), prompt);
    }

    /** The command line with which a user reaches a host. The host is not contacted. */
    public SshCommand command(Host host) {
        return new SshCommand(
                SshCommands.of(host, bastion).words(), target(host).user().equals("root"));
    }

    /**
     * How a host would be connected to, from settings, inventory and OpenSSH's configuration together. The host is not contacted.
     *
     * @throws Problem if an option of OpenSSH cannot be followed
     */
    public SshLogin login(Host host) {
        SshTarget target = target(host);
        return new SshLogin(target.user(), target.address(), sessions.isKeyKnown(target));
    }

    /** Whether {@link #connect} failed only because the time was up, which says nothing about the host if this machine is overloaded. */
    public static boolean isTimeout(Problem failure) {
        return failure.message() == SshMessage.NOT_CONNECTED
                && failure.localized().arguments().getLast() instanceof Problem reason
                && reason.message() == SshMessage.NO_ANSWER;
    }

    private SshTarget target(Host host) {
        SshTarget target = targets.of(host);
        target.allWarnings().forEach(prompt::warn);
        return target;
    }

    /**
     * Connects to several hosts and does the same on each. A host that fails does not stop the others.
     *
     * @param parallel the maximum number of hosts at a time
     * @param work what to do with a connected host
     * @param otherwise the result for a host that cannot be reached, or whose work fails
     * @return the results in the order of the hosts
     */
    public <R> List<R> onEach(
            List<Host> hosts,
            int parallel,
            Function<? super ConnectedHost, ? extends R> work,
            BiFunction<? super Host, Problem, ? extends R> otherwise) {
        var results = new ArrayList<R>();
        Workers.<Host, R>inOrder(
                hosts,
                parallel,
                host -> {
                    try (ConnectedHost connected = connect(host)) {
                        return work.apply(connected);
                    } catch (Problem problem) {
                        return otherwise.apply(host, problem);
                    }
                },
                results::add);
        return results;
    }

    /** Closes all connections. */
    @Override
    public void close() {
        sessions.close();
    }
}
