package dev.jangada.cli.volumes.backup;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Volume backups on a real node that are killed, or whose volumes change under them. They have only the roles of the manual. */
@Tag("nightly")
@Tag("volumes")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
@SuppressWarnings("NullAway.Init") // start() and JUnit set the fields
final class DisturbedBackupTest {
    private static final String SHOP = "shop";
    private static final String[] BACKUP = {
        "backup", "create", "--no-etcd", "--no-hosts", "--volumes", "-n", SHOP, "-ojson"
    };
    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    /** Makes a large file take many minutes, so that a test can act during the read. */
    private static final String SLOW = "bandwidth: 20kB";

    private VolumeLab lab;
    private BackupFixture backups;
    private Path kubeconfig;

    @TempDir
    Path folder;

    @BeforeAll
    void start(@TempDir Path shared) throws IOException {
        lab = VolumeLab.start(0);
        lab.installCsi();
        String page = Files.readString(Parts.root().resolve("docs/en/permissions.md"));
        for (String role : List.of("jangada-capture", "jangada-volumes")) {
            int name = page.indexOf("name: " + role + "\n");
            lab.apply("default", page.substring(page.lastIndexOf("apiVersion", name), page.indexOf("```", name)));
            lab.kubectl("create", "clusterrolebinding", role, "--clusterrole=" + role, "--user=backup");
        }
        JsonNode config = KubeYaml.read(Files.readString(lab.cluster().kubeconfig()));
        config.withObject("/users/0/user").put("as", "backup");
        kubeconfig = Files.write(shared.resolve("kubeconfig"), Json.bytes(config));
    }

    @BeforeEach
    void createRepository() throws IOException {
        settings("");
        backups.init();
    }

