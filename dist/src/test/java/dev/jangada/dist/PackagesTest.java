package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * The Debian package and the container image do their main jobs on a host of a cluster, side by side, as they wait much. All other tests run
 * on a whole JDK, and do not see what the smaller runtime lacks; so each job is done with one of the packages.
 */
@Tag("release")
@Tag("packages")
@Tag("lab")
@Tag("root")
@Execution(ExecutionMode.CONCURRENT)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
final class PackagesTest {

    private static final String PASSPHRASE = "a senha do farol";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private HostCluster cluster;
    private SystemdHost host;
    private PackageHost packages;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    PackagesTest() {}

    @BeforeAll
    void start() {
        cluster = HostCluster.start(options -> options.masters(1).kubernetes().disk(2_048));
        host = cluster.host("node1");
        packages = new PackageHost(host);
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    /** Settings, as Windows writes them, and a key that is not of the usual type. */
    private void settle() throws IOException {
        packages.must("ssh-keygen -q -t ecdsa -N '' -f /root/.ssh/id_ecdsa; cat /root/.ssh/id_ecdsa.pub"
                + " >>/root/.ssh/authorized_keys");
        host.write("/root/.ssh/known_hosts", Files.readString(cluster.knownHosts()));
        host.write(
                "/root/inventory/hosts.yaml",
                Files.readString(cluster.inventory())
                        .replace(cluster.privateKey().toString(), "/root/.ssh/id_ecdsa")
                        .replace(cluster.knownHosts().toString(), "/root/.ssh/known_hosts"));
        host.write("/etc/jangada/passphrase", PASSPHRASE);
        String settings = """
            cluster: {name: são-luís, inventory: /root/inventory/hosts.yaml, kubeconfig: /etc/kubernetes/admin.conf}
            repository: {url: /srv/são-luís, passwordFile: /etc/jangada/passphrase}
            """;
        host.run(
                        ("\uFEFF" + settings.replace("\n", "\r\n")).getBytes(StandardCharsets.UTF_16LE),
                        "sh",
                        "-c",
                        "umask 077; cat >/etc/jangada/jangada.yaml")
                .orFail();
    }

    @Test
    void theDebianPackageBacksUpEveryNightAndLeavesTheBackups() throws IOException {
        packages.take(".deb", "sh", "-c", "cat >/root/jangada.deb");
        packages.must("dpkg --force-unsafe-io -i /root/jangada.deb");
        assertThat(packages.must(". /usr/share/bash-completion/completions/jangada; complete -p jangada >&2;"
                        + " COMP_WORDS=(jangada backup ver) COMP_CWORD=2; _complete_jangada; echo ${COMPREPLY[@]}"))
                .isEqualTo("verify\n");
        settle();
        String config = " --config /etc/jangada/jangada.yaml";
        packages.must("jangada repository init" + config);
        packages.must("systemctl enable --now jangada.timer");

        packages.must("systemctl start jangada.service || { journalctl -u jangada.service; exit 1; }");

        assertThat(packages.must("jangada schedule status" + config)).contains("enabled, active", "step verify");
        assertThat(packages.must("jangada backup show" + config)).contains("node1");
        assertThat(packages.must("jangada get configmaps -A --from backup:latest" + config))
                .contains("kube-root-ca.crt");
        assertThat(packages.must("jangada recover plan" + config)).contains("nothing to recover");
        // It has findings, as the host is small.
        CommandResult check =
                host.run("jangada", "cluster", "check", "--connect", "--inventory", "/root/inventory/hosts.yaml");
        assertThat(check.stdout() + check.stderr()).contains("node1");

        packages.must("jangada schedule install" + config + "; echo AWS_PROFILE=backups >>/etc/jangada/environment");
        packages.must("systemctl start --no-block jangada.service; dpkg --force-unsafe-io -i /root/jangada.deb");
        assertThat(packages.must("systemctl show --value --property=ActiveState jangada.service"))
                .as("the backup that was interrupted begins again")
                .isEqualTo("activating\n");
        String timers = "cd /etc/systemd/system && systemctl is-active jangada.timer jangada-*.timer";
        assertThat(packages.must(timers)).isEqualTo("active\nactive\n");

        packages.must("dpkg --remove jangada");
        assertThat(host.run("sh", "-c", timers).stdout()).isEqualTo("inactive\ninactive\n");
        packages.must("dpkg --force-unsafe-io -i /root/jangada.deb");
        assertThat(packages.must(timers + " && systemctl is-enabled jangada.timer jangada-*.timer"))
                .isEqualTo("active\nactive\nenabled\nenabled\n");
        assertThat(packages.must("tail -1 /etc/jangada/environment")).isEqualTo("AWS_PROFILE=backups\n");

        packages.must("dpkg --purge jangada");
        assertThat(packages.must("find /usr /etc/systemd /var/lib/systemd -name '*jangada*'; ls /var/lib | grep jangada"
                        + " || true"))
                .isEmpty();
        assertThat(packages.must("cat /etc/jangada/passphrase")).isEqualTo(PASSPHRASE);
        packages.must("ls /srv/são-luís/config /etc/jangada/jangada.yaml");
    }

    @Test
    void theImageBacksUpTheClusterThatItRunsIn() throws IOException {
        packages.take(".oci.tar", "ctr", "--namespace", "k8s.io", "images", "import", "-");
        String manifest = Files.readString(PackageHost.ROOT.resolve("docs/cronjob.yaml"))
                .replace("10.0.0.11", host.address())
                .replace("nfs: {server: 10.0.0.5, path: /srv/jangada}", "hostPath: {path: /srv/jangada}");
        packages.must("install -d -o 65532 -g 65532 /srv/jangada; kubectl create namespace jangada;"
                + " kubectl label namespace jangada pod-security.kubernetes.io/warn=restricted;"
                + " cd /etc/ssl/etcd/ssl && kubectl create secret generic jangada-etcd -n jangada --from-file=ca.pem"
                + " --from-file=client.pem=admin-node1.pem --from-file=client-key.pem=admin-node1-key.pem");
        assertThat(apply(manifest))
                .as("the Pod has no rights that it does not need")
                .doesNotContain("PodSecurity");
        // In the lab, Pods have no network but that of their host, and Services have no addresses.
        assertThat(apply(manifest.replace("enforce: restricted", "enforce: privileged")
                        .replace(
                                "          restartPolicy: Never",
                                "          restartPolicy: Never\n          hostNetwork: true")
                        .replace(
                                "            env:\n",
                                "            env:\n            - {name: KUBERNETES_SERVICE_HOST, value: "
                                        + host.address()
                                        + "}\n            - {name: KUBERNETES_SERVICE_PORT, value: \"6443\"}\n")))
                .contains("PodSecurity");

        // A file ends with a line break, and what a person types later does not: both must open the repository.
        keepPassphrase("\\n");
        run("init", "| sed 's/- schedule$/- repository/; s/- run$/- init/'");
        keepPassphrase("");
        String log = run("first", "");

        assertThat(log).contains("step create", "step verify");
        assertThat(packages.must("ls /srv/jangada/repository/snapshots")).isNotEmpty();
    }

    private void keepPassphrase(String ending) {
        packages.must("printf '" + PASSPHRASE + ending + "' | kubectl create secret generic jangada -n jangada"
                + " --from-file=passphrase=/dev/stdin --dry-run=client -o yaml | kubectl apply -f -");
    }

    private String apply(String manifest) {
        CommandResult applied = host.run(manifest.getBytes(StandardCharsets.UTF_8), "kubectl", "apply", "--filename=-");
        assertThat(applied.exit()).as(applied.stderr()).isZero();
        return applied.stderr();
    }

    /** Runs the CronJob's Job now, after a change by a filter; what it printed. */
    private String run(String name, String filter) {
        packages.must("kubectl create job " + name + " -n jangada --from=cronjob/jangada --dry-run=client -o yaml "
                + filter + " | kubectl apply -f -");
        String log = "kubectl logs -n jangada job/" + name + " 2>&1; kubectl get events -n jangada";
        String status = "/apis/batch/v1/namespaces/jangada/jobs/" + name;
        Wait.until(
                TIMEOUT,
                () -> !cluster.api().get(status).at("/status/conditions").isEmpty(),
                () -> new LabException(host.run("sh", "-c", log).stdout()));
        String printed = host.run("sh", "-c", log).stdout();
        assertThat(cluster.api().get(status).at("/status/succeeded").asInt())
                .as(printed)
                .isOne();
        return printed;
    }
}
