package dev.jangada.dist;

import static dev.jangada.dist.DiskApplication.CLAIM;
import static dev.jangada.dist.DiskApplication.NODE_WAIT_TIMEOUT;
import static dev.jangada.dist.DiskApplication.POD;
import static dev.jangada.dist.DiskApplication.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.AttachedDisks;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node with its own kernel loses its power, or its NFS server. */
@Tag("nightly")
@Tag("attached-disks")
@Standalone
@Tag("root")
@Timeout(2400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class NodeOutageTest {
    private static final String HALT = "{ touch /run/reached; sleep 3600; }";
    private static final String HALF_WRITTEN =
            "[ $1 != --extract ] || { head -c 2000000 | /usr/bin/tar \"$@\" 2>/dev/null; sync -f .; " + HALT + "; }";
    private static final String IS_WRITING = "pgrep -f '/data/log; done' >/dev/null";

    private final VolumeLab lab = VolumeLab.start(0);
    private final AttachedDisks disks = AttachedDisks.install(lab, 1);
    private final KernelHost node = lab.cluster().kernelHosts().getFirst();

    /** A restore that stands still where a script runs before a program of the node. */
    private record Point(String name, String storageClass, String program, String script) {}

    /** A restore that has reached its point, and the checksums of its backup. */
    private record Restore(DiskApplication application, JobsWorkstation user, String checksums) {}

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Six restores stand at different points when the power fails, and a seventh has just ended. */
    @Test
    void noPodStartsOnIncompleteDataAfterAPowerFailure(@TempDir Path folder) throws IOException {
        List<Point> points = List.of(
                new Point("saving-ahead", "rbd-ext4", "tar", "[ $1 != --create ] || " + HALT),
                new Point("saving", "rbd-ext4", "tar", "[ $1 != --create ] || " + IS_WRITING + " || " + HALT),
                new Point("deleted", "rbd-xfs", "tar", "[ $1 != --extract ] || { sync -f .; " + HALT + "; }"),
                new Point("half-written", "rbd-ext4", "tar", HALF_WRITTEN),
                new Point("half-filled", "rbd-xfs", "tar", HALF_WRITTEN),
                new Point("not-flushed", "rbd-ext4", "sync", HALT));
        var restores = new ArrayList<Restore>();
        var ended = new DiskApplication(lab, "ended").create("rbd-ext4", "");
        String checksums = ended.fill(4);
        for (Point point : points) {
            restores.add(restoreUpTo(point, folder));
        }
        JobsWorkstation user = backUpAndChange(ended, folder);
        user.succeeds("volumes", "restore", ended.claim(), "--from=backup:latest", "--yes");
        lab.awaitReady(ended.namespace(), POD);
        // The lab's own files on the node must survive.
        var _ = node.shell("sync -f /");
        node.cutPower();
        assertThatThrownBy(() -> disks.checkFileSystem(ended.volume()))
                .as("the check notices a disk that was not released")
                .hasMessageContaining("needs_recovery");

        node.boot();
        awaitRestart(ended);
        assertThat(ended.checksumsAtStart()).isEqualTo(checksums);
        lab.kubectl("delete", "namespace", ended.namespace(), "--wait=false");
        for (Restore restore : restores) {
            if (restore.application.namespace().equals("saving-ahead")) {
                // Its workload was not stopped yet, and has its own data.
                awaitRestart(restore.application);
                assertThat(restore.application.checksumsAtStart())
                        .isEqualTo(restore.checksums.replace("saving-ahead.bin", "moved.bin"));
            } else {
                assertThat(restore.application.scheduledPods())
                        .as(restore.application.namespace())
                        .isEmpty();
            }
            restore.user.succeeds("restore", "resume", restore.user.newestRestore(), "--yes");
            assertThat(restore.application.checksumsAtStart()).isEqualTo(restore.checksums);
            restore.application.scale(0);
        }
        for (Restore restore : restores) {
            disks.awaitDetached(restore.application.volume());
            disks.checkFileSystem(restore.application.volume());
        }
    }

    private void awaitRestart(DiskApplication application) {
        Wait.until(
                NODE_WAIT_TIMEOUT,
                () -> application
                        .podField("/status/containerStatuses/0/restartCount")
                        .equals("1"),
                () -> new LabException(lab.diagnosis()));
    }

    private JobsWorkstation backUpAndChange(DiskApplication application, Path folder) throws IOException {
        String namespace = application.namespace();
        JobsWorkstation user =
                JobsWorkstation.withDirectory(lab, namespace, Files.createDirectory(folder.resolve(namespace)));
        user.use("ssh", "snapshots: never, ");
        user.succeeds("backup", "create");
        application.exec("mv /data/*.bin /data/moved.bin");
        return user;
    }

    private Restore restoreUpTo(Point point, Path folder) throws IOException {
        var application = new DiskApplication(lab, point.name).create(point.storageClass, "");
        String checksums = application.fill(4);
        JobsWorkstation user = backUpAndChange(application, folder);
        boolean isNew = point.name.equals("half-filled");
        if (isNew) {
            application.deleteWithItsVolume();
        } else if (point.script.contains(IS_WRITING)) {
            // So a file remains to be saved when the Pod has ended.
            application.startWriting();
        }
        DiskApplication.wrap(node, point.program, point.script);
        Process process = isNew
                ? user.start("restore", "--from=backup:latest", "-n", point.name, "--yes")
                : user.start("volumes", "restore", application.claim(), "--from=backup:latest", "--yes");
        try {
            await(node, "rm /run/reached && rm /usr/local/bin/" + point.program);
        } finally {
            // It would give up before the last restore has reached its point. Its helper Pod keeps the volume mounted.
            process.destroyForcibly().onExit().join();
            var _ = user.output();
        }
        if (point.name.equals("saving-ahead")) {
            assertThat(application.scheduledPods())
                    .as("the running Pod; on a busy machine, the helper Pod starts too late for the first save")
                    .isNotEmpty();
        }
        return new Restore(application, user, checksums);
    }

    /** Small volumes are read first, so each share would wait for five minutes before the disk has its turn. */
    @Test
    void anNfsServerThatHangsCostsOnlyItsOwnVolumes(@TempDir Path folder) throws IOException {
        List<String> shares = List.of("share-a", "share-b", "share-c");
        var _ = node.shell("""
                modprobe -a nfsd nfsv4
                mkdir -p /var/lib/nfs/v4recovery
                touch /var/lib/nfs/etab /var/lib/nfs/rmtab
                mountpoint -q /proc/fs/nfsd || mount -t nfsd nfsd /proc/fs/nfsd
                exportfs -i -o rw,fsid=0,no_subtree_check %s:/srv
                rpc.mountd -N 3
                rpc.nfsd -N 3 --grace-time 10 --lease-time 10 2""".formatted(node.address()));
        shares.forEach(this::mountShare);
        var _ = new DiskApplication(lab, "nas").create("rbd-ext4", "").fill(1);
        shares.forEach(share -> lab.awaitReady("nas", share));
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "nas", folder);
        user.use("ssh", "snapshots: never, timeout: 9m, ");

        var _ = node.shell(
                "ip rule add priority 8 table local; ip rule add priority 7 ipproto tcp sport 2049 blackhole; ip rule delete priority 0");
        try {
            CommandResult result = user.run("backup", "create", "--output=json");

            assertThat(result.exit()).isEqualTo(3);
            JsonNode volumes = new JsonMapper().readTree(result.stdout()).path("volumes");
            assertThat(volumes.path("stored").findValuesAsText("name")).containsExactly(CLAIM);
            assertThat(volumes.path("gaps").findValuesAsText("code")).containsExactly("stalled", "stalled", "stalled");
            // A night that leaves no process cannot add up.
            DiskApplication.awaitNoScripts(node);
            assertThat(node.run("pgrep", "-ax", "realpath|mount|find|stat|tar").stdout())
                    .isEmpty();
        } finally {
            var _ = node.shell("ip rule delete priority 7");
        }
        assertThat(user.storedVolumes()).hasSize(4);
        lab.kubectl("delete", "pods,statefulsets", "--all", "-n", "nas");
    }

    private void mountShare(String name) {
        var _ = node.shell("install -d -m 777 /srv/%s; echo text >/srv/%1$s/file".formatted(name));
        lab.apply("nas", """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec: {capacity: {storage: 1Mi}, accessModes: [ReadWriteMany], mountOptions: [vers=4.2], nfs: {server: %s, path: /%1$s}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %1$s}
                spec: {storageClassName: '', volumeName: %1$s, accessModes: [ReadWriteMany], resources: {requests: {storage: 1Mi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: %1$s}
                spec:
                  nodeName: node2
                  containers: [{name: app, image: '%s', volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
                """.formatted(name, node.address(), VolumeLab.SHELL_IMAGE));
    }
}
