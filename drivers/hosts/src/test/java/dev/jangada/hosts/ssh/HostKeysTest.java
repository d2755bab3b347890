package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first of the ten rules: host keys are always checked. */
@Tag("release")
@Tag("hosts")
@Standalone
class HostKeysTest {

    @TempDir
    Path home;

    private SshServer server;
    private TestUser user;

    @BeforeEach
    void start() {
        server = SshServer.start();
        user = new TestUser(home);
        user.newKey("id_ed25519", "ed25519", "", server);
    }

    @AfterEach
    void close() {
        user.close();
        server.close();
    }

    private String fingerprint() {
        return SshServer.tool(
                        "ssh-keygen",
                        "-l",
                        "-f",
                        server.publicHostKeys().getFirst().toString())
                .split(" ", -1)[1];
    }

    private void works(String... arguments) {
        try (ConnectedHost host = user.connect(server, arguments)) {
            assertThat(host.output("echo", "in")).isEqualTo("in");
        }
    }

    private void isRefused(SshMessage message, String... arguments) {
        assertThatThrownBy(() -> user.connect(server, arguments)).isInstanceOfSatisfying(Problem.class, problem -> {
            assertThat(problem.message()).isEqualTo(message);
            assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED);
            assertThat(problem).hasMessageContainingAll("node1", "SHA256:");
        });
    }

    private String knownHosts() throws IOException {
        return Files.readString(user.file("known_hosts"));
    }

    @Test
    void anUnknownKeyIsShownAndAskedAboutOnce() throws IOException {
        user.isTrusting = false;
        isRefused(SshMessage.HOST_KEY_UNKNOWN);
        assertThat(user.questions)
                .containsExactly("key of node1 (127.0.0.1:" + server.port() + "): ssh-ed25519 " + fingerprint());
        assertThat(user.file("known_hosts")).doesNotExist();
        user.isTrusting = true;
        works("-o", "HashKnownHosts=no");
        works();
        assertThat(user.questions).hasSize(2);
        // OpenSSH reads what was written.
        assertThat(SshServer.tool(
                        "ssh-keygen",
                        "-F",
                        "[127.0.0.1]:" + server.port(),
                        "-f",
                        user.file("known_hosts").toString()))
                .contains("ssh-ed25519");
        assertThat(knownHosts()).startsWith("[127.0.0.1]:" + server.port() + " ssh-ed25519 ");
        assertThat(user.warnings).isEmpty();
    }

    @Test
    void aChangedKeyEndsTheConnectionWhateverTheUserAnswers() throws IOException {
        works();
        String known = knownHosts();
        server.changeHostKeys("ed25519");
        isRefused(SshMessage.HOST_KEY_CHANGED);
        // A key of another type is no way around.
        server.changeHostKeys("rsa", "ecdsa");
        isRefused(SshMessage.HOST_KEY_CHANGED);
        isRefused(SshMessage.HOST_KEY_CHANGED, "-o", "StrictHostKeyChecking=no");
        user.fingerprints.put("node1", fingerprint());
        isRefused(SshMessage.HOST_KEY_CHANGED);
        assertThat(user.questions).hasSize(1);
        assertThat(knownHosts()).isEqualTo(known);
    }

    @Test
    void scriptsGiveTheFingerprintOnce() throws IOException {
        user.isTrusting = false;
        user.fingerprints.put("node1", "SHA256:" + "A".repeat(43));
        isRefused(SshMessage.HOST_KEY_NOT_AS_GIVEN);
        assertThat(user.file("known_hosts")).doesNotExist();
        user.fingerprints.put("node1", fingerprint());
        works();
        user.fingerprints.clear();
        works();
        assertThat(knownHosts()).hasLineCount(1);
        assertThat(user.questions).isEmpty();
    }

    /** Inventories often turn the check off. */
    @Test
    void noOptionTurnsTheCheckOff() {
        user.isTrusting = false;
        isRefused(SshMessage.HOST_KEY_UNKNOWN, "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null");
        assertThat(user.warnings)
                .extracting(warning -> warning.message())
                .containsExactly(SshMessage.UNSAFE_OPTION, SshMessage.UNSAFE_OPTION);
        user.warnings.clear();
        user.isTrusting = true;
        works("-o", "UserKnownHostsFile=/dev/null");
        user.warnings.clear();
        // Once the host is known, the option changes nothing, and nobody needs to hear of it.
        works("-o", "UserKnownHostsFile=/dev/null");
        assertThat(user.warnings).isEmpty();
        assertThat(user.file("known_hosts")).exists();
    }

    /** A server with several keys shows the one that is known. */
    @Test
    void theKnownKeyIsAskedFor() throws IOException {
        server.changeHostKeys("ecdsa", "ed25519", "rsa");
        for (Path key : server.publicHostKeys()) {
            user.write("known_hosts", "[127.0.0.1]:" + server.port() + " " + Files.readString(key));
            works();
        }
        assertThat(user.questions).isEmpty();
    }

    @Test
    void hashedNamesAreReadAndWritten() throws IOException {
        works("-o", "HashKnownHosts=yes");
        assertThat(knownHosts()).startsWith("|1|");
        SshServer.tool(
                "ssh-keygen",
                "-F",
                "[127.0.0.1]:" + server.port(),
                "-f",
                user.file("known_hosts").toString());
        works();
        user.write(
                "known_hosts",
                "[127.0.0.1]:" + server.port() + " "
                        + Files.readString(server.publicHostKeys().getFirst()));
        SshServer.tool("ssh-keygen", "-H", "-f", user.file("known_hosts").toString());
        works();
        assertThat(user.questions).hasSize(1);
    }

    @Test
    void aRevokedKeyIsRefused() throws IOException {
        String key = Files.readString(server.publicHostKeys().getFirst());
        user.write("known_hosts", "[127.0.0.1]:" + server.port() + " " + key + "@revoked * " + key);
        isRefused(SshMessage.HOST_KEY_REVOKED);
    }

    @Test
    void aCertificateOfAKnownAuthorityNeedsNoQuestion() throws IOException {
        Path key = server.publicHostKeys().getFirst();
        Path authority = user.file("authority");
        SshServer.newKey(authority, "ed25519", "");
        SshServer.tool(
                "ssh-keygen", "-q", "-s", authority.toString(), "-I", "node1", "-h", "-n", "127.0.0.1", key.toString());
        Path certificate = Path.of(key.toString().replace(".pub", "-cert.pub"));
        try (SshServer certified =
                SshServer.start("HostKey " + key.toString().replace(".pub", ""), "HostCertificate " + certificate)) {
            certified.authorize(user.file("id_ed25519.pub"));
            user.write(
                    "known_hosts",
                    "@cert-authority 127.0.0.*,[127.0.0.1]:* " + Files.readString(Path.of(authority + ".pub")));
            try (ConnectedHost host = user.connect(certified)) {
                assertThat(host.output("echo", "in")).isEqualTo("in");
            }
            assertThat(user.questions).isEmpty();
            // Another authority's certificate is worth nothing; the plain key is unknown.
            user.write("known_hosts", "");
            user.isTrusting = false;
            assertThatThrownBy(() -> user.connect(certified)).hasMessageContaining("not known");
        }
    }

    /** What is known, what the certificate is for, the options, and the warning if the host is refused. {@code ssh} decides the same. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "@cert-authority * OTHER;NAME KEY | 127.0.0.1 | +1h               |                    |",
                "@cert-authority * CA;NAME KEY    | 127.0.0.1 | 20200101:20200103 |                    |",
                "@cert-authority alias CA         | alias     | +1h               | HostKeyAlias=alias |",
                "@cert-authority 127.0.0.1 CA     | 127.0.0.1 | +1h               |                    |",
                "127.0.0.1 KEY                    | 127.0.0.1 | +1h               |                    |",
                "@cert-authority * CA             | 127.0.0.1 | 20200101:20200103 |                    | expired at 2020-01-0",
                "@cert-authority * CA             | node9     | +1h               |                    | issued for \"node9\", not for 127.0.0.1",
                "@cert-authority * CA             | 127.0.0.1 | +1h               | HostKeyAlias=alias | not for alias",
                "@cert-authority * OTHER          | 127.0.0.1 | +1h               |                    | not listed as @cert-authority",
                "@cert-authority * OTHER;NAME CA  | 127.0.0.1 | +1h               |                    | not listed as @cert-authority",
                "@cert-authority * CA;@revoked * CA | 127.0.0.1 | +1h             |                    | revoked",
                "127.0.0.1 OTHER                  | 127.0.0.1 | +1h               |                    | is not known"
            })
    void certificatesAndFallbacksMeanWhatTheyMeanForOpenSsh(
            String known, String principal, String validity, @Nullable String option, @Nullable String refusal)
            throws IOException {
        try (SshServer certified = withCertificate(principal, validity)) {
            var lines = new StringBuilder();
            for (String line :
                    known.replace("NAME", "[127.0.0.1]:" + certified.port()).split(";", -1)) {
                int space = line.lastIndexOf(' ') + 1;
                lines.append(line, 0, space).append(Files.readString(user.file(line.substring(space) + ".pub")));
            }
            Path file = user.write("known_hosts", lines.toString());
            String[] options = {
                "-Fnone",
                "-i" + user.file("id_ed25519"),
                "-oUserKnownHostsFile=" + file,
                "-oBatchMode=yes",
                "-oUpdateHostKeys=no",
                "-oIdentityAgent=none",
                option == null ? "-x" : "-o" + option
            };
            var ssh = new ArrayList<>(
                    List.of(Parts.path("ssh").toString(), "-p" + certified.port(), "127.0.0.1", "true"));
            ssh.addAll(1, List.of(options));
            assertThat(CommandResult.of(ssh, new byte[0]).exit()).as("ssh").isEqualTo(refusal == null ? 0 : 255);

            user.isTrusting = false;
            if (refusal == null) {
                try (ConnectedHost host = user.connect(certified, options)) {
                    assertThat(host.output("echo", "in")).isEqualTo("in");
                }
                assertThat(user.questions).isEmpty();
            } else {
                assertThatThrownBy(() -> user.connect(certified, options))
                        .isInstanceOfSatisfying(Problem.class, problem -> {
                            assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED);
                            assertThat(problem.getMessage() + user.warnings).contains(refusal);
                        });
            }
        }
    }

    /** A server with the host key {@code KEY} and a certificate for it from {@code CA}; {@code OTHER} is an unrelated key. */
    private SshServer withCertificate(String principal, String validity) {
        List.of("KEY", "CA", "OTHER").forEach(name -> SshServer.newKey(user.file(name), "ed25519", ""));
        String key = user.file("KEY").toString();
        SshServer.tool(
                "ssh-keygen",
                "-q",
                "-s",
                user.file("CA").toString(),
                "-I",
                "node1",
                "-h",
                "-n",
                principal,
                "-V",
                validity,
                key + ".pub");
        SshServer certified = SshServer.start("HostKey " + key, "HostCertificate " + key + "-cert.pub");
        certified.authorize(user.file("id_ed25519.pub"));
        return certified;
    }

    @Test
    void aKnownKeyOfAnotherTypeCountsIfTheCertificateDoesNot() throws IOException {
        try (SshServer certified = withCertificate("127.0.0.1", "20200101:20200103")) {
            certified.changeHostKeys("ecdsa");
            user.write(
                    "known_hosts",
                    "@cert-authority * " + Files.readString(user.file("CA.pub")) + "[127.0.0.1]:" + certified.port()
                            + " " + Files.readString(certified.publicHostKeys().getFirst()));
            try (ConnectedHost host = user.connect(certified)) {
                assertThat(host.output("echo", "in")).isEqualTo("in");
            }
            assertThat(user.questions).isEmpty();
        }
    }

    @Test
    void aKeyThatIsListedWithoutThePortCountsUnlessThePortHasAnother() throws IOException {
        String withoutPort =
                "127.0.0.1 " + Files.readString(server.publicHostKeys().getFirst());
        user.isTrusting = false;
        user.write("known_hosts", withoutPort);
        works();
        user.write(
                "known_hosts",
                withoutPort + "[127.0.0.1]:" + server.port() + " " + Files.readString(user.file("id_ed25519.pub")));
        isRefused(SshMessage.HOST_KEY_CHANGED);
    }
}
