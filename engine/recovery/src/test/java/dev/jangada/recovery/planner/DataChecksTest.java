package dev.jangada.recovery.planner;

import static dev.jangada.recovery.planner.FakeHostState.REAL;
import static dev.jangada.recovery.planner.FakeHostState.YOUNGER;
import static dev.jangada.recovery.planner.FakeHostState.damaged;
import static dev.jangada.recovery.planner.FakeHostState.healthy;
import static dev.jangada.recovery.planner.FakeHostState.lost;
import static dev.jangada.recovery.planner.FakeHostState.restartedEmpty;
import static dev.jangada.recovery.planner.FakeHostState.stopped;
import static dev.jangada.recovery.planner.FakeHostState.unreachable;
import static dev.jangada.recovery.planner.FakeHostState.voter;
import static dev.jangada.recovery.planner.Plans.obstacles;
import static dev.jangada.recovery.planner.Plans.plan;
import static dev.jangada.recovery.planner.Plans.rejoin;
import static dev.jangada.recovery.planner.Plans.using;
import static dev.jangada.recovery.planner.Plans.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.kube.storage.ClusterIdentity;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.DataHashes;
import dev.jangada.recovery.survey.MemberData.Condition;
import dev.jangada.recovery.survey.MemberState;
import dev.jangada.recovery.survey.Survey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which data a plan trusts, and which it refuses to give up. */
@Tag("gate")
@Tag("recovery")
class DataChecksTest {

    /** The empty cluster may have run for so long that its revision is the higher one. */
    @ParameterizedTest
    @ValueSource(longs = {219, 90_000})
    void anEmptyClusterDoesNotReplaceTheOnlyRealData(long revision) {
        FakeHostState[] hosts = {restartedEmpty("a", revision).onKubeadm(), lost("b"), stopped("c", 772)};
        RecoveryPlan plan = plan(hosts);
        assertThat(plan.type()).isEqualTo(RecoveryCase.QUORUM_LOST);
        assertThat(plan.survivor()).hasValue("c");
        assertThat(obstacles(plan)).containsExactly("empty-cluster", "other-cluster");
        assertThat(plan.obstacles().getLast())
                .asString()
                .contains("--from host:c")
                .doesNotContain("host:a");
        assertThat(obstacles(plan(rejoin("c"), hosts))).contains("no-others");
        assertThat(plan(rejoin("c"), hosts).type()).isEqualTo(RecoveryCase.QUORUM_LOST);

        RecoveryPlan chosen = plan(using("c"), hosts);
        assertThat(chosen.isExecutable()).isTrue();
        assertThat(chosen.supersededHosts()).containsExactly("b", "c");
    }

    @Test
    void withoutSignsOfKubeadmTheOlderClusterIsRecommended() {
        RecoveryPlan plan = plan(restartedEmpty("a", 90_000), lost("b"), stopped("c", 772));
        assertThat(plan.survivor()).hasValue("c");
        assertThat(obstacles(plan)).containsExactly("other-cluster");
    }

    @Test
    void anEmptyClusterIsNeitherJoinedNorCalledHealthy() {
        assertThat(obstacles(plan(restartedEmpty("a", 219).onKubeadm(), lost("b"), lost("c"))))
                .containsExactly("empty-cluster", "no-data");
        assertThat(obstacles(plan(restartedEmpty("a", 219).onKubeadm()))).containsExactly("empty-cluster", "no-data");

        FakeHostState[] hosts = {restartedEmpty("a", 219), lost("b"), lost("c")};
        assertThat(obstacles(plan(hosts))).containsExactly("minority-cluster");
        assertThat(plan(rejoin("b"), hosts).isExecutable()).isTrue();
    }

    @Test
    void aClusterIsEmptyIfItsApiServerKeptRunningAndWroteOnlyLeases() {
        assertThat(obstacles(plan(withoutNamespaces(Map.of())))).containsExactly("empty-cluster", "no-data");
        assertThat(plan(withoutNamespaces(Map.of("etcd-prefix", "/other"))).type())
                .isEqualTo(RecoveryCase.HEALTHY);
    }

    private static FakeHostState withoutNamespaces(Map<String, String> apiServerFlags) {
        return restartedEmpty("a", 12).with(host -> {
            host.cluster = Optional.empty();
            host.runtime = FakeHostState.kubeadm(new StaticPod(
                    StaticPod.API_SERVER,
                    List.of("/etc/kubernetes/manifests/kube-apiserver.yaml"),
                    apiServerFlags,
                    StaticPod.State.RUNNING,
                    0,
                    Optional.empty(),
                    false,
                    List.of()));
        });
    }

