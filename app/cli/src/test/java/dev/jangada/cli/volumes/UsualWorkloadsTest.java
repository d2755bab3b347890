package dev.jangada.cli.volumes;

import static dev.jangada.cli.volumes.UsualWorkloads.NAMESPACE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.storage.PodNetwork;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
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

/** Backs up, drills and restores Pods as the usual charts and operators make them, with the settings that {@code setup} proposes. */
@Tag("nightly")
@Tag("applications")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(1800)
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class UsualWorkloadsTest {

    private static final List<String> DATABASES = List.of(
            "postgresql.statefulset",
            "spilo.statefulset",
            "mariadb.statefulset",
            "mysql.statefulset",
            "mongodb-0.statefulset",
            "redis-master.statefulset",
            "etcd-0.statefulset",
            "nextcloud.deployment",
            "grafana.deployment",
            "vaultwarden.statefulset",
            "home-assistant.statefulset");

    private VolumeLab lab;
    private UsualWorkloads workloads;
    private BackupFixture backups;
    private VolumeTrial trial;

    @BeforeAll
    @Timeout(1800)
    void start(@TempDir Path folder) throws IOException {
        lab = VolumeLab.start(0);
        PodNetwork.install(lab);
        workloads = new UsualWorkloads(lab);
        workloads.install();
        backups = BackupFixture.onDirectory(folder, lab.cluster().kubeconfig());
        trial = new VolumeTrial(lab, NAMESPACE, backups);
        trial.succeeds("setup", "--inventory=" + lab.cluster().inventory(), "--no-schedule", "--yes");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    /** Drills the workloads of these names, or all. Returns their outcomes without the namespace. */
    private Map<String, String> drill(int exitCode, List<String> names) {
        long begun = System.nanoTime();
        CliResult result = backups.run(
                "backup",
                "drill",
                "--workloads="
                        + (names.isEmpty() ? NAMESPACE : NAMESPACE + "/" + String.join("," + NAMESPACE + "/", names)));
        System.out.printf(
                "drill: exit %d after %.0f s%n%s%s%n",
                result.code(), (System.nanoTime() - begun) / 1e9, result.err(), result.out());
        JsonNode report = DrillOutcomes.lastDrill(backups);
        assertThat(result.out() + result.err() + report).doesNotContain(UsualWorkloads.PASSWORD);
        assertThat(result.code()).isEqualTo(exitCode);
        var outcomes = new TreeMap<String, String>();
        DrillOutcomes.outcomes(report).forEach((name, text) -> outcomes.put(name.replaceFirst(".*/", ""), text));
        return outcomes;
    }

    @Test
    @Order(1)
    void eachIsProtectedAndNoIntactBackupFails() {
        assertThat(trial.backup().values())
                .hasSize(18)
                .noneMatch(volume -> volume.path("unprotected").asBoolean());

        Map<String, String> outcomes = drill(0, List.of());

        var expected = new TreeMap<String, String>();
        Stream.concat(
                        DATABASES.stream(),
                        Stream.of("postgresql-read", "mongodb-1", "redis-replicas", "etcd-1", "rabbitmq")
                                .map(name -> name + ".statefulset"))
                .forEach(name -> expected.put(name, "passed: files-started"));
        Stream.of("grafana.deployment", "vaultwarden.statefulset")
                .forEach(name -> expected.put(name, "started: rows-not-checked files-started"));
        expected.put("home-assistant.statefulset", "restored: files-restored cannot-be-isolated");
        expected.put("gitea.deployment", "restored: files-restored container-exited");
        // Its own timeout ends at about the same time as that of the drill.
        assertThat(outcomes.remove("wordpress.deployment"))
                .matches("restored: files-restored (container-exited|not-ready)");
        assertThat(outcomes).isEqualTo(expected);
        assertThat(backups.must("backup", "evidence", "--drill=latest"))
                .containsIgnoringWhitespaces(
                        "PostgreSQL has 5,000 rows in 2 tables, and passed pg_amcheck.",
                        "MySQL/MariaDB has 81,255 rows in 3 tables",
                        "MongoDB has 5,000 rows",
                        "Redis/Valkey has read its files, and has 500 keys.",
                        "etcd has read its files, and has 1 key.",
                        "SQLite data/nextcloud.db has 5,000 rows",
                        "SQLite home-assistant_v2.db has 5,000 rows");
        assertThat(backups.run("status").out()).containsPattern("apps/gitea.deployment +restored");
    }

    @Test
    @Order(2)
    void eachIsRestored() {
        lab.deleteNamespace(NAMESPACE);
        trial.restore();
        workloads.awaitReady();

        assertThat(workloads.data())
                .containsExactly("5000", "5000", "5000", "3125", "3125", "5000", "500", "paid", "orders", "photo");
    }

    @Test
    @Order(3)
    void noneFailsOnABusyNode() {
        var node = lab.cluster().host("node1");
        var _ = node.shell("systemd-run --unit=busy sh -c 'for n in $(seq $(nproc)); do yes >/dev/null & done; wait'");
        try {
            assertThat(drill(0, List.of()).values()).hasSize(18).noneMatch(outcome -> outcome.startsWith("failed"));
        } finally {
            var _ = node.shell("systemctl stop busy");
        }
    }

    @Test
    @Order(4)
    void aDamagedCopyOfEachDatabaseFails() {
        workloads.damage();
        trial.succeeds("backup", "create", "--volumes");

        assertThat(drill(4, DATABASES))
                .containsOnlyKeys(DATABASES)
                .allSatisfy((_, outcome) ->
                        assertThat(outcome).startsWith("failed:").endsWith(" database-damaged"));
    }
}
