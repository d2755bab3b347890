package dev.jangada.operations.schedule;

import dev.jangada.backup.schedule.StepRunner.Due;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.Optional;

/** Skips a step that deletes if the repository is {@link SharedRepository#isAppendOnly append-only}. */
final class UnlessAppendOnly implements Due {

    private final Due otherwise;
    private final SharedRepository repository;
    private boolean isSkipped;

    UnlessAppendOnly(Due otherwise, SharedRepository repository) {
        this.otherwise = otherwise;
        this.repository = repository;
    }

    @Override
    public boolean isDue(Optional<Instant> last, Instant now) {
        boolean isDue = otherwise.isDue(last, now);
        isSkipped = isDue && repository.isAppendOnly();
        return isDue && !isSkipped;
    }

    @Override
    public boolean isSetUp() {
        return otherwise.isSetUp();
    }

    @Override
    public Problem whyNot() {
        return isSkipped
                ? new Problem(ExitCode.DONE, repository.isCopy() ? PartMessage.APPEND_ONLY : PartMessage.LEFT_TO_SERVER)
                : otherwise.whyNot();
    }
}
