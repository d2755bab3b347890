package dev.jangada.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.etcd.storage.wal.LogEnd;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdLayout;
import dev.jangada.hosts.facts.EtcdParameter;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.recovery.survey.HostLock;
import dev.jangada.recovery.survey.HostSurvey;
import dev.jangada.recovery.survey.LocalSpace;
import dev.jangada.recovery.survey.MemberSurvey;
import dev.jangada.recovery.survey.PkiSurvey;
import dev.jangada.recovery.survey.Survey;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PlannerTest {

    private static final long GIB = 1L << 30;

    private final List<HostSurvey> hosts = new ArrayList<>();

    private static EtcdInstallation etcd(String host, EtcdLayout layout) {
        return new EtcdInstallation(
                layout,
                "etcd.service",
                List.of(
                        new EtcdParameter("name", "etcd-" + host, "/etc/etcd.env"),
                        new EtcdParameter("data-dir", "/var/lib/etcd", "/etc/etcd.env"),
                        new EtcdParameter("initial-advertise-peer-urls", "https://" + host + ":2380", "/etc/etcd.env"),
                        new EtcdParameter("advertise-client-urls", "https://" + host + ":2379", "/etc/etcd.env")),
                Optional.empty());
    }

    private static MemberSurvey healthy(String host) {
        return new MemberSurvey(
                etcd(host, EtcdLayout.SERVICE),
                true,
                true,
                true,
                OptionalLong.of(1),
                OptionalLong.of(1234),
                Optional.empty(),
                Optional.empty(),
                1 << 20,
                GIB,
                GIB,
                Optional.empty());
    }

    private static MemberSurvey lost(String host) {
        return new MemberSurvey(
                etcd(host, EtcdLayout.SERVICE),
                false,
                false,
                false,
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                GIB,
                GIB,
                Optional.empty());
    }

    private static MemberSurvey withLog(String host, long term, long index) {
        return new MemberSurvey(
                etcd(host, EtcdLayout.SERVICE),
                false,
                false,
                false,
                OptionalLong.empty(),
                OptionalLong.empty(),
                Optional.of(new LogEnd(term, index)),
                Optional.empty(),
                1 << 20,
                GIB,
                GIB,
                Optional.empty());
    }

    private void add(String name, MemberSurvey member) {
        hosts.add(new HostSurvey(
                name,
                Set.of(HostRole.ETCD, HostRole.CONTROL_PLANE),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ZERO),
                List.of(),
                Optional.of(member),
                Optional.empty()));
    }

    private void addUnreachable(String name, Optional<String> reachedBy) {
        hosts.add(new HostSurvey(
                name,
                Set.of(HostRole.ETCD, HostRole.CONTROL_PLANE),
                Optional.of(new Problem(ExitCode.FAILED, PlanMessage.NO_DATA)),
                reachedBy,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                Optional.empty()));
    }

    private RecoveryPlan plan(Optional<String> host, String... gone) {
        return Planner.plan(
                new Survey(hosts), new Choices(host, Optional.empty(), Set.of(gone), Optional.empty()), "1", "token");
    }

    private static List<String> codes(List<LocalizedMessage> messages) {
        return messages.stream().map(LocalizedMessage::code).toList();
    }

    @Test
    void aHealthyClusterIsLeftAlone() {
        add("a", healthy("a"));
        add("b", healthy("b"));
        add("c", healthy("c"));
        RecoveryPlan plan = plan(Optional.empty());
        assertThat(plan.type()).isEqualTo(RecoveryCase.HEALTHY);
        assertThat(plan.steps()).isEmpty();
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.isExecutable()).isFalse();
    }

    @Test
    void aLivingMajorityTakesTheLostMemberBack() {
        add("a", healthy("a"));
        add("b", lost("b"));
        add("c", healthy("c"));
        RecoveryPlan plan = plan(Optional.empty());
        assertThat(plan.type()).isEqualTo(RecoveryCase.MEMBER_LOST);
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.isNewCluster()).isFalse();
        assertThat(plan.hosts()).containsExactly("b");
        assertThat(plan.members()).extracting(PlannedMember::host).containsExactly("a", "c", "b");

        hosts.removeIf(host -> host.name().equals("b"));
        addUnreachable("b", Optional.empty());
        assertThat(codes(plan(Optional.empty(), "b").obstacles())).containsExactly("majority-up");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void theLogThatEndsLastHasEverything(int members) {
        add("a", withLog("a", 6, 900));
        add("b", withLog("b", 7, 100));
        for (int i = 2; i < members; i++) {
            add("c" + i, lost("c" + i));
        }
        RecoveryPlan plan = plan(members == 3 ? Optional.of("b") : Optional.empty());
        assertThat(plan.type()).isEqualTo(RecoveryCase.QUORUM_LOST);
        assertThat(plan.obstacles()).isEmpty();
        assertThat(plan.survivor()).hasValue("b");
        assertThat(plan.members()).hasSize(members);
        assertThat(plan.steps())
                .extracting(PlannedStep::type)
                .containsExactlyElementsOf(Stream.of(StepType.values())
                        .filter(type -> type != StepType.JOIN_MEMBER
                                && type != StepType.SET_DATA_ASIDE
                                && type != StepType.REMOVE_MEMBERS
                                && type != StepType.RESTORE_CERTIFICATES)
                        .toList());
    }

    @Test
    void aMajorityWithItsDataIsStartedInstead() {
        add("a", withLog("a", 7, 101));
        add("b", withLog("b", 7, 100));
        add("c", lost("c"));
        assertThat(plan(Optional.empty()).obstacles())
                .singleElement()
                .asString()
                .contains("(a, b)", "--from host:a");
        assertThat(plan(Optional.of("b")).isExecutable()).isTrue();
    }

    @Test
    void aSingleMemberHasNoMajorityToLose() {
        add("a", withLog("a", 7, 101));
        assertThat(codes(plan(Optional.empty()).obstacles())).containsExactly("majority-has-data");
        hosts.clear();
        add("a", lost("a"));
        RecoveryPlan plan = plan(Optional.empty());
        assertThat(plan.type()).isEqualTo(RecoveryCase.ALL_LOST);
        assertThat(codes(plan.obstacles())).containsExactly("no-data");
    }

    @Test
    void anUnreachableHostStopsThePlanUntilItIsSaidToBeGone() {
        add("a", withLog("a", 7, 101));
        add("b", lost("b"));
        addUnreachable("c", Optional.empty());
        assertThat(codes(plan(Optional.empty()).obstacles())).containsExactly("unreachable");
        RecoveryPlan plan = plan(Optional.empty(), "c");
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.hosts()).containsExactly("a", "b");
        assertThat(plan.members()).hasSize(2);
        assertThat(codes(plan(Optional.empty(), "b", "c").obstacles())).containsExactly("not-gone");
    }

    /** Otherwise two clusters would go on, each with a part of the hosts. */
    @Test
    void aHostThatOthersReachIsNotGone() {
        add("a", withLog("a", 7, 101));
        add("b", lost("b"));
        addUnreachable("c", Optional.of("b"));
        assertThat(codes(plan(Optional.empty(), "c").obstacles())).containsExactly("alive");
        hosts.removeLast();
        addUnreachable("c", Optional.of("c"));
        assertThat(codes(plan(Optional.empty(), "c").obstacles())).containsExactly("unusable");
    }

    @Test
    void whatWouldFailLaterIsSaidBefore() {
        MemberSurvey full = withLog("a", 7, 101);
        add(
                "a",
                new MemberSurvey(
                        etcd("a", EtcdLayout.SERVICE),
                        true,
                        false,
                        false,
                        OptionalLong.empty(),
                        OptionalLong.empty(),
                        full.log(),
                        Optional.empty(),
                        GIB,
                        GIB,
                        GIB,
                        Optional.empty()));
        add("b", lost("b"));
        hosts.add(new HostSurvey(
                "c",
                Set.of(HostRole.ETCD),
                Optional.empty(),
                Optional.empty(),
                Optional.of(Duration.ofMinutes(-3)),
                List.of(),
                Optional.of(lost("c")),
                Optional.of(new HostLock("2 ana@laptop", false))));
        RecoveryPlan plan = plan(Optional.empty());
        assertThat(codes(plan.obstacles())).containsExactly("other-recovery", "no-space", "no-space", "no-space");
        assertThat(codes(plan.warnings())).containsExactly("wrong-clock");
        // The new data is written here while the control plane is stopped.
        var small = new LocalSpace(Path.of("/home"), 3 * GIB);
        assertThat(codes(Planner.plan(new Survey(hosts).with(small), Choices.NONE, "1", "token")
                        .obstacles()))
                .contains("no-space-here");
    }

    /** Else two people could let the same member join, and each remove what the other has added. */
    @Test
    void aMemberThatIsJustJoiningIsLeftAlone() {
        add("a", healthy("a"));
        add("b", healthy("b"));
        for (boolean isJoining : List.of(false, true)) {
            hosts.removeIf(host -> host.name().equals("c"));
            hosts.add(new HostSurvey(
                    "c",
                    Set.of(HostRole.ETCD),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.of(lost("c")),
                    Optional.of(new HostLock("2 ana@laptop", isJoining))));
            assertThat(codes(plan(Optional.empty()).obstacles()))
                    .isEqualTo(isJoining ? List.of("other-recovery") : List.of());
        }
    }

    @Test
    void aBackupIsUsedWhateverIsLeft() {
        var source = new ChosenSource("backup:1234", 1000, 1100, 1 << 20);
        var choices = new Choices(Optional.empty(), Optional.of(source), Set.of(), Optional.empty());
        add("a", healthy("a"));
        add("b", healthy("b"));
        add("c", lost("c"));
        RecoveryPlan wrong = Planner.plan(new Survey(hosts), choices, "1", "token");
        assertThat(wrong.type()).isEqualTo(RecoveryCase.WRONG_DATA);
        assertThat(wrong.isExecutable()).isTrue();
        assertThat(wrong.source()).hasValue("backup:1234");
        assertThat(wrong.survivor()).isPresent();
        assertThat(wrong.seenRevision()).isEqualTo(1234);
        assertThat(wrong.warnings()).singleElement().asString().contains("234 revisions");

        hosts.clear();
        add("a", lost("a"));
        add("b", lost("b"));
        add("c", lost("c"));
        RecoveryPlan lost = Planner.plan(new Survey(hosts), choices, "1", "token");
        assertThat(lost.type()).isEqualTo(RecoveryCase.ALL_LOST);
        assertThat(lost.isExecutable()).isTrue();
        assertThat(lost.survivor()).isEmpty();
        assertThat(lost.seenRevision()).isEqualTo(1100);
    }

    @Test
    void aPlanCanBeReadAgain() throws IOException {
        add("a", withLog("a", 7, 101));
        add("b", lost("b"));
        add("c", lost("c"));
        RecoveryPlan plan = plan(Optional.empty());
        JsonNode document = Json.mapper().readTree(Json.bytes(PlanJson.of(plan)));
        assertThat(PlanJson.read(document, "plan.json")).isEqualTo(plan);
    }

    /** kubeadm's external etcd: kubelet runs it on hosts without a control plane. */
    @Test
    void kubeletIsStoppedWhereverItRunsEtcd() {
        for (String name : List.of("a", "b")) {
            MemberSurvey member = name.equals("a") ? withLog(name, 7, 101) : lost(name);
            hosts.add(new HostSurvey(
                    name,
                    Set.of(HostRole.ETCD),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.of(inPod(name, member)),
                    Optional.empty()));
        }
        add("c", lost("c"));
        RecoveryPlan plan = plan(Optional.empty());
        assertThat(plan.isOn(StepType.STOP_CONTROL_PLANE, "b")).isTrue();
        assertThat(plan.member("b").orElseThrow().settings()).hasValue("/etc/kubernetes/manifests/etcd.yaml");
        assertThat(plan.member("c").orElseThrow().settings()).isEmpty();
    }

    private static MemberSurvey inPod(String host, MemberSurvey member) {
        var etcd = new EtcdInstallation(
                EtcdLayout.KUBEADM,
                "/etc/kubernetes/manifests/etcd.yaml",
                member.installation().parameters(),
                Optional.empty());
        assertThat(etcd.memberName()).isEqualTo("etcd-" + host);
        return new MemberSurvey(
                etcd,
                member.isRunning(),
                member.hasLeader(),
                member.isHealthy(),
                member.clusterId(),
                member.revision(),
                member.log(),
                member.unreadable(),
                member.databaseSize(),
                member.free(),
                member.logFree(),
                member.certificate());
    }

    @Test
    void hostsThatWereInstalledAgainGetTheirCertificatesBack() {
        hosts.clear();
        add("a", healthy("a"));
        var source = new ChosenSource("backup:1234", 1000, 1100, 1 << 20);
        var pki = new PkiSurvey(
                List.of("a", "worker"),
                Map.of("a", List.of("/etc/etcd.env")),
                Map.of("10.0.0.11", "10.9.0.11"),
                List.of("a"),
                List.of("far"),
                List.of("/etc/kubernetes/ssl/ca.crt"));
        RecoveryPlan plan = Planner.plan(
                new Survey(hosts, pki, Optional.empty()),
                new Choices(Optional.empty(), Optional.of(source), Set.of(), Optional.empty()),
                "1",
                "token");
        assertThat(plan.isExecutable()).isTrue();
        assertThat(plan.isOn(StepType.RESTORE_CERTIFICATES, "worker")).isTrue();
        assertThat(plan.isOn(StepType.STOP_ETCD, "worker")).isFalse();
        assertThat(codes(plan.warnings()))
                .containsExactly("older-data", "expired-authority", "no-encryption", "workers-left", "old-addresses");
    }
}
