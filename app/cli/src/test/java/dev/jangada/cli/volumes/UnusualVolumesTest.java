package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * NFS and block volumes, wrong and lost nodes, and a broken snapshot driver, on two real nodes. Jangada logs in as an ordinary user with
 * sudo. Each test has its own namespace.
 */
@Tag("nightly")
@Tag("volumes")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
@SuppressWarnings("NullAway.Init") // start() and JUnit set the fields
final class UnusualVolumesTest {
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(5);
    private static final String EXPORTS = VolumeLab.LOCAL_PATH + "/exports/";
    private static final String LIST =
            "cd /data; { find . -exec stat -c '%n %a %u %g' {} +; find . -type f -exec sha256sum {} +; } | sort";
    private static final String WRITE = "cd /data; mkdir docs; echo a >docs/a; echo b >private; chmod 600 private; ";
    private static final String DAMAGE = "cd /data; rm -r docs; echo damaged >private; touch new; ";

    private VolumeLab lab;
    private SystemdHost node1;
    private String namespace;
    private VolumeTrial trial;
    private int namespaces;

    @TempDir
    Path folder;

    @BeforeAll
    void start() {
        lab = VolumeLab.start(1);
        lab.installCsi();
        node1 = lab.cluster().host("node1");
        lab.cluster().all(host -> host.shell("""
                useradd --create-home --password '*' admin-user
                install -d -o admin-user -m 700 ~admin-user/.ssh
                install -o admin-user -m 600 /root/.ssh/authorized_keys ~admin-user/.ssh/
                echo 'admin-user ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/admin-user
                """));
        // The kernel may have no NFS client. The kubelet calls this with SERVER:PATH DIRECTORY -o OPTIONS.
        node1.write("/usr/local/sbin/fake-mount-nfs", """
                #!/bin/sh
                case ,$4, in *,ro,*) mode=ro ;; *) mode=rw ;; esac
                exec mount --bind -o $mode "${1#127.0.0.1:}" "$2"
                """);
        node1.shell("chmod 755 /usr/local/sbin/fake-mount-nfs; ln -s /usr/local/sbin/fake-mount-nfs /sbin/mount.nfs");
    }

    @BeforeEach
    void createRepository() throws IOException {
        lab.kubectl("uncordon", "node1");
        // It has no NFS client either, so helper Pods must avoid it.
        lab.kubectl("cordon", "node2");
        namespace = "shop" + ++namespaces;
        trial = VolumeTrial.create(lab, namespace, folder, "auto");
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace(
                                lab.cluster().inventory().toString(),
                                folder.resolve("hosts.yaml").toString()));
        inventory(text -> text);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void anNfsVolumeIsReadWithAndWithoutAPodAndRestored() {
        startOnNfs(0);
        backUpAndRestoreNfs();
    }

    /** Over SSH, root loses the capabilities with which it accesses other users' files. */
    @Test
    void anNfsVolumeWithRootSquashIsReadAndWrittenAsItsOwner() throws IOException {
        String dropIn = "/etc/systemd/system/ssh.service.d/fake-root-squash.conf";
        String restart = "systemctl daemon-reload; systemctl restart ssh";
        node1.write(
                dropIn,
                "[Service]\nCapabilityBoundingSet=~CAP_DAC_OVERRIDE CAP_DAC_READ_SEARCH CAP_FOWNER CAP_CHOWN\n");
        try {
            node1.shell(restart);
            inventory(text -> text.replace("admin-user", "root"));
            startOnNfs(1234);
            String file = EXPORTS + namespace + "/private";
            node1.shell("install -o 1234 -m 600 /dev/null " + file);
            String ssh = lab.cluster().sshConfiguration().toString();
            assertThat(CommandResult.of(List.of("ssh", "-F", ssh, "node1", "cat", file), new byte[0])
                            .stderr())
                    .contains("Permission denied");
            node1.shell("rm " + file);

            backUpAndRestoreNfs();
        } finally {
            node1.shell("rm " + dropIn + "; " + restart);
        }
    }

