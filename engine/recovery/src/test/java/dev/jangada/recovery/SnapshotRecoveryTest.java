package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureState;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.planner.Choices;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All members of clusters of any size and version lose their data, and get that of a snapshot. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
@Timeout(600)
class SnapshotRecoveryTest {

    private static final String KEY = "/registry/configmaps/default/in-the-snapshot";
    private static final String LOG = "/var/lib/etcd-log/wal";

    @TempDir
    Path folder;

    /** The log has a directory of its own, which etcd must not find missing, old or twice. */
    @Test
    void aSingleMemberWithASeparateLog() throws IOException {
        try (HostCluster cluster = HostCluster.start(options -> options.etcd(EtcdVersion.V3_4))) {
            SystemdHost host = cluster.host("node1");
            var _ = host.shell("""
                systemctl stop etcd
                install -d -m 700 -o etcd -g etcd /var/lib/etcd-log
                mv /var/lib/etcd/member/wal %1$s
                echo ETCD_WAL_DIR=%1$s >>/etc/etcd.env
                systemctl start etcd
                """.formatted(LOG));
            Choices snapshot = snapshot(cluster);
            var _ = host.shell("systemctl kill --signal=KILL etcd; systemctl stop etcd; rm -r /var/lib/etcd/member");
            String before = files(host);

            try (var lab = new LabRecovery(cluster, folder)) {
                JournalFolder first = lab.newFolder();
                var _ = lab.recovery(lab.plan(first, snapshot), first, ProcedureListener.NONE)
                        .run();
                assertThat(value(cluster, "node1")).isEqualTo("kept");
                assertThat(host.shell("ls -d " + LOG + ".before-recovery-*")).contains(first.id());

                // And from the directories that this made.
                JournalFolder second = lab.newFolder();
                RecoveryPlan plan = lab.plan(second, LabRecovery.from("node1"));
                assertThat(plan.type()).isEqualTo(RecoveryCase.WRONG_DATA);
                String running = files(host);
                lab.recovery(plan, second, ProcedureListener.NONE).run();
                assertThat(value(cluster, "node1")).isEqualTo("kept");
                assertThat(files(host)).isNotEqualTo(running).isNotEqualTo(before);
            }
        }
    }

    /** The names of the logs in use. */
    private static String files(SystemdHost host) {
        return host.shell("sha256sum " + LOG + "/*.wal");
    }

    /** The first time, etcd 3.5 is built. */
    @Timeout(900)
    @ParameterizedTest
    @CsvSource({"V3_4, 3", "V3_5, 1", "V3_5, 5", "V3_6, 1", "V3_6, 5"})
    void anySizeAndVersion(EtcdVersion version, int members) throws IOException {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(members).etcd(version))) {
            JsonNode generated = LabRecovery.generate(cluster.etcd("node1"), members);
            Choices snapshot = snapshot(cluster);
            cluster.etcd("node1").put(KEY, "later".getBytes(UTF_8));
            LabRecovery.generate(cluster.etcd("node1"), 0);
            cluster.hosts().forEach(host -> LabRecovery.loseMember(cluster, host.name()));
            recover(cluster, snapshot, RecoveryCase.ALL_LOST);
            assertThat(cluster.hosts())
                    .allSatisfy(host -> assertThat(LabRecovery.generated(cluster.etcd(host.name())))
                            .isEqualTo(generated));

            // All members are well, but not what they hold.
            cluster.etcd("node1").put(KEY, "wrong".getBytes(UTF_8));
            recover(cluster, snapshot, RecoveryCase.WRONG_DATA);
        }
    }

    private void recover(HostCluster cluster, Choices snapshot, RecoveryCase type) {
        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            RecoveryPlan plan = lab.plan(of, snapshot);
            assertThat(plan.type()).isEqualTo(type);
            assertThat(plan.members()).hasSameSizeAs(cluster.hosts());
            var _ = lab.recovery(plan, of, ProcedureListener.NONE).run();
            assertThat(ProcedureState.of(of)).isEqualTo(ProcedureState.DONE);
        }
        assertThat(cluster.hosts())
                .allSatisfy(host -> assertThat(value(cluster, host.name())).isEqualTo("kept"));
    }

    private Choices snapshot(HostCluster cluster) throws IOException {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, "kept".getBytes(UTF_8));
        return LabRecovery.snapshot(cluster, folder);
    }

    private static String value(HostCluster cluster, String host) {
        return cluster.etcd(host)
                .get(KEY)
                .map(value -> new String(value, UTF_8))
                .orElse("");
    }
}
