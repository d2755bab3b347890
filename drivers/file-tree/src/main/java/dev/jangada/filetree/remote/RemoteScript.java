package dev.jangada.filetree.remote;

import dev.jangada.files.Shell;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.TreeMessage;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.HostScript;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs {@code tree.sh} for one directory or device, and translates its failures. */
public final class RemoteScript {

    static final String SCRIPT_TEXT = "pieces=" + Shell.word(HostScript.text(RemoteScript.class, "pieces.py")) + "\n"
            + HostScript.text(RemoteScript.class, "tree.sh");

    /** The error of the script's {@code cd}. */
    private static final Pattern CANNOT_ENTER = Pattern.compile("^/(tmp|volume): .*cd: ", Pattern.MULTILINE);

    private static final int EXIT_CODE_AFTER_SIGKILL = 137;

    /** Flushing all dirty pages of a large node shows no progress. */
    private static final int FLUSH_TIMEOUT_FACTOR = 12;

    private final ConnectedHost host;
    private final String path;
    private final String identity;
    private final User user;
    private final Transfer transfer;
    private final AtomicLong transferredBytes;

    /**
     * Prepares commands.
     *
     * @param identity the device and inode that the directory must still have; empty for any
     */
    RemoteScript(ConnectedHost host, String path, String identity, Transfer transfer) {
        this(host, path, identity, User.ROOT, transfer, new AtomicLong());
    }

    private RemoteScript(
            ConnectedHost host,
            String path,
            String identity,
            User user,
            Transfer transfer,
            AtomicLong transferredBytes) {
        this.host = host.asRoot();
        this.path = path.equals("/")
                ? path
                : HostPath.checked(path.replaceAll("/+", "/").replaceFirst("(.)/$", "$1"));
        this.identity = identity;
        this.user = user;
        this.transferredBytes = transferredBytes;
        this.transfer = transfer;
    }

    /** For other scripts, whose streams get the same limits and watchdog. Their messages name the path. */
    public static RemoteScript of(ConnectedHost host, String path, Transfer transfer) {
        return new RemoteScript(host, path, "", transfer);
    }

    /** Starts another script that prints a long stream. */
    public RemoteCommand read(Command command) {
        return new RemoteCommand(this, command.words(), Optional.of(command.input()), transfer.stallTimeout());
    }

    /**
     * Runs another script that takes a long stream, and may work on it for long afterwards.
     *
     * @throws Problem unless it has taken all of it and succeeded
     */
    public void write(Command command, Producer producer) {
        var _ = write(startWriting(command.words(), true), producer);
    }

    /** Returns the script for another user; its bytes count for this one too. */
    RemoteScript as(User other) {
        return new RemoteScript(host, path, identity, other, transfer, transferredBytes);
    }

    String path() {
        return path;
    }

    ConnectedHost host() {
        return host;
    }

    Duration heartbeatTimeout() {
        return transfer.heartbeatTimeout();
    }

    /** Returns how many bytes have been sent and received as file data and listings. */
    public long transferredBytes() {
        return transferredBytes.get();
    }

    void transferred(int bytes) {
        transferredBytes.addAndGet(bytes);
        transfer.bandwidth().acquire(bytes);
    }

    RemoteCommand start(Command.Input input, String action, String... arguments) {
        return new RemoteCommand(this, words(action, arguments), Optional.of(input), transfer.stallTimeout());
    }

    /** Starts an action whose input the caller writes. */
    private RemoteCommand startWriting(List<String> words, boolean flushes) {
        Duration timeout = transfer.stallTimeout().multipliedBy(flushes ? FLUSH_TIMEOUT_FACTOR : 1);
        return new RemoteCommand(this, words, Optional.empty(), timeout);
    }

    CommandResult run(Command.Input input, String action, String... arguments) {
        try (RemoteCommand command = start(input, action, arguments)) {
            return command.finish();
        }
    }

