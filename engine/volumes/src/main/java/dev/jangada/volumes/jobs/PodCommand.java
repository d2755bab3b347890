package dev.jangada.volumes.jobs;

import dev.jangada.files.Shell;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.HostScript;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.ExecSession;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.exec.MarkedOutput;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * A command that runs in a container under {@code command.sh}, which adds what {@code exec} lacks: an end of the input, proof that the output
 * is complete, and that closing stops the command. One thread may send while another reads.
 */
final class PodCommand implements AutoCloseable {
    private static final String SCRIPT =
            HostScript.text(PodCommand.class, "command.sh").replaceAll("(?m)^#.*\n", "");
    private static final int MAX_ERROR_BYTES = 8 << 10;

    private final ExecSession session;
    private final MarkedOutput output;

    /**
     * Starts it. The words travel on standard input, so neither the length of a URL nor the audit log is concerned with them.
     *
     * @throws Problem if the API server does not start it
     */
    PodCommand(PodExec exec, Container container, List<String> words, Duration limit) {
        String token = UUID.randomUUID().toString();
        this.session = exec.start(container, List.of("sh", "-c", SCRIPT, token), words.getFirst(), true);
        this.output = new MarkedOutput(session, token);
        session.expireIn(limit);
        try {
            byte[] line = Shell.line(words).getBytes(StandardCharsets.UTF_8);
            send(line, line.length);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** Sends bytes to standard input; no bytes end it. */
    void send(byte[] bytes, int length) {
        byte[] header = (length + "\n").getBytes(StandardCharsets.US_ASCII);
        session.send(
                ByteBuffer.allocate(header.length + length)
                        .put(header)
                        .put(bytes, 0, length)
                        .array(),
                header.length + length);
    }

    InputStream output() {
        return output;
    }

    /**
     * How the command has ended, after the end of its output.
     *
     * @throws IOException if it was killed together with its shell
     */
    CommandResult result() throws IOException {
        int exit = output.exit().orElseThrow(() -> {
            ExecResult ended = session.await();
            return new EOFException(
                    (ended.exit().isPresent() ? "exit code " + ended.exit().getAsInt() + " " : "") + ended.errors());
        });
        var errors = new ByteArrayOutputStream();
        InputStream rest = output.rest();
        for (int next = rest.read(); next > 0 && errors.size() < MAX_ERROR_BYTES; next = rest.read()) {
            errors.write(next);
        }
        return new CommandResult(exit, new byte[0], errors.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        session.close();
    }
}
