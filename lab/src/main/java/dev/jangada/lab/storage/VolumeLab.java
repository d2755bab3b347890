package dev.jangada.lab.storage;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.LabException;
import dev.jangada.lab.LabHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Run;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.HostClusterOptions;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A kubeadm cluster with one control plane node, in which Pods run on every node and have real volumes. The default storage class is
 * {@code local-path}; {@code local-volume} makes {@code local} instead of {@code hostPath} volumes, and {@code local-pattern} names directories after the label {@code app}. Needs root.
 *
 * <p>Pods have no network without {@link PodNetwork}, so the provisioners run as systemd services on {@code node1}.
 */
public final class VolumeLab implements AutoCloseable {

    /** BusyBox. Without a command, it waits until it is stopped. */
    public static final String SHELL_IMAGE = "lab.test/shell:1";

    /** Where the local-path provisioner creates volumes on every node. It is on this machine's file system, so never freeze it. */
    public static final String LOCAL_PATH = "/opt/local-path-provisioner";

    static final String CEPH_DATA = "/var/lib/lab-ceph";
    static final String KUBECONFIG = "--kubeconfig=/etc/kubernetes/admin.conf";

    private static final String CSI_DATA = "/var/lib/fake-csi";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final HostCluster cluster;

    private VolumeLab(HostCluster cluster) {
        this.cluster = cluster;
    }

    /** Starts {@code node1} and so many workers. They end with this JVM. */
    public static VolumeLab start(int workers) {
        return start(Run.newFolder("hosts-"), workers, false);
    }

    /** The same with another layout than kubeadm's. */
    public static VolumeLab start(Layout layout, int workers) {
        return start(Run.newFolder("hosts-"), options -> options.layout(layout), workers, false);
    }

    /** The same with a cluster that kubeadm installs with other options. */
    public static VolumeLab start(UnaryOperator<HostClusterOptions> installer, int workers) {
        return start(Run.newFolder("hosts-"), installer, workers, false);
    }

    /** Starts the hosts in a directory; detached ones outlive this JVM. */
    public static VolumeLab start(Path folder, int workers, boolean detached) {
        return start(folder, options -> options.layout(Layout.KUBEADM), workers, detached);
    }

    /** Destroys the hosts with their volumes, and starts newly installed ones with the same names and addresses. */
    public VolumeLab reinstall() {
        String subnet = cluster.subnet();
        int workers = cluster.hosts().size() - 1;
        close();
        return start(Run.newFolder("hosts-"), options -> options.reinstalledAt(subnet), workers, false);
    }

    private static VolumeLab start(
            Path folder, UnaryOperator<HostClusterOptions> installer, int workers, boolean detached) {
        var lab = new VolumeLab(HostCluster.start(
                folder,
                options -> installer
                        .apply(options)
                        .kubernetes()
                        .workers(workers)
                        .mounted(LOCAL_PATH)
                        .mounted(CSI_DATA)
                        .mounted(CEPH_DATA),
                detached));
        try {
            lab.install(workers);
            return lab;
        } catch (RuntimeException e) {
            lab.close();
            throw e;
        }
    }

    private void install(int workers) {
        if (workers > 0) {
            kubectl("patch", "node", "node1", "--patch", "{\"spec\": {\"taints\": null}}");
        }
        importImage("shell-image");
        apply("local-path-storage", resource("local-path.yaml"));
        startService("local-path-provisioner", "start", KUBECONFIG, "--service-account-name=default");
    }

    /**
     * Adds the storage class and the snapshot class {@code fake-csi}, whose volumes are on {@code node1}. The sidecars and the snapshot
     * controller are the real ones; the driver behind them is {@code lab/tools/storage/fake-csi}. Building them takes minutes, so the
     * gate does not use this.
     */
    public void installCsi() {
        var driver = new CsiDriver(this, "fake-csi", List.of());
        driver.startController();
        driver.register(cluster.host("node1"));
    }

    /** Adds workers with their own kernel. Of the images so far, they get only {@link #SHELL_IMAGE}. */
    List<KernelHost> addKernelNodes(int count) {
        List<KernelHost> added = cluster.addKernelNodes(count);
        importImage("shell-image");
        return added;
    }

    /** Lets the kubelet of {@code node1} give each Pod a control group, as it does outside the lab. That restarts the control plane. */
    public void useGroupsForPods() {
        SystemdHost host = cluster.host("node1");
        var _ = host.shell(
                "sed -i 's/cgroupsPerQOS: false/cgroupsPerQOS: true/' /var/lib/kubelet/config.yaml; systemctl restart kubelet");
        String hasMoved =
                "for name in etcd kube-apiserver kube-controller kube-scheduler; do grep -q /kubepods/ /proc/$(pgrep -x $name)/cgroup; done";
        Wait.until(
                TIMEOUT,
                () -> host.run("sh", "-ec", hasMoved).exit() == 0
                        && tryKubectl("", "get", "--raw=/readyz").exit() == 0,
                () -> new LabException(
                        "the control plane does not return:\n" + host.shell("journalctl -n 30 -u kubelet")));
    }

    /** The directories in which the CSI driver keeps its volumes and snapshots, for example {@code snapshots/NAME}. */
    public List<String> csiDirectories() {
        return cluster.host("node1")
                .shell("find " + CSI_DATA + " -mindepth 2 -maxdepth 2 -printf '%P\\n' | sort")
                .lines()
                .toList();
    }

