package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.Directories;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.SftpHost;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * The hosts, the backup machine and the bucket's objects are destroyed together. The commands on the recovery sheet restore the cluster
 * on newly installed hosts. The test prints them with their output and duration.
 */
@Tag("nightly")
@Tag("lost-hosts")
@Tag("lab")
@Tag("root")
@Timeout(3000)
class TotalLossTest {

    private static final String BUCKET = "backups";
    private static final Duration TIMEOUT = Duration.ofMinutes(15);
    private static final String CHECKSUMS = "cd /data && sha256sum * | sha256sum";

    /** Enough data that the recovery can be killed while it writes. The Pod records what it finds when it starts. */
    private static final String UPLOADS = """
            apiVersion: v1
            kind: PersistentVolumeClaim
            metadata: {name: uploads}
            spec: {accessModes: [ReadWriteOnce], storageClassName: local-path, resources: {requests: {storage: 1Gi}}}
            ---
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec:
              nodeSelector: {kubernetes.io/hostname: node2}
              terminationGracePeriodSeconds: 0
              containers:
              - {name: web, image: "%s", command: [sh, -c, "cat /data/* | wc -c >/tmp/at-start; exec sleep 86400"], volumeMounts: [{name: data, mountPath: /data}]}
              volumes: [{name: data, persistentVolumeClaim: {claimName: uploads}}]
            """.formatted(VolumeLab.SHELL_IMAGE);

    private static final int FILES = 100;
    private static final int FILE_BYTES = 2_000_000;

    @TempDir
    private Path folder;

    private VolumeLab lab;
    private S3Gateway s3;
    private SftpHost nas;

    @BeforeEach
    void start() {
        s3 = S3Gateway.start();
        s3.createLockableBucket(BUCKET);
        nas = SftpHost.start();
        lab = VolumeLab.start(1);
        lab.installPostgres();
    }

    @AfterEach
    void stop() {
        lab.close();
        nas.close();
        s3.close();
    }

    @Test
    void threeCommandsFromTheSheetRestoreTheClusterAndItsRows() throws IOException {
        var database = new Postgres(lab, "shop");
        database.create("local-path");
        lab.apply("shop", UPLOADS);
        lab.awaitReady("shop", Postgres.POD);
        lab.awaitReady("shop", "web");
        database.query("CREATE TABLE invoices AS SELECT n, md5(n::text) FROM generate_series(1, 50000) n; CHECKPOINT");
        lab.kubectl("annotate", "pod", Postgres.POD, "-n", "shop", "k8up.io/backupcommand=pg_dumpall");
        lab.exec(
                "shop",
                "web",
                "for i in $(seq %d); do head -c %d /dev/urandom >/data/$i; done".formatted(FILES, FILE_BYTES));
        String checksum = lab.exec("shop", "web", CHECKSUMS);
        Path oldKubeconfig = Files.copy(lab.cluster().kubeconfig(), folder.resolve("old-kubeconfig"));

        String sheet = protect(workstation("lost", ""));

        List<String> objects = s3.objects(BUCKET, "");
        objects.forEach(name -> s3.put(BUCKET, name, new byte[200]));
        objects.stream().filter(name -> name.hashCode() % 2 == 0).forEach(name -> s3.delete(BUCKET, name));
        Directories.delete(folder.resolve("lost"));

        reinstall();
        var first = workstation("first", Workstation.passphrase(sheet));
        long start = System.nanoTime();
        first.must(Workstation.command(sheet, "repository rescue"));
        first.must(Workstation.command(sheet, "setup -r ~/rescued") + " --yes");
        String report = first.must(Workstation.command(sheet, "recover run") + " --yes");
        assertRestored(oldKubeconfig, checksum);
        System.out.printf(
                "# from the bucket's versions to the rows: %d s%n",
                Duration.ofNanos(System.nanoTime() - start).toSeconds());
        assertThat(report).contains("ok: 2 volumes were restored", "jangada volumes load ", "--from backup:@now");

        reinstall();
        var second = workstation("second", Workstation.passphrase(sheet));
        second.must(Workstation.command(sheet, "setup -r sftp:") + " --yes");
        killWhileItWritesVolumes(second.start("jangada recover run --from backup:@now --yes"));
        second.must("jangada recover resume");
        assertRestored(oldKubeconfig, checksum);
        assertThat(kubectl(oldKubeconfig, "get", "configmaps", "--output=name").orFail())
                .contains("after-the-backup");

        // Without systemd on this machine, the recorder stays off, which the setup reports.
        assertThat(second.run("jangada setup --no-schedule --yes").stdout())
                .containsSubsequence("passed the drill", "Backups now go to sftp:", "The setup of production is")
                .containsPattern("Backed up 2 PVCs .*, with ([\\d.]+ kB|\\d{1,2}(\\.\\d)? MB) of new data");
    }

