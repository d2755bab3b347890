package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.BlobType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Restores of volume data that are killed or cannot write, on a real node with the local-path provisioner. */
@Tag("nightly")
@Tag("volume-restore")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init") // start(), createRepository() and backUp() set the fields
final class VolumeRestoreFaultsTest {
    private static final String SHOP = "shop";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** Extracts a part of the first large file, and then hangs for as long as it is installed. */
    private static final String HANGING_TAR = """
            #!/bin/sh
            [ "$1" = --extract ] || exec /usr/bin/tar "$@"
            head -c 1000000 | /usr/bin/tar "$@"
            while [ -e /usr/local/bin/tar ]; do sleep 1; done
            exit 2
            """;

    private VolumeLab lab;
    private FileServer files;
    private VolumeTrial trial;
    private String backedUp;

    @BeforeAll
    void start() {
        lab = VolumeLab.start(0);
        files = new FileServer(lab, SHOP);
    }

    @BeforeEach
    void createRepository(@TempDir Path folder) throws IOException {
        trial = VolumeTrial.create(lab, SHOP, folder, "never");
    }

    private void backUp(String storageClass) {
        backedUp = files.create(storageClass);
        trial.backup();
    }

    @AfterEach
    void deleteTheNamespace() {
        lab.kubectl("delete", "pv", "--selector=created=manually", "--wait=false");
        lab.deleteNamespace(SHOP);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void podsWaitAfterAKillAndOnAFullDiskUntilTheRestoreIsResumed() throws IOException {
        backUp("local-path");
        lab.deleteNamespace(SHOP);
        Path withoutHosts = trial.backups().folder().resolve("without-hosts");
        CliResult refused = BackupFixture.onDirectory(
                        withoutHosts, lab.cluster().kubeconfig())
                .run(
                        "restore",
                        "--from=backup:latest",
                        "-n",
                        SHOP,
                        "--yes",
                        "--output=json",
                        "--repository=" + trial.backups().url());
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(BackupFixture.json(refused.out())
                        .at("/plan/obstacles/0/code")
                        .asText())
                .isEqualTo("data-no-hosts");

        onNode("mount -t tmpfs -o size=4m small " + VolumeLab.LOCAL_PATH);
        String id = killWhileWriting("restore", "--from=backup:latest", "-n", SHOP, "--yes");
        assertThat(scheduledPods()).isEmpty();

        CliResult full = trial.backups().run("restore", "resume", id);
        System.out.println(full.err() + full.out());
        assertThat(full.code()).isEqualTo(3);
        assertThat(report(id).at("/data/waiting").asInt()).isOne();
        assertThat(scheduledPods()).isEmpty();

        onNode("mount -o remount,size=64m " + VolumeLab.LOCAL_PATH);
        trial.succeeds("restore", "resume", id);
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
        assertThat(lab.kubectl("get", "pods,pvc", "-n", SHOP, "--output=name").lines())
                .hasSize(3);
    }

    @Test
    void aKilledOverwriteLeavesTheWorkloadStoppedAndIsUndoneOrResumed() {
        backUp("local-path");
        String damaged = files.change("rm -r /a/docs /a/hard-link; echo damaged >/a/private; touch /a/new");
        String[] overwrite = {"volumes", "restore", "a-files-0", "-n", SHOP, "--from=backup:latest", "--yes"};

        String undone = killWhileWriting(overwrite);
        assertThat(scheduledPods()).isEmpty();
        JsonNode gaps = BackupFixture.json(trial.backups()
                        .run("backup", "create", "--volumes", "--output=json")
                        .out())
                .at("/volumes/gaps");
        assertThat(gaps.findValuesAsText("code")).containsExactly("claim-being-restored");
        trial.succeeds("restore", "undo", undone, "--yes");
        assertThat(files.listingAtStart()).isEqualTo(damaged);

        assertThat(trial.backups().must("backup", "list")).doesNotContain("in use");

        String resumed = killWhileWriting(overwrite);
        var _ = trial.backups().run("backup", "create", "--volumes");
        trial.backups().must("backup", "forget", "--keep-last=1", "--yes");
        trial.backups().must("backup", "prune", "--yes");
        assertThat(trial.backups().must("backup", "list")).contains("in use: the restore " + resumed);
        trial.succeeds("restore", "resume", resumed);
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
        assertThat(trial.backups().must("backup", "list")).doesNotContain("in use");
    }

    @Test
    void filesThatDoNotFitAreRefusedWhileThePodsRun() {
        onNode("mount -t tmpfs -o size=12m small " + VolumeLab.LOCAL_PATH);
        backUp("local-path");
        String changed = files.change("rm /a/docs/report /a/hard-link");
        onNode("mount -o remount,size=4m " + VolumeLab.LOCAL_PATH);
        String uids = "--output=jsonpath={.items[*].metadata.uid}";
        String pods = lab.kubectl("get", "pods", "-n", SHOP, uids);
        String[] overwrite = {"volumes", "restore", "a-files-0", "-n", SHOP, "--from=backup:latest", "--yes"};

        CliResult refused = trial.backups().run(overwrite);

        System.out.println(refused.err() + refused.out());
        assertThat(refused.code()).isEqualTo(3);
        assertThat(lab.kubectl("get", "pods", "-n", SHOP, uids)).isEqualTo(pods);
        assertThat(files.change("true")).isEqualTo(changed);
        onNode("mount -o remount,size=12m " + VolumeLab.LOCAL_PATH);
        trial.succeeds(overwrite);
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    @Test
    void allPvcsIncludeOneThatIsPartlyOverwritten() {
        backUp("local-path");
        var _ = files.change("rm -r /a/docs /a/hard-link");
        String[] one = {"volumes", "restore", "a-files-0", "-n", SHOP, "--from=backup:latest", "--yes"};
        String killed = killWhileWriting(one);
        var _ = trial.backups().run("backup", "create", "--volumes");

        CliResult all = trial.backups().run("volumes", "restore", "--all", "-n", SHOP, "--from=backup:latest", "--yes");

        System.out.println(all.err() + all.out());
        assertThat(all.code()).isEqualTo(5);
        assertThat(all.out()).containsIgnoringWhitespaces(killed, "restore these PVCs first: a-files-0");
        trial.succeeds(one);
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    @Test
    void anOutdatedResumeLeavesNewerDataAlone() {
        backUp("local-path");
        var _ = files.change("rm -r /a/docs /a/hard-link; echo damaged >/a/private");
        String[] overwrite = {"volumes", "restore", "a-files-0", "-n", SHOP, "--from=backup:latest", "--yes"};
        String outdated = killWhileWriting(overwrite);
        trial.succeeds(overwrite);
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
        String newer = files.change("echo orders >/a/new-orders");

        CliResult refused = trial.backups().run("restore", "resume", outdated, "--yes");

        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).contains("newer data", "--force");
        assertThat(files.change("true")).isEqualTo(newer);
        trial.succeeds("restore", "resume", outdated, "--force");
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    @Test
    void aMissingPackIsFoundWhileThePodsRun() throws IOException {
        backUp("local-path");
        String changed = files.change("rm -r /a/docs");
        String uids = "--output=jsonpath={.items[*].metadata.uid}";
        String pods = lab.kubectl("get", "pods", "-n", SHOP, uids);
        var aside = new ArrayList<Path>();
        try (Repository repository = trial.backups().open()) {
            repository.nested().orElseThrow().reloadIndex().forEachPack((id, blobs) -> {
                if (blobs.getFirst().blob().type() == BlobType.DATA) {
                    String name = id.toString();
                    aside.add(Path.of(trial.backups().url(), "volumes", "data", name.substring(0, 2), name));
                }
            });
        }
        for (Path pack : aside) {
            Files.move(pack, trial.backups().folder().resolve(pack.getFileName()));
        }

        CliResult refused =
                trial.backups().run("volumes", "restore", "shop/a-files-0", "--from=backup:latest", "--yes");

        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("lacks the content of", "--force");
        assertThat(lab.kubectl("get", "pods", "-n", SHOP, uids)).isEqualTo(pods);
        assertThat(files.change("true")).isEqualTo(changed);

        for (Path pack : aside) {
            Files.move(trial.backups().folder().resolve(pack.getFileName()), pack);
        }
        trial.succeeds("restore", "resume", refused.err().replaceFirst("(?s).*restore resume (\\S+).*", "$1"), "--yes");
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    @Test
    void chosenPathsAreRestoredIntoTheVolumeAndToThisMachine() throws IOException {
        backUp("local-path");
        files.change("rm -r /a/docs; echo newer >/a/private");

        trial.succeeds("volumes", "restore", "shop/a-files-0", "--from=backup:latest", "--path=/docs/report", "--yes");
        files.node();
        assertThat(lab.exec(SHOP, "files-0", "cat /a/private; ls /a/docs; cmp /a/docs/report /a/hard-link"))
                .isEqualTo("newer\nreport\n");

        trial.succeeds("restore", "undo", newestRestore(), "--yes");
        assertThat(lab.exec(SHOP, "files-0", "find /a /b"))
                .doesNotContain("/a/docs/report")
                .contains("/b/docs/report");

        Path local = trial.backups().folder().resolve("extracted");
        trial.succeeds(
                "volumes", "restore", "a-files-0", "--from=backup:latest", "--path=private", "--to-dir=" + local);
        assertThat(Files.readString(local.resolve("private"))).isEqualTo("/a\n");
        assertThat(local.resolve("docs")).doesNotExist();
    }

    @Test
    void anUndoIsOfferedOnlyIfTheDataWasSaved() {
        backUp("local-path");

        assertThat(trial.succeeds("volumes", "restore", "shop/a-files-0", "--from=backup:latest", "--yes"))
                .contains("jangada restore undo");
        assertThat(trial.succeeds("volumes", "restore", "shop/a-files-0", "--from=backup:latest", "--yes", "--no-undo"))
                .doesNotContain("jangada restore undo");
    }

    @Test
    void aPartlyFilledDirectoryIsNotTakenForTheDataByALaterRestore() {
        String directories = VolumeLab.LOCAL_PATH + "/manual_?-files-0";
        String emptyThem = "find " + directories + " -mindepth 1 -delete";
        for (String claim : FileServer.CLAIMS) {
            onNode("mkdir " + VolumeLab.LOCAL_PATH + "/manual_" + claim);
            lab.apply(SHOP, """
                    apiVersion: v1
                    kind: PersistentVolume
                    metadata: {name: %s, labels: {created: manually}}
                    spec:
                      storageClassName: manual
                      accessModes: [ReadWriteOnce]
                      capacity: {storage: 1Gi}
                      claimRef: {namespace: shop, name: %1$s}
                      hostPath: {path: %s/manual_%1$s}
                      nodeAffinity:
                        required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}
                    """.formatted(claim, VolumeLab.LOCAL_PATH));
        }
        try {
            backUp("manual");
            String[] restore = {"restore", "--from=backup:latest", "-n", SHOP, "--yes", "--output=json"};
            deleteTheNamespace();
            onNode(emptyThem);
            killWhileWriting(restore);
            // Nothing in the cluster tells that the files are incomplete after this.
            deleteTheNamespace();

            CliResult refused = trial.backups().run(restore);

            assertThat(refused.code()).as(refused.out() + refused.err()).isEqualTo(3);
            assertThat(refused.out()).contains("manual_a-files-0 on node node1 only in part");
            assertThat(scheduledPods()).isEmpty();

            onNode(emptyThem);
            trial.succeeds("restore", "resume", newestRestore());
            assertThat(files.listingAtStart()).isEqualTo(backedUp);
            assertThat(onNode("ls -A /var/lib/jangada/incomplete-volumes")).isEmpty();
        } finally {
            onNode("rm -r " + directories);
        }
    }

    @Test
    void aWorkloadStaysStoppedIfItsNodeHasLostADirectoryWithoutABackup() {
        String content = files.create("local-path");
        String[] volumes = lab.kubectl("get", "pvc", "-n", SHOP, "--output=jsonpath={.items[*].spec.volumeName}")
                .split(" ");
        for (String volume : volumes) {
            lab.kubectl(
                    "patch",
                    "pv",
                    volume,
                    "--patch={\"metadata\":{\"labels\":{\"created\":\"manually\"}},\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
        }
        trial.succeeds("backup", "create", "--no-volumes");
        try {
            deleteTheNamespace();
            trial.restore();
            assertThat(files.listingAtStart()).isEqualTo(content);

            deleteTheNamespace();
            onNode("rm -r " + VolumeLab.LOCAL_PATH + "/" + volumes[0] + "_*");

            assertThat(trial.exits(3, "restore", "--from=backup:latest", "-n", SHOP, "--yes"))
                    .containsIgnoringWhitespaces("their directory on the node is missing or empty", volumes[0]);
            assertThat(lab.kubectl("get", "statefulset/files", "-n", SHOP, "--output=jsonpath={.spec.replicas}"))
                    .isEqualTo("0");
        } finally {
            onNode("rm -rf " + VolumeLab.LOCAL_PATH + "/" + volumes[1] + "_*");
        }
    }

    @Test
    void theWebUiShowsTheProgressOfTheDataAndResumesAFailedWrite() {
        backUp("local-path");
        lab.deleteNamespace(SHOP);
        String backup = backupId();
        try (RunningPages pages = trial.backups().serve("--allow-changes")) {
            String restore = pages.submit("/restore", "/restore", "namespace=shop&from=backup:" + backup);
            pages.await(restore, "with its volume data");
            installHangingTar();
            try {
                pages.submit(restore + "/confirm", restore + "/confirm", "");
                await(pages, restore, "Volume data: [1-9].{1,12} of [1-9]");
            } finally {
                onNode("rm /usr/local/bin/tar");
            }
            await(pages, restore, "is incomplete, so the Pods do not start");
            assertThat(scheduledPods()).isEmpty();

            pages.submit(restore, restore + "/resume", "");
            await(pages, restore, "Wrote and verified the data of 2 volumes");
        }
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    @Test
    void theWebUiOverwritesAPvcOnlyAfterItsNameIsTyped() {
        backUp("local-path");
        var _ = files.change("rm -r /a/docs; echo damaged >/a/private");
        try (RunningPages pages = trial.backups().serve("--allow-changes")) {
            String volume = "/volumes?name=shop%2Fa-files-0";
            pages.await(volume, "Plan the restore");
            String restore = pages.submit(volume, volume, "from=backup:" + backupId());
            String confirm = restore + "/confirm";
            pages.await(confirm, "type the name of the PVC: a-files-0");
            assertThat(List.of(pages.read(restore), pages.read(confirm)))
                    .allSatisfy(page -> assertThat(page)
                            .containsPattern("The data of volumes. Cluster: \\S+ Source: (the )?backup")
                            .doesNotContain("All namespaces", "--from live"));
            assertThatThrownBy(() -> pages.submit(confirm, confirm, "confirm=yes"))
                    .hasMessageContaining("Nothing was changed");

            pages.submit(confirm, confirm, "confirm=a-files-0");
            await(pages, restore, "Wrote and verified the data of 1 volume");
        }
        assertThat(files.listingAtStart()).isEqualTo(backedUp);
    }

    private String backupId() {
        return BackupFixture.json(trial.succeeds("backup", "list", "--output=json"))
                .at("/backups/0/id")
                .asText()
                .substring(0, 8);
    }

    private static void await(RunningPages pages, String path, String pattern) {
        Wait.until(
                TIMEOUT,
                () -> Pattern.compile(pattern).matcher(pages.read(path)).find(),
                () -> new IllegalStateException(pattern + " is not in " + pages.read(path)));
    }

    private void installHangingTar() {
        lab.cluster().host("node1").write("/usr/local/bin/tar", HANGING_TAR);
        onNode("chmod +x /usr/local/bin/tar");
    }

    /** Kills a command when a part of a file is in the volume {@code a}, and returns the ID of its restore. */
    private String killWhileWriting(String... words) {
        installHangingTar();
        try (ChildJvm jangada = trial.backups().start(words)) {
            jangada.await(
                    () -> !onNode("find " + VolumeLab.LOCAL_PATH + " -path '*_a-files-0*' -name report")
                            .isBlank(),
                    TIMEOUT);
            jangada.kill();
        } finally {
            onNode("rm /usr/local/bin/tar");
        }
        return newestRestore();
    }

    private String newestRestore() {
        return BackupFixture.json(trial.succeeds("restore", "list", "--output=json"))
                .path("restores")
                .findValuesAsText("id")
                .getLast();
    }

    private JsonNode report(String id) {
        return BackupFixture.json(trial.succeeds("restore", "report", id, "--output=json"))
                .path("report");
    }

    private String scheduledPods() {
        return lab.kubectl(
                "get", "pods", "-n", SHOP, "--selector=app=files", "--field-selector=spec.nodeName!=", "--output=name");
    }

    private String onNode(String script) {
        return lab.cluster().host("node1").shell(script);
    }
}
