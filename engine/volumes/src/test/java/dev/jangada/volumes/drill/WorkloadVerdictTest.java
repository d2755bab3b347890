package dev.jangada.volumes.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrilledWorkload.State;
import dev.jangada.volumes.drill.WorkloadVerdict.Past;
import dev.jangada.volumes.drill.WorkloadVerdict.Reach;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every combination of what a drill can know about a workload. */
@Tag("gate")
@Tag("drills")
class WorkloadVerdictTest {

    private static final List<WorkloadVerdict> ALL = Stream.of(Reach.values())
            .flatMap(reach -> Stream.of(Past.values())
                    .flatMap(past -> IntStream.range(0, 16)
                            .mapToObj(bits -> new WorkloadVerdict(
                                    (bits & 1) != 0, reach, (bits & 2) != 0, (bits & 4) != 0, past, (bits & 8) != 0))))
            .toList();

    private static List<WorkloadVerdict> where(Predicate<WorkloadVerdict> condition) {
        return ALL.stream().filter(condition).toList();
    }

    private static List<WorkloadVerdict> with(State state) {
        return where(verdict -> verdict.state() == state);
    }

    @Test
    void onlyAFindingOrTheSecondMissOfTheSameSpecFails() {
        assertThat(ALL).hasSize(256);
        assertThat(with(State.FAILED))
                .isEqualTo(where(each ->
                        each.hasFinding() || (each.reach() == Reach.NOT_STARTED && each.past() == Past.MISSED)));
    }

    @Test
    void passingNeedsAStartAndEveryCheck() {
        assertThat(with(State.PASSED))
                .isEqualTo(where(each -> each.reach() == Reach.STARTED && !each.hasFinding() && !each.hasGap()));
        assertThat(with(State.STARTED))
                .isEqualTo(where(each -> each.reach() == Reach.STARTED && !each.hasFinding() && each.hasGap()));
    }

    @Test
    void restoredNeedsFilesAndNeverStandsForADatabase() {
        assertThat(with(State.RESTORED))
                .isNotEmpty()
                .allMatch(each -> each.reach() == Reach.RESTORED || each.reach() == Reach.NOT_STARTED)
                .noneMatch(WorkloadVerdict::awaitsCheck);
    }

    @Test
    void anApplicationThatNeedsOtherServicesRaisesNoAlarmAndEndsAFalseOne() {
        assertThat(where(each -> each.reach() == Reach.NOT_STARTED
                        && each.past() == Past.NEVER_STARTED
                        && !each.hasFinding()
                        && !each.awaitsCheck()))
                .hasSize(4)
                .allMatch(each -> each.state() == State.RESTORED);
    }

    @Test
    void aNewSpecDoesNotEndTheFailureOfAWorkloadThatUsedToStart() {
        assertThat(where(each -> each.reach() == Reach.NOT_STARTED
                        && each.hasFailedBefore()
                        && each.past() != Past.NEVER_STARTED))
                .isNotEmpty()
                .allMatch(each -> each.state() == State.FAILED || each.state() == State.NOT_CHECKED);
    }

    @Test
    void anInterruptionIsNoMiss() {
        assertThat(where(WorkloadVerdict::isMiss))
                .isNotEmpty()
                .allMatch(
                        each -> each.reach() == Reach.NOT_STARTED && each.past().isSameSpec());
        assertThat(where(each -> each.reach() == Reach.NOWHERE && !each.hasFinding()))
                .allMatch(each -> each.state() == State.NOT_CHECKED);
    }
}
