package dev.jangada.repair.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Member;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("repair")
class QuotaRepairTest {

    private final FakeCluster cluster = FakeCluster.kubeadm(3);

    @Test
    void theAlarmExplainsTheComponentsThatCannotWrite() {
        cluster.alarms.add(new Alarm(2, Alarm.Kind.NOSPACE));
        cluster.node(1).exits("kube-apiserver", "etcdserver: mvcc: database space exceeded");

        assertThat(cluster.diagnose().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.headline().message()).isEqualTo(EtcdMessage.NOSPACE);
            assertThat(cause.repair()).hasValue(QuotaRepair.CODE);
            assertThat(cause.evidence().getFirst().arguments()).containsExactly("node1", 20L, 15L, 2048L);
        });
    }

    @Test
    void aDatabaseJustBelowTheQuotaIsStillACauseButNoOutage() {
        cluster.node(2).dbSize = 1800L << 20;
        assertThat(cluster.diagnose().causes()).isEmpty();

        cluster.node(2).dbSize = 2000L << 20;
        assertThat(cluster.diagnose().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.code()).isEqualTo(QuotaRepair.CODE);
            assertThat(cause.isOutage()).isFalse();
        });

        cluster.node(3).stop("etcd");
        assertThat(cluster.detect(new QuotaRepair())).isEmpty();
    }

    @Test
    void nothingIsCompactedWithoutAQuorumOrWhileMembersDiffer() {
        cluster.alarms.add(new Alarm(2, Alarm.Kind.NOSPACE));
        cluster.alarms.add(new Alarm(2, Alarm.Kind.CORRUPT));
        assertThat(cluster.diagnose().causes()).extracting(Cause::code).containsExactly(DamagedMembers.DIVERGED);

        cluster.node(2).stop("etcd");
        cluster.node(3).stop("etcd");
        assertThat(cluster.detect(new QuotaRepair())).isEmpty();
    }

    @Test
    void theLeaderIsLast() {
        assertThat(Database.hosts(Database.of(Store.MAIN, cluster.observe())))
                .containsExactly("node2", "node3", "node1");
    }

    @Test
    void defragmentationNeedsEveryMember() {
        assertThat(Defragmentation.obstacles(cluster.diagnose())).isEmpty();

        cluster.members.add(
                new Member(9, "unlisted", List.of("https://10.0.0.9:2380"), List.of("https://10.0.0.9:2379"), false));
        assertThat(Defragmentation.obstacles(cluster.diagnose()))
                .extracting(LocalizedMessage::message)
                .containsExactly(EtcdMessage.MEMBERS_MISSING);

        cluster.alarms.add(new Alarm(2, Alarm.Kind.NOSPACE));
        assertThat(Defragmentation.obstacles(cluster.diagnose()))
                .extracting(LocalizedMessage::message)
                .containsExactly(EtcdMessage.NOT_HEALTHY);
    }

    @Test
    void versionsWithTheDefragmentationBugAreKnown() {
        assertThat(Stream.of("3.4.37", "3.5.0", "3.5.5", "3.5.6", "3.5.15", "3.5.21", "3.6.1")
                        .filter(Defragmentation::isUnsafe))
                .containsExactly("3.5.0", "3.5.5");
    }

    @Test
    void keysAreGroupedByTheNamesThatKubectlAccepts() {
        assertThat(Stream.of(
                                "/registry/secrets/default/a.b",
                                "/registry/cert-manager.io/orders/default/a",
                                "/registry/minions/node1.example.org",
                                "compact_rev_key")
                        .map(KindSizes::directory)
                        .map(KindSizes::name))
                .containsExactly("secrets", "orders.cert-manager.io", "nodes", "compact_rev_key");
    }
}