    private void startOnNfs(int user) {
        String export = EXPORTS + namespace;
        node1.shell("install -d -m 755 -o %d -g %1$d %s".formatted(user, export));
        createVolume("accessModes: [ReadWriteMany]", "nfs: {server: 127.0.0.1, path: " + export + "}");
        startApp(user, "volumeMounts: [{name: data, mountPath: /data}]");
    }

    private void backUpAndRestoreNfs() {
        String first = exec(WRITE + LIST);
        assertThat(backup(0).findValuesAsText("method")).containsExactly("files");
        exec(DAMAGE);
        restoreVolume(0);
        assertThat(exec(LIST)).isEqualTo(first);

        // Without a Pod, and with a directory that only its owner can enter.
        String second = exec("echo later >>/data/private; chmod 700 /data; " + LIST);
        scale(0);
        assertThat(backup(0).findValuesAsText("consistency")).containsExactly("unchanged");
        scale(1);
        exec(DAMAGE);
        restoreVolume(0);
        assertThat(exec(LIST)).isEqualTo(second);
        scale(0);
    }

    @Test
    void aBlockVolumeIsReadOnlyWhileUnusedAndRestored() throws IOException {
        byte[] content = new byte[8 << 20];
        new Random(1).nextBytes(content);
        Path image = Files.write(folder.resolve("disk.img"), content);
        String device = onThisMachine("losetup", "--find", "--show", image.toString());
        try {
            // The kubelet locks a block volume by attaching a free loop device to it.
            node1.shell("""
                    mknod /dev/loop-control c 10 237
                    for n in $(seq 0 255); do mknod /dev/loop$n b 7 $n; done
                    mkdir -p /mnt/disks
                    ln -s %s /mnt/disks/data
                    """.formatted(device));
            createVolume(
                    "accessModes: [ReadWriteOnce], volumeMode: Block",
                    "local: {path: /mnt/disks/data}, nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions:"
                            + " [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}}");
            lab.kubectl("wait", "pvc/data", "-n", namespace, "--for=jsonpath={.status.phase}=Bound", "--timeout=5m");
            assertThat(backup(0).at("/stored/0/bytes").asInt()).isEqualTo(content.length);

            startApp(0, "volumeDevices: [{name: data, devicePath: /disk}]");
            String backedUp = exec("sha256sum /disk");
            assertThat(backup(3).path("gaps").findValuesAsText("code")).containsExactly("block-in-use");

            String damaged = exec("echo damaged | dd of=/disk bs=1k seek=5000 conv=notrunc,fsync; sha256sum /disk");
            assertThat(damaged).isNotEqualTo(backedUp);
            String id = restoreVolume(0).path("id").asText();
            assertThat(exec("sha256sum /disk")).isEqualTo(backedUp);
            assertThat(Files.readAllBytes(image)).isEqualTo(content);

            trial.succeeds("restore", "undo", id, "--yes");
            assertThat(exec("sha256sum /disk")).isEqualTo(damaged);
        } finally {
            try {
                lab.tryKubectl("", "delete", "namespace", namespace, "--timeout=2m");
                node1.shell("losetup --noheadings --output NAME --associated " + device + " | xargs -r losetup -d");
            } finally {
                onThisMachine("losetup", "--detach", device);
            }
        }
    }

    @Test
    void aHostThatIsAnotherMachineIsNeitherReadNorWritten() throws IOException {
        startOn("local-path");
        exec(WRITE);
        backup(0);
        String damaged = exec(DAMAGE + LIST);
        String pod = pods();
        String first = node1.address() + "\n";
        String second = lab.cluster().host("node2").address() + "\n";
        inventory(text -> text.replace(first, "FIRST").replace(second, first).replace("FIRST", second));

        JsonNode volumes = backup(3);
        assertThat(volumes.path("gaps").findValuesAsText("code")).containsExactly("other-machine");
        assertThat(volumes.path("stored")).isEmpty();

        assertThat(restoreVolume(5).toString()).contains("machine IDs");
        assertThat(pods()).isEqualTo(pod);
        assertThat(exec(LIST)).isEqualTo(damaged);

        lab.deleteNamespace(namespace);
        assertThat(run(5, "restore", "--from=backup:latest", "-n", namespace, "--yes", "-ojson")
                        .toString())
                .contains("machine IDs");
        assertThat(lab.cluster().api().answers("/api/v1/namespaces/" + namespace))
                .isFalse();
    }

