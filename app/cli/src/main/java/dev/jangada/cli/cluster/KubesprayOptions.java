package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.playbook.Passwords.Kind;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.install.ClusterInventory;
import dev.jangada.problem.LocalizedMessage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of commands that run Kubespray, for {@code @Mixin}. Those for passwords have Ansible's names. */
final class KubesprayOptions {

    @Option(names = "--kubespray", paramLabel = "DIR", descriptionKey = "cluster.kubespray")
    @Nullable
    private Path directory;

    @Mixin
    private VaultOptions vault = new VaultOptions();

    @Option(names = "--become-password-file", paramLabel = "FILE", descriptionKey = "cluster.become-password-file")
    @Nullable
    private Path becomeFile;

    @Option(
            names = {"-K", "--ask-become-pass"},
            descriptionKey = "cluster.ask-become-pass")
    private boolean askBecome;

    /**
     * Reads an inventory, after asking for the passwords that must be typed.
     *
     * @param hostKeys the fingerprints of the host keys
     * @throws dev.jangada.problem.Problem if a file cannot be read, or there is no terminal to ask on
     */
    ClusterInventory read(Jangada jangada, InventoryOptions inventory, Map<String, String> hostKeys) {
        Passwords passwords = passwords(jangada);
        Cluster cluster = inventory.cluster(jangada, hostKeys, passwords);
        return new ClusterInventory(
                cluster,
                ClusterInventory.read(cluster, inventory.release()),
                Optional.ofNullable(directory),
                passwords,
                progress(jangada.terminal()));
    }

    /** Prints progress messages unless {@code --quiet} is set. */
    static Consumer<LocalizedMessage> progress(Terminal terminal) {
        return step -> terminal.hint(step.message(), step.arguments().toArray());
    }

    private Passwords passwords(Jangada jangada) {
        PasswordInput input = vault.read(jangada);
        if (becomeFile != null) {
            input.addFile(Kind.BECOME, becomeFile);
        }
        if (askBecome) {
            input.ask(Kind.BECOME, jangada.terminal(), ClusterMessage.ASK_BECOME_PASSWORD);
        }
        return input.passwords();
    }

    /** The options that the command line has set, as words of a command line. */
    List<String> arguments() {
        var words = new ArrayList<String>();
        add(words, "--kubespray", directory);
        words.addAll(vault.arguments());
        add(words, "--become-password-file", becomeFile);
        if (askBecome) {
            words.add("--ask-become-pass");
        }
        return words;
    }

    private static void add(List<String> words, String option, @Nullable Path value) {
        if (value != null) {
            words.addAll(List.of(option, value.toString()));
        }
    }
}
