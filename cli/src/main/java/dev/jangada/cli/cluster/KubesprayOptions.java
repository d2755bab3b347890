package dev.jangada.cli.cluster;

import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.terminal.Terminal;
import dev.jangada.files.UserText;
import dev.jangada.kubespray.playbook.Passwords;
import dev.jangada.kubespray.playbook.Passwords.Kind;
import dev.jangada.kubespray.release.KubesprayRelease;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.kubespray.toolchain.ToolchainFolder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of commands that run Kubespray, for {@code @Mixin}. Those for passwords have Ansible's names. */
final class KubesprayOptions {

    private static final int LONGEST_PASSWORD = 1 << 12;

    @Option(names = "--kubespray", paramLabel = "DIR", descriptionKey = "cluster.kubespray")
    @Nullable
    private Path directory;

    @Option(names = "--vault-password-file", paramLabel = "FILE", descriptionKey = "cluster.vault-password-file")
    @Nullable
    private Path vaultFile;

    @Option(names = "--become-password-file", paramLabel = "FILE", descriptionKey = "cluster.become-password-file")
    @Nullable
    private Path becomeFile;

    @Option(names = "--ask-vault-pass", descriptionKey = "cluster.ask-vault-pass")
    private boolean askVault;

    @Option(
            names = {"-K", "--ask-become-pass"},
            descriptionKey = "cluster.ask-become-pass")
    private boolean askBecome;

    /** Whether the command line names a checkout of Kubespray. */
    boolean isCheckoutNamed() {
        return directory != null;
    }

    /** Kubespray and its Ansible; they are fetched if this machine does not have them yet. */
    Toolchain toolchain(Jangada jangada, KubesprayRelease release) {
        return toolchains(jangada).prepare(release, Optional.ofNullable(directory));
    }

    /** The releases of Kubespray and the Python environments on this machine. */
    static ToolchainFolder toolchains(Jangada jangada) {
        Terminal terminal = jangada.terminal();
        return new ToolchainFolder(
                jangada.folders().data().resolve("jangada").resolve("kubespray"),
                jangada.globals().settings().kubespray(),
                progress -> {
                    if (!jangada.globals().quiet()) {
                        terminal.err().println(Terminal.printable(progress.in(terminal.locale())));
                    }
                });
    }

    /**
     * The passwords for Ansible; asks for those that are to be typed.
     *
     * @throws Problem if a file does not exist, or there is no terminal to ask on
     */
    Passwords passwords(Jangada jangada) {
        Map<Kind, Path> files = new EnumMap<>(Kind.class);
        Map<Kind, String> typed = new EnumMap<>(Kind.class);
        add(files, typed, Kind.VAULT, vaultFile);
        add(files, typed, Kind.BECOME, becomeFile);
        if (askVault) {
            typed.put(Kind.VAULT, ask(jangada, ClusterMessage.ASK_VAULT_PASSWORD));
        }
        if (askBecome) {
            typed.put(Kind.BECOME, ask(jangada, ClusterMessage.ASK_BECOME_PASSWORD));
        }
        return new Passwords(files, typed);
    }

    private static void add(Map<Kind, Path> files, Map<Kind, String> typed, Kind kind, @Nullable Path file) {
        if (file == null) {
            return;
        }
        boolean isForAnsible = kind == Kind.VAULT || Files.isExecutable(file);
        if (isForAnsible && Files.isRegularFile(file) && Files.isReadable(file)) {
            files.put(kind, file.toAbsolutePath());
            return;
        }
        try {
            // The password for sudo is needed here too, and a pipe can only be read once.
            typed.put(
                    kind, UserText.read(file, LONGEST_PASSWORD, ExitCode.USAGE).strip());
        } catch (IOException e) {
            throw new Problem(e, ExitCode.USAGE, ClusterMessage.NO_PASSWORD_FILE, file, FileFailure.reason(e));
        }
    }

    private static String ask(Jangada jangada, ClusterMessage question) {
        Terminal terminal = jangada.terminal();
        if (!terminal.canAsk()) {
            throw new Problem(ExitCode.USAGE, ClusterMessage.NO_TERMINAL);
        }
        return terminal.secret(terminal.text(question));
    }

    /** The options that the command line has set, as words of a command line. */
    List<String> arguments() {
        var words = new ArrayList<String>();
        add(words, "--kubespray", directory);
        add(words, "--vault-password-file", vaultFile);
        add(words, "--become-password-file", becomeFile);
        if (askVault) {
            words.add("--ask-vault-pass");
        }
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
