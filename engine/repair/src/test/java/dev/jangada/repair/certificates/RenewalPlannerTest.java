package dev.jangada.repair.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.facts.StaticPod.Mount;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.pki.Authorities;
import dev.jangada.hosts.pki.PkiFile;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.restore.SavedFiles;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repair.diagnosis.ObservedHost;
import dev.jangada.repair.procedure.RepairAccess;
import dev.jangada.repair.procedure.RepairDraft;
import dev.jangada.repair.procedure.RepairStep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("certificates")
class RenewalPlannerTest {

    private static final String CA = "/etc/kubernetes/pki/ca.crt";
    private static final String API_SERVER = "/etc/kubernetes/pki/apiserver.crt";
    private static final String ETCD = "/etc/kubernetes/pki/etcd/peer.crt";
    private static final String ADMIN = "/etc/kubernetes/admin.conf";
    private static final String KUBELET = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    private static final RenewalRequest DUE = new RenewalRequest(true, false, List.of());
    private static final RenewalRequest ALL = new RenewalRequest(false, false, List.of());
    private static final RenewalRequest WITH_CA = new RenewalRequest(false, true, List.of());

    private final FakeCluster cluster = FakeCluster.kubeadm(3);
    private final Map<String, Map<String, String>> files = new LinkedHashMap<>();
    private Authority authority = authority(3000);
    private boolean hasKey = true;

    private static Instant inDays(int days) {
        return FakeCluster.NOW.plus(Duration.ofDays(days));
    }

    private static Authority authority(int days) {
        return Authority.create("kubernetes", inDays(-3650), inDays(days));
    }

    /** Gives hosts certificates that expire in some days. */
    private void certificates(String hosts, int days, String... paths) {
        for (String host : hosts.split(" ", -1)) {
            for (String path : paths) {
                String user = path.equals(KUBELET) ? "system:node:" + host : "someone";
                files.computeIfAbsent(host, _ -> new LinkedHashMap<>())
                        .put(
                                path,
                                authority
                                        .client(user, inDays(days - 365), inDays(days))
                                        .certificatePem());
            }
        }
    }

    private RepairDraft plan(RenewalRequest request) {
        Observation observation = cluster.observe();
        var nodes = new ArrayList<NodeCertificates>();
        files.forEach((name, own) -> {
            ObservedHost like =
                    observation.host(name).orElse(observation.hosts().getFirst());
            Map<String, CertificateUse> uses = CertificateUse.filesOf(name, like.facts());
            var read = new LinkedHashMap<PkiFile, CertificateUse>();
            read.put(file(CA, authority.self().certificatePem()), CertificateUse.CA);
            own.forEach((path, text) -> read.put(file(path, text), uses.getOrDefault(path, CertificateUse.COPY)));
            Host host = like.name().equals(name) ? like.host() : worker(name, like.host());
            nodes.add(new NodeCertificates(host, like.facts(), read));
        });
        var found = new HashMap<>(Map.of(CA, authority.self().certificatePem().getBytes(UTF_8)));
        if (hasKey) {
            found.put("/ca.key", authority.self().traditionalKeyPem().getBytes(UTF_8));
        }
        var draft = new RepairDraft(new FakeAccess());
        RenewalPlanner.plan(
                new ClusterCertificates(nodes, Map.of(), Authorities.of(found)),
                Validity.of("", "720h"),
                request,
                observation,
                draft);
        return draft;
    }

    private static Host worker(String name, Host like) {
        return new Host(
                name,
                like.address(),
                like.port(),
                like.user(),
                like.keyFile(),
                like.password(),
                like.become(),
                List.of(),
                Set.of(HostRole.WORKER),
                like.ip(),
                like.accessIp(),
                like.etcdMemberName());
    }

    private static PkiFile file(String path, String text) {
        var root = new HostFile.Account("root", 0);
        return new PkiFile(path, new HostFile(path, FileType.FILE, 0600, root, root, Instant.EPOCH, 1, ""), text);
    }

    private static List<String> steps(RepairDraft draft) {
        return draft.steps().stream()
                .map(planned -> {
                    var step = (RepairStep) planned.type();
                    return step.type().code() + " " + planned.hosts() + " " + step.arguments();
                })
                .toList();
    }

