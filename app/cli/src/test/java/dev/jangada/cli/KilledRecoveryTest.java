package dev.jangada.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.serve.RunningPages;
import dev.jangada.hosts.HostScript;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code jangada recover} is killed with signal 9, and continued by the next command. The old data is on its host all the time, and secrets of
 * the cluster are nowhere but in etcd's data.
 */
@Tag("release")
@Tag("recovery")
@Tag("lab")
@Tag("root")
@Timeout(900)
class KilledRecoveryTest {

    private static final String KEY = "/no-object-of-kubernetes/written-last";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** The beginning of a value in etcd that counts as secret. */
    private static final String MARK = "Mark3d";

    /** Looks at the old database, which is open and so has no name if it was deleted, and at all processes. */
    private static final String WATCH = """
        exec 3</var/lib/etcd/member/snap/db
        while :; do
          [ "$(stat -L -c %h /proc/self/fd/3)" = 1 ] || echo 'the old data is deleted'
          grep -lsa '[M]ark3d' /proc/[0-9]*/cmdline /proc/[0-9]*/environ
          sleep 0.2
        done >/run/watched
        """;

    private static final String SHA256SUM = "/usr/local/bin/sha256sum";

    /** Blocks the upload of new data until the script is deleted, so that the step cannot end before the command is killed. */
    private static final String HOLD_NEW_DATA = """
        #!/bin/sh
        case $PWD in /var/lib/etcd/member.new-*)
          while [ -e "$0" ]; do sleep 0.1; done
          exit 1
        esac
        exec /usr/bin/sha256sum "$@"
        """;

    @TempDir
    Path folder;

    /** A sample: the data is being sent, and etcd is being started. The web pages of another workstation show it all the time. */
    @Test
    void resumesTwice(@SharedHosts(masters = 3) HostCluster cluster) {
        try (var pages = new RunningPages(
                Map.of("HOME", folder.resolve("other").toString()),
                "--cluster",
                "lab",
                "--inventory",
                cluster.inventory().toString())) {
            resumesTwice(cluster, pages);
        }
        expectHealth(cluster);
    }

    private void resumesTwice(HostCluster cluster, RunningPages pages) {
        loseTheQuorum(cluster);
        SystemdHost first = cluster.host("node1");
        first.write(SHA256SUM, HOLD_NEW_DATA);
        var _ = first.shell("chmod 755 " + SHA256SUM);
        try {
            killAt(cluster, "run", Set.of("send-data begin"));
        } finally {
            var _ = first.shell("rm " + SHA256SUM);
        }
        assertThat(withSecrets())
                .as("copies of etcd's data")
                .isNotEmpty()
                .allMatch(file -> file.toString().matches(".*/recoveries/[^/]+/(data|new)/.*/(db|[^/]+\\.wal)"))
                .allMatch(KilledRecoveryTest::isPrivate);
        pages.await("/hosts/recovery", "etcd is being recovered", "Upload the new data", "You can interrupt it now");
        pages.await("/hosts", "3 of 3 hosts reachable, 3 need attention", "Do not start or stop anything on the hosts");
        expectStatusOnAnotherWorkstation(cluster);
        anotherClusterRefusesIt();
        try (ChildJvm running = start(cluster, "resume")) {
            running.await(() -> events().anyMatch("start-etcd begin"::equals), TIMEOUT);
            running.signal("TERM");
            assertThat(running.awaitEnd(TIMEOUT).stderr())
                    .contains("jangada: interrupted.", "node1, node2, node3")
                    .contains(
                            "jangada recover resume --inventory " + cluster.inventory(),
                            "jangada recover abort --inventory");
        }
        pages.await("/hosts/recovery", "etcd is being recovered", "Do not abort");
        finish(cluster);
        pages.await("/hosts/recovery", "etcd was recovered", "quorum is lost, but a host still has data");
        pages.await(
                "/hosts?since=" + Instant.now(),
                "3 of 3 hosts reachable",
                "etcd: 3 of 3 members up, with identical data. Tolerates 1 more failure.",
                "leader, ",
                "follower, ");
    }

    private CliResult recover(Path state, HostCluster cluster, String command) {
        return CliResult.withEnvironment(
                Map.of("XDG_STATE_HOME", state.toString()),
                false,
                "recover",
                command,
                "--yes",
                "--inventory",
                cluster.inventory().toString());
    }

    private void expectStatusOnAnotherWorkstation(HostCluster cluster) {
        CliResult status = recover(folder.resolve("other"), cluster, "status");
        assertThat(status.code()).as(status.err()).isEqualTo(3);
        assertThat(status.out()).contains("is being run by " + HostScript.WHO, "node1:/var/lib/jangada/recovery/");
    }

    /** Its hosts have the same names, and the same workstation is used for both. */
    private void anotherClusterRefusesIt() {
        try (HostCluster other = HostCluster.start(options -> options.masters(3).sshOnly())) {
            for (String command : List.of("resume", "abort")) {
                CliResult refused = recover(folder, other, command);
                assertThat(refused.code()).as(refused.err()).isEqualTo(5);
                assertThat(refused.err()).contains("was planned for node1", "a different machine");
            }
            assertThat(recover(folder, other, "status").err())
                    .contains("No recovery or repair of this cluster was found.");
            assertThat(other.hosts()).noneMatch(host -> host.has("/var/lib/jangada"));
        }
    }

