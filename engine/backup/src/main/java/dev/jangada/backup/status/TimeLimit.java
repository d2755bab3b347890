package dev.jangada.backup.status;

import dev.jangada.etcd.client.EtcdClientMessage;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.kube.cluster.ApiErrors;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends what takes too long. The time in which a person is asked, for example for a passphrase, does not count.
 *
 * @param asked how long a person has been asked so far
 */
record TimeLimit(Supplier<Duration> asked) {

    /** Whether a problem only says that no answer came in time, which a slow network or a busy workstation can cause too. */
    static boolean isTimeout(Problem problem) {
        return problem.message() == StatusMessage.NOT_IN_TIME
                || ApiErrors.isTimeout(problem)
                || problem.is(EtcdClientMessage.NO_ANSWER, SshMessage.NO_ANSWER);
    }

    /** Adds how to wait longer, if the problem is the time limit of a check. */
    static Problem withAdvice(Problem why) {
        return why.message() == StatusMessage.NOT_IN_TIME
                ? new Problem(why, why.exitCode(), StatusMessage.WAIT_LONGER, why)
                : why;
    }

    /**
     * The result of some work, or another one if it takes too long. The work goes on.
     *
     * @param late the result if it takes longer than the limit
     */
    <T> CompletableFuture<T> within(Duration limit, CompletableFuture<T> work, Supplier<T> late) {
        expire(limit, asked.get(), work, late);
        return work;
    }

    private <T> void expire(Duration left, Duration askedBefore, CompletableFuture<T> work, Supplier<T> late) {
        Executor later = CompletableFuture.delayedExecutor(left.toMillis(), TimeUnit.MILLISECONDS);
        later.execute(() -> {
            Duration askedNow = asked.get();
            Duration more = askedNow.minus(askedBefore);
            if (work.isDone()) {
                return;
            }
            if (more.isPositive()) {
                expire(more, askedNow, work, late);
            } else {
                work.complete(late.get());
            }
        });
    }
}
