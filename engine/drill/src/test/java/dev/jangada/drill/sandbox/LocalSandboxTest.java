package dev.jangada.drill.sandbox;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Wait;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("release")
@Tag("drills")
@Tag("lab")
final class LocalSandboxTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final SandboxRequest SMALL = new SandboxRequest(0, Duration.ofMinutes(10));
    private static final SandboxRequest ON_DISK = new SandboxRequest(0, SMALL.time(), OptionalLong.of(900_000_000));

    /** Runs commands as nobody, so that tests that run as root cover the user namespace too. */
    private static final class OrdinaryUser extends ThisMachine {

        @Override
        public CommandResult run(Command command, OutputStream output) {
            var words = new ArrayList<>(command.words());
            if (System.getProperty("user.name").equals("root")) {
                words.addAll(0, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
            }
            return super.run(new Command(words, command.input(), command.limit()), output);
        }
    }

    static Stream<ThisMachine> users() {
        return Stream.of(new ThisMachine(), new OrdinaryUser());
    }

    @ParameterizedTest
    @MethodSource("users")
    void programsSeeNoNetworkFilesOrVariablesOfTheMachine(ThisMachine user, @TempDir Path directory)
            throws IOException {
        Path secret = Files.writeString(directory.resolve("key"), "secret");
        try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var sandbox = new Sandbox(user, SMALL)) {
            assertThat(shell(sandbox, "exec 3<>/dev/tcp/127.0.0.1/" + listener.getLocalPort()))
                    .contains("Connection refused");
            assertThat(shell(sandbox, "cat " + secret)).contains("No such file");
            assertThat(shell(sandbox, "env | cut -d= -f1").lines())
                    .containsOnly("PATH", "LC_ALL", "HOME", "GOMEMLIMIT", "PWD", "SHLVL", "_");
            assertThat(shell(sandbox, "touch /etc/ld.so.preload")).contains("Read-only");
            assertThat(shell(sandbox, "grep CapEff /proc/self/status")).endsWith("0000000000000000");
            assertThat(shell(sandbox, "ls /proc/self/fd").lines()).containsExactly("0", "1", "2", "3");
            assertThat(shell(sandbox, "ls /proc/1/root/")).contains("Permission denied");
        }
    }

    @Test
    void aMachineThatGivesNoPrivateNetworkIsRefused() {
        var withoutNetworkNamespace = new ThisMachine() {
            @Override
            public CommandResult run(Command command, OutputStream output) {
                List<String> words = command.words().stream()
                        .map(word -> word.replace("unshare --net ", "unshare "))
                        .toList();
                return super.run(new Command(words, command.input(), command.limit()), output);
            }
        };

        assertThatThrownBy(() -> new Sandbox(withoutNetworkNamespace, SMALL))
                .satisfies(hasProblem(
                        ExitCode.REFUSED,
                        SandboxMessage.NO_LOCAL_ISOLATION,
                        withoutNetworkNamespace.name(),
                        "no private network namespace"));
    }

    @Test
    void filesArriveIntact(@TempDir Path directory) throws IOException, NoSuchAlgorithmException {
        byte[] content = new byte[9_000_001];
        new Random(1).nextBytes(content);
        Files.write(Files.createDirectories(directory.resolve("member/it's")).resolve("db"), content);
        Files.createDirectory(directory.resolve("empty"));
        String sum =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));

        try (Sandbox sandbox = Sandbox.local(SMALL)) {
            sandbox.upload(directory, "/data/one");
            sandbox.copy("/data/one", "/data/two");
            sandbox.delete("/data/one");
            sandbox.write("/files/a", content);
            sandbox.write("/files/a", new byte[0]);

            assertThat(shell(sandbox, "sha256sum /data/two/member/*/db")).startsWith(sum);
            assertThat(shell(sandbox, "echo /data/* /data/two/*; wc -c </files/a"))
                    .isEqualTo("/data/two /data/two/empty /data/two/member\n0");
        }
    }

    @Test
    void etcdIsReachedAndReplacedWhileAnotherSandboxUsesTheSamePort() throws IOException {
        try (Sandbox one = Sandbox.local(SMALL);
                var other = new Sandbox(new OrdinaryUser(), ON_DISK)) {
            SandboxProcess first = startEtcd(one);
            startEtcd(other);
            first.stop();

            assertThat(first.exit()).isPresent();
            assertThat(version(other.endpoint(2379))).contains("etcdserver");
            startEtcd(one);
            assertThat(version(one.endpoint(2379))).contains("etcdserver");
        }
    }

    @Test
    void filesInMemoryReduceTheHeapOfLaterPrograms() {
        try (Sandbox sandbox = Sandbox.local(ON_DISK)) {
            long before = Long.parseLong(shell(sandbox, "echo $GOMEMLIMIT"));
            sandbox.write("/programs/large", new byte[10 << 20]);

            assertThat(before).isLessThan(sandbox.limits().memoryBytes());
            assertThat(Long.parseLong(shell(sandbox, "echo $GOMEMLIMIT"))).isLessThan(before - (5 << 20));
        }
    }

    @Test
    void aProgramThatFailsHasItsExitCodeAndLog() {
        try (Sandbox sandbox = Sandbox.local(SMALL)) {
            SandboxProcess process = sandbox.start("sh", List.of("-c", "echo \"$0\" >&2; exit 3", "bad\nflag $x"));

            assertThat(process.awaitExit(TIMEOUT)).isEqualTo(3);
            assertThat(process.log()).isEqualTo("bad\nflag $x");
        }
    }

    @Test
    void aFullFileSystemIsReportedAndTheSandboxStillResponds() {
        try (Sandbox sandbox = Sandbox.local(SMALL)) {
            assertThatThrownBy(() -> {
                        try (OutputStream file = sandbox.create("/tmp/large")) {
                            for (int i = 0; i < 70; i++) {
                                file.write(new byte[1 << 20]);
                            }
                        }
                    })
                    .satisfies(hasProblem(SandboxMessage.DISK_FULL, sandbox.place()));
            assertThatThrownBy(() -> shell(sandbox, "head -c 1M /dev/urandom >/tmp/more"))
                    .satisfies(hasProblem(SandboxMessage.DISK_FULL));
            assertThat(shell(sandbox, "echo up")).isEqualTo("up");
        }
    }

    @Test
    void aMemoryLimitThatIsTooLowIsNotAFailureOfTheProgram() {
        var request = new SandboxRequest(0, SMALL.time(), OptionalLong.of(20_000_000));

        assertThatThrownBy(() -> {
                    try (Sandbox sandbox = Sandbox.local(request)) {
                        startEtcd(sandbox);
                    }
                })
                .satisfies(hasProblem(SandboxMessage.OUT_OF_MEMORY, new ThisMachine().name(), 20));
    }

    @Test
    void theTimeLimitRemovesTheSandbox() {
        assertThatThrownBy(() -> {
                    try (Sandbox sandbox = Sandbox.local(new SandboxRequest(0, Duration.ofSeconds(1)))) {
                        sandbox.start("sleep", List.of("600")).awaitExit(TIMEOUT);
                    }
                })
                .satisfies(hasProblem(SandboxMessage.TIME_LIMIT));
    }

    @Test
    void closingRemovesProcessesAndDataAndSweepsOnlyAbandonedDirectories() throws IOException {
        String mark = UUID.randomUUID().toString();
        Path abandoned = Path.of("/var/tmp/systemd-private-jangada-drill-" + mark);
        try (Sandbox running = Sandbox.local(ON_DISK)) {
            running.write("/data/" + mark, new byte[1]);
            running.start("sh", List.of("-c", "trap '' TERM; while :; do sleep 600; done", mark));
            Files.createDirectories(abandoned.resolve("data"));

            Sandbox.local(SMALL).close();

            assertThat(running.limits().isDataInMemory()).isFalse();
            assertThat(abandoned).doesNotExist();
            assertThat(isOnDisk(mark)).isTrue();
            Wait.until(TIMEOUT, () -> isRunning(mark), IllegalStateException::new);
        }
        assertThat(isOnDisk(mark)).isFalse();
        assertThat(isRunning(mark)).isFalse();
    }

    private static boolean isOnDisk(String name) throws IOException {
        try (var directories = Files.list(Path.of("/var/tmp"))) {
            return directories.anyMatch(directory -> Files.exists(directory.resolve("data/" + name)));
        }
    }

    private static boolean isRunning(String mark) {
        return ProcessHandle.allProcesses()
                .anyMatch(process -> process.info().commandLine().orElse("").contains(mark));
    }

    private static SandboxProcess startEtcd(Sandbox sandbox) {
        String etcd = ProgramSource.file(Program.ETCD, Parts.path("etcd"))
                .install(sandbox)
                .path();
        SandboxProcess process = sandbox.start(
                etcd, List.of("--data-dir=/data/etcd", "--heartbeat-interval=10", "--election-timeout=100"));
        Wait.until(
                TIMEOUT,
                () -> process.exit().isPresent() || process.log().contains("serving client traffic"),
                () -> new IllegalStateException(process.log()));
        assertThat(process.exit()).as(process::log).isEmpty();
        return process;
    }

    private static String version(InetSocketAddress endpoint) throws IOException {
        try (var socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
            socket.setSoTimeout((int) TIMEOUT.toMillis());
            socket.getOutputStream().write("GET /version HTTP/1.0\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    static String shell(Sandbox sandbox, String script) {
        SandboxProcess process = sandbox.start("bash", List.of("-c", script));
        process.awaitExit(TIMEOUT);
        return process.log();
    }
}
