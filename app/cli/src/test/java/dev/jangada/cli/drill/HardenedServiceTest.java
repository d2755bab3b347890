package dev.jangada.cli.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.backup.schedule.UnitOptions;
import dev.jangada.cli.PackagedProgram;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.HostNetwork;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Run;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The hardening of the service for scheduled runs allows a local drill. The host has a network of its own, and only the repository. */
@Tag("nightly")
@Tag("drills")
@Standalone
@Tag("root")
@Timeout(900)
final class HardenedServiceTest {

    private static final String PROGRAM = "/opt/jangada/bin/jangada";
    private static final String SETTINGS = "/srv/backups/on-host.yaml";

    @Test
    void aLocalDrillPasses(@TempDir Path folder) throws IOException {
        DrillFixture fixture;
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager());
                var node = new FakeControlPlaneNode(cluster)) {
            fixture = DrillFixture.create(folder, cluster, node, "");
            fixture.expect(0, "backup", "create");
        }
        Files.writeString(folder.resolve("on-host.yaml"), """
                cluster: {name: cais}
                repository: {url: repository, passwordFile: passphrase}
                drill: {local: always, etcdBinary: /opt/etcd, apiServerBinary: /opt/kube-apiserver}
                """);
        UnitFiles units = UnitFiles.of(new UnitOptions(
                "cais",
                Path.of(PROGRAM),
                List.of("schedule", "run", "--drill", "--config", SETTINGS),
                "daily",
                Duration.ZERO,
                Duration.ofHours(1),
                List.of(),
                UnitOptions.Scope.SYSTEM));
        assertThat(units.service()).contains("ProtectKernelTunables=yes");
        Path lib = PackagedProgram.get().lib();
        Path lab = Run.newFolder("network-");
        try {
            HostNetwork network = HostNetwork.create(lab, false);
            try (SystemdHost host = SystemdHost.start(
                    folderWithSshd(),
                    options -> options.connected(network, "backups", network.address(2))
                            .shown(Parts.root().resolve("dist/src/main/sh/jangada"), PROGRAM)
                            .shown(Path.of(System.getProperty("java.home")), "/opt/jangada/runtime")
                            .shown(lib, "/opt/jangada/lib")
                            .shown(Parts.path("etcd"), "/opt/etcd")
                            .shown(Parts.path("kube-apiserver"), "/opt/kube-apiserver")
                            .kept(folder, "/srv/backups"),
                    false)) {
                host.write("/etc/systemd/system/" + units.serviceFile(), units.service());

                int exit = host.run("systemctl", "start", units.serviceFile()).exit();

                assertThat(exit)
                        .as(() -> host.shell("journalctl --sync; journalctl -o cat -u " + units.serviceFile()))
                        .isZero();
            }
        } finally {
            Run.close(lab);
        }
        assertThat(fixture.json("backup", "evidence", "--drill", "latest")
                        .path("verdict")
                        .asText())
                .isEqualTo("passed");
    }

    /** The lab waits for the sshd of a host that has a network, and the base file system masks that unit. */
    private static Path folderWithSshd() throws IOException {
        Path folder = Run.newFolder("host-");
        Path etc = folder.resolve("files/etc");
        SshServer.newKey(Files.createDirectories(etc.resolve("ssh")).resolve("ssh_host_ed25519_key"), "ed25519", "");
        Files.createSymbolicLink(
                Files.createDirectories(etc.resolve("systemd/system")).resolve("ssh.service"),
                Path.of("/lib/systemd/system/ssh.service"));
        return folder;
    }
}
