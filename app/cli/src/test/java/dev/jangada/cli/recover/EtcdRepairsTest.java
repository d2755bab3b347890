package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.ContinuousWriter;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The repairs of etcd on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("repair")
@Standalone
class EtcdRepairsTest extends OneClusterRepairs {

    @SuppressWarnings("NullAway.Init") // JUnit calls lowerQuota first
    private EtcdFaults faults;

    @BeforeAll
    @Timeout(900)
    void lowerQuota() {
        faults = new EtcdFaults(lab);
        faults.lowerQuota(24);
    }

    @Test
    @Order(1)
    void defragmentationLosesNoWriteAndCausesNoOutage() {
        faults.fragment();
        lab.cluster().awaitNodes();
        List<Long> before = databaseSizes();

        try (var writer = ContinuousWriter.start(lab.cluster())) {
            var _ = lab.succeeds("etcd", "defrag", "--yes");
            ContinuousWriter.Result result = writer.stop();

            assertThat(result.acknowledged()).isPositive();
            assertThat(result.lost()).isEmpty();
            assertThat(result.outages()).isEmpty();
        }
        assertThat(databaseSizes()).allMatch(size -> size < Collections.min(before) / 2);
        lab.assertHealthy();
    }

    private List<Long> databaseSizes() {
        return lab.cluster().hosts().stream()
                .map(host ->
                        lab.cluster().etcd(host.name()).status().path("dbSize").asLong())
                .toList();
    }

    @Test
    @Order(2)
    void theQuotaAndALeftoverLearnerAreRepairedAtOnce() {
        faults.addMember(/* isLearner= */ true);
        faults.fillWithHistory();
        assertThat(lab.causes()).containsExactly("etcd-leftover-member", "etcd-nospace");
        assertThat(lab.jangada("etcd", "defrag", "--yes").code()).isEqualTo(5);

        var _ = lab.assertRepairs("etcd-leftover-member");

        assertThat(faults.hasAlarm()).isFalse();
        assertThat(faults.members()).isEqualTo(3);
    }

    @Test
    @Order(3)
    void aMemberWithOtherDataIsRebuiltEvenIfTheAlarmNamesAnother() {
        faults.diverge("node2", "/diverging");
        lab.cluster().etcd("node1").raise("CORRUPT");

        var _ = lab.assertRepairs("etcd-diverged");

        assertThat(faults.value("node2", "/diverging")).startsWith("intact");
        assertThat(faults.hasAlarm()).isFalse();
        assertThat(lab.cluster().host("node2").shell("ls /var/lib/etcd")).contains("member.before-recovery-");
        assertThat(lab.cluster().host("node1").shell("ls /var/lib/etcd")).doesNotContain("member.before-recovery-");
    }

    @Test
    @Order(4)
    void aDamagedDatabaseIsRebuilt() {
        faults.whileStopped("node3", "dd if=/dev/zero of=" + EtcdFaults.DATABASE + " bs=4096 count=2 conv=notrunc");
        var _ = lab.assertRepairs("etcd-damaged");
    }

    @Test
    @Order(5)
    void aDamagedLogIsRebuilt() {
        faults.whileStopped(
                "node3",
                "printf damaged | dd of=$(ls /var/lib/etcd/member/wal/*.wal | tail -n 1) bs=1 seek=40 conv=notrunc");
        var _ = lab.assertRepairs("etcd-damaged");
    }

    @Test
    @Order(6)
    void aFullDiskIsFreedOnlyOfDisposableFiles() {
        SystemdHost host = lab.cluster().host("node1");
        var _ = host.shell(
                "mkdir -p /srv/mine /var/cache/apt/archives; fallocate -l 200M /srv/mine/a.deb; echo mine >/srv/mine/b.deb");
        try {
            host.fillDisk();
            // etcd runs on a full disk until its database must grow.
            faults.rewrite("node2");
            lab.awaitCause("disk-full");
            CliResult refused = lab.jangada("recover", "run", "--yes");
            assertThat(refused.code()).isEqualTo(5);
            assertThat(refused.out()).contains("/srv/mine");

            var _ = host.shell("mv /srv/mine/a.deb /var/cache/apt/archives");
            var _ = lab.assertRepairs("disk-full");

            assertThat(host.has("/var/cache/apt/archives/a.deb")).isFalse();
            assertThat(host.read("/srv/mine/b.deb")).contains("mine");
        } finally {
            host.freeDisk();
            faults.discardHistory("node2");
        }
    }

    @Test
    @Order(7)
    void aKilledRepairIsResumed() {
        faults.addMember(/* isLearner= */ false);
        faults.fillWithHistory();
        lab.assertResumesAfterEachStep("recover", "run");
        assertThat(faults.members()).isEqualTo(3);
    }

    @Test
    @Order(8)
    void aKilledRepairIsAborted() {
        lab.assertAbortsAfterEachStep(faults::fillWithHistory, "recover", "run");
    }

    @Test
    @Order(9)
    void aKilledDefragmentationIsResumedOrAborted() {
        lab.assertResumesAfterEachStep("etcd", "defrag");
        lab.assertAbortsAfterEachStep(() -> {}, "etcd", "defrag");
    }

    @Test
    @Order(10)
    void objectsThatFillTheQuotaAreNamedAndAreNoSuccess() {
        var _ = lab.succeeds("etcd", "defrag", "--yes");
        faults.fillWithObjects();
        faults.lowerQuota(12);

        CliResult first = lab.jangada("recover", "run", "--yes");

        assertThat(first.code()).isEqualTo(3);
        assertThat(first.out()).contains("configmaps (", "--quota-backend-bytes");
        assertThat(faults.hasAlarm()).isTrue();
        var _ = lab.kubectl("delete configmaps --selector=filler --wait=false");
        var _ = lab.assertRepairs("etcd-nospace");
    }

    @Test
    @Order(11)
    void kubeadmStillWorks() {
        lab.assertKubeadmWorks();
    }
}
