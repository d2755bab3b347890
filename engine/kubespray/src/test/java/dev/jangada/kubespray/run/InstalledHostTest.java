package dev.jangada.kubespray.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.kubespray.Tables;
import dev.jangada.lab.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script runs here, with {@code /etc} in a folder. */
@Tag("release")
@Tag("installation")
@Tag("lab")
class InstalledHostTest {

    @TempDir
    private Path folder;

    private void write(String file, String text) throws IOException {
        Path target = folder.resolve(file);
        Files.createDirectories(Objects.requireNonNull(target.getParent()));
        Files.writeString(target, text);
    }

    /** @param wrapper a command that runs the script */
    private InstalledHost look(String... wrapper) {
        String script = Tables.text(InstalledHosts.class, "installed.sh")
                .replace("/etc/", folder + "/etc/")
                .replace("=/etc", "=" + folder + "/etc")
                .replace("/var/lib/", folder + "/var/lib/")
                .replace("=/run/", "=" + folder + "/run/");
        var command = new ArrayList<>(List.of(wrapper));
        command.addAll(List.of("sh", "-c", script, "installed.sh", folder + "/data"));
        InstalledHost.FILES.forEach(file -> command.add(folder + file));
        return InstalledHost.of(CommandResult.of(command, new byte[0])
                .orFail()
                .replace(folder.toString(), "")
                .lines()
                .toList());
    }

    @Test
    void aHostTellsItsRolesVersionsAndCluster() throws IOException {
        assertThat(look().roles()).isEmpty();
        assertThat(look().authority()).isEmpty();
        write("etc/kubernetes/kubelet.conf", "clusters:\n- cluster:\n    certificate-authority-data: QUJD\n");
        write("etc/kubernetes/manifests/kube-apiserver.yaml", """
            spec:
              containers:
              - command: [kube-apiserver]
                image: registry.example.com:5000/kube-apiserver:v1.34.3@sha256:9abc
              - image: kms-plugin:v0.5.0
            """);
        write(
                "etc/etcd.env",
                "# Environment file for etcd 3.5.26\nETCD_INITIAL_ADVERTISE_PEER_URLS=https://10.0.0.11:2380\n"
                        + "ETCD_TRUSTED_CA_FILE=" + folder + "/etc/ssl/etcd/ca.pem\n");
        write("etc/ssl/etcd/ca.pem", "-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n");
        write("data/member/snap/db", "");
        InstalledHost host = look();
        assertThat(host.roles()).containsExactlyInAnyOrder(HostRole.values());
        assertThat(host.kubernetes()).hasToString("[1.34.3]");
        assertThat(host.etcd()).hasToString("[3.5.26]");
        assertThat(host.runsEtcd()).as("nothing locks the database").isFalse();
        assertThat(look("flock", folder + "/data/member/snap/db").runsEtcd()).isTrue();
        assertThat(host.memberAddress()).hasValue("10.0.0.11");
        assertThat(host.etcdData()).hasValue("/data");
        assertThat(host.recovery()).isEmpty();
        write("etc/kubernetes/kubelet.conf", "clusters:\n- cluster:\n    certificate-authority-data: QUJE\n");
        assertThat(look().authority()).isPresent().isNotEqualTo(host.authority());
        write("etc/ssl/etcd/ca.pem", "-----BEGIN CERTIFICATE-----\nQUJE\n-----END CERTIFICATE-----\n");
        assertThat(look().etcdAuthority()).isPresent().isNotEqualTo(host.etcdAuthority());
        write("var/lib/jangada/recovery/active", "20261224-101500-001 ana@laptop\n");
        assertThat(look().recovery()).hasValue("20261224-101500-001 ana@laptop");
        write("run/jangada-cluster", "cluster install, ana@laptop\n");
        assertThat(look().lastRun()).hasValue("cluster install, ana@laptop");
    }

    @Test
    void aHostTellsTheAddressesThatItUses() throws IOException {
        write("etc/kubernetes/admin.conf", "- cluster:\n    server: https://[fd00:0::11]:6443\n");
        write("etc/kubernetes/kubelet.env", "KUBELET_ADDRESS=\"--node-ip=10.0.0.12,fd00::12\"\n");
        write("etc/kubernetes/manifests/kube-apiserver.yaml", """
            - "--advertise-address=10.0.0.12"
            - --etcd-servers=https://10.0.0.11:2379,https://10.0.0.12:2379
            - --etcd-servers-overrides=/events#https://10.0.0.9:2383
            """);
        write("etc/kubernetes/manifests/nginx-proxy.yml", "      path: /healthz\n      path: " + folder + "/nginx\n");
        write("nginx/nginx.conf", "    server 10.0.0.11:6443;\n  server {\n    listen 127.0.0.1:6443;\n");
        write("etc/kubernetes/manifests/haproxy.yml", "      path: " + folder + "/haproxy\n");
        write("haproxy/haproxy.cfg", "  timeout server 15m\n  server node2 10.0.0.12:6443 check check-ssl\n");
        InstalledHost host = look();
        assertThat(host.adminServer()).hasValue("[fd00::11]");
        assertThat(host.nodeAddress()).hasValue("10.0.0.12");
        assertThat(host.apiAddress()).hasValue("10.0.0.12");
        assertThat(host.etcdServers()).containsExactly("10.0.0.11", "10.0.0.12");
        assertThat(host.upstreams()).containsExactly("10.0.0.11", "10.0.0.12");
    }

    /** With etcd on hosts of its own, only these have its settings. */
    @Test
    void anApiServerTellsTheCaOfItsEtcd() throws IOException {
        write("etc/ssl/etcd/ca.pem", "-----BEGIN CERTIFICATE-----\nQUJD\n-----END CERTIFICATE-----\n");
        write(
                "etc/kubernetes/manifests/kube-apiserver.yaml",
                "    - --etcd-cafile=" + folder
                        + "/etc/ssl/etcd/ca.pem\n    - --etcd-certfile=/etc/ssl/etcd/node.pem\n");
        Optional<String> ofApiServer = look().etcdAuthority();
        write("etc/etcd.env", "ETCD_TRUSTED_CA_FILE=\"" + folder + "/etc/ssl/etcd/ca.pem\"\n");
        assertThat(ofApiServer).isPresent().isEqualTo(look().etcdAuthority());
    }
}
