package dev.jangada.recovery.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.lab.Parts;
import dev.jangada.lab.Ports;
import dev.jangada.lab.Wait;
import dev.jangada.recovery.FakeHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The DNS check against a real CoreDNS on loopback. */
@Tag("release")
@Tag("recovery")
@Tag("lab")
@Timeout(120)
class ClusterDnsTest {

    @Test
    void onlyAnAddressCountsAsAnAnswer(@TempDir Path folder) throws IOException {
        var node = new FakeHost("node1", folder.resolve("node1"));
        assertThat(ClusterDns.serviceName(node)).isEqualTo("kubernetes.default.svc.cluster.local");
        node.write("/var/lib/kubelet/config.yaml", "clusterDomain: \"shop.test\"\n");
        String name = ClusterDns.serviceName(node);
        int port = Ports.free();
        assertThat(ClusterDns.resolves(node, "127.0.0.1", port, name)).isFalse();
        Path corefile = Files.writeString(folder.resolve("Corefile"), """
            .:%d {
              bind 127.0.0.1
              hosts /dev/null {
                10.233.0.1 kubernetes.default.svc.shop.test
              }
            }
            """.formatted(port));
        Process coreDns =
                new ProcessBuilder(Parts.path("coredns").toString(), "-quiet", "-conf", corefile.toString()).start();
        try {
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> ClusterDns.resolves(node, "127.0.0.1", port, name),
                    () -> new IllegalStateException("CoreDNS does not resolve " + name));
            assertThat(ClusterDns.resolves(node, "127.0.0.1", port, "kubernetes.default.svc.cluster.local"))
                    .isFalse();
        } finally {
            coreDns.destroyForcibly();
        }
    }
}
