package dev.jangada.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.HostPage;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** A host loses files, and gets them back from a backup over SSH. */
@Tag("release")
@Tag("hosts")
@Standalone
@Tag("root")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class HostsRestoreTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String STOP_KUBERNETES =
            "systemctl stop kubelet; crictl pods -q | xargs -r crictl rmp -f; systemctl stop etcd";

    /** What {@code diff -r} compares, and owners, modes, times and links. */
    private static final String LISTING = "cd / && find etc/kubernetes etc/ssl/etcd etc/etcd.env"
            + " -printf '%p %y %m %u %g %T@ %l\\n' 2>/dev/null | sort; find etc/kubernetes etc/ssl/etcd etc/etcd.env -type f"
            + " -print0 2>/dev/null | sort -z | xargs -0r sha256sum";

    @TempDir
    private static Path folder;

    private static HostCluster hosts;
    private static SystemdHost node;
    private static BackupFixture backup;
    private static String saved;

    @BeforeAll
    @SuppressWarnings("NullAway")
    static void start() throws IOException {
        hosts = HostCluster.start(options -> options.masters(1).kubernetes());
        node = hosts.host("node1");
        node.write("/etc/kubernetes/ssl/jangada.key", "the key of the jangada");
        node.write("/etc/kubernetes/ssl/it's a file", "");
        shell("chmod 2750 /etc/kubernetes/ssl; chown kube /etc/kubernetes/ssl;"
                + " touch -d 2001-02-03 /etc/kubernetes/ssl /etc/kubernetes");
        // A host without SELinux, which says that it has it.
        node.write("/usr/local/bin/fake-selinux", "#!/bin/sh\n[ $# = 0 ] || echo \"$@\" >>/run/restorecon\n");
        shell(
                "cd /usr/local/bin; chmod 755 fake-selinux; ln -s fake-selinux selinuxenabled; ln -s fake-selinux restorecon");
        saved = shell(LISTING);
        Path kubeconfig = folder.resolve("kubeconfig");
        Files.writeString(kubeconfig, node.read("/etc/kubernetes/admin.conf").replace("127.0.0.1", node.address()));
        backup = BackupFixture.onDirectory(folder, kubeconfig);
        backup.init();
        backup.must("backup", "create", "--inventory", hosts.inventory().toString());
    }

    @AfterAll
    static void stop() {
        hosts.close();
    }

    private static String shell(String script) {
        return node.run("sh", "-ec", script).orFail();
    }

    private static String[] restore(String... more) {
        return Stream.concat(
                        Stream.of("hosts", "restore", "--host", "node1", "--inventory", inventory()), Stream.of(more))
                .toArray(String[]::new);
    }

    private static String inventory() {
        return hosts.inventory().toString();
    }

    /** The first test, because it is the only one that needs a running Kubernetes. */
    @Test
    @Order(1)
    void aHostThatLostItsConfigurationWorksAgain() throws IOException {
        shell(STOP_KUBERNETES + "; rm -r /etc/kubernetes /etc/ssl/etcd; usermod --uid 1600 kube;"
                + " sed -i s/^ETCD_NAME=.*/ETCD_NAME=other/ /etc/etcd.env");
        String lost = shell(LISTING);
        HostPage.HOST_FILES.verify(
                folder, hosts.inventory(), "--inventory", inventory(), "--config", folder + "/jangada.yaml");
        JsonNode restored = BackupFixture.json(backup.must(restore("--yes", "-o", "json")));
        assertThat(shell(LISTING)).isEqualTo(saved);
        assertThat(shell("stat -c %u /etc/kubernetes/ssl")).isEqualTo("1600\n");
        assertThat(restored.at("/restored").findValuesAsText("path"))
                .containsExactly("/etc/etcd.env", "/etc/kubernetes", "/etc/ssl/etcd");
        assertThat(node.read("/run/restorecon")).contains("-R -- /etc/kubernetes\n");
        restored.at("/commands").forEach(command -> shell(command.asText()));
        hosts.awaitEtcd();
        hosts.awaitNodes();
        shell(STOP_KUBERNETES);

        restored.at("/restored").forEach(file -> shell(file.path("goBack").asText()));
        assertThat(shell(LISTING)).isEqualTo(lost);
        assertThat(backup.must(restore("--yes"))).contains("systemctl restart etcd", "rm -r -- /etc/.before-restore-");
        assertThat(shell(LISTING)).isEqualTo(saved);
        assertThat(backup.must(restore())).contains("Nothing to restore");
        shell("rm -r /etc/.before-restore-*");
    }

    @Test
    void whatDiffersIsShownWithoutSecretsAndOnlyAYesChangesIt() {
        shell(
                "cp -a /etc/etcd.env /root/; echo ETCD_LOG_LEVEL=debug >>/etc/etcd.env; cp -a /etc/kubernetes/ssl/jangada.key /root/;"
                        + " echo another >/etc/kubernetes/ssl/jangada.key; chmod 644 /etc/kubernetes/ssl/jangada.key");
        String changed = shell(LISTING);
        CliResult unconfirmed = backup.run(restore("/etc/etcd.env", "/etc/kubernetes/pki/jangada.key"));
        assertThat(unconfirmed.code()).isEqualTo(5);
        assertThat(unconfirmed.out())
                .contains("~ /etc/etcd.env  content\n    - ETCD_LOG_LEVEL=debug\n")
                .contains(
                        "~ /etc/kubernetes/ssl/jangada.key  content (not shown, it may contain secrets), mode 0644 → 0600")
                .doesNotContain("another", "jangada\n");
        assertThat(backup.must(restore("--dry-run"))).contains("--dry-run");
        CliResult unknown = backup.run(restore("/etc/passwd"));
        assertThat(unknown.code()).isEqualTo(2);
        assertThat(unknown.err()).contains("/etc/passwd", "/etc/kubernetes");
        assertThat(shell(LISTING)).isEqualTo(changed);
        shell(
                "mv /root/etcd.env /etc/; mv /root/jangada.key /etc/kubernetes/ssl/; touch -d 2001-02-03 /etc/kubernetes/ssl");
        assertThat(shell(LISTING)).isEqualTo(saved);
    }

    /** The checksums of the sent files wait as long as /run/hold exists. The last test, because Kubernetes does not start again after it. */
    @Test
    @Order(Integer.MAX_VALUE)
    void aRestoreThatIsKilledChangesNothingAndLeavesNothing() throws IOException {
        shell("systemctl disable kubelet containerd etcd; touch /etc/kubernetes/new");
        String before = shell(LISTING);
        node.write("/usr/local/bin/sha256sum", """
            #!/bin/sh
            while [ $# = 0 ] && [ -e /run/hold ] && ls -d /etc/.jangada-* >/dev/null 2>&1; do sleep 0.1; done
            exec /usr/bin/sha256sum "$@"
            """);
        shell("chmod 755 /usr/local/bin/sha256sum; touch /run/hold");
        String[] command = restore("--yes");
        try (ChildJvm running = backup.start(command)) {
            running.await(() -> unfinished(), TIMEOUT);
            running.kill();
        }
        shell("rm /run/hold");
        Wait.until(TIMEOUT, () -> !unfinished(), () -> new IllegalStateException("unfinished files are left"));
        assertThat(shell(LISTING)).isEqualTo(before);

        shell("touch /run/hold");
        try (ChildJvm running = backup.start(command)) {
            running.await(() -> unfinished(), TIMEOUT);
            node.cutPower();
            // Up again, it ends the connection that it does not know; else that takes 15 s.
            node.boot();
            CommandResult ended = running.awaitEnd(TIMEOUT);
            assertThat(ended.exit()).isEqualTo(1);
            assertThat(ended.stderr()).contains("Nothing was changed on host node1");
        }
        assertThat(shell(LISTING)).isEqualTo(before);
        assertThat(unfinished()).isTrue();
        shell("rm /usr/local/bin/sha256sum");

        shell("mount -t tmpfs none /etc/kubernetes");
        assertThat(backup.run(command).err()).contains("No files were restored", "is a mount point");
        shell("umount /etc/kubernetes");

        node.fillDisk();
        CliResult full = backup.run(command);
        node.freeDisk();
        assertThat(full.code()).isEqualTo(1);
        assertThat(full.err()).contains("its disk is full");
        assertThat(shell(LISTING)).isEqualTo(before);

        backup.must(command);
        assertThat(unfinished()).isFalse();
        assertThat(shell(LISTING)).isEqualTo(saved);
        shell("rm -r /etc/.before-restore-*");
    }

    private static boolean unfinished() {
        return node.run("sh", "-c", "ls -d /etc/.jangada-*").exit() == 0;
    }

    @Test
    void theFilesOfAnotherHostAreRestoredOnlyWithForce() {
        shell("cp /etc/hostname /root/hostname; echo other >/etc/hostname; echo '# changed' >>/etc/etcd.env");
        try {
            String changed = shell(LISTING);
            CliResult refused = backup.run(restore("--yes"));
            assertThat(refused.code()).as(refused.err()).isEqualTo(5);
            assertThat(refused.err()).containsIgnoringWhitespaces("has the host name other", "--force");
            assertThat(shell(LISTING)).isEqualTo(changed);

            backup.must(restore("--yes", "--force"));
            assertThat(node.read("/etc/etcd.env")).doesNotContain("# changed");
        } finally {
            shell("cat /root/hostname >/etc/hostname; rm -rf /root/hostname /etc/.before-restore-*");
        }
    }

    @Test
    void anUnknownOrChangedHostKeyIsRefused() throws IOException {
        Path known = folder.resolve("known");
        Path inventory = folder.resolve("hosts.yaml");
        Files.writeString(
                inventory,
                Files.readString(hosts.inventory()).replace(hosts.knownHosts().toString(), known.toString()));
        String[] command = {"hosts", "restore", "--host", "node1", "--yes", "--inventory", inventory.toString()};
        CliResult unknown = backup.run(command);
        assertThat(unknown.code()).isEqualTo(5);
        assertThat(unknown.err()).contains("is not known", "--host-key node1=SHA256:");
        assertThat(backup.must("hosts", "list", "--inventory", inventory.toString()))
                .contains("unknown");

        Path other = folder.resolve("other");
        SshServer.newKey(other, "ed25519", "");
        String address = backup.must("hosts", "list", "-o", "json", "--inventory", inventory.toString());
        Files.writeString(
                known,
                BackupFixture.json(address).at("/hosts/0/address").asText() + " "
                        + Files.readString(Path.of(other + ".pub")));
        CliResult changed = backup.run(command);
        assertThat(changed.code()).isEqualTo(5);
        assertThat(changed.err()).contains("has changed to");
    }

    @Test
    void filesComeToThisMachineIfAHostOrTheWorkstationIsLost() throws IOException {
        Path copy = folder.resolve("node1-files");
        assertThat(backup.must("hosts", "restore", "--host", "node1", "--to-dir", copy.toString(), "/etc/kubernetes"))
                .contains("contain secrets");
        assertThat(copy.resolve("etc/kubernetes/ssl/jangada.key")).hasContent("the key of the jangada");
        Path lost = folder.resolve("inventory");
        backup.must("hosts", "restore", "--workstation", "--to-dir", lost.toString());
        assertThat(backup.must(
                        "hosts",
                        "list",
                        "--connect",
                        "--inventory",
                        lost.resolve("hosts.yaml").toString()))
                .matches("(?s)HOST.*node1 +10\\S+ +root +control-plane, etcd.* known +ok\n");
        assertThat(lost.resolve("group_vars")).isDirectory();
    }
}
