package dev.jangada.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A cluster is installed, grows, shrinks, is upgraded and reset, on real hosts, by the real Ansible. */
@Tag("release")
@Tag("installation")
@Standalone
@Order(1) // Takes minutes, which would otherwise leave the CPUs idle at the end.
@Tag("root")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class ClusterLifeTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String KUBELET = "/etc/kubernetes/kubelet.conf";

    /** In a variable, in the output of a task (a token and a key), as the password for sudo, and in an encrypted variable. */
    private static final List<String> SECRETS = List.of(
            "Planted-Secret-31", "abcdef.0123456789abcdef", "MHcCAQEEIPlanted", "Planted-Sudo-53", "Planted-Secret-47");

    /** {@code ansible-vault encrypt_string Planted-Secret-47}, with the password in {@link #VAULT_PASSWORD}. */
    private static final String ENCRYPTED = """
            own_text: !vault |
              $ANSIBLE_VAULT;1.1;AES256
              61303935373438333365393130626336666365613466663063663966663461633761326266303130
              6563366430393737343665653061353230613965363863330a333065313163616537333761626330
              61636535626537393230303234346337613063653135646462353135323065656132616339626638
              3234353932393739350a343065376631623437336263343866316530376234636139313038303631
              34383661393763633131376361656632646566613665363436313032376138303834
        """;

    private static final String VAULT_PASSWORD = "vault-pass-9";

    @TempDir
    private static Path folder;

    private static HostCluster hosts;
    private static FakeKubespray kubespray;
    private static Path settings;

    @BeforeAll
    static void prepare() throws IOException {
        hosts = HostCluster.start(options -> options.masters(1).workers(3).sshOnly());
        FakeKubespray.uninstall(hosts);
        hosts.host("node2").shell("""
            useradd --create-home --shell /bin/bash --groups sudo ana
            echo ana:Planted-Sudo-53 | chpasswd
            cp -r /root/.ssh /home/ana
            chown -R ana /home/ana/.ssh
            """);
        // As on Debian 12.
        hosts.all(host -> host.shell("""
            mkdir -p /etc/sysctl.d /etc/nginx
            echo vm.swappiness=1 >/etc/sysctl.conf
            ln -sf ../sysctl.conf /etc/sysctl.d/99-sysctl.conf
            """));
        kubespray = new FakeKubespray(folder);
        settings = folder.resolve("jangada.yaml");
        settings("2.30.0");
        Files.writeString(folder.resolve("vault"), VAULT_PASSWORD);
        // As the editor of Windows saves it.
        Files.write(folder.resolve("sudo"), "Planted-Sudo-53\r\n".getBytes(StandardCharsets.UTF_16));
    }

    @AfterAll
    static void stop() {
        hosts.close();
    }

    private static void settings(String release) throws IOException {
        Files.writeString(settings, "cluster:\n  name: lab\n  inventory: hosts.yaml\n" + kubespray.settings(release));
    }

    /** Writes the inventory of a cluster with the first host as its control plane. */
    private static void inventory(String... workers) throws IOException {
        var text = new StringBuilder("all:\n  vars:\n    ansible_user: root\n    own_token: Planted-Secret-31\n"
                + ENCRYPTED + "    auto_renew_certificates: true\n    ansible_ssh_private_key_file: "
                + hosts.privateKey() + "\n    ansible_ssh_common_args: -o UserKnownHostsFile="
                + folder.resolve("known_hosts")
                + "\n  hosts:\n");
        for (SystemdHost host : hosts.hosts()) {
            if (host.name().equals("node1") || List.of(workers).contains(host.name())) {
                text.append("    %s: {ansible_host: %2$s, ip: %2$s, access_ip: %2$s, etcd_member_name: etcd1%3$s}\n"
                        .formatted(
                                host.name(), host.address(), host.name().equals("node2") ? ", ansible_user: ana" : ""));
            }
        }
        text.append("  children:\n    kube_control_plane: {hosts: {node1: {}}}\n    etcd: {hosts: {node1: {}}}\n");
        text.append("    kube_node: {hosts: {")
                .append(String.join(": {}, ", workers))
                .append(": {}}}\n    k8s_cluster: {children: {kube_control_plane: {}, kube_node: {}}}\n");
        Files.writeString(folder.resolve("hosts.yaml"), text);
    }

    private static String[] words(String words) {
        boolean isRun = !words.startsWith("runs") && !words.startsWith("log");
        String passwords = " --vault-password-file " + folder.resolve("vault") + " --become-password-file "
                + folder.resolve("sudo");
        return ("cluster " + words + " --config " + settings + (isRun ? passwords : "")).split(" ");
    }

    private static CliResult cluster(String words) {
        return CliResult.withEnvironment(kubespray.environment(), false, words(words));
    }

    private static CliResult done(String words) {
        CliResult ran = cluster(words);
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        return ran;
    }

    /** The options for the keys of new hosts, which Ansible knows from then on. */
    private static String hostKeys(String... names) {
        return Stream.of(names)
                .map(name -> " --host-key " + name + "="
                        + hosts.host(name)
                                .shell("ssh-keygen -l -f /etc/ssh/ssh_host_ed25519_key.pub")
                                .split(" ", -1)[1])
                .collect(Collectors.joining());
    }

    private static String kubelet(String host) {
        return hosts.host(host).has(KUBELET) ? hosts.host(host).read(KUBELET).strip() : "";
    }

    @Test
    @Order(1)
    void twoHostsAreInstalled() throws IOException {
        inventory("node2");
        assertThat(cluster("scale" + hostKeys("node1", "node2")).err()).contains("jangada cluster install");
        assertThat(cluster("install").err()).as("it asks, and cannot").contains("--yes");
        assertThat(cluster("install --dry-run --yes").out()).contains("cluster.yml");
        assertThat(kubelet("node1")).isEmpty();
        Path kubeconfig = Files.copy(
                hosts.kubeconfig(),
                Files.createDirectory(folder.resolve("artifacts")).resolve("admin.conf"));
        CliResult ran = CliResult.typing(kubespray.environment(), "y\ny\ny\n\n", words("install"));
        Files.delete(kubeconfig);
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.err())
                .contains("snapshots of these virtual machines", "Playbook cluster.yml", "Install Kubernetes nodes")
                .containsSubsequence(
                        "Set up backups of this cluster now?",
                        hosts.host("node1").address() + ":6443",
                        "To set up backups: jangada setup --inventory");
        assertThat(ran.out())
                .contains(
                        "Kubespray 2.30.0 will run:\n  cluster.yml\n",
                        "VM snapshots before the run: yes",
                        "install of lab: done",
                        "1 of 1 ready",
                        "responds",
                        "1.34.3")
                .containsPattern("node2 +\\d+ +\\d+ +0 +0 +0 +0");
        assertThat(kubelet("node1")).isEqualTo("cluster.yml");
        assertThat(kubelet("node2")).isEqualTo("cluster.yml");
        assertThat(kubelet("node3")).isEmpty();
        assertThat(cluster("scale").err()).contains("already in the cluster");
    }

    @Test
    @Order(2)
    void whatKubesprayItselfRefusesIsAmongTheFindings() throws IOException {
        Path wrong = folder.resolve("wrong.yaml");
        Files.writeString(
                wrong,
                Files.readString(folder.resolve("hosts.yaml"))
                        .replaceFirst("  vars:\n", "  vars:\n    kube_network_plugin: own_plugin\n"));
        String checkout = " --kubespray " + folder.resolve("fake-kubespray");
        CliResult ran = cluster("check -o json --inventory " + wrong + checkout);
        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(5);
        assertThat(Json.mapper().readTree(ran.out()).findValuesAsText("text"))
                .anyMatch(text -> text.contains("Kubespray rejects node1: The selected choice is not supported"));
        assertThat(done("check" + checkout).out()).doesNotContain("Kubespray rejects");
    }

    @Test
    @Order(3)
    void twoHostsAreAddedAndTheOthersStayAsTheyAre() throws IOException {
        inventory("node2", "node3", "node4");
        assertThat(done("scale --yes" + hostKeys("node3", "node4")).err())
                .contains("Playbook facts.yml", "Playbook scale.yml");
        assertThat(kubelet("node2")).isEqualTo("cluster.yml");
        assertThat(kubelet("node3")).isEqualTo("scale.yml");
        assertThat(kubelet("node4")).isEqualTo("scale.yml");
    }

    @Test
    @Order(4)
    void oneHostIsRemoved() throws IOException {
        assertThat(cluster("remove-node node1 --yes").err()).contains("no installed host would be left");
        assertThat(cluster("remove-node all --yes").err()).contains("all is not in the inventory");
        assertThat(hosts.host("node4").read("/etc/resolv.conf")).contains("10.233.0.3");
        CliResult ran = done("remove-node node4 --yes");
        assertThat(ran.out())
                .contains(
                        "  /etc/nginx (node4)",
                        "masked systemd units: /etc/systemd/system/swap.target (node4)",
                        "jangada cluster remove-node node4 --sweep",
                        "Remove node4 from the inventory");
        assertThat(hosts.host("node4").read("/etc/resolv.conf").strip())
                .isEqualTo("nameserver " + hosts.host("node4").address());
        assertThat(hosts.host("node1").read("/run/drained")).isEqualTo("node4\n");
        assertThat(kubelet("node4")).isEmpty();
        assertThat(kubelet("node3")).isNotEmpty();
        inventory("node2", "node3");
    }

    @Test
    @Order(5)
    void anUpgradeGoesToTheNextReleaseAndNeedsABackup() throws IOException {
        kubespray.release("1.35.4", "3.6.10");
        settings("2.31.0");
        assertThat(cluster("install --yes").err())
                .contains(
                        "Kubernetes 1.34.3 is installed, but the inventory specifies 1.35.4",
                        "jangada cluster upgrade");
        assertThat(cluster("upgrade --yes").err()).contains("--without-backup");
        Path variables = Files.createDirectories(folder.resolve("group_vars")).resolve("all.yml");
        Files.writeString(variables, "upgrade_node_confirm: true\n");
        assertThat(cluster("upgrade --yes --without-backup").err()).contains("a person must confirm each node");
        CliResult ran = CliResult.typing(kubespray.environment(), "\nyes\n", words("upgrade --yes --without-backup"));
        Files.delete(variables);
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(ran.err()).contains("Playbook upgrade-cluster.yml", "Ready to upgrade node node1? Type");
        assertThat(ran.out()).contains("upgrade of lab: done", "1.35.4");
        assertThat(hosts.host("node1").read("/etc/etcd.env")).contains("etcd 3.6.10");
        settings("2.29.1");
        assertThat(cluster("upgrade --yes --without-backup").out()).contains("2.29.1", "2.31.0");
        settings("2.31.0");
    }

    @Test
    @Order(6)
    void aFailureIsExplainedWithoutSecretsAndTheRunContinues() throws IOException {
        hosts.host("node1").shell("touch /run/broken");
        CliResult ran = cluster("install --yes");
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.out())
                .contains(
                        "install of lab: failed",
                        "node1 failed at \"Kubeadm | Initialize first control plane node\": rc=1: ",
                        "Port 6443 is in use",
                        "only partly changed",
                        "jangada cluster install --vault-password-file");
        JsonNode runs = Json.mapper().readTree(cluster("runs -o json").out()).get("runs");
        assertThat(runs.findValuesAsText("state")).containsExactly("done", "done", "done", "done", "failed");
        String id = runs.get(4).get("id").asText();
        assertThat(cluster("log " + id).out()).contains("TASK [Kubeadm | Initialize", "kubeadm join", "********");
        assertThat(cluster("runs " + id).out()).contains("previous run: ", "only partly changed");
        try (Stream<Path> files = Files.walk(folder.resolve("state"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1))
                        .as(file.toString())
                        .doesNotContain(SECRETS);
            }
        }
        assertThat(ran.out() + ran.err()).doesNotContain(SECRETS);
        hosts.host("node1").shell("rm /run/broken");
        done("install --yes");
    }

    /** Meanwhile, no other run begins. The web pages of this machine show this one, and that it was interrupted. */
    @Test
    @Order(7)
    void ctrlCIsAskedForTwiceAndStopsAnsible() throws IOException {
        hosts.host("node1").shell("touch /run/slow");
        JavaCommand command = PackagedProgram.command();
        for (Map.Entry<String, String> variable : kubespray.environment().entrySet()) {
            command = command.withEnvironment(variable.getKey(), variable.getValue());
        }
        try (ChildJvm running = command.start(words("install --yes"));
                var pages = new RunningPages(kubespray.environment(), "--config", settings.toString())) {
            running.await(() -> running.err().contains("Install the control plane"), TIMEOUT);
            String run = "/hosts/runs/"
                    + Json.mapper()
                            .readTree(cluster("runs -o json").out())
                            .at("/runs")
                            .findValuesAsText("id")
                            .getLast();
            pages.await(run, "cluster install of lab: running", "Task ", "Install the control plane");
            // Another administrator, whose machine knows nothing of this run.
            var elsewhere = new HashMap<>(kubespray.environment());
            elsewhere.put("XDG_STATE_HOME", folder.resolve("elsewhere").toString());
            CliResult second = CliResult.withEnvironment(elsewhere, false, words("install --yes"));
            assertThat(second.code()).as(second.err()).isEqualTo(5);
            assertThat(second.err()).contains("Another run is changing these hosts", "cluster install, ");
            // The terminal was closed.
            running.signal("HUP");
            running.signal("INT");
            running.await(() -> running.err().contains("Press Ctrl-C again"), TIMEOUT);
            assertThat(running.alive()).isTrue();
            running.signal("INT");
            CommandResult ended = running.awaitEnd(TIMEOUT);
            assertThat(ended.exit()).as(ended.stderr()).isEqualTo(130);
            assertThat(ended.stdout()).contains("install of lab: interrupted", "only partly changed");
            pages.await(
                    run,
                    "cluster install of lab: interrupted",
                    "The hosts may be partially configured",
                    "jangada cluster install");
            assertThat(pages.read(run)).doesNotContain(SECRETS);
        }
        hosts.host("node1").shell("rm /run/slow");
    }

    @Test
    @Order(8)
    void aHostWithoutPowerStopsAnInstallBeforeItBeginsAndCanBeRemoved() throws IOException {
        hosts.host("node3").cutPower();
        CliResult ran = cluster("install --yes");
        assertThat(ran.code()).isEqualTo(1);
        assertThat(ran.err()).contains("Nothing was changed", "node3");
        assertThat(done("remove-node node3 --yes").out()).contains("node3 did not respond and still has its files");
        inventory("node2");
    }

    @Test
    @Order(9)
    void aResetShowsWhatIsLostAndWantsABackupAndTheName() throws IOException {
        CliResult plan = done("reset --dry-run");
        assertThat(plan.out())
                .contains("2 hosts", "deployment: 1", "\nNamespaces: shop\n", "  /etc/nginx (node1, node2)");
        assertThat(cluster("reset --yes").err()).contains("--without-backup");
        CliResult other = CliResult.typing(kubespray.environment(), "prod\n", words("reset --without-backup"));
        assertThat(other.code()).isEqualTo(5);
        Path inventory = Files.copy(folder.resolve("hosts.yaml"), folder.resolve("other.yaml"));
        CliResult elsewhere = CliResult.typing(
                kubespray.environment(), "lab\n", words("reset --without-backup --inventory " + inventory));
        assertThat(elsewhere.code())
                .as("the settings are for another inventory")
                .isEqualTo(5);
        assertThat(elsewhere.err()).contains("type its name (" + inventory + ")");
        assertThat(kubelet("node2")).isNotEmpty();
        CliResult ran = CliResult.typing(kubespray.environment(), "lab\n", words("reset --without-backup"));
        assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
        assertThat(kubelet("node1")).isEmpty();
        assertThat(kubelet("node2")).isEmpty();
        assertThat(ran.out()).contains("downloaded files: /tmp/releases (node1)", "jangada cluster reset --sweep");
        assertThat(hosts.host("node1").read("/etc/sysctl.d/99-sysctl.conf")).contains("vm.swappiness=1");
        assertThat(hosts.host("node1").read("/etc/resolv.conf")).doesNotContain("10.233.0.3", "cluster.local");
    }

    @Test
    @Order(10)
    void aSweepRemovesWhatKubesprayLeftAndNothingElse() {
        SystemdHost host = hosts.host("node1");
        host.shell("""
            mkdir -p /var/backups/etcd-2026-12-01_10:00:00 /etc/docker
            touch /var/backups/etcd-2026-12-01_10:00:00/snapshot.db /etc/docker/daemon.json /usr/local/bin/own-tool
            """);
        assertThat(done("reset --sweep --yes").out())
                .contains("programs: /usr/local/bin/etcdutl (node1, node2)", "groups: kube-cert", "Removed.")
                .containsOnlyOnce("copies of etcd's data, with all Secrets: /var/backups/etcd-2026-12-01");
        assertThat(host.shell("ls /etc/systemd/system; getent group")).doesNotContain("swap.target", "kube-cert");
        assertThat(host.has("/tmp/releases")).isFalse();
        assertThat(host.has("/usr/local/bin/etcdutl")).isFalse();
        assertThat(host.has("/var/backups/etcd-2026-12-01_10:00:00/snapshot.db"))
                .isTrue();
        assertThat(host.has("/etc/docker/daemon.json")).isTrue();
        assertThat(host.has("/usr/local/bin/own-tool")).isTrue();
        assertThat(done("reset --sweep --yes").err()).contains("nothing on the hosts that can be removed");
    }

    @Test
    @Order(11)
    void aMissingDownloadIsNamedAlthoughKubesprayHidesIt() throws IOException {
        HttpServer mirror = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mirror.start();
        try {
            String url = "http://127.0.0.1:" + mirror.getAddress().getPort() + "/runc";
            // The lab may run on a machine with cgroup v1, which kubelet 1.35 refuses by default.
            Files.writeString(
                    folder.resolve("group_vars/all.yml"), "kubelet_fail_cgroup_v1: false\nstand_in_url: " + url + "\n");
            assertThat(cluster("install --yes").out()).contains("Download item\": " + url, "404");
        } finally {
            mirror.stop(0);
        }
    }

    /** Ansible also reads the group_vars of a fork of Kubespray, which override those of the inventory. */
    @Test
    @Order(12)
    void aRunIsRefusedIfAnsibleReadsOtherValues() throws IOException {
        kubespray.commit("group_vars/all.yml", "kube_network_plugin: flannel\n");
        settings("2.31.0");
        CliResult ran = cluster("install --yes");
        assertThat(ran.code()).as(ran.out() + ran.err()).isEqualTo(5);
        assertThat(ran.out()).contains("different values of kube_network_plugin for node1, node2");
        assertThat(ran.err()).doesNotContain("Playbook");
    }

    @Test
    @Order(13)
    void afterATotalLossAnInstallationLeadsToTheRecovery() throws IOException {
        kubespray.commit("group_vars/all.yml", "{}\n");
        settings("2.31.0");
        Files.writeString(folder.resolve("group_vars/all.yml"), "kubelet_fail_cgroup_v1: false\n");
        var lost = new AwaitedCluster(
                Optional.of("uid"), "backup:latest", true, Optional.empty(), List.of(), List.of(), Map.of());
        Files.write(AwaitedCluster.fileBeside(settings), lost.bytes());

        assertThat(done("install --yes").err())
                .contains("jangada recover run --from backup:latest --config")
                .doesNotContain("jangada setup");
    }
}
