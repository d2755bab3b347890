package dev.jangada.cli.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A replicated store on two nodes, and volumes whose protection file times alone do not show. */
@Tag("release")
@Tag("applications")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
final class ApplicationsTest {

    private static final List<String> NODES_OF_MEMBERS = List.of("node1", "node2", "node2");

    private final VolumeLab lab = VolumeLab.start(1);

    @AfterAll
    void stop() {
        lab.close();
    }

    private static void setPause(Path folder, String setting) throws IOException {
        Path file = folder.resolve("jangada.yaml");
        Files.writeString(file, Files.readString(file).replace("  pause: false\n", "") + "  " + setting + "\n");
    }

    /** Backs up, and returns {@code NAME CONSISTENCY} for each volume, with a mark if it is not protected. */
    private static List<String> backUp(VolumeTrial trial, int exitCode) {
        return trial.backup(exitCode).values().stream()
                .map(volume -> volume.path("name").asText() + " "
                        + volume.path("consistency").asText()
                        + (volume.path("unprotected").asBoolean() ? "!" : ""))
                .sorted()
                .toList();
    }

    private static String findings(VolumeTrial trial) {
        return BackupFixture.json(trial.backups()
                        .run("status", "--timeout=120s", "--output=json")
                        .out())
                .path("findings")
                .toString();
    }

    @Test
    void deletedKeysReturnOnlyIfAllMembersOfAnEtcdAreRestored(@TempDir Path folder) throws IOException {
        startEtcd();
        VolumeTrial trial = VolumeTrial.create(lab, "store", folder, "never");
        setPause(folder, "maxPause: 15s");
        etcdctl(0, "put", "order/1", "paid");
        SystemdHost node = lab.cluster().host("node1");
        var _ = node.shell("systemd-run --unit=writer sh -c 'while sleep 0.1; do %s --endpoints=%s put tick tock; done'"
                .formatted(lab.cluster().share("etcdctl"), url(0, 12000)));

        assertThat(backUp(trial, 3)).containsExactly("data-etcd-0 live!", "data-etcd-1 live!", "data-etcd-2 live!");
        assertThat(findings(trial)).contains("kubectl annotate pvc -n store data-etcd-0 jangada.dev/pause=true");
        lab.kubectl("annotate", "pvc", "--all", "-n", "store", "jangada.dev/pause=true");
        assertThat(backUp(trial, 0)).containsExactly("data-etcd-0 paused", "data-etcd-1 paused", "data-etcd-2 paused");
        var _ = node.shell("systemctl stop writer");
        etcdctl(0, "del", "order/1");

        trial.exits(5, "volumes", "restore", "store/data-etcd-1", "--from=backup:latest", "--yes");
        assertThat(trial.succeeds(
                        "volumes", "restore", "store/data-etcd-1", "--from=backup:latest", "--yes", "--force"))
                .containsIgnoringWhitespaces("The other replicas", "--workload statefulset/etcd -n store");
        assertThat(orders()).containsOnly("");

        // The undo finds this copy by itself.
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "copies: [{name: disk, url: '" + folder.resolve("disk") + "'}]\n",
                StandardOpenOption.APPEND);
        trial.succeeds("repository", "init", "--repository=disk");
        trial.succeeds("backup", "copy");
        String report = trial.succeeds(
                "volumes",
                "restore",
                "--workload=statefulset/etcd",
                "-n",
                "store",
                "--from=backup:latest",
                "--repository=disk",
                "--yes");
        etcdctl(2, "put", "order/2", "new");
        assertThat(orders()).containsOnly("paid\nnew\n");

