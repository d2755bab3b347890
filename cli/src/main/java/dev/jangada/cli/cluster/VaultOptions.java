package dev.jangada.cli.cluster;

import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for the vault password of commands that only read an inventory, for {@code @Mixin}. */
final class VaultOptions {

    @Option(names = "--vault-password-file", paramLabel = "FILE", descriptionKey = "cluster.vault-password-file")
    @Nullable
    private Path file;

    @Option(names = "--ask-vault-pass", descriptionKey = "cluster.ask-vault-pass")
    private boolean ask;

    /**
     * The vault password; asks for it if it is to be typed.
     *
     * @throws Problem if there is no terminal to ask on
     */
    Passwords passwords(Terminal terminal) {
        if (ask && !terminal.canAsk()) {
            throw new Problem(ExitCode.USAGE, ClusterMessage.NO_TERMINAL);
        }
        return new Passwords(
                file == null ? Map.of() : Map.of(Passwords.Kind.VAULT, file.toAbsolutePath()),
                ask
                        ? Map.of(
                                Passwords.Kind.VAULT, terminal.secret(terminal.text(ClusterMessage.ASK_VAULT_PASSWORD)))
                        : Map.of());
    }
}
