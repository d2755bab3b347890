package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.LabException;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.pki.Identity;
import dev.jangada.operations.fleet.Fleet;
import dev.jangada.operations.fleet.FleetReader;
import dev.jangada.operations.fleet.MemberStatus;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The chart on a real kubelet, with the real image. It backs up its own cluster and two other control planes into S3.
 *
 * <p>Lab Pods have only the network of their host, so SSH forwards the loopback ports of this machine's servers to the same ports there.
 */
@Tag("nightly")
@Tag("packages")
@Standalone
@Tag("root")
@Timeout(1200)
final class ChartOnHostTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String PASSWORD = "a senha do farol";
    private static final List<String> NAMES = List.of("home", "north", "south");

    private final Path folder;
    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final S3Gateway s3 = open(S3Gateway.start());
    private final ControlPlane north = open(ControlPlane.start(options -> options.withoutControllerManager()));
    private final ControlPlane south = open(ControlPlane.start(options -> options.withoutControllerManager()));
    private final FaultProxy toNorth = open(FaultProxy.before(north));
    private final FakeReceiver webhook = open(FakeReceiver.start());
    private final HostCluster home =
            open(HostCluster.start(options -> options.masters(1).kubernetes().disk(2_048)));
    private final SystemdHost host = home.host("node1");
    private final PackageHost shell = new PackageHost(host);

    ChartOnHostTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
    }

    private <T extends AutoCloseable> T open(T server) {
        started.push(server);
        return server;
    }

    @AfterEach
    void stop() throws Exception {
        while (!started.isEmpty()) {
            started.pop().close();
        }
    }

    @Test
    void aFleetSurvivesAKilledJobAndReportsAClusterThatIsDown() throws Exception {
        forwardPorts();
        createRepositoriesAndSecrets();
        install(false);
        NAMES.forEach(name -> start(name, "first"));
        for (String name : NAMES) {
            assertThat(await(name, "first", "Complete"))
                    .containsPattern("step prune +done")
                    .doesNotContain("warning");
        }
        assertThat(overview(Duration.ZERO)).containsExactly("home ok", "north ok", "south ok");
        assertThat(webhook.requests()).isEmpty();

        south.apiServer().kill();
        start("south", "down");
        killWhileItHoldsALock();
        await("south", "down", "Failed");
        assertThat(overview(Duration.ofHours(5)))
                .as("after the time limit of the killed run")
                .containsExactly("south down cluster-down run-failed", "north degraded run-unfinished", "home ok");
        assertThat(webhook.requests())
                .isNotEmpty()
                .allSatisfy(request -> assertThat(request.body())
                        .containsPattern("\"cluster\": ?\"south\"")
                        .containsPattern("\"state\": ?\"problem\""));

        start("north", "soon");
        assertThat(await("north", "soon", "Complete"))
                .as("the holder of a fresh lock may be alive")
                .containsPattern("step create +done")
                .containsPattern("step prune +skipped");
        assertThat(webhook.requests())
                .as("the next run reports the killed one")
                .extracting(request -> Stream.of("cluster", "topic", "state")
                        .map(field -> request.json().path(field).asText())
                        .collect(Collectors.joining(" ")))
                .containsOnlyOnce("north scheduled-run problem");
        for (Path lock : locks()) {
            Files.setLastModifiedTime(lock, FileTime.from(Instant.now().minus(Duration.ofDays(1))));
        }
        start("north", "next-night");
        assertThat(await("north", "next-night", "Complete"))
                .containsPattern("step forget +done")
                .containsPattern("step prune +done");
        assertThat(locks()).isEmpty();

        install(true);
        awaitRecorderAndWebUi();

        host.cutPower();
        assertThat(jangada(
                        "",
                        "get",
                        "secrets",
                        "-n",
                        "jangada",
                        "--from",
                        "backup:latest",
                        "--fleet",
                        fleet().toString(),
                        "--cluster",
                        "home"))
                .contains("north", "south");
    }

    private void forwardPorts() throws IOException {
        var command = new ArrayList<>(
                List.of("ssh", "-F", home.sshConfiguration().toString(), "-o", "ExitOnForwardFailure=yes"));
        for (String url :
                List.of(s3.endpoint(), toNorth.url(), south.apiServer().url(), webhook.url())) {
            command.addAll(List.of(
                    "-R",
                    "127.0.0.1:%1$d:127.0.0.1:%1$d".formatted(URI.create(url).getPort())));
        }
        command.addAll(List.of("node1", "touch /tmp/forwarded; cat"));
        Process ssh = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        started.push(ssh::destroy);
        Wait.until(
                TIMEOUT,
                () -> host.has("/tmp/forwarded") || !ssh.isAlive(),
                () -> new LabException("ssh has not connected"));
        assertThat(ssh.isAlive()).isTrue();
    }

    private Path fleet() {
        return folder.resolve("fleet");
    }

    private String url(String name) {
        return "s3:" + s3.endpoint() + "/backups/" + name;
    }

    /** Runs the packaged program on this machine, as on an administrator's workstation. */
    private String jangada(String input, String... words) {
        Stream<String> program = Stream.of(
                "env",
                "-i",
                "HOME=" + folder,
                "AWS_ACCESS_KEY_ID=" + s3.accessKey(),
                "AWS_SECRET_ACCESS_KEY=" + s3.secretKey(),
                PackageHost.ROOT.resolve("dist/target/jangada/bin/jangada").toString());
        return CommandResult.of(
                        Stream.concat(program, Stream.of(words)).toList(), input.getBytes(StandardCharsets.UTF_8))
                .orFail();
    }

    private void createRepositoriesAndSecrets() throws IOException {
        s3.createBucket("backups");
        shell.take(".oci.tar", "ctr", "--namespace", "k8s.io", "images", "import", "-");
        shell.must("kubectl create namespace jangada");
        Map<String, Path> kubeconfigs = Map.of("north", toNorth.kubeconfig(), "south", south.kubeconfig());
        for (String name : NAMES) {
            Path member = Files.createDirectories(fleet().resolve(name));
            AtomicFile.create(member.resolve("passphrase"), (PASSWORD + name).getBytes(StandardCharsets.UTF_8));
            Files.writeString(
                    member.resolve("jangada.yaml"),
                    "repository: {url: '" + url(name) + "', passwordFile: passphrase}\nschedule: {timeout: 4h}\n");
            jangada("", "repository", "init", "--fleet", fleet().toString(), "--cluster", name);
            var files = new HashMap<>(Map.of("passphrase", PASSWORD + name, "webhook", webhook.url()));
            if (kubeconfigs.containsKey(name)) {
                files.put("kubeconfig", Files.readString(kubeconfigs.get(name)));
            } else {
                for (String file : List.of("ca.pem", "admin-node1.pem", "admin-node1-key.pem")) {
                    files.put(file, host.read("/etc/ssl/etcd/ssl/" + file));
                }
            }
            secret(name, files);
        }
        secret("s3", Map.of("AWS_ACCESS_KEY_ID", s3.accessKey(), "AWS_SECRET_ACCESS_KEY", s3.secretKey()));
        Path users = folder.resolve("users");
        jangada(PASSWORD + "\n", "serve", "add-user", "ana", "--role", "monitor", "--users-file", users.toString());
        secret("users", Map.of("users", Files.readString(users)));
        Identity server = home.authority().server("web", host.address());
        secret("tls", Map.of("tls.crt", server.certificatePem(), "tls.key", server.keyPem()));
    }

    private void secret(String name, Map<String, String> files) {
        ObjectNode secret = Json.object().put("apiVersion", "v1").put("kind", "Secret");
        secret.putObject("metadata").put("name", name);
        files.forEach(secret.putObject("stringData")::put);
        home.api().post("/api/v1/namespaces/jangada/secrets", secret);
    }

    private void install(boolean withServices) throws IOException {
        String values = """
                envSecret: s3
                podSpec: {hostNetwork: true}
                resources: {requests: {cpu: 10m, memory: 64Mi}}
                env:
                - {name: KUBERNETES_SERVICE_HOST, value: ADDRESS}
                - {name: KUBERNETES_SERVICE_PORT, value: "6443"}
                settings:
                  retention: {keepLast: 1}
                  schedule: {retryLock: 0min, retryUnreachable: 0min}
                  notify: {webhookUrlFile: webhook}
                clusters:
                  home:
                    local: true
                    secret: home
                    suspend: true
                    recorder: SERVICES
                    settings:
                      repository: {url: "%s"}
                      cluster:
                        etcd: {endpoints: ["https://ADDRESS:2379"], caFile: ca.pem, certFile: admin-node1.pem, keyFile: admin-node1-key.pem}
                  north: {secret: north, suspend: true, settings: {repository: {url: "%s"}}}
                  south: {secret: south, suspend: true, settings: {repository: {url: "%s"}}}
                web: {enabled: SERVICES, usersSecret: users, tlsSecret: tls}
                """.formatted(url("home"), url("north"), url("south"))
                .replace("ADDRESS", host.address())
                .replace("SERVICES", String.valueOf(withServices));
        var _ = new Helm(home.kubeconfig(), folder)
                .withChart(values, "upgrade", "--install", "fleet")
                .orFail();
    }

    private void start(String cluster, String run) {
        shell.must("kubectl create job -n jangada " + cluster + "-" + run + " --from=cronjob/fleet-" + cluster);
    }

    /** Waits for a Job to finish with a condition, and returns its log. */
    private String await(String cluster, String run, String condition) {
        String job = cluster + "-" + run;
        Supplier<List<String>> conditions = () -> home.api()
                .get("/apis/batch/v1/namespaces/jangada/jobs/" + job)
                .at("/status/conditions")
                .findValuesAsText("type");
        Wait.until(
                TIMEOUT, () -> !Collections.disjoint(conditions.get(), List.of("Complete", "Failed")), this::diagnosis);
        String log = shell.must("kubectl logs -n jangada job/" + job);
        assertThat(conditions.get()).as(log).contains(condition);
        return log;
    }

    private LabException diagnosis() {
        return new LabException(host.run(
                        "sh",
                        "-c",
                        "kubectl get pods,events -n jangada; kubectl logs -n jangada --prefix -l app.kubernetes.io/name=jangada")
                .stdout());
    }

    private void killWhileItHoldsALock() throws IOException {
        var isReading = new AtomicBoolean();
        toNorth.inject(Faults.always(Fault.delay(TIMEOUT)).where(request -> {
            boolean isList = request.path().endsWith("/secrets");
            isReading.compareAndSet(false, isList);
            return isList;
        }));
        start("north", "killed");
        String id =
                "kubectl get pods -n jangada -l job-name=north-killed -o jsonpath='{..containerStatuses[0].containerID}' | cut -d/ -f3";
        Wait.until(TIMEOUT, () -> isReading.get() && !shell.must(id).isBlank(), this::diagnosis);
        shell.must("ctr --namespace k8s.io tasks kill --signal KILL $(" + id + ")");
        await("north", "killed", "Failed");
        toNorth.heal();
        assertThat(locks()).isNotEmpty();
    }

    private List<Path> locks() throws IOException {
        try (Stream<Path> files = Files.walk(s3.data().resolve("backups/north"))) {
            return files.filter(file -> file.toString().matches(".*/locks/[0-9a-f]{64}"))
                    .toList();
        }
    }

    /** The name, health and findings of each cluster, as they will be after some time. */
    private List<String> overview(Duration later) {
        System.setProperty("aws.accessKeyId", s3.accessKey());
        System.setProperty("aws.secretAccessKey", s3.secretKey());
        try (var reader =
                new FleetReader(Map.of("HOME", folder.toString()), TIMEOUT, Clock.offset(Clock.systemUTC(), later))) {
            List<MemberStatus> rows = reader.overview(Fleet.in(fleet())).clusters();
            assertThat(rows).allMatch(MemberStatus::isAuthenticated);
            return rows.stream()
                    .map(row -> Stream.concat(
                                    Stream.of(row.name(), row.health().code()),
                                    row.findings().stream()
                                            .map(finding -> finding.sentence().code()))
                            .collect(Collectors.joining(" ")))
                    .toList();
        } finally {
            System.clearProperty("aws.accessKeyId");
            System.clearProperty("aws.secretAccessKey");
        }
    }

    private void awaitRecorderAndWebUi() {
        Wait.until(
                TIMEOUT,
                () -> Files.exists(s3.data().resolve("backups/home/status/recorder.json"))
                        && home.api()
                                        .get("/apis/apps/v1/namespaces/jangada/deployments/fleet-web")
                                        .at("/status/readyReplicas")
                                        .asInt()
                                == 1,
                this::diagnosis);
        host.write("/root/web-ca.pem", home.authority().self().certificatePem());
        assertThat(metrics())
                .contains(NAMES.stream()
                        .map("jangada_fleet_health{cluster=\"%s\""::formatted)
                        .toList());
        // A cluster is unknown while its status is being read.
        List<String> expected = List.of(
                "jangada_fleet_health{cluster=\"south\",state=\"down\"} 1",
                "jangada_fleet_health{cluster=\"north\",state=\"ok\"} 1");
        Wait.until(TIMEOUT, () -> metrics().lines().toList().containsAll(expected), () -> new LabException(metrics()));
    }

    /** Through kubectl, because httpcore 5.4 resets the HTTP/2 connections of Java's client, which allows no pushed streams. */
    private String metrics() {
        return host.run(
                        "kubectl",
                        "--kubeconfig=/dev/null",
                        "--server=https://" + host.address() + ":8443",
                        "--certificate-authority=/root/web-ca.pem",
                        "--username=ana",
                        "--password=" + PASSWORD,
                        "get",
                        "--raw=/metrics")
                .orFail();
    }
}
