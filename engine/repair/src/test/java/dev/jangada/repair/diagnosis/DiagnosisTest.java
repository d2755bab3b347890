package dev.jangada.repair.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds for all detectors together. */
@Tag("gate")
@Tag("repair")
class DiagnosisTest {
    @Test
    void aHealthyClusterHasNoCauseAndNeedsNoProbeOrBackup() {
        for (FakeCluster cluster : List.of(FakeCluster.kubeadm(3), FakeCluster.kubespray(3))) {
            Diagnosis diagnosis = cluster.diagnose();

            assertThat(diagnosis.observation().findings()).isEmpty();
            assertThat(diagnosis.observation().hosts()).allMatch(ObservedHost::isEtcdHealthy);
            assertThat(diagnosis.causes()).isEmpty();
            assertThat(cluster.asked).isEmpty();
        }
    }
}
