package dev.jangada.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.storage.AttachedDisks;
import dev.jangada.lab.storage.Postgres;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real RBD images are lost: some, and then all together with the hosts. Only commands of Jangada bring the applications back. */
@Tag("nightly")
@Tag("attached-disks")
@Tag("lab")
@Tag("root")
@Timeout(3000)
class LostStorageTest {

    private static final String CLAIM =
            "spec: {accessModes: [ReadWriteOnce], storageClassName: %s, resources: {requests: {storage: 64Mi}}}";

    /** A start on an empty volume leaves a file, and a volume with files is never replaced. */
    private static final String WORKLOAD = """
            apiVersion: apps/v1
            kind: %s
            metadata: {name: app}
            spec:
              selector: {matchLabels: {app: app}}
              template:
                metadata: {labels: {app: app}}
                spec:
                  terminationGracePeriodSeconds: 2
                  containers:
                  - name: main
                    image: "%s"
                    command: [sh, -c, "[ -s /data/file ] || echo empty >/data/file; exec sleep 1d"]
                    volumeMounts: [{name: data, mountPath: /data}]
            """;

    private static final List<String> PODS = List.of("store app-0", "store app-1", "store app-2", "web deployment/app");

    @TempDir
    private Path folder;

    private VolumeLab lab = VolumeLab.start(0);

    @AfterEach
    void stop() {
        lab.close();
    }

    @Test
    void theApplicationsRunAgainWithTheirData() throws IOException {
        AttachedDisks disks = AttachedDisks.install(lab, 1);
        deploy();
        Workstation station = workstation("old", "");
        station.must("jangada setup --cluster production --no-schedule --yes --kubeconfig %s -r %s"
                .formatted(lab.cluster().kubeconfig(), folder.resolve("backups")));
        PODS.forEach(pod -> exec(pod, "echo newer >/data/file; sync"));

        KernelHost node = lab.cluster().kernelHosts().getFirst();
        node.cutPower();
        List<String> lost = Stream.of("shop data-db-0", "store data-app-1", "web data")
                .map(pvc -> lab.kubectl(("get pvc --output=jsonpath={.spec.volumeName} -n " + pvc).split(" ", -1)))
                .toList();
        lost.forEach(disks::lose);
        node.boot();
        station.must(
                "jangada volumes restore --lost --storage-class rbd-ext4,retained --from backup:latest --yes --wait-for-pods 5m");

        assertData("newer", "stored", "newer", "stored");
        assertThat(lab.kubectl("get", "pv", "--output=jsonpath={.items[?(@.status.phase==\"Released\")].metadata.name}")
                        .split(" ", -1))
                .containsExactlyInAnyOrderElementsOf(lost);
        assertThat(disks.held()).isEmpty();

        String kubeconfig = Files.readString(lab.cluster().kubeconfig());
        String sheet = station.sheet();
        lab = lab.reinstall();
        var _ = AttachedDisks.install(lab, 1);
        lab.installPostgres();
        Workstation fresh = workstation("new", Workstation.passphrase(sheet));
        fresh.must(Workstation.command(sheet, "setup -r") + " --yes");
        CommandResult recovery = fresh.run(Workstation.command(sheet, "recover run") + " --yes");
        assertThat(recovery.exit()).isEqualTo(3);
        Files.writeString(lab.cluster().kubeconfig(), kubeconfig);
        // Outside the lab, the sidecars are Pods, which get new tokens by themselves.
        var _ = lab.cluster().host("node1").shell("systemctl restart 'fake-rbd-*'");
        recovery.stdout()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("jangada volumes restore --lost"))
                .distinct()
                .forEach(command -> fresh.must(command + " --yes --wait-for-pods 5m"));

        assertData("stored", "stored", "stored", "stored");
    }

    private void deploy() {
        lab.installPostgres();
        ObjectNode retained = lab.cluster().api().get("/apis/storage.k8s.io/v1/storageclasses/rbd-ext4");
        retained.put("reclaimPolicy", "Retain").putObject("metadata").put("name", "retained");
        lab.apply("default", retained.toString());
        var database = new Postgres(lab, "shop");
        database.create("rbd-ext4");
        lab.apply(
                "store",
                WORKLOAD.formatted("StatefulSet", VolumeLab.SHELL_IMAGE) + """
                  replicas: 3
                  podManagementPolicy: Parallel
                  volumeClaimTemplates: [{metadata: {name: data}, %s}]
                """.formatted(CLAIM.formatted("rbd-ext4")));
        lab.apply(
                "web",
                WORKLOAD.formatted("Deployment", VolumeLab.SHELL_IMAGE) + """
                      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                ---
                {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, %s}
                """.formatted(CLAIM.formatted("retained")));
        lab.awaitReady("shop", Postgres.POD);
        database.query("CREATE TABLE invoices AS SELECT generate_series(1, 5000)");
        Stream.of("store", "web")
                .forEach(namespace -> lab.kubectl(
                        "wait", "pods", "--all", "-n", namespace, "--for=condition=Ready", "--timeout=300s"));
        PODS.forEach(pod -> exec(pod, "echo stored >/data/file"));
    }

    private void assertData(String... expected) {
        assertThat(new Postgres(lab, "shop").query("SELECT count(*) FROM invoices"))
                .isEqualTo("5000");
        assertThat(PODS).map(pod -> exec(pod, "cat /data/file")).containsExactly(expected);
    }

    private String exec(String pod, String script) {
        String[] words = pod.split(" ", -1);
        return lab.exec(words[0], words[1], script).strip();
    }

    private Workstation workstation(String name, String passphrase) throws IOException {
        return new Workstation(
                folder.resolve(name), lab.cluster().privateKey(), lab.cluster().knownHosts(), passphrase);
    }
}
