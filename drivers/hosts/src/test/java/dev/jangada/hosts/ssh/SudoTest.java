package dev.jangada.hosts.ssh;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.Command;
import dev.jangada.hosts.CommandResult;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.ConnectedHostContract;
import dev.jangada.hosts.Content;
import dev.jangada.hosts.HostCheck;
import dev.jangada.hosts.HostFiles;
import dev.jangada.hosts.facts.HostFacts;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.lab.Ports;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Debian's {@code sudo}, with PAM, on a host of its own. */
@Tag("release")
@Tag("hosts")
@Standalone
@Tag("root")
class SudoTest {

    private static final String PASSWORD = "Mark3d-S3cret";

    @TempDir
    static Path home;

    private static SystemdHost machine;
    private static TestUser user;
    private static int port;

    @BeforeAll
    static void start() throws IOException {
        machine = SystemdHost.start();
        user = new TestUser(home);
        SshServer.newKey(user.file("id_ed25519"), "ed25519", "");
        for (String account : new String[] {"typing", "free", "nobody-special"}) {
            machine.run("useradd", "--create-home", "--shell=/bin/bash", account)
                    .orFail();
            machine.write("/home/" + account + "/.ssh/authorized_keys", Files.readString(user.file("id_ed25519.pub")));
            machine.run("chown", "-R", account + ":" + account, "/home/" + account)
                    .orFail();
            machine.run((account + ":" + PASSWORD).getBytes(UTF_8), "chpasswd").orFail();
        }
        machine.write(
                "/etc/sudoers.d/lab",
                "typing ALL=(ALL) ALL\nfree ALL=(ALL) NOPASSWD: ALL\nDefaults timestamp_timeout=0\n");
        // Else sudo looks for the host's name for a while each time, and prints a warning.
        machine.write("/etc/hosts", "127.0.0.1 localhost " + machine.name() + "\n");
        machine.run("ssh-keygen", "-A").orFail();
        machine.run("mkdir", "-p", "/run/sshd").orFail();
        port = startSshd("lab-sshd");
    }

    private static int startSshd(String unit, String... options) {
        int free = Ports.free();
        var words = new ArrayList<>(List.of(
                "systemd-run", "--unit=" + unit, "/usr/sbin/sshd", "-D", "-p" + free, "-oListenAddress=127.0.0.1"));
        words.addAll(List.of(options));
        machine.run(words.toArray(String[]::new)).orFail();
        Wait.until(
                Duration.ofSeconds(30),
                () -> machine.run("journalctl", "-u", unit).stdout().contains("Server listening"),
                () -> new IllegalStateException("sshd does not listen"));
        return free;
    }

    @AfterAll
    static void stop() {
        user.close();
        machine.close();
    }

    private static ConnectedHost connect(String account, Become become) {
        return user.connector()
                .connect(TestUser.host("node1", "127.0.0.1", Optional.of(port), Optional.of(account), become));
    }

    private static Become with(String password) {
        return new Become(true, "sudo", "root", HostValue.of(password));
    }

    @Test
    void aCommandThatIsTooSlowIsEndedOnTheHost() {
        try (ConnectedHost root = connect("free", with(PASSWORD)).asRoot()) {
            Command slow = Command.of("sh", "-c", "touch /run/began; exec sleep 600.5");
            assertThatThrownBy(() -> root.run(slow.within(Duration.ofSeconds(3))))
                    .isInstanceOf(Problem.class);
        }
        Wait.until(
                Duration.ofSeconds(60),
                () -> machine.has("/run/began")
                        && machine.run("pgrep", "-f", "^sleep 600.5").exit() == 1,
                () -> new IllegalStateException("it still runs"));
    }

    /** Everything works through a {@code sudo} that asks for a password. */
    @Nested
    class WithPassword extends ConnectedHostContract {

        private static ConnectedHost host;

        @BeforeAll
        static void connectAsRoot() {
            host = connect("typing", with(PASSWORD)).asRoot();
        }

        @Override
        protected ConnectedHost host() {
            return host;
        }
    }

    @Test
    void theRightsAreThoseThatWereAskedFor() {
        try (ConnectedHost host = connect("typing", with(PASSWORD))) {
            assertThat(host.output("id", "-un")).isEqualTo("typing");
            assertThat(host.asRoot().output("id", "-un")).isEqualTo("root");
            assertThatThrownBy(() -> host.files().stat("/root/.profile")).hasMessageContaining("Permission denied");
            assertThat(host.asRoot().files().stat("/root/.profile")).isPresent();
        }
    }

