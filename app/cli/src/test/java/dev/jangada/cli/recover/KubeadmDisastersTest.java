package dev.jangada.cli.recover;

import static dev.jangada.cli.recover.EtcdFaults.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.HostPage;
import dev.jangada.cli.OlderSnapshotScenario;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.drill.HostDrills;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Disasters in which the obvious plan is harmful, on hosts that the real kubeadm installed. Each test leaves the cluster working. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
// The longest class, which would otherwise run alone at the end.
@Order(2)
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KubeadmDisastersTest {

    private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";

    /** kubelet is stopped first, or it would start etcd again. */
    private static final String STOP =
            "systemctl stop kubelet; pkill -KILL -x 'etcd|kube-apiserver'; flock /var/lib/etcd/member/snap/db true";

    /** The API server keeps running. */
    private static final String LOSE_MEMBER =
            "systemctl stop kubelet; pkill -KILL -x etcd; flock /var/lib/etcd/member/snap/db true; rm -r /var/lib/etcd/member";

    @SuppressWarnings("NullAway.Init") // JUnit calls start first
    private HostCluster cluster;

    @BeforeAll
    @Timeout(900)
    void start() {
        cluster = HostCluster.start(
                options -> options.masters(3).layout(Layout.KUBEADM).encryptedSecrets());
        cluster.api().post(CONFIG_MAPS, TestObjects.object("ConfigMap", "kept"));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Here because it needs the same hosts, before the first disaster. */
    @Test
    @Order(0)
    void aDrillRunsNextToAFollowerAndChangesNothing(@TempDir Path folder) throws IOException {
        assertThat(new HostDrills(cluster, folder).assertPasses())
                .startsWith("node")
                .isNotEqualTo(cluster.leader().name());
    }

    /** The first disaster, because it checks that a refused recovery leaves no files on the hosts. */
    @Test
    @Order(1)
    void anOlderSnapshotReplacesALostEtcdAndALostMemberJoinsAgain(@TempDir Path folder) throws IOException {
        OlderSnapshotScenario.run(cluster, LOSE_MEMBER, folder);

        var _ = cluster.host("node3").shell(LOSE_MEMBER);
        HostPage.LOST_HOST.verify(folder, cluster.inventory());
        CliResult joined = recover("run", "--yes");
        assertThat(joined.code()).as(joined.out() + joined.err()).isZero();
        assertThat(joined.out()).contains("node3: add to the running etcd as a learner");
        assertThat(cluster.etcd("node3").memberList().path("members")).hasSize(3);
        assertThat(recover("run", "--yes").out().lines())
                .as("now there is nothing to do")
                .containsExactly("All etcd members are healthy. There is nothing to recover.");
    }

    @Test
    @Order(2)
    void twoCausesAreRepairedByOneCommand(@TempDir Path folder) throws IOException {
        new RepairSample(new RepairLab(cluster, folder)).expiredCertificatesHideAnAlarm();
    }

    @Test
    @Order(3)
    void aKilledRepairIsAbortedAndRunAgain(@TempDir Path folder) throws IOException {
        new RepairSample(new RepairLab(cluster, folder)).aManifestHasATypo();
    }

    /** kubeadm gives the first node an --initial-cluster with itself alone, so without data it starts a new, healthy cluster. A later test changes that. */
    @Test
    @Order(4)
    void anEmptyClusterDoesNotReplaceTheOnlyRealData(@TempDir Path folder) throws IOException {
        String inventory = cluster.inventory().toString();
        BackupFixture backups = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        backups.init();
        backups.must("backup", "create", "--inventory", inventory);
        cluster.all(host -> host.shell(STOP));
        var _ = cluster.host("node2").shell("rm -r /var/lib/etcd/member");
        var _ = cluster.host("node1").shell("rm -r /var/lib/etcd/member; systemctl start kubelet");
        await(() ->
                cluster.etcd("node1").get("/registry/namespaces/kube-system").isPresent());
        String before = checksum("node3");

        CliResult refused = recover("run", "--yes");
        assertThat(refused.code()).as(refused.out()).isEqualTo(5);
        assertThat(refused.out())
                .contains("! node1 has a new, empty cluster", "jangada recover run --from host:node3")
                .doesNotContain("--from host:node1");
        assertThat(recover("rejoin", "node3", "--yes").code()).isEqualTo(5);
        assertThat(checksum("node3")).isEqualTo(before);

        // The nightly backup has meanwhile stored the empty cluster.
        CliResult nightly = backups.run("backup", "create", "--inventory", inventory);
        CliResult latest = backups.run("recover", "plan", "--from", "backup:latest", "--inventory", inventory);
        assertThat(nightly.err()).contains("The last backup from before the change");
        assertThat(nightly.code()).as(nightly.err()).isEqualTo(3);
        assertThat(latest.err()).contains("are not used as \"latest\"");
        assertThat(latest.code()).as(latest.out()).isZero();
        assertThat(latest.out())
                .contains(nightly.err().replaceFirst("(?s).*before the change: (backup:\\p{XDigit}{8}).*", "$1"))
                .doesNotContain("is from an empty or another cluster");

        assertRecovers("--from", "host:node3");
    }

    @Test
    void aChattyLoginScriptDoesNotMakeAMemberLookDead() {
        SystemdHost host = cluster.host("node2");
        var _ = host.shell("cp -p /root/.bashrc /root/bashrc; sed -i '1i echo Welcome' /root/.bashrc");
        try {
            CliResult plan = recover("plan");
            assertThat(plan.code()).as(plan.out()).isZero();
            assertThat(plan.out()).startsWith("All etcd members are healthy").doesNotContain("node2");
        } finally {
            var _ = host.shell("mv /root/bashrc /root/.bashrc");
        }
    }

    @Test
    void aMemberThatCannotBeAskedIsNotReplaced() {
        SystemdHost host = cluster.host("node2");
        var _ = host.shell("mv /etc/kubernetes/pki/etcd/server.key /root; echo x >/etc/kubernetes/pki/etcd/server.key");
        try {
            CliResult plan = recover("plan");
            assertThat(plan.code()).as(plan.out()).isEqualTo(5);
            assertThat(plan.out())
                    .contains("! etcd is running on node2 but could not be queried", "server.key")
                    .doesNotContain("stop etcd");
        } finally {
            var _ = host.shell("mv /root/server.key /etc/kubernetes/pki/etcd");
        }
    }

    /** After a power cut, the members with the longest logs have pages of zeros in their databases. */
    @Test
    void damagedDatabasesAreNotChosen() {
        var _ = cluster.host("node1").shell(STOP);
        await(() -> cluster.etcdctl("node2", "put", "/after-node1-stopped", "x").exit() == 0);
        for (String name : List.of("node2", "node3")) {
            var _ = cluster.host(name)
                    .shell(
                            STOP + "; db=/var/lib/etcd/member/snap/db"
                                    + "; dd if=/dev/zero of=$db bs=4096 seek=2 count=$(($(stat -c %s $db) / 8192)) conv=notrunc");
        }

        cluster.all(host -> host.shell("systemctl start kubelet"));
        await(() -> BackupFixture.json(recover("plan", "--output", "json").out())
                .at("/causes/0/hosts")
                .toString()
                .equals("[\"node2\",\"node3\"]"));

        CliResult plan = recover("plan");
        assertThat(plan.code()).as(plan.out()).isEqualTo(5);
        assertThat(plan.out())
                .contains(
                        "The data on node2 is damaged", "The data on node3 is damaged", "has newer changes than node1")
                .contains("--from host:node1")
                .doesNotContain("--from host:node2", "--from host:node3", "systemctl start");
        assertThat(recover("run", "--yes", "--from", "host:node2").code()).isEqualTo(5);

        assertRecovers("--from", "host:node1");
    }

    @Test
    void aRepairDoesNotGoOnToRecoverALostQuorum(@TempDir Path folder) throws IOException {
        for (String name : List.of("node1", "node3")) {
            var _ = cluster.host(name).shell(STOP + "; rm -r /var/lib/etcd/member");
        }
        SystemdHost first = cluster.host("node1");
        var _ = first.shell("cd /etc/kubernetes/manifests; cp etcd.yaml etcd.yaml.bak");

        CliResult repaired = recover("run", "--yes");

        assertThat(repaired.code()).as(repaired.out() + repaired.err()).isEqualTo(3);
        assertThat(first.has("/etc/kubernetes/manifests/etcd.yaml.bak")).isFalse();
        assertThat(repaired.out()).contains("This plan replaces the etcd data, so it was not started");
        assertThat(cluster.host("node3").has("/var/lib/etcd/member")).isFalse();

        HostPage.QUORUM.verify(folder, cluster.inventory());
        HostPage.RECOVER.verify(folder, cluster.inventory());
        assertRecovers();
    }

    private void assertRecovers(String... choice) {
        CliResult recovered = recover(
                Stream.concat(Stream.of("run", "--yes"), Stream.of(choice)).toArray(String[]::new));
        assertThat(recovered.code()).as(recovered.out() + recovered.err()).isZero();
        await(() -> cluster.api().answers(CONFIG_MAPS + "/kept"));
        assertThat(cluster.etcd("node1").memberList().path("members")).hasSize(3);
    }

    private String checksum(String host) {
        return cluster.host(host).shell("cd /var/lib/etcd && find . -type f | sort | xargs sha256sum");
    }

    private CliResult recover(String... arguments) {
        return CliResult.jangada(Stream.of(
                        List.of("recover"),
                        List.of(arguments),
                        List.of("--inventory", cluster.inventory().toString()))
                .flatMap(List::stream)
                .toArray(String[]::new));
    }
}
