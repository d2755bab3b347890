package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Volume backups and restores on two real nodes, with the local-path provisioner and the CSI sidecars. */
@Tag("nightly")
@Tag("volumes")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start() and JUnit set the fields
final class VolumeStorageTest {

    private static final String SHOP = "shop";
    private static final Duration CLEANUP_TIMEOUT = Duration.ofMinutes(3);

    private VolumeLab lab;
    private Postgres database;
    private FileServer files;

    @TempDir
    Path folder;

    @BeforeAll
    void start() {
        lab = VolumeLab.start(1);
        lab.installPostgres();
        lab.installCsi();
        database = new Postgres(lab, SHOP);
        files = new FileServer(lab, SHOP);
    }

    /** Also shows that restored volumes have their reclaim policy again. */
    @AfterEach
    void deleteTheNamespace() {
        lab.kubectl("uncordon", "node1", "node2");
        if (lab.cluster().api().answers("/api/v1/namespaces/" + SHOP)) {
            lab.deleteNamespace(SHOP);
        }
        assertThat(lab.csiDirectories()).isEmpty();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void aSnapshotOfABusyDatabaseHasAllCommittedRows() throws IOException {
        database.create("fake-csi");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "auto");
        database.startLoad();
        long committed = database.orders();

        assertReadAs(backupLeavingNothing(trial), List.of(Postgres.CLAIM), "snapshot", "snapshot");

        lab.deleteNamespace(SHOP);
        trial.restore();
        lab.awaitReady(SHOP, Postgres.POD);
        assertThat(database.orders()).isGreaterThanOrEqualTo(committed);
    }

    @Test
    void csiVolumesAreReadWithAndWithoutARunningPod() throws IOException {
        files.create("fake-csi");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "never");
        assertReadAs(backupLeavingNothing(trial), FileServer.CLAIMS, "files", "unchanged");
        assertThat(trial.cat("b-files-0", "private")).isEqualTo("/b\n");

        String listing = files.change("echo later >>/a/private; rm /b/hard-link");
        files.stop();
        assertReadAs(backupLeavingNothing(trial), FileServer.CLAIMS, "files", "unchanged");

        lab.deleteNamespace(SHOP);
        trial.restore();
        files.start();
        assertThat(files.listingAtStart()).isEqualTo(listing);
    }

    @Test
    void localVolumesAreRestoredToAnotherNode() throws IOException {
        lab.kubectl("cordon", "node1");
        String listing = files.create("local-volume");
        assertThat(files.node()).isEqualTo("node2");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "auto");
        assertReadAs(backupLeavingNothing(trial), FileServer.CLAIMS, "files", "unchanged");

        lab.deleteNamespace(SHOP);
        lab.kubectl("uncordon", "node1");
        lab.kubectl("cordon", "node2");
        trial.restore();

        assertThat(files.node()).isEqualTo("node1");
        assertThat(files.listingAtStart()).isEqualTo(listing);
    }

    @Test
    void volumesAreRestoredToAnotherStorageClass() throws IOException {
        String listing = files.create("local-path");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "auto");
        trial.backup();
        Path rules = Files.writeString(folder.resolve("rules.yaml"), """
                version: v1
                resourceModifierRules:
                - conditions: {groupResource: persistentvolumeclaims}
                  patches: [{operation: replace, path: /spec/storageClassName, value: fake-csi}]
                """);

        lab.deleteNamespace(SHOP);
        trial.restore("--resource-modifiers=" + rules);

        assertThat(files.listingAtStart()).isEqualTo(listing);
        assertThat(lab.csiDirectories()).hasSameSizeAs(FileServer.CLAIMS);
    }

    @Test
    void aVolumeInUseIsRestoredInPlaceAndThatIsUndone() throws IOException {
        String backedUp = files.create("fake-csi");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "auto");
        trial.backup();
        String damaged = files.change("rm -r /a/docs; echo damaged >/a/private; touch /a/new");

        String id = BackupFixture.json(trial.succeeds(
                        "volumes",
                        "restore",
                        "a-files-0",
                        "-n",
                        SHOP,
                        "--from=backup:latest",
                        "--yes",
                        "--output=json"))
                .path("id")
                .asText();
        assertThat(files.listingAtStart()).isEqualTo(backedUp);

        trial.succeeds("restore", "undo", id, "--yes");
        assertThat(files.listingAtStart()).isEqualTo(damaged);
    }

    @Test
    void aDatabaseIsRestoredToASecondCluster(@TempDir Path targetFolder) throws IOException {
        database.create("local-path");
        VolumeTrial trial = VolumeTrial.create(lab, SHOP, folder, "auto");
        database.startLoad();
        trial.pauseDatabaseDuringBackups();
        long committed = database.orders();
        trial.backup();
        lab.deleteNamespace(SHOP);

        try (VolumeLab target = VolumeLab.start(0)) {
            target.installPostgres();
            VolumeTrial.create(target, SHOP, targetFolder, "auto")
                    .restore("--repository=" + trial.backups().url());

            target.awaitReady(SHOP, Postgres.POD);
            assertThat(new Postgres(target, SHOP).orders()).isGreaterThanOrEqualTo(committed);
        }
    }

    private static void assertReadAs(
            Map<String, JsonNode> stored, List<String> claims, String method, String consistency) {
        assertThat(stored).containsOnlyKeys(claims).allSatisfy((_, volume) -> {
            assertThat(volume.path("method").asText()).isEqualTo(method);
            assertThat(volume.path("consistency").asText()).isEqualTo(consistency);
            assertThat(volume.path("warnings")).isEmpty();
        });
    }

    /** Takes a backup, and waits until the controllers have finished deleting what it created. */
    private Map<String, JsonNode> backupLeavingNothing(VolumeTrial trial) {
        String before = storage();
        Map<String, JsonNode> stored = trial.backup();
        Wait.until(
                CLEANUP_TIMEOUT,
                () -> storage().equals(before),
                () -> new IllegalStateException("before the backup:\n" + before + "\nafter it:\n" + storage()));
        return stored;
    }

    private String storage() {
        return lab.kubectl("get", "pods,pvc,pv,volumesnapshots,volumesnapshotcontents", "-n", SHOP, "--output=name")
                + lab.csiDirectories();
    }
}
