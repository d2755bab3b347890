package dev.jangada.repair.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.DataComparison;
import dev.jangada.etcd.client.Alarm;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import dev.jangada.repair.diagnosis.Remedy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("repair")
class DamagedMembersTest {

    private final FakeCluster cluster = FakeCluster.kubeadm(3);

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed to open database: invalid database",
                "panic: assertion failed: Page expected to be: 12, but self identifies as 0",
                "panic: freepages: failed to get all reachable pages (page 3: multiple references)",
                "fatal error: fault",
                "discovery failed: walpb: crc mismatch",
                "failed to recover v3 backend from snapshot: failed to find database snapshot file (snap: snapshot file doesn't exist)",
                "discovery failed: 8e9e05c52164694d found data inconsistency with peers"
            })
    void aMemberThatExitsWithDamagedFilesIsRebuilt(String line) {
        cluster.node(2).exits("etcd", line).exits("kube-apiserver", "context deadline exceeded");

        assertThat(cluster.diagnose().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.code()).isEqualTo(DamagedMembers.DAMAGED);
            assertThat(cause.hosts()).containsExactly("node2");
            assertThat(cause.remedy().text().message()).isEqualTo(EtcdMessage.REBUILD_REMEDY);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed to repair WAL: write /var/lib/etcd/member/wal/0.wal.broken: no space left on device",
                "failed to open database: open /var/lib/etcd/member/snap/db: permission denied",
                "discovery failed: listen tcp 10.0.0.2:2380: bind: cannot assign requested address",
                "flag provided but not defined: -data-dri"
            })
    void otherExitsAreNoDamage(String line) {
        cluster.node(2).exits("etcd", line);
        assertThat(cluster.detect(new DamagedMembers())).isEmpty();
    }

    @Test
    void theHashesDecideAndNotTheAlarm() {
        cluster.alarms.add(new Alarm(1, Alarm.Kind.CORRUPT));
        assertThat(only().headline().message()).isEqualTo(EtcdMessage.CORRUPT);
        assertThat(only().hosts()).isEmpty();

        differ(3);
        assertThat(only().headline().message()).isEqualTo(EtcdMessage.DIVERGED);
        assertThat(only().hosts()).containsExactly("node3");
    }

    @Test
    void withoutAMajorityOfEqualHashesNoMemberIsBlamed() {
        differ(2, 3);
        assertThat(only().remedy()).isInstanceOf(Remedy.Manual.class);
        assertThat(only().hosts()).isEmpty();

        cluster.node(3).stop("etcd");
        differ(2);
        assertThat(only().remedy()).isInstanceOf(Remedy.Manual.class);
    }

    @Test
    void anotherRevisionAtTheSameIndexCountsOnlyIfASecondLookConfirmsIt() {
        cluster.node(2).revision--;
        cluster.with(DamagedMembers.REVISIONS, Map.of("node1", 1000L, "node2", 1000L, "node3", 1000L));
        assertThat(cluster.detect(new DamagedMembers())).isEmpty();

        cluster.with(DamagedMembers.REVISIONS, Map.of("node1", 1000L, "node2", 999L, "node3", 1000L));
        assertThat(only().hosts()).containsExactly("node2");
    }

    private void differ(int... nodes) {
        cluster.comparison = Optional.of(new DataComparison(
                1000,
                IntStream.of(nodes)
                        .mapToObj(node -> Endpoint.of(cluster.node(node).clientUrl(), true))
                        .toList()));
    }

    private Cause only() {
        List<Cause> causes = cluster.detect(new DamagedMembers());
        assertThat(causes).hasSize(1);
        return causes.getFirst();
    }
}
