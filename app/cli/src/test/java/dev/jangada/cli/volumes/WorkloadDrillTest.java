package dev.jangada.cli.volumes;

import static dev.jangada.cli.volumes.DrillOutcomes.outcomes;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.FakeReceiver;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.ImageRegistry;
import dev.jangada.lab.storage.PodNetwork;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Drills that start real databases and applications on a kubeadm host, whose Pods have a real network without NetworkPolicies. The mail
 * server is a stand-in that records who connects. {@code -Djangada.megabytes} sets the size of the database whose drill is timed.
 */
@Tag("nightly")
@Tag("drills")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1500)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class WorkloadDrillTest {

    private static final String SHOP = "shop";
    private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(5);

    private static final String EXITS_ON_ITS_DATA =
            "[ ! -e /data/file ] || { echo FATAL: password=marked; exit 0; }; touch /data/file";

    private VolumeLab lab;
    private ImageRegistry registry;
    private FakeReceiver receiver;
    private BackupFixture backups;
    private VolumeTrial trial;
    private Path settings;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        receiver = FakeReceiver.start();
        lab = VolumeLab.start(0);
        PodNetwork.install(lab);
        lab.installDatabases();
        registry = ImageRegistry.start(lab);
        registry.push("postgres-image", "postgres");
        registry.push("shell-image", "files");
        registry.push("shell-image", "registry");
        lab.apply(
                "mail", pod("mail", "localhost:5000/registry:1", "exec nc -ll -p 25 -e sh -c 'head -n 1 >>/tmp/log'"));
        lab.apply(
                SHOP,
                postgres("local-path")
                        .replace(
                                "          imagePullPolicy",
                                "          command: [sh, -c, 'sed s/listen_addresses=/listen_addresses=0.0.0.0/ /usr/local/bin/start-postgres | sh']\n          imagePullPolicy"));
        try (InputStream text = Objects.requireNonNull(getClass().getResourceAsStream("workloads.yaml"))) {
            lab.apply(
                    SHOP,
                    new String(text.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("${database}", address(SHOP, Postgres.POD))
                            .replace("${mail}", address("mail", "mail")));
        }
        new Postgres(lab, SHOP)
                .query("CREATE TABLE orders AS SELECT generate_series(1, 5000) AS id; CREATE INDEX ON orders (id)");
        lab.kubectl(
                "annotate", "pod", Postgres.POD, "-n", SHOP, "k8up.io/backupcommand=pg_dumpall --clean --if-exists");
        for (String pod : List.of("mariadb-0", "mongodb-0")) {
            lab.awaitReady(SHOP, pod);
            lab.exec(
                    SHOP,
                    pod,
                    "bank transfer & while [ ! -e /tmp/transferring ] && kill -0 $!; do sleep 1; done; kill $!");
        }
        lab.exec(SHOP, "mariadb-0", "/opt/sqlite/sqlite3 /data/side.db 'CREATE TABLE side AS VALUES (1), (2)'");
        Stream.of("wiki-0", "notes-1", "agent-0").forEach(pod -> lab.awaitReady(SHOP, pod));
        backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        trial = new VolumeTrial(lab, SHOP, backups);
        settings = folder.resolve("jangada.yaml");
        trial.succeeds(
                "setup",
                "--inventory=" + lab.cluster().inventory(),
                "--notify-url-file=" + receiver.writeUrl(folder.resolve("url")),
                "--no-schedule",
                "--yes");
        // The faults include an image that is neither in its registry nor in a backup.
        Files.writeString(settings, Files.readString(settings).replaceFirst("(?m)^volumes:\\n", "$0  images: false\n"));
    }

    @AfterAll
    void stop() {
        receiver.close();
        lab.close();
    }

    @AfterEach
    void nothingOfADrillRemains() {
        Supplier<String> left = () -> Stream.of(
                        lab.kubectl("get", "namespaces", "--output=name"),
                        lab.kubectl("get", "pv", "--output=custom-columns=:spec.claimRef.namespace"),
                        lab.cluster().host("node1").shell("ls " + VolumeLab.LOCAL_PATH))
                .flatMap(String::lines)
                .filter(line -> line.contains("drill-"))
                .collect(Collectors.joining(" "));
        Wait.until(
                WAIT_TIMEOUT, () -> left.get().isEmpty(), () -> new LabException(left.get() + "\n" + lab.diagnosis()));
    }

    private static String postgres(String storageClass) {
        return Postgres.manifest(storageClass)
                .replace(Postgres.IMAGE, "localhost:5000/postgres:1")
                .replace("imagePullPolicy: Never", "imagePullPolicy: IfNotPresent");
    }

    private static String pod(String name, String image, String script) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: "%s", command: [sh, -c, "%s"]}]
                ---
                """.formatted(name, image, script);
    }

    private static String podWithVolume(String name, String image, String script) {
        return pod(name, image, script + "; exec sleep 86400").replace("}]\n", """
                , volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %s}}]
                """.formatted(name))
                + """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                ---
                """.formatted(name);
    }

    private String address(String namespace, String pod) {
        lab.awaitReady(namespace, pod);
        return lab.kubectl("get", "pod", pod, "-n", namespace, "--output=jsonpath={.status.podIP}");
    }

    private CliResult run(String... words) {
        CliResult result = backups.run(words);
        System.out.printf(
                "$ jangada %s # exit %d%n%s%s%n", String.join(" ", words), result.code(), result.err(), result.out());
        return result;
    }

    private JsonNode lastDrill() {
        return DrillOutcomes.lastDrill(backups);
    }

    @Test
    @Order(1)
    void aScheduledDrillStartsTheDataOfEachWorkloadWithoutANetwork() throws IOException {
        assertThat(run("backup", "drill").out())
                .as("off until the user agrees")
                .containsIgnoringWhitespaces("set drill.workloads");
        assertThat(lastDrill().has("workloads")).isFalse();
        assertThat(lab.exec(SHOP, "wiki-0", "sort -u /sockets/reached").lines())
                .as("production reaches all three")
                .hasSize(3);
        Files.writeString(
                settings, Files.readString(settings).replace("drill: true", "drill: {workloads: true, every: always}"));

        CliResult night;
        var listed = ConcurrentHashMap.<String>newKeySet();
        try (var _ = Background.start(() -> {
            while (true) {
                listed.addAll(lab.cluster()
                        .api()
                        .get("/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices")
                        .findValuesAsText("namespace"));
                Backoff.sleep(Duration.ofMillis(200));
            }
        })) {
            night = run("schedule", "run");
        }

        JsonNode drill = lastDrill();
        String report = run("backup", "evidence", "--drill=latest").out();

        assertThat(night.code()).isZero();
        assertThat(drill.toString()).doesNotContain(Bank.PASSWORD);
        assertThat(outcomes(drill))
                .isEqualTo(Map.of(
                        "shop/db.statefulset",
                        "passed: files-started dump-loaded",
                        "shop/mariadb.statefulset",
                        "passed: files-started",
                        "shop/mongodb.statefulset",
                        "passed: files-started",
                        "shop/wiki.statefulset",
                        "passed: files-started",
                        "shop/notes-0.statefulset",
                        "passed: files-started",
                        "shop/notes-1.statefulset",
                        "passed: files-started",
                        "shop/agent.statefulset",
                        "restored: files-restored cannot-be-isolated"));
        long transfers =
                Long.parseLong(lab.exec(SHOP, "mariadb-0", "bank check").strip().replaceFirst(".* ", ""));
        assertThat(report)
                .containsIgnoringWhitespaces(
                        "PostgreSQL has 5,000 rows in 1 table, and passed pg_amcheck.",
                        String.format(
                                Locale.ENGLISH,
                                "MySQL/MariaDB has %,d rows in 2 tables, and passed CHECK TABLE.",
                                20_000 + transfers),
                        "MongoDB has 20,0",
                        "SQLite wiki/pages has 1,234 rows in 1 table, and passed integrity_check.",
                        "SQLite notes.db has 3 rows",
                        "SQLite side.db has 2 rows",
                        "did not come from a registry: lab.test/databases:1",
                        "a Pod with hostNetwork cannot be isolated");
        assertThat(night.out() + night.err())
                .contains("reached: [], token: [], projected: [***]")
                .doesNotContain(Bank.PASSWORD);
        assertThat(lab.exec("mail", "mail", "sort -u /tmp/log").lines())
                .containsExactly("HELO " + address(SHOP, "wiki-0"));
        assertThat(listed).containsExactly(SHOP);
        assertThat(receiver.requests()).noneMatch(request -> request.body().contains("shop/agent"));
        assertThat(run("status").out())
                .containsPattern("shop/db.statefulset +passed +20.* 5000")
                .containsPattern("restore of all volumes +about \\d+ min.* estimated from");
        assertThat(run("backup", "evidence").out()).contains("Restore of all volumes: about");
        assertThat(run("backup", "evidence").out()).containsPattern("shop/wiki.statefulset +passed +20.* 1234");
        try (Stream<Path> files = Files.walk(backups.folder())) {
            assertThat(files.filter(file -> file.toString().matches(".*recovery-sheet.*\\.txt"))
                            .findFirst()
                            .orElseThrow())
                    .content()
                    .containsIgnoringWhitespaces("Its registry (mail/mail.pod)");
        }
    }

    @Test
    @Order(2)
    void damagedDataAnEmptyVolumeAndALostImageFailAndNotify() throws IOException {
        lab.apply(
                "faults",
                postgres("local-path") + "---\n"
                        + podWithVolume("empty", VolumeLab.SHELL_IMAGE, "touch /data/file")
                        + podWithVolume("unused", VolumeLab.SHELL_IMAGE, "true")
                        + podWithVolume("talks", VolumeLab.SHELL_IMAGE, EXITS_ON_ITS_DATA)
                        + podWithVolume(
                                "queue",
                                VolumeLab.SHELL_IMAGE,
                                "touch /data/cluster_nodes.config; " + EXITS_ON_ITS_DATA)
                        + podWithVolume("zeros", "lab.test/databases:1", "head -c 8192 /dev/zero >/data/app.db")
                        + podWithVolume("gone", "localhost:5000/files:1", "touch /data/file"));
        lab.apply(
                "elsewhere",
                postgres("local-path")
                        .replace(
                                "          imagePullPolicy",
                                "          env: [{name: PGDATA, value: /tmp/pgdata}]\n          imagePullPolicy"));
        Stream.of("empty", "unused", "gone", "talks", "queue", "zeros", Postgres.POD)
                .forEach(pod -> lab.awaitReady("faults", pod));
        lab.awaitReady("elsewhere", Postgres.POD);
        // A directory that the server no longer uses.
        lab.exec(
                "elsewhere",
                Postgres.POD,
                "initdb --no-sync --no-locale --wal-segsize=1 /var/lib/postgresql/data/pgdata");
        String file = new Postgres(lab, "faults")
                .query(
                        "CREATE TABLE orders AS SELECT generate_series(1, 5000); SELECT count(*) * 0 FROM orders; CHECKPOINT; SELECT pg_relation_filepath('orders')")
                .lines()
                .toList()
                .getLast();
        lab.exec("faults", Postgres.POD, "yes | dd of=$PGDATA/" + file + " bs=512 seek=32 count=1 conv=notrunc");
        assertThat(run("backup", "create", "--volumes").code()).isZero();
        lab.exec("faults", "empty", "rm /data/file");
        registry.delete("files");
        lab.kubectl("annotate", "pods", "--all", "-n", SHOP, "jangada.dev/drill=false");
        lab.kubectl("annotate", "pod", Postgres.POD, "-n", SHOP, "jangada.dev/drill-");
        lab.kubectl("annotate", "pvc", "data-" + Postgres.POD, "-n", SHOP, "jangada.dev/drill=false");

        CliResult night = run("schedule", "run");

        assertThat(night.code()).isEqualTo(3);
        assertThat(night.out() + night.err()).contains("FATAL: password=***").doesNotContain("password=marked");
        run("backup", "evidence", "--drill=latest");
        assertThat(outcomes(lastDrill()))
                .containsEntry("faults/db.statefulset", "failed: database-damaged")
                .containsEntry("faults/empty.pod", "failed: backup-is-empty")
                .containsEntry("faults/unused.pod", "started: files-started always-empty")
                .containsEntry("faults/talks.pod", "restored: files-restored container-exited")
                .containsEntry("faults/queue.pod", "not-checked: files-restored container-exited")
                .containsEntry("faults/zeros.pod", "failed: database-damaged")
                .containsEntry("faults/gone.pod", "failed: image-not-pulled")
                .containsEntry("elsewhere/db.statefulset", "failed: other-database")
                .containsEntry("shop/db.statefulset", "gone:")
                .containsEntry("shop/wiki.statefulset", "gone:");
        assertThat(receiver.requests().stream().map(FakeReceiver.Request::body))
                .anyMatch(body -> Stream.of("drill-failed", "faults/db", "faults/empty", "faults/gone")
                        .allMatch(body::contains));
        assertThat(receiver.requests())
                .anyMatch(request -> request.body().contains("workloads starts: faults/queue.pod."));
        assertThat(lastDrill().toString()).doesNotContain("password=");
        assertThat(receiver.requests()).noneMatch(request -> request.body().contains("drill-jangada"));
        assertThat(run("backup", "drill", "--workloads=none").code()).isZero();
        assertThat(run("status").out())
                .as("a drill without them clears nothing")
                .containsPattern("drill +failing")
                .containsPattern("faults/gone.pod +failed");
        assertThat(run("backup", "drill", "--workloads=faults/nothing").code()).isEqualTo(2);

        String before = Files.readString(settings);
        Files.writeString(
                settings,
                before.replace("  images: false\n", "  images: true\n  includeImages: [localhost:5000/files]\n"));
        assertThat(run("backup", "create").out()).contains("Stored 1 of 1 image");
        run("backup", "drill", "--workloads=faults/gone.pod");
        assertThat(outcomes(lastDrill()).get("faults/gone.pod"))
                .contains("image-only-stored")
                .doesNotContain("failed");
        Files.writeString(settings, before);

        Stream.of("faults", "elsewhere", SHOP).forEach(lab::deleteNamespace);
        lab.apply("kept", """
                apiVersion: storage.k8s.io/v1
                kind: StorageClass
                metadata: {name: retained}
                provisioner: rancher.io/local-path
                volumeBindingMode: WaitForFirstConsumer
                reclaimPolicy: Retain
                ---
                """ + postgres("retained"));
        lab.awaitReady("kept", Postgres.POD);
        new Postgres(lab, "kept").query("CREATE TABLE orders AS SELECT generate_series(1, 10)");
        trial.succeeds("backup", "create", "--volumes");
        assertThat(run("backup", "drill", "--workloads=kept,faults/gone.pod").code())
                .as("as the status advises")
                .isZero();
        assertThat(run("status").out()).containsPattern("drill +on").doesNotContain("faults/gone.pod");
    }

    @Test
    @Order(3)
    void theNextRunRemovesWhatAKilledDrillHasLeft() {
        Function<String, String> of = kind -> lab.cluster()
                .api()
                .get("/api/v1/" + kind + "?labelSelector=jangada.dev/temporary")
                .path("items")
                .toString();
        List<BooleanSupplier> moments = List.of(
                () -> of.apply("namespaces").contains("drill-"),
                () -> of.apply("persistentvolumeclaims").contains("selected-node"),
                () -> of.apply("pods").contains("\"running\""),
                () -> of.apply("pods").contains("\"phase\":\"Running\""),
                () -> of.apply("pods").contains("deletionTimestamp")
                        || of.apply("namespaces").contains("deletionTimestamp"));
        for (BooleanSupplier moment : moments) {
            try (ChildJvm drill = backups.start("backup", "drill")) {
                drill.await(moment, WAIT_TIMEOUT);
                drill.kill();
            }
            // A backup that catches the namespace must neither restore it nor miss it later.
            trial.succeeds("backup", "create", "--no-hosts", "--no-etcd", "--no-volumes");
            assertThat(run("restore", "--from=backup:latest", "--dry-run", "-v").out())
                    .doesNotContain("drill-jangada");
            trial.succeeds("backup", "create", "--volumes");
            nothingOfADrillRemains();
        }
        assertThat(run("status").out()).doesNotContain("drill-jangada");
    }

    @Test
    @Order(4)
    void aLargerDatabaseIsDrilledAndRestored() {
        int rows = Integer.getInteger("jangada.megabytes", 50) * 1000;
        lab.apply("large", postgres("local-path"));
        lab.awaitReady("large", Postgres.POD);
        new Postgres(lab, "large").query("""
                ALTER SYSTEM SET max_wal_size = '32MB'; SELECT pg_reload_conf();
                CREATE TABLE large AS SELECT id, (SELECT string_agg(md5(id || '-' || n), '') FROM generate_series(1, 27) n) FROM generate_series(1, %d) id;
                ALTER TABLE large ADD PRIMARY KEY (id); VACUUM large; CHECKPOINT; CHECKPOINT""".formatted(rows));
        trial.succeeds("backup", "create", "--volumes");
        for (int round = 0; round < Integer.getInteger("jangada.rounds", 1); round++) {
            double without = seconds(() -> trial.succeeds("backup", "drill", "--workloads=none"));
            double with = seconds(() -> trial.succeeds("backup", "drill", "--workloads=large/db"));
            assertThat(lastDrill().at("/workloads/0/rows").asInt()).isEqualTo(rows);
            nothingOfADrillRemains();
            String copy = "copy" + round;
            double restore = seconds(() -> {
                new VolumeTrial(lab, "large", backups)
                        .restore("--namespace-mapping=large=" + copy, "--volumes=provision");
                lab.awaitReady(copy, Postgres.POD);
            });
            assertThat(new Postgres(lab, copy).query("SELECT count(*) FROM large"))
                    .isEqualTo(Integer.toString(rows));
            System.out.printf(
                    "drill of the workload: %.1f s (%.1f s with the control plane), restore and start: %.1f s, ratio: %.2f%n",
                    with - without, with, restore, (with - without) / restore);
        }
    }

    private static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }

    @Test
    @Order(5)
    void noVolumeIsAddedWhileThatOfAnEarlierDrillCannotBeDeleted() {
        lab.apply("stuck", podWithVolume("files", VolumeLab.SHELL_IMAGE, "touch /data/file") + """
                apiVersion: v1
                kind: PersistentVolume
                metadata:
                  name: pvc-of-earlier
                  annotations: {pv.kubernetes.io/provisioned-by: example.com/stopped}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  csi: {driver: stopped.example.com, volumeHandle: earlier}
                  claimRef: {namespace: drill-jangada-0123abcd, name: data, uid: of-earlier}
                """);
        lab.awaitReady("stuck", "files");
        trial.succeeds("backup", "create", "--volumes");

        CliResult drill = run("backup", "drill", "--workloads=stuck");

        assertThat(drill.code()).isEqualTo(1);
        assertThat(drill.out()).contains("kubectl describe pv pvc-of-earlier").doesNotContain("stuck/files");
        assertThat(lab.kubectl(
                        "get", "pv", "pvc-of-earlier", "--output=jsonpath={.spec.persistentVolumeReclaimPolicy}"))
                .isEqualTo("Delete");
        lab.kubectl("delete", "pv", "pvc-of-earlier");
    }

    @Test
    @Order(5)
    void disturbancesFailNothingAndASpecThatNoLongerStartsFailsTheSecondTime() {
        lab.apply("rough", "{apiVersion: v1, kind: Secret, metadata: {name: pull}, stringData: {key: value}}");
        // With a check of the user, the server starts with its own command. Its copy ends the connections of the
        // drill's check.
        String killer =
                "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name IN ($$$$jangada$$$$, $$$$pg_amcheck$$$$)"
                        + " AND query ~ $$$$amcheck|verify_heapam|count$$$$ \\watch 0.01";
        lab.apply(
                "rough",
                postgres("local-path")
                                .replace(
                                        "          imagePullPolicy",
                                        "          command: [sh, -c, 'if [ -e $PGDATA ]; then while sleep 0.1; do echo \"$0\" | psql >/dev/null 2>&1; done & fi; exec start-postgres', '%s']\n          imagePullPolicy"
                                                .formatted(killer))
                        + "---\n"
                        + podWithVolume(
                                        "app",
                                        VolumeLab.SHELL_IMAGE,
                                        "[ ! -e /data/broken ] || exit 1; touch /data/file")
                                .replace("  volumes:", "  imagePullSecrets: [{name: pull}]\n  volumes:"));
        Stream.of("app", Postgres.POD).forEach(pod -> lab.awaitReady("rough", pod));
        new Postgres(lab, "rough").query("CREATE TABLE orders AS SELECT generate_series(1, 1000000)");
        lab.kubectl("annotate", "pod", Postgres.POD, "-n", "rough", "jangada.dev/drill-check=true");
        trial.succeeds("backup", "create", "--volumes");

        delayNetworkPolicies();
        var copied = ConcurrentHashMap.<String>newKeySet();
        try (var _ = Background.start(() -> copyIntoEachDrill("pull", copied))) {
            assertThat(run("backup", "drill", "--workloads=rough").code()).isZero();
        }
        lab.kubectl("delete", "validatingwebhookconfiguration", "silent");
        assertThat(copied).as("before the drill did").hasSize(2);
        assertThat(outcomes(lastDrill()))
                .containsEntry("rough/db.statefulset", "started: rows-not-checked files-started")
                .containsEntry("rough/app.pod", "passed: files-started");

        lab.exec("rough", "app", "touch /data/broken");
        trial.succeeds("backup", "create", "--volumes");
        assertThat(run("backup", "drill", "--workloads=rough/app").code())
                .as("it was named")
                .isEqualTo(1);
        assertThat(outcomes(lastDrill())).containsEntry("rough/app.pod", "restored: files-restored container-exited");
        assertThat(run("backup", "drill", "--workloads=rough/app").code()).isEqualTo(4);
        assertThat(outcomes(lastDrill())).containsEntry("rough/app.pod", "failed: files-restored container-exited");
        lab.deleteNamespace("rough");
    }

    /** A webhook that never answers holds each drill between its namespace and its Secrets, so that another controller comes first. */
    private void delayNetworkPolicies() {
        lab.apply("rough", pod("silent", VolumeLab.SHELL_IMAGE, "exec nc -ll -p 443 -e sleep 60"));
        lab.apply("rough", """
                apiVersion: admissionregistration.k8s.io/v1
                kind: ValidatingWebhookConfiguration
                metadata: {name: silent}
                webhooks:
                  - name: silent.example.com
                    clientConfig: {url: 'https://%s/'}
                    rules: [{apiGroups: [networking.k8s.io], apiVersions: [v1], operations: [CREATE], resources: [networkpolicies]}]
                    failurePolicy: Ignore
                    timeoutSeconds: 5
                    sideEffects: None
                    admissionReviewVersions: [v1]
                """.formatted(address("rough", "silent")));
    }

    /** Imitates a controller that puts a Secret into every new namespace. */
    private boolean copyIntoEachDrill(String secret, Set<String> copied) {
        var seen = new HashSet<String>();
        while (true) {
            lab.cluster().api().get("/api/v1/namespaces").findValuesAsText("name").stream()
                    .filter(name -> name.startsWith("drill-") && seen.add(name))
                    .forEach(name -> {
                        ObjectNode copy = Json.object();
                        copy.putObject("metadata").put("name", secret);
                        var _ = lab.cluster().api().post("/api/v1/namespaces/" + name + "/secrets", copy);
                        copied.add(name);
                    });
            Backoff.sleep(Duration.ofMillis(10));
        }
    }

    @Test
    @Order(6)
    void aWorkloadWithoutSpaceOrAdmissionIsNotChecked() {
        lab.apply(
                "tight",
                podWithVolume(
                        "files", VolumeLab.SHELL_IMAGE, "head -c 30000000 /dev/zero >/data/file; touch /tmp/written"));
        lab.awaitReady("tight", "files");
        lab.exec("tight", "files", "until [ -e /tmp/written ]; do sleep 1; done");
        trial.succeeds("backup", "create", "--volumes");

        lab.cluster().host("node1").shell("mount -t tmpfs -o size=32m small " + VolumeLab.LOCAL_PATH);
        run("backup", "drill", "--workloads=tight");
        assertThat(outcomes(lastDrill())).containsEntry("tight/files.pod", "not-checked: no-space");
        nothingOfADrillRemains();
        lab.cluster().host("node1").shell("umount -l " + VolumeLab.LOCAL_PATH);

        lab.apply("tight", """
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata: {name: no-pods}
    spec:
      matchConstraints:
        resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
      validations: [{expression: "!request.namespace.startsWith('drill-')", message: no Pods here}]
    ---
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicyBinding
    metadata: {name: no-pods}
    spec: {policyName: no-pods, validationActions: [Deny]}
    """);
        assertThat(run("backup", "drill", "--workloads=tight").out()).containsIgnoringWhitespaces("no Pods here");
        assertThat(outcomes(lastDrill()).get("tight/files.pod")).startsWith("not-checked");
    }

    @Test
    @Order(5)
    void aSecondServerOfTheSameKindInAPodIsCheckedOnlyIfItStartsByItself() {
        Bank.createTwoServers(lab, "two");
        String fill =
                "MYSQL_PWD=$(cat /tmp/password) mariadb -u root -e 'CREATE DATABASE shop; CREATE TABLE shop.orders AS SELECT 1 AS id'";
        Stream.of("a", "b")
                .forEach(container -> lab.kubectl("exec", "two", "-n", "two", "-c", container, "--", "sh", "-c", fill));
        run("backup", "create", "--volumes");
        run("backup", "drill", "--workloads=two");
        assertThat(outcomes(lastDrill())).containsEntry("two/two.pod", "passed: files-started");
        assertThat(lastDrill().path("workloads").findValuesAsText("rows"))
                .as("each has started by itself")
                .containsExactly("2");

        lab.kubectl("annotate", "pod", "two", "-n", "two", "jangada.dev/drill-check=true");
        run("backup", "create", "--volumes");
        run("backup", "drill", "--workloads=two");
        assertThat(outcomes(lastDrill())).containsEntry("two/two.pod", "started: further-server files-started");

        lab.kubectl("annotate", "pod", "two", "-n", "two", "jangada.dev/pause=false");
        run("backup", "create", "--volumes");
        run("backup", "drill", "--workloads=two");
        assertThat(outcomes(lastDrill())).containsEntry("two/two.pod", "started: not-in-dump dump-loaded");
        // Its second server would leave the backups of later tests unprotected.
        lab.kubectl("annotate", "pod", "two", "-n", "two", "jangada.dev/pause-");
    }
}
