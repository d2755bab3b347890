package dev.jangada.cli.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.Layout;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code status} and {@code recover plan} name the same causes, on hosts that the real kubeadm installed. */
@Tag("nightly")
@Tag("repair")
@Standalone
@Tag("root")
@Timeout(1200)
class SharedDiagnosisTest {
    private static final String STOP = "systemctl stop kubelet; crictl ps -q | xargs -r crictl stop -t 0";

    @Test
    void causesWithoutARepairOfTheirOwn(@TempDir Path folder) throws IOException {
        try (RepairLab lab = RepairLab.kubeadm(folder)) {
            SystemdHost second = lab.cluster().host("node2");
            SystemdHost third = lab.cluster().host("node3");
            assertBothFind(lab);

            lab.cluster().all(host -> host.shell(STOP));
            var _ = third.shell("systemctl stop containerd");
            assertBothFind(lab, "service-stopped");
            assertThat(lab.assertRepairs("service-stopped").out()).doesNotContain("learner");

            var _ = second.shell(STOP + "; systemctl disable kubelet");
            assertBothFind(lab, "service-disabled");
            assertThat(lab.jangada("recover", "run", "--yes").code()).isEqualTo(5);

            var _ = second.shell("echo '/dev/none /var/lib/etcd ext4 nofail 0 0' >>/etc/fstab");
            assertBothFind(lab, "data-disk-unmounted");

            var _ = second.shell("sed -i '$d' /etc/fstab; systemctl enable kubelet; rm -r /var/lib/etcd/member");
            assertBothFind(lab, "member-lost");

            var _ = third.shell(STOP + "; rm -r /var/lib/etcd/member");
            assertBothFind(lab, "quorum-lost");
            var _ = lab.assertRepairs("quorum-lost");
        }
    }

    @Test
    void aFailureThatNoFileExplainsIsUnknown(@TempDir Path folder) throws IOException {
        try (RepairLab lab =
                RepairLab.start(folder, options -> options.masters(1).layout(Layout.KUBEADM))) {
            var _ = lab.cluster().host("node1").shell("""
                    printf '#!/bin/sh\\necho "fatal error: unexpected signal" >&2; exit 2\\n' >/root/crash
                    chmod +x /root/crash
                    mount --bind /root/crash "$(command -v kubelet)"
                    systemctl restart kubelet
                    """);

            assertBothFind(lab, "unknown");
            assertThat(lab.jangada("status").out()).contains("fatal error: unexpected signal");
        }
    }

    private static void assertBothFind(RepairLab lab, String... causes) {
        lab.awaitCauses(causes);
        CliResult status = lab.jangada("status");
        assertThat(status.out().split("\nCause", -1)).hasSize(causes.length + 1);
        assertThat(BackupFixture.json(lab.jangada("status", "-o", "json").out())
                        .path("causes")
                        .findValuesAsText("code"))
                .containsExactly(causes);
        var _ = lab.jangada("recover", "plan");
    }
}
