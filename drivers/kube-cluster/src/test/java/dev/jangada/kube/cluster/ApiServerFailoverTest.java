package dev.jangada.kube.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import dev.jangada.lab.pki.Authority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The lab's API server listens on 127.0.0.1 only, so the same port on 127.0.0.2 is a control plane node that is down. */
@Tag("release")
@Tag("objects")
@Lab
class ApiServerFailoverTest {

    private static final String UP = "127.0.0.1";
    private static final String DOWN = "127.0.0.2";

    private static LiveSource open(Path kubeconfig) {
        return LiveCluster.openAny(
                new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live"),
                List.of(DOWN, UP),
                Duration.ofSeconds(30),
                Duration.ofSeconds(1),
                _ -> {});
    }

    private static Path kubeconfig(ControlPlane cluster, Authority trusted) {
        return cluster.kubeconfig(
                cluster.apiServer().url().replace(UP, DOWN),
                "ana",
                cluster.authority().client("ana", "system:masters"),
                trusted);
    }

    @Test
    void anotherServerIsUsedOnlyIfTheFirstIsDown(@SourceCluster ControlPlane cluster) {
        try (LiveSource first = open(cluster.kubeconfig());
                LiveSource other = open(kubeconfig(cluster, cluster.authority()))) {
            assertThat(first.replacedServer()).isEmpty();
            assertThat(other.replacedServer().orElseThrow()).contains(DOWN);
            assertThat(other.provenance().server()).isEqualTo(first.provenance().server());
        }
    }

    @Test
    void theServerOfOneNodeCanBeChosen(@SourceCluster ControlPlane cluster) {
        for (Path kubeconfig : List.of(cluster.kubeconfig(), kubeconfig(cluster, cluster.authority()))) {
            var access = new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live");
            try (LiveSource node = LiveCluster.openOnNode(access, List.of(UP), Duration.ofSeconds(30))
                    .orElseThrow()) {
                assertThat(node.provenance().server())
                        .contains(cluster.apiServer().url());
            }
        }
    }

    @Test
    void aServerThatCannotBeVerifiedIsNotUsed(@SourceCluster ControlPlane cluster, @TempDir Path folder)
            throws IOException {
        assertThatThrownBy(() -> open(kubeconfig(cluster, Authority.create("another cluster"))))
                .hasMessageContainingAll(DOWN, "refuses connections");
        Path insecure = Files.writeString(folder.resolve("kubeconfig"), """
            current-context: c
            contexts: [{name: c, context: {cluster: c, user: u}}]
            clusters: [{name: c, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
            users: [{name: u, user: {token: secret}}]
            """.formatted(
                        cluster.apiServer().url().replace(UP, DOWN)));
        assertThatThrownBy(() -> open(insecure)).hasMessageContainingAll(DOWN, "refuses connections");
    }
}
