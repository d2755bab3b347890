package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.commons.io.file.PathUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What backups and restores do with volumes of a kubeadm host that have changed a little. */
@Tag("nightly")
@Tag("databases")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(900)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class ChangedVolumesTest {

    private static final int ROWS = 400_000;
    private static final int ROW_BYTES = 200;
    private static final String RESTIC = "RESTIC_PASSWORD=peer /root/restic -q --no-cache -r /root/";

    @SuppressWarnings("InlineFormatString") // It would hide the steps.
    private static final String PVC = """
        {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "%1$s"},
         spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        ---
        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: "%1$s"},
         spec: {selector: {matchLabels: {app: "%1$s"}}, template: {metadata: {labels: {app: "%1$s"}}, spec: {
           terminationGracePeriodSeconds: 1, volumes: [{name: data, persistentVolumeClaim: {claimName: "%1$s"}}],
           containers: [{name: app, image: "%2$s", imagePullPolicy: Never, volumeMounts: [{name: data, mountPath: /data}]}]}}}}
        """;

    private VolumeLab lab;
    private SystemdHost node;

    @BeforeAll
    void start() throws IOException {
        lab = VolumeLab.start(0);
        lab.useGroupsForPods();
        lab.installDatabases();
        node = lab.cluster().host("node1");
        node.run(Files.readAllBytes(Parts.path("restic-0.18")), "sh", "-c", "cat >/root/restic; chmod +x /root/restic")
                .orFail();
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @ParameterizedTest
    @CsvSource({"POSTGRES, 8192", "MARIADB, 16384", "SQLITE, 4096"})
    void aNightOfADatabaseStoresAFifthOfWhatResticStores(Bank bank, int pageBytes, @TempDir Path folder)
            throws IOException {
        String name = bank.workload();
        bank.create(lab, name);
        lab.awaitReady(name, bank.pod());
        VolumeTrial trial = VolumeTrial.create(lab, name, folder, "auto");
        sql(bank, "CREATE TABLE t (id integer PRIMARY KEY, n int, note text)", "INSERT INTO t " + rows(bank));
        if (bank == Bank.POSTGRES) {
            // Otherwise autovacuum marks all new rows during one of the nights, which changes every page.
            sql(bank, "VACUUM ANALYZE t");
        }
        String directories = VolumeLab.LOCAL_PATH + "/*_" + name + "_*";
        var _ = node.shell(RESTIC + name + " init");
        var random = new Random(pageBytes);
        long ours = 0;
        long peer = 0;

        for (int night = 0; night < 3; night++) {
            String ids = random.ints(ROWS * ROW_BYTES / pageBytes / 100, 1, ROWS)
                    .mapToObj(String::valueOf)
                    .collect(Collectors.joining(","));
            sql(bank, "UPDATE t SET n = n + 1 WHERE id IN (" + ids + ")");
            ours = -PathUtils.sizeOfDirectory(Path.of(trial.backups().url()));
            peer = -bytesOnNode("/root/" + name);
            trial.succeeds("backup", "create", "--volumes", "-n", name);
            var _ = node.shell(RESTIC + name + " backup " + directories);
            ours += PathUtils.sizeOfDirectory(Path.of(trial.backups().url()));
            peer += bytesOnNode("/root/" + name);
            System.out.printf(Locale.ROOT, "%s, night %d: %,d bytes, restic %,d%n", name, night, ours, peer);
        }

        assertThat(ours).isPositive().isLessThanOrEqualTo(peer / 5);
        lab.kubectl("delete", "statefulsets", "--all", "-n", name);
    }

    private long bytesOnNode(String directory) {
        return node.shell("find " + directory + " -type f -printf '%s\\n'")
                .lines()
                .mapToLong(Long::parseLong)
                .sum();
    }

    private static String rows(Bank bank) {
        String note =
                "md5(concat(seq, 1)), md5(concat(seq, 2)), md5(concat(seq, 3)), md5(concat(seq, 4)), md5(concat(seq, 5))";
        return switch (bank) {
            case POSTGRES -> "SELECT seq, 0, concat(" + note + ") FROM generate_series(1, " + ROWS + ") seq";
            case MARIADB -> "SELECT seq, 0, concat(" + note + ") FROM seq_1_to_" + ROWS;
            default ->
                "WITH RECURSIVE s(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT " + ROWS
                        + ") SELECT i, 0, hex(randomblob(90)) FROM s";
        };
    }

    /** The changed pages are in the files afterwards. */
    private void sql(Bank bank, String... statements) {
        String all = String.join("; ", statements);
        String command = switch (bank) {
            case POSTGRES -> "PGPASSWORD=$POSTGRES_PASSWORD psql -qc '" + all + "' -c CHECKPOINT";
            case MARIADB ->
                "MYSQL_PWD=$(cat /secret/password) mariadb -u root -e 'CREATE DATABASE IF NOT EXISTS d; USE d; " + all
                        + "; FLUSH TABLES t FOR EXPORT'";
            default ->
                "python3 -c 'import sqlite3; sqlite3.connect(\"/data/accounts\").executescript(\"" + all + "\")'";
        };
        lab.kubectl("wait", "pod/" + bank.pod(), "-n", bank.workload(), "--for=condition=Ready", "--timeout=5m");
        lab.exec(bank.workload(), bank.pod(), command);
    }

    @ParameterizedTest
    @CsvSource({
        "v3, uploads, 2eba8598",
        "v4, uploads, 2d2fc808",
        "v5, uploads, 65bbdea4",
        "v6, data-ledger-0, 23e876eb",
        "v7, data-ledger-0, 2099aa9e"
    })
    void aBackupOfAReleaseIsRestoredOverNewerFiles(String version, String pvc, String backup, @TempDir Path folder)
            throws IOException {
        Path released = Path.of("src/test/released", version);
        PathUtils.copyDirectory(released.resolve("repository"), Files.createDirectory(folder.resolve("repository")));
        Path passphrase = released.resolve(version.equals("v3") ? "passphrase" : "config/jangada/shop.passphrase");
        Path settings = Files.writeString(folder.resolve("jangada.yaml"), """
            cluster: {name: shop, kubeconfig: "%s", inventory: "%s"}
            repository: {url: "%s"}
            """.formatted(
                        lab.cluster().kubeconfig(), lab.cluster().inventory(), folder.resolve("repository")));
        Map<String, String> environment = Map.of(
                "HOME",
                folder.toString(),
                "JANGADA_PASSWORD",
                Files.readString(passphrase).strip());
        String name = pvc + "-" + version;
        lab.apply("shop", PVC.formatted(name, VolumeLab.SHELL_IMAGE));
        lab.awaitReady("shop", name + "-0");
        String inVolume = "cd " + VolumeLab.LOCAL_PATH + "/*_shop_" + name + "*; ";
        List<String> truth = Files.readAllLines(released.resolve("truth/volume-" + backup + ".txt")).stream()
                .filter(line -> line.matches("\\p{XDigit}{64} .*"))
                .toList();
        for (String line : truth) {
            // Larger than the pieces, so that the restore compares the file instead of replacing it.
            var _ = node.shell(inVolume + "f='" + line.substring(66)
                    + "'; mkdir -p \"${f%/*}\"; head -c 1M /dev/urandom >\"$f\"; echo >newer");
        }

        CliResult restored = CliResult.withEnvironment(
                environment,
                false,
                "volumes",
                "restore",
                name,
                "-n",
                "shop",
                "--source-pvc",
                "shop/" + pvc,
                "--from",
                "backup:" + backup,
                "--yes",
                "--config",
                settings.toString());

        assertThat(restored.code()).as(restored.err() + restored.out()).isZero();
        assertThat(node.shell(inVolume + "find . -type f -exec sha256sum {} +").lines())
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(truth);
    }
}
