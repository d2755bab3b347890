package dev.jangada.hosts.ssh;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostsMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.sshd.client.channel.ClientChannelEvent;
import org.apache.sshd.common.util.io.IoUtils;
import org.jspecify.annotations.Nullable;

/**
 * A command while it runs on a host. The thread of the caller passes the output on, so that a slow receiver holds up nothing else
 * on the connection; other threads pass input and errors.
 */
final class RemoteProcess {

    private static final int BUFFER = 32 << 10;

    /** Several packets, because the sender waits for another thread after each buffer. */
    private static final int INPUT_BUFFER = 128 << 10;

    /** The library moves all unread output after each read, so a reader that is behind must take all of it at once. */
    private static final int MAX_OUTPUT_BUFFER = HostClient.WINDOW_BYTES;

    private static final Duration OPENING = Duration.ofSeconds(30);

    /** Signals by number, as SSH names them. Source: RFC 4254, 6.10. */
    private static final List<String> SIGNALS = List.of(
            "", "HUP", "INT", "QUIT", "ILL", "", "ABRT", "", "FPE", "KILL", "USR1", "SEGV", "USR2", "PIPE", "ALRM",
            "TERM");

    private final SshTarget target;
    private final Command command;
    private final SudoDialog dialog;
    private final CommandChannel channel;
    private final Greeting beforeOutput;
    private final Greeting beforeErrors;
    private final Tail errors = new Tail();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Exception> unreadable = new AtomicReference<>();
    private volatile boolean isTooSlow;
    private volatile boolean hasGivenUp;

    private RemoteProcess(SshTarget target, Command command, SudoDialog dialog, CommandChannel channel, String mark) {
        this.target = target;
        this.command = command;
        this.dialog = dialog;
        this.channel = channel;
        this.beforeOutput = new Greeting(mark);
        this.beforeErrors = new Greeting(mark);
    }

    /**
     * Runs a command.
     *
     * @param words what is run on the host, which can be more than the command itself
     * @param dialog decides when the command has begun
     */
    static CommandResult run(
            HostSession session, Command command, List<String> words, SudoDialog dialog, OutputStream output) {
        SshTarget target = session.target();
        String mark = "begins-" + UUID.randomUUID() + ":";
        CommandChannel channel;
        try {
            channel = CommandChannel.create(session, LoginShell.line(words, mark));
            channel.open().verify(OPENING);
        } catch (IOException | IllegalStateException e) {
            // The library calls it an illegal state if the connection is closing.
            throw lost(target, e);
        }
        return new RemoteProcess(target, command, dialog, channel, mark).run(output);
    }

    private static Problem lost(SshTarget target, @Nullable Exception cause) {
        return new Problem(cause, ExitCode.FAILED, SshMessage.CONNECTION_LOST, target.name(), target.address());
    }

    private CommandResult run(OutputStream output) {
        boolean isOver = false;
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<?> feeding = threads.submit(this::feed);
            try {
                threads.execute(this::watch);
                threads.execute(this::hear);
                pass(channel.getInvertedOut(), output);
                isOver = hasGivenUp
                        || channel.waitFor(EnumSet.of(ClientChannelEvent.CLOSED), OPENING.toMillis())
                                .contains(ClientChannelEvent.CLOSED);
            } finally {
                ended.countDown();
                // It may wait for local input that nobody needs any more.
                feeding.cancel(true);
                if (!isOver) {
                    giveUp();
                }
            }
        }
        return result();
    }

    private CommandResult result() {
        if (isTooSlow) {
            throw new Problem(
                    ExitCode.FAILED,
                    HostsMessage.COMMAND_TOO_SLOW,
                    target.name(),
                    command.program(),
                    command.limit().toSeconds());
        }
        switch (unreadable.get()) {
            case null -> {}
            case IOException e -> throw new UncheckedIOException(e);
            case RuntimeException e -> throw e;
            case Exception e -> throw new IllegalStateException(e);
        }
        Integer exit = channel.getExitStatus();
        String signal = channel.getExitSignal();
        if (exit == null && signal == null) {
            throw lost(target, null);
        }
        if (!beforeOutput.isOver()) {
            String said = beforeOutput.text() + "\n" + beforeErrors.text();
            throw new Problem(
                    ExitCode.FAILED,
                    SshMessage.NO_COMMANDS,
                    target.name(),
                    target.user(),
                    new CommandResult(0, new byte[0], said).lastError());
        }
        int code = exit != null ? exit : 128 + Math.max(0, SIGNALS.indexOf(signal));
        return new CommandResult(code, new byte[0], errors.text());
    }

    /** Ends a command that is too slow. */
    private void watch() {
        try {
            if (!ended.await(command.limit().toMillis(), TimeUnit.MILLISECONDS)) {
                isTooSlow = true;
                giveUp();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /** Tells the host that the command gets no more input, and ends what threads wait for. */
    private void giveUp() {
        hasGivenUp = true;
        // Without its window closed, what is left of the input would be sent first.
        IoUtils.closeQuietly(channel.getRemoteWindow());
        channel.close(false);
        IoUtils.closeQuietly(channel.getInvertedOut(), channel.getInvertedErr());
    }

    private void hear() {
        byte[] buffer = new byte[BUFFER];
        try (InputStream in = channel.getInvertedErr()) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                errors.add(dialog.hear(beforeErrors.after(buffer, count), channel.getInvertedIn()));
            }
        } catch (IOException _) {
            // The connection is gone; the thread of the caller notices it too.
        } finally {
            // Not before: what sudo said can arrive after its exit code.
            dialog.end();
        }
    }

    private void feed() {
        if (!dialog.awaitBeginning()) {
            return;
        }
        byte[] buffer = new byte[INPUT_BUFFER];
        try (InputStream in = command.input().open()) {
            int count = in.read(buffer);
            while (count >= 0 && send(buffer, count)) {
                count = in.read(buffer);
            }
            IoUtils.closeQuietly(channel.getInvertedIn());
        } catch (IOException | RuntimeException e) {
            if (ended.getCount() > 0) {
                // The command must not take what it has for the whole.
                unreadable.set(e);
                giveUp();
            }
        }
    }

    /** Returns false if the command takes no more input. It may end without reading all; its exit code tells whether it failed. */
    private boolean send(byte[] bytes, int count) {
        try {
            channel.send(bytes, count);
            return true;
        } catch (IOException ended) {
            return false;
        }
    }

    private void pass(InputStream in, OutputStream output) {
        byte[] buffer = new byte[BUFFER];
        while (true) {
            int count;
            try {
                count = in.read(buffer);
            } catch (InterruptedIOException e) {
                Thread.currentThread().interrupt();
                var cancelled = new CancellationException("interrupted while a command was running");
                cancelled.initCause(e);
                throw cancelled;
            } catch (IOException closed) {
                return;
            }
            if (count < 0) {
                return;
            }
            try {
                output.write(dialog.commandOutput(beforeOutput.after(buffer, count)));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (count == buffer.length && count < MAX_OUTPUT_BUFFER) {
                buffer = new byte[2 * count];
            }
        }
    }

    /** The end of a text of any length. */
    private static final class Tail {

        private static final int LONGEST = 64 << 10;

        private byte[] bytes = new byte[0];

        synchronized void add(byte[] more) {
            byte[] all = new byte[bytes.length + more.length];
            System.arraycopy(bytes, 0, all, 0, bytes.length);
            System.arraycopy(more, 0, all, bytes.length, more.length);
            bytes = all.length <= LONGEST ? all : Arrays.copyOfRange(all, all.length - LONGEST, all.length);
        }

        synchronized String text() {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
