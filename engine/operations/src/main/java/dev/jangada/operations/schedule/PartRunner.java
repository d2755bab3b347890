package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.RunLock;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.schedule.StepRunner.Work;
import dev.jangada.backup.schedule.UnitOptions.Scope;
import dev.jangada.files.PrivateFiles;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.lock.Locks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Runs the parts of a scheduled run, which only supply their {@link PartSteps steps}. Each gets a lock, a time limit, a status file, retries,
 * a prune if its repository is full, and the report of an earlier run that was killed.
 *
 * @param locale the language of the messages in status files
 * @param systemd the systemd instance that started the run; empty if a user waits for it
 * @param listener receives retries and other notes that are not warnings
 */
record PartRunner(
        Cluster cluster,
        Locale locale,
        Optional<Scope> systemd,
        RunReport report,
        Consumer<LocalizedMessage> listener) {

    private static final Duration UNATTENDED_RETRY_TIMEOUT = Duration.ofHours(1);
    private static final Duration INTERACTIVE_RETRY_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration MAX_SHORT_RETRY_TIMEOUT = Duration.ofMinutes(10);

    /**
     * Runs the steps that are due, and reports the result.
     *
     * @throws Problem if another run holds the lock
     */
    RunStatus run(PartSteps part) {
        return run(part, lock(part));
    }

    /** As {@link #run(PartSteps)}; empty if the same part of an earlier run is still in progress. */
    Optional<RunStatus> runIfFree(PartSteps part) {
        RunLock lock;
        try {
            lock = lock(part);
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.REFUSED) {
                return Optional.empty();
            }
            throw problem;
        }
        return Optional.of(run(part, lock));
    }

    private RunLock lock(PartSteps part) {
        Path folder = RunStatusFile.folder(cluster.stateFolder());
        try {
            PrivateFiles.createDirectories(folder);
        } catch (IOException e) {
            throw new Problem(e, ExitCode.FAILED, PartMessage.STATE_DIRECTORY, folder, FileFailure.reason(e));
        }
        return RunLock.take(part.statusFile().lock());
    }

    private RunStatus run(PartSteps part, RunLock lock) {
        try (lock;
                SharedRepository repository = part.repository()) {
            lock.abandonedSince().ifPresent(begun -> part.reportKilled(report, begun));
            var retries = new StepRetries(listener, retryTimeout(part));
            var fullDisk = new FullDisk(repository, locale);
            var badSectors = new BadSectorReport(repository);
            List<Work> works = part.works(retries).stream()
                    .map(work -> new Work(
                            work.step(),
                            work.due(),
                            () -> explained(
                                    part,
                                    work.step(),
                                    () -> badSectors.after(work.step(), retries.until(() -> fullDisk.run(work))))))
                    .toList();
            RunStatus status = new StepRunner(
                            cluster.backups().requireClusterName(),
                            cluster.tool(),
                            previous(part.statusFile()),
                            locale,
                            cluster.clock(),
                            part.timeLimit())
                    .run(works, part::headroom);
            part.reportEnded(report, status);
            return status;
        }
    }

    private static Done explained(PartSteps part, Step step, Supplier<Done> work) {
        try {
            Done done = work.get();
            return new Done(
                    done.numbers(),
                    done.incomplete().map(why -> part.explain(step, why)),
                    done.warnings().stream().map(why -> part.explain(step, why)).toList(),
                    done.skipped());
        } catch (Problem problem) {
            // The step runner must still recognise a repository that is in use.
            throw Locks.isInUse(problem) ? problem : part.explain(step, problem);
        }
    }

    private Duration retryTimeout(PartSteps part) {
        Duration timeout =
                cluster.settings().schedule().retryUnreachable().orElseGet(() -> defaultRetryTimeout(systemd));
        return part.mayWaitLong() || timeout.compareTo(MAX_SHORT_RETRY_TIMEOUT) < 0 ? timeout : MAX_SHORT_RETRY_TIMEOUT;
    }

    /** How long unreachable servers are retried if the settings do not say. */
    static Duration defaultRetryTimeout(Optional<Scope> systemd) {
        return systemd.isPresent() ? UNATTENDED_RETRY_TIMEOUT : INTERACTIVE_RETRY_TIMEOUT;
    }

    private Optional<RunStatus> previous(RunStatusFile file) {
        try {
            return file.read();
        } catch (Problem damaged) {
            // A damaged status file must not prevent a backup.
            listener.accept(LocalizedMessage.of(PartMessage.STATUS_FILE_IGNORED, damaged));
            return Optional.empty();
        }
    }

    /** What the status file has, for a decision outside the steps. */
    static Optional<RunStatus> lastStatus(RunStatusFile file) {
        try {
            return file.read();
        } catch (Problem reportedWhenThePartRuns) {
            return Optional.empty();
        }
    }
}
