package dev.jangada.hosts.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.FileType;
import dev.jangada.hosts.HostFile;
import dev.jangada.hosts.LocalHost;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces files of this machine, without a connection. */
@Tag("gate")
@Tag("hosts")
class HostRestoreTest {

    private static final Instant NOW = Instant.parse("2026-12-23T23:15:00Z");
    private static final String KEPT = ".before-restore-20261223-231500";

    /** Of February 2001, for one day. */
    private static final String EXPIRED = """
        -----BEGIN CERTIFICATE-----
        MIIBOjCB4aADAgECAghisEx3GqRObDAKBggqhkjOPQQDAzASMRAwDgYDVQQDEwdr
        dWJlbGV0MB4XDTAxMDIwMzA0MDUwNloXDTAxMDIwNDA0MDUwNlowEjEQMA4GA1UE
        AxMHa3ViZWxldDBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABGW1KvzVaaj9YaTO
        jYeM4eJerzKTZJtP+b6Lm25/opVaeRMS3XbhENagmyloVCB7vYZiIN3+Ll78my5K
        ZvNTn96jITAfMB0GA1UdDgQWBBQnZ+uJPRtPu8liemI/AntAsET2PjAKBggqhkjO
        PQQDAwNIADBFAiEAhbh+hBPur2shdv3HLglnh2LE/QVLDIl80VNPTzBgYO4CIG8l
        iCQ8KjBbAruO31lIHb4nj+8h4EVild1wDSsY4B6C
        -----END CERTIFICATE-----
        """;

    private final ConnectedHost host = new LocalHost();

    @TempDir
    private Path folder;

    private String etc = "";
    private String target = "";

    @BeforeEach
    void makeFiles() {
        etc = folder.resolve("etc").toString();
        target = etc + "/kubernetes";
        shell("mkdir -p kubernetes/ssl kubernetes/manifests kubernetes/empty && cd kubernetes && echo key >ssl/ca.key"
                + " && chmod 400 ssl/ca.key && echo 'it''s' >\"ssl/it's a \\\\ file\" && printf 'a\\n"
                + "b\\n"
                + "c\\n"
                + "' >kubelet.env && ln -s ssl pki && ln -s /nowhere out && : >manifests/none && chmod 2750 ssl && touch"
                + " -h -d @5 pki && touch -d '2001-02-03 04:05:06.123456789Z' kubelet.env && touch -d @9 ssl manifests"
                + " empty . && chmod 555 empty");
    }

    private void shell(String script) {
        host.output("sh", "-c", "umask 022; mkdir -p \"$1\" && cd \"$1\" && " + script, "sh", etc);
    }

    /** Everything that {@code diff} and {@code ls} would tell, as one text. */
    private String listing(String path) {
        return host.output(
                "sh",
                "-c",
                "cd \"$1\" && find . -printf '%P %y %m %u %g %T@ %l\\n' | sort"
                        + " && find . -type f -print0 | sort -z | xargs -0 sha256sum",
                "sh",
                path);
    }

