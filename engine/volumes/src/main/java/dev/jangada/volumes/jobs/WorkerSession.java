package dev.jangada.volumes.jobs;

import dev.jangada.filetree.Transfer;
import dev.jangada.hosts.CommandResult;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.worker.WorkerProtocol;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The coordinator's side of one worker process. For one thread at a time. */
final class WorkerSession implements AutoCloseable {
    /** Nobody answers pings between two requests, so a proxy may have closed the connection after that time. */
    private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(25);

    /** Only stalls end a transfer, and the worker notices those itself. */
    private static final Duration NO_LIMIT = Duration.ofDays(30);

    /** The lock makes it wait for a stopped worker, because the memory limit has no room for two. */
    private static final List<String> COMMAND = List.of(
            "flock",
            JobSpec.STATE_DIRECTORY + "/worker",
            "jangada",
            WorkerProtocol.LAUNCHER_OPTION,
            JobSpec.NODE_ROOT,
            JobSpec.STATE_DIRECTORY);

    private final JobPod pod;
    private final PodCommand command;
    private final InputStream replies;

    /** False during a request, and for good after one has failed. */
    private boolean isIdle = true;

    private long usedAt = System.nanoTime();

    /** Starts a worker, which expects {@link Request.Open}. */
    WorkerSession(JobPod pod) {
        this.pod = pod;
        this.command = pod.start(COMMAND, NO_LIMIT);
        this.replies = new BufferedInputStream(command.output());
    }

    /** Whether it can take another request in this Pod. */
    boolean isReadyIn(JobPod current) {
        return current.equals(pod) && isIdle && System.nanoTime() - usedAt < MAX_IDLE_TIME.toNanos();
    }

    /**
     * Sends a request, and waits for its result.
     *
     * @throws Problem if the worker has failed or was lost
     */
    <T extends Reply> T ask(Request request, Class<T> result, Transfer.Progress progress) {
        isIdle = false;
        byte[] line = WorkerProtocol.line(request);
        Reply last = pod.guarded(() -> {
            command.send(line, line.length);
            Reply reply = next();
            for (; reply instanceof Reply.Progress(long done, long total); reply = next()) {
                progress.report(done, total);
            }
            if (!(reply instanceof Reply.Failed) && !result.isInstance(reply)) {
                throw new ProtocolException("unexpected reply");
            }
            return reply;
        });
        if (last instanceof Reply.Failed failed) {
            throw failed.problem();
        }
        isIdle = true;
        usedAt = System.nanoTime();
        return result.cast(last);
    }

    private Reply next() throws IOException {
        Optional<Reply> reply = WorkerProtocol.read(replies, Reply.class);
        if (reply.isEmpty()) {
            CommandResult ended = command.result();
            throw new EOFException("exit code " + ended.exit() + " "
                    + ended.errors().lines().findFirst().orElse(""));
        }
        return reply.get();
    }

    @Override
    public void close() {
        pod.stop(command);
    }
}
