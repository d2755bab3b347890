package dev.jangada.volumes.database;

import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.ExecFailure;
import dev.jangada.volumes.exec.MarkedOutput;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.function.Function;

/**
 * The output of a running dump command. It ends only if the command has succeeded and has written data; otherwise a read throws a {@link
 * Problem}, so a partial or empty dump cannot be stored by mistake.
 */
public final class DumpStream extends InputStream {

    /** How long a command may print nothing. Some write the whole dump to a file first. */
    private static final Duration IDLE_TIMEOUT = Duration.ofHours(1);

    private static final Duration SHELL_TIMEOUT = Duration.ofSeconds(30);

    private final ExecSession session;
    private final InputStream output;
    private final Container container;
    private final String pod;
    private final DumpContent content;
    private boolean succeeded;

    private DumpStream(
            ExecSession session,
            InputStream output,
            Container container,
            Function<ExecResult, LocalizedMessage> reason) {
        this.session = session;
        this.output = output;
        this.container = container;
        this.pod = container.podName();
        this.content = new DumpContent(pod, reason);
    }

    /** Starts a command of the user. */
    public static DumpStream start(PodExec exec, Container container, List<String> command) {
        return start(exec, container, command, ExecFailure::reason);
    }

    /** @param reason words a failure of the command */
    static DumpStream start(
            PodExec exec, Container container, List<String> command, Function<ExecResult, LocalizedMessage> reason) {
        if (!exec.run(container, List.of("sh", "-c", ":"), SHELL_TIMEOUT).succeeded()) {
            ExecSession session = exec.start(container, command, command.getFirst(), false);
            return new DumpStream(session, session, container, reason);
        }
        String token = UUID.randomUUID().toString();
        ExecSession session = exec.start(container, MarkedOutput.wrap(command, token), command.getFirst(), true);
        return new DumpStream(session, new MarkedOutput(session, token), container, reason);
    }

    /** Where the command runs. */
    public Container container() {
        return container;
    }

    /** Whether the end of the stream proves that the dump is complete; false in a container without a shell. */
    public boolean confirmsEnd() {
        return output instanceof MarkedOutput;
    }

    /** How many bytes were read. */
    public long bytes() {
        return content.bytes();
    }

    /**
     * What is suspicious about the dump, after it was read to its end.
     *
     * @param previousBytes the size of the previous dump
     */
    public List<LocalizedMessage> warnings(OptionalLong previousBytes) {
        var warnings = new ArrayList<>(content.warnings(previousBytes));
        if (!confirmsEnd()) {
            warnings.add(LocalizedMessage.of(DatabaseWarning.DUMP_END_NOT_CONFIRMED, pod));
        }
        return warnings;
    }

    @Override
    public int read() {
        var one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] buffer, int offset, int length) {
        session.expireIn(IDLE_TIMEOUT);
        int count;
        try {
            count = output.read(buffer, offset, length);
        } catch (IOException e) {
            throw new UncheckedIOException("a session throws only unchecked exceptions", e);
        }
        if (count >= 0) {
            content.add(buffer, offset, count);
        } else if (!succeeded) {
            content.end(output instanceof MarkedOutput marked ? acknowledge(marked.exit()) : session.await());
            succeeded = true;
        }
        return count;
    }

    /** Lets the shell exit, and collects the rest of standard error. */
    private ExecResult acknowledge(OptionalInt exit) {
        if (exit.isEmpty()) {
            throw new Problem(ExitCode.FAILED, DatabaseMessage.DUMP_TRUNCATED, pod, bytes());
        }
        try {
            session.expireIn(SHELL_TIMEOUT);
            session.send(new byte[] {'\n'}, 1);
            return new ExecResult(exit, session.await().errors());
        } catch (Problem afterTheMarker) {
            return new ExecResult(exit, session.errors());
        }
    }

    /** Disconnects, which stops the command if the container has a shell. */
    @Override
    public void close() {
        session.close();
    }
}
