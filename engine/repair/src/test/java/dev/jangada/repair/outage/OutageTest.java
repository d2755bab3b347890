package dev.jangada.repair.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.HostsMessage;
import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.survey.KnownHost;
import dev.jangada.recovery.survey.MemberReport;
import dev.jangada.repair.Detectors;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.FakeNode;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cause all detectors together name for the failures that have no repair package of their own. */
@Tag("gate")
@Tag("repair")
class OutageTest {
    private final FakeCluster cluster = FakeCluster.kubeadm(3);
    private final Map<String, MemberReport> directories = new HashMap<>();

    OutageTest() {
        Stream.of("node1", "node2", "node3").forEach(this::withData);
    }

    private void withData(String host) {
        directory(host, "database 2000000", "log 0000000000000000-0000000000000000.wal");
    }

    private static List<String> started(Diagnosis diagnosis) {
        var draft = new RepairDraft(new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
            throw new IllegalStateException("there are no hosts");
        })));
        new StartServices()
                .plan(
                        diagnosis.causes().stream()
                                .filter(cause -> cause.code().equals(StoppedServices.CODE))
                                .toList(),
                        diagnosis.observation(),
                        draft);
        return draft.steps().stream()
                .map(step -> step.hosts() + " " + ((RepairStep) step.type()).arguments())
                .toList();
    }

    private void directory(String host, String... lines) {
        directories.put(
                host,
                new MemberReport(
                        Stream.concat(Stream.of("kubeadm"), Stream.of(lines)).toList()));
    }

    private void loseData(int... nodes) {
        for (int number : nodes) {
            directory(cluster.node(number).stop("kubelet", "etcd").name);
        }
    }

    private Diagnosis diagnose(FakeCluster which) {
        return which.with(new DataDirectories(), directories).diagnose();
    }

    private List<String> causes() {
        return causes(cluster);
    }

    private List<String> causes(FakeCluster which) {
        return diagnose(which).causes().stream()
                .map(cause ->
                        cause.code() + cause.hosts() + " " + cause.remedy().kind())
                .toList();
    }

    @Test
    void stoppedServicesAreStartedAndNoDataIsReplaced() {
        cluster.nodes.forEach(node -> node.stop("kubelet", "etcd", "kube-apiserver"));
        assertThat(causes()).containsExactly("service-stopped[node1, node2, node3] repair");
        Diagnosis diagnosis = diagnose(cluster);
        assertThat(diagnosis.observation().findings()).isNotEmpty().allMatch(diagnosis::explains);

        FakeCluster kubespray = FakeCluster.kubespray(3);
        kubespray.node(2).stop("etcd");
        kubespray.node(3).stop("containerd");
        assertThat(causes(kubespray)).containsExactly("service-stopped[node2, node3] repair");
    }

    @Test
    void theRuntimeStartsFirstAndNoRunningMemberIsRestarted() {
        cluster.node(1).stop("kubelet");
        cluster.node(2).stop("kubelet", "etcd");
        cluster.node(3).stop("containerd", "etcd");

        assertThat(started(diagnose(cluster)))
                .containsExactly("[node3] [containerd]", "[node2, node3] [kubelet, etcd]", "[node1] [kubelet]");
    }

    @Test
    void aDisabledServiceIsLeftToTheAdministrator() {
        cluster.node(2)
                .stop("etcd", "kube-apiserver")
                .services
                .put(
                        "kubelet",
                        new HostService("kubelet", "inactive", "dead", false, Optional.empty(), 0, Optional.empty()));

        assertThat(causes()).containsExactly("service-disabled[node2] manual");

        FakeCluster onlyEtcd = FakeCluster.kubespray(3);
        onlyEtcd.node(2).services.putAll(cluster.node(2).services);
        onlyEtcd.node(2)
                .pods
                .replaceAll((name, pod) -> new StaticPod(
                        name,
                        pod.manifests(),
                        Map.of(),
                        StaticPod.State.NOT_STARTED,
                        0,
                        Optional.empty(),
                        false,
                        List.of()));
        assertThat(causes(onlyEtcd)).as("it has never run the control plane").isEmpty();
    }

    @Test
    void aMemberWithoutDataIsNeverStarted() {
        loseData(1);
        assertThat(causes()).containsExactly("member-lost[node1] recovery");

        cluster.node(2).stop("kubelet", "etcd");
        assertThat(causes()).containsExactly("service-stopped[node2] repair", "member-lost[node1] recovery");

        loseData(3);
        assertThat(causes()).containsExactly("quorum-lost[] recovery");

        loseData(2);
        assertThat(causes()).containsExactly("data-lost[] recovery");
    }

    @Test
    void nothingIsStartedIfTheDirectoriesCannotBeListed() {
        cluster.node(1).stop("kubelet", "etcd");

        assertThat(cluster.diagnose().causes()).extracting(Cause::code).containsExactly("unknown");
    }

    @Test
    void anUnmountedDiskIsNotLostData() {
        cluster.nodes.forEach(node -> {
            node.exits("etcd", "member 1 has already been bootstrapped").stop("kube-apiserver");
            directory(node.name, "unmounted /var/lib/etcd");
        });

        assertThat(causes()).containsExactly("data-disk-unmounted[node1, node2, node3] manual");
    }

    @Test
    void aHealthySingleMemberMayBeAnEmptyCluster() {
        FakeCluster single = FakeCluster.kubeadm(1);
        assertThat(causes(single.with(new LostData.KubeadmObjects("node1"), true)))
                .isEmpty();
        assertThat(causes(single.with(new LostData.KubeadmObjects("node1"), false)))
                .containsExactly("empty-cluster[node1] recovery");

        single.node(1)
                .pods
                .put(
                        StaticPod.API_SERVER,
                        new StaticPod(
                                StaticPod.API_SERVER,
                                List.of("api.yaml"),
                                Map.of("etcd-prefix", "/other"),
                                StaticPod.State.RUNNING,
                                0,
                                Optional.empty(),
                                false,
                                List.of()));
        assertThat(causes(single)).as("its objects have another prefix").isEmpty();
    }

    @Test
    void realDataIsNotStartedBesideAnEmptyCluster() {
        cluster.members.subList(1, 3).clear();
        loseData(2);
        cluster.node(3).stop("kubelet", "etcd");
        assertThat(causes()).containsExactly("etcd-split[] recovery");

        cluster.with(new LostData.KubeadmObjects("node1"), false);
        assertThat(causes()).containsExactly("empty-cluster[node1] recovery");
    }

    @Test
    void unreachableHostsProveNoLostQuorumUnlessAMemberHasNoLeader() {
        cluster.node(3).isReachable = false;
        assertThat(causes()).containsExactly("hosts-unreachable[node3] manual");

        cluster.node(2).isReachable = false;
        assertThat(causes()).containsExactly("hosts-unreachable[node2, node3] manual", "quorum-lost[] recovery");

        cluster.node(1).isReachable = false;
        assertThat(causes()).containsExactly("hosts-unreachable[node1, node2, node3] manual");
        assertThat(Detectors.diagnose(cluster.observe())
                        .causes()
                        .getFirst()
                        .remedy()
                        .text()
                        .message())
                .isEqualTo(OutageMessage.ALL_UNREACHABLE_REMEDY);
    }

    @Test
    void timeoutsAloneAreNoCauseUnlessAnotherHostWasRead() {
        cluster.nodes.forEach(node -> node.unreachable = FakeNode.notConnected(SshMessage.NO_ANSWER));
        cluster.node(2).unreachable = new Problem(ExitCode.FAILED, HostsMessage.COMMAND_TOO_SLOW, "node2", "sh", 10);
        cluster.node(3).isReachable = false;
        assertThat(causes()).containsExactly("hosts-unreachable[node3] manual");

        cluster.nodes.forEach(node -> node.isReachable = false);
        assertThat(causes()).containsExactly("no-response[node1, node2, node3] manual");
        assertThat(diagnose(cluster).causes()).noneMatch(Cause::isKnown);

        cluster.node(1).unreachable = FakeNode.notConnected(SshMessage.PORT_CLOSED);
        assertThat(causes()).containsExactly("hosts-unreachable[node1] manual", "no-response[node2, node3] manual");
        assertThat(diagnose(cluster).causes())
                .extracting(cause -> cause.remedy().text().message())
                .doesNotContain(OutageMessage.ALL_UNREACHABLE_REMEDY);
    }

    /** The moment at which a crash loop is observed must change neither the causes, nor their evidence, nor the steps. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashLoopIsTheSameWithAndWithoutAProcess(boolean isKubeadm) {
        Map<String, Consumer<FakeCluster>> situations = Map.of(
                "a stopped kubelet",
                        which -> {
                            which.node(1).stop("kubelet");
                            which.node(2).stop("kubelet");
                        },
                "a stopped kubelet on a host without data",
                        which -> {
                            which.node(1).stop("kubelet");
                            directory("node1");
                        },
                "expired certificates on the others",
                        which -> Stream.of(2, 3)
                                .forEach(number -> which.node(number)
                                        .expire(".*(etcd/(peer|server)|member-).*")
                                        .stop("etcd")),
                "a lost quorum",
                        which -> Stream.of(2, 3)
                                .forEach(number -> directory(which.node(number).stop("etcd").name)));
        situations.forEach((situation, damage) -> {
            List<String> results = Stream.of(false, true)
                    .map(hasProcess -> {
                        Stream.of("node1", "node2", "node3").forEach(this::withData);
                        FakeCluster which = isKubeadm ? FakeCluster.kubeadm(3) : FakeCluster.kubespray(3);
                        which.node(1).exits("etcd", "out of luck").isEtcdRestarting = hasProcess;
                        damage.accept(which);
                        Diagnosis diagnosis = diagnose(which);
                        return diagnosis.causes().stream()
                                        .map(cause -> cause.code()
                                                + cause.hosts()
                                                + cause.evidence()
                                                + cause.stopped().stream()
                                                        .map(Object::toString)
                                                        .sorted()
                                                        .toList())
                                        .toList()
                                + " " + started(diagnosis);
                    })
                    .toList();
            assertThat(results.getLast()).as(situation).isEqualTo(results.getFirst());
        });
    }

    @Test
    void theSurveyOmitsOnlyAReadThatCannotSucceed() {
        cluster.node(3).stop("etcd");
        assertThat(cluster.observe().knownHosts())
                .hasSize(3)
                .noneSatisfy((_, host) -> assertThat(host.lacksQuorum()).isTrue());

        cluster.node(2).stop("etcd");
        cluster.node(3).isReachable = false;
        Map<String, KnownHost> known = cluster.observe().knownHosts();
        assertThat(known).containsOnlyKeys("node1", "node2");
        assertThat(known.keySet())
                .filteredOn(name -> Objects.requireNonNull(known.get(name)).lacksQuorum())
                .containsExactly("node1");
    }

    @Test
    void aClockIsAnOutageOnlyIfItInvalidatesCertificates() {
        cluster.node(2).clockAhead = Duration.ofSeconds(3);
        assertThat(causes()).isEmpty();

        cluster.node(2).clockAhead = Duration.ofMinutes(3);
        assertThat(causes()).containsExactly("wrong-clock[node2] manual");
        assertThat(diagnose(cluster).causes()).noneMatch(Cause::isOutage);

        cluster.nodes.forEach(node -> node.clockAhead = Duration.ofMinutes(3));
        assertThat(causes()).as("this machine is the odd one").isEmpty();

        cluster.nodes.forEach(node -> node.stop("kube-apiserver").clockAhead = Duration.ofDays(-400));
        assertThat(causes()).containsExactly("wrong-clock[node1, node2, node3] manual");
    }

    @Test
    void anUnknownCauseHasTheLogLinesAndHidesItsEffects() {
        cluster.node(1).exits("kube-apiserver", "out of ideas").exits("kube-scheduler", "no API server");
        cluster.node(2).exits("etcd", "out of luck").exits("kube-apiserver", "no etcd");
        cluster.node(3).exits("kubelet", "running with swap on is not supported");

        List<Cause> causes = diagnose(cluster).causes();

        assertThat(causes())
                .containsExactly("unknown[node3] manual", "unknown[node2] recovery", "unknown[node1] manual");
        assertThat(causes.stream().flatMap(cause -> cause.evidence().stream()).map(LocalizedMessage::arguments))
                .containsExactly(
                        List.of("node3", "kubelet", "running with swap on is not supported"),
                        List.of("node2", "etcd", "out of luck"),
                        List.of("node1", "kube-apiserver", "out of ideas"));
    }

    @Test
    void aControllerThatLostAnElectionOrAnEtcdThatWasNotQueriedIsNoCause() {
        cluster.node(1).stop("kube-controller-manager");
        cluster.isEtcdQueried = false;

        assertThat(causes()).isEmpty();
    }

    @Test
    void aCrashLoopHasItsLogLineWhileTheMemberRestarts() {
        cluster.node(2).exits("etcd", "out of luck").isEtcdRestarting = true;
        assertThat(diagnose(cluster).causes().getFirst().evidence())
                .extracting(LocalizedMessage::arguments)
                .containsExactly(List.of("node2", "etcd", "out of luck"));
    }
}