    @Test
    void anEmptyClusterBesideTheRealOneJoinsOnceItIsNamed() {
        FakeHostState[] hosts = {restartedEmpty("a", 219).onKubeadm(), healthy("b"), healthy("c")};
        assertThat(plan(hosts).obstacles()).singleElement().asString().contains("jangada recover rejoin a");
        RecoveryPlan plan = plan(rejoin("a"), hosts);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.hosts()).containsExactly("a");
    }

    @Test
    void aClusterThatWasRestoredByHandDoesNotSwallowTheOldData() {
        Consumer<FakeHostState> restored = host -> host.clusterId = 2;
        assertThat(obstacles(plan(healthy("a").with(restored), healthy("b").with(restored), stopped("c", 1000))))
                .containsExactly("other-history");
        assertThat(obstacles(plan(healthy("a"), healthy("b"), stopped("c", 2000))))
                .containsExactly("newer-data");
    }

    @Test
    void aHostThatMissedARecoveryJoinsUnlessItStillServesTheOldCluster() {
        FakeHostState recovered = healthy("a").with(host -> {
            host.clusterId = 2;
            host.revision += 1_000_000_000;
            host.members = List.of(voter("a"));
        });
        RecoveryPlan plan = plan(recovered, stopped("b", 1300), lost("c"));
        assertThat(plan.isExecutable()).isTrue();
        assertThat(warnings(plan)).containsExactly("before-recovery");
        assertThat(plan.supersededHosts()).containsExactly("c");
        assertThat(obstacles(plan(recovered, healthy("b"), healthy("c"))))
                .containsExactly("other-history", "other-history");
        assertThat(plan(rejoin("b"), recovered, healthy("b"), healthy("c")).members())
                .extracting(PlannedMember::host)
                .containsExactly("a", "b");
    }

    @Test
    void aMemberThatCannotBeAskedIsNotDown() {
        RecoveryPlan one = plan(healthy("a"), healthy("b").notAnswering(), healthy("c"));
        assertThat(obstacles(one)).containsExactly("cannot-ask");
        assertThat(one.steps()).isEmpty();

        RecoveryPlan all = plan(
                healthy("a").notAnswering(),
                healthy("b").notAnswering(),
                healthy("c").notAnswering());
        assertThat(all.type()).isEqualTo(RecoveryCase.UNKNOWN);
        assertThat(obstacles(all)).containsExactly("cannot-ask", "cannot-ask", "cannot-ask");
        assertThat(all.steps()).isEmpty();
    }

    @Test
    void anOverloadedClusterHasNotLostItsQuorum() {
        Consumer<FakeHostState> slow = host -> host.state = MemberState.HAS_LEADER;
        RecoveryPlan plan = plan(healthy("a").with(slow), healthy("b").with(slow), lost("c"));
        assertThat(plan.type()).isEqualTo(RecoveryCase.UNKNOWN);
        assertThat(obstacles(plan)).containsExactly("reads-fail");
    }

    @Test
    void dataThatOnlyAProcessHasIsNotDestroyed() {
        FakeHostState withoutFiles = healthy("a").with(host -> host.size = 0);
        assertThat(obstacles(plan(using("a"), withoutFiles))).containsExactly("only-in-memory");
        assertThat(obstacles(plan(using(backup(REAL, true, Optional.empty())), withoutFiles)))
                .containsExactly("only-in-memory");
        assertThat(plan(
                                using(new ChosenSource(
                                        "etcd:saved.db",
                                        1234,
                                        1234,
                                        1,
                                        Optional.empty(),
                                        Optional.empty(),
                                        false,
                                        Optional.empty(),
                                        Optional.empty())),
                                withoutFiles)
                        .isExecutable())
                .isTrue();
    }

    /** etcd serves no client after a restart until it has a quorum. */
    @Test
    void aLoneMemberThatDoesNotAnswerHasNoQuorum() {
        assertThat(plan(stopped("a", 100).notAnswering(), lost("b"), lost("c")).isExecutable())
                .isTrue();
    }

    @Test
    void aBackupIsNotAdvisedWhileAHostMayStillHaveData() {
        for (FakeHostState unknown :
                List.of(unreachable("a"), lost("a").with(host -> host.condition = Condition.UNCHECKED))) {
            RecoveryPlan plan = plan(unknown, lost("b"), lost("c"));
            assertThat(plan.type()).isEqualTo(RecoveryCase.UNKNOWN);
            assertThat(obstacles(plan)).isNotEmpty().doesNotContain("no-data");
        }
    }

    @Test
    void damagedDataIsNeverChosen() {
        RecoveryPlan behind = plan(stopped("a", 100), damaged("b", 100), damaged("c", 99));
        assertThat(behind.isExecutable()).isTrue();
        assertThat(behind.survivor()).hasValue("a");
        assertThat(warnings(behind)).containsExactly("damaged-data", "damaged-data");

        FakeHostState[] ahead = {stopped("a", 100), damaged("b", 104), damaged("c", 100)};
        assertThat(plan(ahead).obstacles())
                .singleElement()
                .asString()
                .contains("b (log index 114)", "log index 110", "--from host:a");
        assertThat(plan(using("a"), ahead).isExecutable()).isTrue();
        assertThat(obstacles(plan(using("b"), ahead))).containsExactly("no-data-on-host");
    }

    private static ChosenSource backup(ClusterIdentity cluster, boolean isLatest, Optional<String> earlier) {
        return new ChosenSource(
                "backup:1234",
                700,
                700,
                1 << 20,
                Optional.of(cluster.uid()),
                Optional.of(cluster.created().plus(Duration.ofDays(1))),
                isLatest,
                earlier,
                Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.3.27", "3.8.0", "4.0.1"})
    void dataOfAnUnsupportedVersionIsRewrittenOnlyIfTheUserAllowsIt(String version) {
        FakeHostState[] hosts = {stopped("a", 772).onEtcd(version), lost("b"), lost("c")};
        assertThat(obstacles(plan(hosts))).containsExactly("unsupported-version");
        RecoveryPlan allowed =
                plan(new Choices(Optional.empty(), Optional.empty(), Set.of(), Optional.empty(), true), hosts);
        assertThat(allowed.isExecutable()).isTrue();
        assertThat(warnings(allowed)).contains("unsupported-version-allowed");

        // With a source, the data on the hosts is only set aside.
        assertThat(obstacles(plan(using(backup(REAL, false, Optional.empty())), hosts)))
                .isEmpty();
        var file = new ChosenSource(
                "etcd:saved.db",
                800,
                800,
                1,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.of(version));
        assertThat(obstacles(plan(using(file), lost("a"), lost("b"), lost("c"))))
                .containsExactly("unsupported-version");
        // A member that joins gets its data from etcd itself.
        assertThat(obstacles(plan(healthy("a").onEtcd(version), healthy("b").onEtcd(version), lost("c"))))
                .isEmpty();
    }

    @Test
    void aBackupThatIsBehindStoppedMembersSaysSo() {
        assertThat(plan(using(backup(REAL, true, Optional.empty())), stopped("a", 772), lost("b"), lost("c"))
                        .warnings())
                .singleElement()
                .asString()
                .contains("72 revisions behind the data on a");
    }

    @Test
    void theLatestBackupOfAnotherClusterMustBeNamed() {
        assertThat(obstacles(plan(using(backup(YOUNGER, true, Optional.empty())), stopped("a", 772))))
                .containsExactly("latest-of-other-cluster");
        assertThat(plan(using(backup(YOUNGER, false, Optional.empty())), stopped("a", 772))
                        .isExecutable())
                .isTrue();

        var earlier = Optional.of("backup:5678");
        assertThat(obstacles(plan(using(backup(YOUNGER, true, earlier)), lost("a"))))
                .containsExactly("doubtful-backup");
        assertThat(plan(using(backup(YOUNGER, false, earlier)), lost("a")).isExecutable())
                .isTrue();
    }

    @Test
    void theLatestBackupReplacesAClusterThatWasInstalledAfterIt() {
        FakeHostState reinstalled = healthy("a").with(host -> host.cluster = Optional.of(YOUNGER));
        RecoveryPlan plan = plan(using(backup(REAL, true, Optional.empty())), reinstalled);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(warnings(plan)).containsExactly("source-of-other-cluster");
    }

    @Test
    void healthyMembersWithDifferentDataNeedAChoiceWithoutAMajority() {
        Map<String, Long> cDiffers = Map.of("a", 1L, "b", 1L, "c", 2L);
        assertThat(obstacles(withHashes(Map.of("a", 1L, "b", 2L), Choices.NONE)))
                .containsExactly("members-diverged");
        assertThat(obstacles(withHashes(cDiffers, rejoin("a")))).containsExactly("members-diverged");
        assertThat(obstacles(withHashes(Map.of("a", 1L, "b", 2L, "c", 3L), Choices.NONE)))
                .containsExactly("members-diverged");

        RecoveryPlan rejoin = withHashes(cDiffers, rejoin("c"));
        assertThat(rejoin.isExecutable()).isTrue();
        assertThat(rejoin.supersededHosts()).isEmpty();
        assertThat(withHashes(cDiffers, using("c")).supersededHosts()).containsExactly("c");
    }

    @Test
    void aMemberThatDiffersFromTheMajorityIsRebuiltEvenIfItsRevisionIsHigher() {
        FakeHostState ahead = healthy("a").with(host -> {
            host.revision += 7;
            host.index += 7;
        });
        RecoveryPlan plan =
                withHashes(Map.of("a", 2L, "b", 1L, "c", 1L), Choices.NONE, ahead, healthy("b"), healthy("c"));

        assertThat(plan.isExecutable()).isTrue();
        assertThat(warnings(plan)).containsExactly("member-diverged");
        assertThat(plan.hostsOf(StepType.JOIN_MEMBER)).containsExactly("a");
        assertThat(plan.supersededHosts()).isEmpty();
        assertThat(plan.has(StepType.DISARM_ALARM)).isFalse();
    }

    @Test
    void twoEqualHashesAreNoMajorityOfFiveMembers() {
        RecoveryPlan plan = withHashes(
                Map.of("a", 1L, "b", 1L, "c", 2L),
                Choices.NONE,
                healthy("a"),
                healthy("b"),
                healthy("c"),
                lost("d"),
                lost("e"));
        assertThat(obstacles(plan)).containsExactly("members-diverged");
    }

    @Test
    void theCorruptAlarmIsClearedOnlyIfTheRemainingMembersAreKnownToAgree() {
        FakeHostState[] hosts = {
            healthy("a").with(host -> host.alarms = Set.of(Alarm.Kind.CORRUPT)), healthy("b"), healthy("c")
        };
        RecoveryPlan rebuild = withHashes(Map.of("a", 1L, "b", 1L, "c", 2L), Choices.NONE, hosts);
        assertThat(rebuild.isExecutable()).isTrue();
        assertThat(rebuild.steps())
                .extracting(step -> step.type().code())
                .containsSubsequence("join-member", "compare-data", "disarm-alarm");

        RecoveryPlan equal = withHashes(Map.of("a", 1L, "b", 1L, "c", 1L), Choices.NONE, hosts);
        assertThat(equal.isExecutable()).isTrue();
        assertThat(equal.has(StepType.DISARM_ALARM)).isTrue();
        assertThat(equal.has(StepType.SET_DATA_ASIDE)).isFalse();

        assertThat(obstacles(withHashes(Map.of(), Choices.NONE, hosts))).containsExactly("corrupt-alarm");
        assertThat(obstacles(withHashes(Map.of("a", 1L, "b", 1L), Choices.NONE, hosts)))
                .containsExactly("corrupt-alarm");
        assertThat(obstacles(withHashes(Map.of("a", 1L, "b", 2L, "c", 3L), Choices.NONE, hosts)))
                .containsExactly("members-diverged");
    }

    @Test
    void everyMemberGetsALineUnlessAllAreHealthy() {
        assertThat(MemberSummary.of(Plans.survey(healthy("a"), healthy("b")))).isEmpty();
        assertThat(MemberSummary.of(Plans.survey(stopped("a", 50), lost("b"), damaged("c", 60))))
                .extracting(line -> line.in(Locale.ENGLISH))
                .containsExactly(
                        "a: etcd is not running; intact data (created "
                                + PrintedTime.of(Instant.parse("2025-01-01T00:00:00Z"))
                                + ", revision 50, log index 60)",
                        "b: etcd is not running; no data",
                        "c: etcd is not running; damaged data (log index 70)");
    }

    @Test
    void theRevisionsThatARecoverySkippedAreNotCountedAsChanges() {
        var snapshot = new ChosenSource(
                "etcd:old.db",
                50,
                50,
                1 << 20,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                Optional.empty());
        assertThat(warnings(plan(using(snapshot), stopped("a", 1_000_000_051)))).containsExactly("older-than-recovery");
    }

    @Test
    void healthyDataThatCouldNotBeComparedIsKept() {
        var unknown = new DataHashes(7, Map.of(), Optional.of(new Problem(ExitCode.FAILED, PlanMessage.UNREADABLE)));
        var survey = new Survey(
                Plans.survey(healthy("a"), healthy("b"), healthy("c")).hosts(), unknown);
        RecoveryPlan plan = RecoveryPlanner.plan(survey, rejoin("c"), "1", "token");
        assertThat(warnings(plan)).contains("hashes-unknown");
        assertThat(plan.supersededHosts()).isEmpty();
    }

    private static RecoveryPlan withHashes(Map<String, Long> hashes, Choices choices) {
        return withHashes(hashes, choices, healthy("a"), healthy("b"), healthy("c"));
    }

    private static RecoveryPlan withHashes(Map<String, Long> hashes, Choices choices, FakeHostState... hosts) {
        var survey = new Survey(Plans.survey(hosts).hosts(), new DataHashes(7, hashes, Optional.empty()));
        return RecoveryPlanner.plan(survey, choices, "1", "token");
    }
}