    private static List<String> ends(PlannedStep step) {
        return ((RepairStep) step.type()).parameters().findValuesAsText("until");
    }

    @Test
    void aWorkingClusterIsRenewedOneNodeAtATimeAndKubeletsRotateTheirOwn() {
        certificates("node1 node2", 100, API_SERVER, ETCD, ADMIN, KUBELET);

        RepairDraft draft = plan(ALL);

        assertThat(steps(draft))
                .containsExactly(
                        "renew-certificates [node1] [apiserver.crt, etcd/peer.crt, admin.conf]",
                        "restart [node1] [etcd, kube-apiserver]",
                        "renew-certificates [node2] [apiserver.crt, etcd/peer.crt, admin.conf]",
                        "restart [node2] [etcd, kube-apiserver]",
                        "write-kubeconfig [node1] []");
        assertThat(ends(draft.steps().getFirst())).containsOnly(inDays(365).toString());
        assertThat(draft.warnings()).containsExactly(LocalizedMessage.of(CertificateWarning.VALID_UNTIL, inDays(365)));
        assertThat(steps(plan(DUE))).isEmpty();
    }

    @Test
    void stoppedNodesComeFirstAndTogetherAndWorkersLast() {
        certificates("worker1 worker2", -1, KUBELET);
        certificates("node1", 5, API_SERVER, ETCD);
        certificates("node2 node3", -1, API_SERVER, ETCD);

        RepairDraft draft = plan(DUE);

        assertThat(steps(draft))
                .containsExactly(
                        "renew-certificates [node2, node3] [apiserver.crt, etcd/peer.crt]",
                        "restart [node2, node3] [etcd, kube-apiserver]",
                        "renew-certificates [node1] [apiserver.crt, etcd/peer.crt]",
                        "restart [node1] [etcd, kube-apiserver]",
                        "renew-certificates [worker1, worker2] [kubelet-client-current.pem]",
                        "restart [worker1, worker2] [kubelet]");
        assertThat(ends(draft.steps().get(4))).containsExactly(inDays(30).toString());
    }

    @Test
    void aStaticPodThatMountsARenewedFileIsRestartedAfterTheApiServerOfItsNode() {
        certificates("node1 node2", -1, API_SERVER, ADMIN);
        certificates("node3", 5, ADMIN);
        cluster.nodes.forEach(node -> node.mount("kube-vip", new Mount(ADMIN, true))
                .mount("haproxy", new Mount("/etc/haproxy", true), new Mount(CA, true)));
        cluster.node(3).mount("kube-scheduler", new Mount(ADMIN, true));
        cluster.node(1).mount("kube-apiserver", new Mount(API_SERVER, true));

        RepairDraft draft = plan(DUE);

        assertThat(steps(draft))
                .containsExactly(
                        "renew-certificates [node1, node2] [apiserver.crt, admin.conf]",
                        "restart [node1, node2] [kube-apiserver]",
                        "restart-static-pods [node1, node2] [kube-vip, admin.conf]",
                        "renew-certificates [node3] [admin.conf]",
                        "restart-static-pods [node3] [kube-scheduler, kube-vip, admin.conf]");
        assertThat(draft.warnings())
                .map(LocalizedMessage::message)
                .doesNotContain(CertificateWarning.POD_NOT_RESTARTED);
    }

    @Test
    void aStaticPodIsNamedIfItMountsADirectoryOrWouldNotComeBack() {
        certificates("node1 node2", 5, API_SERVER, ADMIN);
        cluster.nodes.forEach(node -> node.mount("exporter", new Mount("/etc/kubernetes/ssl", true))
                .mount("kube-controller-manager", new Mount("/etc/kubernetes/pki", true)));
        cluster.node(2).mount("once", new Mount(ADMIN, false)).mount("kube-vip", new Mount(ADMIN, true));

        RepairDraft draft = plan(DUE);

        assertThat(steps(draft)).noneMatch(step -> step.startsWith("restart-static-pods"));
        assertThat(draft.warnings())
                .filteredOn(warning -> warning.message() == CertificateWarning.POD_NOT_RESTARTED)
                .map(LocalizedMessage::arguments)
                .containsExactly(
                        List.of("exporter", "node1, node2", "apiserver.crt"),
                        List.of("once", "node2", "admin.conf"),
                        List.of("kube-vip", "node2", "admin.conf"));
    }

