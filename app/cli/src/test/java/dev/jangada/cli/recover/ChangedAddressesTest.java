package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that boot with other addresses. Those of the lab end with 11, 12 and so on. */
@Tag("nightly")
@Tag("repair")
@Standalone
@Tag("root")
@Timeout(1800)
class ChangedAddressesTest {

    private static final String CHANGED = "address-changed";

    @Test
    void oneNodeAndThenAllAreMovedOnKubeadm(@TempDir Path folder) throws IOException {
        try (RepairLab lab = RepairLab.kubeadm(folder)) {
            HostCluster cluster = lab.cluster();
            String first = cluster.host("node1").address();
            String second = cluster.host("node2").address();
            String third = cluster.host("node3").address();
            var _ = lab.kubectl("create configmap kube-proxy --namespace=kube-system --from-literal=server=https://"
                    + first + ":6443");
            var _ = lab.kubectl("create configmap cni --namespace=kube-system --from-literal=host=" + third);

            cluster.changeAddresses(Map.of("node3", 111));
            assertThat(lab.assertRepairs(CHANGED, ExitCode.INCOMPLETE).out()).contains("Left for you", "ConfigMap cni");

            assertMoved(lab, third);
            assertThat(cluster.host("node1").shell("ls /var/lib/etcd")).isEqualTo("member\n");

            cluster.changeAddresses(Map.of("node1", 12, "node2", 11, "node3", 23));
            var _ = lab.assertRepairs(CHANGED);

            assertMoved(lab, first + "1");
            assertThat(lab.kubectl("get configmap kube-proxy --namespace=kube-system --output=jsonpath={.data.server}"))
                    .isEqualTo("https://" + second + ":6443");
            cluster.all(host -> assertThat(host.shell("ls /var/lib/etcd")).contains("member.before-recovery-"));
            // kubeadm would reject this stand-in, which has no configuration.
            var _ = lab.kubectl("delete configmap kube-proxy --namespace=kube-system");
            lab.assertKubeadmWorks();
            var _ = cluster.host("node2")
                    .shell(
                            "kubeadm upgrade node --skip-phases=preflight,addon,kubelet-config --certificate-renewal=false");
            assertThat(cluster.host("node2").read("/etc/kubernetes/manifests/kube-apiserver.yaml"))
                    .contains("--advertise-address=" + first + "\n");
        }
    }

    @Test
    void theOnlyNodeIsMovedWithItsWorker(@TempDir Path folder) throws IOException {
        try (RepairLab lab =
                RepairLab.start(folder, options -> options.masters(1).workers(1).kubernetes())) {
            HostCluster cluster = lab.cluster();
            String[] old = cluster.hosts().stream().map(SystemdHost::address).toArray(String[]::new);
            String kubeconfig = Files.readString(cluster.kubeconfig());

            cluster.changeAddresses(Map.of("node1", 21, "node2", 22));
            assertThat(lab.assertRepairs(CHANGED).out()).contains("admin.conf");

            assertMoved(lab, old);
            assertThat(cluster.kubeconfig()).hasContent(kubeconfig);
        }
    }

    @Test
    void aSwapIsResumedAfterEachStepOnKubespray(@TempDir Path folder) throws IOException {
        try (RepairLab lab = RepairLab.kubespray(folder)) {
            lab.cluster().changeAddresses(Map.of("node1", 12, "node2", 11));
            lab.awaitCause(CHANGED);

            lab.assertResumesAfterEachStep("recover", "run");

            assertMoved(lab);
        }
    }

    @Test
    void aMoveOfAllNodesIsAbortedAfterEachStep(@TempDir Path folder) throws IOException {
        try (RepairLab lab = RepairLab.kubeadm(folder)) {
            String third = lab.cluster().host("node3").address();
            lab.cluster().changeAddresses(Map.of("node1", 12, "node2", 11, "node3", 23));

            lab.assertAbortsAfterEachStep(() -> lab.awaitCause(CHANGED), "recover", "run");

            assertMoved(lab, third);
        }
    }

    /** Asserts that etcd and Kubernetes know each host under its present address, and that no file has an old one. */
    private static void assertMoved(RepairLab lab, String... old) {
        HostCluster cluster = lab.cluster();
        String members = cluster.etcdctl("node1", "member", "list").orFail();
        for (SystemdHost host : cluster.hosts()) {
            if (host.has("/var/lib/etcd/member")) {
                assertThat(members)
                        .contains("%s, https://%2$s:2380, https://%2$s:2379"
                                .formatted(host.name().substring(4), host.address()));
            }
            var _ = lab.kubectl("wait --timeout=5s node/%s '--for=jsonpath={.status.addresses[0].address}=%s'"
                    .formatted(host.name(), host.address()));
            assertThat(host.read("/etc/hosts")).contains(cluster.host("node1").address() + " node1");
            for (String address : List.of(old)) {
                assertThat(host.run("grep", "-rlswF", address, "/etc/kubernetes", "/etc/etcd.env", "/etc/hosts")
                                .stdout())
                        .as(host.name())
                        .isEmpty();
            }
        }
    }
}
