package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Workers;
import dev.jangada.hosts.Command;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.ConnectedHostContract;
import dev.jangada.hosts.Content;
import dev.jangada.hosts.HostPort;
import dev.jangada.hosts.SshCommand;
import dev.jangada.hosts.SshEndpoint;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
@Tag("hosts")
@Standalone
class SshHostTest extends ConnectedHostContract {

    @TempDir
    static Path home;

    private static SshServer server;
    private static TestUser user;
    private static ConnectedHost host;

    @BeforeAll
    static void connect() {
        server = SshServer.start();
        user = new TestUser(home);
        user.newKey("id_ed25519", "ed25519", "", server);
        host = user.connect(server);
    }

    @AfterAll
    static void close() {
        user.close();
        server.close();
    }

    @Override
    protected ConnectedHost host() {
        return host;
    }

    @Test
    void aConnectionThatBreaksEndsItsCommands() {
        ConnectedHost other = user.connect(server);
        var running = CompletableFuture.supplyAsync(() -> other.run(Command.of("sleep", "60")));
        Wait.until(
                Duration.ofSeconds(20),
                () -> host.run(Command.of("pgrep", "-f", "^sleep 60")).exit() == 0,
                () -> new IllegalStateException("sleep does not run"));
        server.cutConnections();
        assertThatThrownBy(running::join)
                .isInstanceOf(CompletionException.class)
                .cause()
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("node1", "lost");
        assertThatThrownBy(() -> other.output("true"))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("lost");
        // For the tests that follow.
        host = user.connect(server);
        assertThat(host.output("echo", "again")).isEqualTo("again");
    }

    @Test
    void aCommandThatIsTooSlowIsEndedOnTheHost() {
        assertThatThrownBy(() -> host.run(Command.of("sleep", "61.5").within(Duration.ofMillis(100))))
                .isInstanceOf(Problem.class);
        Wait.until(
                Duration.ofSeconds(20),
                () -> host.run(Command.of("pgrep", "-f", "^sleep 61.5")).exit() == 1,
                () -> new IllegalStateException("it still runs"));
    }

