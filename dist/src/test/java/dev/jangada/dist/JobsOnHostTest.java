package dev.jangada.dist;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Parts;
import dev.jangada.lab.S3Gateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Ticks;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.Bank;
import dev.jangada.lab.storage.PodNetwork;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.jobs.JobOptions;
import dev.jangada.volumes.jobs.NodeJobs;
import dev.jangada.volumes.mount.VolumeApi;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Volume data in Jobs: the packaged program and its image, on kubeadm hosts whose sshd is stopped, with a real S3 server. */
@Tag("nightly")
@Tag("volume-jobs")
@Standalone
@Tag("root")
@Timeout(900)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
final class JobsOnHostTest {
    static final String JOB_SECRET = "the-secret-of-the-jobs";

    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String CHECKSUMS =
            "cd /data && find . -type f | sort | xargs sha256sum && stat -c '%n %a %u' *";

    private final VolumeLab lab = VolumeLab.start(1);
    private final S3Gateway s3 = S3Gateway.startAt(lab.cluster().host("node1"));
    private final SystemdHost worker = lab.cluster().host("node2");

    @BeforeAll
    void install() throws IOException {
        s3.addUser("job", JOB_SECRET);
        lab.installPostgres();

        lab.importImage(PackageHost.find(".oci.tar"));
        sshd("stop");
    }

    private void sshd(String action) {
        lab.cluster().all(host -> host.shell("systemctl " + action + " ssh"));
    }

