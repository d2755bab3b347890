package dev.jangada.kubespray.playbook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.kube.model.Json;
import dev.jangada.kubespray.Tables;
import dev.jangada.kubespray.toolchain.Toolchain;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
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

    private final Toolchain toolchain;
    private final Path inventory;
    private final Path cache;
    private final Passwords passwords;
    private final SecretMask mask;
    private volatile @Nullable Process running;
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
                return run(words(supervise, playbook, folder, secrets), plugins, listener, secrets);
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
        words.addAll(List.of("--inventory", inventory.toString(), "--become"));
        words.addAll(secrets.words());
        words.addAll(playbook.options());
        playbook.before()
                .forEach(file -> words.add(toolchain.kubespray().resolve(file).toString()));
        Path file = toolchain.kubespray().resolve(playbook.file());
        if (playbook.content().isPresent()) {
            file = folder.resolve(playbook.file());
            AtomicFile.replace(file, playbook.content().get().getBytes(StandardCharsets.UTF_8));
        }
        words.add(file.toString());
        return words;
    }

    private int run(List<String> words, Path plugins, PlaybookListener listener, Passwords.Options secrets)
            throws IOException {
        String mark = UUID.randomUUID() + " ";
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        AnsibleEnvironment.prepare(builder, toolchain.python(), Optional.of(toolchain.kubespray()));
        environment(builder.environment(), plugins, mark);
        Process process = builder.start();
        running = process;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            if (isStopped) {
                interrupt(process);
            }
            Future<?> reading = threads.submit(() -> {
                read(process, mark, listener, secrets);
                return null;
            });
            int exit = await(process);
            reading.get();
            // A signal that comes while Ansible begins or ends has other codes.
            return isStopped && exit != 0 ? INTERRUPTED : exit;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return INTERRUPTED;
        } finally {
            running = null;
        }
    }

    /** Waits for the end. An interrupt of this thread is passed on to Ansible, which then needs a moment. */
    private static int await(Process process) throws IOException {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return process.waitFor();
                } catch (InterruptedException e) {
                    interrupted = true;
                    interrupt(process);
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void interrupt(Process process) throws IOException {
        // supervise.py sends the signal when its input ends, and kills Ansible if that does not help.
        process.getOutputStream().close();
    }

    /** Interrupts Ansible as Ctrl-C does, and begins no further playbook. What a host is doing at this moment may go on there. */
    public void stop() {
        isStopped = true;
        Process process = running;
        if (process != null) {
            try {
                interrupt(process);
            } catch (IOException endedAlready) {
                return;
            }
        }
    }

    private void environment(Map<String, String> variables, Path plugins, String mark) {
        variables.put("ANSIBLE_CALLBACK_PLUGINS", plugins.toString());
        variables.put("ANSIBLE_CALLBACKS_ENABLED", "jangada_events");
        variables.put("JANGADA_EVENTS", mark);
        variables.put("ANSIBLE_CACHE_PLUGIN_CONNECTION", cache.toString());
        variables.put("ANSIBLE_HOST_KEY_CHECKING", "True");
        // A host that has died is noticed after two minutes. Otherwise, ssh would wait for hours.
        variables.put(
                "ANSIBLE_SSH_ARGS",
                "-o ControlMaster=auto -o ControlPersist=60s -o ConnectionAttempts=10"
                        + " -o ServerAliveInterval=20 -o ServerAliveCountMax=6");
    }

    private void read(Process process, String mark, PlaybookListener listener, Passwords.Options secrets)
            throws IOException {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            try {
                SecretMask.Lines printed = mask.lines();
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    int begin = line.indexOf(mark);
                    if (begin < 0) {
                        listener.printed(printed.hide(line));
                        continue;
                    }
                    // Ansible has read the passwords.
                    secrets.delete();
                    if (begin > 0) {
                        listener.printed(printed.hide(line.substring(0, begin)));
                    }
                    Optional<PlaybookEvent> event = event(line.substring(begin + mark.length()));
                    if (event.isPresent()) {
                        listener.on(event.get());
                    } else {
                        listener.printed(printed.hide(line.substring(begin + mark.length())));
                    }
                }
            } catch (IOException | RuntimeException e) {
                // For example, the disk is full. Without a reader, Ansible would break off in the middle of a task.
                interrupt(process);
                lines.transferTo(Writer.nullWriter());
                throw e;
            }
        }
    }

    /** An event without secrets; empty if something else was printed into its line. */
    private Optional<PlaybookEvent> event(String line) {
        try {
            if (Json.mapper().readTree(line) instanceof ObjectNode fields) {
                hide(fields, "name", mask::hideInName);
                hide(fields, "message", mask::hide);
                return Optional.of(new PlaybookEvent(fields));
            }
            return Optional.empty();
        } catch (JsonProcessingException broken) {
            return Optional.empty();
        }
    }

    private static void hide(ObjectNode fields, String field, UnaryOperator<String> hidden) {
        if (fields.has(field)) {
            fields.put(field, hidden.apply(fields.get(field).asText()));
        }
    }
}
