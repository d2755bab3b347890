package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("release")
@Tag("hosts")
@Standalone
class KeyFilesTest {

    private static final String SECRET = "correct horse";

    @TempDir
    static Path authorityFolder;

    private static Path authority;
    private static SshServer server;

    @TempDir
    Path home;

    private final List<Process> agents = new ArrayList<>();
    private TestUser user;

    @BeforeAll
    static void start() {
        authority = authorityFolder.resolve("ca");
        SshServer.newKey(authority, "ed25519", "");
        server = SshServer.start("TrustedUserCAKeys " + authority + ".pub");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @BeforeEach
    void newUser() {
        user = new TestUser(home);
    }

    @AfterEach
    void close() {
        user.close();
        agents.forEach(agent -> agent.destroyForcibly().onExit().join());
    }

    private void works(String... arguments) {
        try (ConnectedHost host = user.connect(server, arguments)) {
            assertThat(host.output("echo", "in")).isEqualTo("in");
        }
    }

    @ParameterizedTest
    @CsvSource({"id_ed25519,ed25519,false", "id_ecdsa,ecdsa,false", "id_rsa,rsa,true"})
    void keysOfEachTypeWork(String name, String type, boolean isOldFormat) {
        Path key = user.newKey(name, type, SECRET, server);
        if (isOldFormat) {
            SshServer.tool("ssh-keygen", "-q", "-p", "-m", "PEM", "-P", SECRET, "-N", SECRET, "-f", key.toString());
        }
        user.passphrase = SECRET;
        works();
        assertThat(user.questions).contains("passphrase of " + name);
        assertThat(user.warnings).isEmpty();
    }

    /** One question for all hosts of a command, and none if another key is enough. */
    @Test
    void aPassphraseIsAskedForOnceAndOnlyIfItIsNeeded() {
        user.newKey("locked", "ed25519", SECRET, server);
        user.passphrase = SECRET;
        user.write("config", "IdentityFile ~/.ssh/locked\nIdentityFile ~/.ssh/open\n");
        SshConnector connector = user.connector();
        for (int i = 0; i < 2; i++) {
            try (ConnectedHost host = connector.connect(TestUser.host("node1", server.port()))) {
                assertThat(host.output("echo", "in")).isEqualTo("in");
            }
        }
        assertThat(user.questions)
                .filteredOn(question -> question.startsWith("passphrase"))
                .hasSize(1);
        user.newKey("open", "ed25519", "", server);
        user.questions.clear();
        works();
        assertThat(user.questions).isEmpty();
    }

    @Test
    void aWrongPassphraseIsToldAndNotShown() {
        user.newKey("id_ed25519", "ed25519", SECRET, server);
        user.passphrase = "wrong guess";
        assertThatThrownBy(() -> user.connect(server))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("accepts none of your SSH keys");
        assertThat(user.questions)
                .filteredOn(question -> question.startsWith("passphrase"))
                .hasSize(3);
        assertThat(user.warnings.toString()).contains("Wrong passphrase").doesNotContain("wrong guess");
    }

    @Test
    void aKeyThatOthersCanReadIsNotUsed() throws IOException {
        Path key = user.newKey("id_ed25519", "ed25519", "", server);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r-----"));
        assertThatThrownBy(() -> user.connect(server)).isInstanceOf(Problem.class);
        assertThat(user.warnings.toString()).contains("others can read it", "chmod 600 " + key);
    }

    @Test
    void aFileThatIsNoKeyIsNamedAndNotQuoted() throws IOException {
        Path file = user.write("id_rsa", "-----BEGIN RSA PRIVATE KEY-----\nU0VDUkVU\n-----END RSA PRIVATE KEY-----\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        assertThatThrownBy(() -> user.connect(server)).isInstanceOf(Problem.class);
        assertThat(user.warnings.toString()).contains(file.toString()).doesNotContain("U0VDUkVU");
    }

    /** More keys than a server allows tries, and the right one is named. */
    @Test
    void theAgentSignsWithKeysThatAreOnlyThere() throws IOException {
        Path socket = home.resolve("agent");
        startAgent(socket);
        for (int i = 0; i < 7; i++) {
            Path other = home.resolve("other" + i);
            SshServer.newKey(other, "ed25519", "");
            addToAgent(socket, other);
        }
        for (String type : new String[] {"rsa", "ecdsa"}) {
            Path key = user.newKey("mine_" + type, type, "", server);
            addToAgent(socket, key);
            Files.delete(key);
            works("-i", key.toString());
        }
        assertThat(user.questions).noneMatch(question -> question.startsWith("passphrase"));
        // Without a name, the server has had enough before the right key comes.
        assertThatThrownBy(() -> user.connect(server)).hasMessageContaining("accepts none of your SSH keys");
        assertThatThrownBy(() -> user.connect(server, "-o", "IdentityAgent=none", "-i", "~/.ssh/mine_rsa"))
                .isInstanceOf(Problem.class);
    }

    private void startAgent(Path socket) throws IOException {
        agents.add(new ProcessBuilder(Parts.path("ssh-agent").toString(), "-D", "-a", socket.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start());
        Wait.until(Duration.ofSeconds(20), () -> Files.exists(socket), () -> new IllegalStateException("no agent"));
        user.environment.put("SSH_AUTH_SOCK", socket.toString());
    }

    private static void addToAgent(Path socket, Path key) {
        assertThat(CommandResult.of(
                                List.of(
                                        "env",
                                        "SSH_AUTH_SOCK=" + socket,
                                        Parts.path("ssh-add").toString(),
                                        "-q",
                                        key.toString()),
                                new byte[0])
                        .exit())
                .isZero();
    }

    @Test
    void anAgentThatIsGoneIsAWarning() {
        user.newKey("id_ed25519", "ed25519", "", server);
        user.environment.put("SSH_AUTH_SOCK", home.resolve("gone").toString());
        works();
        assertThat(user.warnings.toString()).contains(home.resolve("gone").toString());
    }

    /** A key that the server accepts only with its certificate. */
    private Path certifiedKey(String name, String type, String principal, String validity) {
        Path key = user.file(name);
        SshServer.newKey(key, type, "");
        SshServer.tool(
                "ssh-keygen",
                "-q",
                "-s",
                authority.toString(),
                "-I",
                "id-" + name,
                "-n",
                principal,
                "-V",
                validity,
                key + ".pub");
        return key;
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void certificatesWorkFromFilesAndFromTheAgent(String type) throws IOException {
        Path key = certifiedKey("id_" + type, type, System.getProperty("user.name"), "-1m:+1h");
        Path certificate = Path.of(key + "-cert.pub");
        works();
        Path elsewhere = Files.move(certificate, home.resolve("issued"));
        assertThatThrownBy(this::works).hasMessageContaining("accepts none");
        works("-o", "CertificateFile=" + elsewhere);

        // The agent has only the plain key.
        Path socket = home.resolve("agent");
        startAgent(socket);
        addToAgent(socket, key);
        works("-o", "IdentityFile=none", "-o", "CertificateFile=" + elsewhere);

        Files.move(elsewhere, certificate);
        addToAgent(socket, key);
        Files.delete(certificate);
        Files.delete(key);
        works();
        works("-o", "IdentitiesOnly=yes", "-i", key + ".pub");
        assertThat(user.warnings).isEmpty();
    }

    @Test
    void aRejectedCertificateIsExplainedAndDoesNotBlockOtherKeys() throws IOException {
        Path socket = home.resolve("agent");
        startAgent(socket);
        addToAgent(socket, certifiedKey("foreign", "ed25519", "somebody-else", "-1m:+1h"));
        certifiedKey("id_ed25519", "ed25519", System.getProperty("user.name"), "20200101:20200103");
        assertThatThrownBy(this::works).hasMessageContaining("accepts none");
        assertThat(user.warnings)
                .map(Object::toString)
                .satisfiesExactlyInAnyOrder(
                        warning -> assertThat(warning).contains("id-foreign", "somebody-else"),
                        warning -> assertThat(warning).contains("id-id_ed25519", "expired at 2020-01-0"));
        user.warnings.clear();
        user.newKey("id_ecdsa", "ecdsa", "", server);
        works();
        assertThat(user.warnings).isEmpty();
    }

    @Test
    void aKeyInTheAgentNeedsNeitherItsPassphraseNorItsPublicFile() throws IOException {
        Path socket = home.resolve("agent");
        startAgent(socket);
        Path key = user.newKey("mine", "ed25519", "", server);
        addToAgent(socket, key);
        SshServer.tool("ssh-keygen", "-q", "-p", "-P", "", "-N", SECRET, "-f", key.toString());
        Files.delete(Path.of(key + ".pub"));
        works("-o", "IdentitiesOnly=yes", "-i", key.toString());
        assertThat(user.questions).noneMatch(question -> question.startsWith("passphrase"));
    }
}
