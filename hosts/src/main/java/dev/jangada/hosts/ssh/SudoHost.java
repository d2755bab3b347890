package dev.jangada.hosts.ssh;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.SshEndpoint;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A host with root's rights through {@code sudo}. As long as {@code sudo} asks for no password, commands are passed to it as they
 * are, so that a list of allowed commands in {@code sudoers} works.
 */
final class SudoHost implements ConnectedHost {

    /** All that {@code sudo -n} says if the command has not run, maybe after warnings such as one about the host's name. */
    private static final Pattern PASSWORD_NEEDED =
            Pattern.compile("(\\s*sudo: .*\\R)*\\s*sudo: a (password|terminal) is required.*\\s*");

    private final SshHost host;
    private final String user;
    private final Become become;
    private final SshPrompt prompt;
    private @Nullable String password;
    private volatile boolean isWrong;

    SudoHost(SshHost host, String user, Become become, SshPrompt prompt) {
        this.host = host;
        this.user = user;
        this.become = become;
        this.prompt = prompt;
    }

    /**
     * This host, if the settings allow it.
     *
     * @throws Problem if they want another way to get root's rights, or none
     */
    SudoHost checked() {
        if (!become.isAllowed()) {
            throw new Problem(ExitCode.REFUSED, SshMessage.SUDO_NOT_ALLOWED, name(), user);
        }
        if (!become.method().equals("sudo") || !become.user().equals("root")) {
            throw new Problem(ExitCode.USAGE, SshMessage.BECOME_OTHER, name(), become.method(), become.user());
        }
        return this;
    }

    @Override
    public String name() {
        return host.name();
    }

    @Override
    public String address() {
        return host.address();
    }

    @Override
    public Optional<SshEndpoint> sshEndpoint() {
        return host.sshEndpoint();
    }

    @Override
    public SshCommand sshCommand() {
        return host.sshCommand();
    }

    @Override
    public CommandResult run(Command command, OutputStream output) {
        Optional<String> known = password(false);
        if (known.isEmpty()) {
            var words = new ArrayList<>(List.of("env", "LC_ALL=C", "sudo", "-n", "--"));
            words.addAll(command.words());
            CommandResult result = host.run(new Command(words, command.input(), command.limit()), output);
            if (result.exit() != 1 || !PASSWORD_NEEDED.matcher(result.errors()).matches()) {
                return result;
            }
            known = password(true);
        }
        if (isWrong) {
            throw wrong();
        }
        SudoDialog dialog = SudoDialog.with(
                known.orElseThrow(() -> new Problem(ExitCode.REFUSED, SshMessage.SUDO_NEEDS_PASSWORD, name(), user)));
        CommandResult result = host.run(command, dialog, output);
        if (dialog.isWrong()) {
            isWrong = true;
            throw wrong();
        }
        if (!dialog.hasBegun()) {
            throw new Problem(
                    ExitCode.FAILED,
                    SshMessage.SUDO_FAILED,
                    name(),
                    new CommandResult(result.exit(), result.output(), dialog.said()).lastError());
        }
        return result;
    }

    private Problem wrong() {
        return new Problem(ExitCode.REFUSED, SshMessage.SUDO_WRONG_PASSWORD, name(), user);
    }

    /**
     * The password from the inventory, or from a person once it is known that there must be one.
     *
     * @throws Problem if it is needed, only Ansible can know it, and no person does
     */
    private synchronized Optional<String> password(boolean isNeeded) {
        Optional<Problem> unknown = Optional.empty();
        if (password == null) {
            try {
                password = become.password().get().orElse(null);
            } catch (Problem onlyAnsibleKnows) {
                unknown = Optional.of(onlyAnsibleKnows);
            }
        }
        if (password == null && isNeeded) {
            password = prompt.sudoPassword(name(), user).orElse(null);
            if (password == null && unknown.isPresent()) {
                throw unknown.get();
            }
        }
        return Optional.ofNullable(password);
    }

    @Override
    public ConnectedHost asRoot() {
        return this;
    }

    @Override
    public Optional<InetSocketAddress> forward(String address, int port) {
        return host.forward(address, port);
    }

    /** Closes the connection, which the host shares. */
    @Override
    public void close() {
        host.close();
    }

    @Override
    public String toString() {
        return host + " with sudo";
    }
}
