package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Broken, deleted and stray files on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("repair")
@Standalone
class HostFileRepairTest extends OneClusterRepairs {

    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String BROKEN = "host-files-broken";
    private static final String TYPO =
            "sed -i s/--allow-privileged/--allow-priviliged/ " + MANIFESTS + "kube-apiserver.yaml";

    private String shell(String host, String script) {
        return lab.cluster().host(host).shell(script);
    }

    @Test
    @Order(1)
    void restoresAManifestWithATypoAndKeepsADeliberateChange() {
        var _ = shell("node2", "echo '# deliberate' >>" + MANIFESTS + "kube-scheduler.yaml; " + TYPO);

        CliResult run = lab.assertRepairs(BROKEN);

        assertThat(run.out()).contains("- --allow-priviliged=true", "- --allow-privileged=true");
        assertThat(shell("node2", "cat " + MANIFESTS + "kube-scheduler.yaml")).contains("# deliberate");
    }

    /** The first node's manifest names only itself, so without data its etcd would create a new cluster. */
    @Test
    @Order(2)
    void aResetNodeGetsItsFilesAndJoinsAgain() {
        SystemdHost first = lab.cluster().host("node1");
        var _ = first.shell("kubeadm reset --force");

        CliResult run = lab.assertRepairs("host-reset");

        assertThat(run.out()).doesNotContain("PRIVATE KEY");
        assertThat(lab.cluster().etcd("node1").memberList().path("members")).hasSize(3);
        assertThat(first.has("/etc/kubernetes/pki/etcd/ca.key")).isTrue();
    }

    @Test
    @Order(3)
    void restoresADeletedKeyAndTheConfigurationOfTheKubelet() {
        var _ = shell(
                "node3",
                "rm /etc/kubernetes/pki/apiserver.key; echo 'broken: [' >>/var/lib/kubelet/config.yaml"
                        + "; systemctl restart kubelet; kill -9 $(pidof kube-apiserver)");

        CliResult run = lab.assertRepairs(BROKEN);

        assertThat(run.out()).contains("apiserver.key", "broken: [").doesNotContain("PRIVATE KEY");
    }

    @Test
    @Order(4)
    void movesAStrayCopyAwayAndKeepsIt() {
        var _ = shell(
                "node2", "cd " + MANIFESTS + "; sed s/--snapshot-count/--snapshot-cont/ etcd.yaml >etcd.yaml.bak");

        var _ = lab.assertRepairs("stray-manifest");

        assertThat(shell("node2", "cat /var/lib/jangada/recovery/*/old/*" + MANIFESTS + "etcd.yaml.bak"))
                .contains("--snapshot-cont");
        assertThat(lab.cluster().host("node2").has(MANIFESTS + "etcd.yaml.bak")).isFalse();
    }

    @Test
    @Order(5)
    void resumesAfterEachStep() {
        var _ = shell("node2", "rm " + MANIFESTS + "kube-scheduler.yaml");
        lab.awaitCause(BROKEN);

        lab.assertResumesAfterEachStep("recover", "run");
    }

    @Test
    @Order(6)
    void abortsAfterEachStep() {
        var _ = shell("node2", "rm " + MANIFESTS + "kube-scheduler.yaml");

        lab.assertAbortsAfterEachStep(() -> lab.awaitCause(BROKEN), "recover", "run");
    }

    /** As after a reboot in the middle of the repair. */
    @Test
    @Order(7)
    void aResetNodeWhoseKubeletStartsEarlyCreatesNoCluster() {
        SystemdHost first = lab.cluster().host("node1");
        var _ = first.shell("kubeadm reset --force; rm -r /var/log/pods/*");
        lab.awaitCause("host-reset");
        var _ = lab.killAfter(2, "recover", "run");

        var _ = first.shell("systemctl start kubelet");
        Wait.until(
                Duration.ofMinutes(2),
                () -> first.run("sh", "-c", "grep -qs '\"level\":\"fatal' /var/log/pods/*/etcd/*")
                                .exit()
                        == 0,
                () -> new IllegalStateException("etcd has not exited" + lab.logs()));
        assertThat(first.shell("find /var/lib/etcd -name '*.wal'")).isEmpty();

        var _ = lab.succeeds("recover", "resume", "--yes");
        lab.assertHealthy();
    }

    @Test
    @Order(8)
    void kubeadmStillWorks() {
        lab.assertKubeadmWorks();
    }
}
