package dev.jangada.cli.hosts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.SmallCluster;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Marked secrets are planted on a host, in its inventory and in a repository. Then commands run that reach the host, also failing ones. No
 * secret is ever in arguments or environments, in logs, in what is printed, or in a file that did not have it before.
 *
 * <p>A new command that reaches hosts gets a line in {@link #commands()}.
 */
@Tag("release")
@Tag("hosts")
@Standalone
@Tag("root")
final class SecretsOnHostsTest {

    /** The beginning of every planted secret. */
    private static final String MARK = "Mark3d";

    /** For {@code grep}: it does not match itself in the arguments of the search. */
    private static final String PATTERN = "[M]ark3d";

    /** The files of the host that have secrets from the beginning, and what a restore keeps of them. */
    private static final String PLANTED = "/etc/kubernetes/.*|/etc/etcd\\.env|/etc/\\.before-restore-[^/]*/.*";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @TempDir
    private static Path folder;

    private static ControlPlane cluster;
    private static HostCluster hosts;
    private static SystemdHost node;
    private static BackupFixture backup;
    private static Path inventory;

    /**
     * A command.
     *
     * @param exits the exit codes that it may end with
     * @param line its words
     * @param before what the host does before, as a line for its shell
     */
    record Run(Set<Integer> exits, String line, String before) {
        @Override
        public String toString() {
            return line + " → " + exits;
        }
    }

    static Stream<Run> commands() {
        String change =
                "echo " + MARK + "-other | tee /etc/kubernetes/ssl/ca.key /etc/kubernetes/admin.conf >>/etc/etcd.env";
        return Stream.of(
                // First, because the others use it.
                new Run(Set.of(0), "backup create", ""),
                // etcd does not run on the host; on a busy machine, the API server may answer too late as well.
                new Run(Set.of(1, 3), "status", ""),
                new Run(Set.of(5), "recover plan", ""),
                new Run(Set.of(0), "hosts list --connect", ""),
                // The host has files of a cluster that does not run.
                new Run(Set.of(5), "cluster check --connect", ""),
                new Run(Set.of(5), "hosts restore --host node1", change),
                new Run(Set.of(0), "hosts restore --host node1 --yes", change));
    }

    @BeforeAll
    @SuppressWarnings("NullAway")
    static void plant(@SmallCluster ControlPlane shared) throws IOException {
        cluster = shared;
        hosts = HostCluster.start(options -> options.masters(1).sshOnly());
        node = hosts.host("node1");
        node.write("/etc/kubernetes/ssl/ca.key", MARK + "-ca\n");
        node.write("/etc/kubernetes/admin.conf", "users: [{user: {token: " + MARK + "-token}}]\n");
        node.run("sh", "-c", "echo ETCDCTL_USER=root:" + MARK + "-etcd >>/etc/etcd.env")
                .orFail();

        // A person who becomes root with a password.
        node.run("useradd", "--create-home", "ana").orFail();
        node.run(("ana:" + MARK + "-sudo").getBytes(UTF_8), "chpasswd").orFail();
        node.run("cp", "-r", "/root/.ssh", "/home/ana/").orFail();
        node.run("chown", "-R", "ana", "/home/ana").orFail();
        node.write("/etc/sudoers.d/ana", "ana ALL=(ALL) ALL\n");
        Path kubespray = Files.createDirectories(folder.resolve("kubespray"));
        inventory = Files.writeString(
                kubespray.resolve("hosts.yaml"),
                Files.readString(hosts.inventory())
                        .replace(
                                "ansible_user: root",
                                "ansible_user: ana\n    ansible_become: true\n    ansible_become_password: " + MARK
                                        + "-sudo"));
        Files.writeString(
                Files.createDirectory(kubespray.resolve("credentials")).resolve("token"), MARK + "-credential");

        backup = BackupFixture.onDirectory(folder.resolve("user"), cluster);
        backup.init();
        // Looks at all processes of the host again and again.
        node.run(
                        "systemd-run",
                        "--unit=watch",
                        "sh",
                        "-c",
                        "while :; do grep -lsa '" + PATTERN
                                + "' /proc/[0-9]*/cmdline /proc/[0-9]*/environ >>/run/leaks; sleep 0.1; done")
                .orFail();
    }

    @AfterAll
    static void stop() {
        hosts.close();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void noSecretLeavesItsPlace(Run run) throws IOException {
        // As input, because all arguments are looked at.
        node.run((run.before() + "\ntouch /run/begun\n").getBytes(UTF_8), "sh", "-e")
                .orFail();
        var leaks = new TreeSet<String>();
        String[] words = Stream.concat(
                        Stream.of(run.line().split(" ")), Stream.of("-v", "--inventory", inventory.toString()))
                .toArray(String[]::new);
        CommandResult ended;
        try (ChildJvm running = backup.start(words)) {
            running.await(
                    () -> {
                        lookAt(running.pid(), leaks);
                        lookBelow(backup.folder().resolve("tmp"), leaks);
                        return !running.alive();
                    },
                    TIMEOUT);
            ended = running.awaitEnd(TIMEOUT);
        }
        lookBelow(backup.folder(), leaks);
        assertThat(run.exits()).as(ended.stderr()).contains(ended.exit());
        assertThat(ended.stdout() + ended.stderr()).doesNotContain(MARK, BackupFixture.PASSPHRASE);
        assertThat(leaks).isEmpty();

        assertThat(node.read("/run/leaks")).isEmpty();
        assertThat(node.run("journalctl", "--no-pager").stdout())
                .contains("COMMAND=")
                .doesNotContain(MARK);
        String written = node.run(
                        "sh",
                        "-c",
                        "find / /run /tmp /dev/shm -xdev -type f -newercc /run/begun -print0 | xargs -0r grep -lsa \"$1\"",
                        "sh",
                        PATTERN)
                .stdout();
        assertThat(written.lines().filter(file -> !file.matches(PLANTED))).isEmpty();
    }

    /** The process and all that it has started. */
    private static void lookAt(long pid, Set<String> leaks) {
        ProcessHandle.of(pid).stream()
                .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
                .flatMap(process -> Stream.of("cmdline", "environ")
                        .map(file -> Path.of("/proc", Long.toString(process.pid()), file)))
                .forEach(file -> look(file, leaks));
    }

    private static void lookBelow(Path directory, Set<String> leaks) {
        try (Stream<Path> all = Files.walk(directory)) {
            all.filter(file -> Files.isRegularFile(file) && !file.endsWith("passphrase"))
                    .forEach(file -> look(file, leaks));
        } catch (IOException | UncheckedIOException changing) {
            // The last look, after the command has ended, sees all.
            return;
        }
    }

    private static void look(Path file, Set<String> leaks) {
        try {
            String content = Files.readString(file, ISO_8859_1);
            String passphrase = new String(BackupFixture.PASSPHRASE.getBytes(UTF_8), ISO_8859_1);
            if (List.of(MARK, passphrase).stream().anyMatch(content::contains)) {
                leaks.add(file.toString());
            }
        } catch (IOException gone) {
            // It was temporary.
            return;
        }
    }
}
