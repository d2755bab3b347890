package dev.jangada.cli.volumes.data;

import static dev.jangada.cli.backup.BackupFixture.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.serve.RunningPages;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Puts files back beside a Pod that cannot be stopped, with a real API server and a real sshd. The test does the kubelet's part. */
@Tag("release")
@Tag("volume-restore")
@Tag("root")
@Standalone
class PutBackCommandTest {

    @SuppressWarnings("InlineFormatString") // It would hide the steps.
    private static final String OBJECTS = """
        {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"shop"}}
        {"apiVersion":"v1","kind":"ServiceAccount","metadata":{"name":"default","namespace":"shop"}}
        {"apiVersion":"v1","kind":"Node","metadata":{"name":"node1"},"status":{"conditions":[{"type":"Ready","status":"True"}]}}
        {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"data"},"spec":{"accessModes":["ReadWriteOnce"],"capacity":{"storage":"1Gi"},"hostPath":{"path":"%s"}}}
        {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data","namespace":"shop"},"spec":{"volumeName":"data","accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"app","namespace":"shop"},"spec":{"nodeName":"node1","containers":[{"name":"c","image":"c"}],"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"data"}}]}}
        """;

    @Test
    void filesReturnAndLeaveAgainWhileThePodRuns(@TempDir Path folder) throws IOException {
        Path volume = folder.resolve("volume");
        Files.createDirectories(volume.resolve("docs"));
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager());
                SshServer node = SshServer.start()) {
            BackupFixture fixture = start(cluster, node, folder);
            var stored = new StoredVolumes(fixture);
            for (Map.Entry<Integer, Map<String, String>> night : new TreeMap<>(Map.of(
                            -4, Map.of("docs/ancient", "x"),
                            -3, Map.of("docs/invoice", "draft", "conf", "a\n"),
                            -2, Map.of("docs/invoice", "final", "docs/brief", "b", "conf", "a\n"),
                            -1, Map.of("conf", "a\n")))
                    .entrySet()) {
                var _ = stored.backUpFiles(
                        Instant.now().plus(Duration.ofDays(night.getKey())), Map.of("shop/data", night.getValue()), 0);
            }
            Files.writeString(volume.resolve("conf"), "b\n");
            Function<String, CliResult> run = words -> fixture.run(words.split(" "));

            CliResult restored = fixture.suggestions()
                    .run(fixture.must("volumes", "find", "invoice").strip());

            assertThat(restored.code()).as(restored.out() + restored.err()).isZero();
            assertThat(volume.resolve("docs/invoice")).hasContent("final");

            CliResult diff = run.apply("volumes diff data backup:latest live --text");
            assertThat(diff.out().lines()).as(diff.err()).contains("    +b", "+ docs/invoice  5 B");

            undoNewest(fixture);
            assertThat(volume.resolve("docs")).isEmptyDirectory();

            assertThat(fixture.must(
                            "volumes",
                            "restore",
                            "shop/data",
                            "--from=backup:latest",
                            "--path=docs",
                            "--deleted-since=60h",
                            "--yes"))
                    .contains("lacks 2 files");
            assertThat(volume.resolve("docs").toFile().list()).containsExactlyInAnyOrder("brief", "invoice");
            assertThat(volume.resolve("docs/invoice")).hasContent("final");

            CliResult overwrite = run.apply("volumes restore shop/data --from=backup:latest --path=conf --yes");
            assertThat(overwrite.code()).as("it would have to stop the Pod").isNotZero();
            fixture.must("volumes", "restore", "shop/data", "--from=backup:latest", "--path=conf", "--beside", "--yes");
            assertThat(volume).isDirectoryContaining("glob:**/conf.backup-*");
            undoNewest(fixture);
            assertThat(volume.toFile().list()).containsExactlyInAnyOrder("conf", "docs");
            assertThat(volume.resolve("conf")).hasContent("b");
            putsBackInTheWebUi(fixture, volume);
            assertThat(cluster.api().get("/api/v1/namespaces/shop/pods").findValues("deletionTimestamp"))
                    .isEmpty();
        }
    }

    private static void putsBackInTheWebUi(BackupFixture fixture, Path volume) {
        try (RunningPages pages = fixture.serve("--allow-changes")) {
            String found = "/volumes/find?pattern=ancient";
            pages.await(found, "docs/ancient", "deleted between");
            String form = "/volumes/files?volume=shop%2Fdata";
            String copy = "copy=" + pages.chosen(found);
            assertThatThrownBy(() -> pages.submit(found, form, copy + "&mode=REPLACE"))
                    .hasMessageContaining("Nothing is selected");

            String restore = pages.submit(found, form, copy + "&mode=MISSING&directory=docs&path.7=ancient");
            pages.await(restore, "lacks 1 file");
            pages.submit(restore + "/confirm", restore + "/confirm", "");
            pages.await(restore, "Wrote and verified the data of 1 volume.", "Plan undo");

            assertThat(volume.resolve("docs/ancient")).hasContent("x");
        }
    }

    private static void undoNewest(BackupFixture fixture) {
        String id =
                Collections.max(json(fixture.must("restore", "list", "-ojson")).findValuesAsText("id"));
        fixture.must("restore", "undo", id, "--yes");
    }

    private static BackupFixture start(ControlPlane cluster, SshServer node, Path folder) throws IOException {
        OBJECTS.formatted(folder.resolve("volume")).lines().forEach(object -> cluster.apply(json(object)));
        Map.of("pvc/data", "Bound", "pod/app", "Running")
                .forEach((object, phase) -> cluster.kubectl(
                                "patch",
                                object,
                                "-n",
                                "shop",
                                "--subresource=status",
                                "--type=merge",
                                "-p",
                                "{\"status\":{\"phase\":\"" + phase + "\"}}")
                        .orFail());
        Path key = folder.resolve("key");
        SshServer.newKey(key, "ed25519", "");
        node.authorize(Path.of(key + ".pub"));
        Path known = Files.writeString(
                folder.resolve("known_hosts"),
                "[127.0.0.1]:" + node.port() + " "
                        + Files.readString(node.publicHostKeys().getFirst()));
        // The server has a mount namespace of its own.
        var _ = SshServer.tool(
                "ssh",
                "-F",
                "none",
                "-i",
                key.toString(),
                "-o",
                "UserKnownHostsFile=" + known,
                "-p",
                Integer.toString(node.port()),
                "root@127.0.0.1",
                "mount -t tmpfs kubelet /var/lib && mkdir -p /var/lib/kubelet/pods/"
                        + cluster.api()
                                .get("/api/v1/namespaces/shop/pods/app")
                                .at("/metadata/uid")
                                .asText());
        Path inventory = Files.writeString(folder.resolve("hosts.yaml"), """
                all:
                  hosts:
                    node1: {ansible_host: 127.0.0.1, ansible_port: %d, ansible_user: root, ansible_ssh_private_key_file: "%s", ansible_ssh_common_args: "-o UserKnownHostsFile=%s"}
                  children: {kube_control_plane: {hosts: {node1: {}}}, kube_node: {hosts: {node1: {}}}}
                """.formatted(node.port(), key, known));
        BackupFixture fixture = BackupFixture.onDirectory(folder, cluster.kubeconfig());
        Path settings = folder.resolve("jangada.yaml");
        Files.writeString(
                settings,
                Files.readString(settings).replace("cluster:\n", "cluster:\n  inventory: " + inventory + "\n"));
        fixture.init();
        return fixture;
    }
}
