package dev.jangada.repair.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.HostCertificate.Purpose;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.Component;
import dev.jangada.repair.diagnosis.FakeCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("certificates")
class ExpiredCertificatesTest {

    private static final Instant YESTERDAY = FakeCluster.NOW.minus(Duration.ofDays(1));

    private static List<Cause> causes(FakeCluster cluster) {
        return cluster.detect(new ExpiredCertificates());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void expiredCertificatesAreTheOnlyCauseOfTheOutageThatTheyExplain(boolean isKubeadm) {
        FakeCluster cluster = isKubeadm ? FakeCluster.kubeadm(3) : FakeCluster.kubespray(3);
        assertThat(causes(cluster)).isEmpty();
        cluster.isEtcdQueried = false;
        cluster.nodes.forEach(node -> node.expire("(?!.*ca\\.(crt|pem)).*").exits("kube-apiserver", "x509"));

        assertThat(cluster.diagnose().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.code()).isEqualTo("certificates-expired");
            assertThat(cause.hosts()).containsExactly("node1", "node2", "node3");
            assertThat(cause.repair()).contains(CertificateRepair.CODE);
        });
    }

    @Test
    void aCertificateExplainsOnlyTheComponentThatUsesIt() {
        FakeCluster cluster = FakeCluster.kubeadm(3);
        cluster.node(2).expire(".*/(scheduler.conf|front-proxy-client.crt)");

        Cause cause = causes(cluster).getFirst();

        assertThat(cause.headline()).isEqualTo(LocalizedMessage.of(CertificateMessage.EXPIRED, 2, "node2"));
        assertThat(cause.stopped()).containsExactly(new Cause.Stopped("node2", Component.SCHEDULER));
    }

    @Test
    void anExpiredCaIsNamedInsteadAndLeftToTheAdministrator() {
        FakeCluster cluster = FakeCluster.kubeadm(3);
        cluster.nodes.forEach(node -> node.expire(".*/pki/(ca|apiserver).crt"));

        assertThat(causes(cluster)).singleElement().satisfies(cause -> {
            assertThat(cause.headline())
                    .isEqualTo(LocalizedMessage.of(CertificateMessage.CA_EXPIRED, 1, "/etc/kubernetes/pki/ca.crt"));
            assertThat(cause.repair()).isEmpty();
        });
    }

    @Test
    void aRejectedSchedulerNeedsOnlyARestartOnceItsKubeconfigIsValid() {
        FakeCluster cluster = FakeCluster.kubeadm(3);
        cluster.node(2).rejections.put("kube-scheduler", "failed to list *v1.Pod: Unauthorized");

        assertThat(cluster.diagnose().causes()).map(Cause::code).containsExactly("certificates-not-loaded");
        cluster.node(2).expire(".*/scheduler.conf");
        assertThat(cluster.diagnose().causes()).map(Cause::code).containsExactly("certificates-expired");
    }

    @Test
    void oneWrongClockExpiresNothing() {
        FakeCluster hostIsAhead = FakeCluster.kubeadm(3);
        hostIsAhead.node(1).clockAhead = Duration.ofDays(400);
        FakeCluster workstationIsAhead = FakeCluster.kubeadm(3);
        workstationIsAhead.nodes.forEach(node -> node.expire(".*").clockAhead = Duration.ofDays(-30));

        assertThat(causes(hostIsAhead)).isEmpty();
        assertThat(causes(workstationIsAhead)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/var/lib/kubelet/pki/kubelet.crt",
                "/etc/kubernetes/alice.conf",
                "/etc/kubernetes/pki.old/apiserver.crt",
                "/etc/ssl/etcd/ssl/member-node9.pem"
            })
    void aCertificateThatNothingNeedsIsNoCause(String file) {
        FakeCluster cluster = FakeCluster.kubespray(3);
        cluster.node(1).certificate(file, Purpose.CLIENT, YESTERDAY);

        assertThat(causes(cluster)).isEmpty();
    }
}
