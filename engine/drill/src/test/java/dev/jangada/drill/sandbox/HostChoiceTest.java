package dev.jangada.drill.sandbox;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.problem.ExitCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("drills")
final class HostChoiceTest {

    private static final long MB = 1_000_000;
    private static final SandboxRequest REQUEST = new SandboxRequest(500 * MB, Duration.ofHours(1));

    private static final class FakeHost extends ThisMachine {

        private final Capacity capacity;

        FakeHost(String name, long memoryMegabytes, long diskMegabytes) {
            this.capacity = new Capacity(name, memoryMegabytes * MB, diskMegabytes * MB, 4, "x86_64", true);
        }

        @Override
        public String name() {
            return capacity.machine();
        }
    }

    private final FakeHost leader = new FakeHost("node1", 16_000, 9000);
    private final FakeHost small = new FakeHost("node2", 2000, 9000);
    private final FakeHost large = new FakeHost("node3", 8000, 9000);
    private final FakeHost spare = new FakeHost("spare", 1500, 9000);

    private static String choose(int healthy, int members, FakeHost... hosts) {
        var etcd = new EtcdState(members, healthy, Set.of("node1", "node2", "node3"), Optional.of("node1"));
        List<ConnectedHost> candidates =
                Stream.of(hosts).map(ConnectedHost.class::cast).toList();
        return HostChoice.choose(candidates, etcd, REQUEST, host -> ((FakeHost) host).capacity)
                .name();
    }

    @Test
    void prefersNoMemberThenTheFollowerWithMostMemoryThenTheLeader() {
        assertThat(choose(3, 3, leader, small, large, spare)).isEqualTo("spare");
        assertThat(choose(3, 3, leader, small, large)).isEqualTo("node3");
        assertThat(choose(3, 3, leader, new FakeHost("node2", 600, 9000))).isEqualTo("node1");
        assertThat(choose(1, 1, leader)).isEqualTo("node1");
    }

    @Test
    void keepsAwayFromMembersUnlessEtcdIsKnownToSurviveAnotherFailure() {
        assertThatThrownBy(() -> choose(2, 3, leader, large))
                .satisfies(hasProblem(ExitCode.REFUSED, SandboxMessage.CLUSTER_DEGRADED, 2, 3));
        assertThat(choose(2, 3, leader, large, spare)).isEqualTo("spare");
        assertThat(choose(4, 5, leader, large)).isEqualTo("node3");
        assertThatThrownBy(() -> choose(0, 3, large)).satisfies(hasProblem(SandboxMessage.CLUSTER_DEGRADED, 0, 3));
        assertThatThrownBy(() -> choose(0, 0, large)).satisfies(hasProblem(SandboxMessage.CLUSTER_DEGRADED, 0, 0));
        assertThat(choose(0, 0, spare)).isEqualTo("spare");
    }

    @Test
    void refusesWithoutMemoryOrSpace() {
        assertThatThrownBy(() -> choose(1, 1, new FakeHost("node1", 600, 9000)))
                .satisfies(hasProblem(ExitCode.REFUSED, SandboxMessage.NOT_ENOUGH_MEMORY, "node1", 600, 1037));
        assertThatThrownBy(() -> choose(1, 1, new FakeHost("node1", 2000, 900)))
                .satisfies(hasProblem(ExitCode.REFUSED, SandboxMessage.NOT_ENOUGH_DISK, "node1", 900, 1787));
        assertThat(choose(1, 1, new FakeHost("node1", 8000, 0))).isEqualTo("node1");
        assertThatThrownBy(() -> choose(1, 1)).satisfies(hasProblem(SandboxMessage.NO_HOST));
    }
}
