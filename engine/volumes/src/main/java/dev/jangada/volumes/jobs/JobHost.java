package dev.jangada.volumes.jobs;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.restore.RestoredTree;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.write.SnapshotWriter;
import dev.jangada.volumes.mover.CaptureTask;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.mover.RestoreTask;
import dev.jangada.volumes.mover.VolumeLocation;
import dev.jangada.volumes.worker.WorkerProtocol;
import dev.jangada.volumes.worker.WorkerProtocol.Reply;
import dev.jangada.volumes.worker.WorkerProtocol.Request;
import java.io.OutputStream;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A node that is reached through its Job. It starts the Job when it needs it, and again after a release. Thread-safe. */
final class JobHost implements ConnectedHost, Mover {
    private static final int MAX_ATTEMPTS = 3;

    /** These talk to the node's systemd, so they must be the node's own. */
    private static final Set<String> NODE_PROGRAMS = Set.of("systemd-run", "systemctl");

    /** Where {@code prepare.sh} mounts the programs of the image. */
    private static final Pattern HIDDEN_PATH = Pattern.compile("/(usr|bin|sbin|lib|lib64)(/.*)?", Pattern.DOTALL);

    private final String node;
    private final NodeJobs jobs;
    private final NodeJob job;
    private final Consumer<Problem> warnings;

    /** The memory limit has room for one task. */
    private final ReentrantLock turn = new ReentrantLock(true);

    private volatile Optional<DirectAccess> direct;
    private volatile @Nullable WorkerSession worker;

    JobHost(String node, NodeJobs jobs, NodeJob job, Optional<DirectAccess> direct, Consumer<Problem> warnings) {
        this.node = node;
        this.jobs = jobs;
        this.job = job;
        this.direct = direct;
        this.warnings = warnings;
    }

    @Override
    public String name() {
        return node;
    }

    @Override
    public String address() {
        return node;
    }

    @Override
    public ConnectedHost asRoot() {
        return this;
    }

    @Override
    public CommandResult run(Command command, OutputStream output) {
        Stream<String> entry = NODE_PROGRAMS.contains(command.program())
                ? Stream.of("nsenter", "--target=1", "--mount", "--")
                : Stream.of("chroot", JobSpec.NODE_ROOT);
        var inside =
                new Command(Stream.concat(entry, command.words().stream()).toList(), command.input(), command.limit());
        return jobs.use(this, () -> job.pod().run(inside, output));
    }

    /** Nothing of its output has been used yet, so a command can run again in the Pod that replaces a lost one. */
    @Override
    public CommandResult run(Command command) {
        return repeated(() -> ConnectedHost.super.run(command));
    }

    @Override
    public void prepare() {
        var _ = attempt(() -> false, (_, _) -> true);
    }

    @Override
    public CaptureTask.Result capture(CaptureTask task, SnapshotWriter writer, Transfer transfer) {
        requireVisible(task.location());
        return attempt(() -> jobs.streaming(this).capture(task, writer, transfer), (session, access) -> {
            Reply.Captured captured = session.ask(
                    Request.Capture.of(task, jobs.share(transfer.bandwidth())),
                    Reply.Captured.class,
                    transfer.progress());
            access.requireStored(captured, node);
            return captured.result();
        });
    }

    @Override
    public RestoredTree restore(RestoreTask task, Transfer transfer) {
        requireVisible(task.location());
        return attempt(
                () -> jobs.streaming(this).restore(task, transfer),
                (session, _) -> session.ask(Request.Restore.of(task), Reply.Restored.class, transfer.progress())
                        .tree());
    }

    private void requireVisible(VolumeLocation location) {
        if (HIDDEN_PATH.matcher(location.path()).matches()) {
            throw new Problem(ExitCode.REFUSED, JobMessage.JOB_PATH_HIDDEN, node, location.path());
        }
    }

    /** A capture that is repeated reuses what was uploaded. */
    private <T> T attempt(Supplier<T> streamed, BiFunction<WorkerSession, DirectAccess, T> inWorker) {
        return repeated(() -> once(streamed, inWorker));
    }

    /** Repeats work whose Pod or connection is lost. */
    private <T> T repeated(Supplier<T> work) {
        return jobs.use(this, () -> {
            for (int attempt = 1; ; attempt++) {
                try {
                    return work.get();
                } catch (Problem problem) {
                    if (problem.message() != JobMessage.JOB_LOST || attempt == MAX_ATTEMPTS) {
                        // A refusal would say that nothing was changed.
                        throw attempt > 1 && problem.exitCode() == ExitCode.REFUSED
                                ? problem.with(ExitCode.FAILED)
                                : problem;
                    }
                    warnings.accept(new Problem(
                            problem,
                            ExitCode.DONE,
                            JobWarning.JOB_REPEATED,
                            problem.localized().arguments().toArray()));
                }
            }
        });
    }

    private <T> T once(Supplier<T> streamed, BiFunction<WorkerSession, DirectAccess, T> inWorker) {
        try {
            turn.lockInterruptibly();
        } catch (InterruptedException e) {
            throw NodeJobs.interrupted();
        }
        try {
            return direct.flatMap(access -> worker(access).map(session -> inWorker.apply(session, access)))
                    .orElseGet(streamed);
        } catch (RuntimeException e) {
            stopWorker();
            throw e;
        } finally {
            turn.unlock();
        }
    }

    /** Empty if a worker cannot open the repository. The backup or restore matters more than its speed, so the data is streamed then. */
    private Optional<WorkerSession> worker(DirectAccess access) {
        JobPod pod = job.pod();
        WorkerSession session = worker;
        if (session != null && session.isReadyIn(pod)) {
            return Optional.of(session);
        }
        stopWorker();
        session = new WorkerSession(pod);
        worker = session;
        try {
            var _ = session.ask(
                    new Request.Open(WorkerProtocol.VERSION, node, pod.name(), access.storage()),
                    Reply.Opened.class,
                    (_, _) -> {});
            return Optional.of(session);
        } catch (Problem problem) {
            if (problem.message() == JobMessage.JOB_LOST) {
                throw problem;
            }
            stopWorker();
            direct = Optional.empty();
            jobs.fallBack(new Problem(problem, ExitCode.DONE, JobWarning.JOB_WITHOUT_REPOSITORY, node, problem));
            return Optional.empty();
        }
    }

    private void stopWorker() {
        Optional.ofNullable(worker).ifPresent(WorkerSession::close);
        worker = null;
    }

    /** Deletes the Job, and the locks that its workers have left. */
    void endJob() {
        stopWorker();
        Set<String> pods = job.usedPods();
        job.close();
        direct.ifPresent(access -> access.unlock(pods));
    }

    /** Does nothing: {@link NodeJobs} decides when the Job ends. */
    @Override
    public void close() {}
}
