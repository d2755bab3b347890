package dev.jangada.cli.volumes;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Excluded paths, mounts and owners in {@code hostPath} volumes on a real node. Each test has its own namespace. */
@Tag("nightly")
@Tag("volumes")
@Standalone
@Tag("root")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(1200)
@SuppressWarnings("NullAway.Init") // start(), createRepository() and JUnit set the fields
final class NodeDirectoriesTest {
    private VolumeLab lab;
    private VolumeTrial trial;
    private String namespace;
    private String directory;
    private int namespaces;

    @TempDir
    Path folder;

    @BeforeAll
    void start() {
        lab = VolumeLab.start(0);
    }

    @BeforeEach
    void createRepository() throws IOException {
        namespace = "shop" + ++namespaces;
        directory = "/srv/" + namespace;
        trial = VolumeTrial.create(lab, namespace, folder, "never");
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @Test
    void excludedPathsAreNeitherStoredNorChangedAndAMountIsAGapUntilItIsExcluded() throws IOException {
        setting("excludePaths: ['**/*.tmp']");
        createVolume();
        inVolume("mkdir cache disk; mount -t tmpfs disk disk; echo old | tee table a.tmp cache/page disk/rows");
        assertThat(backup(3).path("gaps").findValuesAsText("code")).containsExactly("mounts-not-read");

        lab.kubectl("annotate", "pvc/data", "-n", namespace, "jangada.dev/exclude-paths=cache,disk");
        backup(0);
        JsonNode listing = run(0, "volumes", "ls", "data", "-R", "-n", namespace, "-ojson");
        assertThat(listing.path("entries").findValuesAsText("path")).containsExactly("table");
        assertThat(listing.path("excludedPaths")).map(JsonNode::asText).containsExactly("**/*.tmp", "cache", "disk");

        inVolume("echo new | tee table extra a.tmp cache/page disk/rows");
        String id = restoreVolume(0).path("id").asText();
        assertThat(contents()).containsExactly("a.tmp:new", "cache/page:new", "disk/rows:new", "table:old");

        inVolume("echo later | tee a.tmp b.tmp cache/page");
        trial.succeeds("restore", "undo", id, "--yes");
        assertThat(contents())
                .containsExactly(
                        "a.tmp:later", "b.tmp:later", "cache/page:later", "disk/rows:new", "extra:new", "table:new");
    }

    @Test
    void anAllowedSystemPathIsFilledIfItHasOnlyDirectories() throws IOException {
        directory = "/usr/share/" + namespace;
        setting("allowHostPaths: [" + directory + "]");
        createVolume();
        inVolume("mkdir html; echo page >html/index");
        backup(0);
        lab.kubectl("delete", "pv", namespace, "--wait=false");
        lab.deleteNamespace(namespace);
        inVolume("rm html/index; mkdir lost+found");

        trial.restore();

        assertThat(contents()).containsExactly("html/index:page");
    }

    @Test
    void aMissingDiskIsRefusedUntilThatIsConfirmedAndALostOwnerIsAPartialRestore() {
        createVolume();
        onNode("mount -t tmpfs disk " + directory);
        inVolume("echo rows >table; chown 999:999 table; chmod 600 table");
        backup(0);
        onNode("umount " + directory);

        String confirmation = "touch /run/jangada-no-disk-srv-" + namespace;
        assertThat(restoreVolume(3).toString()).contains(confirmation);
        assertThat(inVolume("ls -A")).isEmpty();

        onNode(confirmation);
        String dropIn = "/etc/systemd/system/ssh.service.d/fake-storage-without-owners.conf";
        String restart = "systemctl daemon-reload; systemctl restart ssh";
        lab.cluster().host("node1").write(dropIn, "[Service]\nCapabilityBoundingSet=~CAP_CHOWN\n");
        JsonNode partial;
        try {
            onNode(restart);
            partial = restoreVolume(3);
        } finally {
            onNode("rm " + dropIn + "; " + restart);
        }
        assertThat(partial.toString()).contains("belongs to 0:0 instead of 999:999");

        trial.succeeds("restore", "resume", partial.path("id").asText());
        assertThat(inVolume("setpriv --reuid 999 --regid 999 --clear-groups cat table"))
                .isEqualTo("rows");
    }

    private void setting(String line) throws IOException {
        Files.writeString(folder.resolve("jangada.yaml"), "  " + line + "\n", APPEND);
    }

    private void createVolume() {
        onNode("mkdir -m 755 " + directory);
        lab.apply(namespace, """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %s}
                spec:
                  accessModes: [ReadWriteOnce]
                  capacity: {storage: 8Mi}
                  claimRef: {namespace: %1$s, name: data}
                  hostPath: {path: %s}
                  nodeAffinity:
                    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}]}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 8Mi}}, storageClassName: '', volumeName: %1$s}
                """.formatted(namespace, directory));
        lab.kubectl("wait", "pvc/data", "-n", namespace, "--for=jsonpath={.status.phase}=Bound", "--timeout=5m");
    }

    private String onNode(String script) {
        return lab.cluster().host("node1").shell(script).strip();
    }

    private String inVolume(String script) {
        return onNode("cd " + directory + "\n" + script);
    }

    private List<String> contents() {
        return inVolume("grep -r . | LC_ALL=C sort").lines().toList();
    }

    private JsonNode backup(int exitCode) {
        return run(exitCode, "backup", "create", "--no-etcd", "--no-hosts", "--volumes", "-ojson")
                .path("volumes");
    }

    private JsonNode restoreVolume(int exitCode) {
        return run(exitCode, "volumes", "restore", "data", "-n", namespace, "--from=backup:latest", "--yes", "-ojson");
    }

    private JsonNode run(int exitCode, String... words) {
        CliResult result = trial.backups().run(words);
        System.out.printf("$ jangada %s%n%s%s%n", String.join(" ", words), result.err(), result.out());
        assertThat(result.code())
                .as(() -> result.err() + result.out() + lab.diagnosis())
                .isEqualTo(exitCode);
        return BackupFixture.json(result.out());
    }
}
