package dev.jangada.hosts.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.ansible.ShellWords;
import dev.jangada.lab.SshServer;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("hosts")
class SshTargetsTest {

    private static final List<String> LINES = List.of(
            "Host node1",
            "Host node*",
            "Host !node1 *",
            "Host other node2",
            "Host *",
            "Match all",
            "Match host node1,real*",
            "Match originalhost node2 user root",
            "Match user admin",
            "Match !host node1 user *",
            "Match exec false",
            "Match final",
            "Match final host real-*,10.0.0.1",
            "Match canonical all",
            "Match !canonical host NODE1",
            "Host real-* 10.*",
            "HostName real-%h",
            "HostName=10.0.0.1",
            "  hostname \"10.0.0.2\"",
            "User admin",
            "User root # not me",
            "Port 2222",
            "port = 22",
            "IdentityFile /keys/a",
            "IdentityFile \"/keys/with space\"",
            "IdentityFile /keys/%r@%h:%p",
            "ProxyJump none",
            "# Host node1",
            "",
            "ForwardAgent yes",
            "Include HOME/sites/*/conf?g",
            "Include HOME/included");

    @TempDir
    Path home;

    private SshTarget target(Host host) {
        return new SshTargets(new SshUser("me", home, Map.of("KEYS", "/keys")), Optional.empty()).of(host);
    }

    private static Host host(String address, String... arguments) {
        return TestUser.host(address, address, Optional.empty(), Optional.empty(), Become.ROOT, arguments);
    }

    /** Compared with {@code ssh -G}, which prints what it would do. */
    @Test
    @Tag("lab")
    @Tag("release")
    void configurationFilesMeanWhatTheyMeanForOpenSsh() throws IOException {
        long seed = Long.getLong("jangada.seed", 1);
        var random = new Random(seed);
        Path file = home.resolve("config");
        for (int i = 0; i < 60; i++) {
            for (String included : List.of("included", "sites/a/config", "sites/b/config", "sites/.hidden/config")) {
                Files.createDirectories(home.resolve(included).getParent());
                Files.write(
                        home.resolve(included),
                        lines(random, 4).stream()
                                .filter(line -> !line.startsWith("Include"))
                                .toList());
            }
            List<String> lines = lines(random, 14).stream()
                    .map(line -> line.replace("HOME", home.toString()))
                    .toList();
            Files.write(file, lines);
            for (String name : List.of("node1", "node2", "real-node1")) {
                String printed = SshServer.tool("ssh", "-G", "-F", file.toString(), name);
                SshTarget target = new SshTargets(
                                new SshUser(System.getProperty("user.name"), home, Map.of()), Optional.empty())
                        .of(host(name, "-F", file.toString()));
                String as = "seed " + seed + ", " + name + " with " + lines;
                assertThat(List.of(target.host())).as(as).isEqualTo(values(printed, "hostname"));
                assertThat(List.of("" + target.port())).as(as).isEqualTo(values(printed, "port"));
                assertThat(List.of(target.user())).as(as).isEqualTo(values(printed, "user"));
                if (!target.keyFiles().isEmpty()) {
                    // ssh prints the tokens, and replaces them later.
                    assertThat(target.keyFiles())
                            .as(as)
                            .extracting(Path::toString)
                            .containsExactlyElementsOf(values(printed, "identityfile").stream()
                                    .map(key -> key.replace("%r", target.user())
                                            .replace("%h", target.host())
                                            .replace("%p", "" + target.port()))
                                    .distinct()
                                    .toList());
                }
            }
        }
    }

    private static List<String> values(String printed, String option) {
        return printed.lines()
                .filter(line -> line.startsWith(option + " "))
                .map(line -> line.substring(option.length() + 1))
                .toList();
    }

    private static List<String> lines(Random random, int most) {
        return random.ints(random.nextInt(most), 0, LINES.size())
                .mapToObj(LINES::get)
                .toList();
    }