        trial.succeeds("restore", "undo", report.replaceFirst("(?s).*restore undo (\\S+).*", "$1"), "--yes");
        assertThat(orders()).containsOnly("");
        lab.deleteNamespace("store");
    }

    /** Pods on two nodes reach each other only with the network of their hosts. */
    private void startEtcd() {
        var peers = new ArrayList<String>();
        for (int member = 0; member < NODES_OF_MEMBERS.size(); member++) {
            peers.add("m" + member + "=" + url(member, 13000));
            createPvc("store", "data-etcd-" + member, NODES_OF_MEMBERS.get(member));
        }
        lab.kubectl("wait", "pvc", "--all", "-n", "store", "--for=jsonpath={.status.phase}=Bound", "--timeout=5m");
        String image = lab.kubectl(
                "get", "pod", "etcd-node1", "-n", "kube-system", "--output=jsonpath={.spec.containers[0].image}");
        lab.apply("store", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: etcd}
                spec:
                  replicas: 3
                  podManagementPolicy: Parallel
                  selector: {matchLabels: {app: etcd}}
                  template:
                    metadata: {labels: {app: etcd}}
                    spec:
                      hostNetwork: true
                      containers:
                        - name: etcd
                          image: %s
                          command: [etcd, --name=m$(N), --data-dir=/data/etcd, '--initial-cluster=%s',
                            '--listen-client-urls=http://$(IP):1200$(N)', '--advertise-client-urls=http://$(IP):1200$(N)',
                            '--listen-peer-urls=http://$(IP):1300$(N)', '--initial-advertise-peer-urls=http://$(IP):1300$(N)']
                          env:
                            - {name: IP, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
                            - {name: 'N', valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}}
                          volumeMounts: [{name: data, mountPath: /data}]
                  volumeClaimTemplates:
                    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
                """.formatted(image, String.join(",", peers)));
        assertThat(orders()).containsOnly("");
    }

    private void createPvc(String namespace, String name, String node) {
        lab.apply(namespace, """
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, annotations: {volume.kubernetes.io/selected-node: %s}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(name, node));
    }

    private String url(int member, int firstPort) {
        return "http://" + lab.cluster().host(NODES_OF_MEMBERS.get(member)).address() + ":" + (firstPort + member);
    }

    /** Waits until a member answers. */
    private String etcdctl(int member, String... arguments) {
        lab.awaitReady("store", "etcd-" + member);
        return lab.cluster()
                .host("node1")
                .shell("for try in $(seq 20); do %s --endpoints=%s %s && exit; sleep 2; done; false"
                        .formatted(lab.cluster().share("etcdctl"), url(member, 12000), String.join(" ", arguments)));
    }

    /** What each member has. */
    private List<String> orders() {
        return IntStream.range(0, NODES_OF_MEMBERS.size())
                .mapToObj(member -> etcdctl(member, "get", "--prefix", "order/", "--print-value-only"))
                .toList();
    }

    @Test
    void anUnknownStoreNeedsAPauseAndNoPauseHelpsADatabaseOutsideItsPvc(@TempDir Path folder) throws IOException {
        lab.installPostgres();
        // The emptyDir stands in for the VOLUME of the official image.
        lab.apply(
                "mixed",
                Postgres.manifest("local-path")
                        .replace(
                                "{name: data, mountPath: /var/lib/postgresql/data}",
                                "{name: data, mountPath: /var/lib/postgresql}\n            - {name: image, mountPath: /var/lib/postgresql/data}")
                        .replace(
                                "      containers:",
                                "      volumes: [{name: image, emptyDir: {}}]\n      containers:"));
        startWriter("log", "date >>/data/file");
        startWriter("pages", "echo $RANDOM 1<>/data/file");
        lab.awaitReady("mixed", Postgres.POD);
        VolumeTrial trial = VolumeTrial.create(lab, "mixed", folder, "never");
        setPause(folder, "pause: false");

        assertThat(backUp(trial, 3)).containsExactly("data-db-0 live!", "log live", "pages live!");
        assertThat(findings(trial)).contains("no data directory in any PVC");
        assertThat(trial.succeeds("backup", "show", "latest")).containsIgnoringWhitespaces("overwritten in place");

        setPause(folder, "maxPause: 15s");
        assertThat(backUp(trial, 3)).containsExactly("data-db-0 live!", "log paused", "pages paused");
        assertThat(trial.backups()
                        .run("volumes", "restore", "--all", "-n", "mixed", "--from=backup:latest", "--yes")
                        .code())
                .isEqualTo(5);
        assertThat(trial.succeeds(
                        "volumes", "restore", "--all", "-n", "mixed", "--from=backup:latest", "--dry-run", "--force"))
                .containsIgnoringWhitespaces("mixed/data-db-0 is not protected", "no data directory in any PVC");

        lab.kubectl("create", "quota", "no-pods", "--hard=pods=0", "-n", "mixed");
        CliResult refused = trial.backups()
                .run(
                        "volumes",
                        "restore",
                        "mixed/data-db-0",
                        "--from=backup:latest",
                        "--wait-for-volumes=5s",
                        "--yes",
                        "--force");
        assertThat(refused.code()).isEqualTo(3);
        assertThat(refused.out()).containsIgnoringWhitespaces("has not changed the files of any volume");
        lab.deleteNamespace("mixed");
    }

    private void startWriter(String name, String write) {
        createPvc("mixed", name, "node2");
        lab.apply("mixed", """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  containers:
                    - {name: app, image: '%s', volumeMounts: [{name: data, mountPath: /data}],
                       command: [sh, -c, 'trap exit TERM; seq 9999 >/data/file; while sleep 0.02; do %s; done']}
                  volumes: [{name: data, persistentVolumeClaim: {claimName: %1$s}}]
                """.formatted(name, VolumeLab.SHELL_IMAGE, write));
        lab.awaitReady("mixed", name);
    }
}
