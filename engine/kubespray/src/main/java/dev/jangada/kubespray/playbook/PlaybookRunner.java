package dev.jangada.kubespray.playbook;

import dev.jangada.files.AtomicFile;
import dev.jangada.files.Directories;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.Shell;
import dev.jangada.kubespray.Tables;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs playbooks, one after the other. Ansible is interrupted if this process ends, also if it is killed.
 *
 * <p>Host keys are checked, unlike with Kubespray's own settings, and each cluster has its own cache of facts: hosts of different clusters
 * often have the same names.
 */
public final class PlaybookRunner {

    /** The exit code of Ansible after an interrupt. */
    public static final int INTERRUPTED = 99;

    private static final String EVENTS = "jangada_events.py";
    private static final String SUPERVISE = "supervise.py";
    private static final Path ACCOUNT_HOME = Path.of(System.getProperty("user.home", "/"));

    private final Toolchain toolchain;
    private final Path inventory;
    private final Path cache;
    private final Passwords passwords;
    private final SecretMask mask;
    private Path home = ACCOUNT_HOME;
    private volatile @Nullable PlaybookProcess running;
    private volatile boolean isStopped;

    /**
     * Prepares runs.
     *
     * @param inventory the inventory: a file, or a directory
     * @param cache a directory for what Ansible remembers of the hosts of this cluster
     */
    public PlaybookRunner(Toolchain toolchain, Path inventory, Path cache, Passwords passwords, SecretMask mask) {
        this.toolchain = toolchain;
        this.inventory = inventory.toAbsolutePath().normalize();
        this.cache = cache;
        this.passwords = passwords;
        this.mask = mask;
    }

    /** Sets the home directory whose SSH keys and known hosts Jangada uses, so that Ansible uses them too. */
    public PlaybookRunner withHome(Path directory) {
        home = directory;
        return this;
    }

    /**
     * Runs a playbook to its end. If the thread is interrupted, Ansible is too; the thread is still interrupted then.
     *
     * @param folder a private directory of this run, for files that Ansible needs
     * @return the exit code of Ansible: 0 if all went well, 2 if a task has failed, 4 if a host did not answer, 99 after an interrupt
     */
    public int run(Playbook playbook, Path folder, PlaybookListener listener) {
        if (isStopped) {
            return INTERRUPTED;
        }
        try {
            Path plugins = PrivateFiles.createDirectories(folder.resolve("plugins"));
            AtomicFile.replace(plugins.resolve(EVENTS), script(EVENTS));
            // Not beside it: Ansible would take it for a plugin.
            Path supervise = folder.resolve(SUPERVISE);
            AtomicFile.replace(supervise, script(SUPERVISE));
            PrivateFiles.createDirectories(cache);
            Passwords.Options secrets = passwords.options(folder);
            try {
                return run(words(supervise, playbook, folder, secrets), folder, plugins, listener, secrets);
            } finally {
                secrets.delete();
            }
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, PlaybookMessage.NOT_STARTED, FileFailure.reason(e));
        }
    }

    private static byte[] script(String name) {
        return Tables.text(PlaybookRunner.class, name).getBytes(StandardCharsets.UTF_8);
    }

    private List<String> words(Path supervise, Playbook playbook, Path folder, Passwords.Options secrets)
            throws IOException {
        var words = new ArrayList<>(List.of(toolchain.python().toString(), supervise.toString()));
        words.addAll(toolchain.ansiblePlaybook());
        words.addAll(toolchain.mirrorOptions(folder));
        words.addAll(List.of("--inventory", inventory.toString(), "--become"));
        words.addAll(secrets.words());
        words.addAll(playbook.options());
        playbook.before()
                .forEach(file -> words.add(toolchain.kubespray().resolve(file).toString()));
        for (Map.Entry<String, String> file : playbook.files().entrySet()) {
            AtomicFile.replace(folder.resolve(file.getKey()), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        Path directory = playbook.files().isEmpty() ? toolchain.kubespray() : folder;
        words.add(directory.resolve(playbook.file()).toString());
        return words;
    }

    private int run(List<String> words, Path folder, Path plugins, PlaybookListener listener, Passwords.Options secrets)
            throws IOException {
        String mark = UUID.randomUUID() + " ";
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        AnsibleEnvironment.prepare(builder, toolchain.python(), Optional.of(toolchain.kubespray()));
        environment(builder.environment(), folder, plugins, mark);
        // The path of a socket has about 100 bytes, which a home directory or $TMPDIR can exceed.
        Path sockets = PrivateFiles.createDirectory(
                Path.of("/tmp", "jangada-ssh-%x".formatted(UUID.randomUUID().getLeastSignificantBits())));
        builder.environment().put("ANSIBLE_SSH_CONTROL_PATH_DIR", sockets.toString());
        try {
            var process = new PlaybookProcess(builder.start(), mark, mask, listener, secrets);
            running = process;
            if (isStopped) {
                process.interrupt();
            }
            return process.await();
        } finally {
            running = null;
            Directories.delete(sockets);
        }
    }

    /** Interrupts Ansible as Ctrl-C does, and begins no further playbook. What a host is doing at this moment may go on there. */
    public void stop() {
        isStopped = true;
        PlaybookProcess process = running;
        if (process != null) {
            process.interrupt();
        }
    }

    private void environment(Map<String, String> variables, Path folder, Path plugins, String mark) throws IOException {
        variables.put("ANSIBLE_CALLBACK_PLUGINS", plugins.toString());
        variables.put("ANSIBLE_CALLBACKS_ENABLED", "jangada_events");
        variables.put("JANGADA_EVENTS", mark);
        variables.put("ANSIBLE_CACHE_PLUGIN_CONNECTION", cache.toString());
        variables.put("ANSIBLE_HOST_KEY_CHECKING", "True");
        String configuration = SshHome.configuration(home, ACCOUNT_HOME, folder)
                .map(file -> " -F " + Shell.word(file.toString()))
                .orElse("");
        // A host that has died is noticed after two minutes. Otherwise, ssh would wait for hours.
        variables.put(
                "ANSIBLE_SSH_ARGS",
                "-o ControlMaster=auto -o ControlPersist=60s -o ConnectionAttempts=10"
                        + " -o ServerAliveInterval=20 -o ServerAliveCountMax=6" + configuration);
    }
}
