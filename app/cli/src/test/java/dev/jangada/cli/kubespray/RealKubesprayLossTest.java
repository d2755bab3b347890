package dev.jangada.cli.kubespray;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recovery from a total loss, with the real Kubespray. */
@Tag("nightly")
@Tag("kubespray")
final class RealKubesprayLossTest {

    @Test
    void aLostClusterIsRecoveredOnNewHosts() throws IOException {
        Scenario.run(TotalLoss::new);
    }
}
