package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.AgedCertificates;
import dev.jangada.lab.hosts.HostCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** The repairs that every release tests. All others, and a kill after each step, run nightly. */
record RepairSample(RepairLab lab) {

    private static final String REJECTED = "unknown flag: --leader-elekt";

    /** etcd cannot be queried with expired certificates, so its alarm is found only after their repair, which is killed and resumed. */
    void expiredCertificatesHideAnAlarm() {
        HostCluster cluster = lab.cluster();
        cluster.etcd("node1").raise("NOSPACE");
        AgedCertificates expired =
                AgedCertificates.leaves(cluster, Instant.now().minus(Duration.ofDays(1)));
        cluster.hosts().forEach(host -> expired.apply(host, ".*"));
        assertThat(lab.causes()).containsExactly("certificates-expired");

        Path first = lab.killAfter(2, "recover", "run");
        CliResult status = lab.jangada("recover", "status", "--output", "json");
        assertThat(status.code()).isEqualTo(3);
        assertThat(BackupFixture.json(status.out()).path("procedure").asText()).isEqualTo("repair");
        assertThat(lab.jangada("recover", "rejoin", "node3", "--yes").code())
                .as("the repair keeps its lock")
                .isEqualTo(5);
        assertThat(lab.jangada("etcd", "defrag", "--yes").code()).isEqualTo(5);

        var _ = lab.succeeds("recover", "resume", "--yes");

        assertThat(first.resolve("report.json")).content().containsPattern("\"remainingCauses\"[^]]*\"etcd-nospace\"");
        assertThat(first.resolve("report.md")).content().startsWith("# Repair ");
        lab.assertHealthy();
    }

    /** The scheduler is broken, because it restarts quickly and nothing else depends on it. */
    void aManifestHasATypo() {
        String manifest = "/etc/kubernetes/manifests/kube-scheduler.yaml";
        SystemdHost host = lab.cluster().host("node2");
        String intact = host.read(manifest);
        String broken = host.shell("sed s/--leader-elect/--leader-elekt/ " + manifest
                + " | tee /root/broken; cp /root/broken " + manifest);
        try {
            awaitScheduler(host, REJECTED);
            var _ = lab.killAfter(2, "recover", "run");
            assertThat(host.read(manifest)).isEqualTo(intact);
            awaitScheduler(host, "Starting Kubernetes Scheduler");
            var _ = lab.succeeds("recover", "abort", "--yes");
            assertThat(host.read(manifest)).isEqualToIgnoringNewLines(broken);

            awaitScheduler(host, REJECTED);
            assertThat(lab.assertRepairs("host-files-broken").out()).contains("--leader-elekt");
            assertThat(host.read(manifest)).isEqualTo(intact);
        } finally {
            // A failure must not fail the other tests on these hosts too.
            var _ = host.shell(
                    "! grep -q leader-elekt " + manifest + " || sed -i s/leader-elekt/leader-elect/ " + manifest);
        }
    }

    /** Waits for a text in the newest log, because the kubelet applies the versions of a manifest one after the other. */
    private void awaitScheduler(SystemdHost host, String text) {
        String search = "grep -qF \"$0\" \"$(ls -t /var/log/pods/*/kube-scheduler/*.log | head -n 1)\"";
        Wait.until(
                Duration.ofMinutes(2),
                () -> host.run("sh", "-c", search, text).exit() == 0,
                () -> new IllegalStateException("kube-scheduler has not logged " + text + lab.logs()));
    }
}
