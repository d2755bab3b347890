package dev.jangada.dist;

import static dev.jangada.dist.DiskApplication.POD;
import static dev.jangada.dist.DiskApplication.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.CommandResult;
import dev.jangada.lab.KernelHost;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.storage.AttachedDisks;
import dev.jangada.lab.storage.VolumeLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with its own kernel is drained while Jangada works on its attached disks, which then move to a second such node. */
@Tag("nightly")
@Tag("attached-disks")
@Standalone
@Tag("root")
@Timeout(2400)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DrainTest {
    private static final String SLOWLY = "snapshots: never, bandwidth: 10kB, ";

    /** Drops what the node sends on all SSH connections but that of the test. */
    private static final String SILENCE = """
            set -- $SSH_CLIENT
            for port in $(ss -Htn state established sport = :22 | sed 's/.*://'); do
              [ $port = $2 ] || ip rule add priority 7 to $1 ipproto tcp dport $port blackhole
            done
            ip rule | grep -q blackhole""";

    private final VolumeLab lab = VolumeLab.start(0);
    private final AttachedDisks disks = AttachedDisks.install(lab, 2);
    private final KernelHost node = lab.cluster().kernelHosts().getFirst();
    private final Map<JobsWorkstation, Process> commands = new LinkedHashMap<>();

    @BeforeAll
    void install() throws IOException {
        lab.importImage(PackageHost.find(".oci.tar"));
    }

    @AfterAll
    void stop() {
        lab.close();
    }

    @AfterEach
    void endTheCommands() throws IOException {
        for (var command : commands.entrySet()) {
            command.getValue().destroyForcibly().onExit().join();
            var _ = command.getKey().output();
        }
        commands.clear();
        var _ = node.shell("while ip rule delete priority 7; do :; done");
    }

    /** All kinds of work meet one drain, because the node waits for a lost Jangada for minutes. */
    @ParameterizedTest
    @CsvSource({"ssh, running", "ssh, suspended", "ssh, silent", "jobs, suspended"})
    void theDisksAreReleasedCleanly(String transport, String state, @TempDir Path folder) throws IOException {
        lab.kubectl("uncordon", "node2");
        lab.kubectl("cordon", "node3");
        String prefix = transport + "-" + state;
        var read = new DiskApplication(lab, prefix + "-read").create("rbd-ext4", "");
        var written = new DiskApplication(lab, prefix + "-written").create("rbd-xfs", "");
        var paused = new DiskApplication(lab, prefix + "-paused").create("rbd-xfs", "");
        var frozen = new DiskApplication(lab, prefix + "-frozen")
                .create("rbd-ext4", "securityContext: {capabilities: {add: [SYS_ADMIN]}},");
        var device = new DiskApplication(lab, prefix + "-device").createWithDevice();
        var checksums = new LinkedHashMap<DiskApplication, String>();
        List.of(device, read, written, frozen).forEach(application -> checksums.put(application, application.fill(32)));
        checksums.put(paused, paused.fill(1));
        device.scale(0);
        lab.kubectl(
                "annotate",
                "pod",
                POD,
                "-n",
                frozen.namespace(),
                "pre.hook.backup.velero.io/command=[\"fsfreeze\", \"--freeze\", \"/data\"]",
                "post.hook.backup.velero.io/command=[\"fsfreeze\", \"--unfreeze\", \"/data\"]");

        JobsWorkstation restorer = user(written, folder, transport, "snapshots: never, ");
        restorer.succeeds("backup", "create");
        written.exec("rm /data/*.bin");
        disks.awaitDetached(device.volume());
        for (DiskApplication application : List.of(frozen, read)) {
            startBackup(user(application, folder, transport, SLOWLY));
            awaitOpen(node, "tar", application.namespace() + ".bin");
        }
        startBackup(user(device, folder, transport, SLOWLY));
        awaitOpen(node, "dd", device.volume());
        // A restore has no bandwidth limit.
        commands.put(
                restorer,
                restorer.start("volumes", "restore", written.claim(), "--from=backup:latest", "--no-undo", "--yes"));
        var _ = node.shell("timeout 600 sh -c 'until pkill -STOP -f \"^[/a-z]*tar --extract\"; do sleep 0.5; done'");
        if (state.equals("running")) {
            // The service ends when it has thawed, and only heartbeats delay that for so long.
            await(node, "[ $(ps -o etimes= -p $(systemctl show --value -p MainPID 'jangada-thaw-*')) -gt 150 ]");
        }
        // A Job brings its own tar, so its pause cannot be prolonged.
        if (transport.equals("ssh")) {
            paused.prolongPauses(node, 600);
            paused.startWriting();
            startBackup(user(paused, folder, transport, "snapshots: never, pause: true, maxPause: 60s, "));
            await(node, paused.isFrozen());
        }

        if (state.equals("suspended")) {
            commands.values()
                    .forEach(process -> CommandResult.of(List.of("kill", "-STOP", "" + process.pid()), new byte[0])
                            .orFail());
        } else if (state.equals("silent")) {
            var _ = node.shell(SILENCE);
        }
        lab.kubectl("uncordon", "node3");
        System.out.println(lab.kubectl("drain", "node2", "--delete-emptydir-data", "--timeout=8m"));
        await(node, "[ -z \"$(ls /sys/bus/rbd/devices)\" ]");
        DiskApplication.awaitNoScripts(node);

        assertThat(disks.held()).isEmpty();
        assertThat(written.scheduledPods()).isEmpty();
        disks.checkFileSystem(written.volume());
        if (state.equals("running")) {
            KernelHost next = lab.cluster().kernelHosts().getLast();
            awaitOpen(next, "tar", read.namespace() + ".bin");
            awaitOpen(next, "dd", device.volume());
        }
        endTheCommands();
        restorer.succeeds("restore", "resume", restorer.newestRestore());
        device.scale(1);
        checksums.forEach((application, expected) -> {
            assertThat(application.checksumsAtStart()).isEqualTo(expected);
            assertThat(application.podField("/spec/nodeName")).isEqualTo("node3");
            application.scale(0);
            lab.kubectl("delete", "pods", "--all", "-n", application.namespace(), "--wait=false");
        });
        assertThat(lab.cluster().kernelHosts().getLast().shell("dmesg"))
                .as("no journal was replayed")
                .doesNotContainPattern("\\(rbd\\d+\\).*recovery");
        for (DiskApplication application : List.of(read, written, paused, frozen)) {
            disks.awaitDetached(application.volume());
            disks.checkFileSystem(application.volume());
        }
    }

    private JobsWorkstation user(DiskApplication application, Path folder, String transport, String settings)
            throws IOException {
        String namespace = application.namespace();
        JobsWorkstation user =
                JobsWorkstation.withDirectory(lab, namespace, Files.createDirectory(folder.resolve(namespace)));
        user.use(transport, settings);
        return user;
    }

    private void startBackup(JobsWorkstation user) throws IOException {
        commands.put(user, user.start("backup", "create"));
    }

    private static void awaitOpen(KernelHost node, String program, String file) {
        await(node, "for id in $(pgrep -x %s); do ls -l /proc/$id/fd; done | grep -qF %s".formatted(program, file));
    }
}
