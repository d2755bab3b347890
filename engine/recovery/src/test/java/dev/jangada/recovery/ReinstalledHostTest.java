package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.pki.ClusterPki;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.pki.Authority;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.PlanMessage;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.planner.Choices;
import dev.jangada.recovery.proof.Check;
import dev.jangada.recovery.step.StepType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host was lost. Another one with a new address and new CAs gets the data, the CAs and the keys of a backup. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
@Timeout(600)
class ReinstalledHostTest {

    private static final String KEY = "/registry/configmaps/default/in-the-backup";
    private static final String TOKENS = "/etc/kubernetes/ssl/sa.key";

    private static final String TRUSTED_CA = "/usr/local/share/ca-certificates/etcd-ca.crt";

    /** Where Kubespray puts etcd's CA for the system and for Cilium. */
    private static final String COPIES_OF_THE_CA = "install -D /etc/ssl/etcd/ssl/ca.pem " + TRUSTED_CA
            + "; mkdir -p /etc/cilium/certs; ln /etc/ssl/etcd/ssl/ca.pem /etc/cilium/certs/ca_cert.crt";

    /** The files with certificates and keys, each behind a line with its path. */
    private static final String FILES = "find /etc/kubernetes /etc/ssl/etcd /etc/etcd.env -type f"
            + " ! -path '*/.before-restore-*' | sort | while read -r file; do echo \"== $file\"; cat \"$file\"; done";

    @TempDir
    Path folder;

    @Test
    void itBelongsToTheOldClusterAgain() throws IOException {
        Choices snapshot;
        String saved;
        Authority oldEtcd;
        try (HostCluster lost = HostCluster.start(options -> {})) {
            lost.etcd("node1").put(KEY, "kept".getBytes(UTF_8));
            snapshot = LabRecovery.snapshot(lost, folder);
            saved = lost.host("node1").shell(FILES);
            oldEtcd = lost.etcdAuthority();
        }
        ClusterPki pki =
                ClusterPki.read(Map.of("node1", new FakeSavedHost(files(saved))), Optional.of("uid"), Instant.now());

        try (HostCluster fresh = HostCluster.start(options -> options.eventsEtcd());
                var lab = new LabRecovery(fresh, folder, pki)) {
            SystemdHost host = fresh.host("node1");
            var _ = host.shell(COPIES_OF_THE_CA);
            String before = host.shell(FILES + "; cat " + TRUSTED_CA);
            JournalFolder first = lab.newFolder();
            RecoveryPlan plan = lab.plan(first, snapshot);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.isOn(StepType.RESTORE_CERTIFICATES, "node1")).isTrue();
            assertThatThrownBy(() -> lab.recovery(plan, first, new ProcedureListener() {
                                @Override
                                public void begins(PlannedStep step) {
                                    if (step.type() == StepType.START_ETCD) {
                                        throw new Problem(ExitCode.FAILED, PlanMessage.NO_DATA);
                                    }
                                }
                            })
                            .run())
                    .isInstanceOf(Problem.class);
            assertThat(host.read(TOKENS)).isEqualTo(files(saved).get(TOKENS));
            lab.recovery(plan, first, ProcedureListener.NONE).abort();
            assertThat(host.shell(FILES + "; cat " + TRUSTED_CA)).isEqualTo(before);

            JournalFolder second = lab.newFolder();
            var _ = lab.recovery(lab.plan(second, snapshot), second, ProcedureListener.NONE)
                    .run();
            assertThat(host.read(TOKENS)).isEqualTo(files(saved).get(TOKENS));
            try (var client = new EtcdGateway(
                    fresh.etcd("node1").endpoint(), Optional.of(oldEtcd.context(oldEtcd.client("someone"))))) {
                assertThat(client.get(KEY))
                        .hasValueSatisfying(
                                value -> assertThat(value).asString(UTF_8).isEqualTo("kept"));
            }
            assertThat(List.of(host.read(TRUSTED_CA), host.read("/etc/cilium/certs/ca_cert.crt")))
                    .containsOnly(files(saved).get("/etc/ssl/etcd/ssl/ca.pem"));
            try (var events = new EtcdGateway(
                    fresh.etcd("node1").endpoint().replace(":2379", ":2383"),
                    Optional.of(oldEtcd.context(oldEtcd.client("someone"))))) {
                assertThat(events.put("/registry/events/default/after", new byte[1]))
                        .isPositive();

                // The main etcd stays up while the one for events is lost.
                var _ = host.shell("systemctl stop etcd-events; rm -r /var/lib/etcd-events/member/wal");
                JournalFolder third = lab.newFolder();
                RecoveryPlan onlyEvents = lab.plan(third);
                assertThat(onlyEvents.obstacles()).isEmpty();
                assertThat(onlyEvents.has(StepType.STOP_ETCD)).isFalse();
                // An alarm does not stop a recovery, but its report must not say that all is well.
                try (var main = new EtcdGateway(
                        fresh.etcd("node1").endpoint(), Optional.of(oldEtcd.context(oldEtcd.client("someone"))))) {
                    main.raise("NOSPACE");
                }
                assertThat(lab.recovery(onlyEvents, third, ProcedureListener.NONE)
                                .run()
                                .checks())
                        .filteredOn(check -> check.status() == Check.Status.FAILED)
                        .singleElement()
                        .asString()
                        .contains("NOSPACE");
                assertThat(events.count("/registry/events/")).isZero();
            }
        }
    }

    private static Map<String, String> files(String output) {
        Map<String, String> files = new HashMap<>();
        for (String part : output.split("(?m)^== ")) {
            int end = part.indexOf('\n');
            if (end > 0) {
                files.put(part.substring(0, end), part.substring(end + 1));
            }
        }
        return files;
    }
}
