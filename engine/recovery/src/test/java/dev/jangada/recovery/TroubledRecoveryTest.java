package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What goes wrong on hosts while etcd is recovered: certificates, disks, the network, and the survivor's own log. */
@Tag("release")
@Tag("recovery")
@Tag("lab")
@Tag("root")
@Timeout(600)
class TroubledRecoveryTest {

    private static final String KEY = "/registry/configmaps/default/before-the-end";
    private static final String CERTIFICATE = "/etc/ssl/etcd/ssl/member-node2.pem";

    @TempDir
    Path folder;

    /** Does something to a host when a step begins on it. */
    private record When(String step, String host, Runnable trouble) implements ProcedureListener {
        @Override
        public void journalled(JsonNode line) {
            if (line.path("step").asText().equals(step)
                    && line.path("host").asText().equals(host)
                    && line.path("event").asText().equals("begin")) {
                trouble.run();
            }
        }
    }

    @Test
    void goesOnWhenTheTroubleIsOver(@SharedHosts(masters = 3) HostCluster cluster) {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, "kept".getBytes(UTF_8));
        cluster.etcd("node1").put(KEY + "-torn", "x".repeat(5000).getBytes(UTF_8));
        LabRecovery.loseMember(cluster, "node2");
        LabRecovery.loseMember(cluster, "node3");
        SystemdHost survivor = cluster.host("node1");
        // The power was cut while the last entry was being written.
        var _ = survivor.shell("""
            systemctl kill --signal=KILL etcd; systemctl stop etcd
            log=$(ls /var/lib/etcd/member/wal/*.wal | tail -n 1)
            at=$(grep -abo xxxxxxxxxx "$log" | head -n 1 | cut -d : -f 1)
            dd if=/dev/zero of="$log" bs=1 seek=$((at + 1000)) count=4500 conv=notrunc status=none
            """);
        SystemdHost second = cluster.host("node2");
        SystemdHost third = cluster.host("node3");

        try (var lab = new LabRecovery(cluster, folder, ClusterPki.NONE, Duration.ofSeconds(15))) {
            JournalFolder of = lab.newFolder();
            expectBadCertificates(cluster, lab, of);

            RecoveryPlan plan = lab.plan(of);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.survivor()).hasValue("node1");
            assertThatThrownBy(() -> lab.recovery(plan, of, new When("send-data", "node2", second::fillDisk))
                            .run())
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("send-data")
                    .hasMessageContaining("node2");
            second.freeDisk();
            assertThatThrownBy(() -> lab.recovery(
                                    plan,
                                    of,
                                    new When("replace-data", "node3", () -> third.shell("ip link set host0 down")))
                            .run())
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("replace-data")
                    .hasMessageContaining("node3");
            var _ = third.shell("ip link set host0 up");
            try (var again = new LabRecovery(cluster, folder)) {
                var _ = again.recovery(plan, of, ProcedureListener.NONE).run();
            }
        }
        for (SystemdHost host : cluster.hosts()) {
            assertThat(cluster.etcd(host.name()).get(KEY))
                    .hasValueSatisfying(
                            value -> assertThat(value).asString(UTF_8).isEqualTo("kept"));
        }
    }

    private static void expectBadCertificates(HostCluster cluster, LabRecovery lab, JournalFolder of) {
        SystemdHost host = cluster.host("node2");
        String own = host.read(CERTIFICATE);
        host.write(
                CERTIFICATE, Authority.create("etcd-ca").server("etcd", "node2").certificatePem());
        assertThat(lab.plan(of).obstacles()).extracting(LocalizedMessage::code).containsExactly("bad-certificate");
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        host.write(
                CERTIFICATE,
                cluster.etcdAuthority()
                        .server("etcd", yesterday.minus(Duration.ofDays(365)), yesterday, "node2")
                        .certificatePem());
        assertThat(lab.plan(of).obstacles()).extracting(LocalizedMessage::code).containsExactly("expired");
        host.write(CERTIFICATE, own);
    }
}