    @Test
    void resumesAfterEveryStep(@SharedHosts(masters = 3) HostCluster cluster) {
        loseTheQuorum(cluster);
        Set<String> seen = new HashSet<>();
        String command = "run";
        while (killAtNew(cluster, command, seen)) {
            command = "resume";
        }
        assertThat(seen).hasSizeGreaterThan(20);
        expectHealth(cluster);
    }

    private static void loseTheQuorum(HostCluster cluster) {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, (MARK + "-kept").getBytes(UTF_8));
        cluster.host("node1").write("/run/watch.sh", WATCH);
        var _ = cluster.host("node1").shell("systemd-run --unit=watch sh /run/watch.sh");
        for (String lost : List.of("node2", "node3")) {
            var _ = cluster.host(lost)
                    .shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -rf /var/lib/etcd/member*");
        }
    }

    private ChildJvm start(HostCluster cluster, String command) {
        return PackagedProgram.command()
                .withEnvironment("XDG_STATE_HOME", folder.toString())
                .start(
                        "recover",
                        command,
                        "--yes",
                        "--inventory",
                        cluster.inventory().toString());
    }

    private void killAt(HostCluster cluster, String command, Set<String> events) {
        try (ChildJvm running = start(cluster, command)) {
            running.await(() -> events().anyMatch(events::contains), TIMEOUT);
            running.kill();
            assertThat(running.out() + running.err()).doesNotContain(MARK);
        }
    }

    /** Kills it as soon as its journal has an event that was not there before; false if it ended well. */
    private boolean killAtNew(HostCluster cluster, String command, Set<String> seen) {
        try (ChildJvm running = start(cluster, command)) {
            running.await(() -> !running.alive() || next(seen).isPresent(), TIMEOUT);
            Optional<String> next = next(seen);
            if (next.isEmpty()) {
                CommandResult ended = running.awaitEnd(TIMEOUT);
                assertThat(ended.exit()).as(ended.stderr()).isZero();
                return false;
            }
            running.kill();
            seen.add(next.get());
            return true;
        }
    }

    private Optional<String> next(Set<String> seen) {
        return events().filter(event -> !seen.contains(event)).findFirst();
    }

    /** What the journals say, each as {@code STEP EVENT}. */
    private Stream<String> events() {
        Path recoveries = folder.resolve("jangada/recoveries");
        if (!Files.isDirectory(recoveries)) {
            return Stream.empty();
        }
        try (Stream<Path> all = Files.walk(recoveries)) {
            return all
                    .filter(file -> file.endsWith("journal.jsonl"))
                    .flatMap(KilledRecoveryTest::lines)
                    .filter(line -> line.contains("\"step\":"))
                    .map(line -> line.replaceFirst(".*\"step\":\"([a-z-]+)\",\"event\":\"([a-z-]+)\".*", "$1 $2"))
                    .toList()
                    .stream();
        } catch (IOException | UncheckedIOException changing) {
            return Stream.empty();
        }
    }

    private static Stream<String> lines(Path file) {
        try {
            return Files.readAllLines(file).stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void finish(HostCluster cluster) {
        try (ChildJvm last = start(cluster, "resume")) {
            CommandResult ended = last.awaitEnd(TIMEOUT);
            assertThat(ended.exit()).as(ended.stderr()).isZero();
            assertThat(ended.stdout() + ended.stderr()).doesNotContain(MARK);
            assertThat(ended.stdout())
                    .contains("etcd works again")
                    .containsPattern("ssh .*root@[0-9.]+ rm -rf /var/lib/etcd/member.before-recovery-");
        }
    }

    /** The files on this machine that have a secret. */
    private List<Path> withSecrets() {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(Files::isRegularFile)
                    .filter(file -> content(file).contains(MARK))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isPrivate(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    .endsWith("------");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void expectHealth(HostCluster cluster) {
        assertThat(withSecrets()).isEmpty();
        assertThat(cluster.host("node1").shell("systemctl stop watch; cat /run/watched"))
                .isEmpty();
        for (SystemdHost host : cluster.hosts()) {
            assertThat(cluster.etcd(host.name()).get(KEY))
                    .as(host.name())
                    .hasValueSatisfying(
                            value -> assertThat(value).asString(UTF_8).isEqualTo(MARK + "-kept"));
            assertThat(host.shell("grep -rlsa '[M]ark3d' /var/lib/jangada /etc /run /tmp /var/log || :"))
                    .as("files of %s with a secret", host.name())
                    .isEmpty();
            assertThat(host.shell("find /var/lib/jangada/recovery -maxdepth 0 -perm /077"))
                    .as("a folder that others can read")
                    .isEmpty();
            // Other tests use the hosts, too.
            var _ = host.shell("rm -rf /var/lib/etcd/member.* /var/lib/jangada");
        }
    }
}