    @AfterAll
    void stop() {
        s3.close();
        lab.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bucket", "directory"})
    void postgresIsBackedUpDeletedAndRestored(String storage, @TempDir Path folder) throws IOException {
        JobsWorkstation user = storage.equals("bucket")
                ? JobsWorkstation.withBucket(lab, storage, folder, s3)
                : JobsWorkstation.withDirectory(lab, storage, folder);
        var database = new Postgres(lab, storage);
        database.create("local-path");
        database.startLoad();
        for (String hook : List.of(
                "pre.hook.backup.velero.io/command=[\"sh\", \"-c\", \"kill -STOP -1\"]",
                "post.hook.backup.velero.io/command=[\"sh\", \"-c\", \"kill -CONT -1\"]")) {
            lab.kubectl("annotate", "pod", Postgres.POD, "-n", storage, hook);
        }
        long before = database.orders();

        assertThat(user.succeeds("volumes", "plan")).contains(Postgres.CLAIM);
        assertThat(user.backup()).isGreaterThan(1_000_000);
        long after = database.orders();
        lab.deleteNamespace(storage);
        assertThat(user.restore()).doesNotContain("passes through the API server");

        lab.awaitReady(storage, Postgres.POD);
        assertThat(database.orders()).isBetween(before, after);
        user.succeeds("backup", "verify", "latest", "--volumes");
        assertNothingIsLeft(storage);
        lab.deleteNamespace(storage);
    }

    /** Only the recorder uses SSH, to reach etcd. */
    @Test
    void postgresGetsItsLogThroughAJob(@TempDir Path folder) throws IOException {
        JobsWorkstation user = JobsWorkstation.withBucket(lab, "moment", folder, s3);
        var database = new Postgres(lab, "moment");
        database.create("local-path");
        database.startLoad();
        database.query("CREATE TABLE marks (n int)");
        sshd("start");
        user.use("ssh", "followWal: true, ");
        user.succeeds("backup", "create");
        Process recorder = user.start("backup", "record");
        Instant moment;
        try {
            awaitLog(user);
            database.query("INSERT INTO marks VALUES (1)");
            moment = Instant.now();
            database.query("DROP TABLE marks");
            awaitLog(user);
        } finally {
            recorder.destroy();
            recorder.onExit().join();
            sshd("stop");
        }
        user.use("jobs", "");

        user.succeeds("volumes", "restore", Postgres.CLAIM, "-n", "moment", "--from=backup:@" + moment, "--yes");

        assertThat(database.ordersOnceRunning()).isPositive();
        assertThat(database.query("TABLE marks")).isEqualTo("1");
        lab.deleteNamespace("moment");
    }

    private void awaitLog(JobsWorkstation user) {
        String now = Instant.now().plusSeconds(1).toString();
        Pattern stored = Pattern.compile("\"restorable\" ?: true,\\s+\"storedUpTo\" ?: \"(.*)\"");
        Wait.until(
                TIMEOUT,
                () -> stored.matcher(user.run("status", "--output=json").stdout())
                        .results()
                        .anyMatch(found -> found.group(1).compareTo(now) > 0),
                () -> new LabException("the log is not stored"));
    }

    /** With a bucket, the worker in the Job reads the staged data; with a directory, this machine does. */
    @ParameterizedTest
    @ValueSource(strings = {"bucket", "directory"})
    void postgresIsPausedOrCopiedInBackupMode(String storage, @TempDir Path folder) throws IOException {
        String namespace = "paused-" + storage;
        JobsWorkstation user = storage.equals("bucket")
                ? JobsWorkstation.withBucket(lab, namespace, folder, s3)
                : JobsWorkstation.withDirectory(lab, namespace, folder);
        Bank.POSTGRES.create(lab, namespace);
        Bank.POSTGRES.startTransfers(lab, namespace);

        for (String consistency : List.of("paused", "backup-mode")) {
            user.useJobs("databaseCommands: true, pause: %b, ".formatted(consistency.equals("paused")), "");
            String output = user.succeeds("backup", "create", "--output=json");
            assertThat(output.split("\"consistency\" : \"" + consistency + "\"", -1))
                    .hasSize(3);
            String copy = storage + "-" + consistency;
            user.succeeds(
                    "restore",
                    "--from=backup:latest",
                    "-n",
                    namespace,
                    "--namespace-mapping=" + namespace + "=" + copy,
                    "--yes");
            assertThat(Bank.POSTGRES.check(lab, copy)).isPositive();
            lab.kubectl("delete", "namespace", copy, "--wait=false");
        }

        Bank.POSTGRES.requireTransfers(lab, namespace);
        lab.kubectl("delete", "namespace", namespace, namespace + "-clients", "--wait=false");
    }

    @Test
    void aPodWhoseJobIsDeletedDuringThePauseRunsAgainAndIsNotCalledConsistent(@TempDir Path folder) throws Exception {
        JobsWorkstation user = withFiles("frozen", "local-path", 200, folder);
        lab.exec("frozen", "files", "setsid sh -c '" + Ticks.loop("/data/log") + "' </dev/null >/dev/null 2>&1 &");
        user.useJobs("pause: true, maxPause: 20s, ", "");

        Process backup = user.start("backup", "create", "--output=json");
        // Deleting the Job takes longer than the pause, so its processes stand still until the kubelet has killed them.
        worker.shell("""
            until grep -rqsx FROZEN --include=freezer.state /sys/fs/cgroup/freezer/k8s.io || grep -rqsx 1 --include=cgroup.freeze /sys/fs/cgroup/k8s.io; do
              [ $((tries += 1)) -lt 20000 ]; sleep 0.01
            done
            pkill -STOP -f '[t]ree.sh stage'""");
        lab.kubectl("delete", "jobs", "-n", "kube-system", "-l", "jangada.dev/temporary", "--cascade=foreground");

        Supplier<String> size = () -> worker.shell("wc -c " + VolumeLab.LOCAL_PATH + "/*_frozen_data/log");
        String before = size.get();
        Wait.until(TIMEOUT, () -> !size.get().equals(before), () -> new LabException("the Pod stays frozen"));
        System.out.println(
                "stopped for " + Ticks.longestStop(worker, VolumeLab.LOCAL_PATH + "/*_frozen_data/log") + " of 20 s");
        backup.waitFor();
        assertThat(user.output()).doesNotContain("\"paused\"").containsAnyOf("\"live\"", "job-lost");
        assertThat(lab.cluster()
                        .api()
                        .get("/api/v1/namespaces/frozen/pods/files")
                        .findValuesAsText("restartCount"))
                .containsExactly("0");
    }

    @Test
    void imagesAreReadAndImported(@TempDir Path folder) throws IOException {
        JobsWorkstation user = withFiles("images", "local-path", 1, folder);
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: own}, spec: {nodeName: node2, containers: [{name: main, image: 'lab.test/own:1', imagePullPolicy: Never}]}}";
        String ctr = "ctr --namespace=k8s.io images ";
        var _ = lab.cluster().host("node1").shell(ctr + "tag " + VolumeLab.SHELL_IMAGE + " lab.test/own:1");
        lab.apply("images", pod);
        user.useJobs("images: true, includeImages: [lab.test/own], ", "");

