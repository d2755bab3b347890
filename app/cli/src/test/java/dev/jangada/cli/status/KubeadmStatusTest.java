package dev.jangada.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Common failures on hosts that the real kubeadm installed: {@code status} names the cause, and the commands that it recommends work. */
@Tag("nightly")
@Tag("status")
@Standalone
@Tag("root")
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class KubeadmStatusTest {

    private static final String MANIFESTS = "cd /etc/kubernetes/manifests; ";
    private static final String STOP_ETCD = "crictl ps -q --name '^etcd$' | xargs -r crictl stop -t 0";

    private HostCluster cluster;
    private BackupFixture jangada;
    private SystemdHost node1;
    private SystemdHost node2;
    private SystemdHost node3;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = HostCluster.start(options -> options.masters(3).layout(Layout.KUBEADM));
        node1 = cluster.host("node1");
        node2 = cluster.host("node2");
        node3 = cluster.host("node3");
        // As Kubespray writes it: bound to one node.
        Path kubeconfig = Files.writeString(
                folder.resolve("kubeconfig"),
                Files.readString(cluster.kubeconfig())
                        .replaceAll("https://[\\d.]+:", "https://" + node2.address() + ":"));
        jangada = BackupFixture.onDirectory(folder, kubeconfig);
        jangada.init();
        jangada.must("backup", "create", "--inventory", cluster.inventory().toString());
        jangada.must("backup", "verify");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Waits until there are findings with these codes, or none at all, and returns the sentences by code. */
    private Map<String, String> await(String... codes) {
        var found = new LinkedHashMap<String, String>();
        Wait.until(
                Duration.ofMinutes(4),
                () -> {
                    JsonNode status = BackupFixture.json(jangada.run(
                                    "status",
                                    "-o",
                                    "json",
                                    "--timeout=20s",
                                    "--inventory",
                                    cluster.inventory().toString())
                            .out());
                    found.clear();
                    status.path("findings")
                            .forEach(one -> found.merge(
                                    one.path("code").asText(),
                                    one.path("sentence").asText(),
                                    (a, b) -> a + "\n" + b));
                    return codes.length == 0
                            ? status.path("verdict").asText().equals("ok")
                            : found.keySet().containsAll(List.of(codes));
                },
                () -> new IllegalStateException("expected " + List.of(codes) + ", found " + found));
        System.out.println(String.join("\n", found.values()) + "\n");
        return found;
    }

    @Test
    void aLearnerACopiedManifestAnEmptyClusterAndAResetNode() {
        await();
        cluster.etcdctl(
                        "node1",
                        "member",
                        "add",
                        "node4",
                        "--learner",
                        "--peer-urls=https://" + node1.address() + ":2390")
                .orFail();
        assertThat(await("etcd-member-not-started").get("etcd-member-not-started"))
                .containsPattern("jangada recover run --config \\S+$");
        jangada.must(
                "recover", "run", "--yes", "--inventory", cluster.inventory().toString());
        await();

        node2.shell(MANIFESTS + "sed s/--secure-port/--secure-prot/ kube-apiserver.yaml >kube-apiserver.yaml.bak");
        Map<String, String> copy = await("manifest-duplicate", "pod-exited", "api-replaced");
        assertThat(copy.get("manifest-duplicate")).contains("runs /etc/kubernetes/manifests/kube-apiserver.yaml.bak");
        assertThat(jangada.run(
                                "backup",
                                "create",
                                "--inventory",
                                cluster.inventory().toString())
                        .err())
                .contains("does not respond, so https://");
        assertThat(await("pod-exited").get("pod-exited")).contains("unknown flag: --secure-prot");
        node2.shell(MANIFESTS + "rm kube-apiserver.yaml.bak");

        // Without its data, the first node starts a new cluster that has the cluster ID of the old one.
        node3.shell(MANIFESTS + "mv etcd.yaml ..; " + STOP_ETCD);
        node1.shell("systemctl stop kubelet; " + STOP_ETCD + "; rm -r /var/lib/etcd/member");
        node2.shell("systemctl stop kubelet; " + STOP_ETCD);
        node1.shell("systemctl start kubelet");
        assertThat(await("etcd-few-members", "host-without-etcd").get("etcd-few-members"))
                .contains("only these members: node1", "installed on node2");

        node3.shell("kubeadm reset --force --skip-phases=remove-etcd-member");
        assertThat(await("host-reset").get("host-reset")).contains("jangada recover run");
    }

    @Test
    void expiredCertificates() {
        cluster.all(host -> host.shell("""
                printf '%s\\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: ClusterConfiguration' \\
                  'kubernetesVersion: '"$(kubeadm version -o short)" 'certificateValidityPeriod: 1s' >/run/short.yaml
                kubeadm certs renew all --config /run/short.yaml
                """));
        Map<String, String> expired = await("host-certificates-ended", "renew-kubeadm", "etcd-unknown");
        assertThat(expired).doesNotContainKey("etcd-down");
        renew(expired, "renew-kubeadm");
        await();

        node3.shell("""
                systemctl stop kubelet
                kubeadm kubeconfig user --org system:nodes --client-name system:node:node3 --validity-period 1s >/run/short.conf
                for part in certificate key; do sed -n "s/ *client-$part-data: //p" /run/short.conf | base64 -d; done \\
                  >/var/lib/kubelet/pki/kubelet-client-current.pem
                sleep 2
                systemctl start kubelet
                """);
        Map<String, String> kubelet = await("renew-kubelet-client", "host-service");
        assertThat(kubelet.get("host-service")).contains("kubelet is not running on host node3");
        renew(kubelet, "renew-kubelet-client");
        await();
    }

    private void renew(Map<String, String> findings, String code) {
        assertThat(findings.get(code)).containsPattern("jangada certificates renew --config \\S+$");
        jangada.must(
                "certificates",
                "renew",
                "--yes",
                "--inventory",
                cluster.inventory().toString());
    }
}
