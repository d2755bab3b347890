package dev.jangada.repair.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.facts.DiskSpace;
import dev.jangada.problem.Message;
import dev.jangada.repair.diagnosis.Cause;
import dev.jangada.repair.diagnosis.FakeCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("repair")
class FullDiskRepairTest {

    private static final String NO_SPACE = "failed to create WAL: no space left on device";

    private final FakeCluster cluster = FakeCluster.kubeadm(3);

    private List<Cause> causes(long freeMebibytes, long freeInodes, long disposableMebibytes) {
        cluster.node(1).disk =
                new DiskSpace("/", List.of("/", "/var/lib/etcd"), 40L << 30, freeMebibytes << 20, 1000, freeInodes);
        String output = "/\n%d\n%d\n%d\n1048576 /var/my logs"
                .formatted(freeMebibytes << 20, freeInodes, disposableMebibytes << 20);
        return cluster.with(new DiskUsage.OfHost("node1"), DiskUsage.parse("node1", output))
                .detect(new FullDiskRepair());
    }

    private List<Message> remedies(long freeMebibytes, long freeInodes, long disposableMebibytes) {
        return causes(freeMebibytes, freeInodes, disposableMebibytes).stream()
                .map(cause -> cause.remedy().text().message())
                .toList();
    }

    @Test
    void theRepairIsAutomaticOnlyIfDisposableFilesMakeEnoughRoom() {
        cluster.node(1).exits("etcd", NO_SPACE);
        assertThat(remedies(0, 900, 500)).containsExactly(EtcdMessage.DISK_FULL_REMEDY);
        assertThat(remedies(0, 900, 100)).containsExactly(EtcdMessage.DISK_MANUAL_REMEDY);
        assertThat(remedies(5000, 0, 500)).containsExactly(EtcdMessage.DISK_MANUAL_REMEDY);
        assertThat(remedies(5000, 900, 0)).containsExactly(EtcdMessage.DISK_RESTART_REMEDY);
    }

    @Test
    void aFullDiskIsFoundWithoutALogLineAndItsLargestDirectoriesAreNamed() {
        cluster.node(1).stop("etcd");
        assertThat(causes(0, 900, 0).getFirst().evidence())
                .contains(EtcdMessage.LARGEST_DIRECTORIES.of(EtcdMessage.DIRECTORY.of("/var/my logs", 1L)));
        assertThat(cluster.diagnose().causes()).extracting(Cause::code).containsExactly(FullDiskRepair.CODE);
    }

    @Test
    void aMemberThatRunsButIsNotHealthyCounts() {
        cluster.node(2).stop("etcd");
        cluster.node(3).stop("etcd");
        assertThat(remedies(0, 900, 500)).containsExactly(EtcdMessage.DISK_FULL_REMEDY);
    }

    @Test
    void neitherAHealthyMemberNorAnotherFailureIsAFullDisk() {
        assertThat(causes(0, 900, 500)).isEmpty();
        cluster.node(1).exits("etcd", "flag provided but not defined: -x");
        assertThat(causes(100, 900, 500)).isEmpty();
        assertThat(cluster.asked).isEmpty();
    }

    @Test
    void aCrashLoopIsFoundWhileTheMemberRestarts() {
        cluster.node(1).exits("etcd", NO_SPACE).isEtcdRestarting = true;
        assertThat(remedies(5000, 900, 0)).containsExactly(EtcdMessage.DISK_RESTART_REMEDY);
    }
}
