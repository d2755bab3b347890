package dev.jangada.operations.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.schedule.StepRunner.Done;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.prune.PruneResult;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("status")
class BackupStepsTest {

    private static Done pruned(int removed, long freed, int retained) {
        return BackupSteps.pruned(new PruneResult(removed, 0, freed, retained, Optional.empty(), Optional.empty()));
    }

    @Test
    void aPruneThatMayDeleteNothingIsIncomplete() {
        assertThat(pruned(0, 0, 27).incomplete())
                .hasValueSatisfying(problem -> assertThat(problem)
                        .returns("nothing-pruned", Problem::code)
                        .returns(ExitCode.INCOMPLETE, Problem::exitCode)
                        .hasMessageContaining("27"));
    }

    @Test
    void filesThatAreRetainedForAWhileAreOnlyCounted() {
        Done done = pruned(5, 4_000, 3);

        assertThat(done.incomplete()).isEmpty();
        assertThat(done.numbers()).containsEntry("freedBytes", 4_000L).containsEntry("retained", 3L);
        assertThat(pruned(0, 0, 0).incomplete()).isEmpty();
    }
}
