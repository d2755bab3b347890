package dev.jangada.volumes.exec;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Background;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecMessage;
import dev.jangada.kube.cluster.exec.ExecResult;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.JavaCommand;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.settings.TrustedWriters;
import dev.jangada.volumes.database.Database;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.database.DatabaseMessage;
import dev.jangada.volumes.database.DatabaseWarning;
import dev.jangada.volumes.database.DumpStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Dumps and hooks in real containers. Hooks append to {@code /tmp/log}. */
@Tag("nightly")
@Tag("volumes")
@Tag("lab")
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
class ContainersTest {

    private static final String NAMESPACE = "exec";
    private static final Container APP = new Container(NAMESPACE, "app", "main");
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String NUMBERS =
            IntStream.rangeClosed(1, 300_000).mapToObj(i -> i + "\n").collect(Collectors.joining());

    private final List<LocalizedMessage> warnings = new CopyOnWriteArrayList<>();
    private VolumeLab lab;
    private LiveSource cluster;
    private SshConnector connector;
    private ConnectedHost host;

    @TempDir
    Path journal;

    @BeforeAll
    @Timeout(1800)
    void start(@TempDir Path home) {
        lab = VolumeLab.start(0);
        var _ = lab.cluster().host("node1").shell("mkdir /mnt/own && mount -t tmpfs -o size=1m own /mnt/own");
        lab.apply(NAMESPACE, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: own}
                spec:
                  capacity: {storage: 1Mi}
                  accessModes: [ReadWriteOnce]
                  local: {path: /mnt/own}
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: own}
                spec: {accessModes: [ReadWriteOnce], storageClassName: "", volumeName: own, resources: {requests: {storage: 1Mi}}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: shared}
                spec: {accessModes: [ReadWriteOnce], storageClassName: local-volume, resources: {requests: {storage: 1Mi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: app}
                spec:
                  containers:
                  - name: main
                    image: %1$s
                    volumeMounts: [{name: own, mountPath: /own}, {name: shared, mountPath: /shared}]
                  - name: no-shell
                    image: %1$s
                    command: [/bin/sleep, 1d]
                    env: [{name: PATH, value: /nowhere}]
                  volumes:
                  - {name: own, persistentVolumeClaim: {claimName: own}}
                  - {name: shared, persistentVolumeClaim: {claimName: shared}}
                """.formatted(VolumeLab.SHELL_IMAGE));
        lab.kubectl("wait", "-n", NAMESPACE, "pod/app", "--for=condition=Ready", "--timeout=5m");
        cluster = open(lab.cluster().kubeconfig());
        KubesprayInventory inventory = KubesprayInventory.read(
                lab.cluster().inventory(), home, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {});
        connector = new SshConnector(
                new SshUser("root", home, Map.of()), SshPrompt.nobody(_ -> {}), Map.of(), Optional.empty(), TIMEOUT);
        host = connector.connect(inventory.hosts().getFirst());
    }

    @AfterAll
    void stop() {
        try (VolumeLab _ = lab;
                SshConnector _ = connector) {
            cluster.close();
        }
    }

    @BeforeEach
    void clear() {
        warnings.clear();
        lab.exec(NAMESPACE, "app", ": >/tmp/log");
    }

    private static LiveSource open(Path kubeconfig) {
        return LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live"));
    }

    /** Gives the Pod exactly these annotations, as keys and values. */
    private List<KubeObject> annotate(String... annotations) {
        return annotate(APP, annotations);
    }

    private List<KubeObject> annotate(Container container, String... annotations) {
        String path = "/api/v1/namespaces/" + container.namespace() + "/pods/" + container.pod();
        ObjectNode patch = Json.object();
        ObjectNode values = patch.withObject("/metadata/annotations");
        lab.cluster().api().get(path).at("/metadata/annotations").fieldNames().forEachRemaining(values::putNull);
        for (int i = 0; i < annotations.length; i += 2) {
            values.put(annotations[i], annotations[i + 1]);
        }
        return List.of(KubeObject.of(lab.cluster().api().patch(path, patch)));
    }

    private static String shell(String script) {
        return Json.mapper().valueToTree(List.of("sh", "-c", script)).toString();
    }

    private List<KubeObject> withHooks(String pre, String post, String timeout, String onError) {
        return annotate(
                Hook.PRE_PREFIX + "command",
                shell("echo pre >>/tmp/log; " + pre),
                Hook.POST_PREFIX + "command",
                shell("echo post >>/tmp/log; " + post),
                Hook.PRE_PREFIX + "timeout",
                timeout,
                Hook.PRE_PREFIX + "on-error",
                onError);
    }

    private DatabaseDump dump(String command) {
        return DatabaseDump.of(annotate(DatabaseDump.COMMAND_ANNOTATION, command))
                .getFirst();
    }

    private BackupHooks hooks(LiveSource source) {
        return new BackupHooks(source, true, journal, this::connect);
    }

    private ConnectedHost connect(String node) {
        assertThat(node).isEqualTo("node1");
        return host.asRoot();
    }

    private List<String> log() {
        return lab.exec(NAMESPACE, "app", "cat /tmp/log").lines().toList();
    }

    private List<Message> warned() {
        return warnings.stream().map(LocalizedMessage::message).toList();
    }

    private static void await(String what, BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new IllegalStateException("not reached: " + what));
    }

    private Path through(TcpProxy proxy) throws IOException {
        return Files.writeString(
                Files.createTempFile(journal, "kubeconfig", ""),
                lab.kubectl("config", "view", "--flatten")
                        .replaceFirst(
                                "( +)server: .*", "$1server: " + proxy.url() + "\n$1tls-server-name: kubernetes"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void reportsHowACommandEnded(boolean version4) {
        PodExec exec = version4 ? PodExec.of(cluster).onlyVersion4() : PodExec.of(cluster);

        assertThat(exec.run(APP, List.of("test", "a &+%é\n", "=", "a &+%é\n"), TIMEOUT)
                        .succeeded())
                .isTrue();
        ExecResult failed = exec.run(APP, List.of("sh", "-c", "seq 50000 >&2; sleep 1; exit 42"), TIMEOUT);
        assertThat(failed.exit()).hasValue(42);
        assertThat(failed.errors()).endsWith("49999 50000").hasSizeLessThanOrEqualTo(500);
        ExecResult missing = exec.run(APP, List.of("missing"), TIMEOUT);
        assertThat(missing.exit()).isEmpty();
        assertThat(missing.errors()).contains("not found");
        assertThatThrownBy(() -> exec.run(APP, List.of("sleep", "1h"), Duration.ofSeconds(1)))
                .satisfies(hasProblem(ExecMessage.EXEC_TIMED_OUT, "exec/app", "sleep", 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReaderThatStartsAfterTheCommandHasEndedGetsEverything(boolean version4) throws IOException {
        PodExec exec = version4 ? PodExec.of(cluster).onlyVersion4() : PodExec.of(cluster);
        // Silent for long enough that the client sends a ping.
        List<String> command = List.of("sh", "-c", "sleep 6; seq 20000; echo done >/tmp/log");
        try (DumpStream dump = DumpStream.start(exec, APP, command)) {
            assertThat(dump.read()).isEqualTo('1');
            await("the end of the command", () -> !log().isEmpty());

            assertThat("1" + new String(dump.readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo(NUMBERS.substring(0, NUMBERS.indexOf("20001")));
            assertThat(dump.confirmsEnd()).isTrue();
            assertThat(dump.warnings(OptionalLong.of(2 * dump.bytes()))).isEmpty();
            assertThat(dump.warnings(OptionalLong.of(2 * dump.bytes() + 1)))
                    .extracting(LocalizedMessage::message)
                    .containsExactly(DatabaseWarning.DUMP_SHRANK);
        }
    }

    @Test
    void aDumpLargerThanTheHeapStreams() {
        annotate(DatabaseDump.COMMAND_ANNOTATION, "head -c 200000000 /dev/zero");
        try (ChildJvm child = JavaCommand.of(Dumping.class)
                .withOptions("-Xmx48m")
                .start(lab.cluster().kubeconfig().toString())) {
            assertThat(child.awaitEnd(TIMEOUT).orFail()).isEqualToIgnoringNewLines("200000000");
        }
    }

    @Test
    void aFailedOrEmptyDumpHasNoEnd() {
        try (DumpStream dump =
                dump("sh -c 'echo half; echo denied >&2; exit 3'").start(cluster)) {
            assertThatThrownBy(dump::readAllBytes)
                    .satisfies(hasProblem(
                            DatabaseMessage.DUMP_FAILED,
                            "exec/app",
                            LocalizedMessage.of(AnnotationMessage.COMMAND_EXITED_WITH_ERRORS, 3, "denied")));
        }
        try (DumpStream dump = dump("missing").start(cluster)) {
            assertThatThrownBy(dump::readAllBytes).satisfies(hasProblem(DatabaseMessage.DUMP_FAILED));
        }
        try (DumpStream dump = dump("sh -c 'echo half; kill -9 0'").start(cluster)) {
            assertThatThrownBy(dump::readAllBytes).satisfies(hasProblem(DatabaseMessage.DUMP_TRUNCATED));
        }
        // Its standard input is empty, and not the one on which the shell waits.
        try (DumpStream dump = dump("cat").start(cluster)) {
            assertThatThrownBy(dump::readAllBytes).satisfies(hasProblem(DatabaseMessage.DUMP_EMPTY));
        }
        try (DumpStream dump = dump("sh -c 'missing | gzip'").start(cluster)) {
            assertThatThrownBy(dump::readAllBytes)
                    .satisfies(hasProblem(DatabaseMessage.DUMP_EMPTY))
                    .hasMessageContaining("not found");
        }
    }

    @Test
    void withoutAShellTheEndIsNotConfirmed() throws IOException {
        var container = new Container(NAMESPACE, "app", "no-shell");
        try (DumpStream dump = DumpStream.start(PodExec.of(cluster), container, List.of("/bin/echo", "data"))) {
            assertThat(dump.readAllBytes()).asString().isEqualTo("data\n");
            assertThat(dump.warnings(OptionalLong.empty()))
                    .containsExactly(LocalizedMessage.of(DatabaseWarning.DUMP_END_NOT_CONFIRMED, "exec/app"));
        }
        try (DumpStream dump = DumpStream.start(PodExec.of(cluster), container, List.of("/bin/false"))) {
            assertThatThrownBy(dump::readAllBytes).satisfies(hasProblem(DatabaseMessage.DUMP_FAILED));
        }
    }

    /** Returns the dump, or nothing if it has failed. */
    private Optional<String> dumpThrough(TcpProxy proxy, LiveSource source, long cutAfter) throws IOException {
        proxy.cutAfter(cutAfter);
        try (DumpStream dump = DumpStream.start(PodExec.of(source), APP, List.of("seq", "300000"))) {
            return Optional.of(new String(dump.readAllBytes(), StandardCharsets.UTF_8));
        } catch (Problem failed) {
            return Optional.empty();
        }
    }

    @Test
    void aCutConnectionNeverGivesAPartialDump() throws IOException {
        try (TcpProxy proxy = TcpProxy.before(lab.cluster().api().server());
                LiveSource source = open(through(proxy))) {
            long before = proxy.answered();
            assertThat(dumpThrough(proxy, source, Integer.MAX_VALUE)).contains(NUMBERS);
            long total = proxy.answered() - before;

            // In the handshakes, in the test for a shell, and in the data.
            for (long cut : List.of(0L, 300L, 1500L, 2500L, 3500L, 5000L, 8000L, total / 2, total - 100_000)) {
                assertThat(dumpThrough(proxy, source, cut)).as("cut at %d", cut).isEmpty();
            }
            // Around the marker and the exit status. Their position varies with the number of frames.
            for (long left : List.of(10_000L, 3000L, 1000L, 300L, 150L, 100L, 50L, 1L)) {
                assertThat(dumpThrough(proxy, source, total - left)
                                .orElse(NUMBERS)
                                .equals(NUMBERS))
                        .as("cut %d bytes before the end", left)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"sleep 987", "yes 987"})
    void aDumpWithoutAReaderIsStopped(String command) {
        try (DumpStream dump =
                dump("sh -c 'seq 100; %s; echo end'".formatted(command)).start(cluster)) {
            assertThat(dump.read()).isEqualTo('1');
        }
        await("the end of the command", () -> !lab.exec(NAMESPACE, "app", "ps").contains(command));
    }

    @Test
    void hooksRunAroundTheReading() {
        try (BackupHooks.Running running = hooks(cluster).begin(withHooks("", "", "3m", ""), warnings::add)) {
            assertThat(running.withHooks()).isTrue();
            assertThat(log()).containsExactly("pre");
        }
        assertThat(log()).containsExactly("pre", "post");
        assertThat(warnings).isEmpty();
        assertThat(PendingHook.files(journal)).isEmpty();
    }

    @Test
    void thePostHookRunsAfterAPreHookThatFailsOrHangs() {
        assertThatThrownBy(() -> hooks(cluster).begin(withHooks("exit 1", "", "3m", ""), warnings::add))
                .satisfies(hasProblem(AnnotationMessage.HOOK_PRE_FAILED));
        assertThat(log()).containsExactly("pre", "post");
        assertThat(PendingHook.files(journal)).isEmpty();

        try (var running = hooks(cluster).begin(withHooks("sleep 1h", "exit 1", "1s", "Continue"), warnings::add)) {
            assertThat(running.withHooks()).isFalse();
        }
        assertThat(log()).filteredOn("post"::equals).hasSize(2);
        assertThat(warned()).containsExactly(HookWarning.HOOK_FAILED, HookWarning.HOOK_POST_FAILED);

        // The pre hook is still running and may yet take its lock, so the next backup repeats the post hook.
        hooks(cluster).finishPending(warnings::add);
        assertThat(log()).filteredOn("post"::equals).hasSize(3);
        assertThat(PendingHook.files(journal)).isEmpty();
    }

    @Test
    void thePostHookRunsAfterAnInterrupt() {
        List<KubeObject> pods = withHooks("sleep 1h", "", "1h", "");
        try (var _ = Background.start(() -> hooks(cluster).begin(pods, warnings::add))) {
            await("the pre hook", () -> !log().isEmpty());
        }
        assertThat(log()).containsExactly("pre", "post");

        hooks(cluster).finishPending(warnings::add);
        assertThat(log()).containsExactly("pre", "post", "post");
        assertThat(PendingHook.files(journal)).isEmpty();
    }

    @Test
    void aPostHookThatCannotBeReachedRunsInTheNextBackup() throws IOException {
        try (TcpProxy proxy = TcpProxy.before(lab.cluster().api().server());
                LiveSource source = open(through(proxy));
                var _ = hooks(source).begin(withHooks("", "", "3m", ""), warnings::add)) {
            proxy.cutAfter(0);
        }
        assertThat(log()).containsExactly("pre");

        hooks(cluster).finishPending(warnings::add);
        assertThat(log()).containsExactly("pre", "post");
        assertThat(warned()).containsExactly(HookWarning.HOOK_PENDING, HookWarning.HOOK_RAN_LATE);
    }

    @Test
    void theNextBackupRunsThePostHookAfterAKill() {
        withHooks("sleep 1h", "", "1h", "");
        try (ChildJvm child =
                JavaCommand.of(Hooking.class).start(lab.cluster().kubeconfig().toString(), journal.toString())) {
            child.await(() -> !log().isEmpty(), TIMEOUT);
            child.kill();
        }
        PendingHook pending = PendingHook.read(PendingHook.files(journal).getFirst());
        PendingHook.create(journal, pending.cluster(), "an-earlier-pod-with-this-name", pending.hook());
        PendingHook other = PendingHook.create(journal, "another-cluster", "its-pod", pending.hook());
        annotate();

        new BackupHooks(cluster, false, journal, this::connect).finishPending(warnings::add);
        assertThat(log()).containsExactly("pre", "post");
        assertThat(warned()).containsExactly(HookWarning.HOOK_RAN_LATE);
        assertThat(PendingHook.files(journal)).containsExactly(other.file());
    }

    /** The hooks only mention fsfreeze, and the node has a stand-in, because a mistake would freeze the disk of the machine that runs the test. */
    @Test
    void onlyAVolumeOfItsOwnIsFrozenAndAServiceGuardsIt() {
        var node = lab.cluster().host("node1");
        node.write("/usr/local/sbin/fsfreeze", "#!/bin/sh\n[ $1 = --version ] || echo \"$@\" >>/run/fsfreeze.log\n");
        var _ = node.shell("chmod 755 /usr/local/sbin/fsfreeze");
        String guards = "systemctl list-units --plain --no-legend 'jangada-thaw-*.service'";

        try (var running = hooks(cluster).begin(withHooks(": fsfreeze -f /shared", "", "3m", ""), warnings::add)) {
            assertThat(running.withHooks()).isFalse();
        }
        assertThat(log()).isEmpty();
        assertThat(warnings)
                .containsExactly(LocalizedMessage.of(
                        HookWarning.HOOKS_SKIPPED,
                        LocalizedMessage.of(AnnotationMessage.HOOK_FREEZE_REFUSED, "exec/app")));

        try (var _ = hooks(cluster).begin(withHooks(": fsfreeze -f /own", "", "3m", ""), warnings::add)) {
            assertThat(node.shell(guards)).contains("running");
            // Without heartbeats, it thaws. DrainTest has that with a real file system.
            node.write("/usr/local/bin/systemctl", "#!/bin/sh\n");
            var _ = node.shell("""
                    chmod 755 /usr/local/bin/systemctl
                    timeout 300 sh -c 'until [ -e /run/fsfreeze.log ]; do sleep 1; done'
                    rm /usr/local/bin/systemctl""");
        }
        assertThat(log()).containsExactly("pre", "post");
        assertThat(node.shell(guards)).isBlank();
        assertThat(node.shell("cat /run/fsfreeze.log").lines())
                .hasSize(2)
                .allMatch(line -> line.matches("--unfreeze /.*local-volume/own"));

        // A pre hook that timed out can freeze the volume after the post hook has run.
        hooks(cluster)
                .begin(withHooks("sleep 1h; : fsfreeze -f /own", "", "1s", "Continue"), warnings::add)
                .close();
        assertThat(node.shell(guards)).contains("running");
    }

    @Test
    void runsAPostRestoreHookOnceAndReportsItsFailure() {
        annotate(
                Hook.RESTORE_PREFIX + "command",
                shell("echo restored >>/tmp/log"),
                Hook.RESTORE_PREFIX + "wait-for-ready",
                "true");
        assertThat(RestoreHooks.run(cluster, NAMESPACE, Set.of("own", "shared")))
                .isEmpty();
        assertThat(log()).containsExactly("restored");

        annotate(Hook.RESTORE_PREFIX + "command", "false", Hook.RESTORE_PREFIX + "on-error", "Fail");
        assertThat(RestoreHooks.run(cluster, NAMESPACE, Set.of("own")))
                .extracting(RestoreHooks.Failure::required)
                .containsExactly(true);
    }

    /** With the commands in the warning and in docs/en/databases.md. */
    @Test
    void aPostgresDumpUnderLoadCanBeLoaded() throws IOException {
        lab.installPostgres();
        var source = new Postgres(lab, "source");
        var target = new Postgres(lab, "target");
        source.create("local-path");
        target.create("local-path");
        source.startLoad();
        long before = source.orders();
        List<KubeObject> pods = annotate(
                new Container("source", Postgres.POD, ""),
                DatabaseDump.COMMAND_ANNOTATION,
                Database.ofImage("postgres").orElseThrow().command());

        String sql;
        try (DumpStream dump = DatabaseDump.of(pods).getFirst().start(cluster)) {
            sql = new String(dump.readAllBytes(), StandardCharsets.UTF_8);
        }
        lab.kubectl("delete", "statefulset", "db", "-n", "source", "--wait=false");
        lab.awaitReady("target", Postgres.POD);
        // The second time over the existing tables.
        for (int time = 0; time < 2; time++) {
            var loaded = lab.tryKubectl(
                    sql, "exec", "-i", "-n", "target", Postgres.POD, "--", "psql", "-U", "postgres", "-d", "postgres");
            assertThat(loaded.stderr().lines())
                    .allMatch(
                            line -> line.matches(".*(current user cannot be dropped|role .postgres. already exists)"));
            assertThat(target.orders()).isGreaterThanOrEqualTo(before);
        }
    }

    private static List<KubeObject> app(LiveSource cluster) {
        return List.of(
                cluster.get(AnnotatedPod.kind(cluster, "Pod"), NAMESPACE, "app").orElseThrow());
    }

    /** Prints the size of the dump. */
    static final class Dumping {
        public static void main(String[] arguments) throws IOException {
            try (LiveSource cluster = open(Path.of(arguments[0]));
                    DumpStream dump = DatabaseDump.of(app(cluster)).getFirst().start(cluster)) {
                System.out.println(dump.transferTo(OutputStream.nullOutputStream()));
            }
        }
    }

    /** Runs the hooks, to be killed meanwhile. */
    static final class Hooking {
        public static void main(String[] arguments) {
            LiveSource cluster = open(Path.of(arguments[0]));
            new BackupHooks(cluster, true, Path.of(arguments[1]), _ -> {
                        throw new IllegalStateException("nothing is frozen");
                    })
                    .begin(app(cluster), System.out::println)
                    .close();
        }
    }
}
