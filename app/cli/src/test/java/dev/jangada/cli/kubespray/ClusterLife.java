package dev.jangada.cli.kubespray;

import static dev.jangada.cli.kubespray.Scenario.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.kubespray.KubesprayLab;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The life of a cluster, from its installation to its reset. */
final class ClusterLife implements Scenario {

    /** The steps before which no API server works. */
    private static final Set<String> WITHOUT_API_SERVER = Set.of("init", "install", "recover");

    private static final List<String> FIRST_CONTROL_PLANE = List.of("node1", "node2", "node3");
    private static final List<String> LATER_CONTROL_PLANE = List.of("node2", "node3", "node5");
    private static final String WORKER = "node4";

    private final KubesprayLab lab;
    private final Workstation admin;
    private final String oldVersion;
    private final String newVersion;

    ClusterLife(KubesprayLab lab) {
        this.lab = lab;
        this.admin = new Workstation(lab);
        this.oldVersion = lab.kubernetesVersions().getFirst();
        this.newVersion = lab.kubernetesVersions().getLast();
    }

    @Override
    public List<Step> steps() {
        return List.of(
                new Step("init", this::init),
                new Step("install", this::install),
                new Step("mirror", this::findMissingDownloads),
                new Step("grow", this::grow),
                new Step("reboot", this::reboot),
                new Step("backup", this::backUp),
                new Step("lose-quorum", this::loseQuorum),
                new Step("recover", this::recover),
                new Step("lose-node", this::loseFirstNode),
                new Step("replace", this::replaceFirstNode),
                new Step("upgrade", this::upgrade),
                new Step("remove-node", this::removeWorker),
                new Step("reset", this::reset));
    }

    @Override
    public void afterBoot(String step) {
        if (!WITHOUT_API_SERVER.contains(step)) {
            admin.awaitApiServer();
        }
    }

    private void init() throws IOException {
        admin.init("node1", oldVersion);
        admin.jangada("cluster", "check", "--connect");
    }

    private void install() {
        admin.jangada("cluster", "install", "--yes");
        admin.kubectl("create", "configmap", "orders", "--from-literal=count=42")
                .orFail();
        awaitCluster(oldVersion, "node1");
    }

    /** The list has what Kubespray really asked the mirror for, and the check finds all that the mirror lacks. */
    private void findMissingDownloads() throws IOException {
        List<String> listed = admin.jangada("cluster", "downloads")
                .lines()
                .skip(1)
                .map(line -> line.replaceFirst(".* (https://)?[^/]+(/\\S+)$", "$2")
                        .replaceFirst("^(.*):", "/v2$1/manifests/"))
                .toList();
        JsonNode json = BackupFixture.json(admin.jangada("cluster", "downloads", "-o", "json"));
        assertThat(List.of("/files/0/source", "/images/0/source", "/images/0/location"))
                .as("the fields that the manual uses")
                .allMatch(field -> json.at(field).isTextual());
        // The requests of Jangada's own check come from Python-urllib.
        String requests =
                "grep -v -e /apt/ -e sha256: -e Python-urllib /var/log/mirror.log | awk '$9 == 200 {print $7}' | sort -u";
        assertThat(lab.run(KubesprayLab.MIRROR, requests).orFail().lines()).containsExactlyInAnyOrderElementsOf(listed);

        String variables = "inventory/group_vars/all.yml";
        String addOns = "enable_dns_autoscaler: true\nhelm_enabled: true\n";
        admin.replace(variables, "enable_dns_autoscaler: false\n", addOns);
        CommandResult check = admin.tryJangada("cluster", "check", "--connect");
        admin.replace(variables, addOns, "enable_dns_autoscaler: false\n");
        assertThat(check.exit()).isEqualTo(5);
        assertThat(check.stdout().lines().filter(line -> line.contains("HTTP 404")))
                .satisfiesExactlyInAnyOrder(
                        file -> assertThat(file).contains("/get.helm.sh/helm-v"),
                        image -> assertThat(image).contains("/cpa/cluster-proportional-autoscaler:"));
    }

    private void grow() throws IOException {
        admin.writeInventory(FIRST_CONTROL_PLANE, List.of(WORKER));
        admin.jangada("cluster", "scale", "--yes");
        awaitCluster(oldVersion, "node1", "node2", "node3", WORKER);
        assertWorkerKnows(FIRST_CONTROL_PLANE);
    }

