package dev.jangada.cli.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A scheduled drill under a real systemd. This host shares the network of the machine and may not configure one, so it cannot isolate. */
@Tag("nightly")
@Tag("drills")
@Standalone
@Tag("root")
@Timeout(900)
final class ScheduledDrillOnHostTest {

    private static final String SERVICE = "jangada-cais.service";
    private static final String RESULT = "/root/.local/state/jangada/schedule/jangada-cais@drill.json";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    @Test
    void aDrillWithoutIsolationRefusesAndDoesNotFailTheService() throws IOException {
        try (ControlPlane cluster = ControlPlane.start(options -> options.withoutControllerManager());
                var node = new FakeControlPlaneNode(cluster);
                InstalledHost installed = InstalledHost.start(cluster)) {
            copy(installed, node.keyFile(), "/root/.ssh/id_ed25519");
            copy(installed, node.home().resolve(".ssh/known_hosts"), "/root/.ssh/known_hosts");
            installed.settings("  etcd:\n    endpoints: [\"" + cluster.etcd().endpoint() + "\"]\n");
            installed
                    .host()
                    .write(
                            InstalledHost.SETTINGS,
                            installed.host().read(InstalledHost.SETTINGS) + """
                    hosts:
                    - {name: node1, address: 127.0.0.1, port: %s, roles: [control-plane]}
                    drill:
                      local: always
                    """.formatted(node.port()));
            installed.must("schedule", "install");
            assertThat(installed.property(SERVICE, "ProtectKernelTunables")).isEqualTo("yes");

            assertThat(installed.systemctl("start", SERVICE).exit())
                    .as(installed.journal())
                    .isZero();
            Wait.until(TIMEOUT, () -> installed.host().has(RESULT), () -> new LabException(installed.journal()));

            JsonNode drill = InstalledHost.json(installed.host().read(RESULT));
            assertThat(drill.at("/steps/0/failure/code").asText()).isEqualTo("drill-not-run");
            assertThat(drill.at("/steps/0/failure/sentence").asText()).contains("cannot be isolated");
        }
    }

    private static void copy(InstalledHost installed, Path file, String target) throws IOException {
        var _ = installed
                .host()
                .run(Files.readAllBytes(file), "install", "-D", "-m", "600", "/dev/stdin", target)
                .orFail();
    }
}