        assertThat(user.succeeds("backup", "create")).contains("Stored 1 of 1 image");
        assertThat(user.succeeds("images", "import", "--yes")).contains("Imported 1 image");

        assertThat(lab.awaitReady("images", "own")).isEqualTo("node2");
        assertNothingIsLeft("images");
        lab.deleteNamespace("images");
    }

    @Test
    void eachTransportRestoresAndReusesWhatTheOtherHasStored(@TempDir Path folder) throws IOException {
        JobsWorkstation user = withFiles("both", "local-path", 70, folder);
        String files = lab.exec("both", "files", CHECKSUMS);
        lab.kubectl("taint", "node", "node2", "reserved=true:NoExecute");
        try {
            assertThat(user.backup()).isGreaterThan(70_000_000);
        } finally {
            lab.kubectl("taint", "node", "node2", "reserved-");
        }
        sshd("start");
        try {
            user.useSsh();
            overwriteAndRestore(user, files);
            assertThat(user.backup()).isLessThan(100_000);
            user.useJobs("", "");
            overwriteAndRestore(user, files);
            assertThat(user.backup()).isLessThan(100_000);
        } finally {
            sshd("stop");
        }
        assertNothingIsLeft("both");
    }

    @Test
    void aFileIsPutBackAndALargeOneIsPatched(@TempDir Path folder) throws IOException {
        JobsWorkstation user = withFiles("patched", "local-path", 12, folder);
        lab.exec("patched", "files", "mkdir /data/directory; echo text >/data/directory/file");
        String files = lab.exec("patched", "files", CHECKSUMS);
        user.backup();

        lab.exec("patched", "files", "rm -r /data/note /data/directory");
        user.succeeds("volumes", "restore", "data", "-n", "patched", "--from=backup:latest", "--missing", "--yes");
        assertThat(lab.exec("patched", "files", CHECKSUMS)).isEqualTo(files);

        // Unlike its number, the birth of an inode is never that of a file which it replaces.
        Supplier<String> birth = () -> worker.shell("stat -c %w " + VolumeLab.LOCAL_PATH + "/*_patched_data/large");
        String before = birth.get();
        lab.exec("patched", "files", "dd if=/dev/urandom of=/data/large bs=8k count=1 conv=notrunc");
        overwriteAndRestore(user, files);
        assertThat(birth.get()).isEqualTo(before).doesNotStartWith("-");
        lab.deleteNamespace("patched");
    }

    /** The kubelet mounts it for a helper Pod when the Job is already running, as it does with a CSI volume. */
    @Test
    void anUnusedVolumeOnADiskOfItsOwnIsBackedUpAndRestored(@TempDir Path folder) throws IOException {
        String device = CommandResult.of(
                        List.of(
                                "sh",
                                "-c",
                                "truncate -s 16M $0 && mkfs.ext4 -q $0 && losetup --find --show $0",
                                folder.resolve("disk.img").toString()),
                        new byte[0])
                .orFail()
                .strip();
        try {
            worker.shell("mknod %s b 7 %s && mkdir -p /mnt/disks && ln -s %1$s /mnt/disks/data"
                    .formatted(device, device.replaceAll("\\D", "")));
            lab.apply("disk", """
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec:
      storageClassName: disk
      capacity: {storage: 1Gi}
      accessModes: [ReadWriteOnce]
      local: {path: /mnt/disks/data}
      nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node2]}]}]}}
    """);
            JobsWorkstation user = withFiles("disk", "disk", 1, folder);
            String files = lab.exec("disk", "files", CHECKSUMS);
            lab.kubectl("delete", "pod", "files", "-n", "disk");

            assertThat(user.backup()).isGreaterThan(1_000_000);
            startPod("disk");
            overwriteAndRestore(user, files);
            assertNothingIsLeft("disk");
        } finally {
            var _ = lab.tryKubectl("", "delete", "namespace", "disk", "--timeout=2m");
            var _ = CommandResult.of(List.of("losetup", "--detach", device), new byte[0])
                    .orFail();
        }
    }

    private void overwriteAndRestore(JobsWorkstation user, String files) {
        lab.exec(user.namespace(), "files", "echo changed >/data/note && echo new >/data/new");
        lab.kubectl("delete", "pod", "files", "-n", user.namespace());
        user.succeeds("volumes", "restore", "data", "-n", user.namespace(), "--from=backup:latest", "--yes");
        startPod(user.namespace());
        assertThat(lab.exec(user.namespace(), "files", CHECKSUMS)).isEqualTo(files);
    }

    @Test
    void aMissingImageStopsARestoreBeforeItChangesAnythingAndWrongCredentialsOnlySlowItDown(@TempDir Path folder)
            throws IOException {
        JobsWorkstation user = withFiles("image", "local-path", 1, folder);
        String files = lab.exec("image", "files", CHECKSUMS);
        user.backup();
        user.useJobs("", "image: localhost/missing:1, ");

        CommandResult backup = user.run("backup", "create");
        assertThat(backup.exit()).isEqualTo(3);
        assertThat(backup.stderr() + backup.stdout()).contains("Node node2 cannot pull the image localhost/missing:1");
        lab.deleteNamespace("image");
        CommandResult restore = user.run("restore", "--from=backup:latest", "-n", "image", "--yes");
        assertThat(restore.exit()).isEqualTo(5);
        assertThat(restore.stderr()).contains("cannot pull the image");
        assertThat(lab.cluster().api().answers("/api/v1/namespaces/image")).isFalse();
        assertNothingIsLeft("image");

        user.useJobs("", "");
        user.credentials("jobs", "job", "wrong");
        assertThat(user.restore()).contains("The Job on node node2 cannot use the repository");
        lab.awaitReady("image", "files");
        assertThat(lab.exec("image", "files", CHECKSUMS)).isEqualTo(files);

        user.succeeds("backup", "create");
        assertThat(user.run("status", "--timeout=120s").stdout())
                .containsIgnoringWhitespaces("The last backup of the volumes took the slow way");
        user.credentials("jobs", "job", JOB_SECRET);
        user.backup();
        assertThat(user.run("status", "--timeout=120s").stdout()).doesNotContain("slow way");
    }

    @Test
    void aRestoreIsRefusedIfANodeHasLostADirectoryWithoutABackup(@TempDir Path folder) throws IOException {
        JobsWorkstation user = withFiles("lost", "local-path", 1, folder);
        String files = lab.exec("lost", "files", CHECKSUMS);
        String volume = lab.kubectl("get", "pvc/data", "-n", "lost", "--output=jsonpath={.spec.volumeName}");
        lab.kubectl("patch", "pv", volume, "--patch={\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
        user.succeeds("backup", "create", "--no-volumes");
        lab.kubectl("delete", "namespace", "lost");
        user.restore();
        lab.awaitReady("lost", "files");
        assertThat(lab.exec("lost", "files", CHECKSUMS)).isEqualTo(files);
        lab.kubectl("delete", "namespace", "lost");
        var _ = lab.cluster().host("node2").shell("rm -r " + VolumeLab.LOCAL_PATH + "/" + volume + "_*");

        CommandResult refused = user.run("restore", "--from=backup:latest", "-n", "lost", "--yes");

        assertThat(refused.exit()).as(refused.stderr()).isEqualTo(5);
        assertThat(refused.stderr()).containsIgnoringWhitespaces("missing or empty", "node2:" + VolumeLab.LOCAL_PATH);
        assertThat(lab.cluster().api().answers("/api/v1/namespaces/lost")).isFalse();
        assertNothingIsLeft("lost");
        user.succeeds("restore", "resume", user.newestRestore(), "--yes", "--force");
        lab.awaitReady("lost", "files");
        lab.kubectl("delete", "namespace/lost", "pv/" + volume);
    }

    @Test
    void aSingleCommandRunsAgainInThePodThatReplacesALostOne(@TempDir Path state) {
        var warnings = new ArrayList<Problem>();
        String image = "localhost/jangada:" + PackageHost.VERSION;
        var options = new JobOptions("kube-system", image, 1, 768, Duration.ofHours(1));
        try (LiveSource live = LiveCluster.open(
                        new KubeconfigContext(Optional.of(lab.cluster().kubeconfig()), Optional.empty(), "live"));
                var jobs = new NodeJobs(new VolumeApi(live), options, Optional.empty(), state, warnings::add)) {
            ConnectedHost node = jobs.connect("node2");
            assertThat(node.output("sh", "-c", "echo first")).isEqualTo("first");

            lab.kubectl("delete", "pods", "-n", "kube-system", "-l", "jangada.dev/job", "--grace-period=1");

            assertThat(node.output("sh", "-c", "echo second")).isEqualTo("second");
        }
        assertThat(warnings).singleElement().asString().contains("The Job on node node2 was interrupted");
        assertThat(jobs()).isEmpty();
    }

    @Test
    void aRunningJobHasNoSecretsKeepsAPruneOutAndSurvivesAnEviction(@TempDir Path folder) throws Exception {
        JobsWorkstation user = withFiles("evicted", "local-path", 60, folder);
        String files = lab.exec("evicted", "files", CHECKSUMS);
        Process backup = startSlowBackup(user);

        assertThat(lab.kubectl("get", "jobs,pods,secrets,configmaps", "-n", "kube-system", "--output=yaml"))
                .contains("jangada.dev/job")
                .doesNotContain(
                        JOB_SECRET, Base64.getEncoder().encodeToString(JOB_SECRET.getBytes(StandardCharsets.UTF_8)));
        CommandResult prune = user.run("backup", "prune", "--yes");
        assertThat(prune.stderr()).contains("volume-data has been in use by");
        String pod = lab.kubectl(
                "get",
                "pods",
                "-n",
                "kube-system",
                "-l",
                "jangada.dev/job",
                "--output=jsonpath={.items[0].metadata.name}");
        var _ = lab.tryKubectl(
                        "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"" + pod
                                + "\"}}",
                        "create",
                        "--raw=/api/v1/namespaces/kube-system/pods/" + pod + "/eviction",
                        "--filename=-")
                .orFail();

        int exit = backup.waitFor();
        assertThat(user.output()).contains("The Job on node node2 was interrupted");
        assertThat(exit).isZero();
        assertNothingIsLeft("evicted");
        user.succeeds("backup", "prune", "--yes");
        lab.deleteNamespace("evicted");
        user.restore();
        lab.awaitReady("evicted", "files");
        assertThat(lab.exec("evicted", "files", CHECKSUMS)).isEqualTo(files);
    }

    /** The read takes 150 s, and the node ends a command after 90 s without a heartbeat. Two nodes share the bandwidth of workers. */
    @ParameterizedTest
    @CsvSource({"bucket, 600kB", "directory, 300kB"})
    void aSlowReadGetsHeartbeats(String storage, String bandwidth, @TempDir Path folder) throws IOException {
        String namespace = "slow-" + storage;
        JobsWorkstation user = withFiles(namespace, "local-path", 43, folder);
        if (storage.equals("directory")) {
            user = JobsWorkstation.withDirectory(lab, namespace, Files.createDirectory(folder.resolve(storage)));
        }
        user.useJobs("bandwidth: " + bandwidth + ", ", "");

        assertThat(user.backup()).isGreaterThan(43 << 20);

        assertNothingIsLeft(namespace);
        lab.deleteNamespace(namespace);
    }

    @Test
    void theJobOfAKilledCoordinatorEndsByItself(@TempDir Path folder) throws Exception {
        JobsWorkstation user = withFiles("killed", "local-path", 60, folder);
        startSlowBackup(user).destroyForcibly().waitFor();

        Wait.until(TIMEOUT, () -> jobs().isEmpty(), () -> new LabException("the Job is still there:\n" + jobs()));
        assertThat(worker.run("pgrep", "-f", "volume-worker").exit()).isEqualTo(1);
        user.useJobs("", "");
        user.succeeds("backup", "create");
        user.succeeds("backup", "prune", "--yes");
        user.succeeds("backup", "verify", "latest", "--volumes");
        assertNothingIsLeft("killed");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aLostNodeIsAGapWithItsReason(@TempDir Path folder) throws Exception {
        JobsWorkstation user = withFiles("power-cut", "local-path", 60, folder);
        Process backup = startSlowBackup(user);
        worker.cutPower();

        int exit = backup.waitFor();
        assertThat(user.output()).contains("Node node2 is not ready");
        assertThat(exit).isEqualTo(3);
        assertThat(s3.objects("power-cut", "r/volume-data/locks/")).isEmpty();
        worker.boot();
        Wait.until(TIMEOUT, () -> jobs().isEmpty(), () -> new LabException("the Job is still there:\n" + jobs()));
    }

    /** Returns when the Job has uploaded its first pack. */
    private Process startSlowBackup(JobsWorkstation user) throws IOException {
        user.useJobs("bandwidth: 2MB, ", "");
        Process backup = user.start("backup", "create");
        Wait.until(
                TIMEOUT,
                () -> !backup.isAlive()
                        || !s3.objects(user.namespace(), "r/volume-data/data/").isEmpty(),
                () -> new LabException("no Job is reading:\n" + lab.diagnosis()));
        assertThat(backup.isAlive()).as(user.output()).isTrue();
        return backup;
    }

    private JobsWorkstation withFiles(String namespace, String storageClass, int mebibytes, Path folder)
            throws IOException {
        lab.apply(
                namespace,
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Mi}}}}"
                        .formatted(storageClass));
        startPod(namespace);
        lab.exec(
                namespace,
                "files",
                "cd /data && dd if=/dev/urandom of=large bs=1M count=" + mebibytes
                        + " && echo text >note && chown 1234 note && chmod 640 note");
        return JobsWorkstation.withBucket(lab, namespace, folder, s3);
    }

    private void startPod(String namespace) {
        lab.apply(namespace, """
    apiVersion: v1
    kind: Pod
    metadata: {name: files}
    spec:
      nodeSelector: {kubernetes.io/hostname: node2}
      tolerations: [{operator: Exists}]
      terminationGracePeriodSeconds: 40
      containers: [{name: shell, image: '%s', volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
    """.formatted(VolumeLab.SHELL_IMAGE));
        lab.awaitReady(namespace, "files");
    }

    private String jobs() {
        return lab.kubectl("get", "jobs,pods", "--all-namespaces", "-l", "jangada.dev/temporary", "--output=name")
                .strip();
    }

    private void assertNothingIsLeft(String namespace) {
        assertThat(jobs()).isEmpty();
        if (!namespace.equals("directory")) {
            assertThat(s3.objects(namespace, "r/volume-data/locks/")).isEmpty();
        }
    }

    /** It comes late, because it changes the network of node1. */
    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aDrillIsolatesAndProbesAWorkloadThroughAJob(@TempDir Path folder) throws IOException {
        PodNetwork.install(lab);

        JobsWorkstation user = JobsWorkstation.withBucket(lab, "drilled", folder, s3);
        lab.apply("drilled", """
                apiVersion: v1
                kind: Pod
                metadata:
                  name: site
                  annotations: {jangada.dev/drill-check: "grep -qx 0x1002 /sys/class/net/eth0/flags"}
                spec:
                  nodeSelector: {kubernetes.io/hostname: node1}
                  containers:
                    - name: site
                      image: %s
                      imagePullPolicy: Never
                      command: [httpd, -f, -h, /data]
                      readinessProbe: {httpGet: {path: /index.html, port: 80}, periodSeconds: 1}
                      lifecycle: {postStart: {exec: {command: [sh, -c, echo hello >/data/index.html]}}}
                      volumeMounts: [{name: data, mountPath: /data}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(VolumeLab.SHELL_IMAGE));
        lab.awaitReady("drilled", "site");

        assertThat(user.backup()).isPositive();

        assertThat(user.succeeds(
                        "backup",
                        "drill",
                        "--workloads=drilled/site",
                        "--etcd-binary=" + Parts.path("etcd"),
                        "--api-server-binary=" + Parts.path("kube-apiserver")))
                .containsIgnoringWhitespaces(
                        "the application started. Its files have no database that a drill can check.",
                        "The command in jangada.dev/drill-check succeeded.");
    }
}