    @AfterEach
    void deleteTheNamespace() {
        lab.deleteNamespace(SHOP);
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    private void settings(String volumes) throws IOException {
        backups = BackupFixture.onDirectory(folder, kubeconfig);
        Path file = folder.resolve("jangada.yaml");
        Files.writeString(
                file,
                Files.readString(file)
                        .replace(
                                "cluster:\n",
                                "cluster:\n  inventory: " + lab.cluster().inventory() + "\n"));
        Files.writeString(file, "volumes: {hooks: always, " + volumes + "}\n", APPEND);
    }

    /** Creates a PVC and its Pod, which notes its hooks in {@code /tmp/hooks}, and runs a script in the volume. */
    private void app(String name, String storageClass, String script) {
        lab.apply(
                SHOP, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: NAME}
                spec: {accessModes: [ReadWriteOnce], storageClassName: CLASS, resources: {requests: {storage: 1Gi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata:
                  name: NAME
                  annotations:
                    pre.hook.backup.velero.io/command: '["sh", "-c", "echo pre >>/tmp/hooks"]'
                    post.hook.backup.velero.io/command: '["sh", "-c", "echo post >>/tmp/hooks"]'
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: app, image: IMAGE, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: NAME}}]
                """.replace("NAME", name).replace("CLASS", storageClass).replace("IMAGE", VolumeLab.SHELL_IMAGE));
        lab.awaitReady(SHOP, name);
        lab.exec(SHOP, name, "touch /tmp/hooks && cd /data && " + script);
    }

    private void largeApp(String name, String storageClass) {
        app(name, storageClass, "head -c 20000000 /dev/urandom >large");
    }

    private List<String> hooks(String pod) {
        return lab.exec(SHOP, pod, "cat /tmp/hooks").lines().toList();
    }

    /** The temporary objects of some kinds that nobody has deleted yet. */
    private List<JsonNode> temporary(String kinds) {
        return BackupFixture.json(lab.kubectl("get", kinds, "-n", SHOP, "-l", "jangada.dev/temporary", "-ojson"))
                .path("items")
                .valueStream()
                .filter(object -> !object.path("metadata").has("deletionTimestamp"))
                .toList();
    }

    private List<String> leftovers() {
        return temporary("pods,pvc,volumesnapshots").stream()
                .map(object -> object.at("/metadata/uid").asText())
                .toList();
    }

    private JsonNode backup(int exitCode) {
        CliResult result = backups.run(BACKUP);
        assertThat(result.code()).as(() -> result.err() + result.out()).isEqualTo(exitCode);
        return volumes(result.out());
    }

    private static JsonNode volumes(String output) {
        JsonNode json = BackupFixture.json(output);
        assertThat(json.path("complete").asBoolean()).as("the backup itself").isTrue();
        return json.path("volumes");
    }

    private static List<String> fields(JsonNode list, String... names) {
        return list.valueStream()
                .map(entry -> Stream.of(names)
                        .flatMap(name -> entry.findValuesAsText(name).stream())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void eachRunRemovesWhatAKilledOneHasLeft() throws IOException {
        largeApp("app", "fake-csi");
        List<String> storage = lab.csiDirectories();
        settings(SLOW);
        for (String step : List.of("volumesnapshots", "pvc", "pods", "Running")) {
            List<String> earlier = leftovers();
            try (ChildJvm run = backups.start(BACKUP)) {
                run.await(
                        () -> temporary(step.equals("Running") ? "pods" : step).stream()
                                .filter(object -> !step.equals("Running")
                                        || object.at("/status/phase").asText().equals(step))
                                .anyMatch(object -> !earlier.contains(
                                        object.at("/metadata/uid").asText())),
                        TIMEOUT);
                run.kill();
            }
            assertThat(leftovers()).as(step).isNotEmpty().noneMatch(earlier::contains);
        }

        settings("");
        assertThat(fields(backup(0).path("stored"), "name", "consistency")).containsExactly("app snapshot");

        assertThat(leftovers()).isEmpty();
        Wait.until(
                TIMEOUT, () -> lab.csiDirectories().equals(storage), () -> new IllegalStateException(lab.diagnosis()));
    }

    @Test
    void thePostHookRunsAfterAnInterruptAndAfterAKill() throws IOException {
        largeApp("app", "local-path");
        settings(SLOW);
        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> hooks("app").size() == 1, TIMEOUT);
            run.signal("INT");
            CommandResult result = run.awaitEnd(TIMEOUT);
            assertThat(result.exit()).as(result.stderr()).isEqualTo(130);
            assertThat(volumes(result.stdout()).path("complete").asBoolean(true))
                    .isFalse();
        }
        assertThat(hooks("app")).containsExactly("pre", "post");

        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> hooks("app").size() == 3, TIMEOUT);
            // A second backup waits for the first one, up to this limit.
            settings("timeout: 3s");
            assertThat(backup(3).at("/failure/code").asText()).isEqualTo("volumes-busy");
            settings(SLOW);
            run.kill();
        }
        assertThat(backups.run("status", "--timeout=120s", "-ojson").out()).contains("post-hook-pending", "shop/app");
        backups.must("backup", "create", "--no-etcd", "--no-hosts", "--no-volumes", "-n", SHOP);

        assertThat(hooks("app")).containsExactly("pre", "post", "pre", "post");
        assertThat(backups.run("status", "--timeout=120s", "-ojson").out())
                .contains("findings")
                .doesNotContain("post-hook-pending");

        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> hooks("app").size() == 5, TIMEOUT);
            run.kill();
        }
        settings("excludeClaims: [shop/app]");
        backups.suggestions().solve(FindingType.POST_HOOK_PENDING);
        backup(0);
        assertThat(hooks("app")).hasSize(6).endsWith("pre", "post");
    }

    @Test
    void aVolumeWhosePodIsDeletedIsReadThroughAHelperPod() throws IOException {
        largeApp("app", "fake-csi");
        settings("snapshots: never, " + SLOW);
        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> !hooks("app").isEmpty(), TIMEOUT);
            lab.exec(SHOP, "app", "echo kept >/data/small");
            run.await(
                    () -> lab.cluster().host("node1").run("pgrep", "-x", "tar").exit() == 0, TIMEOUT);
            // The first read has the file open and stays slow; the second one finds only the small file.
            lab.exec(SHOP, "app", "rm /data/large");
            lab.kubectl("delete", "pod", "app", "-n", SHOP);

            CommandResult result = run.awaitEnd(TIMEOUT);

            assertThat(result.exit()).as(result.stderr() + result.stdout()).isZero();
            assertThat(fields(volumes(result.stdout()).path("stored"), "name", "consistency", "withHooks", "files"))
                    .containsExactly("app unchanged false 1");
        }
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void aDeletedPvcAndAnUnmountedOneAreGapsAndTheOthersContinue() throws IOException {
        largeApp("deleted", "local-path");
        app("intact", "local-path", "echo a >file");
        app("unmounted", "fake-csi", "echo a >file");
        String pod = lab.kubectl("get", "pod", "unmounted", "-n", SHOP, "-ojsonpath={.metadata.uid}")
                .strip();
        lab.cluster().host("node1").shell("umount /var/lib/kubelet/pods/" + pod + "/volumes/kubernetes.io~csi/*/mount");
        settings("snapshots: never, " + SLOW);
        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> !hooks("deleted").isEmpty(), TIMEOUT);
            lab.kubectl("delete", "pod/deleted", "pvc/deleted", "-n", SHOP);

            CommandResult result = run.awaitEnd(TIMEOUT);

            assertThat(result.exit()).as(result.stderr()).isEqualTo(3);
            JsonNode volumes = volumes(result.stdout());
            assertThat(fields(volumes.path("gaps"), "name", "code"))
                    .containsExactly("deleted claim-deleted", "unmounted not-mounted");
            assertThat(fields(volumes.path("stored"), "name")).containsExactly("intact");
        }
    }

    @Test
    void warnsAboutAFailedSnapshotALiveDatabaseAndAnEmptiedVolume() throws IOException {
        app(
                "db",
                "local-path",
                "echo 15 >PG_VERSION; (n=1000; while usleep 5000; do n=$((n+1)); echo $n 1<>n; done) >/dev/null 2>&1 &");
        app("media", "fake-csi", "echo a >file");
        lab.kubectl("create", "quota", "claims", "-n", SHOP, "--hard=persistentvolumeclaims=2");

        assertThat(fields(backup(3).path("stored"), "name", "method", "consistency"))
                .containsExactly("db files live", "media files unchanged");
        settings("pause: false, databaseCommands: false");
        assertThat(fields(backup(0).path("stored"), "name", "method", "consistency", "code"))
                .containsExactly("db files live database-copied-live", "media files unchanged copied-without-snapshot");

        lab.exec(SHOP, "media", "rm /data/file");
        lab.kubectl("annotate", "pod", "db", "-n", SHOP, "k8up.io/backupcommand=echo rows");

        assertThat(fields(backup(0).path("stored"), "name", "consistency", "code"))
                .containsExactly("db live", "db.pod dump", "media unchanged copied-without-snapshot now-empty");
        assertThat(leftovers()).isEmpty();
    }

    /** Starts the Pod {@code db} with the PVCs {@code a}, {@code b} and {@code c}. PostgreSQL seems to have its data in one, and its log in the next. */
    private void database(String storageClass, String script) {
        String claim =
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s}, spec: {accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 1Gi}}}}\n---\n";
        lab.apply(
                SHOP,
                claim.formatted("a", storageClass)
                        + claim.formatted("b", storageClass)
                        + claim.formatted("c", "local-path")
                        + """
            apiVersion: v1
            kind: Pod
            metadata: {name: db}
            spec:
              terminationGracePeriodSeconds: 120
              containers:
                - name: app
                  image: %s
                  command: [sh, -c, 'touch /a/PG_VERSION; mkdir /b/archive_status; trap exit TERM; (%s) & wait']
                  volumeMounts: [{name: a, mountPath: /a}, {name: b, mountPath: /b}, {name: c, mountPath: /c}]
              volumes: [{name: a, persistentVolumeClaim: {claimName: a}}, {name: b, persistentVolumeClaim: {claimName: b}}, {name: c, persistentVolumeClaim: {claimName: c}}]
            """.formatted(VolumeLab.SHELL_IMAGE, script));
        lab.awaitReady(SHOP, "db");
    }

    @Test
    void aStoppedDatabaseOnTwoVolumesIsProtectedWithoutAPause() {
        database("local-path", "echo 1 >/b/log; sleep 9999");
        lab.exec(SHOP, "db", "until [ -e /b/log ]; do usleep 10000; done");
        lab.kubectl("delete", "pod", "db", "-n", SHOP);

        assertThat(fields(backup(0).path("stored"), "name", "consistency", "unprotected"))
                .containsExactly("a unchanged false", "b unchanged false", "c unchanged false");
    }

    @Test
    void theSnapshotsOfOnePodAreTakenInOnePause() throws IOException {
        database(
                "fake-csi",
                "n=1000; while usleep 5000; do n=$((n+1)); for v in a b c; do echo $n 1<>/$v/n; done; done");
        settings("pause: false, databaseCommands: false");
        assertThat(fields(backup(0).path("stored"), "name", "method", "consistency", "unprotected"))
                .containsExactly("a snapshot live true", "b snapshot live true", "c files live false");

        settings("maxPause: 60s");

        assertThat(fields(backup(0).path("stored"), "name", "method", "consistency"))
                .containsExactly("a snapshot paused", "b snapshot paused", "c files paused");
        List<Integer> counters = Stream.of("c", "b", "a")
                .map(name -> Integer.parseInt(backups.runOnTerminal("volumes", "cat", name, "n", "-n", SHOP)
                        .out()
                        .strip()))
                .toList();
        assertThat(counters).isSorted().allMatch(value -> value <= counters.getFirst() + 1);
        assertThat(leftovers()).isEmpty();
    }

    @Test
    void anUnboundPvIsNotTakenAndAHalfRestoredVolumeIsNotStored() throws IOException {
        largeApp("restored", "local-path");
        app("media", "fake-csi", "echo a >file");
        lab.apply(SHOP, """
                {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "spare"}, "spec": {"storageClassName": "fake-csi",
                 "capacity": {"storage": "1Gi"}, "accessModes": ["ReadWriteOnce"], "hostPath": {"path": "/srv/spare"}}}""");
        settings(SLOW);
        try (ChildJvm run = backups.start(BACKUP)) {
            run.await(() -> !hooks("restored").isEmpty(), TIMEOUT);
            lab.kubectl("annotate", "pvc", "restored", "-n", SHOP, "jangada.dev/incomplete-data=1");

            JsonNode volumes = volumes(run.awaitEnd(TIMEOUT).stdout());

            assertThat(fields(volumes.path("gaps"), "name", "code")).containsExactly("restored claim-being-restored");
            assertThat(fields(volumes.path("stored"), "name", "method", "code"))
                    .containsExactly("media files class-has-unbound-volume");
            assertThat(lab.kubectl("get", "pv", "spare", "-ojsonpath={.status.phase}")
                            .strip())
                    .isEqualTo("Available");
        } finally {
            lab.kubectl("delete", "pv", "spare");
        }
    }

    @Test
    void aLinkToASystemDirectoryIsRefused() {
        app("app", "local-path", "true");
        lab.cluster()
                .host("node1")
                .shell("cd " + VolumeLab.LOCAL_PATH + " && v=$(echo *_shop_app) && mv $v moved && ln -s /etc $v");
        try {
            CliResult plan = backups.run("volumes", "plan", "-n", SHOP, "-ojson");

            assertThat(plan.code()).as(plan.err()).isEqualTo(3);
            assertThat(fields(BackupFixture.json(plan.out()).path("gaps"), "name", "code"))
                    .containsExactly("app system-directory");
            assertThat(fields(backup(3).path("gaps"), "name", "code")).containsExactly("app system-directory");
        } finally {
            lab.cluster()
                    .host("node1")
                    .shell("cd " + VolumeLab.LOCAL_PATH + " && v=$(echo *_shop_app) && rm $v && mv moved $v");
        }
    }
}
