package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.volumes.data.StoredVolumes;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.problem.ExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample of volume backups that every build runs on a real node. {@link VolumeStorageTest} has the other cases. */
@Tag("release")
@Tag("volume-restore")
@Standalone
@Tag("root")
@Order(1)
final class VolumeRecoveryTest {

    /** A workload of user 1000, with a PVC whose directory is named after a label. */
    private static String application(String name) {
        return """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %1$s, labels: {app: %1$s}}
        spec: {storageClassName: local-pattern, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: %1$s}
        spec:
          selector: {matchLabels: {app: %1$s}}
          template:
            metadata: {labels: {app: %1$s}}
            spec:
              terminationGracePeriodSeconds: 1
              securityContext: {runAsUser: 1000}
              containers: [{name: app, image: "%2$s", imagePullPolicy: Never, volumeMounts: [{name: data, mountPath: /data}]}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
        """.formatted(name, VolumeLab.SHELL_IMAGE);
    }

    /** Workloads without PVCs: one has an image that backups store, one an imported image, one needs a directory of the node, and one never runs. */
    private static final String TOOLS = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: reports}
        spec:
          selector: {matchLabels: {app: reports}}
          template:
            metadata: {labels: {app: reports}}
            spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "127.0.0.1:1/reports:1"}]}
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: imported}
        spec:
          selector: {matchLabels: {app: imported}}
          template:
            metadata: {labels: {app: imported}}
            spec: {terminationGracePeriodSeconds: 1, containers: [{name: app, image: "localhost/reports:1"}]}
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: archive}
        spec:
          terminationGracePeriodSeconds: 1
          containers: [{name: app, image: "%s", volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, hostPath: {path: /srv/archive, type: Directory}}]
        ---
        apiVersion: v1
        kind: Pod
        metadata: {name: misspelled}
        spec: {containers: [{name: app, image: "127.0.0.1:1/misspelled:1"}]}
        """.formatted(VolumeLab.SHELL_IMAGE);

    private static final String PROVIDE_FOR_TOOLS = "mkdir /srv/archive; ctr -n k8s.io images tag --force "
            + VolumeLab.SHELL_IMAGE + " 127.0.0.1:1/reports:1 localhost/reports:1";

    private static void awaitTools(VolumeLab lab) {
        lab.awaitReady("tools", "archive");
        lab.kubectl("rollout", "status", "deployments", "-n", "tools", "--timeout=5m");
    }

    private static void write(VolumeLab lab, String namespace, String name) {
        lab.awaitReady(namespace, name + "-0");
        lab.exec(namespace, name + "-0", "umask 077; mkdir /data/private; echo " + name + " >/data/private/file");
    }

    @Test
    void oneRestoreReturnsTheRowsOfABusyDatabaseAfterItsNamespaceWasDeleted(@TempDir Path folder) throws IOException {
        try (VolumeLab lab = VolumeLab.start(0)) {
            lab.installPostgres();
            var database = new Postgres(lab, "shop");
            database.create("local-path");
            lab.apply("shop", application("web"));
            lab.apply("shop", application("cache"));
            lab.kubectl("label", "pvc", "cache", "-n", "shop", "velero.io/exclude-from-backup=true");
            lab.apply("billing", application("ledger"));
            var _ = lab.cluster().host("node1").shell(PROVIDE_FOR_TOOLS);
            lab.apply("tools", TOOLS);
            awaitTools(lab);
            VolumeTrial trial = VolumeTrial.create(lab, "shop", folder, "auto");
            database.startLoad();
            write(lab, "shop", "web");
            write(lab, "shop", "cache");
            write(lab, "billing", "ledger");

            assertThat(trial.backup()).hasEntrySatisfying(Postgres.CLAIM, busy -> {
                assertThat(busy.path("consistency").asText()).isIn("paused", "backup-mode");
                assertThat(busy.path("database").asText()).isEqualTo("PostgreSQL");
                assertThat(busy.path("unprotected").asBoolean()).isFalse();
            });

            trial.annotateDatabase("k8up.io/backupcommand=pg_dump");
            trial.pauseDatabaseDuringBackups();
            long committed = database.orders();
            Map<String, JsonNode> stored = trial.backup();
            assertThat(stored).containsOnlyKeys(Postgres.CLAIM, "db.statefulset", "web");
            // The load continues only if the post hook ran.
            database.awaitOrders(database.orders() + 1);

            lab.deleteNamespace("shop");
            String files = "cd " + VolumeLab.LOCAL_PATH + " && find . -type f -exec sha256sum {} + | sort";
            String neighbour = lab.cluster().host("node1").shell(files);
            assertThat(neighbour.lines()).singleElement().asString().endsWith("./by-app/ledger/private/file");
            String report = trial.exits(3, "restore", "--from=backup:latest", "-n", "shop", "--yes");
            assertThat(report).containsPattern("(?s)data of these PVCs is gone.*PersistentVolumeClaim shop/cache");

            lab.awaitReady("shop", "web-0");
            assertThat(lab.exec("shop", "web-0", "id -u; cat /data/private/file"))
                    .isEqualTo("1000\nweb\n");
            assertThat(lab.kubectl("get", "statefulset/cache", "-n", "shop", "--output=jsonpath={.spec.replicas}"))
                    .isEqualTo("0");
            String id = report.replaceFirst("(?s).*restore start (\\S+).*", "$1");
            trial.succeeds("restore", "start", id, "--yes", "--force");
            lab.awaitReady("shop", "cache-0");
            assertThat(lab.exec("shop", "cache-0", "ls /data")).isEmpty();
            assertThat(lab.cluster()
                            .host("node1")
                            .shell(files.replace("find .", "find ./by-app"))
                            .lines())
                    .hasSize(2)
                    .contains(neighbour.strip())
                    .anyMatch(line -> line.endsWith("./by-app/web/private/file"));

            lab.awaitReady("shop", Postgres.POD);
            assertThat(database.orders()).as("from the files").isGreaterThanOrEqualTo(committed);
            assertThat(lab.kubectl("get", "pods,pvc", "-n", "shop", "--output=name"))
                    .doesNotContain("jangada")
                    .hasLineCount(6);
            assertThat(trial.cat(Postgres.CLAIM, "pgdata/PG_VERSION")).isEqualTo("15\n");

            database.query("DROP TABLE orders, total");
            database.query(trial.cat("db.statefulset", "dump"));
            assertThat(database.orders()).as("from the dump").isGreaterThanOrEqualTo(committed);

            aRecoveryRestoresOnlyTheLostDirectories(lab, trial, committed);
        }
    }

    @Test
    void aRecoveryWritesTheNewestDataOfEachNamespace(@TempDir Path folder) throws IOException {
        try (VolumeLab lab = VolumeLab.start(0)) {
            lab.apply("shop", application("web"));
            lab.apply("billing", application("ledger"));
            VolumeTrial trial = VolumeTrial.create(lab, "shop, billing", folder, "auto");
            write(lab, "shop", "web");
            write(lab, "billing", "ledger");
            trial.succeeds("backup", "create", "--volumes");
            lab.exec("shop", "web-0", "echo newer >/data/private/file");
            trial.succeeds("backup", "create", "--volumes", "-n", "shop");
            SystemdHost node = lab.cluster().host("node1");
            var _ = node.shell("rm -r " + VolumeLab.LOCAL_PATH + "/by-app/*");

            CliResult recovered = trial.backups().run("recover", "run", "--from=backup:latest", "--yes");

            assertThat(recovered.code()).as(recovered.err() + recovered.out()).isZero();
            assertThat(node.shell("cd " + VolumeLab.LOCAL_PATH + "/by-app; cat web/private/file ledger/private/file"))
                    .isEqualTo("newer\nledger\n");
        }
    }

    /** The backup's PersistentVolumes name directories that the provisioner has deleted since, except those of "web" and "ledger". */
    private static void aRecoveryRestoresOnlyTheLostDirectories(VolumeLab lab, VolumeTrial trial, long committed) {
        lab.exec("shop", "web-0", "echo newer >/data/private/file");
        String source = BackupFixture.json(trial.succeeds("backup", "show", "latest", "-ojson"))
                .path("id")
                .asText();
        lab.kubectl("label", "pvc", "cache", "-n", "shop", "velero.io/exclude-from-backup-");
        trial.succeeds("backup", "create", "--volumes");
        SystemdHost node = lab.cluster().host("node1");
        String lost = VolumeLab.LOCAL_PATH + "/by-app/cache";
        var _ = node.shell("rm -r " + lost);
        lab.deleteNamespace("tools");
        var _ = node.shell("rmdir /srv/archive; ctr -n k8s.io images rm 127.0.0.1:1/reports:1 localhost/reports:1");
        // A stand-in for the programs of SELinux, which the host does not have.
        node.write("/usr/local/bin/restorecon", "#!/bin/sh\n[ $# = 0 ] || echo \"$@\" >>/run/restorecon\n");
        var _ = node.shell("cd /usr/local/bin; chmod 755 restorecon; ln -s restorecon selinuxenabled");

        new StoredVolumes(trial.backups()).failDrill(source, "shop/db.statefulset");
        CliResult refused = trial.backups().run("recover", "run", "--from=backup:" + source, "--yes");
        assertThat(refused.code()).as(refused.err() + refused.out()).isEqualTo(ExitCode.REFUSED.code());
        assertThat(refused.out()).containsIgnoringWhitespaces("shop/data-db-0 is known to be bad", "--force");

        CliResult recovered = trial.backups().run("recover", "run", "--from=backup:" + source, "--yes", "--force");

        System.out.println(recovered.err() + recovered.out());
        assertThat(recovered.code()).as(recovered.err() + recovered.out()).isEqualTo(ExitCode.INCOMPLETE.code());
        assertThat(node.read("/run/restorecon")).contains("-- " + VolumeLab.LOCAL_PATH + "/", Postgres.CLAIM);
        assertThat(recovered.out().replaceAll("\\s+", " "))
                .contains(
                        "volume shop/data-db-0 on node1 (",
                        "volume shop/web: keeps the files",
                        "volume billing/ledger: keeps the files",
                        "ok: 1 volume was restored",
                        "volume shop/cache on node1: empty, because it is lost and its first backup is later",
                        "jangada volumes restore cache -n shop --from backup:",
                        "FAILED: 1 lost volume was not restored: shop/cache",
                        "jangada volumes cat shop/db.statefulset --from backup:",
                        "FAILED: 1 Pod that ran before cannot mount its volumes: tools/archive.",
                        "/srv/archive is not a directory",
                        "ok: 1 image was imported",
                        "FAILED: 1 Pod that ran before cannot pull its images: tools/imported-")
                // The Pod of "ledger" has kept running, which only its kubelet can confirm.
                .doesNotContain("misspelled", "ledger-0", "cluster works again");
        assertThat(recovered.out().lines())
                .filteredOn(line -> line.contains("* FAILED:"))
                .hasSize(3);
        assertThat(node.shell("stat -c %a " + lost + "; ls -A " + lost)).isEqualTo("777\n");
        var database = new Postgres(lab, "shop");
        assertThat(database.ordersOnceRunning()).isGreaterThanOrEqualTo(committed);
        assertThat(node.read(VolumeLab.LOCAL_PATH + "/by-app/web/private/file")).isEqualTo("newer\n");

        // As the report advises.
        var _ = node.shell(PROVIDE_FOR_TOOLS);
        awaitTools(lab);
    }
}