    private List<String> names(String directory) throws IOException {
        try (Stream<Path> files = Files.list(Path.of(directory))) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    private static List<String> shown(@Nullable List<FileDifference> differences) {
        return Objects.requireNonNull(differences).stream()
                .map(each -> (each.saved().isEmpty() ? "- " : each.present().isEmpty() ? "+ " : "~ ")
                        + each.path().replaceFirst(".*/etc/", "")
                        + (each.hasOtherContent() ? " content" : "")
                        + (each.hasOtherMode() ? " mode" : ""))
                .toList();
    }

    @Test
    void aDirectoryBecomesExactlyWhatItWas() throws IOException {
        String before = listing(target);
        var restore = new HostRestore(host, FakeBackup.of(host, target));
        assertThat(restore.differences(List.of(target))).isEmpty();
        shell("cd kubernetes && rm -r manifests && chmod 644 ssl/ca.key && echo x >>kubelet.env && echo new >ssl/new"
                + " && ln -sfn /tmp pki && touch out2 && chmod 700 empty && rmdir empty && touch empty");
        String changed = listing(target);
        assertThat(shown(restore.differences(List.of(target)).get(target)))
                .containsExactly(
                        "~ kubernetes/empty content mode",
                        "~ kubernetes/kubelet.env content",
                        "+ kubernetes/manifests",
                        "+ kubernetes/manifests/none",
                        "- kubernetes/out2",
                        "~ kubernetes/pki content",
                        "~ kubernetes/ssl/ca.key mode",
                        "- kubernetes/ssl/new");
        assertThat(listing(target)).isEqualTo(changed);

        List<ReplacedFile> replaced = restore.replace(List.of(target), NOW);
        assertThat(listing(target)).isEqualTo(before);
        assertThat(restore.differences(List.of(target))).isEmpty();
        assertThat(names(etc)).containsExactly(KEPT, "kubernetes");
        assertThat(replaced).hasSize(1);
        assertThat(listing(replaced.getFirst().before().orElseThrow())).isEqualTo(changed);
        assertThat(host.files().stat(etc + "/" + KEPT).orElseThrow().mode()).isEqualTo(0700);
    }

    @Test
    void severalFilesAreRestoredTogetherAndMissingDirectoriesWithThem() throws IOException {
        shell("mkdir -p cni/net.d && chmod 750 cni && echo cni >cni/net.d/10.conf && echo env >etcd.env");
        String before = listing(etc);
        FakeBackup backup = FakeBackup.of(host, etc);
        shell("chmod 700 kubernetes/empty; rm -r kubernetes cni && echo other >etcd.env");
        List<ReplacedFile> replaced = new HostRestore(host, backup)
                .replace(
                        List.of(
                                target + "/ssl",
                                target + "/kubelet.env",
                                target + "/manifests",
                                target + "/empty",
                                target + "/pki",
                                target + "/out",
                                etc + "/cni/net.d",
                                etc + "/etcd.env"),
                        NOW);
        assertThat(replaced)
                .extracting(each -> each.path().substring(etc.length() + 1))
                .containsExactly("kubernetes", "cni", "etcd.env");
        assertThat(Files.readString(Path.of(etc, KEPT, "etcd.env"))).isEqualTo("other\n");
        shell("rm -r " + KEPT + " && touch -d \"$(stat -c %y .)\" .");
        assertThat(listing(etc).lines().skip(1))
                .isEqualTo(before.lines().skip(1).toList());
    }

    /** The backup has followed the link too. */
    @Test
    void aDirectoryIsRestoredWhereALinkLeads() throws IOException {
        FakeBackup backup = FakeBackup.of(host, target);
        String before = listing(target);
        shell("mkdir disk && mv kubernetes disk/kube && ln -s disk/kube kubernetes");
        var restore = new HostRestore(host, backup);
        assertThat(restore.differences(List.of(target))).isEmpty();
        shell("rm disk/kube/kubelet.env");
        assertThat(restore.differences(List.of(target))).hasSize(1);
        restore.replace(List.of(target), NOW);
        assertThat(listing(target + "/.")).isEqualTo(before);
        assertThat(names(etc)).containsExactly("disk", "kubernetes");
        assertThat(names(etc + "/disk")).containsExactly(KEPT, "kube");
        // A saved link is a link.
        assertThat(restore.differences(List.of(target + "/pki"))).isEmpty();
    }

    /** Kubelet starts every manifest in its directory whose name does not begin with a dot. */
    @Test
    void whatIsKeptIsHidden() throws IOException {
        shell("echo one >kubernetes/manifests/etcd.yaml");
        FakeBackup backup = FakeBackup.of(host, target);
        shell("echo two >kubernetes/manifests/etcd.yaml");
        new HostRestore(host, backup).replace(List.of(target + "/manifests/etcd.yaml"), NOW);
        assertThat(names(target + "/manifests")).containsExactly(KEPT, "etcd.yaml", "none");
        assertThat(Files.readString(Path.of(target, "manifests", "etcd.yaml"))).isEqualTo("one\n");
    }

    /**
     * The script is killed before each of its steps in turn, as if the host lost its power. What is in place is then wholly old or wholly
     * new, and running it again completes it.
     */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashLeavesTheOldOrTheNewDirectoryWhole(boolean canExchange) throws IOException {
        Path steps = Files.createDirectory(folder.resolve("steps"));
        Path count = folder.resolve("count");
        for (String program : List.of("mv", "ln", "python3", "perl")) {
            boolean isMissing = !canExchange && List.of("python3", "perl").contains(program);
            Files.writeString(steps.resolve(program), """
                #!/bin/sh
                steps=$(($(cat '%1$s') - 1))
                echo $steps >'%1$s'
                [ $steps != 0 ] || { kill -9 $PPID; exit 1; }
                PATH=${PATH#*:}
                exec %2$s "$@"
                """.formatted(count, isMissing ? "false" : program));
            assertThat(steps.resolve(program).toFile().setExecutable(true)).isTrue();
        }
        // Only killed, the script needs nothing on the disk.
        Path quick = Files.createDirectory(folder.resolve("quick"));
        Files.createSymbolicLink(quick.resolve("sync"), Path.of("/bin/true"));
        String path = quick + ":" + System.getenv("PATH");
        var again = new LocalHost("env", "PATH=" + path);
        var killed = new LocalHost("env", "PATH=" + steps + ":" + path);
        shell("rm -rf kubernetes && mkdir kubernetes && echo new >kubernetes/new && echo one >etcd.env");
        FakeBackup backup = FakeBackup.of(host, etc);
        String saved = listing(target);
        var seen = new ArrayList<String>();
        for (int step = 1; !seen.contains("done"); step++) {
            shell("rm -rf kubernetes .[bj]* && mkdir kubernetes && echo old >kubernetes/old && echo two >etcd.env");
            String old = listing(target);
            Files.writeString(count, Integer.toString(step));
            try {
                new HostRestore(killed, backup).replace(List.of(target, etc + "/etcd.env"), NOW);
                seen.add("done");
            } catch (Problem crashed) {
                assertThat(step).isLessThan(20);
            }
            if (Files.exists(Path.of(target))) {
                String found = listing(target);
                assertThat(found).as("step %d", step).isIn(old, saved);
                seen.add(found.equals(old) ? "old" : "new");
            } else {
                seen.add("missing");
                assertThat(listing(etc + "/" + KEPT + "/kubernetes")).isEqualTo(old);
            }
            assertThat(Files.readString(Path.of(etc, "etcd.env"))).isIn("one\n", "two\n");
            // A recovery continues with the time at which it began, and goes back to what is kept.
            new HostRestore(again, backup).replace(List.of(target, etc + "/etcd.env"), NOW);
            assertThat(listing(target)).isEqualTo(saved);
            assertThat(Files.readString(Path.of(etc, KEPT, "etcd.env")))
                    .as("step %d", step)
                    .isEqualTo("two\n");
            assertThat(names(etc)).as("step %d", step).noneMatch(name -> name.startsWith(".jangada"));
        }
        assertThat(seen).contains("old", "new");
        assertThat(seen.contains("missing")).isEqualTo(!canExchange);
    }

    /** Nobody who can write to a repository decides where files are written. */
    @Test
    void aBackupCannotWriteOutsideItsPlace() throws IOException {
        Path victim = Files.writeString(folder.resolve("victim"), "safe");
        String up = target + "/../../victim";
        List<FakeBackup> backups = List.of(
                new FakeBackup().withDirectory(target).withFile(up, "evil"),
                new FakeBackup().withDirectory(target).withFile(target + "/a\nIN", "evil"),
                new FakeBackup()
                        .withDirectory(target)
                        .with(target + "/a", FileType.LINK, "root", folder.toString(), 0, "")
                        .withFile(target + "/a/victim", "evil"),
                new FakeBackup().withDirectory(target).with(target + "/sda", FileType.OTHER, "root", "", 0, ""),
                new FakeBackup().withDirectory(target).with(target + "/a", FileType.FILE, "root\nIN", "", 0, ""),
                new FakeBackup().withDirectory(target).with(target + "/a", FileType.LINK, "root", "a\nIN", 0, ""),
                new FakeBackup().withDirectory(target).withFile(target + "/absent/a", "evil"));
        for (FakeBackup backup : backups) {
            var restore = new HostRestore(host, backup);
            assertThatThrownBy(() -> restore.differences(List.of(target))).isInstanceOf(Problem.class);
            assertThatThrownBy(() -> restore.replace(List.of(target), NOW)).isInstanceOf(Problem.class);
            assertThatThrownBy(() -> LocalCopy.write(
                            folder.resolve("copy"), List.of(new LocalCopy.Part("", backup, List.of(target)))))
                    .isInstanceOf(Problem.class);
        }
        // A content that is longer than described goes on with lines of its own.
        String evil = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae\nIN\u001F" + folder
                + "\u001F\u001F\u001F\u001F\u001F\u001F\u001F\u001F\n"
                + "LINK\u001Fnew\u001F\u001F\u001F\u001F\u001F\u001F\u001F0\u001Fx\n"
                + "REPLACE\n";
        FakeBackup longer =
                new FakeBackup().withDirectory(target).with(target + "/a", FileType.FILE, "root", "", 3, "foo" + evil);
        assertThatThrownBy(() -> new HostRestore(host, longer).replace(List.of(target), NOW))
                .isInstanceOf(Problem.class);
        assertThat(Files.readString(victim)).isEqualTo("safe");
        assertThat(names(folder.toString())).containsExactly("etc", "victim");
        assertThat(names(etc)).containsExactly("kubernetes");
    }

    @Test
    void expiredCertificatesAndFilesOfAnotherHostAreWarnings() throws IOException {
        String embedded = Base64.getEncoder().encodeToString(EXPIRED.getBytes(StandardCharsets.UTF_8));
        FakeBackup backup = new FakeBackup()
                .withFile("/etc/hostname", "another-host\n")
                .withDirectory(target)
                .withFile(target + "/admin.conf", "users: [{user: {client-certificate-data: " + embedded + "}}]")
                .withFile(target + "/apiserver.crt", EXPIRED)
                .withFile(target + "/notes.txt", "");
        var restore = new HostRestore(host, backup);
        List<FileDifference> differences =
                Objects.requireNonNull(restore.differences(List.of(target)).get(target));
        String name = Files.readString(Path.of("/etc/hostname")).strip();
        assertThat(restore.warnings(differences, NOW))
                .extracting(Problem::getMessage)
                .satisfiesExactly(
                        other -> assertThat(other).contains(name, "another-host"),
                        expired -> assertThat(expired)
                                .contains("2 certificates", "admin.conf, ", "apiserver.crt")
                                .doesNotContain("notes"));
        assertThat(restore.warnings(differences, Instant.parse("2001-02-03T12:00:00Z")))
                .hasSize(1);
    }

    @Test
    void aBrokenBackupChangesNothing() throws IOException {
        FakeBackup backup = FakeBackup.of(host, target);
        HostFile file = backup.stat(target + "/kubelet.env").orElseThrow();
        backup.with(file.path(), FileType.FILE, file.owner().name(), "", 100, "short");
        String before = listing(target);
        assertThatThrownBy(() -> new HostRestore(host, backup).replace(List.of(target), NOW))
                .isInstanceOf(Problem.class);
        assertThat(listing(target)).isEqualTo(before);
        assertThat(names(etc)).containsExactly("kubernetes");
    }

    @Test
    void aLocalCopyIsPrivateAndCompleteOrNotThere() throws IOException {
        FakeBackup backup = FakeBackup.of(host, target);
        Path copy = folder.resolve("copy");
        List<LocalCopy.Part> parts = List.of(
                new LocalCopy.Part("node1", backup, List.of(target)),
                new LocalCopy.Part("node2", backup, List.of(target + "/ssl/ca.key")));
        assertThat(LocalCopy.write(copy, parts)).isEqualTo(5);
        assertThat(host.output("find", copy.toString(), "-perm", "/077", "!", "-type", "l"))
                .isEmpty();
        assertThat(copy.resolve("node2" + target + "/ssl/ca.key")).hasContent("key\n");
        String same = "diff -r --no-dereference \"$1\" \"$2\" && find \"$2\" -name kubelet.env -newermt 2002-01-01";
        assertThat(host.output("sh", "-c", same, "sh", target, copy + "/node1" + target))
                .isEmpty();
        assertThatThrownBy(() -> LocalCopy.write(copy, parts)).hasMessageContaining("already exists");
        assertThatThrownBy(() -> LocalCopy.write(folder.resolve("a/b"), parts))
                .hasMessageContaining("parent directory");
        assertThat(names(folder.toString())).containsExactly("copy", "etc");
    }
}
