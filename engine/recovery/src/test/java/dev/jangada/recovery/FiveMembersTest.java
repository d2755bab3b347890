package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.Wait;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.plan.StaleMember;
import dev.jangada.recovery.planner.Choices;
import dev.jangada.recovery.step.RecoveryReport;
import dev.jangada.recovery.step.StepType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Members join a cluster of five with etcd 3.4, which adds a member only while all voters are connected and there is no other learner. */
@Tag("release")
@Tag("recovery")
@Standalone
@Tag("root")
@Timeout(600)
class FiveMembersTest {

    private static final String KEY = "/registry/configmaps/default/five";
    private static final String LEARNER_URL = "https://127.0.0.1:1";

    /** Moves the initial cluster from variables to flags, as in the usual unit of an external etcd beside kubeadm. */
    private static final String USE_FLAGS = """
        . /etc/etcd.env
        sed -i -E '/^ETCD_INITIAL_CLUSTER(_STATE)?=/d' /etc/etcd.env
        sed -i "s|^ExecStart=.*|& --initial-cluster $ETCD_INITIAL_CLUSTER --initial-cluster-state=new|" /etc/systemd/system/etcd.service
        systemctl daemon-reload
        """;

    /** Lets etcd run a shell command first, and restart quickly. */
    private static final String WRAP = """
        mv /usr/local/bin/etcd /usr/local/bin/etcd.real
        printf '%s\\n' '#!/bin/sh' '. /etc/before-etcd' 'exec /usr/local/bin/etcd.real' >/usr/local/bin/etcd
        chmod +x /usr/local/bin/etcd
        sed -i 's/^RestartSec=.*/RestartSec=2s/' /etc/systemd/system/etcd.service
        systemctl daemon-reload
        """;

    @TempDir
    Path folder;

    @Test
    void lostMembersJoinDespiteLeftoversAndFailures() {
        try (HostCluster cluster =
                HostCluster.start(options -> options.masters(5).etcd(EtcdVersion.V3_4))) {
            cluster.etcd("node1").put(KEY, "kept".getBytes(UTF_8));
            twoJoinBesideALeftoverLearner(cluster);
            failuresNameTheirCauseAndCanBeAborted(cluster);
            oneJoinsBesideAGoneOne(cluster);
            assertThat(cluster.etcd("node1").memberList().path("members"))
                    .hasSize(4)
                    .noneMatch(member -> member.path("isLearner").asBoolean());
            for (String host : List.of("node4", "node5")) {
                assertThat(cluster.etcd(host).get(KEY))
                        .hasValueSatisfying(
                                value -> assertThat(value).asString(UTF_8).isEqualTo("kept"));
            }
        }
    }

    private void twoJoinBesideALeftoverLearner(HostCluster cluster) {
        try (var lab = new LabRecovery(cluster, folder)) {
            long learner = addLearner(cluster);
            LabRecovery.loseMember(cluster, "node4");
            LabRecovery.loseMember(cluster, "node5");
            var _ = cluster.host("node4").shell(USE_FLAGS);
            JournalFolder of = lab.newFolder();
            RecoveryPlan plan = joiningPlan(lab, of, Choices.NONE);
            assertThat(plan.staleMembers()).containsExactly(new StaleMember(learner, List.of(LEARNER_URL)));
            var _ = lab.recovery(plan, of, ProcedureListener.NONE).run();
        }
    }

    private static long addLearner(HostCluster cluster) {
        ObjectNode request = Json.object().put("isLearner", true);
        request.putArray("peerURLs").add(LEARNER_URL);
        var id = new AtomicLong();
        // etcd refuses until all members have been connected for five seconds.
        Wait.until(
                Duration.ofMinutes(1),
                () -> {
                    try {
                        id.set(Long.parseUnsignedLong(cluster.etcd("node1")
                                .call("/v3/cluster/member/add", request)
                                .at("/member/ID")
                                .asText()));
                        return true;
                    } catch (LabException notYet) {
                        return false;
                    }
                },
                () -> new IllegalStateException("etcd adds no learner"));
        return id.get();
    }

    /** Plans again while the others elect a new leader. */
    private static RecoveryPlan joiningPlan(LabRecovery lab, JournalFolder of, Choices choices) {
        var plan = new AtomicReference<>(lab.plan(of, choices));
        Wait.until(
                Duration.ofMinutes(1),
                () -> isJoining(plan.updateAndGet(last -> isJoining(last) ? last : lab.plan(of, choices))),
                () -> new IllegalStateException(plan.get().toString()));
        return plan.get();
    }

    private static boolean isJoining(RecoveryPlan plan) {
        return plan.isExecutable()
                && plan.isOn(StepType.JOIN_MEMBER, "node5")
                && !plan.isOn(StepType.JOIN_MEMBER, "node1");
    }

    private void failuresNameTheirCauseAndCanBeAborted(HostCluster cluster) {
        SystemdHost host = cluster.host("node5");
        LabRecovery.loseMember(cluster, "node5");
        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder first = lab.newFolder();
            RecoveryPlan aborted = joiningPlan(lab, first, Choices.NONE);
            var _ = host.shell(WRAP);
            host.write(
                    "/etc/before-etcd",
                    "export ETCD_INITIAL_CLUSTER_STATE=new ETCD_INITIAL_CLUSTER=$ETCD_NAME=$ETCD_INITIAL_ADVERTISE_PEER_URLS\n");
            assertThatThrownBy(() ->
                            lab.recovery(aborted, first, ProcedureListener.NONE).run())
                    .hasMessageContaining("etcd on node5 started its own cluster");
            assertThat(host.run("systemctl", "is-active", "etcd").stdout()).isEqualTo("inactive\n");
            assertThat(host.has("/var/lib/etcd/member")).isFalse();

            host.write("/etc/before-etcd", "export ETCD_PEER_CERT_FILE=/missing.pem\n");
            assertThatThrownBy(() ->
                            lab.recovery(aborted, first, ProcedureListener.NONE).run())
                    .hasMessageContainingAll("\"join-member\" on node5", "fails to start", "/missing.pem");
            assertThat(lab.recovery(aborted, first, ProcedureListener.NONE)
                            .abort()
                            .notUndone())
                    .singleElement()
                    .asString()
                    .startsWith("node5 is no longer an etcd member");
            assertThat(cluster.etcd("node1").memberList().path("members"))
                    .as("no learner is left")
                    .hasSize(4);
        }
        var _ = host.shell("mv /usr/local/bin/etcd.real /usr/local/bin/etcd");
    }

    private void oneJoinsBesideAGoneOne(HostCluster cluster) {
        cluster.host("node3").cutPower();
        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            var gone = new Choices(Optional.empty(), Optional.empty(), Set.of("node3"), Optional.empty());
            RecoveryReport report = lab.recovery(joiningPlan(lab, of, gone), of, ProcedureListener.NONE)
                    .run();
            assertThat(report.toleratedFailures()).isEqualTo(1);
        }
    }
}
