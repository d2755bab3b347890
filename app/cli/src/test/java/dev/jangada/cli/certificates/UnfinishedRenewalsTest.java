package dev.jangada.cli.certificates;

import static dev.jangada.cli.certificates.CertificateLab.EXPIRED;
import static dev.jangada.cli.certificates.CertificateLab.inDays;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.recover.OneClusterRepairs;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.AgedCertificates;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Renewals that stop halfway, on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("certificates")
@Standalone
class UnfinishedRenewalsTest extends OneClusterRepairs {

    @Test
    @Order(1)
    void whatKubeadmHasRenewedWithoutARestartIsRestarted() {
        SystemdHost host = lab.cluster().host("node2");
        AgedCertificates.leaves(lab.cluster(), inDays(-1)).apply(host, ".*/scheduler.conf");
        var _ = host.shell("pkill -KILL -x kube-scheduler");
        Wait.until(
                Duration.ofMinutes(2),
                () -> host.run("sh", "-c", "grep -q Unauthorized /var/log/pods/*/kube-scheduler/*.log")
                                .exit()
                        == 0,
                () -> new IllegalStateException(lab.logs()));
        var _ = host.shell("kubeadm certs renew scheduler.conf");

        var _ = lab.assertRepairs("certificates-not-loaded");
    }

    @Test
    @Order(2)
    void aKilledRepairIsAbortedOrResumedAfterEachStep() throws IOException {
        var certificates = new CertificateLab(lab);
        certificates.age(AgedCertificates.leaves(lab.cluster(), inDays(-1)));
        lab.assertAbortsAfterEachStep(() -> lab.awaitCause(EXPIRED), "recover", "run");

        certificates.age(AgedCertificates.leaves(lab.cluster(), inDays(-1)));
        lab.assertResumesAfterEachStep("recover", "run");
        certificates.assertRenewed();
    }

    @Test
    @Order(3)
    void aKilledRenewalIsAbortedOrResumed() throws IOException {
        var certificates = new CertificateLab(lab);
        // A restarted kubelet would rotate its own.
        AgedCertificates aged = AgedCertificates.leaves(lab.cluster(), inDays(10));
        lab.cluster().hosts().forEach(host -> aged.apply(host, "/(etc|root)/.*"));
        List<JsonNode> before = certificates.list();

        // The first node is done, and the second has its new files.
        var _ = lab.killAfter(4, "certificates", "renew");
        var _ = lab.succeeds("recover", "abort", "--yes");

        assertThat(certificates.list()).isEqualTo(before);
        lab.assertHealthy();
        lab.assertResumesAfterEachStep("certificates", "renew");
        certificates.assertRenewed();
    }
}
