package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.facts.EtcdInstallation;
import dev.jangada.hosts.facts.EtcdProcess;
import dev.jangada.hosts.facts.EtcdRunner;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.facts.StaticPod;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A host as Kubespray leaves it, with etcd in a container of Docker; the lab has a stand-in for {@code docker}. */
@Tag("release")
@Tag("hosts")
@Tag("lab")
@Tag("root")
class FactsOverSshTest {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    @TempDir
    Path home;

    private ConnectedHost connect(TestUser user, HostCluster cluster, String account) throws IOException {
        Files.copy(cluster.privateKey(), user.file("id_ed25519"));
        user.file("id_ed25519").toFile().setReadable(false, false);
        user.file("id_ed25519").toFile().setReadable(true, true);
        return user.connector()
                .connect(TestUser.host(
                        "node1", cluster.host("node1").address(), Optional.empty(), Optional.of(account), Become.ROOT));
    }

    @Test
    void rootSeesEtcdAndReachesIt(@SharedHosts(layout = Layout.DOCKER) HostCluster cluster) throws IOException {
        try (var user = new TestUser(home);
                ConnectedHost host = connect(user, cluster, "root")) {
            Instant start = Instant.now();
            HostFacts facts = HostFacts.read(host, LIMIT);
            Duration reading = Duration.between(start, Instant.now());
            assertThat(facts.withoutRoot()).isEmpty();
            assertThat(facts.operatingSystem()).startsWith("Debian");
            // The host has this machine's clock, and the measurement errs by at most half of one round trip.
            assertThat(facts.clockAhead().orElseThrow().abs()).isLessThan(reading.dividedBy(2));
            assertThat(facts.disks().getFirst().directories()).contains("/var/lib/etcd");
            assertThat(facts.service("etcd").orElseThrow().isRunning()).isTrue();
            EtcdInstallation etcd = facts.clusterEtcd().orElseThrow();
            assertThat(etcd.runner()).isInstanceOf(EtcdRunner.Container.class);
            assertThat(etcd.memberName()).isEqualTo("etcd1");
            assertThat(etcd.clientFiles().orElseThrow().read(host)).isNotNull();
            assertThat(facts.process(etcd).orElseThrow().differences()).isEmpty();
            assertThat(facts.addresses())
                    .contains(InetAddress.ofLiteral(cluster.host("node1").address()));
            assertThat(facts.missingAddresses(etcd)).isEmpty();

            String address = cluster.host("node1").address();
            InetSocketAddress way = host.forward(address, 2379).orElseThrow();
            try (var socket = new Socket()) {
                socket.connect(way, 5_000);
            }
            assertThat(host.forward(address, 9).orElseThrow().getPort())
                    .as("nothing listens there")
                    .isZero();
        }
    }

