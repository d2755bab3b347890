package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.HostClusterOptions;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cluster of lab hosts with a backup and marker objects, and what the test of every repair asserts. Every command is printed with its
 * output, and a failed assertion includes the logs of the hosts.
 */
public final class RepairLab implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final Duration CAUSE_TIMEOUT = Duration.ofSeconds(90);
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf --request-timeout=10s ";
    private static final String MARKERS =
            "get configmaps,secrets --selector=marker --output=jsonpath='{.items[*].metadata.uid} {.items[*].data}'";

    /** Names, modes, owners, link targets and contents of the configuration files. */
    private static final String FILES = """
            places=$(ls -d /etc/kubernetes /etc/ssl/etcd /etc/etcd.env /etc/systemd/system /root/.kube/config \
              /var/lib/kubelet/pki /var/lib/kubelet/*.yaml /var/lib/kubelet/*.env 2>/dev/null || :)
            find $places -name '.jangada-*' -prune -o -printf '%p %m %u %l\\n' -type f -exec sha256sum {} + | sort
            """;

    private static final String LOGS = """
            journalctl --no-pager --quiet --lines=8 --unit=kubelet --unit=etcd | cut -c 1-300
            for pod in /var/log/pods/kube-system_*/*; do tail -v -n 4 "$pod/$(ls -t "$pod" | head -n 1)" | cut -c 1-300; done
            """;

    private final HostCluster cluster;
    private final Path folder;
    private final BackupFixture backups;
    private final String markers;
    private Path inventory;

    /**
     * Takes a backup of a running cluster, between the creation of two marker objects: a restore of that backup would lose the second.
     *
     * @param cluster is closed with this
     * @param folder an empty directory for settings, repository and state
     */
    public RepairLab(HostCluster cluster, Path folder) throws IOException {
        this.cluster = cluster;
        this.folder = folder;
        this.inventory = cluster.inventory();
        this.backups = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        backups.init();
        mark("Secret", "secrets");
        backup();
        mark("ConfigMap", "configmaps");
        this.markers = kubectl(MARKERS);
        assertThat(markers).contains("bWFya2Vy");
    }

    /** Three control plane nodes that the real kubeadm installed. */
    public static RepairLab kubeadm(Path folder) throws IOException {
        return start(folder, options -> options.masters(3).layout(Layout.KUBEADM));
    }

    /** Three control plane nodes as Kubespray leaves them, with etcd as a service. */
    public static RepairLab kubespray(Path folder) throws IOException {
        return start(folder, options -> options.masters(3).kubernetes());
    }

    /** Any other cluster with Kubernetes. */
    public static RepairLab start(Path folder, Consumer<HostClusterOptions> options) throws IOException {
        HostCluster cluster = HostCluster.start(options);
        try {
            return new RepairLab(cluster, folder);
        } catch (IOException | RuntimeException | AssertionError e) {
            cluster.close();
            throw e;
        }
    }

    private void mark(String kind, String resource) {
        ObjectNode object = TestObjects.object(kind, "marker-" + UUID.randomUUID());
        object.withObject("/metadata/labels").put("marker", "true");
        object.putObject("data").put("value", "bWFya2Vy");
        cluster.api().post("/api/v1/namespaces/default/" + resource, object);
    }

    public HostCluster cluster() {
        return cluster;
    }

    /** Lets later commands use another inventory, for example after addresses have changed. */
    public void useInventory(Path other) {
        inventory = other;
    }

    /** Takes another backup. */
    public void backup() {
        backups.must(withInventory("backup", "create"));
    }

    /** Runs {@code jangada} in this process, with the settings and the inventory. */
    public CliResult jangada(String... words) {
        long start = System.nanoTime();
        CliResult result = backups.run(withInventory(words));
        System.out.printf(
                "$ jangada %s # exit %d, %d s%n%s%s%n",
                String.join(" ", words),
                result.code(),
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                result.err(),
                result.out());
        return result;
    }

    /** The same, which must exit with 0. */
    public CliResult succeeds(String... words) {
        CliResult result = jangada(words);
        assertThat(result.code()).as(() -> result.err() + result.out() + logs()).isZero();
        return result;
    }

    private String[] withInventory(String... words) {
        return Stream.concat(Stream.of(words), Stream.of("--inventory", inventory.toString()))
                .toArray(String[]::new);
    }

    /** Runs kubectl with {@code admin.conf} on the first node, and repeats it while the API is starting. */
    public String kubectl(String arguments) {
        var last = new AtomicReference<>("");
        Wait.until(
                TIMEOUT,
                () -> {
                    CommandResult result = cluster.hosts().getFirst().run("sh", "-c", KUBECTL + arguments);
                    last.set(result.exit() == 0 ? result.stdout() : result.stderr());
                    return result.exit() == 0;
                },
                () -> new IllegalStateException("kubectl " + arguments + ": " + last.get() + logs()));
        return Objects.requireNonNull(last.get());
    }

    /** The codes of the causes that {@code recover plan} finds, root cause first. */
    public List<String> causes() {
        return BackupFixture.json(backups.run(withInventory("recover", "plan", "--output", "json"))
                        .out())
                .path("causes")
                .valueStream()
                .map(cause -> cause.path("code").asText())
                .toList();
    }

    /** Waits until a cause is the first of the diagnosis, because components take some seconds to fail. */
    public void awaitCause(String code) {
        Wait.until(
                CAUSE_TIMEOUT,
                () -> causes().indexOf(code) == 0,
                () -> new IllegalStateException(code + " is not the first cause:\n"
                        + jangada("recover", "plan").out() + logs()));
    }

    /** Waits until the diagnosis has exactly these causes. */
    public void awaitCauses(String... codes) {
        Wait.until(
                CAUSE_TIMEOUT,
                () -> causes().equals(List.of(codes)),
                () -> new IllegalStateException(jangada("recover", "plan").out() + logs()));
    }

    /** Asserts that a cause is the headline, and that {@code recover run --yes} repairs it without losing an object. */
    public CliResult assertRepairs(String cause) {
        return assertRepairs(cause, ExitCode.DONE);
    }

    /** The same for a repair that may leave a part to the user. */
    public CliResult assertRepairs(String cause, ExitCode expected) {
        awaitCause(cause);
        CliResult result = jangada("recover", "run", "--yes");
        assertThat(result.code()).as(() -> result.err() + result.out() + logs()).isEqualTo(expected.code());
        assertHealthy();
        return result;
    }

    /** Asserts that no cause is found, no host is locked, and both marker objects are unchanged. */
    public void assertHealthy() {
        assertThat(causes()).as(() -> jangada("recover", "plan").out() + logs()).isEmpty();
        assertUnlocked();
        assertThat(kubectl(MARKERS)).isEqualTo(markers);
    }

    private void assertUnlocked() {
        assertThat(cluster.hosts()).noneMatch(host -> host.isOn() && host.has("/var/lib/jangada/recovery/active"));
    }

    /** Asserts that kubeadm accepts all certificates, and that the last node can be reset and join again. Takes about a minute. */
    public void assertKubeadmWorks() {
        // Only the node of "kubeadm init" has super-admin.conf.
        cluster.all(host -> assertThat(
                        host.shell("kubeadm certs check-expiration 2>&1").replace("!MISSING! super-admin.conf", ""))
                .contains("apiserver")
                .doesNotContain("<invalid>", "!MISSING!", "Error reading configuration"));
        SystemdHost first = cluster.hosts().getFirst();
        SystemdHost last = cluster.hosts().getLast();
        String key = first.shell("kubeadm init phase upload-certs --upload-certs | tail -n 1")
                .strip();
        String join = first.shell("kubeadm token create --print-join-command").strip();
        String address = last.shell(
                        "sed -n 's/.*--advertise-address=//p' /etc/kubernetes/manifests/kube-apiserver.yaml")
                .strip();
        var _ = last.shell("kubeadm reset --force");
        var _ = kubectl("delete node --ignore-not-found " + last.name());
        CommandResult joined = last.run(
                "sh",
                "-c",
                join + " --control-plane --certificate-key " + key + " --apiserver-advertise-address " + address
                        + " --ignore-preflight-errors SystemVerification,FileExisting-iptables,ImagePull 2>&1");
        assertThat(joined.exit()).as(() -> joined.stdout() + logs()).isZero();
        var _ = kubectl("wait --for=condition=Ready --timeout=5s node/" + last.name());
        assertThat(kubectl(MARKERS)).isEqualTo(markers);
    }

    /**
     * Runs a command, kills it with SIGKILL after its first step, and kills {@code recover resume} after each further step. The last resume
     * must leave a healthy cluster.
     *
     * @param command for example {@code recover run}; {@code --yes} is added
     */
    public void assertResumesAfterEachStep(String... command) {
        Path run = killAfter(1, command);
        for (int step = 2; step < steps(run).size() - 1; step++) {
            var _ = killAfter(step, "recover", "resume");
        }
        assertThat(jangada("recover", "status").code()).as("unfinished").isEqualTo(3);
        var _ = succeeds("recover", "resume", "--yes");
        assertHealthy();
    }

    /**
     * For each step: runs a command, kills it with SIGKILL after that step, and asserts that {@code recover abort} restores all
     * configuration files. At the end, the command must still succeed.
     *
     * @param prepare called before each run; waits until the cause is found again, and causes it again if an abort cannot undo the repair
     * @param command for example {@code recover run}; {@code --yes} is added
     */
    public void assertAbortsAfterEachStep(Runnable prepare, String... command) {
        int steps = Integer.MAX_VALUE;
        for (int step = 1; step < steps - 1; step++) {
            prepare.run();
            List<String> before = files();
            steps = steps(killAfter(step, command)).size();
            var _ = succeeds("recover", "abort", "--yes");
            assertUnlocked();
            assertThat(files()).as("after step %d", step).isEqualTo(before);
        }
        prepare.run();
        var _ = succeeds(withYes(command));
        assertHealthy();
    }

    private List<String> files() {
        return cluster.hosts().stream()
                .flatMap(host -> host.shell(FILES).lines().map(line -> host.name() + " " + line))
                .toList();
    }

    private static String[] withYes(String... command) {
        return Stream.concat(Stream.of(command), Stream.of("--yes")).toArray(String[]::new);
    }

    /**
     * Starts a command in a process of its own, and kills it when its journal shows that a step has ended on all hosts. The next step has
     * usually begun by then. The last two steps, the checks and the unlock, are too close to the end of the process, so it is killed during
     * the checks instead.
     *
     * @param step its number, from 1
     * @return the directory of the run
     */
    public Path killAfter(int step, String... command) {
        Optional<Path> earlier = newestRun().filter(_ -> !List.of(command).contains("resume"));
        try (ChildJvm child = backups.start(withInventory(withYes(command)))) {
            child.await(
                    () -> newestRun()
                            .filter(run -> !earlier.equals(Optional.of(run)) && hasEnded(run, step))
                            .isPresent(),
                    TIMEOUT);
            child.kill();
            System.out.printf(
                    "$ jangada %s # killed after step %d%n%s%n", String.join(" ", command), step, child.err());
        }
        return newestRun().orElseThrow();
    }

    private Optional<Path> newestRun() {
        Path runs = folder.resolve("state/jangada/recoveries");
        if (!Files.isDirectory(runs)) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.list(runs)) {
            return all.filter(run -> Files.exists(run.resolve("journal.jsonl"))).max(Comparator.naturalOrder());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasEnded(Path run, int number) {
        JsonNode steps = steps(run);
        JsonNode step = steps.get(Math.min(number, steps.size() - 2) - 1);
        String journal = read(run.resolve("journal.jsonl"));
        long ended = journal.substring(0, journal.lastIndexOf('\n') + 1)
                .lines()
                .map(BackupFixture::json)
                .filter(line -> line.path("step").equals(step.path("step")))
                .filter(line ->
                        Set.of("end", "is-done").contains(line.path("event").asText()))
                .map(line -> line.path("host").asText())
                .distinct()
                .count();
        return ended >= Math.max(1, step.path("hosts").size());
    }

    private static JsonNode steps(Path run) {
        return BackupFixture.json(read(run.resolve("plan.json"))).path("steps");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last lines of the logs of the kubelet, etcd and the static Pods on all hosts. */
    public String logs() {
        return cluster.hosts().stream()
                .filter(SystemdHost::isOn)
                .map(host -> "\n--- " + host.name() + "\n"
                        + host.run("sh", "-c", LOGS).stdout())
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
