package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.concurrent.Backoff;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.CloudNativePg;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

/** The recorder follows a plain StatefulSet, Pods like Bitnami's, and the real CloudNativePG with a WAL volume, on a kubeadm host that only {@code jangada setup} protects. */
@Tag("nightly")
@Tag("applications")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1500)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class DatabaseMomentsTest {

    private static final String SHOP = "shop";
    private static final String BANK = "bank";
    private static final String MARKS = "SELECT count(*) FROM marks";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private VolumeLab lab;
    private Postgres shop;
    private BackupFixture backups;
    private VolumeTrial trial;
    private ChildJvm recorder;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        new CloudNativePg(lab).prepare();
        shop = new Postgres(lab, SHOP);
        shop.create("local-path");
        shop.startLoad();
        shop.query("CREATE TABLE marks (n serial)");
        backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        trial = new VolumeTrial(lab, SHOP, backups);
        assertThat(trial.succeeds("setup", "--inventory=" + lab.cluster().inventory(), "--no-schedule", "--yes"))
                .containsIgnoringWhitespaces(
                        "stores the write-ahead log of PostgreSQL", "every: 1h, pvcs: [shop/data-db-0]");
        recorder = backups.start("backup", "record");
        awaitRestorable("shop/data-db-0");
    }

    @AfterAll
    void stop() {
        try (var _ = lab;
                var _ = recorder) {
            System.out.println(recorder.out() + recorder.err());
        }
    }

    /** Waits until the status has a restorable log of a PVC up to now, and the changes of etcd too. */
    private void awaitRestorable(String volume) {
        Instant now = Instant.now().plusSeconds(1);
        recorder.await(
                () -> {
                    lab.kubectl("annotate", "--overwrite", "namespace", "default", "touched=" + Instant.now());
                    JsonNode status = BackupFixture.json(
                            backups.run("status", "--output=json").out());
                    return Instant.parse(status.at("/recorder/storedUpTo").asText(Instant.EPOCH.toString()))
                                    .isAfter(now)
                            && status.path("wal")
                                    .valueStream()
                                    .anyMatch(log -> log.path("volume").asText().equals(volume)
                                            && log.path("restorable").asBoolean()
                                            && Instant.parse(log.path("storedUpTo")
                                                            .asText())
                                                    .isAfter(now));
                },
                TIMEOUT);
    }

    /** Commits a row just before a moment and another just after it, and returns the source for that moment. */
    private static String momentBetween(Runnable before, Runnable after) {
        before.run();
        String source = "backup:@" + Instant.now();
        after.run();
        return source;
    }

    private void mark() {
        shop.query("INSERT INTO marks DEFAULT VALUES");
    }

    @Test
    @Order(1)
    void aDroppedTableComesBackWithItsLastRow() {
        String moment = momentBetween(this::mark, () -> shop.query("DROP TABLE marks"));
        awaitRestorable("shop/data-db-0");
        assertThat(backups.run("status").out()).containsPattern("PostgreSQL stored up to +shop/data-db-0: 20");

        CliResult dump = backups.runOnTerminal(
                "volumes", "exec", Postgres.CLAIM, "-n", SHOP, "--from", moment, "--", "pg_dump", "-t", "marks");

        System.out.println(dump.err());
        assertThat(dump.code()).as(dump.err()).isZero();
        shop.query(dump.out());
        assertThat(shop.query(MARKS)).isEqualTo("1");
    }

    @Test
    @Order(2)
    void eachMomentHasItsCommitsAcrossARestart() {
        var commits = new LoggedCommits(trial, SHOP);
        commits.write(Postgres.POD, Postgres.CLAIM);
        mark();
        lab.kubectl("delete", "pod", Postgres.POD, "-n", SHOP);
        shop.startLoad();
        commits.write(Postgres.POD, Postgres.CLAIM);
        String moment = momentBetween(this::mark, this::mark);
        awaitRestorable("shop/data-db-0");

        assertThat(trial.succeeds("restore", "--from", moment, "-n", SHOP, "--namespace-mapping=shop=copy", "--yes"))
                .contains("+ WAL");

        var copy = new Postgres(lab, "copy");
        assertThat(copy.ordersOnceRunning()).isPositive();
        assertThat(copy.query(MARKS)).isEqualTo("3");
        assertThat(recorder.err()).doesNotContain("is stored only up to");
        lab.kubectl("delete", "namespace", "copy", "--wait=false");
        commits.assertRandomMoments();
    }

    @Test
    @Order(3)
    void aRestoreInPlaceIsFollowedByANewBackup() {
        String moment = momentBetween(this::mark, this::mark);
        awaitRestorable("shop/data-db-0");

        trial.succeeds("volumes", "restore", Postgres.CLAIM, "-n", SHOP, "--from", moment, "--yes");
        String whileStopped = "backup:@" + Instant.now().minusSeconds(2);

        shop.startLoad();
        assertThat(shop.query(MARKS)).isEqualTo("5");
        var _ = recorder.awaitLine(line -> line.startsWith("Backed up the volumes of namespace shop"), TIMEOUT);
        awaitRestorable("shop/data-db-0");
        CliResult refused =
                backups.run("volumes", "restore", Postgres.CLAIM, "-n", SHOP, "--from", whileStopped, "--yes");
        assertThat(refused.code()).as(refused.out()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("does not lead to that moment");
    }

    @Test
    @Order(4)
    void aDrillReplaysTheLogAndRetentionKeepsIt() {
        trial.succeeds("backup", "create", "--volumes");
        mark();
        awaitRestorable("shop/data-db-0");

        assertThat(trial.succeeds("backup", "drill", "--workloads=shop/db"))
                .containsIgnoringWhitespaces("of write-ahead log, up to");
        trial.succeeds("backup", "forget", "--keep-last=1", "--yes");
        trial.succeeds("backup", "prune", "--yes");
        trial.succeeds("repository", "check", "--read-data");
    }

    @Test
    @Order(5)
    void afterTheLossOfTheVolumeTheNewestCommitsComeBack() {
        long orders = shop.orders();
        Backoff.sleep(Duration.ofSeconds(10));
        lab.cluster().host("node1").shell("rm -rf " + VolumeLab.LOCAL_PATH + "/*_shop_data-db-0/*");
        lab.deleteNamespace(SHOP);

        trial.restore();

        assertThat(shop.ordersOnceRunning()).isGreaterThanOrEqualTo(orders);
        assertThat(shop.query(MARKS)).isEqualTo("6");
    }

    @Test
    @Order(6)
    void aDatabaseThatStartsEmptyNeverReplacesTheOldOne() {
        shop.startLoad();
        mark();
        String marks = shop.query(MARKS);
        awaitRestorable("shop/data-db-0");
        // The directory of a restored volume has the name of a temporary PVC.
        lab.cluster().host("node1").shell("rm -r " + VolumeLab.LOCAL_PATH + "/*_shop_data-db-0*/*");
        lab.kubectl("delete", "pod", Postgres.POD, "-n", SHOP);
        shop.startLoad();
        assertThat(shop.query("SELECT to_regclass('marks')")).isEmpty();

        String report = trial.exits(
                3, "volumes", "restore", "--lost", Postgres.CLAIM, "-n", SHOP, "--from=backup:latest", "--yes");

        Matcher advice = Pattern.compile("(?s)run\\s+\"jangada\\s+(.*?)\".*restore resume (\\S+)")
                .matcher(report);
        assertThat(advice.find()).isTrue();
        trial.succeeds((advice.group(1) + " --yes").split("\\s+"));
        trial.succeeds("restore", "resume", advice.group(2), "--yes");
        assertThat(shop.ordersOnceRunning()).isPositive();
        assertThat(shop.query(MARKS)).isEqualTo(marks);
    }

    @Test
    @Order(7)
    void aSuspendedRecorderCostsTheServerNoSpaceAndItsGapIsRefused() {
        trial.succeeds("backup", "create", "--volumes");
        awaitRestorable("shop/data-db-0");
        String missed;
        recorder.signal("STOP");
        try {
            Backoff.sleep(Duration.ofSeconds(3));
            missed = momentBetween(this::mark, this::mark);
            shop.query("SELECT txid_current(), pg_switch_wal(); CHECKPOINT; ".repeat(100));

            assertThat(shop.query(
                            "SELECT sum(size) <= pg_size_bytes(current_setting('max_wal_size')) FROM pg_ls_waldir()"))
                    .isEqualTo("t");
            assertThat(
                            lab.exec(
                                    SHOP,
                                    Postgres.POD,
                                    "for p in $(grep -l 'jangada-wa[l]' /proc/[0-9]*/cmdline); do ls -l ${p%/*}/fd/ ${p%/*}/cwd; done"))
                    .as("what the recorder's shell has open")
                    .contains("pipe:")
                    .doesNotContain("/var/lib/postgresql");
        } finally {
            recorder.signal("CONT");
        }
        awaitRestorable("shop/data-db-0");
        CliResult refused = backups.run("volumes", "exec", Postgres.CLAIM, "-n", SHOP, "--from", missed, "--", "true");
        assertThat(refused.code()).as(refused.err()).isEqualTo(5);
        assertThat(refused.err()).containsIgnoringWhitespaces("does not lead to that moment");
    }

    @Test
    @Order(8)
    void aRecoveryGivesALostDatabaseItsMoment() {
        mark();
        String marks = shop.query(MARKS);
        String moment = momentBetween(() -> {}, this::mark);
        awaitRestorable("shop/data-db-0");
        lab.cluster().host("node1").shell("rm -r " + VolumeLab.LOCAL_PATH + "/*_shop_data-db-0*");

        trial.succeeds("recover", "run", "--from", moment, "--yes");

        assertThat(shop.ordersOnceRunning()).isPositive();
        assertThat(shop.query(MARKS)).isEqualTo(marks);
        lab.deleteNamespace(SHOP);
    }

    @Test
    @Order(9)
    void bitnamisPrimaryAndItsStandbyGetTheSameMoment() throws IOException {
        new UsualWorkloads(lab).installPostgres();
        String apps = UsualWorkloads.NAMESPACE;
        inApps("postgresql-0", "CREATE TABLE marks (n int)");
        trial.succeeds("backup", "create", "--volumes");
        awaitRestorable("apps/data-postgresql-0");
        Runnable mark = () -> inApps("postgresql-0", "INSERT INTO marks VALUES (1)");
        String moment = momentBetween(mark, mark);
        awaitRestorable("apps/data-postgresql-0");

        trial.succeeds("volumes", "restore", "--all", "-n", apps, "--from", moment, "--yes");

        new UsualWorkloads(lab).awaitReady();
        assertThat(inApps("postgresql-0", MARKS)).isEqualTo("1");
        inApps("postgresql-0", "INSERT INTO marks VALUES (10)");
        Wait.until(
                TIMEOUT,
                () -> inApps("postgresql-read-0", "SELECT sum(n) FROM marks").equals("11"),
                () -> new LabException(lab.kubectl("logs", "-n", apps, "postgresql-read-0", "--tail=30")));
    }

    @Test
    @Order(10)
    void eachMomentOfBitnamisLayoutHasItsCommitsAcrossARestartAndAFailover() {
        String apps = UsualWorkloads.NAMESPACE;
        trial.succeeds("backup", "create", "--volumes");
        awaitRestorable("apps/data-postgresql-0");
        var commits = new LoggedCommits(trial, apps);
        commits.write("postgresql-0", "data-postgresql-0");
        lab.kubectl("delete", "pod", "postgresql-0", "-n", apps);
        lab.awaitReady(apps, "postgresql-0");
        commits.write("postgresql-0", "data-postgresql-0");
        awaitRestorable("apps/data-postgresql-0");
        lab.kubectl("scale", "statefulset/postgresql", "-n", apps, "--replicas=0");
        lab.kubectl("wait", "pod/postgresql-0", "-n", apps, "--for=delete", "--timeout=2m");
        assertThat(inApps("postgresql-read-0", "SELECT pg_promote()")).isEqualTo("t");
        commits.write("postgresql-read-0", "data-postgresql-read-0");
        awaitRestorable("apps/data-postgresql-read-0");

        commits.assertRandomMoments();
        lab.deleteNamespace(apps);
    }

    private String inApps(String pod, String sql) {
        return lab.exec(
                        UsualWorkloads.NAMESPACE,
                        pod,
                        "until pg_isready -q; do sleep 1; done; psql -qAtc '" + sql + "'")
                .strip();
    }

    @Test
    @Order(11)
    void cloudNativePgGetsAMomentAfterAFailoverFromTheBackupBeforeIt() throws IOException {
        var operator = new CloudNativePg(lab, true);
        operator.install();
        operator.createBank(BANK);
        trial.succeeds("backup", "create", "--volumes");
        awaitRestorable("bank/db-1");
        var commits = new LoggedCommits(trial, BANK);
        commits.write("db-1", "db-1");
        lab.kubectl("delete", "pod", "db-1", "-n", BANK);
        Wait.until(TIMEOUT, () -> operator.awaitHealthy(BANK).equals("db-2"), () -> new LabException(lab.diagnosis()));
        commits.write("db-2", "db-2");
        String moment = momentBetween(
                () -> lab.exec(BANK, "db-2", "psql -qc 'CREATE TABLE marks AS SELECT 1'"),
                () -> lab.exec(BANK, "db-2", "psql -qc 'DROP TABLE marks'"));
        long transfers = operator.transfers(BANK, "db-2");
        awaitRestorable("bank/db-2");
        commits.assertRandomMoments();
        lab.deleteNamespace(BANK);

        trial.succeeds("restore", "--from", moment, "-n", BANK, "--yes");

        String primary = operator.awaitHealthy(BANK);
        lab.exec(BANK, primary, "psql -qc 'INSERT INTO marks VALUES (2)'");
        for (String pod : List.of("db-1", "db-2")) {
            Wait.until(
                    TIMEOUT,
                    () -> lab.exec(BANK, pod, "psql -qAtc '" + MARKS + "'")
                            .strip()
                            .equals("2"),
                    () -> new LabException(lab.kubectl("logs", "-n", BANK, pod, "--tail=30")));
            assertThat(operator.transfers(BANK, pod)).isEqualTo(transfers);
        }
    }
}
