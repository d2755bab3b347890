package dev.jangada.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.Verdict;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.pki.Identity;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kubernetes 1.17 has no {@code resourceVersionMatch}, and kubeadm did not enable TokenRequests. */
@Tag("nightly")
@Tag("drills")
@Standalone
final class OldKubernetesDrillTest {

    @Test
    void provesABackupWithASnapshot(@TempDir Path directory) {
        try (ControlPlane cluster = ControlPlane.start(options -> options.kubernetesMinor(17));
                var lab = new DrillLab(
                        directory,
                        cluster,
                        "--service-account-issuer=",
                        "--service-account-signing-key-file=",
                        "--insecure-port=0")) {
            lab.node()
                    .write(
                            "/etc/kubernetes/manifests/kube-controller-manager.yaml",
                            "spec: {containers: [{command: [kube-controller-manager, --service-account-private-key-file=/etc/kubernetes/pki/sa.key]}]}");
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> !cluster.api()
                            .get("/api/v1/namespaces/default/secrets")
                            .path("items")
                            .isEmpty(),
                    () -> new LabException("the controller has not issued a token"));
            cluster.controllerManager().orElseThrow().kill();
            // The drill's API server creates this role again, so a list at the newest revision would have it.
            cluster.api().delete("/apis/rbac.authorization.k8s.io/v1/clusterroles/system:heapster");
            Backup backup = lab.backup();

            try (Drill drill = lab.drill(backup, DrillLab.place("kube-apiserver-1.17"))) {
                DrillReport report = drill.report();
                assertThat(report.verdict()).as("%s", report).isEqualTo(Verdict.PASSED);
                assertThat(DrillTest.codes(report, DrillRecord.State.NOT_CHECKED))
                        .as("%s", report)
                        .containsExactly("etcd-flags", "flags-changed", "workloads");
                assertThat(DrillTest.codes(report, DrillRecord.State.PASSED)).contains("stored-tokens-valid");
                assertThat(report.counts().equal())
                        .isEqualTo(lab.backups().manifest(backup).objects());
            }
            Identity other = cluster.authority().client("other");
            lab.node().write(FakeControlPlaneNode.PKI + "/sa.key", other.traditionalKeyPem());
            lab.node().write(FakeControlPlaneNode.PKI + "/sa.pub", other.publicKeyPem());
            try (Drill drill = lab.drill(lab.backup(), DrillLab.place("kube-apiserver-1.17"))) {
                assertThat(DrillTest.codes(drill.report(), DrillRecord.State.FAILED))
                        .containsExactly("stored-tokens-invalid");
            }
            var _ = cluster.kubectl("create", "configmap", "restored").orFail();
            try (Drill drill = lab.drill(lab.backup(false, true), DrillLab.place("kube-apiserver-1.17"))) {
                assertThat(drill.report().verdict()).as("%s", drill.report()).isEqualTo(Verdict.PASSED);
                assertThat(DrillTest.codes(drill.report(), DrillRecord.State.PASSED))
                        .contains("restored-equal");
            }
        }
    }
}
