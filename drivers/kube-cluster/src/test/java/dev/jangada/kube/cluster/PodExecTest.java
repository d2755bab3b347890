package dev.jangada.kube.cluster;

import static dev.jangada.problem.Problems.hasProblem;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.cluster.exec.ExecMessage;
import dev.jangada.kube.cluster.exec.PodExec;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an API server rejects. Running commands needs a kubelet, and is tested in the module {@code volumes}. */
@Tag("release")
@Tag("objects")
@Lab
@Timeout(120)
class PodExecTest {

    private static LiveSource open(Path kubeconfig) {
        return LiveCluster.open(new KubeconfigContext(Optional.of(kubeconfig), Optional.empty(), "live"));
    }

    @Test
    void saysWhyACommandIsRejected(@SourceCluster ControlPlane cluster) {
        var container = new Container("default", "missing", "app");
        try (LiveSource admin = open(cluster.kubeconfig());
                LiveSource guest = open(cluster.kubeconfig("guest"))) {
            assertThatThrownBy(() -> PodExec.of(admin).run(container, List.of("true"), Duration.ofMinutes(1)))
                    .satisfies(hasProblem(ExecMessage.EXEC_REJECTED))
                    .hasMessageContaining("not found");
            assertThatThrownBy(() -> PodExec.of(guest).run(container, List.of("true"), Duration.ofMinutes(1)))
                    .satisfies(hasProblem(ExecMessage.EXEC_FORBIDDEN));
        }
    }
}
