package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hosts that are reached through another one. */
@Tag("release")
@Tag("hosts")
@Standalone
class JumpTest {

    private static SshServer bastion;
    private static SshServer server;

    @TempDir
    Path home;

    private TestUser user;

    @BeforeAll
    static void start() {
        bastion = SshServer.start();
        server = SshServer.start();
    }

    @AfterAll
    static void stop() {
        bastion.close();
        server.close();
    }

    @BeforeEach
    void newUser() {
        user = new TestUser(home);
        Path key = user.newKey("id_ed25519", "ed25519", "", server);
        bastion.authorize(Path.of(key + ".pub"));
    }

    @AfterEach
    void close() {
        user.close();
    }

    private void worksThroughTheBastion(int count, String... arguments) {
        long before = logins(bastion);
        List<Host> hosts = IntStream.range(0, count)
                .mapToObj(i -> TestUser.host("node" + i, server.port(), arguments))
                .toList();
        List<String> answers = user.connector()
                .onEach(
                        hosts,
                        count,
                        host -> host.output("echo", host.name()),
                        (host, problem) -> String.valueOf(problem.getMessage()));
        assertThat(answers)
                .containsExactlyElementsOf(hosts.stream().map(Host::name).toList());
        // The hosts share one connection to the bastion. The first contact needs another one before it.
        assertThat(logins(bastion) - before).isEqualTo(1);
    }

    private static long logins(SshServer at) {
        return at.log()
                .lines()
                .filter(line -> line.startsWith("Accepted publickey"))
                .count();
    }

    @Test
    void theWayComesFromArgumentsOrConfiguration() {
        String way = System.getProperty("user.name") + "@127.0.0.1:" + bastion.port();
        worksThroughTheBastion(3, "-J", way);
        worksThroughTheBastion(1, "-o", "ProxyJump=" + way);
        // As Kubespray and older inventories say it.
        worksThroughTheBastion(1, "-o", "ProxyCommand=ssh -q -W %h:%p 127.0.0.1 -p " + bastion.port());
        user.write(
                "config",
                "Host bastion\n  HostName 127.0.0.1\n  Port " + bastion.port()
                        + "\nHost 127.0.0.1\n  ProxyJump bastion\n");
        assertThatThrownBy(() -> worksThroughTheBastion(1, "-o", "ProxyJump=none"))
                .isInstanceOf(AssertionError.class);
        user.write(
                "config",
                "Host bastion\n  HostName 127.0.0.1\n  Port " + bastion.port()
                        + "\nHost !bastion *\n  ProxyJump bastion\n");
        worksThroughTheBastion(1);
        assertThat(user.questions).hasSize(2);
    }

    @Test
    void bothKeysAreChecked() {
        String way = "127.0.0.1:" + bastion.port();
        user.isTrusting = false;
        assertThatThrownBy(() -> user.connect(server, "-J", way))
                .hasMessageContainingAll("127.0.0.1:" + bastion.port(), "not known");
        user.isTrusting = true;
        user.fingerprints.put("node1", "SHA256:other");
        assertThatThrownBy(() -> user.connect(server, "-J", way))
                .hasMessageContainingAll("node1", "does not match --host-key");
    }

    @Test
    void aHostThatTheBastionCannotReachIsNamed() {
        assertThatThrownBy(
                        () -> user.connector().connect(TestUser.host("node1", 1, "-J", "127.0.0.1:" + bastion.port())))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("node1");
    }

    @Test
    void aLoopIsNoEndlessWay() {
        user.write("config", "Host *\n  ProxyJump other\n");
        assertThatThrownBy(() -> user.connector()
                        .connect(TestUser.host("node1", "127.0.0.1", Optional.empty(), Optional.empty(), Become.ROOT)))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("loop");
    }

    @Test
    void aBastionThatIsCutIsConnectedAgain() {
        SshConnector connector = user.connector();
        var host = TestUser.host("node1", server.port(), "-J", "127.0.0.1:" + bastion.port());
        try (ConnectedHost first = connector.connect(host)) {
            assertThat(first.output("echo", "1")).isEqualTo("1");
            bastion.cutConnections();
            assertThatThrownBy(() -> {
                        for (int i = 0; i < 1_000; i++) {
                            first.output("true");
                        }
                    })
                    .hasMessageContaining("lost");
        }
        try (ConnectedHost second = connector.connect(host)) {
            assertThat(second.output("echo", "2")).isEqualTo("2");
        }
    }
}
