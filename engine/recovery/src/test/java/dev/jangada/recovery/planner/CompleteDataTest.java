package dev.jangada.recovery.planner;

import static dev.jangada.recovery.planner.FakeHostState.damaged;
import static dev.jangada.recovery.planner.FakeHostState.lost;
import static dev.jangada.recovery.planner.FakeHostState.restartedEmpty;
import static dev.jangada.recovery.planner.FakeHostState.stopped;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.recovery.step.MemberListRewrite;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whose data gets a new member list when the addresses of the members have changed. */
@Tag("gate")
@Tag("recovery")
class CompleteDataTest {

    private static Optional<String> source(FakeHostState... hosts) {
        return MemberListRewrite.completeData(FakeHostState.surveys(List.of(hosts)));
    }

    @Test
    void theLogThatEndsLastInAMajorityIsUsed() {
        assertThat(source(stopped("a", 10), stopped("b", 12), lost("c"))).contains("b");
        assertThat(source(stopped("a", 10).with(host -> host.term++), stopped("b", 12), stopped("c", 11)))
                .contains("a");
    }

    @Test
    void aMinorityMayLackWrites() {
        assertThat(source(stopped("a", 10), damaged("b", 12), lost("c"))).isEmpty();
        assertThat(source(lost("a"), lost("b"))).isEmpty();
    }

    @Test
    void dataOfTwoClustersIsLeftToARecovery() {
        assertThat(source(restartedEmpty("a", 5), stopped("b", 12), stopped("c", 12)))
                .isEmpty();
        assertThat(source(stopped("a", 99).with(host -> host.clusterId++), stopped("b", 12), stopped("c", 12)))
                .isEmpty();
    }
}