    @Test
    void aLocalVolumeIsRestoredAfterItsNodeWasRemoved() {
        lab.kubectl("uncordon", "node2");
        lab.kubectl("cordon", "node1");
        startOn("local-path");
        String listing = exec(WRITE + LIST);
        backup(0);
        lab.kubectl("uncordon", "node1");
        SystemdHost node2 = lab.cluster().host("node2");
        node2.shell("systemctl stop kubelet ssh");
        try {
            lab.kubectl("delete", "node", "node2");
            // The garbage collector would do this after a minute.
            lab.kubectl("delete", "pod", "app-0", "-n", namespace, "--force", "--ignore-not-found");
            assertThat(backup(3).path("gaps").findValuesAsText("code")).containsExactly("node-gone");
            assertThat(restoreVolume(3).findValuesAsText("code")).contains("data-node-gone");
            assertThat(run(3, "restore", "--from=backup:latest", "-n", namespace, "--yes", "-ojson")
                            .findValuesAsText("code"))
                    .contains("data-node-gone");

            lab.kubectl("delete", "statefulset/app", "pvc/data", "-n", namespace);
            trial.restore();

            assertThat(lab.awaitReady(namespace, "app-0")).isEqualTo("node1");
            assertThat(exec(LIST)).isEqualTo(listing);
        } finally {
            node2.shell("systemctl start kubelet ssh");
            lab.kubectl("wait", "node/node2", "--for=create", "--timeout=5m");
            lab.kubectl("wait", "node/node2", "--for=condition=Ready", "--timeout=5m");
        }
    }

    @Test
    void filesAreCopiedIfTheSnapshotDriverFails() {
        List<String> warnings = fallBackToFiles(
                "cd /var/lib/fake-csi; rmdir snapshots; touch snapshots",
                "cd /var/lib/fake-csi; rm snapshots; mkdir snapshots");

        assertThat(warnings).containsExactly("copied-without-snapshot");
    }

    /** Four volumes are read at a time, so the sixth begins after two have timed out. */
    @Test
    void filesAreCopiedIfTheSnapshotDriverDoesNotRespond() {
        lab.apply(namespace, """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: others}
                spec:
                  selector: {matchLabels: {app: others}}
                  template:
                    metadata: {labels: {app: others}}
                    spec:
                      containers:
                        - name: app
                          image: %s
                          volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: c, mountPath: /c},
                                         {name: d, mountPath: /d}, {name: e, mountPath: /e}]
                  volumeClaimTemplates:
                    - metadata: {name: a}
                      spec: &claim {accessModes: [ReadWriteOnce], storageClassName: fake-csi, resources: {requests: {storage: 8Mi}}}
                    - {metadata: {name: b}, spec: *claim}
                    - {metadata: {name: c}, spec: *claim}
                    - {metadata: {name: d}, spec: *claim}
                    - {metadata: {name: e}, spec: *claim}
                """.formatted(VolumeLab.SHELL_IMAGE));
        lab.awaitReady(namespace, "others-0");

        List<String> warnings =
                fallBackToFiles("systemctl kill --signal=STOP fake-csi", "systemctl kill --signal=CONT fake-csi");

        assertThat(warnings).hasSize(6).containsOnly("copied-without-snapshot", "snapshot-skipped");
    }