    /** Makes {@link Postgres#IMAGE} available on all nodes. */
    public void installPostgres() {
        importImage("postgres-image");
    }

    /** Makes the images of all {@link Bank banks} available on all nodes. Making them takes minutes, so only nightly tests use this. */
    public void installDatabases() {
        installPostgres();
        importImage("databases-image");
    }

    /** The same, and {@code lab.test/applications:1} with Redis, RabbitMQ, MySQL, Gitea and WordPress. */
    public void installApplications() {
        installDatabases();
        importImage("applications-image");
    }

    /** Makes the image in an archive of this machine available on all nodes. */
    public void importImage(Path archive) throws IOException {
        byte[] image = Files.readAllBytes(archive);
        cluster.onEachNode(host -> host.run(image, "ctr", "--namespace", "k8s.io", "images", "import", "--local", "-")
                .orFail());
    }

    void importImage(String part) {
        String archive = cluster.share(part);
        cluster.onEachNode(host -> host.shell("ctr --namespace k8s.io images import --local " + archive));
    }

    void startService(String part, String... arguments) {
        startService(cluster.host("node1"), part, part, arguments);
    }

    void startService(LabHost host, String unit, String part, String... arguments) {
        host.write("/etc/systemd/system/" + unit + ".service", """
                [Unit]
                StartLimitIntervalSec=0

                [Service]
                ExecStart=%s %s
                Restart=always
                RestartSec=2

                [Install]
                WantedBy=multi-user.target
                """.formatted(
                        cluster.share(part), String.join(" ", arguments)));
        var _ = host.shell("systemctl enable --now " + unit);
    }

    /** The hosts, with their inventory and kubeconfig. */
    public HostCluster cluster() {
        return cluster;
    }

    /** Runs kubectl as the administrator, and returns its output. It must succeed. */
    public String kubectl(String... arguments) {
        return tryKubectl("", arguments).orFail();
    }

    /** Runs kubectl as the administrator, with a text as its standard input. */
    public CommandResult tryKubectl(String input, String... arguments) {
        Stream<String> program = Stream.of(
                Parts.path("kubectl").toString(),
                "--kubeconfig=" + cluster.kubeconfig(),
                "--cache-dir=" + cluster.kubeconfig().resolveSibling("cache"));
        return CommandResult.of(
                Stream.concat(program, Stream.of(arguments)).toList(), input.getBytes(StandardCharsets.UTF_8));
    }

    /** Applies manifests in a namespace, which is created if it is missing. */
    public void apply(String namespace, String manifests) {
        String path = "/api/v1/namespaces/" + namespace;
        if (!cluster.api().answers(path)) {
            kubectl("create", "namespace", namespace);
        }
        // The API server refuses Pods until then.
        Wait.until(
                TIMEOUT,
                () -> cluster.api().answers(path + "/serviceaccounts/default"),
                () -> new LabException(namespace + " has no default ServiceAccount"));
        var _ = tryKubectl(manifests, "apply", "--namespace", namespace, "--filename=-")
                .orFail();
    }

    /** Runs a shell script in the first container of a Pod, and returns its output. It must succeed. */
    public String exec(String namespace, String pod, String script) {
        return kubectl("exec", "--namespace", namespace, pod, "--", "sh", "-ec", script);
    }

    /** Waits until a Pod exists and is ready, and returns the name of its node. */
    public String awaitReady(String namespace, String pod) {
        String path = "/api/v1/namespaces/" + namespace + "/pods/" + pod;
        Wait.until(
                TIMEOUT,
                () -> cluster.api().answers(path)
                        && cluster.api()
                                .get(path)
                                .at("/status/containerStatuses/0/ready")
                                .asBoolean(),
                () -> new LabException("%s/%s is not ready:\n%s%s"
                        .formatted(
                                namespace,
                                pod,
                                tryKubectl("", "logs", "--namespace", namespace, pod, "--tail=20")
                                        .stdout(),
                                diagnosis())));
        return cluster.api().get(path).at("/spec/nodeName").asText();
    }

    /** Deletes a namespace, and waits until the provisioners have deleted its volumes. */
    public void deleteNamespace(String namespace) {
        cluster.api().delete("/api/v1/namespaces/" + namespace);
        Wait.until(
                TIMEOUT,
                () -> !cluster.api().answers("/api/v1/namespaces/" + namespace)
                        && !cluster.api()
                                .get("/api/v1/persistentvolumes")
                                .findValuesAsText("namespace")
                                .contains(namespace),
                () -> new LabException(namespace + " or one of its volumes still exists:\n" + diagnosis()));
    }

    /** The Pods, volumes and warnings of the cluster, for the message of a failed test. */
    public String diagnosis() {
        return tryKubectl("", "get", "pods,pvc,pv", "--all-namespaces", "--output=wide")
                        .stdout()
                + tryKubectl("", "events", "--all-namespaces", "--types=Warning")
                        .stdout();
    }

    static String resource(String name) {
        try (InputStream text = Objects.requireNonNull(VolumeLab.class.getResourceAsStream(name), name)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Cuts the power of all hosts, and deletes their disks and volumes. */
    @Override
    public void close() {
        cluster.close();
    }
}
