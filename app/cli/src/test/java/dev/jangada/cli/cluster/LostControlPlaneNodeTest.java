package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Control plane nodes with real etcd and Kubernetes are lost and removed. No playbook of Kubespray is needed for that. */
@Tag("nightly")
@Tag("lost-hosts")
@Standalone
@Tag("root")
final class LostControlPlaneNodeTest {

    private static final Duration NOT_READY_TIMEOUT = Duration.ofMinutes(5);

    @TempDir
    private Path folder;

    private CliResult jangada(FakeKubespray kubespray, String words) {
        return CliResult.withEnvironment(
                kubespray.environment(),
                false,
                (words + " --yes --config " + folder.resolve("jangada.yaml")).split(" "));
    }

    private static void awaitNotReady(SystemdHost observer, String node) {
        String command = "kubectl --kubeconfig=/etc/kubernetes/admin.conf --server=https://" + observer.address()
                + ":6443 --request-timeout=10s get node " + node + " || true";
        Wait.until(
                NOT_READY_TIMEOUT,
                () -> observer.shell(command).contains("NotReady"),
                () -> new LabException(node + " is still Ready"));
    }

    /** As when etcd elects a leader at that moment. */
    private static void failFirstRemoval(SystemdHost host) {
        host.shell(
                "sed -i '1a case $* in *remove*) ! mkdir /run/refused 2>/dev/null || exit 1 ;; esac' \"$(command -v etcdctl.sh)\"");
    }

    @Test
    void theFirstNodeIsRemovedAndAfterARecoveryTheSecond() throws IOException {
        var kubespray = new FakeKubespray(folder);
        try (HostCluster hosts = HostCluster.start(options -> options.masters(3).kubernetes())) {
            Path inventory = hosts.inventory();
            Files.writeString(
                    folder.resolve("jangada.yaml"),
                    "cluster:\n  name: lab\n  inventory: " + inventory + "\n" + kubespray.settings("2.31.0"));
            String first = hosts.host("node1").address();
            SystemdHost second = hosts.host("node2");
            SystemdHost third = hosts.host("node3");
            Path kubeconfig = Files.writeString(
                    Files.createDirectories(inventory.resolveSibling("artifacts"))
                            .resolve("admin.conf"),
                    third.read("/etc/kubernetes/admin.conf"));
            assertThat(kubeconfig).content().contains("https://" + first + ":6443");
            String kubectl = "kubectl --kubeconfig=/etc/kubernetes/admin.conf ";
            third.shell(kubectl + "create configmap cluster-info --namespace=kube-public"
                    + " --from-literal='kubeconfig=server: https://" + first + ":6443'");

            hosts.host("node1").cutPower();
            awaitNotReady(third, "node1");
            failFirstRemoval(second);
            CliResult removed = jangada(kubespray, "cluster remove-node node1");
            assertThat(removed.out())
                    .as(removed.out() + removed.err())
                    .contains("etcd1 at " + first + " is down", "remove-node of lab: done", "etcd_member_name: etcd4")
                    .containsPattern("Nodes +2 of 2 ready");
            assertThat(second.shell("ls /run")).contains("refused");
            assertThat(third.shell("etcdctl.sh member list")).hasLineCount(2).doesNotContain("etcd1");
            assertThat(third.shell(kubectl + "get nodes --output=name"))
                    .isEqualToIgnoringNewLines("node/node2node/node3");
            assertThat(third.shell(kubectl + "get configmaps --all-namespaces --output=yaml"))
                    .contains("server: https://" + second.address(), "https://" + third.address() + ":2379")
                    .doesNotContain(first + ":");
            assertThat(kubeconfig).content().contains("https://" + second.address() + ":6443");

            Files.writeString(inventory, Files.readString(inventory).replaceAll("(?m)^( +)node1:\n(\\1 .*\n)*", ""));
            second.cutPower();
            assertThat(jangada(kubespray, "cluster remove-node node2").err()).contains("lost its quorum");
            CliResult recovered = jangada(kubespray, "recover run --gone node2");
            assertThat(recovered.code()).as(recovered.out() + recovered.err()).isIn(0, 3);
            awaitNotReady(third, "node2");
            removed = jangada(kubespray, "cluster remove-node node2");
            assertThat(removed.out()).as(removed.out() + removed.err()).containsPattern("Nodes +1 of 1 ready");
            assertThat(kubeconfig).content().contains("https://" + third.address() + ":6443");
        }
    }
}
