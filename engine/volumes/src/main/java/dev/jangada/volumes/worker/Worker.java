package dev.jangada.volumes.worker;

import dev.jangada.filetree.BandwidthLimit;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.problem.Remark;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.lock.ProcessIdentity;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import java.io.BufferedInputStream;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;

/**
 * Copies volume data between its node and the volume repository, as the coordinator requests on standard input. It stores packs and index
 * files; the coordinator stores the snapshots.
 */
public final class Worker {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(500);

    /** How long a worker that is stopped has to store its index and release its locks. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

    /** On the node, so that a resumed restore waits for the Job of a coordinator that has lost its power or its network. */
    private static final String RESTORE_LOCK = "run/jangada-restore.lock";

    private final InputStream requests;
    private final OutputStream replies;
    private long reportedAt = System.nanoTime();

    private Worker(InputStream requests, OutputStream replies) {
        this.requests = new BufferedInputStream(requests);
        this.replies = replies;
    }

    /** Arguments: {@link WorkerProtocol#LAUNCHER_OPTION}, the node's root directory, and a private directory in memory. */
    public static void main(String[] arguments) throws IOException {
        Thread main = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(main)));
        HeapKeeper.start();
        // A channel, because only its reads can be interrupted.
        InputStream input = Channels.newInputStream(new FileInputStream(FileDescriptor.in).getChannel());
        serve(
                input,
                new FileOutputStream(FileDescriptor.out),
                Path.of(arguments[1]),
                Path.of(arguments[2]),
                Path.of(System.getProperty("java.io.tmpdir"), "cache"));
    }

    private static void stop(Thread main) {
        main.interrupt();
        try {
            var _ = main.join(STOP_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Answers requests until they end.
     *
     * @param cache keeps the packs of directories, which would otherwise take a request each, in every pass
     */
    static void serve(InputStream requests, OutputStream replies, Path nodeRoot, Path secrets, Path cache)
            throws IOException {
        var worker = new Worker(requests, replies);
        if (worker.next().orElse(null) instanceof Request.Open open) {
            try {
                worker.serve(open, new NodeRoot(open.node(), nodeRoot), secrets, cache);
            } catch (Problem problem) {
                worker.reply(failed(problem));
            } catch (OutOfMemoryError e) {
                worker.reply(failed(new Problem(ExitCode.FAILED, WorkerMessage.WORKER_OUT_OF_MEMORY, open.node())));
            }
        }
    }

    private void serve(Request.Open open, NodeRoot node, Path secrets, Path cache) throws IOException {
        if (open.version() != WorkerProtocol.VERSION) {
            throw new Problem(ExitCode.FAILED, WorkerMessage.WORKER_VERSION_DIFFERS);
        }
        // A lease, because a Pod can vanish. It is held all the time, so that no prune outdates the index in memory.
        var holder = new ProcessIdentity(
                        open.holder(), "root", ProcessHandle.current().pid(), 0, 0)
                .disposable();
        try (Repository repository = open.storage()
                        .open(
                                secrets,
                                RepositoryOptions.defaults()
                                        .withIdentity(holder)
                                        .withCache(cache));
                RepositoryLock lock = repository.locks().lockShared()) {
            // Loads the index now, before the hooks of a volume pause its application.
            var _ = repository.blobs();
            reply(new Reply.Opened(WorkerProtocol.VERSION));
            for (Optional<Request> next = next(); next.isPresent(); next = next()) {
                reply(
                        switch (next.get()) {
                            case Request.Capture request -> capture(request, repository, lock, node);
                            case Request.Restore request -> restore(request, repository, node);
                            case Request.Open _ -> throw new IOException("the repository is open already");
                        });
            }
        }
    }

    private Reply capture(Request.Capture request, Repository repository, RepositoryLock lock, NodeRoot node) {
        try (SnapshotWriter writer = repository.writeWithMediumBuffers(lock)) {
            CapturedTree tree = request.in(repository)
                    .run(node, writer, transfer().withBandwidth(BandwidthLimit.of(request.bytesPerSecond())));
            writer.flush();
            return new Reply.Captured(new CaptureTask.Result(tree, writer.storedBytes()), writer.indexFiles());
        }
    }

    private Reply restore(Request.Restore request, Repository repository, NodeRoot node) throws IOException {
        try (var lock = FileChannel.open(
                        node.directory().resolve(RESTORE_LOCK),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        LinkOption.NOFOLLOW_LINKS);
                var _ = lock.lock()) {
            return new Reply.Restored(request.in(repository).run(node, transfer()));
        }
    }

    private Transfer transfer() {
        return Transfer.DEFAULT.withoutLink().withProgress((done, total) -> {
            if (done == total || System.nanoTime() - reportedAt >= PROGRESS_INTERVAL.toNanos()) {
                reportedAt = System.nanoTime();
                reply(new Reply.Progress(done, total));
            }
        });
    }

    private static Reply failed(Problem problem) {
        return new Reply.Failed(problem.exitCode(), Remark.of(problem));
    }

    private Optional<Request> next() throws IOException {
        return WorkerProtocol.read(requests, Request.class);
    }

    private synchronized void reply(Reply reply) {
        try {
            replies.write(WorkerProtocol.line(reply));
            replies.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
