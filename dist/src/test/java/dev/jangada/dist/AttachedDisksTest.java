package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.storage.AttachedDisks;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Backups, restores and drills on a node with its own kernel, cgroup v2 and RBD images. {@code -Djangada.rounds} repeats PostgreSQL more often. */
@Tag("nightly")
@Tag("attached-disks")
@Standalone
@Tag("root")
@Timeout(2400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AttachedDisksTest {
    /** For each file system. Four rounds have each method with each transport. */
    private static final int ROUNDS = Integer.getInteger("jangada.rounds", 5);

    private final VolumeLab lab = VolumeLab.start(0);
    private final AttachedDisks disks = AttachedDisks.install(lab, 1);
    private final KernelHost node = lab.cluster().kernelHosts().getFirst();

    @BeforeAll
    void install() throws IOException {
        lab.installPostgres();
        lab.importImage(PackageHost.find(".oci.tar"));
    }

    @AfterEach
    void noDiskWasHeld() {
        assertThat(disks.held()).isEmpty();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Its log is on a second disk, so snapshots need the pause too. The clones are mounted beside their originals. */
    @ParameterizedTest
    @ValueSource(strings = {"ext4", "xfs"})
    void postgresUnderWritesIsRightWhenPaused(String fileSystem, @TempDir Path folder) throws IOException {
        UnaryOperator<String> onDisks = manifest -> manifest.replace("node1", node.name())
                .replace("accessModes:", "storageClassName: rbd-" + fileSystem + ", accessModes:")
                .replace("GracePeriodSeconds: 10", "GracePeriodSeconds: 240\n      securityContext: {fsGroup: 999}")
                .replace("periodSeconds: 2,", "periodSeconds: 10,")
                .replace("timeoutSeconds: 5}", "timeoutSeconds: 5, periodSeconds: 30, failureThreshold: 9}");
        Bank.POSTGRES.create(lab, fileSystem, onDisks);
        Bank.POSTGRES.startTransfers(lab, fileSystem, onDisks);
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, fileSystem, folder);
        // The copies are checked on node1, which is many times faster.
        Path modifiers = Files.writeString(folder.resolve("modifiers.yaml"), """
                version: v1
                resourceModifierRules:
                  - conditions: {groupResource: persistentvolumeclaims}
                    patches: [{operation: replace, path: /spec/storageClassName, value: local-path}]
                  - conditions: {groupResource: statefulsets.apps}
                    patches: [{operation: replace, path: /spec/template/spec/nodeSelector/kubernetes.io~1hostname, value: node1}]
                """);

        long transfers = 0;
        for (int round = 0; round < ROUNDS; round++) {
            boolean bySnapshots = round % 2 == 1;
            user.use(
                    round % 4 < 2 ? "ssh" : "jobs",
                    "pause: true, maxPause: 60s, snapshots: " + (bySnapshots ? "auto, " : "never, "));
            JsonNode stored = user.storedVolumes();
            assertThat(stored.findValuesAsText("consistency")).containsExactly("paused", "paused");
            assertThat(stored.findValuesAsText("method")).containsOnly(bySnapshots ? "snapshot" : "files");

            String copy = fileSystem + "-" + round;
            user.succeeds(
                    "restore",
                    "--from=backup:latest",
                    "-n",
                    fileSystem,
                    "--namespace-mapping=" + fileSystem + "=" + copy,
                    "--resource-modifiers=" + modifiers,
                    "--yes");
            long before = transfers;
            transfers = Bank.POSTGRES.check(lab, copy);
            assertThat(transfers).isGreaterThan(before);
            lab.kubectl("delete", "namespace", copy, "--wait=false");
        }

        Bank.POSTGRES.requireTransfers(lab, fileSystem);
        Bank.POSTGRES.stopTransfers(lab, fileSystem);
        lab.kubectl("delete", "statefulsets,pods,pvc", "--all", "-n", fileSystem);
    }

    /** The pause is longer than the period and the timeout of the probes together. An HTTP probe then fails, and a command waits. */
    @Test
    void aProbeThatFallsIntoThePauseRestartsNothing(@TempDir Path folder) throws IOException {
        var application = new DiskApplication(lab, "probed")
                .create(
                        "rbd-ext4",
                        "lifecycle: {postStart: {exec: {command: [httpd, -h, /tmp]}}},"
                                + " livenessProbe: {httpGet: {path: /start, port: 80}, timeoutSeconds: 8, failureThreshold: 10},"
                                + " readinessProbe: {exec: {command: ['true']}, timeoutSeconds: 8, failureThreshold: 10},");
        application.prolongPauses(node, 22);
        application.startWriting();
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "probed", folder);
        user.use("ssh", "snapshots: never, pause: true, maxPause: 60s, ");

        assertThat(user.storedVolumes().findValuesAsText("consistency")).containsExactly("paused");

        assertThat(lab.kubectl("events", "-n", "probed"))
                .containsPattern("Liveness probe failed.*Timeout")
                .doesNotContain("Killing");
        assertThat(application.podField("/status/containerStatuses/0/restartCount"))
                .isEqualTo("0");
        application.deleteWithItsVolume();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh", "jobs"})
    void aBlockVolumeIsRestoredInPlaceAndAfterItsStorageIsLost(String transport, @TempDir Path folder)
            throws IOException {
        var application = new DiskApplication(lab, "block-" + transport).createWithDevice();
        String checksum = application.fill(9);
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, application.namespace(), folder);
        user.use(transport, "");
        assertThat(user.storedVolumes().findValuesAsText("method")).containsExactly("snapshot");

        assertThat(application.fill(13)).isNotEqualTo(checksum);
        user.succeeds("volumes", "restore", application.claim(), "--from=backup:latest", "--yes");
        assertThat(application.checksumsAtStart()).isEqualTo(checksum);

        application.scale(0);
        disks.awaitDetached(application.volume());
        disks.loseAll();
        assertThat(disks.images()).isEmpty();
        application.deleteWithItsVolume();
        user.restore();
        assertThat(application.checksumsAtStart()).isEqualTo(checksum);
        application.deleteWithItsVolume();
    }

    @Test
    void aDrillPassesAndItsCopyReachesNothing(@TempDir Path folder) throws IOException {
        // The lab's image skips the flush of initdb, so the snapshot has empty files unless the backup flushes.
        var database = new Postgres(lab, "drilled");
        lab.apply("drilled", Postgres.manifest("rbd-xfs").replace("periodSeconds: 2", "periodSeconds: 10"));
        lab.awaitReady("drilled", Postgres.POD);
        database.query("CREATE TABLE orders AS SELECT generate_series(1, 5000) AS id");
        String reachesTheNode = "echo | nc -w 20 " + node.address() + " 22 | grep SSH";
        assertThat(lab.exec("drilled", Postgres.POD, reachesTheNode)).contains("OpenSSH");
        lab.kubectl(
                "annotate",
                "pod",
                Postgres.POD,
                "-n",
                "drilled",
                "jangada.dev/drill-check=sh -c '! " + reachesTheNode + "'");
        JobsWorkstation user = JobsWorkstation.withDirectory(lab, "drilled", folder);
        user.useSsh();
        assertThat(user.storedVolumes().findValuesAsText("consistency")).containsExactly("snapshot");

        assertThat(user.succeeds(
                        "backup",
                        "drill",
                        "--workloads=drilled/db",
                        "--etcd-binary=" + Parts.path("etcd"),
                        "--api-server-binary=" + Parts.path("kube-apiserver")))
                .containsIgnoringWhitespaces("5,000 rows", "The command in jangada.dev/drill-check succeeded.");
        lab.deleteNamespace("drilled");
    }
}
