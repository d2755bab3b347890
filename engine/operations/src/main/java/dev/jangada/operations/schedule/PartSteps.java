package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.Headroom;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What one part of a scheduled run supplies to the {@link PartRunner}. */
interface PartSteps {

    /** Its status file. The lock has the same name, with {@code .lock}. */
    RunStatusFile statusFile();

    /** After this time, the part is interrupted and has failed. */
    Duration timeLimit();

    /** The repository that the steps write to. The runner prunes it if it is full, and closes it. */
    SharedRepository repository();

    /**
     * The steps, in order.
     *
     * @param retries those with which the runner repeats each step
     */
    List<Work> works(StepRetries retries);

    /** Reports that the part was killed the last time. This comes before the steps, which may be killed again. */
    void reportKilled(RunReport report, Instant begun);

    /** Reports the result, while the lock is still held. */
    void reportEnded(RunReport report, RunStatus status);

    /** Whether it may wait as long as the settings say for what cannot be reached, although later parts wait meanwhile. */
    default boolean mayWaitLong() {
        return true;
    }

    /** The certificates and etcd databases for the status file; may throw a {@link Problem}. */
    default Optional<Headroom> headroom() {
        return Optional.empty();
    }

    /** A failure or warning of a step, as the user is to read it. */
    default Problem explain(Step step, Problem problem) {
        return problem;
    }
}
