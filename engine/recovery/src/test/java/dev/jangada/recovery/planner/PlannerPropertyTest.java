package dev.jangada.recovery.planner;

import static dev.jangada.recovery.planner.FakeHostState.REAL;
import static dev.jangada.recovery.planner.FakeHostState.YOUNGER;
import static dev.jangada.recovery.planner.FakeHostState.kubeadm;
import static dev.jangada.recovery.planner.FakeHostState.lost;
import static dev.jangada.recovery.planner.FakeHostState.restartedEmpty;
import static dev.jangada.recovery.planner.FakeHostState.stopped;
import static dev.jangada.recovery.planner.Plans.plan;
import static dev.jangada.recovery.planner.Plans.using;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.HostRuntime;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberState;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for random disasters, judged by what the hosts really hold, which the planner sees only in part. */
@Tag("gate")
@Tag("recovery")
@Tag("long")
class PlannerPropertyTest {

    private static final int DISASTERS = 3_000;
    private static final long NEWEST_REVISION = 1000;

    private enum Fate {
        RUNNING,
        NOT_ASKABLE,
        STOPPED,
        DAMAGED,
        NOT_COPYABLE,
        UNREACHABLE,
        WIPED,
        RESTARTED_EMPTY,
        FOREIGN
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void withoutAChoiceNoPlanGivesUpTheNewestRealData(int size) {
        int executable = 0;
        var cases = new HashSet<RecoveryCase>();
        for (long seed = 0; seed < DISASTERS; seed++) {
            List<FakeHostState> hosts = disaster(size, new Random(seed * 7919 + size));
            RecoveryPlan plan = plan(hosts.toArray(FakeHostState[]::new));
            String story = "seed " + seed + ": " + hosts;
            cases.add(plan.type());
            if (plan.isExecutable()) {
                executable++;
                assertKeepsTheNewestData(hosts, plan, story);
            } else if (plan.obstacles().isEmpty()) {
                assertThat(hosts).as(story).allMatch(host -> host.isReachable && host.state == MemberState.HEALTHY);
                assertThat(hosts).as(story).allMatch(host -> host.cluster.equals(hosts.getFirst().cluster));
            } else if (hosts.stream().allMatch(host -> host.isReachable)) {
                // The way forward that the obstacles offer works.
                plan.survivor()
                        .ifPresent(host -> assertThat(plan(using(host), hosts.toArray(FakeHostState[]::new))
                                        .obstacles())
                                .as(story)
                                .isEmpty());
            }
        }
        // A planner that refuses everything would pass the checks above. A single member is always started or restored
        // by choice.
        assertThat(executable).isGreaterThanOrEqualTo(size == 1 ? 0 : DISASTERS / 50);
        assertThat(cases)
                .contains(RecoveryCase.HEALTHY, RecoveryCase.QUORUM_LOST, RecoveryCase.ALL_LOST, RecoveryCase.UNKNOWN);
    }

    private static void assertKeepsTheNewestData(List<FakeHostState> hosts, RecoveryPlan plan, String story) {
        String keptName = plan.survivor().orElse(plan.members().getFirst().host());
        FakeHostState kept = hosts.stream()
                .filter(host -> host.name.equals(keptName))
                .findFirst()
                .orElseThrow();
        assertThat(kept.condition).as(story).isEqualTo(Condition.USABLE);
        assertThat(hosts).as(story).allMatch(host -> host.isReachable);
        for (FakeHostState host : hosts) {
            boolean isReplaced =
                    plan.isOn(StepType.REPLACE_DATA, host.name) || plan.isOn(StepType.SET_DATA_ASIDE, host.name);
            if (host.condition != Condition.NONE) {
                assertThat(host.cluster).as(story).isEqualTo(kept.cluster);
                assertThat(host.revision).as(story).isLessThanOrEqualTo(kept.revision + kept.uncommitted);
            }
            if (isReplaced && hasQuorum(hosts)) {
                assertThat(isRealAndRunning(host))
                        .as("a working member is stopped; " + story)
                        .isFalse();
            }
        }
    }

    private static boolean isRealAndRunning(FakeHostState host) {
        return host.cluster.equals(Optional.of(REAL)) && host.state != MemberState.STOPPED;
    }

    private static boolean hasQuorum(List<FakeHostState> hosts) {
        return hosts.stream().filter(PlannerPropertyTest::isRealAndRunning).count() * 2 > hosts.size();
    }

    private static List<FakeHostState> disaster(int size, Random random) {
        // Real disasters hit several hosts in the same way.
        List<Fate> fates = Stream.generate(() -> Fate.values()[random.nextInt(Fate.values().length)])
                .limit(2 + random.nextInt(2))
                .toList();
        boolean usesKubeadm = random.nextBoolean();
        long foreignRevision = 2L + random.nextInt(5000);
        List<FakeHostState> hosts = IntStream.rangeClosed(1, size)
                .mapToObj(i -> host("node" + i, fates.get(random.nextInt(fates.size())), foreignRevision, random)
                        .with(host -> host.runtime = usesKubeadm ? kubeadm() : HostRuntime.NONE))
                .toList();
        if (hasQuorum(hosts)) {
            hosts.stream().filter(PlannerPropertyTest::isRealAndRunning).forEach(host -> {
                host.state = host.state == MemberState.NO_ANSWER ? host.state : MemberState.HEALTHY;
                host.revision = NEWEST_REVISION;
                host.index = NEWEST_REVISION + 10;
                host.uncommitted = 0;
            });
        }
        List<FakeHostState> foreign =
                hosts.stream().filter(host -> host.clusterId != 1).toList();
        if (foreign.size() * 2 > size && random.nextBoolean()) {
            foreign.forEach(host -> host.state = MemberState.HEALTHY);
        }
        return hosts;
    }

    private static FakeHostState host(String name, Fate fate, long foreignRevision, Random random) {
        FakeHostState real =
                stopped(name, NEWEST_REVISION - random.nextInt(4)).with(host -> host.uncommitted = random.nextInt(2));
        return switch (fate) {
            case RUNNING -> real.with(host -> host.state = MemberState.NO_LEADER);
            case NOT_ASKABLE ->
                real.with(host -> {
                    host.state = MemberState.NO_ANSWER;
                    host.condition = random.nextBoolean() ? Condition.USABLE : Condition.UNCHECKED;
                });
            case STOPPED -> real;
            case DAMAGED ->
                real.with(host -> {
                    host.condition = Condition.DAMAGED;
                    host.isContentReadable = random.nextBoolean();
                    host.isLogReadable = random.nextBoolean();
                });
            case NOT_COPYABLE -> real.with(host -> host.condition = Condition.UNCHECKED);
            case UNREACHABLE ->
                real.with(host -> {
                    host.isReachable = false;
                    host.state = random.nextBoolean() ? MemberState.NO_LEADER : MemberState.STOPPED;
                });
            case WIPED -> lost(name);
            case RESTARTED_EMPTY ->
                restartedEmpty(name, 2 + random.nextInt(3000)).with(host -> {
                    host.cluster = Optional.of(new ClusterIdentity("empty on " + name, YOUNGER.created()));
                    host.state = random.nextInt(4) == 0 ? MemberState.STOPPED : MemberState.HEALTHY;
                    host.term = 2L + random.nextInt(10);
                });
            case FOREIGN ->
                stopped(name, foreignRevision).with(host -> {
                    Instant created = foreignRevision % 2 == 0 ? YOUNGER.created() : Instant.EPOCH;
                    host.cluster = Optional.of(new ClusterIdentity("foreign", created));
                    host.clusterId = 2;
                });
        };
    }
}
