package dev.jangada.cli.kubespray;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The procedures of the manual, with the real Kubespray. */
@Tag("nightly")
@Tag("kubespray")
final class RealKubesprayTest {

    @Test
    void aClusterLivesFromInstallToReset() throws IOException {
        Scenario.run(ClusterLife::new);
    }
}
