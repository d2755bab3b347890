package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The kubeadm steps of {@code replace-node.md}, for the host of {@code kubeadm init}. */
@Tag("nightly")
@Tag("lost-hosts")
@Tag("lab")
@Tag("root")
@Timeout(900)
class ReplacedNodeTest {

    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";

    @TempDir
    Path folder;

    @Test
    void theFirstControlPlaneNodeIsReplaced() throws IOException {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(3).layout(Layout.KUBEADM))) {
            SystemdHost first = cluster.host("node1");
            SystemdHost second = cluster.host("node2");
            Path boundToFirst = Files.writeString(
                    folder.resolve("admin.conf"),
                    Files.readString(cluster.kubeconfig())
                            .replaceAll("https://[0-9.]+:", "https://" + first.address() + ":"));
            Files.delete(cluster.kubeconfig());
            // It comes back as a new machine, on which nothing starts.
            var _ = first.shell("systemctl disable kubelet; sync");
            first.cutPower();
            Wait.until(
                    Duration.ofMinutes(2),
                    () -> second.run("sh", "-c", KUBECTL + "--request-timeout=5s get nodes")
                                    .exit()
                            == 0,
                    () -> new IllegalStateException("the endpoint does not move to another node"));

            CliResult removed = recover(cluster, "run", "--gone", "node1", "--kubeconfig", boundToFirst.toString());
            assertThat(removed.code()).as(removed.out() + removed.err()).isZero();
            assertThat(removed.out())
                    .contains(
                            "on running nodes are up",
                            "etcd now runs on 2 hosts, and stops if one more fails.",
                            "To replace node1")
                    .containsPattern("does not work with this cluster.*/recoveries/[0-9-]+/admin.conf");
            assertThat(removed.out()).contains("ok: etcd has no alarm", "ok: Your kubeconfig");
            var _ = second.shell(KUBECTL + "delete node node1");
            String key = second.shell("kubeadm init phase upload-certs --upload-certs | tail -n 1")
                    .strip();
            String join =
                    second.shell("kubeadm token create --print-join-command").strip();

            first.boot();
            var _ = first.shell(
                    "rm -rf /etc/kubernetes/* /var/lib/etcd /var/lib/kubelet/*; mkdir /etc/kubernetes/manifests; systemctl start containerd");
            var _ = first.shell(join + " --control-plane --certificate-key " + key + " --apiserver-advertise-address "
                    + first.address()
                    + " --ignore-preflight-errors=SystemVerification,FileExisting-iptables,ImagePull 2>&1");
            assertThat(cluster.etcd("node2").memberList().path("members"))
                    .hasSize(3)
                    .noneMatch(member -> member.path("isLearner").asBoolean());
            assertThat(second.shell(KUBECTL + "get nodes")).contains("node1");

            failedChecksAreReported(cluster);
        }
    }

    /** A Secret under a key that no API server has. */
    private void failedChecksAreReported(HostCluster cluster) {
        cluster.etcd("node2")
                .put("/registry/secrets/default/old", "k8s:enc:aescbc:v1:rotated:0123456789abcdef".getBytes(UTF_8));
        cluster.host("node1").cutPower();
        CliResult report = recover(cluster, "run", "--gone", "node1");
        assertThat(report.code()).as(report.out() + report.err()).isEqualTo(3);
        assertThat(report.out()).contains("the cluster needs attention", "cannot decrypt the Secrets");
    }

    private CliResult recover(HostCluster cluster, String... arguments) {
        return CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", folder.toString()),
                false,
                Stream.of(
                                List.of("recover"),
                                List.of(arguments),
                                List.of(
                                        "--yes",
                                        "--inventory",
                                        cluster.inventory().toString()))
                        .flatMap(List::stream)
                        .toArray(String[]::new));
    }
}
