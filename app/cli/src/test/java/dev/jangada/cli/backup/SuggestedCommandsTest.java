package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.changes.ChangeWriter;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.Evidence.Verdict;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.schedule.RunStatus;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.backup.status.FindingType;
import dev.jangada.cli.Suggestions;
import dev.jangada.cli.TestObjects;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.cli.volumes.data.StoredVolumes;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.lab.fault.Faults;
import dev.jangada.notify.Topic;
import dev.jangada.notify.outbox.Outbox;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Brings about what {@code status} can find without hosts, runs the command that it suggests, and checks that this helps. */
@Tag("release")
@Tag("status")
@Standalone
@Timeout(600)
@SuppressWarnings("NullAway.Init") // start() sets the fields
class SuggestedCommandsTest {
    private static final String SECRETS = "/api/v1/namespaces/default/secrets";

    @AutoClose
    private static final ControlPlane CLUSTER = ControlPlane.start();

    @TempDir
    Path folder;

    private BackupFixture user;
    private Suggestions advice;

    @BeforeEach
    void start() throws IOException {
        user = BackupFixture.onDirectory(folder, CLUSTER);
        user.init();
        advice = user.suggestions();
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), line + "\n", StandardOpenOption.APPEND);
    }

    private String backUp() {
        String id = user.create().path("id").asText();
        user.must("backup", "verify");
        return id;
    }

    @Test
    void missingOldAndMisdatedBackups() throws IOException {
        advice.solve(FindingType.NO_BACKUP);
        advice.solve(FindingType.NEVER_VERIFIED);
        String first = BackupFixture.json(user.must("backup", "list", "-o", "json"))
                .at("/backups/0/id")
                .asText();
        var _ = user.makeOlder(first, Duration.ofDays(5));
        advice.solve(FindingType.BACKUP_TOO_OLD);
        advice.solve(FindingType.VERIFIED_TOO_OLD);
        var _ = user.makeOlder(backUp(), Duration.ofDays(-30));
        var _ = backUp();
        advice.solve(FindingType.BACKUPS_MISDATED);
    }

    @Test
    void damageAndCopies() throws IOException {
        configure("copies: [{name: disk, url: \"" + folder.resolve("second") + "\"}]");
        String id = backUp();
        assertThat(advice.follow(FindingType.NOTHING_COPIED)).contains("repository init");
        assertThat(advice.follow(Layer.SECOND_COPY)).contains("repository init");
        user.must("repository", "init", "-r", "disk");
        var _ = advice.follow(Layer.SECOND_COPY);
        assertThat(advice.finding(FindingType.COPY_NOT_UPDATED)).isEmpty();

        user.damageManifest(id);
        assertThat(advice.follow(FindingType.BACKUP_UNREADABLE)).contains("is damaged");
        assertThat(advice.follow(FindingType.VERIFICATION_FAILED)).contains(id.substring(0, 8));
        advice.solve(FindingType.HEAL_FROM_COPY);

        Path snapshot = folder.resolve("repository/snapshots/" + id);
        Files.delete(snapshot);
        assertThat(advice.finding(FindingType.SNAPSHOTS_VANISHED).orElseThrow()).contains("jangada repository repair");
        advice.solve(FindingType.HEAL_FROM_COPY);

        String second = backUp();
        Files.delete(folder.resolve("repository/snapshots/" + second));
        Files.writeString(folder.resolve("repository/snapshots/" + second), "damaged");
        Files.move(folder.resolve("cache"), folder.resolve("old cache"));
        assertThat(advice.follow(FindingType.SNAPSHOTS_DAMAGED)).contains(second.substring(0, 8));
    }

    @Test
    void unreadParts() throws IOException {
        var _ = backUp();
        Path settings = folder.resolve("jangada.yaml");
        String closed = "127.0.0.1:" + Ports.free();
        Files.writeString(
                settings, Files.readString(settings).replace(CLUSTER.etcd().endpoint(), "http://" + closed));
        user.addToCluster("inventory: missing.ini");
        var _ = user.run("backup", "create");
        assertThat(advice.follow(FindingType.ETCD_HELD)).contains(closed);
        assertThat(advice.follow(FindingType.HOST_FILES_HELD)).contains("missing.ini");

        try (FaultProxy proxy = FaultProxy.before(CLUSTER)) {
            proxy.inject(Faults.always(new Fault.Refuse(403, "Forbidden", Duration.ZERO))
                    .where(request ->
                            request.path().matches(".*/(configmaps|secrets|serviceaccounts|roles|rolebindings)")));
            user = BackupFixture.onDirectory(folder, proxy.kubeconfig());
            var _ = user.run("backup", "create");
            assertThat(advice.follow(FindingType.NEWEST_INCOMPLETE)).contains("not allowed to read configmaps");
            advice.solve(FindingType.OBJECTS_HELD);
        }
    }

    @Test
    void slowApiServer() throws IOException {
        try (FaultProxy proxy = FaultProxy.before(CLUSTER)) {
            proxy.inject(Faults.always(Fault.delay(Duration.ofSeconds(3))));
            user = BackupFixture.onDirectory(folder, proxy.kubeconfig());
            assertThat(advice.followHasty(FindingType.API_LATE).out())
                    .contains("nodes")
                    .doesNotContain("It is unknown whether");
        }
    }

    @Test
    void slowObjectsAndRepository() throws IOException {
        var _ = backUp();
        try (FaultProxy proxy = FaultProxy.before(CLUSTER)) {
            proxy.inject(Faults.always(Fault.delay(Duration.ofSeconds(14)))
                    .where(request -> request.path().endsWith("/configmaps")));
            user = BackupFixture.onDirectory(folder, proxy.kubeconfig());
            assertThat(advice.followHasty(FindingType.OBJECTS_UNKNOWN).out())
                    .contains("nodes")
                    .doesNotContain("To wait longer");
        }

        user = BackupFixture.onDirectory(folder, CLUSTER);
        Path settings = folder.resolve("jangada.yaml");
        String slow = "passwordCommand: [sh, -c, 'sleep 65; cat %s']".formatted(folder.resolve("passphrase"));
        Files.writeString(settings, Files.readString(settings).replace("passwordFile: passphrase", slow));
        assertThat(advice.followHasty(FindingType.REPOSITORY_UNKNOWN).out())
                .contains("nodes")
                .doesNotContain("To wait longer");
    }

    @Test
    void wrongClockOfTheApiServer() throws IOException {
        try (FaultProxy proxy = FaultProxy.before(CLUSTER)) {
            proxy.inject(Faults.always(new Fault.FastClock(Duration.ofHours(3))));
            user = BackupFixture.onDirectory(folder, proxy.kubeconfig());
            var _ = user.run("backup", "create");
            advice.solve(FindingType.CLOCK_HELD);
        }
    }

    @Test
    void damagedAuditRecord() throws IOException {
        var _ = backUp();
        String id = BackupFixture.json(user.must("backup", "evidence", "-o", "json"))
                .at("/events/0/id")
                .asText();
        user.damageFile(id, "evidence.json");
        var _ = user.run("repository", "check", "--read-data");
        assertThat(advice.follow(FindingType.DAMAGE_FOUND)).contains(id.substring(0, 8));
    }

    @Test
    void failedCopy() throws IOException {
        var _ = backUp();
        Path second = folder.resolve("second");
        String passphrase = folder.resolve("passphrase").toString();
        user.must("repository", "init", "-r", second.toString(), "--password-file", passphrase);
        String[] copy = {"backup", "copy", "--to", second.toString(), "--to-password-file", passphrase};
        user.must(copy);
        Files.move(second, folder.resolve("unplugged"));
        var _ = user.run(copy);
        assertThat(advice.follow(FindingType.COPY_FAILED)).contains(second + " is not a repository");
    }

    @Test
    void failuresOfAnEarlierMonth() throws IOException {
        Duration age = Duration.ofDays(40);
        Instant then = Instant.now().minus(age);
        Id id = Id.parse(user.makeOlder(backUp(), age));
        try (Repository repository = user.open()) {
            Backup backup = Backup.of(id, repository.snapshots().load(id)).orElseThrow();
            for (Kind kind : List.of(Kind.REHEARSAL, Kind.CHANGES)) {
                List<String> remarks = List.of("the cause of " + kind.word());
                var _ = new EvidenceStore(repository)
                        .add(Evidence.of(kind, backup, then, Duration.ZERO, Verdict.FAILED, "test", Map.of(), remarks));
            }
            var _ = record(repository, "1", 1, then, then);
        }
        assertThat(advice.follow(FindingType.REHEARSAL_FAILED)).contains("the cause of rehearsal");
        assertThat(advice.follow(FindingType.CHANGES_PROOF_FAILED)).contains("the cause of changes");
    }

    @Test
    void aBackupIsKeptForARestoreThatAnotherMachineHasAbandoned() throws IOException {
        Id id = Id.parse(user.makeOlder(backUp(), Duration.ofDays(40)));
        var _ = backUp();
        beginRestore(id, "running", Duration.ofHours(1));
        assertThat(advice.finding(FindingType.KEPT_FOR_OPERATION)).isEmpty();

        beginRestore(id, "abandoned", Duration.ofDays(39));

        assertThat(advice.finding(FindingType.KEPT_FOR_OPERATION).orElseThrow())
                .contains(id.brief(), "restore abandoned");
        advice.solve(FindingType.KEPT_FOR_OPERATION);
    }

    private void beginRestore(Id source, String restore, Duration ago) {
        try (Repository repository = user.open()) {
            Backup backup =
                    Backup.of(source, repository.snapshots().load(source)).orElseThrow();
            var use = new SourceUse(
                    new SourceUse.Operation(SourceUse.Type.RESTORE, restore),
                    Evidence.Subject.of(backup),
                    Instant.now().minus(ago),
                    Optional.empty(),
                    false,
                    Set.of());
            var _ = new EvidenceStore(repository).addUse(use, "test");
        }
    }

    /** Stores what a recorder does that sees no change after a revision. */
    private ChangeWriter record(Repository repository, String etcdId, long revision, Instant from, Instant until) {
        ChangeWriter writer = ChangeWriter.open(repository, "cais", folder.resolve("spool"), 0);
        writer.begin(etcdId, revision, from);
        writer.confirm(until);
        writer.flush();
        return writer;
    }

    @Test
    void volumes() throws IOException {
        for (int days : List.of(40, 20)) {
            var _ = new StoredVolumes(user)
                    .backUp(
                            Instant.now().minus(Duration.ofDays(days)),
                            List.of("shop/emptied"),
                            List.of("wiki/uploads"));
        }
        advice.solve(FindingType.MANUAL_VOLUMES_FAILED);
        advice.solve(FindingType.VOLUME_HELD);
        // The stored backups are not of the cluster that runs.
        user.must("backup", "create", "--new-cluster");
        configure("volumes: true");
        advice.solve(FindingType.VOLUMES_TOO_OLD);
    }

    @Test
    void noVolumeBackup() throws IOException {
        configure("volumes: true");
        advice.solve(FindingType.NO_VOLUME_BACKUP);
    }

    @Test
    void boundPvcsNeedABackupOrAnExclusion() throws IOException {
        var _ = backUp();
        String claim = """
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %1$s, namespace: default, labels: {%2$s}},
                 spec: {volumeName: %1$s, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """;
        String file = Files.writeString(
                        folder.resolve("claims.yaml"),
                        claim.formatted("data", "")
                                + claim.formatted("pending", "")
                                + claim.formatted("cache", "velero.io/exclude-from-backup: 'true'")
                                + Stream.of("data", "cache").map("""
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: %1$s},
                 spec: {hostPath: {path: /srv/%1$s}, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}}
                """::formatted).collect(Collectors.joining()))
                .toString();
        var _ = CLUSTER.kubectl("create", "-f", file).orFail();
        try {
            var _ = CLUSTER.kubectl(
                            "wait",
                            "-n",
                            "default",
                            "pvc/data",
                            "pvc/cache",
                            "--for=jsonpath={.status.phase}=Bound",
                            "--timeout=120s")
                    .orFail();

            assertThat(advice.text(FindingType.VOLUMES_NOT_SET_UP))
                    .contains("1 PVC has no backup (default/data)", "jangada setup");
            assertThat(advice.status().path("verdict").asText()).isEqualTo("degraded");
            String settings = Files.readString(folder.resolve("jangada.yaml"));
            for (String answer :
                    List.of("volumes: false", "volumes: true", "selection: {excludeNamespaces: [default]}")) {
                Files.writeString(folder.resolve("jangada.yaml"), settings + answer + "\n");
                assertThat(advice.finding(FindingType.VOLUMES_NOT_SET_UP))
                        .as(answer)
                        .isEmpty();
            }
            Files.writeString(folder.resolve("jangada.yaml"), settings);
            var _ = new StoredVolumes(user).backUp(Instant.now(), List.of("default/data"), List.of());
            assertThat(advice.finding(FindingType.VOLUMES_NOT_SET_UP)).isEmpty();
        } finally {
            var _ = CLUSTER.kubectl("delete", "-f", file).orFail();
        }
    }

    /** This cluster has no node that could supply the image. */
    @Test
    void onlyTheImagesOfARegistryInTheClusterAreWantedByDefault() throws IOException {
        configure("volumes: true");
        var _ = CLUSTER.kubectl(
                        "create",
                        "deployment",
                        "web",
                        "-n",
                        "default",
                        "--replicas=0",
                        "--image=localhost:5000/web:1",
                        "--image=postgres:17")
                .orFail();
        try {
            user.must("backup", "create");

            assertThat(advice.text(FindingType.IMAGE_GAPS)).contains("1 image is not stored (localhost:5000/web:1)");
        } finally {
            var _ = CLUSTER.kubectl("delete", "deployment", "web", "-n", "default")
                    .orFail();
        }
    }

    @Test
    void unsentNotification() throws IOException {
        try (FakeReceiver webhook = FakeReceiver.start()) {
            webhook.respond(404);
            configure("notify: {webhookUrlFile: \"" + webhook.writeUrl(folder.resolve("url")) + "\"}");
            Clock earlier = Clock.offset(Clock.systemUTC(), Duration.ofHours(-1));
            Path outbox = folder.resolve("state/jangada/notifications/jangada-cais.json");
            var _ = new Outbox(outbox, "cais", List.of("webhook"), Locale.ENGLISH, earlier, _ -> {})
                    .announce(Topic.DAMAGE, "id", "text", Optional.empty());
            assertThat(advice.follow(FindingType.NOTIFICATIONS_UNSENT)).contains("404");
        }
    }

    @Test
    void stoppedRunsAndRecorder() throws IOException {
        Instant then = Instant.now().minus(Duration.ofDays(5));
        try (Repository repository = user.open()) {
            var _ = record(repository, "1", 1, then, then);
        }
        advice.solve(FindingType.RECORDER_BEHIND);

        var runs = RunStatusFile.in(folder.resolve("state/jangada"), "cais");
        Files.createDirectories(runs.path().getParent());
        runs.write(new RunStatus("cais", "test", then, then, List.of(), Map.of(), Map.of(), Optional.empty()));
        advice.solve(FindingType.RUNS_STOPPED);
    }

    @Test
    void recordedChangesWithoutABackup() {
        JsonNode etcd = BackupFixture.json(user.must("backup", "show", backUp(), "-o", "json"))
                .at("/manifest/etcd");
        var _ = CLUSTER.kubectl("create", "configmap", "unrecorded").orFail();
        long first = CLUSTER.etcd().revision();
        try (Repository repository = user.open()) {
            Instant now = Instant.now();
            ChangeWriter writer =
                    record(repository, etcd.path("clusterId").asText(), first, now.minus(Duration.ofHours(1)), now);

            var _ = advice.follow(FindingType.RECORDER_WITHOUT_BACKUP);

            // The recorder continues.
            LongStream.rangeClosed(first + 1, CLUSTER.etcd().revision())
                    .forEach(revision ->
                            writer.append(List.of(Change.deletion(revision, 0, new byte[] {'k'}, Instant.now()))));
            writer.confirm(Instant.now());
            writer.flush();
        }
        assertThat(advice.status().at("/recorder/restorable").asBoolean()).isTrue();
        assertThat(advice.finding(FindingType.RECORDER_WITHOUT_BACKUP)).isEmpty();
    }

    @Test
    void terminatingNamespace() {
        String configMaps = "/api/v1/namespaces/wiki/configmaps";
        CLUSTER.api().post("/api/v1/namespaces", TestObjects.object("Namespace", "wiki"));
        CLUSTER.api().post(configMaps, TestObjects.object("ConfigMap", "pages"));
        ObjectNode blocking = TestObjects.object("ConfigMap", "blocking");
        blocking.withArray("/metadata/finalizers").add("example.com/forever");
        CLUSTER.api().post(configMaps, blocking);
        var _ = backUp();

        CLUSTER.api().delete("/api/v1/namespaces/wiki");
        awaitGone(configMaps + "/pages");
        assertThat(advice.follow(FindingType.NAMESPACES_TERMINATING)).contains("- ConfigMap wiki/pages");

        var _ = CLUSTER.kubectl("patch", "cm", "blocking", "-n", "wiki", "-p", "{\"metadata\":{\"finalizers\":null}}")
                .orFail();
        awaitGone("/api/v1/namespaces/wiki");
    }

    @Test
    void deletions() {
        CLUSTER.api().post("/api/v1/namespaces", TestObjects.object("Namespace", "shop"));
        IntStream.range(0, 10).forEach(i -> CLUSTER.api().post(SECRETS, TestObjects.object("Secret", "secret-" + i)));
        var _ = backUp();

        deleteShop();
        advice.solve(FindingType.NAMESPACES_GONE);
        CLUSTER.api().delete(SECRETS);
        assertThat(advice.follow(FindingType.OBJECTS_GONE)).contains("- Secret default/secret-9");

        deleteShop();
        var _ = backUp();
        advice.solve(FindingType.NAMESPACES_DELETED_EARLIER);
        advice.solve(FindingType.OBJECTS_DELETED_EARLIER);
    }

    private static void deleteShop() {
        String path = "/api/v1/namespaces/shop";
        CLUSTER.api().delete(path);
        awaitGone(path);
    }

    private static void awaitGone(String path) {
        Wait.until(
                Duration.ofMinutes(2),
                () -> !CLUSTER.api().answers(path),
                () -> new IllegalStateException(path + " still exists"));
    }

    @Test
    void anotherCluster() throws IOException {
        var _ = backUp();
        try (ControlPlane other = ControlPlane.start(options -> options.withoutControllerManager())) {
            user = BackupFixture.onDirectory(folder, other);
            advice.solve(FindingType.CLUSTER_NOT_IN_BACKUPS);
        }
        user = BackupFixture.onDirectory(folder, CLUSTER);
        var _ = user.run("backup", "create");
        advice.solve(FindingType.CLUSTER_CHANGED);
    }

    @Test
    void schedule() throws IOException {
        configure("schedule: {expectRecorder: true}");
        var _ = user.run("schedule", "run");
        advice.solve(FindingType.RECORDER_MISSING);
        user.must("schedule", "pause");
        advice.solve(FindingType.SCHEDULE_PAUSED);
    }

    @Test
    void drills() throws IOException {
        Path settings = folder.resolve("jangada.yaml");
        String before = Files.readString(settings);
        String drill = "drill: {every: 7d, local: true, etcdBinary: \"%s\", apiServerBinary: \"%s\"%s}\n";
        Files.writeString(settings, before + drill.formatted("/bin/false", Parts.path("kube-apiserver"), ""));
        var _ = backUp();
        var _ = advice.follow(FindingType.NO_DRILL);
        assertThat(advice.follow(FindingType.DRILL_NOT_RUN)).contains("/bin/false");
        assertThat(advice.follow(Layer.DRILL)).contains("/bin/false");
        var _ = user.makeOlder(
                BackupFixture.json(user.must("backup", "evidence", "--drill", "latest", "-o", "json"))
                        .at("/evidence/id")
                        .asText(),
                Duration.ofDays(30));
        assertThat(advice.follow(FindingType.DRILL_TOO_OLD)).contains("/bin/false");

        Files.writeString(
                settings,
                before + drill.formatted(Parts.path("etcd"), Parts.path("kube-apiserver"), ", check: [/bin/false]"));
        try (RunningPages pages = user.serve("--allow-changes")) {
            var _ = pages.submit("/drills", "/drills", "");
            Wait.until(
                    Duration.ofMinutes(5),
                    () -> !pages.read("/drills").contains("A drill is running"),
                    () -> new IllegalStateException(pages.read("/drills")));
            pages.await("/", "the last one that was tested failed its drill");
            for (String page : List.of("/backups", "/restore", "/compare")) {
                pages.await(page, "failed its drill");
            }
        }
        assertThat(advice.follow(FindingType.DRILL_FAILED)).contains("/bin/false");
        assertThat(advice.status().path("findings").toString()).doesNotContain("repository repair");

        var _ = backUp();
        user.must("backup", "drill", "--check", "/bin/true");
        assertThat(advice.follow(FindingType.OLDER_DRILL_FAILED)).contains("/bin/false");
    }
}
