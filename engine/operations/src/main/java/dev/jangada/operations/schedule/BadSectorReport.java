package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.Step;
import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.backend.UnreadableFiles;
import java.util.Optional;

/** Makes a prune partial if it has removed an unreadable file that no step has reported. Nobody else would tell the user that the disk is failing. */
final class BadSectorReport {

    private final SharedRepository repository;
    private boolean isReported;

    BadSectorReport(SharedRepository repository) {
        this.repository = repository;
    }

    /** Receives the result of each step of a part, in order. */
    Done after(Step step, Done done) {
        isReported |= done.incomplete().isPresent();
        UnreadableFiles unreadable =
                repository.ifOpen().flatMap(Repository::unreadableFiles).orElse(null);
        if (unreadable == null || isReported || step == Step.FORGET) {
            return done;
        }
        // The status reports damage that was known before the removals, or is still there.
        isReported = OpenDamage.read(repository.get()).problem().isPresent();
        Problem failure =
                step == Step.PRUNE && !isReported ? unreadable.ofDeleted().orElse(null) : null;
        if (failure == null) {
            return done;
        }
        var report = new Problem(
                ExitCode.INCOMPLETE,
                PartMessage.BAD_SECTOR_GONE,
                failure.localized().arguments().toArray());
        return new Done(done.numbers(), Optional.of(report), done.warnings());
    }
}
