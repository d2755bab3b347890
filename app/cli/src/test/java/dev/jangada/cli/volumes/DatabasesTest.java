package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Ticks;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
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
 * Five real databases under transfers on a kubeadm host, which is protected by nothing but {@code jangada setup}. The kubelet gives each Pod
 * a control group. {@code -Djangada.rounds} sets the number of backups and restores.
 */
@Tag("nightly")
@Tag("databases")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(2400)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class DatabasesTest {

    private static final String BANK = "bank";
    private static final List<Bank> ALL = List.of(Bank.values());

    /** Makes a pass take as long as that of a larger database. */
    private static final String SLOW = "bandwidth: 15MB";

    private static final String[] BACKUP = {"backup", "create", "--no-etcd", "--no-hosts", "--volumes", "--output=json"
    };

    private VolumeLab lab;
    private BackupFixture backups;
    private VolumeTrial trial;
    private Path settings;
    private String afterSetup;
    private int copies;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        lab.installDatabases();
        ALL.forEach(bank -> bank.create(lab, BANK));
        ALL.forEach(bank -> bank.startTransfers(lab, BANK));
        backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        trial = new VolumeTrial(lab, BANK, backups);
        settings = folder.resolve("jangada.yaml");
        assertThat(trial.succeeds("setup", "--inventory=" + lab.cluster().inventory(), "--no-schedule", "--yes"))
                .containsIgnoringWhitespaces("(volumes.pause)", "(volumes.databaseCommands)");
        afterSetup = Files.readString(settings);
    }

    @AfterEach
    void noClientHasSeenAnErrorAndNoPodHasRestarted() throws IOException {
        Files.writeString(settings, afterSetup);
        ALL.forEach(bank -> bank.requireTransfers(lab, BANK));
        assertThat(lab.cluster().api().get("/api/v1/namespaces/bank/pods").findValuesAsText("restartCount"))
                .hasSize(5)
                .containsOnly("0");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Replaces the section {@code volumes}. */
    private void volumes(String keys) throws IOException {
        Files.writeString(settings, afterSetup.replaceFirst("(?m)^volumes:.*\n( +.*\n)*", "volumes: {" + keys + "}\n"));
    }

    private Map<String, JsonNode> backup() {
        return backup(0);
    }

    private Map<String, JsonNode> backup(int code) {
        return stored(trial.exits(code, BACKUP));
    }

    private static Map<String, JsonNode> stored(String json) {
        return BackupFixture.json(json)
                .at("/volumes/stored")
                .valueStream()
                .collect(Collectors.toMap(stored -> stored.path("name").asText(), stored -> stored));
    }

    private static List<String> field(Map<String, JsonNode> stored, String name) {
        return stored.values().stream()
                .map(volume -> volume.path(name).asText())
                .toList();
    }

    /** Restores the latest backup into a new namespace, and returns its name. */
    private String restore() {
        String namespace = "copy" + ++copies;
        trial.restore("--namespace-mapping=" + BANK + "=" + namespace);
        return namespace;
    }

    /** Waits, because a PVC that disappears during the next backup would be a gap. */
    private void delete(String namespace) {
        lab.kubectl("delete", "statefulsets,pvc", "--all", "-n", namespace);
    }

    private String sql(String namespace, String statements) {
        return lab.exec(
                namespace, "mariadb-0", "MYSQL_PWD=$(cat /secret/password) mariadb -u root -Ne '" + statements + "'");
    }

    /** Loads a dump, and returns the arguments that undo that. */
    private String[] load(String... arguments) {
        String command = BackupFixture.json(trial.succeeds(
                        Stream.concat(Stream.of("volumes", "load", "--yes", "--output=json"), Stream.of(arguments))
                                .toArray(String[]::new)))
                .path("undoCommand")
                .asText();
        return (command.replaceFirst("^jangada ", "").replaceAll(" --(kube)?config \\S+", "") + " --yes").split(" ");
    }

    private JsonNode status() {
        return BackupFixture.json(
                backups.run("status", "--timeout=120s", "--output=json").out());
    }

    @Test
    @Order(1)
    void everyPausedCopyIsRight() {
        var transfers = new EnumMap<Bank, Long>(Bank.class);
        for (int round = 0; round < Integer.getInteger("jangada.rounds", 10); round++) {
            Map<String, JsonNode> stored = backup();
            assertThat(field(stored, "consistency")).hasSize(6).containsOnly("paused");
            assertThat(field(stored, "pauseSeconds")).doesNotContain("0.0");
            String copy = restore();
            for (Bank bank : ALL) {
                long count = bank.check(lab, copy);
                assertThat(count).as(bank.workload()).isGreaterThan(transfers.getOrDefault(bank, 0L));
                transfers.put(bank, count);
            }
            System.out.println("pauses: " + field(stored, "pauseSeconds") + ", transfers: " + transfers);
            delete(copy);
        }
        assertThat(status().at("/protection/volumes/state").asText()).isEqualTo("on");
    }

    @Test
    @Order(2)
    void withoutThePauseCopiesAreWrongAndJangadaSaysSo() throws IOException {
        volumes(SLOW + ", pause: false, databaseCommands: false, includeNamespaces: [bank]");
        assertThat(trial.succeeds("volumes", "plan"))
                .contains("Not protected", "bank/data-sqlite-0", "bank/log-postgres-0");

        Map<String, JsonNode> stored = backup();

        assertThat(field(stored, "consistency")).containsOnly("live");
        assertThat(field(stored, "unprotected")).containsOnly("true");
        assertThat(field(stored, "database"))
                .containsExactlyInAnyOrder(
                        "PostgreSQL", "PostgreSQL", "MySQL/MariaDB", "MongoDB", "Redis/Valkey", "SQLite");
        JsonNode status = status();
        assertThat(status.at("/protection/volumes/state").asText()).isEqualTo("failing");
        assertThat(status.path("findings").toString()).contains("databases-not-paused", "setup --protect-databases");
        assertThat(trial.restore("--namespace-mapping=bank=control", "--force"))
                .containsIgnoringWhitespaces("is not protected", "The last consistent copy is from");
        var wrong = new ArrayList<Bank>();
        for (Bank bank : ALL) {
            try {
                var _ = bank.check(lab, "control");
            } catch (LabException e) {
                System.out.println(e.getMessage());
                wrong.add(bank);
            }
        }
        delete("control");
        System.out.println("wrong without the pause: " + wrong);
        assertThat(wrong).isNotEmpty();

        lab.kubectl("annotate", "pvc", "data-valkey-0", "-n", BANK, "jangada.dev/accept-live=true");
        lab.kubectl("annotate", "pod", "valkey-0", "sqlite-0", "-n", BANK, "jangada.dev/pause=false");
        try {
            Files.writeString(settings, Files.readString(settings).replaceFirst("(?m)^drill:.*\n( +.*\n)*", ""));
            assertThat(trial.succeeds("setup", "--protect-databases", "--yes")).containsOnlyOnce("--config");
            assertThat(settings)
                    .content()
                    .contains("pause: true", "databaseCommands: true")
                    .doesNotContain("\ndrill:");
            volumes("includeNamespaces: [bank]");
            assertThat(backup(3).values().stream()
                            .filter(volume ->
                                    !volume.path("consistency").asText().equals("paused"))
                            .map(volume -> volume.path("name").asText() + " " + volume.path("unprotected")))
                    .containsExactlyInAnyOrder("data-valkey-0 false", "data-sqlite-0 true");
            Map<String, String> findings = status().path("findings")
                    .valueStream()
                    .collect(Collectors.toMap(
                            finding -> finding.path("code").asText(),
                            finding -> finding.path("sentence").asText()));
            assertThat(findings.get("databases-unprotected"))
                    .contains("data-sqlite-0", "jangada.dev/pause")
                    .doesNotContain("valkey");
            assertThat(findings.get("volumes-apart")).contains("data-valkey-0");
        } finally {
            lab.kubectl("annotate", "pvc", "data-valkey-0", "-n", BANK, "jangada.dev/accept-live-");
            lab.kubectl("annotate", "pod", "valkey-0", "sqlite-0", "-n", BANK, "jangada.dev/pause-");
        }
    }

    @Test
    @Order(3)
    void databasesWhoseChangesExceedTheBudgetUseTheirOwnMethods() throws IOException {
        List<Bank> large = List.of(Bank.POSTGRES, Bank.MARIADB, Bank.MONGODB);
        // A sparse file that was just written is as much to stage as a large table.
        large.forEach(bank -> lab.exec(BANK, bank.pod(), "truncate -s 1G /data/ballast"));
        volumes(SLOW + ", pauseTogether: false, maxPause: 1s, includeNamespaces: [bank]");
        Map<String, JsonNode> stored;
        try {
            // Whether a second is enough to pause the other two depends on the machine.
            CliResult result = backups.run(BACKUP);
            stored = stored(result.out());
            assertThat(result.code()).isEqualTo(field(stored, "unprotected").contains("true") ? 3 : 0);
        } finally {
            large.forEach(bank -> lab.exec(BANK, bank.pod(), "rm /data/ballast"));
        }

        stored.keySet().removeAll(List.of("data-valkey-0", "data-sqlite-0"));
        assertThat(stored.values().stream()
                        .map(volume -> volume.path("name").asText() + " "
                                + volume.path("consistency").asText()))
                .containsExactlyInAnyOrder(
                        "data-postgres-0 backup-mode",
                        "log-postgres-0 backup-mode",
                        "data-mariadb-0 live",
                        "mariadb-0.pod dump",
                        "data-mongodb-0 live",
                        "mongodb-0.pod dump");
        assertThat(field(stored, "unprotected")).containsOnly("false");
        assertThat(field(stored, "pauseSeconds")).containsOnly("0.0");
        assertThat(stored.toString()).doesNotContain(Bank.PASSWORD);
        assertThat(lab.exec(
                        BANK,
                        "postgres-0",
                        "PGPASSWORD=$POSTGRES_PASSWORD psql -Atc 'SELECT count(*) FROM pg_replication_slots'"))
                .isEqualTo("0\n");
        assertThat(trial.restore("--namespace-mapping=bank=large", "--force"))
                .contains("jangada volumes load bank/mariadb-0.pod", "jangada volumes load bank/mongodb-0.pod")
                .containsIgnoringWhitespaces("which a restore does not load: bank/mariadb-0.pod, bank/mongodb-0.pod");
        trial.exits(5, "volumes", "restore", "data-mariadb-0", "-n", BANK, "--from=backup:latest", "--dry-run");
        assertThat(trial.succeeds(
                        "volumes",
                        "restore",
                        "data-mariadb-0",
                        "-n",
                        BANK,
                        "--from=backup:latest",
                        "--dry-run",
                        "--force"))
                .containsIgnoringWhitespaces("which a restore does not load: bank/mariadb-0.pod.");
        assertThat(backups.run("volumes", "load", "bank/mariadb-0.pod", "--yes").err())
                .containsIgnoringWhitespaces("Other clients are connected");
        assertThat(Bank.POSTGRES.check(lab, "large")).isPositive();
        delete("large");

        for (Bank bank : List.of(Bank.MARIADB, Bank.MONGODB)) {
            bank.create(lab, "loaded");
            bank.startTransfers(lab, "loaded");
            bank.stopTransfers(lab, "loaded");
            long before = bank.check(lab, "loaded");
            String dump = "bank/" + bank.pod() + ".pod";
            assertThat(backups.run("volumes", "load", dump, "-n", "loaded").code())
                    .isEqualTo(5);
            assertThat(bank.check(lab, "loaded")).isEqualTo(before);

            String[] undo = load(dump, "-n", "loaded");
            assertThat(bank.check(lab, "loaded")).isGreaterThan(before);
            trial.succeeds(undo);
            assertThat(bank.check(lab, "loaded")).isEqualTo(before);
        }
        // The client ends while most of the dump is still on its way.
        sql("loaded", "SET GLOBAL tx_read_only = 1");
        CliResult failed = backups.run("volumes", "load", "bank/mariadb-0.pod", "-n", "loaded", "--yes");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err()).containsIgnoringWhitespaces("may be incomplete", "ERROR");
        delete("loaded");
    }

    @Test
    @Order(4)
    void theUsersOwnDumpWinsAndIsLoadedOnlyWithoutClients() throws IOException {
        // The dump has another password than the Pod, and drops a database that the target lacks.
        lab.exec(BANK, "postgres-0", "PGPASSWORD=$POSTGRES_PASSWORD psql -c 'CREATE DATABASE more'");
        String template = "PGPASSWORD=$POSTGRES_PASSWORD psql -c 'CREATE DATABASE template_postgis IS_TEMPLATE true'";
        lab.exec(BANK, "postgres-0", template);
        lab.kubectl(
                "annotate",
                "pod",
                "postgres-0",
                "-n",
                BANK,
                "k8up.io/backupcommand=sh -c 'PGPASSWORD=$POSTGRES_PASSWORD pg_dumpall --clean | sed s/SCRAM-SHA-256/older/'");
        volumes(
                "hooks: true, pause: false, includeNamespaces: [bank], excludeClaims: [bank/data-m*, bank/data-v*, bank/data-s*]");
        try {
            Map<String, JsonNode> stored = backup();
            assertThat(field(stored, "consistency")).containsExactlyInAnyOrder("dump", "live", "live");
            assertThat(field(stored, "unprotected")).containsOnly("false");
        } finally {
            lab.kubectl("annotate", "pod", "postgres-0", "-n", BANK, "k8up.io/backupcommand-");
        }
        CliResult refused = backups.run("volumes", "load", "postgres.statefulset", "--yes");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("Other clients are connected");

        Bank.POSTGRES.create(lab, "dumped");
        long before = Bank.POSTGRES.check(lab, "dumped");
        lab.exec("dumped", "postgres-0", template);
        trial.succeeds("volumes", "load", "bank/postgres.statefulset", "-n", "dumped", "--yes");

        assertThat(Bank.POSTGRES.check(lab, "dumped")).isGreaterThan(before);
        delete("dumped");
    }

    @Test
    @Order(5)
    void aKilledBackupLeavesNoPodFrozenAndNothingStaged() {
        SystemdHost node = lab.cluster().host("node1");
        String frozen =
                "grep -rqsxE 'FROZEN|1' --include=freezer.state --include=cgroup.freeze /sys/fs/cgroup/*/kubepods /sys/fs/cgroup/kubepods";
        String staged = "ls -l /proc/[0-9]*/fd 2>/dev/null | grep -q jangada-pause";
        ALL.forEach(bank -> lab.exec(
                BANK,
                bank.pod(),
                "setsid sh -c '%s' </dev/null >/dev/null 2>&1 &"
                        .formatted(Ticks.loop("/sockets/ticks-" + bank.workload()))));
        try (ChildJvm run = backups.start("backup", "create", "--no-etcd", "--no-hosts", "--volumes")) {
            node.shell("until " + frozen + "; do [ $((tries += 1)) -lt 10000 ]; sleep 0.01; done");
            run.kill();
        }

        Wait.until(
                Duration.ofMinutes(1),
                () -> node.run("sh", "-c", frozen + " || " + staged).exit() != 0,
                () -> new LabException("a Pod stays frozen, or its data staged"));
        System.out.println("stopped for "
                + ALL.stream()
                        .map(bank -> Ticks.longestStop(node, "/run/bank/bank/ticks-" + bank.workload()))
                        .toList());
        // PostgreSQL would take a killed orphan for a crash.
        ALL.forEach(bank -> node.write("/run/bank/bank/ticks-" + bank.workload() + ".end", ""));
        assertThat(field(backup(), "consistency")).containsOnly("paused");
    }

    @Test
    @Order(6)
    void aStandbyIsCopiedInBackupMode() throws IOException {
        lab.apply("standby", """
            {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: standby}
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: server
                  image: %s
                  env: [{name: PGDATA, value: /data/pg}, {name: PGPASSWORD, value: %s}]
                  command: [sh, -ec, "[ -d $PGDATA ] || pg_basebackup -h /sockets -D $PGDATA -R -c fast -C -S standby; exec postgres -k /tmp -c shared_buffers=1MB"]
                  startupProbe: {exec: {command: [pg_isready]}, periodSeconds: 2, timeoutSeconds: 20, failureThreshold: 60}
                  volumeMounts: [{name: data, mountPath: /data, subPath: below}, {name: sockets, mountPath: /sockets}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: sockets, hostPath: {path: /run/bank/bank}}]
            """.formatted(Postgres.IMAGE, Bank.PASSWORD));
        lab.awaitReady("standby", "standby");
        volumes(SLOW + ", pause: false, includeNamespaces: [standby]");
        assertThat(field(backup(), "consistency")).containsExactly("backup-mode");

        lab.deleteNamespace("standby");
        lab.exec(
                BANK,
                "postgres-0",
                "PGPASSWORD=$POSTGRES_PASSWORD psql -c \"SELECT pg_drop_replication_slot('standby')\"");
        new VolumeTrial(lab, "standby", backups).restore();

        lab.awaitReady("standby", "standby");
        assertThat(lab.exec(
                        "standby", "standby", "psql -qAt -c 'SELECT sum(balance), pg_is_in_recovery() FROM accounts'"))
                .isEqualTo("20000000|t\n");
        lab.deleteNamespace("standby");
    }

    @Test
    @Order(7)
    void aDumpProtectsOnlyWhatItHas() throws IOException {
        sql(BANK, "CREATE TABLE bank.notes (text text) ENGINE=MyISAM");
        lab.exec(
                BANK,
                "mariadb-0",
                "setsid sh -c 'touch /data/app.db; while [ -e /data/app.db ]; do date >>/data/app.db-wal; sleep 0.02; done' </dev/null >/dev/null 2>&1 &");
        volumes(
                SLOW
                        + ", pause: true, databaseCommands: true, includeNamespaces: [bank], excludeClaims: [bank/*-postgres-0, bank/data-mo*, bank/data-v*, bank/data-s*]");
        lab.kubectl("annotate", "pod", "mariadb-0", "-n", BANK, "jangada.dev/pause=false");
        Map<String, JsonNode> stored = backup(3);
        lab.kubectl("annotate", "pod", "mariadb-0", "-n", BANK, "jangada.dev/pause-");

        lab.exec(BANK, "mariadb-0", "rm /data/app.db");
        assertThat(stored).containsOnlyKeys("data-mariadb-0", "mariadb-0.pod");
        assertThat(field(stored, "unprotected")).containsExactlyInAnyOrder("true", "false");
        assertThat(stored.toString()).contains("may be from different times", "jangada.dev/pause");

        // The client of the transfers is root, which may write to a replica.
        sql(BANK, "SET GLOBAL read_only = 1");
        CliResult refused = backups.run("volumes", "load", "bank/mariadb-0.pod", "--yes");
        sql(BANK, "SET GLOBAL read_only = 0");
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("This server is read-only");
    }

    @Test
    @Order(8)
    void anSqliteFileIsRestoredWithItsJournal() throws IOException {
        volumes(
                "pause: true, includeNamespaces: [bank], excludeClaims: [bank/*-postgres-0, bank/data-m*, bank/data-v*]");
        assertThat(field(backup(), "consistency")).containsExactly("paused");
        Bank.SQLITE.create(lab, "part");
        Bank.SQLITE.startTransfers(lab, "part");

        trial.succeeds(
                "volumes",
                "restore",
                "data-sqlite-0",
                "-n",
                "part",
                "--source-pvc=bank/data-sqlite-0",
                "--from=backup:latest",
                "--path=accounts",
                "--yes");

        assertThat(Bank.SQLITE.check(lab, "part")).isPositive();
        delete("part");
    }

    @Test
    @Order(9)
    void aDumpDoesNotProtectASecondServerInItsPod() throws IOException {
        Bank.createTwoServers(lab, "two");
        volumes(SLOW + ", pause: false, includeNamespaces: [two]");

        Map<String, JsonNode> stored = backup(3);

        lab.deleteNamespace("two");
        assertThat(stored).containsOnlyKeys("a", "b", "two.pod");
        assertThat(field(stored, "unprotected")).containsExactlyInAnyOrder("true", "false", "false");
    }

    /** The server and its client accept 16 MiB by default, and mariadb-dump 24 MiB. A dump doubles binary values. */
    @Test
    @Order(10)
    void aRowThatIsLargerThanAPacketIsDumpedAndLoaded() throws IOException {
        Bank.MARIADB.create(lab, "scans");
        Bank.MARIADB.startTransfers(lab, "scans");
        sql("scans", """
                CREATE DATABASE archive; USE archive; CREATE TABLE scans (id INT PRIMARY KEY, front LONGBLOB, back LONGBLOB);
                INSERT INTO scans VALUES (1, REPEAT(RANDOM_BYTES(1000), 13000), REPEAT(RANDOM_BYTES(1000), 13000))""");
        sql(
                "scans",
                "CREATE USER healthcheck@localhost IDENTIFIED BY \"old\"; GRANT SELECT ON archive.* TO clerk@localhost IDENTIFIED BY \"old\"");
        String state = "SELECT id, MD5(front), MD5(back), @@global.max_allowed_packet FROM archive.scans";
        String before = sql("scans", state);
        volumes(SLOW + ", pause: false, includeNamespaces: [scans]");
        assertThat(backup()).containsKey("mariadb-0.pod");
        Bank.MARIADB.stopTransfers(lab, "scans");
        String[] load = {"volumes", "load", "scans/mariadb-0.pod", "--yes"};

        sql("scans", "DELETE FROM archive.scans");
        sql("scans", "ALTER USER healthcheck@localhost IDENTIFIED BY \"new\"; DROP USER clerk@localhost");
        trial.succeeds(load);
        assertThat(
                        lab.exec(
                                "scans",
                                "mariadb-0",
                                "MYSQL_PWD=new mariadb -u healthcheck -Ne 'SELECT 0'; MYSQL_PWD=old mariadb -u clerk -Ne 'SELECT id FROM archive.scans'"))
                .as("existing accounts stay, and missing ones return")
                .isEqualTo("0\n1\n");
        assertThat(sql("scans", state)).isEqualTo(before).endsWith("\t16777216\n");

        sql("scans", "SET GLOBAL tx_read_only = 1");
        CliResult failed = backups.run(load);
        sql("scans", "SET GLOBAL tx_read_only = 0");
        assertThat(failed.code()).isEqualTo(1);
        assertThat(failed.err()).contains("ERROR 1792").doesNotContain("-----");
        assertThat(sql("scans", state)).isEqualTo(before);

        sql("scans", "REVOKE SUPER ON *.* FROM root@localhost");
        CliResult refused = backups.run(load);
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("nothing was changed", "max_allowed_packet");
        assertThat(sql("scans", state)).isEqualTo(before);
        lab.deleteNamespace("scans");
    }

    @Test
    @Order(11)
    void unloggedTablesComeBackAndALoadCanBeUndone() throws IOException {
        Bank.POSTGRES.create(lab, "carts");
        lab.awaitReady("carts", "postgres-0");
        psql(
                "carts",
                "CREATE UNLOGGED TABLE carts (id serial PRIMARY KEY, item text); INSERT INTO carts (item) SELECT chr(n) FROM generate_series(1, 127) n");
        String state =
                "SELECT count(*), md5(string_agg(item, NULL ORDER BY id)), (SELECT last_value FROM carts_id_seq) FROM carts";
        String before = psql("carts", state);
        volumes("includeNamespaces: [carts]");

        assertThat(backup()).containsKey("postgres-0.pod");
        new VolumeTrial(lab, "carts", backups).restore("--namespace-mapping=carts=carts-copy");

        assertThat(psql("carts-copy", state)).isEqualTo(before).startsWith("127|");
        psql("carts-copy", "DELETE FROM carts WHERE id > 7");
        String later = psql("carts-copy", state);
        String[] undo = load("carts/postgres-0.pod", "-n", "carts-copy");
        assertThat(psql("carts-copy", state)).isEqualTo(before);
        trial.succeeds(undo);
        assertThat(psql("carts-copy", state)).isEqualTo(later).startsWith("7|");

        String report =
                new VolumeTrial(lab, "carts", backups).restore("--namespace-mapping=carts=carts-later", "--stopped");
        trial.succeeds("restore", "start", report.replaceFirst("(?s).*restore start (\\S+).*", "$1"), "--yes");
        assertThat(psql("carts-later", state)).isEqualTo(before);
        List.of("carts", "carts-copy", "carts-later").forEach(lab::deleteNamespace);
    }

    @Test
    void unloggedTablesComeBackBesideTheDumpOfTheUser() throws IOException {
        Bank.POSTGRES.create(lab, "visits");
        lab.awaitReady("visits", "postgres-0");
        lab.kubectl("annotate", "pod", "postgres-0", "--namespace=visits", "k8up.io/backupcommand=echo own");
        psql("visits", "CREATE UNLOGGED TABLE visits AS SELECT generate_series(1, 127) AS id");
        volumes("includeNamespaces: [visits], hooks: true");
        assertThat(backup()).containsKey("unlogged.postgres-0.pod");
        new VolumeTrial(lab, "visits", backups).restore("--namespace-mapping=visits=visits-copy");
        assertThat(psql("visits-copy", "SELECT count(*) FROM visits")).startsWith("127");
        List.of("visits", "visits-copy").forEach(lab::deleteNamespace);
    }

    private String psql(String namespace, String statements) {
        return lab.exec(namespace, "postgres-0", "PGPASSWORD=$POSTGRES_PASSWORD psql -qAtc '" + statements + "'");
    }
}
