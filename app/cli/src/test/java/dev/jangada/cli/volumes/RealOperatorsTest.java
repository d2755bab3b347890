package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.CloudNativePg;
import dev.jangada.lab.storage.Flux;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restores under the real CloudNativePG and the real kustomize-controller of Flux, on a kubeadm host that only {@code jangada setup} protects. */
@Tag("nightly")
@Tag("applications")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1500)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class RealOperatorsTest {

    private static final String BANK = "bank";
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(3);

    private VolumeLab lab;
    private CloudNativePg operator;
    private BackupFixture backups;
    private VolumeTrial trial;
    private String backup;
    private long transfersBefore;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        operator = new CloudNativePg(lab);
        operator.prepare();
        operator.install();
        operator.createBank(BANK);
        backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        trial = new VolumeTrial(lab, BANK, backups);
        trial.succeeds("setup", "--inventory=" + lab.cluster().inventory(), "--no-schedule", "--yes");
        transfersBefore = operator.transfers(BANK, operator.awaitHealthy(BANK));
        assertThat(transfersBefore).isPositive();
        backup = "backup:"
                + BackupFixture.json(trial.succeeds("backup", "create", "--volumes", "--output=json"))
                        .path("id")
                        .asText();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** The sums are right on both instances, the replica follows, and the operator owns the restored PVCs. */
    private void assertHealthy() {
        String primary = operator.awaitHealthy(BANK);
        long transfers = operator.transfers(BANK, primary);
        assertThat(transfers).isGreaterThanOrEqualTo(transfersBefore);
        lab.exec(BANK, primary, "psql -qc 'CREATE TABLE afterwards ()'");
        String replica = primary.equals("db-1") ? "db-2" : "db-1";
        Wait.until(
                WAIT_TIMEOUT,
                () -> lab.tryKubectl("", "exec", "-n", BANK, replica, "--", "psql", "-c", "TABLE afterwards")
                                .exit()
                        == 0,
                () -> new LabException("the replica does not follow:\n"
                        + lab.tryKubectl("", "logs", "-n", BANK, replica, "--tail=15")
                                .stdout()));
        assertThat(operator.transfers(BANK, replica)).isEqualTo(transfers);
        assertThat(owners()).isEqualTo("db-1=Cluster db-2=Cluster");
    }

    private String owners() {
        return lab.kubectl(
                        "get",
                        "pvc",
                        "-n",
                        BANK,
                        "--output=jsonpath={range .items[*]}{.metadata.name}={.metadata.ownerReferences[*].kind} {end}")
                .strip();
    }

    @Test
    @Order(1)
    void aDrillStartsTheDatabaseWithoutItsOperator() {
        assertThat(trial.succeeds("backup", "drill", "--workloads=bank/db"))
                .contains("bank/db-1.cluster", "bank/db-2.cluster")
                .doesNotContain("only started")
                .containsIgnoringWhitespaces("rows in 2 tables, and passed pg_amcheck");
    }

    @Test
    @Order(2)
    void oneRestoreBringsBackADeletedNamespace() {
        lab.deleteNamespace(BANK);
        trial.succeeds("restore", "--from=" + backup, "-n", BANK, "--yes");
        assertHealthy();
    }

    @Test
    @Order(3)
    void anOperatorThatActsOnlyAfterTheRestoreAdoptsTheData() {
        lab.deleteNamespace(BANK);
        operator.holdBack(true);
        trial.succeeds("restore", "--from=" + backup, "-n", BANK, "--yes");
        assertThat(owners()).isEqualTo("db-1= db-2=");
        operator.holdBack(false);
        assertHealthy();
    }

    @Test
    @Order(4)
    void aClusterFromGitHasItsDataAfterNewCluster() {
        lab.deleteNamespace(BANK);
        trial.succeeds("volumes", "restore", "--new-cluster", "--from=" + backup, "--yes");
        assertThat(owners()).isEqualTo("db-1= db-2=");
        operator.deploy(BANK);
        assertHealthy();
    }

    @Test
    @Order(5)
    void aWholeRestoreBringsBackTheOperatorAndItsDatabase() {
        lab.deleteNamespace(BANK);
        lab.kubectl(
                "delete", "--filename", Parts.path("cloudnative-pg-manifests").toString());
        trial.succeeds("restore", "--from=" + backup, "--yes");
        assertHealthy();
        lab.deleteNamespace(BANK);
    }

    @Test
    @Order(6)
    void fluxDoesWhatThePlanPredicts() {
        var flux = new Flux(lab);
        flux.start("""
                apiVersion: v1
                kind: Namespace
                metadata: {name: site}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: site, namespace: site}
                data: {color: from-git}
                ---
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: files, namespace: site}
                spec:
                  selector: {matchLabels: {app: files}}
                  template:
                    metadata: {labels: {app: files}}
                    spec:
                      terminationGracePeriodSeconds: 1
                      containers: [{name: main, image: "%s", imagePullPolicy: Never, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
                """.formatted(VolumeLab.SHELL_IMAGE));
        lab.awaitReady("site", "files-0");
        lab.exec("site", "files-0", "echo uploaded >/data/file");
        flux.suspend(true);
        Wait.until(
                WAIT_TIMEOUT,
                () -> {
                    lab.kubectl(
                            "patch",
                            "configmap",
                            "site",
                            "-n",
                            "site",
                            "--patch",
                            "{\"data\": {\"color\": \"by-hand\"}}");
                    trial.succeeds("backup", "create", "--volumes");
                    return color().equals("by-hand");
                },
                () -> new LabException("Flux is not suspended"));
        var site = new VolumeTrial(lab, "site", backups);

        lab.deleteNamespace("site");
        assertThat(site.restore()).doesNotContain("Flux");
        lab.awaitReady("site", "files-0");
        assertThat(color()).isEqualTo("by-hand");
        flux.suspend(false);
        awaitColorOfGit();
        assertThat(lab.exec("site", "files-0", "cat /data/file")).isEqualTo("uploaded\n");

        assertThat(site.exits(5, "restore", "--from=backup:latest", "-n", "site", "--existing=replace", "--yes"))
                .contains("Flux");
        assertThat(color()).isEqualTo("from-git");
        assertThat(site.restore("--existing=replace", "--force")).contains("Flux");
        awaitColorOfGit();

        // Flux is quicker than any restore, and brings the namespace back with an empty volume.
        String uid = lab.kubectl("get", "namespace", "site", "--output=jsonpath={.metadata.uid}");
        lab.kubectl("delete", "namespace", "site");
        lab.awaitReady("site", "files-0");
        assertThat(lab.kubectl("get", "namespace", "site", "--output=jsonpath={.metadata.uid}"))
                .isNotEqualTo(uid);
        assertThat(site.exits(3, "restore", "--from=backup:latest", "-n", "site", "--yes"))
                .containsIgnoringWhitespaces("jangada volumes restore data-files-0");
        flux.suspend(true);
        trial.succeeds("volumes", "restore", "data-files-0", "-n", "site", "--from=backup:latest", "--yes");
        flux.suspend(false);
        lab.awaitReady("site", "files-0");
        assertThat(lab.exec("site", "files-0", "cat /data/file")).isEqualTo("uploaded\n");
    }

    private String color() {
        return lab.kubectl("get", "configmap", "site", "-n", "site", "--output=jsonpath={.data.color}");
    }

    private void awaitColorOfGit() {
        Wait.until(
                WAIT_TIMEOUT,
                () -> color().equals("from-git"),
                () -> new LabException(lab.kubectl("get", "kustomizations", "--all-namespaces")));
    }
}