    private static Host withoutKey(int sshPort, HostValue password) {
        return new Host(
                "node1",
                "127.0.0.1",
                Optional.of(sshPort),
                Optional.of("free"),
                Optional.empty(),
                password,
                Become.ROOT,
                List.of("-oIdentityFile=none"),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
    }

    @ParameterizedTest
    @CsvSource({"password,accepts none", "keyboard-interactive,asks \"Password:\""})
    void aHostCanBeReachedWithAPassword(String method, String withoutAnswer) {
        int sshPort = startSshd(
                "sshd-" + method, "-oKbdInteractiveAuthentication=yes", "-oAuthenticationMethods=publickey " + method);
        try (ConnectedHost host = user.connector().connect(withoutKey(sshPort, HostValue.of(PASSWORD)))) {
            assertThat(host.output("id", "-un")).isEqualTo("free");
        }
        assertThatThrownBy(() -> user.connector().connect(withoutKey(sshPort, HostValue.NONE)))
                .hasMessageContaining(withoutAnswer);
        assertThatThrownBy(() -> user.connector().connect(withoutKey(sshPort, HostValue.of("wrong"))))
                .hasMessageContaining("rejected the SSH password");
        assertThat(machine.run("journalctl", "-u", "sshd-" + method).stdout().lines())
                .filteredOn(line -> line.contains("authentication failure;"))
                .hasSize(1);

        user.questions.clear();
        user.loginAnswer = PASSWORD;
        try {
            SshConnector connector = user.connector();
            connector.connect(withoutKey(sshPort, HostValue.NONE)).close();
            connector.connect(withoutKey(sshPort, HostValue.NONE)).close();
            assertThat(user.questions).as("asked once for both connections").hasSize(1);
        } finally {
            user.loginAnswer = "";
        }
    }

    @Test
    void aSecondFactorIsAskedForAfterTheKey() {
        int sshPort = startSshd(
                "sshd-two-factors",
                "-oKbdInteractiveAuthentication=yes",
                "-oAuthenticationMethods=publickey,keyboard-interactive");
        Host known = TestUser.host("node1", "127.0.0.1", Optional.of(sshPort), Optional.of("free"), Become.ROOT);
        user.loginAnswer = PASSWORD;
        try (ConnectedHost host = user.connector().connect(known)) {
            assertThat(host.output("id", "-un")).isEqualTo("free");
        } finally {
            user.loginAnswer = "";
        }
    }

    /** A password that nobody asked for would be the beginning of the file. */
    @Test
    void thePasswordIsNoInputOfACommand() {
        try (ConnectedHost host = connect("free", with(PASSWORD))) {
            assertThat(host.asRoot()
                            .run(Command.of("cat").withInput("mine".getBytes(UTF_8)))
                            .text())
                    .isEqualTo("mine");
        }
    }

    /** The clock is compared through the input of the command, which sudo reads first. */
    @Test
    void factsAreReadWithAndWithoutAPassword() {
        for (String account : List.of("typing", "free")) {
            try (ConnectedHost host = connect(account, with(PASSWORD))) {
                HostFacts facts = HostFacts.read(host, Duration.ofSeconds(30));
                assertThat(facts.withoutRoot()).isEmpty();
                assertThat(facts.clockAhead()).isPresent();
            }
        }
        user.sudoPassword = PASSWORD;
        try (ConnectedHost host = connect("typing", Become.ROOT)) {
            HostFacts facts = HostFacts.read(host, Duration.ofSeconds(30));
            assertThat(facts.withoutRoot()).isEmpty();
            assertThat(facts.clockAhead())
                    .as("also if the first try was in vain")
                    .isPresent();
        } finally {
            user.sudoPassword = "";
        }
    }

    @Test
    void aPersonIsAskedOnceAndOnlyIfSudoAsks() {
        // With the warning about the host's name.
        machine.write("/etc/hosts", "");
        user.sudoPassword = PASSWORD;
        user.questions.clear();
        try (ConnectedHost host = connect("typing", Become.ROOT)) {
            assertThat(host.asRoot().output("id", "-u")).isEqualTo("0");
            assertThat(host.asRoot()
                            .run(Command.of("cat").withInput("mine".getBytes(UTF_8)))
                            .text())
                    .isEqualTo("mine");
        }
        try (ConnectedHost host = connect("free", Become.ROOT)) {
            assertThat(host.asRoot().output("id", "-u")).isEqualTo("0");
        }
        assertThat(user.questions)
                .filteredOn(question -> question.startsWith("password"))
                .hasSize(1);
        user.sudoPassword = "";
        try (ConnectedHost host = connect("typing", Become.ROOT)) {
            assertThatThrownBy(() -> host.asRoot().output("id"))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("to type the password");
        }
    }

    /** Many have a greeting there, which Ansible does not mind either. */
    @Test
    void aGreetingOfTheLoginShellIsNoOutput() {
        String old = machine.read("/home/free/.bashrc");
        machine.write("/home/free/.bashrc", "echo Welcome; echo trouble >&2; export BASH_ENV=~/.bashrc\n" + old);
        machine.run("chown", "free", "/home/free/.bashrc").orFail();
        try (ConnectedHost host = connect("free", Become.ROOT)) {
            CommandResult result = host.run(Command.of("id", "-un"));
            assertThat(result.text()).isEqualTo("free\n");
            assertThat(result.errors()).isEmpty();
            assertThat(host.asRoot().files().list("/etc/ssh")).isNotEmpty();
            assertThat(host.output("bash", "-c", "echo nested")).isEqualTo("nested");
            assertThat(HostCheck.run(host)).as("the relay").isEmpty();
        }
    }

    /** Warnings of sudo are not taken for the answer of a command. */
    @Test
    void warningsOfSudoDoNotMatter() {
        machine.write("/etc/hosts", "");
        try (ConnectedHost host = connect("free", Become.ROOT)) {
            assertThat(host.run(Command.of("sudo", "true")).errors()).contains("unable to resolve host");
            assertThat(host.asRoot().run(Command.of("true")).errors()).isEmpty();
            var read = new ArrayList<String>();
            HostFiles files = host.asRoot().files();
            files.readEach(files.list("/etc/ssh"), (file, content) -> read.add(file.name()));
            assertThat(read).contains("sshd_config");
            files.write("/root/new", 0600, Content.of("x".getBytes(UTF_8)));
            assertThat(files.read("/root/new")).hasValue("x".getBytes(UTF_8));
        }
    }

    /** Tried again and again, it could lock the account. */
    @Test
    void aWrongPasswordIsSaidAndTriedOnce() {
        try (ConnectedHost host = connect("typing", with("wrong-" + PASSWORD))) {
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> host.asRoot().output("id"))
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.message()).isEqualTo(SshMessage.SUDO_WRONG_PASSWORD))
                        .hasMessageNotContaining(PASSWORD);
            }
        }
        assertThat(machine.run("journalctl", "-t", "sudo")
                        .stdout()
                        .lines()
                        .filter(line -> line.contains("authentication failure;")))
                .hasSize(1);
    }

    @Test
    void whoMayNotIsToldWhatSudoSays() {
        try (ConnectedHost host = connect("nobody-special", with(PASSWORD))) {
            assertThatThrownBy(() -> host.asRoot().output("id"))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("sudoers");
        }
        try (ConnectedHost host = connect("free", Become.NOBODY)) {
            assertThatThrownBy(host::asRoot).isInstanceOf(Problem.class).hasMessageContaining("sudo is disabled");
        }
        try (ConnectedHost host = connect("free", new Become(true, "su", "root", HostValue.NONE))) {
            assertThatThrownBy(host::asRoot).isInstanceOf(Problem.class).hasMessageContaining("ansible_become_method");
        }
    }

    /** The second of the ten rules: no argument, environment, log or file has it, while a command runs and after. */
    @Test
    void thePasswordIsNowhere() {
        try (ConnectedHost host = connect("typing", with(PASSWORD))) {
            ConnectedHost root = host.asRoot();
            root.files().write("/root/written", 0600, Content.of("x".getBytes(UTF_8)));
            var running = CompletableFuture.supplyAsync(() -> root.run(Command.of("sleep", "3")));
            Wait.until(
                    Duration.ofSeconds(20),
                    () -> machine.run("pgrep", "-x", "sleep").exit() == 0,
                    () -> new IllegalStateException("sleep does not run"));
            // Written like this, the pattern does not match itself in the arguments of the search.
            String pattern = "[" + PASSWORD.charAt(0) + "]" + PASSWORD.substring(1);
            String search =
                    "grep -lrsa \"$1\" /proc/[0-9]*/cmdline /proc/[0-9]*/environ /etc /home /root /tmp /var /run";
            assertThat(machine.run("sh", "-c", search, "sh", pattern).stdout()).isEmpty();
            assertThat(running.join().exit()).isZero();
        }
        assertThat(machine.run("journalctl").stdout()).contains("COMMAND=").doesNotContain(PASSWORD);
    }

    /** Runs a test while a file on the host has other content. */
    private static void withFile(String path, String content, Runnable test) {
        Optional<String> before = machine.has(path) ? Optional.of(machine.read(path)) : Optional.empty();
        machine.write(path, content);
        try {
            test.run();
        } finally {
            before.ifPresentOrElse(
                    old -> machine.write(path, old),
                    () -> machine.run("rm", path).orFail());
        }
    }

    /** sudo buffers the message until it exits, so it follows the command's output and cannot be dropped. */
    @Test
    void theCheckFindsAPamModuleThatPrints() {
        String pam = "/etc/pam.d/sudo";
        withFile(
                pam,
                "account optional pam_exec.so stdout /bin/echo Your password expires soon\n" + machine.read(pam),
                () -> {
                    try (ConnectedHost host = connect("free", Become.ROOT)) {
                        assertThat(host.output("sudo", "id", "-u")).contains("expires soon");
                        assertThat(HostCheck.run(host))
                                .map(Problem::getMessage)
                                .singleElement()
                                .asString()
                                .contains("/etc/pam.d/sudo");
                    }
                });
    }

    /** The stand-in prints a banner, and refuses with the words of sudo-rs 0.2.13. */
    @Test
    void thePasswordIsAskedForWhateverSudoSays() {
        String fakeSudo = """
            #!/bin/sh
            echo This session is recorded
            [ "$1" != -n ] || { echo 'sudo: interactive authentication is required' >&2; exit 1; }
            exec /usr/bin/sudo "$@"
            """;
        withFile("/usr/local/bin/sudo", fakeSudo, () -> {
            machine.run("chmod", "755", "/usr/local/bin/sudo").orFail();
            try (ConnectedHost host = connect("typing", Become.ROOT)) {
                assertThatThrownBy(() -> host.asRoot().output("id")).hasMessageContaining("interactive authentication");
                user.sudoPassword = PASSWORD;
                assertThat(host.asRoot().output("id", "-u")).isEqualTo("0");
            } finally {
                user.sudoPassword = "";
            }
        });
    }

    @Test
    void requirettyIsNamedWithItsCure() {
        withFile("/etc/sudoers.d/tty", "Defaults requiretty\n", () -> {
            try (ConnectedHost host = connect("free", Become.ROOT)) {
                assertThatThrownBy(() -> HostCheck.run(host)).hasMessageContaining("Defaults:free !requiretty");
                machine.write("/etc/sudoers.d/tty", "Defaults requiretty\nDefaults:free !requiretty\n");
                assertThat(HostCheck.run(host)).isEmpty();
            }
        });
    }

    @Test
    void theCheckFindsWhatWouldStopARecovery() {
        try (ConnectedHost host = connect("typing", with(PASSWORD))) {
            assertThat(HostCheck.run(host)).isEmpty();
            assertThat(machine.shell("find /var/lib /etc/systemd/system -maxdepth 1 -name '.jangada*'"))
                    .isEmpty();

            machine.shell("mv /usr/bin/flock /usr/bin/flock.away");
            List<Problem> withoutFlock = HostCheck.run(host);
            machine.shell("mv /usr/bin/flock.away /usr/bin/flock");
            assertThat(withoutFlock)
                    .map(Problem::getMessage)
                    .singleElement()
                    .asString()
                    .contains("flock");

            machine.shell("mount --bind -o ro /etc/systemd/system /etc/systemd/system");
            List<Problem> readOnly = HostCheck.run(host);
            machine.shell("umount /etc/systemd/system");
            assertThat(readOnly)
                    .map(Problem::getMessage)
                    .singleElement()
                    .asString()
                    .contains("/etc/systemd/system", "Read-only");
        }
    }
}
