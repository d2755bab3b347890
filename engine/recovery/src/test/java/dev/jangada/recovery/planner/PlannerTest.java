package dev.jangada.recovery.planner;

import static dev.jangada.recovery.planner.FakeHostState.GIB;
import static dev.jangada.recovery.planner.FakeHostState.healthy;
import static dev.jangada.recovery.planner.FakeHostState.lost;
import static dev.jangada.recovery.planner.FakeHostState.stopped;
import static dev.jangada.recovery.planner.FakeHostState.unreachable;
import static dev.jangada.recovery.planner.FakeHostState.voter;
import static dev.jangada.recovery.planner.Plans.gone;
import static dev.jangada.recovery.planner.Plans.obstacles;
import static dev.jangada.recovery.planner.Plans.plan;
import static dev.jangada.recovery.planner.Plans.rejoin;
import static dev.jangada.recovery.planner.Plans.survey;
import static dev.jangada.recovery.planner.Plans.using;
import static dev.jangada.recovery.planner.Plans.warnings;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.etcd.client.Member;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.model.Json;
import dev.jangada.recovery.plan.PlanJson;
import dev.jangada.recovery.plan.PlannedMember;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.plan.StaleMember;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.DataHashes;
import dev.jangada.recovery.survey.HostLock;
import dev.jangada.recovery.survey.LocalSpace;
import dev.jangada.recovery.survey.MemberState;
import dev.jangada.recovery.survey.PkiSurvey;
import dev.jangada.recovery.survey.Survey;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cases and steps of plans. */
@Tag("gate")
@Tag("recovery")
class PlannerTest {

    private static final ChosenSource BACKUP = new ChosenSource(
            "backup:1234",
            1000,
            1100,
            1 << 20,
            Optional.empty(),
            Optional.empty(),
            false,
            Optional.empty(),
            Optional.empty());

