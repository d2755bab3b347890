package dev.jangada.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.Suggestions;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.AgedCertificates;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.HostClusterOptions;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.lab.pki.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Brings about what {@code status} can find on hosts, runs the command that it suggests, and checks that this helps. */
@Tag("nightly")
@Tag("status")
@Standalone
@Tag("root")
@Timeout(1200)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class SuggestedOnHostsTest {

    private static final String MANIFESTS = "/etc/kubernetes/manifests/";

    /** Lets a member start a cluster of its own. */
    private static final String ALONE = """
            systemctl stop etcd
            mv /var/lib/etcd/member /root/member
            . /etc/etcd.env
            sed -i -e s/=existing/=new/ -e "s#^ETCD_INITIAL_CLUSTER=.*#ETCD_INITIAL_CLUSTER=$ETCD_NAME=$ETCD_INITIAL_ADVERTISE_PEER_URLS#" /etc/etcd.env
            systemctl start etcd
            """;

    @TempDir
    Path folder;

    @AutoClose
    private HostCluster cluster;

    private BackupFixture user;
    private Suggestions advice;

    private void start(Consumer<HostClusterOptions> options) throws IOException {
        cluster = HostCluster.start(options);
        user = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        user.addToCluster("inventory: \"" + cluster.inventory() + "\"");
        user.init();
        advice = user.suggestions();
    }

    /** Without an API server, etcd needs the objects by which a cluster that is in use is recognized. */
    private void backUpEtcdOnly() {
        cluster.etcd("node1").put("/registry/namespaces/kube-system", """
                {"apiVersion":"v1","kind":"Namespace",
                 "metadata":{"name":"kube-system","uid":"u1","creationTimestamp":"2026-01-01T00:00:00Z"}}""".getBytes(UTF_8));
        cluster.etcd("node1").put("/registry/configmaps/kube-system/kubeadm-config", """
                {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"kubeadm-config","namespace":"kube-system"}}""".getBytes(UTF_8));
        user.must("backup", "create", "--no-api");
    }

    private String follow(FindingType type) {
        advice.await(type);
        return advice.follow(type);
    }

    private void solve(FindingType type) {
        advice.await(type);
        advice.solve(type);
    }

    @Test
    void stoppedAndRemovedMembers() throws IOException {
        start(options -> options.masters(3));
        backUpEtcdOnly();
        SystemdHost host = cluster.host("node3");

        var _ = host.shell("systemctl stop etcd; journalctl --rotate --vacuum-time=1ms");
        assertThat(follow(FindingType.HOST_SERVICE_ETCD)).contains("node3", "jangada recover run");

        var _ = host.shell("systemctl disable etcd; rm /etc/systemd/system/etcd.service; systemctl daemon-reload");
        solve(FindingType.HOST_WITHOUT_ETCD);
        var _ = host.shell("systemctl start etcd");
        cluster.awaitEtcd();

        String id = Long.toUnsignedString(
                Long.parseUnsignedLong(
                        cluster.etcd("node3").status().at("/header/member_id").asText()),
                16);
        Wait.until(
                Duration.ofMinutes(1),
                () -> cluster.etcdctl("node1", "member", "remove", id).exit() == 0,
                () -> new IllegalStateException("the member was not removed"));
        solve(FindingType.HOST_NOT_A_MEMBER);
    }

    @Test
    void aMemberStartsItsOwnCluster() throws IOException {
        start(options -> options.masters(3));
        backUpEtcdOnly();

        var _ = cluster.host("node3").shell(ALONE);
        assertThat(follow(FindingType.ETCD_TWO_CLUSTERS)).contains("node3", "cluster");

        // A second member that never starts takes the quorum from it.
        var _ = cluster.etcdctl(
                        "node3",
                        "member",
                        "add",
                        "other",
                        "--peer-urls=https://" + cluster.host("node3").address() + ":2390")
                .orFail();
        assertThat(follow(FindingType.ETCD_OUTSIDER)).contains("node3");

        List.of("node1", "node2").forEach(name -> cluster.host(name).shell("systemctl stop etcd"));
        var _ = cluster.host("node3").shell("systemctl stop etcd; rm -r /var/lib/etcd/member; systemctl start etcd");
        assertThat(follow(FindingType.ETCD_FEW_MEMBERS)).contains("node3 has a new, empty cluster");
    }

    /** etcd 3.5 does not report its quota, and a negative one in its settings is not a size. */
    @ParameterizedTest
    @CsvSource({"ETCD_FRAGMENTED, 110", "ETCD_NEAR_QUOTA, 40", "ETCD_NEAR_USUAL_QUOTA, 1650"})
    void unusedSpaceIsFreed(FindingType type, int mebibytes) throws IOException {
        start(options -> options.masters(1).etcd(EtcdVersion.V3_5).disk(1024 + 3 * mebibytes));
        backUpEtcdOnly();
        EtcdGateway etcd = cluster.etcd("node1");
        IntStream.range(0, mebibytes).forEach(_ -> etcd.put("/history", new byte[1 << 20]));
        // An API server does this every five minutes. etcd counts its free pages at later commits.
        etcd.compact(etcd.delete("/history"));
        IntStream.range(0, 50).forEach(_ -> etcd.put("/small", new byte[1 << 10]));
        if (type != FindingType.ETCD_FRAGMENTED) {
            long quota = type == FindingType.ETCD_NEAR_QUOTA
                    ? etcd.status().path("dbSize").asLong() * 10 / 9
                    : -1;
            var _ = cluster.host("node1")
                    .shell("sed -i 's/^\\(ETCD_QUOTA_BACKEND_BYTES=\\).*/\\1%d/' /etc/etcd.env; systemctl restart etcd"
                            .formatted(quota));
        }

        solve(type);
    }

    @Test
    void slowAndManyHosts() throws IOException {
        start(options -> options.masters(3).workers(1));
        // sshd runs this file before each command.
        String first = "mkdir \"/run/seen-$SSH_CLIENT\" 2>/dev/null";
        cluster.host("node4").write("/root/.ssh/rc", first + " && sleep 11\n");
        waitLonger(FindingType.HOST_UNREACHABLE);
        cluster.all(host -> host.write("/root/.ssh/rc", first + " && sleep 11\n"));
        waitLonger(FindingType.HOSTS_UNREACHABLE);
        cluster.all(host -> host.write("/root/.ssh/rc", first + " || sleep 14\n"));
        waitLonger(FindingType.ETCD_UNKNOWN);
        waitLonger(FindingType.RECOVERY_UNKNOWN);
        cluster.all(host -> host.shell("rm /root/.ssh/rc"));

        String workers = IntStream.range(100, 130)
                .mapToObj(i -> "        worker%d: {ansible_host: %s}\n"
                        .formatted(i, cluster.host("node4").address().replaceAll("\\d+$", String.valueOf(i))))
                .collect(Collectors.joining());
        Files.writeString(
                cluster.inventory(),
                Files.readString(cluster.inventory())
                        .replace("    kube_node:\n      hosts:\n", "    kube_node:\n      hosts:\n" + workers));
        CliResult one = advice.run(advice.text(FindingType.HOSTS_LEFT_OUT).replace("NAME", "node4"));
        assertThat(one.out()).containsPattern("host +node4\nstatus +up");
    }

    private void waitLonger(FindingType type) {
        assertThat(advice.followHasty(type).out()).contains("3 of 3 members up").doesNotContain("To wait longer");
    }

    @Test
    void theEtcdForEventsIsFull() throws IOException {
        start(options -> options.masters(1).kubernetes().eventsEtcd());
        user.must("backup", "create");
        Authority authority = cluster.etcdAuthority();
        try (var events = new EtcdGateway(
                "https://" + cluster.host("node1").address() + ":2383",
                Optional.of(authority.context(authority.client("test"))))) {
            events.raise("NOSPACE");
        }

        solve(FindingType.EVENTS_ETCD);
    }

    @Test
    void manifestsAndCertificates() throws IOException {
        start(options -> options.masters(1).layout(Layout.KUBEADM));
        user.must("backup", "create");
        SystemdHost host = cluster.host("node1");

        String scheduler = MANIFESTS + "kube-scheduler.yaml";
        var _ = host.shell("mv " + scheduler + " /root");
        assertThat(follow(FindingType.MANIFEST_MISSING)).contains(scheduler);
        host.write(scheduler, "kind: [Pod\n");
        assertThat(follow(FindingType.MANIFEST_INVALID)).contains(scheduler);
        var _ = host.shell("mv /root/kube-scheduler.yaml " + scheduler);

        String server = MANIFESTS + "kube-apiserver.yaml";
        var _ = host.shell("cp -p %1$s /root; sed s/--secure-port/--secure-prot/ /root/kube-apiserver.yaml >%1$s"
                .formatted(server));
        assertThat(follow(FindingType.API_DOWN_ETCD_UP)).contains(server).doesNotContain(scheduler);
        var _ = host.shell("cp /root/kube-apiserver.yaml " + server);
        cluster.awaitNodes();

        AgedCertificates.leaves(cluster, Instant.now().plus(Duration.ofDays(10)))
                .apply(host, ".*/apiserver\\.crt");
        solve(FindingType.CERTIFICATE_ENDS);

        // A client that verifies the certificate finds the API server down instead.
        Files.writeString(
                cluster.kubeconfig(),
                Files.readString(cluster.kubeconfig())
                        .replaceFirst("certificate-authority-data: .*", "insecure-skip-tls-verify: true"));
        AgedCertificates.leaves(cluster, Instant.now().minus(Duration.ofDays(1)))
                .apply(host, ".*/apiserver\\.crt");
        solve(FindingType.CERTIFICATE_ENDED);
    }
}
