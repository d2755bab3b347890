package dev.jangada.hosts.ssh;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostPort;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.SshEndpoint;
import dev.jangada.hosts.inventory.Become;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A host over SSH, with the rights of the SSH user. */
final class SshHost implements ConnectedHost {

    private final SshTarget target;
    private final HostSession session;
    private final SshCommand sshCommand;
    private final SudoHost root;
    private final Queue<HostPort> relays = new ConcurrentLinkedQueue<>();

    /**
     * A host.
     *
     * @param become how the SSH user gets root's rights
     */
    SshHost(HostSession session, SshCommand sshCommand, Become become, SshPrompt prompt) {
        this.target = session.target();
        this.sshCommand = sshCommand;
        this.session = session;
        this.root = new SudoHost(this, target.user(), become, prompt);
    }

    @Override
    public String name() {
        return target.name();
    }

    @Override
    public String address() {
        return target.host();
    }

    @Override
    public Optional<SshEndpoint> sshEndpoint() {
        String fingerprint = HostKey.plain(session.getServerKey()).fingerprint();
        return Optional.of(new SshEndpoint(target.user(), target.host(), target.port(), fingerprint));
    }

    @Override
    public SshCommand sshCommand() {
        return sshCommand;
    }

    @Override
    public CommandResult run(Command command, OutputStream output) {
        return RemoteProcess.run(session, command, limited(command), SudoDialog.none(), output);
    }

    /** OpenSSH does not end a command with its connection, and takes no signals for root's. So the host has its own limit, a second later. */
    private static List<String> limited(Command command) {
        var words = new ArrayList<>(List.of(
                "timeout",
                "--kill-after=5",
                Long.toString(command.limit().plusMillis(1_999).toSeconds())));
        words.addAll(command.words());
        return words;
    }

    /** Runs a command with {@code sudo}, which may ask for a password. */
    CommandResult run(Command command, SudoDialog dialog, OutputStream output) {
        return RemoteProcess.run(session, command, dialog.words(limited(command)), dialog, output);
    }

    @Override
    public ConnectedHost asRoot() {
        return target.user().equals("root") ? this : root.checked();
    }

    @Override
    public Optional<InetSocketAddress> forward(String address, int port) {
        return ForwardedPort.open(session, address, port).or(() -> Optional.of(relay(address, port)));
    }

    /** Another way, for a host whose sshd forbids port forwarding. */
    private InetSocketAddress relay(String address, int port) {
        HostPort relay = HostPort.open(this, address, port);
        relays.add(relay);
        return relay.local();
    }

    @Override
    public void close() {
        relays.forEach(HostPort::close);
        session.close(true);
    }

    @Override
    public String toString() {
        return target.user() + "@" + target.address();
    }
}
