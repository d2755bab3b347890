package dev.jangada.operations.restore;

import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.RestoreReport;
import dev.jangada.restore.readiness.Readiness;
import dev.jangada.restore.readiness.ReadinessCheck;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The readiness of a restore's workloads and PVCs, or why it is unknown. */
public sealed interface ReadinessResult {
    /** A report must not hang on a cluster that is gone. */
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** The restore has no workloads and no PVCs. */
    record NothingToCheck() implements ReadinessResult {}

    /** The cluster was read. */
    record Checked(Readiness readiness) implements ReadinessResult {}

    /** The cluster could not be read. */
    record Unknown(Problem problem) implements ReadinessResult {}

    /** Checks a cluster that is open. */
    static ReadinessResult of(ReadinessCheck check, ObjectSource cluster) {
        try {
            return check.isEmpty() ? new NothingToCheck() : new Checked(check.check(cluster));
        } catch (Problem problem) {
            return new Unknown(problem);
        }
    }

    /**
     * Checks a cluster, and polls until all is ready or the timeout is over.
     *
     * @param onWait called once, before the first pause
     */
    static ReadinessResult await(ReadinessCheck check, ObjectSource cluster, Duration timeout, Runnable onWait) {
        ReadinessResult result = of(check, cluster);
        if (timeout.isPositive() && !result.isReady()) {
            onWait.run();
            Backoff.Pauses pauses = Backoff.doubling(Duration.ofMillis(250), Duration.ofSeconds(2))
                    .withLimit(timeout)
                    .start();
            while (!result.isReady() && !pauses.isOver()) {
                pauses.sleep();
                result = of(check, cluster);
            }
        }
        return result;
    }

    /**
     * Checks the cluster of an earlier restore.
     *
     * @param cluster opens the running cluster; only called if there is something to check
     */
    static ReadinessResult of(RestoreReport report, Supplier<LiveSource> cluster) {
        var check = new ReadinessCheck(report.plan());
        if (check.isEmpty() || report.began().isEmpty()) {
            return new NothingToCheck();
        }
        var task = new FutureTask<ReadinessResult>(() -> {
            try (LiveSource live = cluster.get()) {
                report.plan().header().requireTarget(live);
                return of(check, live);
            } catch (Problem problem) {
                return new Unknown(problem);
            }
        });
        Thread.ofVirtual().name("readiness").start(task);
        try {
            return task.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            return new Unknown(new Problem(e, ExitCode.FAILED, ApplyMessage.READINESS_TIMEOUT, TIMEOUT.toSeconds()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while readiness was checked");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the readiness check failed", e);
        } finally {
            task.cancel(true);
        }
    }

    /**
     * Names the images that cannot be pulled, if there are any.
     *
     * @param command imports them
     */
    default Optional<LocalizedMessage> unpulled(String command) {
        return this instanceof Checked(Readiness readiness)
                        && !readiness.unpulled().isEmpty()
                ? Optional.of(LocalizedMessage.of(
                        ApplyMessage.IMAGES_NOT_PULLED,
                        readiness.unpulled().stream().limit(5).collect(Collectors.joining(", ")),
                        command))
                : Optional.empty();
    }

    /** The arguments of {@code jangada} that import the images of a restore's source, or else the newest. */
    static String[] importArguments(PlanHeader plan) {
        return SourceName.StoredBackup.from(plan.source()).isPresent()
                ? new String[] {"images", "import", "--from", plan.source()}
                : new String[] {"images", "import"};
    }

    /** Whether the check has found nothing that is not ready. An unknown state is not ready. */
    default boolean isReady() {
        return this instanceof NothingToCheck || (this instanceof Checked(Readiness readiness) && readiness.isReady());
    }
}