    /** Takes a backup while the driver is broken, and returns the codes of its warnings. */
    private List<String> fallBackToFiles(String breakDriver, String repairDriver) {
        startOn("fake-csi");
        exec(WRITE);
        String before = storage();
        JsonNode stored;
        node1.shell(breakDriver);
        try {
            stored = backup(0).path("stored");
            assertThat(lab.cluster()
                            .api()
                            .get("/apis/snapshot.storage.k8s.io/v1/namespaces/" + namespace + "/volumesnapshots")
                            .path("items"))
                    .allMatch(snapshot -> snapshot.path("metadata").has("deletionTimestamp"));
        } finally {
            node1.shell(repairDriver);
        }
        assertThat(stored.findValuesAsText("method")).containsOnly("files");
        assertThat(trial.cat("data", "private")).isEqualTo("b\n");
        Wait.until(
                CLEANUP_TIMEOUT,
                () -> storage().equals(before),
                () -> new IllegalStateException("before the backup:\n" + before + "\nafter it:\n" + storage()));
        return stored.findValuesAsText("code");
    }

    private String storage() {
        return lab.kubectl("get", "pods,pvc,volumesnapshots,volumesnapshotcontents", "-n", namespace, "-oname")
                + lab.csiDirectories();
    }

    private void inventory(UnaryOperator<String> change) throws IOException {
        Files.writeString(
                folder.resolve("hosts.yaml"),
                change.apply(Files.readString(lab.cluster().inventory())
                        .replace("ansible_user: root", "ansible_user: admin-user")));
    }

    /** Creates a PV by hand, and its PVC. */
    private void createVolume(String modes, String source) {
        lab.apply(namespace, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec: {capacity: {storage: 8Mi}, claimRef: {namespace: %1$s, name: data}, %s, %s}
                """.formatted(namespace, modes, source));
        createClaim(modes + ", storageClassName: '', volumeName: " + namespace);
    }

    private void createClaim(String spec) {
        lab.apply(namespace, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {resources: {requests: {storage: 8Mi}}, %s}
                """.formatted(spec));
    }

    private void startOn(String storageClass) {
        createClaim("accessModes: [ReadWriteOnce], storageClassName: " + storageClass);
        startApp(0, "volumeMounts: [{name: data, mountPath: /data}]");
    }

    private void startApp(int user, String usage) {
        lab.apply(namespace, """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: app}
                spec:
                  selector: {matchLabels: {app: app}}
                  template:
                    metadata: {labels: {app: app}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      securityContext: {runAsUser: %d, runAsGroup: %1$d}
                      containers: [{name: app, image: "%s", %s}]
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """.formatted(user, VolumeLab.SHELL_IMAGE, usage));
        lab.awaitReady(namespace, "app-0");
    }

    private void scale(int replicas) {
        lab.kubectl("scale", "statefulset/app", "-n", namespace, "--replicas=" + replicas);
        if (replicas == 0) {
            lab.kubectl("wait", "pod/app-0", "-n", namespace, "--for=delete", "--timeout=5m");
        }
    }

    private String pods() {
        return lab.kubectl("get", "pods", "-n", namespace, "-ojsonpath={.items[*].metadata.uid}");
    }

    private String exec(String script) {
        lab.awaitReady(namespace, "app-0");
        return lab.exec(namespace, "app-0", script);
    }

    private JsonNode backup(int exitCode) {
        return run(exitCode, "backup", "create", "--no-etcd", "--no-hosts", "--volumes", "-n", namespace, "-ojson")
                .path("volumes");
    }

    private JsonNode restoreVolume(int exitCode) {
        return run(exitCode, "volumes", "restore", "data", "-n", namespace, "--from=backup:latest", "--yes", "-ojson");
    }

    private JsonNode run(int exitCode, String... words) {
        CliResult result = trial.backups().run(words);
        System.out.printf("$ jangada %s%n%s%s%n", String.join(" ", words), result.err(), result.out());
        assertThat(result.code())
                .as(() -> result.err() + result.out() + lab.diagnosis())
                .isEqualTo(exitCode);
        return BackupFixture.json(result.out());
    }

    private static String onThisMachine(String... command) {
        return CommandResult.of(List.of(command), new byte[0]).orFail().strip();
    }
}