    /** What a host's own settings say counts before the configuration. */
    @Test
    void settingsCountFirst() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Files.writeString(
                home.resolve(".ssh/config"), "Port 1\nUser other\nIdentityFile ${KEYS}/b\nHostName 10.0.0.9\n");
        SshTarget target = target(
                TestUser.host("node1", "node1", Optional.of(2022), Optional.of("admin"), Become.ROOT, "-i", "/keys/a"));
        assertThat(target.port()).isEqualTo(2022);
        assertThat(target.user()).isEqualTo("admin");
        assertThat(target.host()).isEqualTo("10.0.0.9");
        assertThat(target.keyFiles()).containsExactly(Path.of("/keys/a"), Path.of("/keys/b"));
        assertThat(target.knownName()).isEqualTo("[10.0.0.9]:2022");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "-J admin@bastion:2200             | admin@bastion:2200",
                "-J first,ssh://[::1]:2222         | me@first me@[::1]:2222",
                "-oProxyCommand='ssh -W %h:%p -q admin@bastion' | admin@bastion",
                "-o ProxyCommand='ssh -p 2200 -W [%h]:%p -l admin bastion' | admin@bastion:2200",
                "-o ProxyCommand='ssh -W %h:%p admin@bastion -p 2200' | admin@bastion:2200",
                "-o ProxyJump=none -J bastion      | ",
            })
    void theWayToAHost(String arguments, String way) {
        SshTarget target = target(host("node1", ShellWords.of(arguments).toArray(String[]::new)));
        var hops = new ArrayList<String>();
        for (Optional<SshTarget> hop = target.jump();
                hop.isPresent();
                hop = hop.get().jump()) {
            hops.addFirst(hop.get().user() + "@" + hop.get().address());
        }
        assertThat(String.join(" ", hops)).isEqualTo(way == null ? "" : way);
    }

    /** Kubespray reaches all hosts through the one that is called so. */
    @Test
    void theBastionIsTheWayUnlessAnotherIsNamed() {
        Host bastion = host("bastion", "-p", "2200", "-l", "admin");
        var targets = new SshTargets(new SshUser("me", home, Map.of()), Optional.of(bastion));
        assertThat(targets.of(host("node1")).jump().orElseThrow().address()).isEqualTo("bastion:2200");
        assertThat(targets.of(host("node1", "-J", "other")).jump().orElseThrow().address())
                .isEqualTo("other");
        assertThat(targets.of(host("node1", "-oProxyJump=none")).jump()).isEmpty();
        assertThat(targets.of(bastion).jump()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-oProxyCommand=nc %h %p",
                "-oProxyCommand=ssh bastion nc %h %p",
                "-oProxyCommand=ssh -W other:22 bastion",
                "-oRevokedHostKeys=/etc/ssh/revoked",
                "-J-oProxyCommand=x",
                "-p0",
                "-p99999",
                "-lroot;id /",
                "-oHostName=-oProxyCommand=x",
                "-oHostName=a\nb",
                "-F/absent",
                "-J,"
            })
    void whatCannotBeFollowedAndNotBeIgnoredIsRefused(String argument) {
        assertThatThrownBy(() -> target(host("node1", argument))).isInstanceOf(Problem.class);
    }

    @Test
    void fingerprintsAreThoseThatSshKeygenPrints() {
        String fingerprint = "SHA256:5lOjlTf2QiLTpRQIGtvdS3o0vckNfoS14vBekM72lFo";
        assertThat(HostKey.fingerprints(List.of("node1=" + fingerprint, "10.0.0.2=" + fingerprint + "=")))
                .isEqualTo(Map.of("node1", fingerprint, "10.0.0.2", fingerprint));
        for (String wrong : List.of(fingerprint, "node1", "node1=MD5:00:11", "node1=" + fingerprint + "x")) {
            assertThatThrownBy(() -> HostKey.fingerprints(List.of(wrong))).isInstanceOf(Problem.class);
        }
    }

    @Test
    void whatCouldMatterIsNamedAndTheRestIsIgnored() {
        assertThat(target(host(
                                "node1",
                                "-C",
                                "-oControlMaster=auto",
                                "-oControlPersist=60s",
                                "-A",
                                "-oCompression=yes",
                                "-tt"))
                        .notes())
                .isEmpty();
        assertThat(target(host("node1", "-b", "10.0.0.1", "-oStrictHostKeyChecking=no"))
                        .notes()
                        .toString())
                .contains("BindAddress", "StrictHostKeyChecking", "node1");
    }

    @Test
    void aConfigurationThatOthersCanChangeIsRefused() throws IOException {
        Files.createDirectories(home.resolve(".ssh"));
        Path file = Files.writeString(home.resolve(".ssh/config"), "Host *\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-rw-r--"));
        assertThatThrownBy(() -> target(host("node1")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("chmod 600");
    }

    private SshTarget configured(String... lines) throws IOException {
        return target(host("node1", "-F" + Files.write(home.resolve("config"), List.of(lines))));
    }

    /** The OpenSSH of the lab is too old for these. Source: ssh_config(5) of OpenSSH 10.0. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "tagged prod*                            | 2222",
                "tagged=test                             | 22",
                "!tagged test                            | 2222",
                "localnetwork 2001:db8::/32,127.0.0.0/8  | 2222",
                "localnetwork 127.0.0.1                  | 2222",
                "localnetwork 127.128.0.0/9              | 22",
                "sessiontype exec                        | 2222",
                "host other exec true                    | 22"
            })
    void newerMatchCriteriaAreEvaluated(String criteria, int port) throws IOException {
        SshTarget target = configured("Tag production", "Match " + criteria, "Port 2222");
        assertThat(target.port()).isEqualTo(port);
        assertThat(target.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec true", "!exec false host node1", "version OpenSSH_10*", "localnetwork office"})
    void optionsUnderAMatchThatCannotBeEvaluatedAreNamed(String criteria) throws IOException {
        SshTarget target =
                configured("User admin", "Match " + criteria, "Port 2222", "User other", "IdentityFile /keys/a");
        assertThat(target.port()).isEqualTo(22);
        assertThat(target.warnings()).singleElement().asString().contains("config:3", "Port");
        assertThat(target.notes()).singleElement().asString().contains("config:5", "IdentityFile");
    }

    @Test
    void canonicalDomainsAreNamed() throws IOException {
        assertThat(configured("CanonicalizeHostname yes", "CanonicalDomains example.org")
                        .warnings())
                .singleElement()
                .asString()
                .contains("config:2", "CanonicalDomains");
    }

    @Test
    void aFileThatIncludesItselfIsRefused() {
        assertThatThrownBy(() -> configured("Include " + home.resolve("conf*")))
                .isInstanceOf(Problem.class)
                .hasMessageContaining("includes itself");
    }
}
