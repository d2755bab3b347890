package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.PlannedStep;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.UnfinishedProcedure;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.Layout;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.planner.Choices;
import dev.jangada.recovery.step.Recovery;
import dev.jangada.recovery.step.StepType;
import dev.jangada.recovery.survey.Survey;
import dev.jangada.recovery.survey.SurveyListener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A host is off when the others get new data, and comes back with its old data in the middle. */
@Tag("release")
@Tag("recovery")
@Standalone
@Order(1) // Waits a long time for the host that is off.
@Tag("root")
@Timeout(600)
class JoiningTest {

    private static final String KEY = "/registry/configmaps/default/joining";

    private static HostCluster cluster;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() {
        cluster = HostCluster.start(options -> options.masters(3));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aForgottenHostIsRefusedAndThenJoins() {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, "old".getBytes(UTF_8));
        cluster.host("node3").cutPower();
        LabRecovery.loseMember(cluster, "node2");

        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            assertThat(lab.plan(of).obstacles())
                    .extracting(LocalizedMessage::code)
                    .containsExactly("unreachable");
            cluster.host("node2").fillDisk();
            assertThat(lab.plan(of).obstacles())
                    .extracting(LocalizedMessage::code)
                    .contains("no-space");
            cluster.host("node2").freeDisk();
            var gone = new Choices(Optional.empty(), Optional.empty(), Set.of("node3"), Optional.empty());
            RecoveryPlan plan = lab.plan(of, gone);
            assertThat(plan.obstacles()).isEmpty();
            var booting = new ArrayList<CompletableFuture<Void>>();
            var _ = lab.recovery(plan, of, new ProcedureListener() {
                        @Override
                        public void begins(PlannedStep step) {
                            // It starts with its old data, just when the others start with the new.
                            if (step.type() == StepType.START_ETCD) {
                                booting.add(CompletableFuture.runAsync(
                                        () -> cluster.host("node3").boot()));
                            }
                        }
                    })
                    .run();
            assertThat(booting).hasSize(1).allSatisfy(CompletableFuture::join);
        }
        cluster.etcd("node1").put(KEY, "new".getBytes(UTF_8));

        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            RecoveryPlan plan = lab.plan(of);
            assertThat(plan.type()).isEqualTo(RecoveryCase.MEMBER_LOST);
            assertThat(plan.hosts()).containsExactly("node3");
            assertThat(UnfinishedProcedure.locks(lab.hosts, Recovery::readPlan)).isEmpty();
            var _ = lab.recovery(plan, of, ProcedureListener.NONE).run();
        }
        assertThat(cluster.etcd("node3").get(KEY))
                .hasValueSatisfying(value -> assertThat(value).asString(UTF_8).isEqualTo("new"));
        assertThat(cluster.etcd("node1").memberList().path("members")).hasSize(3);
    }

    /** The outcome of etcd-io/etcd#13766, caused here by changing a value in the database of a running member. */
    @Test
    void aHealthyMemberWithOtherDataIsFoundAndRejoins() {
        cluster.awaitEtcd();
        cluster.etcd("node1").put(KEY, "diverging-a".getBytes(UTF_8));
        var _ = cluster.host("node3").shell("""
                db=/var/lib/etcd/member/snap/db
                timeout 30 sh -c "until grep -qa diverging-a $db; do sleep 0.1; done"
                for at in $(grep -abo diverging-a $db | cut -d: -f1); do
                  printf diverging-b | dd of=$db bs=1 seek=$at conv=notrunc status=none
                done
                """);

        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            assertThat(Survey.of(lab.hosts, folder, /* compareHashes= */ false, SurveyListener.NONE)
                            .hashes()
                            .problem()
                            .map(Problem::code))
                    .hasValue("hashes-disabled");
            RecoveryPlan plan = lab.plan(of);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.warnings()).extracting(LocalizedMessage::code).contains("member-diverged");
            assertThat(plan.hostsOf(StepType.JOIN_MEMBER)).containsExactly("node3");
            var _ = lab.recovery(plan, of, ProcedureListener.NONE).run();
        }
        assertThat(cluster.etcd("node3").get(KEY))
                .hasValueSatisfying(value -> assertThat(value).asString(UTF_8).isEqualTo("diverging-a"));
    }

    /** Kubespray's {@code etcd_deployment_type: docker}: etcd gets its settings from a file, and not from systemd. */
    @Test
    void etcdInContainersIsRecoveredAndJoins() {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(3).layout(Layout.DOCKER))) {
            cluster.etcd("node1").put(KEY, "old".getBytes(UTF_8));
            LabRecovery.loseMember(cluster, "node2");
            LabRecovery.loseMember(cluster, "node3");
            recover(cluster, RecoveryCase.QUORUM_LOST);
            LabRecovery.loseMember(cluster, "node3");
            // What is passed on to a leader that has just died is lost, and etcd says so only after 15 s.
            Wait.until(
                    Duration.ofMinutes(1),
                    () -> isWritten(cluster, "new"),
                    () -> new IllegalStateException("two of three members do not write"));
            recover(cluster, RecoveryCase.MEMBER_LOST);
            assertThat(cluster.etcd("node3").get(KEY))
                    .hasValueSatisfying(
                            value -> assertThat(value).asString(UTF_8).isEqualTo("new"));
            assertThat(cluster.host("node3").shell("find /etc/systemd /run -name '*jangada*'"))
                    .isEmpty();
        }
    }

    private static boolean isWritten(HostCluster cluster, String value) {
        try {
            cluster.etcd("node1").put(KEY, value.getBytes(UTF_8));
            return true;
        } catch (LabException noLeader) {
            return false;
        }
    }

    private void recover(HostCluster cluster, RecoveryCase type) {
        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            RecoveryPlan plan = lab.plan(of);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.type()).isEqualTo(type);
            var _ = lab.recovery(plan, of, ProcedureListener.NONE).run();
        }
    }
}
