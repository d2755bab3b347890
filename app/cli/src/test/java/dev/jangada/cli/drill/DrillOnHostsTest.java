package dev.jangada.cli.drill;

import static dev.jangada.cli.drill.HostDrills.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.cli.common.CommandMessage;
import dev.jangada.drill.report.DrillStep;
import dev.jangada.lab.ChildJvm;
import dev.jangada.lab.CommandResult;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Drills on each layout, and with faults. The sample that every build runs is in {@code KubeadmDisastersTest}. */
@Tag("nightly")
@Tag("drills")
@Standalone
@Tag("root")
@Timeout(1800)
final class DrillOnHostsTest {

    /** The lab has no release after its newest, so the image has the node's own API server with a higher patch number. */
    private static final String IMPORT_IMAGE = """
            cd "$(mktemp -d)"
            mkdir -p layer/usr/local/bin
            LC_ALL=C sed "s/v$current/v$next/g" "/proc/$(pgrep -xo kube-apiserver)/exe" >layer/usr/local/bin/kube-apiserver
            tar -C layer -cf layer.tar .
            printf '{"architecture":"%s","os":"linux","rootfs":{"type":"layers","diff_ids":["sha256:%s"]}}' \\
              "$(dpkg --print-architecture)" "$(sha256sum layer.tar | cut -d' ' -f1)" >config.json
            printf '[{"Config":"config.json","RepoTags":["%s"],"Layers":["layer.tar"]}]' \\
              "registry.k8s.io/kube-apiserver:v$next" >manifest.json
            tar -c manifest.json config.json layer.tar | ctr --namespace k8s.io images import --local -
            rm -r layer layer.tar
            """;

    private static HostCluster kubesprayNode(Layout layout) {
        return HostCluster.start(
                options -> options.masters(1).layout(layout).kubernetes().encryptedSecrets());
    }

    @Test
    void aSingleNodeWithEtcdInDockerRunsItsOwnDrill(@TempDir Path folder) throws IOException {
        try (HostCluster cluster = kubesprayNode(Layout.DOCKER)) {
            assertThat(new HostDrills(cluster, folder).assertPasses()).isEqualTo("node1");
        }
    }

    @Test
    void aSingleKubesprayNodeRunsItsOwnDrillAndRehearsesBeforeAnUpgrade(@TempDir Path folder) throws IOException {
        try (HostCluster cluster = kubesprayNode(Layout.SERVICE)) {
            var drills = new HostDrills(cluster, folder);
            assertThat(drills.assertPasses()).isEqualTo("node1");
            JsonNode firstDrill = lastDrill(drills);
            drills.jangada().must("backup", "verify", "latest");
            String next = importNextPatch(cluster.host("node1"));
            Files.writeString(cluster.inventory().resolveSibling("group_vars/all/next.yml"), "kube_version: " + next);
            Path settings = folder.resolve("jangada.yaml");
            // Kubespray is fetched only after the confirmation, which is declined.
            Files.writeString(
                    settings,
                    "kubespray: {release: 2.31.0, url: \"%s\"}\n".formatted(folder.resolve("absent")),
                    StandardOpenOption.APPEND);

            CliResult upgrade = CliResult.typing(
                    Map.of(
                            "HOME",
                            folder.toString(),
                            "XDG_STATE_HOME",
                            folder.resolve("state").toString()),
                    "y\nn\n",
                    "cluster",
                    "upgrade",
                    "--config=" + settings,
                    "--inventory=" + cluster.inventory(),
                    // The lab's versions can be newer than those of the release.
                    "--ignore-finding=unsupported-kubernetes,older-etcd");

            assertThat(upgrade.out()).as(upgrade.err()).contains(next + ": no blockers");
            assertThat(upgrade.err()).contains(CommandMessage.NOT_WANTED.in(Locale.ENGLISH));
            assertThat(upgrade.code()).isEqualTo(5);
            assertThat(lastDrill(drills)).isNotEqualTo(firstDrill);
            assertThat(lastDrill(drills).path("verdict").asText()).isEqualTo("passed");
            assertThat(drills.leftovers()).isBlank();
        }
    }

