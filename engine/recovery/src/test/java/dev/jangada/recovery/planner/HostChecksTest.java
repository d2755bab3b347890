package dev.jangada.recovery.planner;

import static dev.jangada.recovery.planner.FakeHostState.healthy;
import static dev.jangada.recovery.planner.FakeHostState.lost;
import static dev.jangada.recovery.planner.FakeHostState.stopped;
import static dev.jangada.recovery.planner.Plans.obstacles;
import static dev.jangada.recovery.planner.Plans.plan;
import static dev.jangada.recovery.planner.Plans.using;
import static dev.jangada.recovery.planner.Plans.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.EtcdProcess;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.HostRuntime;
import dev.jangada.recovery.survey.HostRuntime.EventsMember;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What on the hosts would make the steps of a recovery fail. */
@Tag("gate")
@Tag("recovery")
class HostChecksTest {

    private static final String MANIFEST = "/etc/kubernetes/manifests/etcd.yaml";

    private static Consumer<FakeHostState> runs(
            List<EtcdProcess.Difference> changed, List<String> missing, Optional<String> unmounted, StaticPod... pods) {
        return host -> host.runtime = new HostRuntime(
                false,
                false,
                Optional.empty(),
                changed,
                missing,
                unmounted,
                List.of(),
                List.of(pods),
                Optional.empty());
    }

    private static Consumer<FakeHostState> runs(StaticPod pod) {
        return runs(List.of(), List.of(), Optional.empty(), pod);
    }

    @Test
    void whatWouldStartSomethingElseStopsEveryRestart() {
        Map<String, Consumer<FakeHostState>> causes = Map.of(
                "duplicate-manifest",
                runs(new StaticPod(
                        "etcd",
                        List.of(MANIFEST, MANIFEST + ".bak"),
                        Map.of(),
                        StaticPod.State.EXITED,
                        0,
                        Optional.empty(),
                        false,
                        List.of())),
                "changed-setting",
                runs(List.of(new EtcdProcess.Difference("data-dir", "/a", "/b")), List.of(), Optional.empty()),
                "missing-address",
                runs(List.of(), List.of("10.0.0.11"), Optional.empty()),
                "not-mounted",
                runs(List.of(), List.of(), Optional.of("/var/lib/etcd")),
                "kubelet-expired",
                host -> host.expired = List.of("/var/lib/kubelet/pki/kubelet-client-current.pem"));
        causes.forEach((code, cause) -> {
            assertThat(obstacles(plan(healthy("a"), healthy("b"), lost("c").with(cause))))
                    .containsExactly(code);
            assertThat(obstacles(plan(
                            using("a"), stopped("a", 100), lost("b"), lost("c").with(cause))))
                    .containsExactly(code);
        });
    }

    private static Consumer<FakeHostState> events(boolean isHealthy) {
        return host -> host.runtime = new HostRuntime(
                false,
                true,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.of(new EventsMember(host.installation(), isHealthy)));
    }

    @Test
    void theEtcdForEventsIsRecoveredOnlyWithoutItsQuorum() {
        RecoveryPlan lost = plan(healthy("a").with(events(false)), healthy("b").with(events(false)));
        assertThat(lost.isExecutable()).isTrue();
        assertThat(lost.eventsMembers()).extracting(PlannedMember::host).containsExactly("a", "b");
        assertThat(lost.hostsOf(StepType.LOCK)).containsExactly("a", "b");
        assertThat(lost.has(StepType.STOP_ETCD)).isFalse();

        RecoveryPlan degraded =
                plan(healthy("a").with(events(true)), healthy("b").with(events(false)));
        assertThat(degraded.steps()).isEmpty();
        assertThat(warnings(degraded)).containsExactly("events-member-down");
    }
}