    @Test
    void etcdIsReachedWhereSshdForbidsForwarding(@SharedHosts(layout = Layout.DOCKER) HostCluster cluster)
            throws Exception {
        SystemdHost machine = cluster.host("node1");
        machine.run("sed", "-i", "1i AllowTcpForwarding no", "/etc/ssh/sshd_config")
                .orFail();
        machine.run("systemctl", "restart", "ssh").orFail();
        try (var user = new TestUser(home);
                ConnectedHost host = connect(user, cluster, "root")) {
            String address = machine.address();
            EtcdInstallation etcd = HostFacts.read(host, LIMIT).clusterEtcd().orElseThrow();
            SSLContext tls = etcd.clientFiles().orElseThrow().read(host);
            try (var plain = new Socket()) {
                plain.connect(host.forward(address, 2379).orElseThrow(), 5_000);
                var socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, address, 2379, true);
                socket.startHandshake();
                assertThat(socket.getSession().isValid()).isTrue();
            }
        } finally {
            machine.run("sed", "-i", "1d", "/etc/ssh/sshd_config").orFail();
            machine.run("systemctl", "restart", "ssh").orFail();
        }
    }

    @Test
    void aChangedAddressIsNamedBeforeAndAfterTheRestart(@SharedHosts(layout = Layout.DOCKER) HostCluster cluster)
            throws IOException {
        SystemdHost machine = cluster.host("node1");
        String settings = machine.read("/etc/etcd.env");
        try (var user = new TestUser(home);
                ConnectedHost host = connect(user, cluster, "root")) {
            machine.shell(
                    "sed -i 's|^ETCD_LISTEN_PEER_URLS=.*|ETCD_LISTEN_PEER_URLS=https://192.0.2.1:2380|' /etc/etcd.env");
            HostFacts facts = HostFacts.read(host, LIMIT);
            EtcdInstallation etcd = facts.clusterEtcd().orElseThrow();
            assertThat(facts.missingAddresses(etcd)).containsExactly("192.0.2.1");
            assertThat(facts.process(etcd).orElseThrow().differences())
                    .extracting(EtcdProcess.Difference::name)
                    .containsExactly("listen-peer-urls");

            machine.run("systemctl", "restart", "etcd");
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> HostFacts.read(host, LIMIT)
                            .lastError(etcd)
                            .filter(line -> line.contains("cannot assign requested address"))
                            .isPresent(),
                    () -> new IllegalStateException("the error of etcd is not named"));
        } finally {
            machine.write("/etc/etcd.env", settings);
            machine.run("systemctl", "restart", "etcd");
            cluster.awaitEtcd();
        }
    }

    /** Shows that kubelet chooses among manifests, and writes logs, as the facts assume. */
    @Test
    @Tag("nightly")
    void aCopyOfAManifestIsWhatKubeletRuns() throws IOException {
        try (var cluster = HostCluster.start(
                        options -> options.masters(1).layout(Layout.KUBEADM).kubernetes());
                var user = new TestUser(home);
                ConnectedHost host = connect(user, cluster, "root")) {
            HostFacts facts = HostFacts.read(host, LIMIT);
            assertThat(facts.staticPods().pods())
                    .extracting(StaticPod::state)
                    .hasSize(4)
                    .containsOnly(StaticPod.State.RUNNING);
            assertThat(facts.etcdProcesses().getFirst().differences()).isEmpty();

            cluster.host("node1")
                    .shell("cd /etc/kubernetes/manifests; sed s/--secure-port/--secure-prot/ kube-apiserver.yaml"
                            + " >kube-apiserver.yaml.bak; systemctl restart kubelet");
            Wait.until(
                    Duration.ofMinutes(3),
                    () -> HostFacts.read(host, LIMIT)
                            .staticPods()
                            .duplicates()
                            .getFirst()
                            .lastError()
                            .equals(Optional.of("Error: unknown flag: --secure-prot")),
                    () -> new IllegalStateException("the error of the copy is not named"));
        }
    }

    @Test
    void anotherUserSeesTheRest(@SharedHosts(layout = Layout.DOCKER) HostCluster cluster) throws IOException {
        SystemdHost machine = cluster.host("node1");
        machine.run("useradd", "--create-home", "--shell=/bin/sh", "ana").orFail();
        try (var user = new TestUser(home)) {
            machine.run("cp", "-r", "/root/.ssh", "/home/ana/").orFail();
            machine.run("chown", "-R", "ana:", "/home/ana").orFail();
            try (ConnectedHost host = connect(user, cluster, "ana")) {
                HostFacts facts = HostFacts.read(host, LIMIT);
                assertThat(facts.withoutRoot()).isPresent();
                assertThat(facts.memory().total()).isPositive();
                assertThat(facts.certificates())
                        .as("those that others can read")
                        .noneMatch(certificate -> certificate.file().startsWith("/etc/ssl/etcd"));
            }
        } finally {
            machine.run("userdel", "--force", "--remove", "ana");
        }
    }
}
