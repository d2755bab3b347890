package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The repairs of etcd on Kubespray's layout, and on a single node. */
@Tag("nightly")
@Tag("repair")
@Standalone
@Tag("root")
@Timeout(1200)
class EtcdRepairsOnOtherLayoutsTest {

    @Test
    void bothEtcdClustersOfKubesprayGetSpaceAgain(@TempDir Path folder) throws IOException {
        try (var lab = RepairLab.start(
                folder, options -> options.masters(3).kubernetes().eventsEtcd())) {
            var faults = new EtcdFaults(lab);
            faults.lowerQuota(24);
            faults.fillWithHistory();
            var authority = lab.cluster().etcdAuthority();
            try (var events = new EtcdGateway(
                    "https://" + lab.cluster().host("node1").address() + ":2383",
                    Optional.of(authority.context(authority.client("test"))))) {
                events.raise("NOSPACE");
                assertThat(lab.causes()).containsExactly("etcd-nospace", "etcd-nospace");

                var _ = lab.assertRepairs("etcd-nospace");

                assertThat(faults.hasAlarm()).isFalse();
                assertThat(events.alarms().path("alarms")).isEmpty();
            }
        }
    }

    @Test
    void aSingleNodeRegainsTheQuorumThatAFailedJoinHasCostIt(@TempDir Path folder) throws IOException {
        try (var lab = RepairLab.start(folder, options -> options.masters(1).layout(Layout.KUBEADM))) {
            var faults = new EtcdFaults(lab);
            faults.addMember(/* isLearner= */ false);
            lab.awaitCause("etcd-leftover-member");
            // From now on, etcd responds to no client.
            faults.whileStopped("node1", "true");

            var _ = lab.assertRepairs("etcd-leftover-member");

            assertThat(faults.members()).isEqualTo(1);
        }
    }

    /** The repair alone would start the API server on an empty etcd. */
    @Test
    void lostDataIsRecoveredBeforeTheApiServerIsRepaired(@TempDir Path folder) throws IOException {
        try (var lab = RepairLab.start(folder, options -> options.masters(1).layout(Layout.KUBEADM))) {
            lab.backup();
            new EtcdFaults(lab)
                    .whileStopped(
                            "node1",
                            "pkill -KILL -x kube-apiserver; rm -r /var/lib/etcd/member"
                                    + "; sed -i s/--allow-privileged/--typo/ /etc/kubernetes/manifests/kube-apiserver.yaml");
            lab.awaitCauses("host-files-broken", "empty-cluster");

            assertThat(lab.jangada("recover", "run", "--yes").code()).isEqualTo(5);
            assertThat(lab.jangada("recover", "run", "--from", "backup:latest", "--yes")
                            .code())
                    .isEqualTo(3);

            var _ = lab.assertRepairs("host-files-broken");
        }
    }

    @Test
    void aLostEtcdForEventsIsStartedEmpty(@TempDir Path folder) throws IOException {
        try (var lab = RepairLab.start(
                folder, options -> options.masters(1).kubernetes().eventsEtcd())) {
            var _ = lab.cluster()
                    .host("node1")
                    .shell("systemctl stop etcd-events; echo damaged >/var/lib/etcd-events/member/snap/db"
                            + "; systemctl start --no-block etcd-events");

            var _ = lab.assertRepairs("events-etcd-lost");
        }
    }
}