    private void reboot() {
        List<String> hosts = List.of("node1", "node2", "node3", WORKER);
        // /run is empty after a reboot. The connection can end before the command answers.
        hosts.forEach(host -> lab.run(host, "touch /run/before-reboot && systemctl reboot"));
        hosts.forEach(host -> await(
                host + " is up again",
                () -> lab.run(host, "test ! -e /run/before-reboot").exit() == 0));
        awaitCluster(oldVersion, hosts.toArray(String[]::new));
        // The status of Pods can be from before the reboot, so ask for new ones.
        admin.kubectl("-n", "kube-system", "rollout", "restart", "deployment/coredns")
                .orFail();
        admin.kubectl("-n", "kube-system", "rollout", "status", "deployment/coredns", "--timeout=10m")
                .orFail();
        awaitDns();
    }

    private void backUp() throws IOException {
        admin.addRepository();
        admin.jangada("repository", "init");
        backUpAndVerify();
    }

    private void backUpAndVerify() {
        admin.jangada("backup", "create");
        admin.jangada("backup", "verify");
    }

    private void loseQuorum() {
        for (String host : List.of("node2", "node3")) {
            lab.run(host, "systemctl stop etcd && rm -r /var/lib/etcd/member").orFail();
        }
        assertThat(admin.kubectl("create", "configmap", "without-quorum", "--request-timeout=15s")
                        .exit())
                .isNotZero();
    }

    private void recover() {
        admin.jangada("recover", "plan");
        admin.jangada("recover", "run", "--yes");
        awaitCluster(oldVersion, "node1", "node2", "node3", WORKER);
    }

    private void loseFirstNode() {
        backUpAndVerify();
        // The connection ends with the host. If the lab boots it again, it must not rejoin.
        var _ = lab.run("node1", "systemctl disable etcd kubelet containerd && systemctl poweroff --force");
    }

    private void replaceFirstNode() throws IOException {
        // Jangada refuses to remove an unreachable node that is still Ready.
        String server = "--server=https://" + lab.address("node2") + ":6443";
        await(
                "node1 is NotReady",
                () -> admin.kubectl(server, "get", "node", "node1").stdout().contains("NotReady"));
        admin.jangada("cluster", "remove-node", "node1", "--yes");
        admin.writeInventory(LATER_CONTROL_PLANE, List.of(WORKER));
        admin.jangada("cluster", "scale", "--yes");
        awaitCluster(oldVersion, "node2", "node3", WORKER, "node5");
        assertWorkerKnows(LATER_CONTROL_PLANE);
    }

    private void upgrade() throws IOException {
        backUpAndVerify();
        admin.replace("inventory/group_vars/all.yml", "kube_version: " + oldVersion, "kube_version: " + newVersion);
        admin.jangada("cluster", "upgrade", "--yes");
        awaitCluster(newVersion, "node2", "node3", WORKER, "node5");
    }

    private void removeWorker() throws IOException {
        admin.jangada("cluster", "remove-node", WORKER, "--yes");
        admin.writeInventory(LATER_CONTROL_PLANE, List.of());
        awaitCluster(newVersion, "node2", "node3", "node5");
    }

    private void reset() {
        backUpAndVerify();
        admin.jangada("cluster", "reset", "--sweep", "--yes");
        for (String host : LATER_CONTROL_PLANE) {
            assertThat(lab.run(
                                    host,
                                    "ls -d /etc/kubernetes /var/lib/etcd /etc/sysctl.conf; grep -F 10.233. /etc/resolv.conf")
                            .stdout())
                    .as("what is left on %s", host)
                    .isEqualTo("/etc/sysctl.conf\n");
        }
    }

    /** Waits until exactly these nodes are ready with this version, and checks that the data is still there. */
    private void awaitCluster(String version, String... nodes) {
        List<String> expected =
                Stream.of(nodes).map(node -> node + " Ready v" + version).toList();
        await(
                "the nodes are " + expected,
                () -> admin.kubectl("get", "nodes", "--no-headers")
                        .stdout()
                        .lines()
                        .map(line -> line.replaceFirst("^(\\S+) +(\\S+) .* (\\S+)$", "$1 $2 $3"))
                        .toList()
                        .equals(expected));
        assertThat(admin.kubectl("get", "configmap", "orders", "-o", "jsonpath={.data.count}")
                        .orFail())
                .isEqualTo("42");
    }

    /** Waits until CoreDNS can be reached through its Service, which also needs kube-proxy. */
    private void awaitDns() {
        String query = "curl --silent --max-time 5 http://10.233.0.3:9153/metrics | grep -q coredns_build_info";
        await("CoreDNS answers on " + WORKER, () -> lab.run(WORKER, query).exit() == 0);
    }

    /** A worker reaches the API servers through its own nginx. */
    private void assertWorkerKnows(List<String> controlPlane) {
        assertThat(lab.run(WORKER, "grep -Eo '[0-9.]+:6443' /etc/nginx/nginx.conf | grep -v ^127")
                        .orFail()
                        .lines())
                .containsExactlyInAnyOrderElementsOf(controlPlane.stream()
                        .map(host -> lab.address(host) + ":6443")
                        .toList());
    }
}