    @Test
    void aHealthyEtcdMemberIsNotRestartedWithABrokenOne() {
        certificates("node1", -1, API_SERVER);
        certificates("node2", -1, ETCD);

        assertThat(steps(plan(DUE))).endsWith("restart [node2] [etcd]", "restart [node1] [kube-apiserver]");
    }

    @Test
    void aCertificateIsNeitherShortenedNorValidBeyondItsCa() {
        authority = authority(200);
        certificates("node1", 100, API_SERVER);
        certificates("node2", 300, API_SERVER);

        RepairDraft draft = plan(ALL);

        assertThat(draft.steps()).flatMap(PlannedStep::hosts).containsOnly("node1");
        assertThat(ends(draft.steps().getFirst())).containsExactly(inDays(200).toString());
        assertThat(draft.warnings()).map(LocalizedMessage::message).contains(CertificateWarning.LIMITED_BY_CA);
    }

    @Test
    void anExpiredCaIsAnObstacleUnlessItIsExtended() {
        authority = authority(-1);
        certificates("node1", -1, API_SERVER, ADMIN);
        certificates("worker1", 100, KUBELET);

        RepairDraft extended = plan(WITH_CA);

        assertThat(plan(ALL).obstacles())
                .map(LocalizedMessage::message)
                .containsExactly(CertificateWarning.LIMITED_BY_CA);
        assertThat(extended.obstacles()).isEmpty();
        assertThat(steps(extended))
                .contains(
                        "renew-certificates [node1] [ca.crt, apiserver.crt, admin.conf]",
                        "renew-certificates [worker1] [ca.crt]",
                        "update-cluster-info [node1] []");
    }

    @Test
    void anExternalCaIsNamedAfterTheBackupWasSearched() {
        hasKey = false;
        certificates("node1", -1, API_SERVER);

        assertThat(plan(DUE).obstacles())
                .containsExactly(
                        LocalizedMessage.of(CertificateWarning.NO_KEY, "apiserver.crt", "node1", CA, inDays(3000)));
        assertThat(cluster.asked).containsExactly("node1");
    }

    @Test
    void aWorkerCannotHaveAnAdministratorsCertificateRenewed() {
        certificates("worker1", -1, KUBELET, ADMIN);

        RepairDraft draft = plan(ALL);

        assertThat(steps(draft)).startsWith("renew-certificates [worker1] [kubelet-client-current.pem]");
        assertThat(draft.warnings()).map(LocalizedMessage::message).contains(CertificateWarning.NOT_ON_WORKER);
    }

    @Test
    void aRestartThatCostsTheQuorumIsAnnounced() {
        certificates("node1", 5, ETCD);
        cluster.node(3).isReachable = false;

        assertThat(plan(DUE).warnings()).map(LocalizedMessage::message).contains(CertificateWarning.NO_REDUNDANCY);
    }

    @Test
    void aWrongClockIsAnObstacle() {
        certificates("node1", 100, API_SERVER);
        cluster.node(1).clockAhead = Duration.ofDays(-2);

        assertThat(plan(ALL).obstacles())
                .containsExactly(LocalizedMessage.of(CertificateWarning.CLOCK_DIFFERS, "node1", Duration.ofDays(2)));
    }

    @ParameterizedTest
    @CsvSource({
        "'certificateValidityPeriod: 17520h0m0s', PT17520H",
        "'certificateValidityPeriod: \"90m', PT90M",
        "'certificateValidityPeriod: 0s', PT8760H",
        "'', PT8760H"
    })
    void theValidityIsThatOfKubeadmsConfiguration(String line, Duration expected) {
        assertThat(Validity.of(line, "").kubeadm()).isEqualTo(expected);
    }

    /** Planning from certificates that were read needs no host. */
    private static final class FakeAccess implements RepairAccess {
        @Override
        public HostConnections hosts() {
            throw new UnsupportedOperationException();
        }

        @Override
        public SavedFiles savedFiles(String backup, String host) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<KubeconfigContext> kubeconfigs() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Diagnosis diagnose() {
            throw new UnsupportedOperationException();
        }
    }
}