    private List<String> words(String action, String... arguments) {
        // With private propagation, the namespace would keep the volumes of all other Pods busy after they are
        // unmounted.
        var words = new ArrayList<>(List.of("env", "LC_ALL=C", "unshare", "--mount", "--propagation", "slave"));
        words.addAll(List.of("sh", "-c", SCRIPT_TEXT, "tree.sh", action));
        words.addAll(target());
        words.addAll(List.of(arguments));
        return words;
    }

    /** The arguments that follow the action. */
    List<String> target() {
        return List.of(path, identity, user.toString());
    }

    void throwIfRefused(CommandResult result) {
        String error = result.lastError();
        switch (result.exit()) {
            case 90 -> throw problem(ExitCode.FAILED, TreeMessage.TOOL_MISSING, error);
            case 91 -> throw problem(ExitCode.FAILED, TreeMessage.TOOL_NOT_GNU, error);
            case 92 ->
                throw problem(ExitCode.FAILED, identity.isEmpty() ? TreeMessage.NO_DIRECTORY : TreeMessage.REPLACED);
            case 93 -> throw problem(ExitCode.FAILED, TreeMessage.REPLACED);
            case 94 -> throw problem(ExitCode.FAILED, TreeMessage.CANNOT_MOUNT, error);

            case 95 -> throw problem(ExitCode.FAILED, TreeMessage.STAGED_GONE);
            case 96 -> throw problem(ExitCode.FAILED, TreeMessage.NOT_A_DEVICE);
            case 97 -> throw problem(ExitCode.REFUSED, TreeMessage.DEVICE_MOUNTED, error);
            case EXIT_CODE_AFTER_SIGKILL ->
                throw problem(
                        ExitCode.FAILED,
                        TreeMessage.ENDED_BY_HOST,
                        heartbeatTimeout().toSeconds());
            default -> {
                if (result.exit() == 127 && error.startsWith("env: ") && error.contains("unshare")) {
                    throw problem(ExitCode.FAILED, TreeMessage.TOOL_MISSING, "unshare");
                }
                if (result.exit() != 0 && error.startsWith("unshare: ")) {
                    throw problem(ExitCode.FAILED, TreeMessage.CANNOT_MOUNT, error);
                }
            }
        }
    }

    Problem readFailure(CommandResult result) {
        if (CANNOT_ENTER.matcher(result.errors()).find()) {
            return problem(ExitCode.FAILED, TreeMessage.NOT_PERMITTED);
        }
        return result.lastError().isEmpty()
                ? problem(ExitCode.FAILED, TreeMessage.INCOMPLETE_OUTPUT)
                : problem(ExitCode.FAILED, TreeMessage.READ_FAILED, result.lastError());
    }

    Problem writeFailure(CommandResult result) {
        // "Wrote only" is what tar says if the disk fills up in the middle of a block.
        return Stream.of("No space left on device", "Disk quota exceeded", ": Wrote only ")
                        .anyMatch(result.errors()::contains)
                ? problem(ExitCode.FAILED, TreeMessage.DISK_FULL)
                : problem(
                        ExitCode.FAILED,
                        TreeMessage.WRITE_FAILED,
                        result.lastError().isEmpty() ? "exit " + result.exit() : result.lastError());
    }

    /** Returns a problem whose first arguments are the host and the path. */
    public Problem problem(ExitCode code, TreeMessage message, Object... more) {
        return new Problem(
                code,
                message,
                Stream.concat(Stream.of(host.name(), path), Stream.of(more)).toArray());
    }

    /** Writes the input of a command. */
    @FunctionalInterface
    public interface Producer {
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Runs an action that takes a long stream.
     *
     * @throws Problem unless it has taken all of it and succeeded
     */
    CommandResult write(String action, boolean flushes, Producer producer) {
        return write(startWriting(words(action), flushes), producer);
    }

    private CommandResult write(RemoteCommand command, Producer producer) {
        try (command) {
            try {
                var out = new BufferedOutputStream(command.input(), 128 << 10);
                producer.writeTo(out);
                out.flush();
            } catch (IOException ended) {
                throw writeFailure(command.finish());
            }
            CommandResult result = command.finish();
            if (result.exit() != 0) {
                throw writeFailure(result);
            }
            return result;
        }
    }
}
