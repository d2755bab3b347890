package dev.jangada.drill.sandbox;

import static dev.jangada.drill.sandbox.LocalSandboxTest.shell;
import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.drill.programs.InstalledProgram;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.drill.programs.ProgramsMessage;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.KubesprayInventory;
import dev.jangada.hosts.inventory.ansible.AnsibleVault;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshMessage;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.settings.TrustedWriters;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Sandboxes on a node that the real kubeadm installed. */
@Tag("nightly")
@Tag("drills")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() and connect() set the fields
final class HostSandboxTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final SandboxRequest SMALL = new SandboxRequest(0, Duration.ofMinutes(20));
    private static final SandboxRequest ON_DISK = new SandboxRequest(0, SMALL.time(), OptionalLong.of(900_000_000));

    private static final String LEFTOVERS = """
        systemctl list-units --all --no-legend 'jangada-drill-*'
        pgrep --full 'jangada-drill-[0-9a-f]' || :
        ps -o args= -u 61000 || :
        ls -d /var/tmp/*jangada* /run/jangada-* 2>/dev/null || :
        grep -e jangada-drill -e jangada-image /proc/1/mounts || :
        """;

    private HostCluster cluster;
    private SystemdHost node;
    private SshConnector connector;
    private ConnectedHost host;

    @BeforeAll
    void start() {
        cluster = HostCluster.start(
                options -> options.masters(1).layout(Layout.KUBEADM).disk(2048));
        node = cluster.host("node1");
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    @BeforeEach
    void connect(@TempDir Path home) {
        // After each boot, the control groups become writable only with containerd, which systemd does not notice.
        node.shell("systemctl start containerd && systemctl daemon-reexec");
        connector = new SshConnector(
                new SshUser("root", home, Map.of()), SshPrompt.nobody(_ -> {}), Map.of(), Optional.empty(), TIMEOUT);
        host = connector.connect(KubesprayInventory.read(
                        cluster.inventory(), home, TrustedWriters.ofThisUser(Map.of()), AnsibleVault.LOCKED, _ -> {})
                .hosts()
                .getFirst());
    }

    @AfterEach
    void nothingIsLeft() {
        try {
            awaitNoLeftovers();
        } finally {
            connector.close();
        }
    }

    private void awaitNoLeftovers() {
        Wait.until(
                TIMEOUT, () -> node.shell(LEFTOVERS).isBlank(), () -> new IllegalStateException(node.shell(LEFTOVERS)));
    }

    @Test
    void theUnitHasLimitsAndNothingOfTheNode() {
        try (Sandbox sandbox = Sandbox.onHost(host, SMALL)) {
            assertThat(sandbox.limits().isMemoryTotal()).isTrue();
            assertThat(sandbox.limits().cpuPercent()).isPresent();
            assertThat(node.shell(LEFTOVERS)).contains(".scope");
            assertThat(shell(sandbox, "exec 3<>/dev/tcp/127.0.0.1/2379")).contains("Connection refused");
            assertThat(shell(sandbox, "exec 3<>/dev/tcp/" + node.address() + "/6443"))
                    .contains("Network is unreachable");
            assertThat(shell(sandbox, "ls /etc; id -u; cat /proc/self/oom_score_adj"))
                    .isEqualTo("hosts\n61000\n1000");
            assertThat(shell(sandbox, "find / -path /proc -prune -o -type s -print 2>/dev/null"))
                    .isEmpty();
        }
    }

    @Test
    void aLocalSandboxHasAUnitForRootAndForAUserWithAServiceManager() {
        node.shell("useradd --uid 2000 operator2; loginctl enable-linger operator2; systemctl start user@2000");
        for (String uid : List.of("0", "2000")) {
            var machine = new ThisMachine() {
                @Override
                public CommandResult run(Command command, OutputStream output) {
                    var words = new ArrayList<>(List.of(
                            "setpriv",
                            "--reuid=" + uid,
                            "--regid=100",
                            "--clear-groups",
                            "env",
                            "XDG_RUNTIME_DIR=/run/user/" + uid));
                    words.addAll(command.words());
                    return host.run(new Command(words, command.input(), command.limit()), output);
                }
            };
            try (var sandbox = new Sandbox(machine, SMALL)) {
                assertThat(shell(sandbox, "ls /etc")).isEqualTo("hosts");
                assertThat(node.shell("cat /proc/$(pgrep --newest --full 'jangada-drill-[0-9a-f]')/cgroup"))
                        .as("user " + uid)
                        .containsPattern("/jangada-drill-\\w+\\.scope");
            }
        }
    }

    @Test
    void aSecondDrillCannotHaveTheMemoryOfTheFirst() {
        long most = Capacity.of(host).memoryBytes() / 10 * 8;
        var request = new SandboxRequest(0, SMALL.time(), OptionalLong.of(most));
        try (Sandbox first = Sandbox.onHost(host, request)) {
            assertThatThrownBy(() -> Sandbox.onHost(host, request).close())
                    .satisfies(hasProblem(SandboxMessage.NOT_ENOUGH_MEMORY));
            assertThat(shell(first, "echo up")).isEqualTo("up");
        }
    }

    @Test
    void largeDataPassesInBothDirections() throws IOException {
        int megabytes = 500;
        String server = """
            use IO::Socket::INET;
            $listener = IO::Socket::INET->new(LocalAddr => "127.0.0.1:6443", Listen => 1) or die;
            print STDERR "listening";
            open(STDOUT, ">&", scalar $listener->accept);
            exec "cat", "/data/db";
            """;
        try (Sandbox sandbox = Sandbox.onHost(host, new SandboxRequest(megabytes << 20, SMALL.time()))) {
            try (OutputStream file = sandbox.create("/data/db")) {
                for (int i = 0; i < megabytes; i++) {
                    file.write(new byte[1 << 20]);
                }
            }
            SandboxProcess process = sandbox.start("perl", List.of("-e", server));
            Wait.until(
                    TIMEOUT, () -> process.log().equals("listening"), () -> new IllegalStateException(process.log()));
            InetSocketAddress endpoint = sandbox.endpoint(6443);
            try (var socket = new Socket(endpoint.getAddress(), endpoint.getPort())) {
                socket.setSoTimeout((int) TIMEOUT.toMillis());
                assertThat(socket.getInputStream().transferTo(OutputStream.nullOutputStream()))
                        .isEqualTo(megabytes << 20);
            }
        }
    }

    @Test
    void programsComeFromProcessesAndFromImages() {
        String manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
        String version = Parts.kubernetesVersion();
        String image = "registry.k8s.io/kube-apiserver:" + version;
        Wait.until(TIMEOUT, () -> node.run("pgrep", "-x", "kube-apiserver").exit() == 0, IllegalStateException::new);
        try (Sandbox sandbox = Sandbox.onHost(host, SMALL);
                Sandbox local = Sandbox.local(SMALL)) {
            InstalledProgram running =
                    ProgramSource.onNode(Program.API_SERVER, host).install(sandbox);
            assertThat(running.origin()).matches("node1:/proc/\\d+/exe");
            assertThat("v" + running.version()).isEqualTo(version);
            assertThat(ProgramSource.onNode(Program.ETCD, host).install(local).version())
                    .startsWith("3.");

            node.shell("systemctl stop kubelet; crictl ps -q --name '^kube-apiserver$' | xargs crictl stop -t 0");
            assertThat(ProgramSource.onNode(Program.API_SERVER, host)
                            .install(sandbox)
                            .origin())
                    .isEqualTo(image);

            // A registry on the node's own loopback, where nothing listens.
            String mirrored = image.replace("registry.k8s.io", "127.0.0.1:5000");
            String next = mirrored.replace(version, "v1.99.0");
            node.shell("ctr -n k8s.io images tag %s %s %s; sed -i s,registry.k8s.io,127.0.0.1:5000, %s"
                    .formatted(image, mirrored, next, manifest));
            assertThat(ProgramSource.image(Program.API_SERVER, host, "v1.99.0")
                            .install(local)
                            .origin())
                    .isEqualTo(next);
            assertThatThrownBy(() -> ProgramSource.image(Program.API_SERVER, host, "1.99.1")
                            .install(sandbox))
                    .satisfies(hasProblem(ProgramsMessage.NOT_PULLED))
                    .hasMessageContaining("dial tcp 127.0.0.1:5000");
            assertThat(node.shell("ctr -n k8s.io snapshots list; ctr -n k8s.io leases list"))
                    .doesNotContain("jangada");
        } finally {
            node.shell("sed -i s,127.0.0.1:5000,registry.k8s.io, " + manifest + "; systemctl start kubelet");
        }
    }

    @Test
    void theMemoryLimitKillsAProgramOrTheWholeSandbox() {
        var request = new SandboxRequest(0, SMALL.time(), OptionalLong.of(60_000_000));
        try (Sandbox sandbox = Sandbox.onHost(host, request)) {
            assertThatThrownBy(() -> shell(sandbox, "exec tail /dev/urandom -c 1G"))
                    .satisfies(hasProblem(SandboxMessage.OUT_OF_MEMORY, "node1", 60));
        }
        try (Sandbox sandbox = Sandbox.onHost(host, request)) {
            assertThatThrownBy(() -> sandbox.write("/files/large", new byte[100_000_000]))
                    .satisfies(hasProblem(SandboxMessage.OUT_OF_MEMORY, "node1", 60));
        }
    }

    @Test
    void aFullDiskIsReported() {
        try (Sandbox sandbox = Sandbox.onHost(host, ON_DISK)) {
            node.fillDisk();
            assertThatThrownBy(() -> sandbox.write("/data/db", new byte[20_000_000]))
                    .satisfies(hasProblem(SandboxMessage.DISK_FULL, "node1"));
        } finally {
            node.freeDisk();
        }
    }

    @Test
    void stoppingTheUnitRemovesEverything() {
        try (Sandbox sandbox = Sandbox.onHost(host, ON_DISK)) {
            SandboxProcess process = sandbox.start("sleep", List.of("3600"));
            node.shell("systemctl stop 'jangada-drill-*'");
            assertThatThrownBy(process::exit).satisfies(hasProblem(SandboxMessage.KILLED, "node1"));
        }
    }

    @Test
    void aCutConnectionRemovesEverything() {
        try (Sandbox sandbox = Sandbox.onHost(host, ON_DISK)) {
            SandboxProcess process = sandbox.start("sleep", List.of("3600"));
            host.close();
            assertThatThrownBy(process::exit).satisfies(hasProblem(SshMessage.CONNECTION_LOST));
            awaitNoLeftovers();
        }
    }

    @Test
    void aSilentConnectionRemovesEverything() {
        try (Sandbox sandbox = Sandbox.onHost(host, ON_DISK)) {
            sandbox.start("sleep", List.of("3600"));
            String sshd = node.shell("pgrep --newest --full '^sshd: root@'").strip();
            node.shell("kill -STOP " + sshd);
            try {
                awaitNoLeftovers();
            } finally {
                node.shell("kill -CONT " + sshd);
            }
            assertThatThrownBy(sandbox::check).satisfies(hasProblem(SandboxMessage.CONNECTION_SILENT, "node1"));
        }
    }

    @Test
    void theDataOnDiskIsGoneAfterAPowerFailure() {
        try (Sandbox sandbox = Sandbox.onHost(host, ON_DISK)) {
            sandbox.write("/data/db", new byte[1]);
            assertThat(node.shell("ls /var/tmp/*jangada*/data")).contains("db");
            node.cutPower();
            host.close();
            node.boot();
        }
    }
}
