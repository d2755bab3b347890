package dev.jangada.cli.backup;

import dev.jangada.lab.FakeRancherData;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.pki.Authority;
import dev.jangada.lab.pki.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;

/**
 * A stand-in for a server of k3s or RKE2: a real host with their files, made from {@code docs/design/platforms.md}. Its service runs a real
 * etcd, or nothing.
 */
final class FakeRancherServer implements AutoCloseable {

    private final HostCluster hosts =
            HostCluster.start(options -> options.masters(1).workers(0).sshOnly());
    private final SystemdHost host = hosts.hosts().getFirst();

    FakeRancherServer() {
        // The lab prepares its hosts for Kubespray.
        host.shell(
                "rm -rf /etc/kubernetes /etc/ssl/etcd /etc/etcd.env /etc/systemd/system/etcd.service* /etc/systemd/system/kubelet.service*");
    }

    SystemdHost host() {
        return host;
    }

    /** Installs k3s in its default directory, without a database. */
    void installK3s() {
        host.write("/etc/rancher/k3s/config.yaml", "token: " + FakeRancherData.PASSWORD + "\n# data-dir: /unused\n");
        install("k3s", "/var/lib/rancher/k3s/server", "/bin/sleep infinity");
    }

    /** Installs k3s in {@code /srv/k3s}, with a unit as its installer writes it. The real kine serves a copy of a directory of databases. */
    void installK3sWithKine(Path databases) throws IOException {
        for (String name : List.of("state.db", "state.db-wal")) {
            copy(databases.resolve(name), "/srv/k3s/server/db/" + name);
        }
        host.write(
                "/opt/k3s",
                "#!/bin/sh\ncd /srv/k3s/server\nexec /opt/kine --listen-address=127.0.0.1:2379 --metrics-bind-address=0\n");
        copy(Parts.path("kine"), "/opt/kine");
        host.shell("chmod 700 /opt/k3s /opt/kine");
        install("k3s", "/srv/k3s/server", "/opt/k3s \\\n    server \\\n\t'--data-dir' \\\n\t'/srv/k3s' \\\n\n");
    }

    /** Waits until the kine on the host serves a key. */
    void awaitKey(String key) {
        Wait.until(
                Duration.ofMinutes(1),
                () -> host.run("etcdctl", "get", key).stdout().contains(key),
                () -> new IllegalStateException("kine does not serve " + key));
    }

    /** Replaces k3s by RKE2 in {@code /srv/rke2}, whose etcd starts from a snapshot. Its settings are JSON, as Rancher writes them, and in an unusual place. */
    void installRke2(Path snapshot) throws IOException {
        String server = "/srv/rke2/server";
        host.shell(
                "systemctl disable --now k3s || :; rm -rf /etc/systemd/system/k3s.service /etc/rancher /var/lib/rancher");
        host.write("/etc/default/rke2-server", "RKE2_CONFIG_FILE=/opt/rke2.yaml\n");
        host.write("/opt/rke2.yaml.d/50-rancher.yaml", "{\n  \"data-dir\": \"/srv/rke2\",\n  \"cni\": \"calico\"\n}\n");
        Authority authority = hosts.etcdAuthority();
        Identity member = authority.server("etcd", host.address(), "127.0.0.1");
        Identity client = authority.client("etcd-client");
        host.write(server + "/tls/etcd/server-ca.crt", authority.self().certificatePem());
        host.write(server + "/tls/etcd/server-client.crt", member.certificatePem());
        host.write(server + "/tls/etcd/server-client.key", member.keyPem());
        host.write(server + "/tls/etcd/client.crt", client.certificatePem());
        host.write(server + "/tls/etcd/client.key", client.keyPem());
        copy(snapshot, "/root/snapshot.db");
        host.shell("etcdutl snapshot restore /root/snapshot.db --data-dir " + server + "/db/etcd");
        host.write(server + "/db/etcd/config", """
                advertise-client-urls: https://%2$s:2379
                client-transport-security:
                  cert-file: %1$s/tls/etcd/server-client.crt
                  client-cert-auth: true
                  key-file: %1$s/tls/etcd/server-client.key
                  trusted-ca-file: %1$s/tls/etcd/server-ca.crt
                data-dir: %1$s/db/etcd
                listen-client-urls: https://127.0.0.1:2379,https://%2$s:2379
                log-outputs:
                - stderr
                name: default
                """.formatted(server, host.address()));
        install("rke2-server", server, "/usr/local/bin/etcd --config-file " + server + "/db/etcd/config\nType=notify");
    }

    private void install(String service, String server, String command) {
        host.write(server + "/token", FakeRancherData.TOKEN + "\n");
        host.write(server + "/cred/encryption-config.json", FakeRancherData.ENCRYPTION_CONFIG);
        host.write(server + "/tls/server-ca.key", "the key of the CA");
        host.write("/etc/rancher/node/password", "of the node");
        host.write(
                "/etc/systemd/system/" + service + ".service",
                "[Service]\nEnvironmentFile=-/etc/default/%N\nExecStart=" + command
                        + "\n[Install]\nWantedBy=multi-user.target\n");
        host.shell(
                "mkdir -p %1$s/db; ln -s %1$s/token %1$s/agent-token; systemctl daemon-reload; systemctl enable --now %2$s"
                        .formatted(server, service));
    }

    /** Copies a file to the host. */
    void copy(Path file, String to) throws IOException {
        var _ = host.run(Files.readAllBytes(file), "sh", "-c", "mkdir -p \"${0%/*}\" && cat >\"$0\"", to)
                .orFail();
    }

    /** A repository, and settings with this host in the given roles. */
    BackupFixture fixture(Path folder, Path kubeconfig, String roles) throws IOException {
        BackupFixture fixture = BackupFixture.onDirectory(folder, kubeconfig);
        Files.createDirectories(folder.resolve(".ssh"));
        Files.copy(hosts.knownHosts(), folder.resolve(".ssh/known_hosts"));
        Files.writeString(
                folder.resolve("jangada.yaml"),
                """
                hosts:
                  - {name: %s, address: %s, user: root, keyFile: "%s", roles: [%s]}
                """.formatted(host.name(), host.address(), hosts.privateKey(), roles),
                StandardOpenOption.APPEND);
        fixture.init();
        return fixture;
    }

    @Override
    public void close() {
        hosts.close();
    }
}