    /** Sets up the backups, records a change after them, and returns the recovery sheet. */
    private String protect(Workstation station) throws IOException {
        station.must(
                "jangada setup --cluster production --no-schedule --yes --kubeconfig %s -r s3:%s/%s/production --copy %s"
                        .formatted(lab.cluster().kubeconfig(), s3.endpoint(), BUCKET, nas.url(folder.resolve("nas"))));
        Path settings = station.home().resolve(".config/jangada/clusters/production/jangada.yaml");
        Files.writeString(
                settings, Files.readString(settings).replaceFirst("(?m)^repository:\\n", "$0  protectFor: 30d\n"));
        try (ChildJvm recorder = station.start("jangada backup record")) {
            recorder.await(() -> (recorder.out() + recorder.err()).contains("Recording"), TIMEOUT);
            station.must("jangada schedule run");
            lab.kubectl("create", "configmap", "after-the-backup", "-n", "shop");
            recorder.await(
                    () -> station.run("jangada get configmap after-the-backup -n shop --from backup:@now")
                                    .exit()
                            == 0,
                    TIMEOUT);
            station.must("jangada backup copy");
            assertThat(station.run("jangada status --timeout 120s").stdout()).contains("protected until");
        }
        return station.sheet();
    }

    private void reinstall() {
        lab = lab.reinstall();
        // The hosts have no registry to pull it from.
        lab.installPostgres();
    }

    private void killWhileItWritesVolumes(ChildJvm recovery) {
        SystemdHost worker = lab.cluster().host("node2");
        String count = "find " + VolumeLab.LOCAL_PATH + " -path '*uploads*' -type f | wc -l";
        try (recovery) {
            recovery.await(() -> !worker.shell(count).strip().equals("0"), TIMEOUT);
            recovery.kill();
            System.out.println(recovery.out() + recovery.err() + "# killed");
        }
        assertThat(Integer.parseInt(worker.shell(count).strip())).isLessThan(FILES);
        worker.reboot();
        assertThat(worker.run("systemctl", "is-active", "kubelet").exit())
                .as("no Pod can start, even after a reboot")
                .isNotZero();
    }

    private void assertRestored(Path kubeconfig, String checksum) {
        String[] rows = {
            "exec", Postgres.POD, "--", "psql", "-qAtc", "SELECT count(*) FROM invoices WHERE md5 = md5(n::text)"
        };
        String[] atStart = {"exec", "web", "--", "grep", ".", "/tmp/at-start"};
        for (String[] command : List.of(rows, atStart)) {
            Wait.until(
                    TIMEOUT,
                    () -> kubectl(kubeconfig, command).exit() == 0,
                    () -> new LabException(
                            kubectl(kubeconfig, "describe", "pods").stdout()));
        }
        assertThat(kubectl(kubeconfig, rows).orFail()).isEqualTo("50000\n");
        assertThat(kubectl(kubeconfig, atStart).orFail().strip()).isEqualTo(String.valueOf(FILES * FILE_BYTES));
        assertThat(kubectl(kubeconfig, "exec", "web", "--", "sh", "-c", CHECKSUMS)
                        .orFail())
                .isEqualTo(checksum);
    }

    private CommandResult kubectl(Path kubeconfig, String... words) {
        return CommandResult.of(
                Stream.concat(
                                Stream.of(
                                        Parts.path("kubectl").toString(),
                                        "--kubeconfig=" + kubeconfig,
                                        "--cache-dir=" + folder.resolve("kubectl"),
                                        "-n",
                                        "shop"),
                                Stream.of(words))
                        .toList(),
                new byte[0]);
    }

    /** A workstation with what the sheet says to keep: the SSH keys and the S3 credentials. */
    private Workstation workstation(String name, String passphrase) throws IOException {
        var station = new Workstation(
                        folder.resolve(name),
                        lab.cluster().privateKey(),
                        lab.cluster().knownHosts(),
                        passphrase)
                .with("AWS_ACCESS_KEY_ID", s3.accessKey())
                .with("AWS_SECRET_ACCESS_KEY", s3.secretKey());
        Files.writeString(station.home().resolve(".ssh/config"), "Host 127.0.0.1\n  IdentityFile " + nas.key() + "\n");
        Files.writeString(
                station.home().resolve(".ssh/known_hosts"),
                Files.readString(nas.knownHosts()),
                StandardOpenOption.APPEND);
        return station;
    }
}
