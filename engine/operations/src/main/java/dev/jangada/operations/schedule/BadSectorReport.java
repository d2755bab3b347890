package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.Optional;

/** Makes a prune partial if it has removed an unreadable file that no step has reported. Nobody else would tell the user that the disk is failing. */
final class BadSectorReport {

    private final SharedRepository repository;
    private boolean hasReportedProblem;

    BadSectorReport(SharedRepository repository) {
        this.repository = repository;
    }

    /** Receives the result of each step of a part, in order. */
    Done after(Step step, Done done) {
        hasReportedProblem |= done.incomplete().isPresent();
        if (step != Step.PRUNE || hasReportedProblem || done.skipped().isPresent()) {
            return done;
        }
        Problem failure = repository.get().firstUnreadable().orElse(null);
        // The status reports damage that is still there.
        if (failure == null || OpenDamage.read(repository.get()).problem().isPresent()) {
            return done;
        }
        var report = new Problem(
                ExitCode.INCOMPLETE,
                PartMessage.BAD_SECTOR_GONE,
                failure.localized().arguments().toArray());
        return new Done(done.numbers(), Optional.of(report), done.warnings());
    }
}
