package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real systemd timer backs up a busy PostgreSQL every five minutes, while the nightly run reads a slow weekly volume in the same
 * namespace. Then the cluster and the backup machine are destroyed. The test prints what the administrator sees.
 */
@Tag("nightly")
@Tag("lost-hosts")
@Tag("lab")
@Tag("root")
@Timeout(3000)
class FiveMinuteTimerTest {

    private static final Duration INTERVAL = Duration.ofMinutes(5);
    private static final Duration TIMEOUT = Duration.ofMinutes(15);

    /** Enough for a backup of the database, on a busy machine too. */
    private static final Duration DATABASE_BACKUP = Duration.ofMinutes(2);

    private static final String PASSPHRASE = "a senha do farol";
    private static final String STATUS_FILES = "/root/.local/state/jangada/schedule/jangada-production";
    private static final String DATABASE_RUN = STATUS_FILES + "@applications.json";
    private static final String MEDIA_RUN = STATUS_FILES + "@volumes.json";
    private static final String CHECKSUM = "cd /data && md5sum * | md5sum";

    private static final String MEDIA = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: media}
            spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec:
              terminationGracePeriodSeconds: 1
              containers: [{name: web, image: "%s", volumeMounts: [{name: data, mountPath: /data}]}]
              volumes: [{name: data, persistentVolumeClaim: {claimName: media}}]
            """.formatted(VolumeLab.SHELL_IMAGE);

    @TempDir
    private Path folder;

    private VolumeLab lab = VolumeLab.start(0);

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void aRecoveryHasTheNewestCopyOfTheDatabaseAndTheWeeklyVolume() throws IOException {
        lab.installPostgres();
        var database = new Postgres(lab, "shop");
        database.create("local-path");
        lab.apply("shop", MEDIA);
        lab.awaitReady("shop", "web");
        database.startLoad();
        Path repository = Files.createDirectory(folder.resolve("backups"));
        String kubeconfig = Files.readString(lab.cluster().kubeconfig());
        String checksum;
        long committed;

        try (SystemdHost host = backupMachine(repository)) {
            configure(host);
            jangada(host, "repository init");
            Instant timer = timerAfter(Instant.now().plus(DATABASE_BACKUP).plusSeconds(30));
            checksum = writeMediaThatIsReadUntil(timer.plus(DATABASE_BACKUP));
            jangada(host, "schedule install");
            // Saves up to five minutes. Without any backup, the nightly run is due too.
            var _ = host.shell("systemctl start jangada-production.service");

            await(host, () -> Instant.now().isAfter(timer.minusSeconds(15)));
            committed = database.orders();
            await(host, () -> !time(run(host, DATABASE_RUN), "begunAt").isBefore(timer));
            JsonNode databaseRun = run(host, DATABASE_RUN);
            // The checked run stays the last one, however long the media take.
            var _ = host.shell("systemctl stop jangada-production.timer");
            await(host, () -> host.has(MEDIA_RUN));

            System.out.println(journal(host));
            JsonNode mediaRun = run(host, MEDIA_RUN);
            assertThat(databaseRun.at("/steps/0/numbers/volumes").asInt()).isOne();
            assertThat(databaseRun.path("exitCode").asInt()).isZero();
            assertThat(mediaRun.path("exitCode").asInt()).isZero();
            assertThat(time(mediaRun, "begunAt")).isBefore(timer);
            assertThat(time(mediaRun, "endedAt"))
                    .as("the weekly volume has not delayed the database")
                    .isAfter(time(databaseRun, "endedAt"));
            jangada(host, "backup list");
            jangada(host, "volumes list");
        }
        lab = lab.reinstall();
        // The hosts have no registry to pull it from.
        lab.installPostgres();

        var station = new Workstation(
                folder.resolve("new"), lab.cluster().privateKey(), lab.cluster().knownHosts(), PASSPHRASE);
        station.must("jangada setup --yes -r " + repository);
        String report = station.must("jangada recover run --from backup:latest --yes");

        assertThat(report).contains("ok: 2 volumes were restored");
        Files.writeString(lab.cluster().kubeconfig(), kubeconfig);
        assertThat(new Postgres(lab, "shop").ordersOnceRunning()).isGreaterThanOrEqualTo(committed);
        Wait.until(
                TIMEOUT,
                () -> lab.tryKubectl("", "exec", "-n", "shop", "web", "--", "true")
                                .exit()
                        == 0,
                () -> new LabException(lab.diagnosis()));
        assertThat(lab.exec("shop", "web", CHECKSUM)).isEqualTo(checksum);
    }

    private static Instant timerAfter(Instant time) {
        return Instant.ofEpochSecond(Math.ceilDiv(time.getEpochSecond(), INTERVAL.toSeconds()) * INTERVAL.toSeconds());
    }

    /** A megabyte for each second, as the settings limit the bandwidth. Returns their checksum. */
    private String writeMediaThatIsReadUntil(Instant end) {
        long files = Duration.between(Instant.now(), end).toSeconds() / 10;
        lab.exec(
                "shop", "web", "for i in $(seq %d); do head -c 10000000 /dev/urandom >/data/$i; done".formatted(files));
        return lab.exec("shop", "web", CHECKSUM);
    }

    private static SystemdHost backupMachine(Path repository) {
        return SystemdHost.start(
                options -> options.shown(Parts.root().resolve("dist/src/main/sh/jangada"), "/opt/jangada/bin/jangada")
                        .shown(Path.of(System.getProperty("java.home")), "/opt/jangada/runtime")
                        .shown(PackagedProgram.get().lib(), "/opt/jangada/lib")
                        .kept(repository, "/srv/backups"));
    }

    private void configure(SystemdHost host) throws IOException {
        host.write("/root/.ssh/id_ed25519", Files.readString(lab.cluster().privateKey()));
        host.write("/root/.ssh/known_hosts", Files.readString(lab.cluster().knownHosts()));
        host.write("/etc/jangada/kubeconfig", Files.readString(lab.cluster().kubeconfig()));
        host.write("/etc/jangada/passphrase", PASSPHRASE);
        // The hosts of the lab share their cores, so with its usual priority a run would wait for the whole cluster.
        host.write("/etc/systemd/system/jangada-production.service.d/lab.conf", "[Service]\nNice=0\n");
        // Half a day from now, so that only the first nightly run falls into the test.
        int hour = LocalTime.now(ZoneOffset.UTC).plusHours(12).getHour();
        host.write("/etc/jangada/jangada.yaml", """
                cluster: {name: production, kubeconfig: kubeconfig}
                hosts:
                - {name: node1, address: %s, user: root, roles: [control-plane, etcd]}
                repository: {url: /srv/backups, passwordFile: passphrase}
                retention: {keepDaily: 7}
                schedule: {calendar: "%02d:00"}
                volumes: {bandwidth: 1MB}
                applications:
                - {name: database, pvcs: [shop/data-db-0], every: 5m}
                - {name: media, pvcs: [shop/media], every: 7d}
                """.formatted(
                        lab.cluster().host("node1").address(), hour));
    }

    private static void jangada(SystemdHost host, String command) {
        CommandResult result =
                host.run("sh", "-c", "/opt/jangada/bin/jangada --config /etc/jangada/jangada.yaml " + command);
        System.out.printf("$ jangada %s%n%s%s%n", command, result.stderr(), result.stdout());
        assertThat(result.exit()).as(command).isZero();
    }

    private static JsonNode run(SystemdHost host, String statusFile) {
        return BackupFixture.json(host.read(statusFile));
    }

    private static Instant time(JsonNode run, String field) {
        return Instant.parse(run.path(field).asText());
    }

    private static void await(SystemdHost host, BooleanSupplier condition) {
        Wait.until(TIMEOUT, condition, () -> new LabException(journal(host)));
    }

    private static String journal(SystemdHost host) {
        return host.shell("journalctl --sync; journalctl --no-hostname -u 'jangada*'");
    }
}
