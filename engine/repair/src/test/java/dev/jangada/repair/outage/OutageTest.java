package dev.jangada.repair.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.HostService;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.recovery.survey.MemberReport;
import dev.jangada.repair.Detectors;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.procedure.FakeAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which cause all detectors together name for the failures that have no repair package of their own. */
class OutageTest {
    private final FakeCluster cluster = FakeCluster.kubeadm(3);
    private final Map<String, MemberReport> directories = new HashMap<>();

    OutageTest() {
        Stream.of("node1", "node2", "node3")
                .forEach(host -> directory(host, "database 2000000", "log 0000000000000000-0000000000000000.wal"));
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
        Diagnosis diagnosis = diagnose(cluster);
        var draft = new RepairDraft(new FakeAccess(HostConnections.connect(List.of(), List.of(), _ -> {
            throw new IllegalStateException("there are no hosts");
        })));

        new StartServices().plan(diagnosis.causes(), diagnosis.observation(), draft);

        assertThat(draft.steps())
                .extracting(step -> step.hosts() + " " + ((RepairStep) step.type()).arguments())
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
                        name, pod.manifests(), Map.of(), StaticPod.State.NOT_STARTED, 0, Optional.empty()));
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
                                Optional.empty()));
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