    private static JsonNode lastDrill(HostDrills drills) {
        return BackupFixture.json(drills.jangada().must("backup", "evidence", "--drill=latest", "-o", "json"));
    }

    /** Gives a node's containerd the image of a later kube-apiserver, so that nothing is pulled, and returns its version. */
    private static String importNextPatch(SystemdHost node) {
        String current = Parts.kubernetesVersion().substring(1);
        String next = current.replaceFirst(".$", "9");
        node.shell("current=" + current + " next=" + next + "\n" + IMPORT_IMAGE);
        return next;
    }

    /** A manifest that kubeadm has just written must cause no warning about its flags. */
    private static void assertRehearsesWithImage(HostDrills drills, SystemdHost node) {
        String next = importNextPatch(node);

        JsonNode upgrade = drills.passedReport("--kubernetes", next).path("upgrade");

        assertThat(upgrade.path("verdict").asText()).as("%s", upgrade).isEqualTo("passed");
        assertThat(upgrade.path("to").asText()).isEqualTo(next);
        assertThat(upgrade.path("objects").asLong()).isPositive();
        assertThat(upgrade.path("differences")).isEmpty();
    }

    @Test
    void faultsLeaveNothingBehindAndAreNeverFindings(@TempDir Path folder) throws IOException {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(1).workers(1).layout(Layout.KUBEADM))) {
            var drills = new HostDrills(cluster, folder);
            SystemdHost node = cluster.host("node1");
            SystemdHost spare = cluster.host("node2");

            assertRehearsesWithImage(drills, node);

            for (DrillStep step : EnumSet.complementOf(EnumSet.of(DrillStep.RESTORE_OBJECTS))) {
                try (ChildJvm drill = startUntil(step, drills, "--keep", "10m")) {
                    assertThat(step.compareTo(DrillStep.OPEN_SANDBOX) <= 0
                                    || drills.leftovers().contains(".scope"))
                            .isTrue();
                    drill.kill();
                }
                drills.awaitNoLeftovers();
            }

            assertThat(disturbed(drills, "node1", () -> node.shell("kill $(pgrep --full '^sshd: root@')")))
                    .isEqualTo("connection-lost");
            assertThat(disturbed(drills, "node2", spare::reboot)).isIn("connection-lost", "killed");

            String limit = "/run/systemd/system/jangada-drill-.scope.d/memory.conf";
            node.write(limit, "[Scope]\nMemoryMax=250000000\n");
            // The lab makes the control groups writable only after systemd has looked for its controllers.
            node.shell("systemctl daemon-reexec");
            CliResult limited = drills.run();
            assertThat(obstacle(limited.code(), limited.out())).isEqualTo("out-of-memory");
            assertThat(limited.out()).contains("250 MB");
            node.shell("rm " + limit + "; systemctl daemon-reload");

            assertThat(drills.assertPasses("--host", "node2")).isEqualTo("node2");
        }
    }

    private static ChildJvm startUntil(DrillStep step, HostDrills drills, String... options) {
        ChildJvm drill = drills.start(options);
        try {
            drill.await(() -> drill.err().contains(step.in(Locale.ENGLISH)), TIMEOUT);
            return drill;
        } catch (RuntimeException e) {
            drill.close();
            throw e;
        }
    }

    /** Causes a fault while a drill is paused, and returns why the drill could not run. */
    private static String disturbed(HostDrills drills, String host, Runnable fault) {
        try (ChildJvm drill = startUntil(DrillStep.START_ETCD, drills, "--host", host)) {
            drill.signal("STOP");
            fault.run();
            drills.awaitNoLeftovers();
            drill.signal("CONT");
            CommandResult result = drill.awaitEnd(TIMEOUT);
            return obstacle(result.exit(), result.stdout());
        }
    }

    private static String obstacle(int exit, String output) {
        JsonNode report = BackupFixture.json(output);
        assertThat(exit).as(output).isEqualTo(1);
        assertThat(report.path("checks").findValuesAsText("state")).doesNotContain("failed");
        return report.at("/couldNotRun/code").asText();
    }
}
