package dev.jangada.server.jobs;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Runs the restores, backups and verifications of a server in the background, and stops them when the server stops. */
public final class Jobs implements AutoCloseable {

    private static final System.Logger LOGGER = System.getLogger(Jobs.class.getName());

    /** How long interrupted jobs get to write their journals and release their locks in the repository. */
    private static final int STOP_TIMEOUT_SECONDS = 10;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Set<Future<?>> started = ConcurrentHashMap.newKeySet();

    /**
     * Starts a job.
     *
     * @param name identifies the job in the log
     * @param work its failure becomes the problem of the job
     * @param cleanup runs after the work, even if that fails, and before the job counts as over; its failure is the problem of a job that has no other
     */
    void start(Job job, String name, Runnable work, Runnable cleanup) {
        started.removeIf(Future::isDone);
        Future<?> running = threads.submit(() -> {
            Problem ofWork = failureOf(name, work);
            Problem ofCleanup = failureOf(name, cleanup);
            job.end(ofWork == null ? ofCleanup : ofWork);
        });
        started.add(running);
        job.runs(running);
    }

    private static @Nullable Problem failureOf(String name, Runnable work) {
        try {
            work.run();
            return null;
        } catch (Problem problem) {
            return problem;
        } catch (CancellationException stopped) {
            // A stopped restore can be resumed; a stopped backup or verification has no result.
            return null;
        } catch (RuntimeException | Error bug) {
            LOGGER.log(System.Logger.Level.ERROR, name, bug);
            return new Problem(bug, ExitCode.FAILED, JobsMessage.BUG, name);
        }
    }

    /** Whether any job has not finished. */
    public boolean isAnyRunning() {
        return !started.stream().allMatch(Future::isDone);
    }

    @Override
    public void close() {
        threads.shutdownNow();
        try {
            var _ = threads.awaitTermination(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