    @Test
    void theReasonOfAFailedConnectionIsNamed() throws IOException {
        int closed;
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = socket.getLocalPort();
            user.limit = Duration.ofSeconds(1);
            // Connects, and says nothing.
            Instant start = Instant.now();
            assertThatThrownBy(() -> user.connector().connect(TestUser.host("silent", closed)))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll("silent", "no response within 1 s");
            assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(10));
        } finally {
            user.limit = Duration.ofSeconds(20);
        }
        assertThatThrownBy(() -> user.connector().connect(TestUser.host("off", closed)))
                .isInstanceOf(Problem.class)
                .hasMessageContainingAll("off", "connection refused");
    }

    @Test
    void aConnectionThatIsCutDuringTheLoginIsNamed() {
        try (var proxy = TcpProxy.before("ssh://127.0.0.1:" + server.port())) {
            proxy.cutAfter(300);
            assertThatThrownBy(() -> user.connector()
                            .connect(
                                    TestUser.host("cut", URI.create(proxy.url()).getPort())))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll("cut", "closed before login");
        }
    }

    /** As if the host's cable was pulled: nothing arrives, not even an end. */
    @Test
    void aHostThatFallsSilentIsGivenUp() {
        try (var proxy = TcpProxy.before("ssh://127.0.0.1:" + server.port())) {
            user.limit = Duration.ofSeconds(6);
            ConnectedHost silent = user.connector()
                    .connect(TestUser.host("silent", URI.create(proxy.url()).getPort()));
            proxy.silentAfter(0);
            Instant start = Instant.now();
            assertThatThrownBy(() -> silent.output("true"))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll("silent", "lost");
            assertThat(Duration.between(start, Instant.now())).isLessThan(Duration.ofSeconds(25));
        } finally {
            user.limit = Duration.ofSeconds(20);
        }
    }

    /** As cloud images answer root, and as an account without a shell answers. */
    @Test
    void aHostThatOnlySpeaksIsQuoted() throws IOException {
        Path key = home.resolve("limited");
        SshServer.newKey(key, "ed25519", "");
        Path line = home.resolve("line");
        Files.writeString(
                line,
                "command=\"echo 'Please login as the user admin.'; exit 142\" "
                        + Files.readString(Path.of(key + ".pub")));
        server.authorize(line);
        try (ConnectedHost limited =
                user.connect(server, "-i", key.toString(), "-o", "IdentitiesOnly=yes", "-o", "IdentityAgent=none")) {
            assertThatThrownBy(() -> limited.output("id"))
                    .isInstanceOf(Problem.class)
                    .hasMessageContainingAll("node1", "Please login as the user admin.");
        }
    }

    /** As if Jangada was killed while it sent a file. */
    @Test
    void aConnectionThatEndsWithinAFileLeavesNothing() {
        String folder = host.output("mktemp", "-d", "/tmp/jangada-contract-XXXXXXXX");
        ConnectedHost other = user.connect(server);
        var endless = new CountDownLatch(1);
        var content = new Content(100, () -> new InputStream() {
            @Override
            public int read() throws IOException {
                return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                try {
                    endless.await();
                    return -1;
                } catch (InterruptedException e) {
                    throw new InterruptedIOException();
                }
            }
        });
        var writing = CompletableFuture.runAsync(() -> other.files().write(folder + "/file", 0600, content));
        Wait.until(
                Duration.ofSeconds(20),
                () -> host.files().list(folder).size() == 1,
                () -> new IllegalStateException("nothing arrives"));
        // Only its owner can look into it.
        assertThat(host.files().list(folder).getFirst().mode()).isEqualTo(0700);
        other.close();
        assertThatThrownBy(writing::join).cause().isInstanceOf(Problem.class);
        Wait.until(
                Duration.ofSeconds(20),
                () -> host.files().list(folder).isEmpty(),
                () -> new IllegalStateException("left behind: " + host.files().list(folder)));
        host.output("rmdir", folder);
    }

    @Test
    void inputThatCannotBeReadEndsTheCommand() {
        Command command = Command.of("cat").withInput(() -> {
            throw new IOException("no such disk");
        });
        assertThatThrownBy(() -> host.run(command))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("no such disk");
    }

    @Test
    void anInterruptEndsACommandAndAConnection() throws InterruptedException, IOException {
        assertThat(interrupted(() -> host.run(Command.of("sleep", "60")))).isInstanceOf(CancellationException.class);
        assertThat(host.output("echo", "still there")).isEqualTo("still there");
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(interrupted(() -> user.connector().connect(TestUser.host("silent", silent.getLocalPort()))))
                    .isInstanceOf(CancellationException.class);
        }
    }

    private static @Nullable Throwable interrupted(Runnable work) throws InterruptedException {
        var failure = new AtomicReference<@Nullable Throwable>();
        Thread thread = Thread.ofVirtual().start(() -> {
            try {
                work.run();
            } catch (RuntimeException e) {
                failure.set(e);
            }
        });
        thread.join(Duration.ofMillis(300));
        thread.interrupt();
        assertThat(thread.join(Duration.ofSeconds(10))).isTrue();
        return failure.get();
    }

    @Test
    void severalHostsWorkAtATimeAndOneThatFailsDoesNotStopTheOthers() {
        var hosts =
                List.of(TestUser.host("a", server.port()), TestUser.host("b", 1), TestUser.host("c", server.port()));
        assertThat(user.connector()
                        .onEach(hosts, 3, each -> each.output("echo", each.name()), (each, problem) -> problem.code()))
                .containsExactly("a", "not-connected", "c");
    }

    @Test
    void rootNeedsNoSudo() {
        if (System.getProperty("user.name").equals("root")) {
            assertThat(host.asRoot()).isSameAs(host);
        } else {
            assertThat(host.asRoot()).isNotSameAs(host);
        }
    }

    @Test
    void theEndpointIsTheOneThatIsReallyUsed() {
        Path config = user.write("alias", "Host alias\nHostName 127.0.0.1\nPort " + server.port() + "\n");
        Host alias = TestUser.host("node1", "alias", Optional.empty(), Optional.empty(), Become.ROOT, "-F" + config);
        String fingerprint = SshServer.tool(
                        "ssh-keygen", "-lf", server.publicHostKeys().getFirst().toString())
                .split(" ", -1)[1];
        try (ConnectedHost connected = user.connector().connect(alias)) {
            assertThat(connected.sshEndpoint())
                    .hasValue(
                            new SshEndpoint(System.getProperty("user.name"), "127.0.0.1", server.port(), fingerprint));
        }
    }

    /** OpenSSH's own client runs the line, through a bastion, and the words arrive unchanged. */
    @Test
    void theCommandLineForAdviceWorksInAShell() {
        Path key = user.newKey("key with space", "ed25519", "", server);
        String[] arguments = {
            "-Fnone", "-i" + key, "-oUserKnownHostsFile=" + user.file("known_hosts"), "-oStrictHostKeyChecking=no"
        };
        SshCommand command = SshCommands.of(
                TestUser.host("node1", server.port(), arguments),
                Optional.of(TestUser.host("bastion", server.port(), arguments)));
        assertThat(command.login()).contains("ProxyCommand").doesNotContain("StrictHostKeyChecking");
        assertThat(command.asRoot("id")).startsWith("ssh -t ").endsWith(" 127.0.0.1 sudo id");
        String line = new SshCommand(command.words(), true).asRoot("printf", "%s|", "a b", "it's $HOME");
        String path = "PATH=" + Parts.path("ssh").getParent() + ":" + System.getenv("PATH");
        assertThat(host.output("env", path, "sh", "-c", line)).isEqualTo("a b|it's $HOME|");
    }

    /** The local connection ends a moment before the command's result is known, so one attempt would often pass by chance. */
    @Test
    void aRelayThatCannotConnectSaysWhy() throws IOException {
        int closed = Ports.free();
        for (int attempt = 0; attempt < 20; attempt++) {
            try (HostPort relay = HostPort.open(host, "127.0.0.1", closed);
                    var socket =
                            new Socket(relay.local().getAddress(), relay.local().getPort())) {
                assertThat(socket.getInputStream().read()).isEqualTo(-1);
                assertThat(relay.lastError()).get().asString().contains("Connection refused");
            }
        }
    }

    /** Input without an end, of which each byte becomes a packet. */
    private static InputStream singleBytes() {
        return new InputStream() {
            @Override
            public int read() {
                return 0;
            }

            @Override
            public int read(byte[] bytes, int offset, int length) {
                return 1;
            }
        };
    }

    /** Keepalives and the close message wait behind all packets that are queued. */
    @Test
    void inputThatComesFasterThanItIsSentKeepsTheConnection() {
        Command command = Command.of("sleep", "4").withInput(SshHostTest::singleBytes);

        Workers.forEach(
                List.of(command, command),
                2,
                each -> assertThat(host.run(each).exit()).isZero());

        assertThat(host.output("echo", "still there")).isEqualTo("still there");
    }

    /** sshd ends the whole connection if it gets a message for a channel that both sides have closed. */
    @Test
    void inputForCommandsThatHaveEndedKeepsTheConnection() {
        Workers.forEach(
                IntStream.range(0, 200).boxed().toList(),
                4,
                _ -> assertThat(host.run(new Command(List.of("true"), SshHostTest::singleBytes, Duration.ofMinutes(1)))
                                .exit())
                        .as(server::log)
                        .isZero());
    }

    @Test
    void inputForForwardedConnectionsThatHaveEndedKeepsTheConnection() throws IOException {
        try (var closing = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Thread.startVirtualThread(() -> {
                try {
                    while (true) {
                        closing.accept().close();
                    }
                } catch (IOException _) {
                    // The test has ended.
                }
            });
            InetSocketAddress forwarded =
                    host.forward("127.0.0.1", closing.getLocalPort()).orElseThrow();

            Workers.forEach(IntStream.range(0, 200).boxed().toList(), 4, _ -> {
                try (var socket = new Socket(forwarded.getAddress(), forwarded.getPort())) {
                    for (int i = 0; i < 10_000; i++) {
                        socket.getOutputStream().write(0);
                    }
                } catch (IOException _) {
                    // The other side has closed it.
                }
            });
        }
        assertThat(server.log()).doesNotContain("nonexistent channel");
        assertThat(host.run(Command.of("true")).exit()).isZero();
    }
}
