package dev.jangada.dist;

import static dev.jangada.dist.ScheduledBackups.RECORDER;
import static dev.jangada.dist.ScheduledBackups.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The Debian package on kubeadm hosts, under their systemd. Three protections fail at once and nobody reacts for five nights, which is longer than
 * the retention rules keep backups. The test prints what the administrator sees.
 */
@Tag("nightly")
@Tag("setup")
@Tag("lab")
@Tag("root")
@Timeout(3600)
final class UnattendedTest {

    private static final String STATUS = "status --timeout 120s";

    private static final String DISK = "/mnt/disk";
    private static final String FILES = "cd " + DISK + " && find . -type f | sort | xargs -r sha256sum";
    private static final String KEYS = "sha256sum /var/lib/kubelet/pki/* /etc/kubernetes/pki/*";
    private static final List<String> BROKEN = List.of("host-files", "volumes", "continuous-backup");

    private VolumeLab lab;
    private PackageHost node1;
    private PackageHost node2;
    private ScheduledBackups backups;

    @SuppressWarnings("NullAway.Init") // the method below fills the fields in
    UnattendedTest() {}

    @BeforeEach
    void start() {
        lab = VolumeLab.start(1);
        node1 = new PackageHost(lab.cluster().host("node1"));
        node2 = new PackageHost(lab.cluster().host("node2"));
        backups = new ScheduledBackups(node1);
    }

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void theLastGoodCopiesOutliveFiveBadNights() throws IOException {
        install();
        createVolume();
        backups.jangada("schedule install --continuous");
        backups.await(
                "the first backup of the recorder",
                () -> backups.tryJangada("backup show").exit() == 0);
        // Written after that backup, which the recorded changes keep.
        node2.must("ssh-keygen -q -t ed25519 -N '' -f /etc/kubernetes/pki/node.key");
        String keys = node2.must(KEYS);
        String files = node1.must(FILES);
        backups.night();
        String good =
                json(backups.jangada("backup show -o json")).path("id").asText().substring(0, 8);
        backups.jangada(STATUS);
        assertThat(BROKEN)
                .allSatisfy(layer -> assertThat(
                                protection().path(layer).path("state").asText())
                        .isEqualTo("on"));
        assertThat(notifications()).isEmpty();
        lab.kubectl("create", "configmap", "orders", "-n", "shop", "--from-literal=last=4711");
        String revision =
                lab.kubectl("get", "configmap", "orders", "-n", "shop", "-o", "jsonpath={.metadata.resourceVersion}");
        backups.await(
                "the recorded change",
                () -> backups.tryJangada("get configmap orders -n shop --from backup:@" + revision)
                                .exit()
                        == 0);

        node1.must("umount " + DISK);
        node2.must("systemctl stop ssh");
        node1.host().write("/run/systemd/system/" + RECORDER + ".d/dead.conf", "[Service]\nRestart=no\n");
        node1.must("systemctl daemon-reload && systemctl kill --signal=KILL " + RECORDER);
        Instant overdue = Instant.now().plus(Duration.ofMinutes(2));
        lab.kubectl("delete", "configmap", "orders", "-n", "shop");
        backups.night();
        // The nights follow each other at once, and a recorder may be silent for two minutes.
        backups.await(
                "the recorder to be overdue",
                () -> Instant.now().isAfter(overdue)
                        && protection().at("/continuous-backup/state").asText().equals("failing"));
        for (int night = 2; night <= 5; night++) {
            backups.night();
        }

        List<JsonNode> notifications = notifications();
        notifications.forEach(notification -> System.out.println(notification.toPrettyString()));
        CommandResult status = backups.show(STATUS);
        backups.jangada("backup list");
        backups.jangada("backup forget --dry-run");
        assertThat(notifications)
                .noneMatch(notification -> notification.path("state").asText().equals("ok"));
        assertThat(notifications)
                .extracting(notification -> notification.path("topic").asText())
                .contains("recorder");
        assertThat(notifications.toString()).contains("shop/uploads", "node2");
        assertThat(status.exit()).isEqualTo(3);
        assertThat(status.stdout()).contains("shop/uploads", "node2", good, "lacks a configured part");
        assertThat(backups.tryJangada("schedule status").stdout()).containsPattern("step verify +done .*objects");
        JsonNode protection = protection();
        assertThat(BROKEN)
                .allSatisfy(
                        layer -> assertThat(protection.path(layer).path("state").asText())
                                .as(layer)
                                .isEqualTo("failing"));
        assertThat(json(backups.jangada("backup list -o json")).path("backups").size())
                .as("of 7 backups, some were removed")
                .isLessThan(7);

        mountEmptyDisk();
        backups.jangada("volumes restore shop/uploads --yes --from backup:" + good);
        assertThat(node1.must(FILES)).hasLineCount(50).isEqualTo(files);

        node2.must("rm /var/lib/kubelet/pki/* /etc/kubernetes/pki/* && systemctl start ssh");
        backups.jangada("hosts restore --host node2 --yes --from backup:" + good);
        assertThat(node2.must(KEYS)).contains("kubelet.key", "node.key").isEqualTo(keys);

        String last = json(backups.jangada("backup incidents -o json"))
                .at("/recorded/until")
                .asText();
        backups.jangada("restore -n shop --no-volumes --yes --from backup:@" + last);
        assertThat(lab.kubectl("get", "configmap", "orders", "-n", "shop", "-o", "jsonpath={.data.last}"))
                .isEqualTo("4711");
    }

    private void install() throws IOException {
        node1.installPackage();
        backups.configure(lab.cluster(), """
                selection: {includeWorkers: always}
                volumes: true
                retention: {keepLast: 2}
                """);

        backups.jangada("notify test");
        assertThat(notifications()).hasSize(1);
        node1.must(": >/var/log/notifications");
    }

    private void createVolume() {
        mountEmptyDisk();
        node1.must("for i in $(seq 50); do head -c 40k /dev/urandom >" + DISK + "/invoice-$i.pdf; done");
        lab.apply("shop", """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec:
                  capacity: {storage: 1Gi}
                  accessModes: [ReadWriteOnce]
                  local: {path: %s}
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: uploads}
                spec: {accessModes: [ReadWriteOnce], storageClassName: "", volumeName: disk, resources: {requests: {storage: 1Gi}}}
                """.formatted(DISK));
        lab.kubectl("wait", "pvc/uploads", "-n", "shop", "--for=jsonpath={.status.phase}=Bound", "--timeout=300s");
    }

    /** Its files are gone when it is unmounted, so only a backup can bring them back. */
    private void mountEmptyDisk() {
        node1.must("mkdir -p " + DISK + " && mount -t tmpfs disk " + DISK);
    }

    private JsonNode protection() {
        return json(backups.tryJangada(STATUS + " -o json").stdout()).path("protection");
    }

    private List<JsonNode> notifications() throws IOException {
        return Json.mapper()
                .readerFor(JsonNode.class)
                .<JsonNode>readValues(node1.host().read("/var/log/notifications"))
                .readAll();
    }
}