    @Test
    void aHealthyClusterIsLeftAlone() {
        RecoveryPlan plan = plan(healthy("a"), healthy("b"), healthy("c"));
        assertThat(plan.type()).isEqualTo(RecoveryCase.HEALTHY);
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.isExecutable()).isFalse();
    }

    @Test
    void aRunningMajorityTakesTheLostMemberBack() {
        RecoveryPlan plan = plan(healthy("a"), lost("b"), healthy("c"));
        assertThat(plan.type()).isEqualTo(RecoveryCase.MEMBER_LOST);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.isNewCluster()).isFalse();
        assertThat(plan.hosts()).containsExactly("b");
        assertThat(plan.members()).extracting(PlannedMember::host).containsExactly("a", "c", "b");
        assertThat(obstacles(plan(healthy("a"), unreachable("b"), healthy("c"))))
                .containsExactly("unreachable", "majority-up");
    }

    @Test
    void aSlowMemberKeepsItsPlace() {
        FakeHostState slow = healthy("b").with(host -> host.state = MemberState.HAS_LEADER);
        assertThat(plan(healthy("a"), slow, healthy("c")).type()).isEqualTo(RecoveryCase.HEALTHY);
    }

    @Test
    void theMemberOfAHostThatIsGoneIsRemovedOnce() {
        RecoveryPlan plan = plan(gone("b"), healthy("a"), unreachable("b"), healthy("c"));
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.staleMembers())
                .extracting(StaleMember::id)
                .containsExactly(voter("b").id());
        assertThat(plan.has(StepType.STOP_ETCD)).isFalse();

        Consumer<FakeHostState> removed = host -> host.members = List.of(voter("a"), voter("c"));
        assertThat(plan(
                                gone("b"),
                                healthy("a").with(removed),
                                unreachable("b"),
                                healthy("c").with(removed))
                        .type())
                .isEqualTo(RecoveryCase.HEALTHY);
    }

    @Test
    void rejoinKeepsTheMembersOfHostsThatAreOnlyOff() {
        RecoveryPlan plan =
                plan(rejoin("d", "e"), healthy("a"), healthy("b"), healthy("c"), lost("d"), unreachable("e"));
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.staleMembers()).isEmpty();
    }

    @Test
    void rejoinNeverTakesTheQuorumAway() {
        assertThat(obstacles(plan(rejoin("b", "c"), healthy("a"), healthy("b"), unreachable("c"))))
                .containsExactly("needed-for-quorum");
        assertThat(plan(rejoin("b"), healthy("a"), healthy("b"), healthy("c")).isExecutable())
                .isTrue();
        assertThat(obstacles(plan(rejoin("c"), healthy("a"), healthy("b"), unreachable("c"))))
                .contains("unreachable");
    }

    private static Consumer<FakeHostState> listing(Member third) {
        return host -> host.members = List.of(voter("a"), voter("b"), third);
    }

    @Test
    void aMemberIsFoundHoweverTheListSpellsItsUrl() {
        Consumer<FakeHostState> list =
                listing(new Member(9, "etcd-c", List.of("https://10.0.0.3:2380"), List.of(), false));
        assertThat(plan(
                                healthy("a").with(list),
                                healthy("b").with(list),
                                healthy("c").with(list))
                        .type())
                .isEqualTo(RecoveryCase.HEALTHY);
        for (RecoveryPlan plan : List.of(
                plan(healthy("a").with(list), healthy("b").with(list), lost("c")),
                plan(gone("c"), healthy("a").with(list), healthy("b").with(list), unreachable("c")))) {
            assertThat(plan.isExecutable()).isTrue();
            assertThat(plan.staleMembers()).extracting(StaleMember::id).containsExactly(9L);
        }
    }

    /** Source: kubernetes/kubeadm#2071. */
    @Test
    void nobodyJoinsAMemberThatIsListedAsLocalhost() {
        FakeHostState restored = healthy("a")
                .with(host -> host.members =
                        List.of(new Member(9, "etcd-a", List.of("http://localhost:2380"), List.of(), false)));
        assertThat(plan(rejoin("b"), restored, lost("b"), lost("c")).obstacles())
                .singleElement()
                .asString()
                .contains("--from host:a");
        assertThat(plan(using("a"), restored, lost("b"), lost("c")).isExecutable())
                .isTrue();
    }

    @Test
    void rejoinNeverReplacesTheWholeCluster() {
        RecoveryPlan plan = plan(rejoin("b"), stopped("a", 100), lost("b"), lost("c"));
        assertThat(obstacles(plan)).containsExactly("no-others");
        assertThat(plan.steps()).isEmpty();
    }

    @Test
    void aLeftoverLearnerIsRemovedAndAnUnknownVoterIsAnObstacle() {
        var learner = new Member(9, "", List.of("https://x:2380"), List.of(), true);
        Consumer<FakeHostState> withLearner =
                host -> host.members = List.of(voter("a"), voter("b"), voter("c"), learner);
        RecoveryPlan plan = plan(healthy("a").with(withLearner), healthy("b").with(withLearner), lost("c"));
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.staleMembers()).extracting(StaleMember::id).containsExactly(9L);
        assertThat(warnings(plan)).containsExactly("leftover-member");

        Consumer<FakeHostState> withVoter =
                host -> host.members = List.of(voter("a"), voter("b"), voter("c"), voter("x"));
        assertThat(obstacles(plan(healthy("a").with(withVoter), healthy("b").with(withVoter), lost("c"))))
                .containsExactly("unlisted-member");
        assertThat(obstacles(plan(stopped("a", 100).with(withVoter), lost("b"), lost("c"))))
                .containsExactly("unlisted-member");
    }

    @Test
    void theLogThatEndsLastHasEverything() {
        FakeHostState deposedLeader = stopped("a", 90).with(host -> {
            host.term = 6;
            host.uncommitted = 800;
        });
        RecoveryPlan plan = plan(deposedLeader, stopped("b", 100), lost("c"), lost("d"), lost("e"));
        assertThat(plan.type()).isEqualTo(RecoveryCase.QUORUM_LOST);
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.survivor()).hasValue("b");
        assertThat(plan.members()).hasSize(5);
        assertThat(plan.seenRevision()).isEqualTo(890);
        assertThat(plan.steps())
                .extracting(step -> step.type().code())
                .containsExactly(
                        "lock",
                        "stop-control-plane",
                        "stop-etcd",
                        "copy-data",
                        "write-data",
                        "send-data",
                        "replace-data",
                        "start-etcd",
                        "compare-data",
                        "start-control-plane",
                        "await-leases",
                        "check-cluster",
                        "unlock");
    }

    @Test
    void aMajorityWithItsDataIsStartedInstead() {
        FakeHostState[] hosts = {stopped("a", 101), stopped("b", 100), lost("c")};
        assertThat(plan(hosts).obstacles())
                .singleElement()
                .asString()
                .contains("(a, b)", "\"systemctl start etcd\" on a, b", "--from host:a");
        RecoveryPlan chosen = plan(using("b"), hosts);
        assertThat(chosen.isExecutable()).isTrue();
        assertThat(warnings(chosen)).containsExactly("newer-data");
        assertThat(chosen.supersededHosts()).containsExactly("b", "c");
        assertThat(plan(stopped("a", 101)
                                .with(host ->
                                        host.runner = new EtcdRunner.StaticPod("/etc/kubernetes/manifests/etcd.yaml")))
                        .obstacles())
                .singleElement()
                .asString()
                .contains("systemctl restart kubelet");
    }

    @Test
    void aSingleMemberHasNoMajorityToLose() {
        assertThat(obstacles(plan(stopped("a", 101)))).containsExactly("majority-has-data");
        RecoveryPlan plan = plan(lost("a"));
        assertThat(plan.type()).isEqualTo(RecoveryCase.ALL_LOST);
        assertThat(obstacles(plan)).containsExactly("no-data");
    }

    @Test
    void anUnreachableHostStopsThePlanUntilItIsSaidToBeGone() {
        FakeHostState[] hosts = {stopped("a", 101), lost("b"), unreachable("c")};
        assertThat(obstacles(plan(hosts))).containsExactly("unreachable");
        RecoveryPlan plan = plan(gone("c"), hosts);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.hosts()).containsExactly("a", "b");
        assertThat(plan.members()).hasSize(2);
        assertThat(obstacles(plan(gone("b", "c"), hosts))).containsExactly("not-gone");
    }

    /** Otherwise two clusters would go on, each with a part of the hosts. */
    @Test
    void aHostThatOthersReachIsNotGone() {
        assertThat(obstacles(plan(
                        gone("c"),
                        stopped("a", 101),
                        lost("b"),
                        unreachable("c").with(host -> host.reachedBy = "b"))))
                .containsExactly("alive");
        assertThat(obstacles(plan(
                        gone("c"),
                        stopped("a", 101),
                        lost("b"),
                        unreachable("c").with(host -> host.reachedBy = "c"))))
                .containsExactly("unusable");
    }

    @Test
    void aHostThatWasResetCanBeLeftOut() {
        FakeHostState[] hosts = {stopped("a", 101), lost("b"), lost("c").with(host -> host.hasEtcd = false)};
        assertThat(plan(hosts).obstacles()).singleElement().asString().contains("hosts restore --host c", "--gone c");
        RecoveryPlan plan = plan(gone("c"), hosts);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.hosts()).containsExactly("a", "b");
    }

    @Test
    void whatWouldFailLaterIsSaidBefore() {
        Survey survey = survey(stopped("a", 101).with(host -> host.size = GIB), lost("b"), lost("c"));
        RecoveryPlan plan = RecoveryPlanner.plan(survey, Choices.NONE, "1", "token");
        assertThat(obstacles(plan)).containsExactly("no-space", "no-space", "no-space");
        // The new data is written here while the control plane is stopped.
        var small = new LocalSpace(Path.of("/home"), 3 * GIB);
        assertThat(obstacles(RecoveryPlanner.plan(survey.with(small), Choices.NONE, "1", "token")))
                .contains("no-space-here");
    }

    @Test
    void anUnfinishedRecoveryIsTheOnlyObstacle() {
        Optional<HostLock> lock = Optional.of(new HostLock("2 ana@laptop", false));
        RecoveryPlan plan = plan(
                stopped("a", 101).with(host -> host.lock = lock),
                stopped("b", 101).with(host -> host.lock = lock),
                lost("c"));
        assertThat(obstacles(plan)).containsExactly("other-recovery");
        assertThat(plan.obstacles().getFirst().arguments()).containsExactly("a, b", "2 ana@laptop");
    }

    /** Otherwise two people could let the same member join, and each remove what the other has added. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMemberThatIsJustJoiningIsLeftAlone(boolean isJoining) {
        FakeHostState locked = lost("c").with(host -> host.lock = Optional.of(new HostLock("2 ana@laptop", isJoining)));
        assertThat(obstacles(plan(healthy("a"), healthy("b"), locked)))
                .isEqualTo(isJoining ? List.of("other-recovery") : List.of());
    }

    @Test
    void aBackupIsUsedWhateverIsLeft() {
        RecoveryPlan wrong = plan(using(BACKUP), healthy("a"), healthy("b"), lost("c"));
        assertThat(wrong.type()).isEqualTo(RecoveryCase.WRONG_DATA);
        assertThat(wrong.isExecutable()).isTrue();
        assertThat(wrong.source()).hasValue("backup:1234");
        assertThat(wrong.survivor()).isPresent();
        assertThat(wrong.seenRevision()).isEqualTo(1234);
        assertThat(wrong.warnings()).singleElement().asString().contains("234 revisions");

        RecoveryPlan lost = plan(using(BACKUP), lost("a"), lost("b"), lost("c"));
        assertThat(lost.type()).isEqualTo(RecoveryCase.ALL_LOST);
        assertThat(lost.isExecutable()).isTrue();
        assertThat(lost.survivor()).isEmpty();
        assertThat(lost.seenRevision()).isEqualTo(1100);
    }

    @Test
    void aPlanCanBeReadAgain() throws IOException {
        RecoveryPlan plan = plan(stopped("a", 101), lost("b"), lost("c"));
        JsonNode document = Json.mapper().readTree(Json.bytes(PlanJson.of(plan)));
        assertThat(Recovery.readPlan(document, "plan.json")).isEqualTo(plan);
    }

    /** kubeadm's external etcd: kubelet runs it on hosts without a control plane. */
    @Test
    void kubeletIsStoppedWhereverItRunsEtcd() {
        Consumer<FakeHostState> inPod = host -> {
            host.runner = new EtcdRunner.StaticPod("/etc/kubernetes/manifests/etcd.yaml");
            host.roles = Set.of(HostRole.ETCD);
        };
        RecoveryPlan plan = plan(stopped("a", 101).with(inPod), lost("b").with(inPod), lost("c"));
        assertThat(plan.isOn(StepType.STOP_CONTROL_PLANE, "b")).isTrue();
        assertThat(plan.member("b").orElseThrow().settings()).hasValue("/etc/kubernetes/manifests/etcd.yaml");
        assertThat(plan.member("c").orElseThrow().settings()).isEmpty();
    }

    @Test
    void hostsWithoutKubernetesGetNoSteps() {
        RecoveryPlan plan = plan(using(BACKUP), lost("a").with(host -> host.hasEtcd = false));
        assertThat(obstacles(plan)).containsExactly("no-etcd");
        assertThat(plan.steps()).isEmpty();
    }

    @Test
    void reinstalledHostsGetTheirCertificatesBack() {
        var pki = new PkiSurvey(
                List.of("a", "worker"),
                Map.of("a", List.of("/etc/etcd.env")),
                Map.of("10.0.0.11", "10.9.0.11"),
                List.of("far"),
                List.of("/etc/kubernetes/ssl/ca.crt"));
        RecoveryPlan plan = RecoveryPlanner.plan(
                new Survey(survey(healthy("a")).hosts(), DataHashes.NONE, pki, Optional.empty()),
                using(BACKUP),
                "1",
                "token");
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.isOn(StepType.RESTORE_CERTIFICATES, "worker")).isTrue();
        assertThat(plan.isOn(StepType.STOP_ETCD, "worker")).isFalse();
        assertThat(warnings(plan)).containsExactly("older-data", "expired-authority", "workers-left", "old-addresses");
    }
}
