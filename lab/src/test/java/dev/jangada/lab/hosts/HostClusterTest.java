package dev.jangada.lab.hosts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Tag("release")
@Tag("tooling")
@Standalone
@Tag("root")
@Timeout(600)
class HostClusterTest {

    private static final String KEY = "/lab/key";

    @Test
    void peopleLogInWithTheirKeyAndKnowTheHosts(@SharedHosts(masters = 3) HostCluster cluster) {
        for (SystemdHost host : cluster.hosts()) {
            String configuration = cluster.sshConfiguration().toString();
            assertThat(SshServer.tool("ssh", "-F", configuration, host.name(), "hostname"))
                    .isEqualTo(host.name() + "\n");
        }
        assertThat(cluster.inventory())
                .content()
                .contains("ansible_host: " + cluster.host("node3").address());
    }

    /** Source: hosts that Kubespray 2.31.0 installed. */
    @Test
    void kubeconfigsAndBackupsAreAsKubesprayLeavesThem(@SharedHosts(masters = 3) HostCluster cluster) {
        SystemdHost second = cluster.host("node2");

        assertThat(second.read("/etc/kubernetes/admin.conf"))
                .contains("server: https://" + cluster.host("node1").address() + ":6443");
        assertThat(second.read("/etc/kubernetes/kubelet.conf"))
                .contains("server: https://" + second.address() + ":6443");
        assertThat(second.shell("etcdutl snapshot status /var/backups/etcd-*/snapshot.db"))
                .isNotBlank();
    }

    @Test
    void etcdGoesOnWithoutAHostAndTakesItBack(@SharedHosts(masters = 3) HostCluster cluster) {
        SystemdHost leader = cluster.leader();
        SystemdHost lost = cluster.hosts().stream()
                .filter(host -> !host.equals(leader))
                .findFirst()
                .orElseThrow();
        assertThat(cluster.etcd(lost.name()).memberList().path("members")).hasSize(3);

        lost.cutPower();
        long written = cluster.etcd(leader.name()).put(KEY, "while a host is off".getBytes(UTF_8));
        cluster.bootAll();

        assertThat(cluster.etcd(lost.name()).get(KEY))
                .hasValueSatisfying(value -> assertThat(value).asString(UTF_8).isEqualTo("while a host is off"));
        assertThat(cluster.etcd(lost.name()).revision()).isGreaterThanOrEqualTo(written);
        assertThat(lost.run("etcdctl.sh", "endpoint", "health", "--cluster").exit())
                .isZero();
    }

    @Test
    void aDiskIsFullAndAClockIsWrong(@SharedHosts(masters = 3) HostCluster cluster) {
        SystemdHost host = cluster.host("node2");

        host.fillDisk();
        assertThat(host.run("cp", "/etc/passwd", "/root/more").stderr()).contains("No space left on device");
        host.freeDisk();
        assertThat(host.run("cp", "/etc/passwd", "/root/more").exit()).isZero();

        host.showClock(Duration.ofHours(-2));
        long shown = Long.parseLong(host.run("date", "+%s").stdout().strip());
        assertThat(Instant.ofEpochSecond(shown)).isBefore(Instant.now().minus(Duration.ofMinutes(119)));
        assertThat(host.run("rm", "/usr/local/bin/date").exit()).isZero();
    }

    @Test
    void etcdRunsInWhatLooksLikeDocker() {
        try (HostCluster cluster = HostCluster.start(options -> options.layout(Layout.DOCKER))) {
            SystemdHost host = cluster.host("node1");
            EtcdGateway etcd = cluster.etcd("node1");
            long written = etcd.put(KEY, "in docker".getBytes(UTF_8));
            assertThat(host.read("/usr/local/bin/etcd"))
                    .startsWith("#!/bin/bash")
                    .contains("docker run");

            assertThat(host.run("systemctl", "restart", "etcd").exit()).isZero();
            cluster.awaitEtcd();

            assertThat(etcd.revision()).isEqualTo(written);
        }
    }

    @Test
    void eventsHaveAnEtcdOfTheirOwn() {
        try (HostCluster cluster = HostCluster.start(HostClusterOptions::eventsEtcd)) {
            SystemdHost host = cluster.host("node1");
            // Waits until it is up, if it is not.
            assertThat(host.run("systemctl", "start", "etcd-events").exit()).isZero();
            assertThat(host.run("etcdctl.sh", "--endpoints=https://127.0.0.1:2383", "member", "list")
                            .stdout())
                    .contains("etcd1-events");
            assertThat(host.run("etcdctl.sh", "member", "list").stdout()).doesNotContain("events");
        }
    }

    @Test
    void kubernetesRunsPodsAndComesBackWithItsHosts() {
        try (HostCluster cluster =
                HostCluster.start(options -> options.workers(1).kubernetes())) {
            SystemdHost master = cluster.host("node1");
            assertThat(master.run("crictl", "ps", "--name=kube-apiserver", "--quiet")
                            .stdout())
                    .isNotBlank();
            var _ = master.run("kubectl", "create", "deployment", "web", "--image=registry.k8s.io/pause:3.10.1")
                    .orFail();
            var _ = master.run("kubectl", "rollout", "status", "deployment", "web", "--timeout=1m")
                    .orFail();

            cluster.all(SystemdHost::cutPower);
            cluster.bootAll();
            cluster.awaitNodes();

            assertThat(cluster.api()
                            .get("/api/v1/namespaces/default/pods")
                            .at("/items/0/spec/nodeName")
                            .asText())
                    .isEqualTo("node2");
        }
    }
}
