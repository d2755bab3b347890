package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recoveries that the release f912006 began, and was killed in, are resumed and aborted. The hosts get the files that it had left on its own
 * hosts: lock, plan, journal, and the drop-ins that keep services stopped. Only the addresses and etcd's data are those of this lab.
 */
@Tag("gate")
@Tag("upgrade")
@Tag("lab")
@Tag("root")
@Timeout(900)
class ReleasedRecoveryTest {

    private static final String KEY = "/no-object-of-kubernetes/written-before-the-upgrade";

    @TempDir
    Path target;

    @Test
    void aLostQuorumIsResumed(@SharedHosts(masters = 3) HostCluster cluster) throws IOException {
        cluster.awaitEtcd();
        long before = cluster.etcd("node1").revision();
        ReleasedFolder folder = interrupted(cluster, "quorum-lost", List.of("node2", "node3"));
        recover(folder, cluster, "quorum-lost", "resume");
        expectRecovered(cluster);
        assertThat(cluster.etcd("node1").revision())
                .as("clients that have seen newer revisions must list again")
                .isGreaterThan(before + 1_000_000_000);
    }

    @Test
    void aLostMemberIsResumed(@SharedHosts(masters = 3) HostCluster cluster) throws IOException {
        ReleasedFolder folder = interrupted(cluster, "member-lost", List.of("node3"));
        recover(folder, cluster, "member-lost", "resume");
        expectRecovered(cluster);
    }

    /** No data is deleted first, so the cluster works again as soon as the hosts are put back. */
    @Test
    void aRecoveryIsAborted(@SharedHosts(masters = 3) HostCluster cluster) throws IOException {
        ReleasedFolder folder = interrupted(cluster, "quorum-lost", List.of());
        recover(folder, cluster, "quorum-lost", "abort");
        // On the released hosts, etcd was not running there before the recovery.
        List.of("node2", "node3").forEach(name -> cluster.host(name).shell("systemctl start --no-block etcd"));
        expectRecovered(cluster);
    }

    /** Brings workstation and hosts into the state in which the release was killed. */
    private ReleasedFolder interrupted(HostCluster cluster, String recovery, List<String> lost) throws IOException {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, target.toString().getBytes(UTF_8));
        String released = network(new ReleasedFolder(ReleasedFolder.ORIGINAL)
                .json("answers/hosts-list.json")
                .at("/hosts/0/address")
                .asText());
        String current = network(cluster.host("node1").address());
        ReleasedFolder folder = ReleasedFolder.copy(target, text -> text.replace(released, current));
        for (String name : lost) {
            cluster.host(name)
                    .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member*");
        }
        for (SystemdHost host : cluster.hosts()) {
            Path left = target.resolve(recovery).resolve(host.name());
            if (Files.exists(left)) {
                for (Path file : ReleasedFolder.files(left)) {
                    host.write("/" + left.relativize(file), Files.readString(file));
                }
                host.shell("""
                    chmod -R go= /var/lib/jangada
                    systemctl daemon-reload
                    if ls /etc/systemd/system/etcd.service.d/*jangada*; then
                      systemctl kill --signal=KILL etcd || :
                      systemctl stop etcd
                    fi
                    """);
            }
        }
        return folder;
    }

    private static String network(String address) {
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    private static void recover(ReleasedFolder folder, HostCluster cluster, String recovery, String command) {
        folder.output(recovery + "/state", "recover " + command + " --yes --inventory " + cluster.inventory());
    }

    private void expectRecovered(HostCluster cluster) {
        cluster.awaitEtcd();
        for (SystemdHost host : cluster.hosts()) {
            assertThat(cluster.etcd(host.name()).get(KEY))
                    .as(host.name())
                    .hasValue(target.toString().getBytes(UTF_8));
            assertThat(host.has("/var/lib/jangada/recovery/active"))
                    .as("lock on " + host.name())
                    .isFalse();
            assertThat(host.shell("find /etc/systemd/system -name '*jangada*'")).isEmpty();
            // The next test reuses the ID of this recovery, and would take marked data for its own new data.
            host.shell("find /var/lib/etcd -name '.jangada-recovery-*' -delete");
            // Other tests use the hosts, too.
            var _ = host.shell("rm -rf /var/lib/etcd/member.* /var/lib/jangada");
        }
    }
}
