package dev.jangada.recovery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.hosts.procedure.ProcedureListener;
import dev.jangada.hosts.procedure.ProcedureState;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.SystemdHost;
import dev.jangada.lab.hosts.HostCluster;
import dev.jangada.lab.hosts.SharedHosts;
import dev.jangada.recovery.plan.RecoveryCase;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.step.RecoveryReport;
import dev.jangada.recovery.step.StepType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two of three members are lost, and a recovery is interrupted wherever that can happen. */
@Tag("release")
@Tag("recovery")
@Tag("lab")
@Tag("root")
@Timeout(600)
class RecoveryTest {

    private static final String KEY = "/registry/configmaps/default/written-last";

    @TempDir
    Path folder;

    private HostCluster cluster;
    private JsonNode generated = Json.object();

    /** Ends a recovery as a killed process does: nothing of this machine happens after the line. */
    private static final class Killed extends Error {
        private static final long serialVersionUID = 1;
    }

    /** Kills a recovery once after each line that a test has not seen before. */
    private static final class Killer implements ProcedureListener {

        private final Set<String> seen = new HashSet<>();
        private final Predicate<JsonNode> where;

        Killer(Predicate<JsonNode> where) {
            this.where = where;
        }

        @Override
        public synchronized void journalled(JsonNode line) {
            String kind = line.path("step").asText() + " " + line.path("event").asText();
            if (where.test(line) && seen.add(kind)) {
                throw new Killed();
            }
        }
    }

    @BeforeEach
    void loseTheQuorum(@SharedHosts(masters = 3) HostCluster shared) {
        cluster = shared;
        cluster.awaitEtcd();
        generated = LabRecovery.generate(cluster.etcd("node1"), 1);
        cluster.etcd("node1").put(KEY, "kept".getBytes(UTF_8));
        LabRecovery.loseMember(cluster, "node2");
        LabRecovery.loseMember(cluster, "node3");
    }

    private String run(String host, String script) {
        return cluster.host(host).run("sh", "-c", script).orFail();
    }

    private Optional<String> value(String host) {
        return cluster.etcd(host).get(KEY).map(value -> new String(value, UTF_8));
    }

    @Test
    void continuesAfterEveryLineOfItsJournal() {
        JournalFolder of;
        RecoveryPlan plan;
        RecoveryReport report = null;
        var killer = new Killer(line -> line.has("step"));
        boolean hasRebooted = false;
        String database = run("node1", "stat -c %i /var/lib/etcd/member/snap/db");
        var lab = new LabRecovery(cluster, folder);
        try {
            of = lab.newFolder();
            plan = lab.plan(of);
            assertThat(plan.obstacles()).isEmpty();
            assertThat(plan.type()).isEqualTo(RecoveryCase.QUORUM_LOST);
            assertThat(plan.survivor()).hasValue("node1");
            while (report == null) {
                try {
                    report = lab.recovery(plan, of, killer).run();
                } catch (Killed again) {
                    assertThat(ProcedureState.of(of)).isEqualTo(ProcedureState.UNFINISHED);
                    assertThat(run("node1", "find /var/lib/etcd -inum " + database))
                            .as("the old data is on its host")
                            .isNotEmpty();
                }
                if (!hasRebooted && killer.seen.contains("copy-data end")) {
                    hasRebooted = true;
                    cluster.host("node1").reboot();
                    assertThat(cluster.host("node1")
                                    .run("systemctl", "is-active", "etcd")
                                    .stdout())
                            .as("a stopped etcd stays down")
                            .isEqualTo("inactive\n");
                    lab.close();
                    lab = new LabRecovery(cluster, folder);
                }
            }
        } finally {
            lab.close();
        }
        assertThat(hasRebooted).isTrue();
        assertThat(killer.seen).hasSizeGreaterThan(20);
        assertThat(report.start().orElseThrow().revision()).isGreaterThan(1_000_000_000);
        assertThat(ProcedureState.of(of)).isEqualTo(ProcedureState.DONE);
        assertThat(of.path()).as("no copy of the data is left here").isDirectoryNotContaining(Files::isDirectory);
        for (SystemdHost host : cluster.hosts()) {
            assertThat(value(host.name())).as(host.name()).hasValue("kept");
            assertThat(LabRecovery.generated(cluster.etcd(host.name()))).isEqualTo(generated);
            assertThat(run(host.name(), "ls /etc/systemd/system /run/systemd/system"))
                    .doesNotContain("etcd.service.d");
        }
        assertThat(run("node2", "ls /var/lib/jangada/recovery")).doesNotContain("active");
        // The old data is still there.
        assertThat(run("node1", "ls /var/lib/etcd")).contains(plan.oldData());
    }

    @Test
    void putsEverythingBack() {
        run("node1", "systemctl stop etcd");
        List<String> before = cluster.hosts().stream().map(this::state).toList();
        try (var lab = new LabRecovery(cluster, folder)) {
            JournalFolder of = lab.newFolder();
            RecoveryPlan plan = lab.plan(of);
            var killer = new Killer(line -> line.path("step").asText().equals(StepType.AWAIT_LEASES.code()));
            try {
                lab.recovery(plan, of, killer).run();
            } catch (Killed nearTheEnd) {
                assertThat(value("node3")).hasValue("kept");
            }
            killer = new Killer(line -> line.has("step"));
            while (ProcedureState.of(of) != ProcedureState.ABORTED) {
                try {
                    lab.recovery(plan, of, killer).abort();
                } catch (Killed again) {
                    assertThat(ProcedureState.of(of)).isEqualTo(ProcedureState.UNFINISHED);
                }
            }
            assertThat(cluster.hosts().stream().map(this::state)).isEqualTo(before);
            // For the next test.
            JournalFolder next = lab.newFolder();
            var _ = lab.recovery(lab.plan(next), next, ProcedureListener.NONE).run();
        }
    }

    @Timeout(1200)
    @Test
    void putsEverythingBackAfterEveryLineOfItsJournal() {
        run("node1", "systemctl stop etcd");
        List<String> before = cluster.hosts().stream().map(this::state).toList();
        var killer = new Killer(line -> line.has("step"));
        boolean isKilled = true;
        while (isKilled) {
            try (var lab = new LabRecovery(cluster, folder)) {
                JournalFolder of = lab.newFolder();
                RecoveryPlan plan = lab.plan(of);
                try {
                    lab.recovery(plan, of, killer).run();
                    isKilled = false;
                } catch (Killed again) {
                    lab.recovery(plan, of, ProcedureListener.NONE).abort();
                    assertThat(cluster.hosts().stream().map(this::state))
                            .as("after %s", killer.seen)
                            .isEqualTo(before);
                }
            }
        }
        assertThat(killer.seen).hasSizeGreaterThan(20);
    }

    /** The member's files and the services, without data that was moved aside. */
    private String state(SystemdHost host) {
        return run(
                host.name(),
                "cd /var/lib/etcd; [ ! -d member ] || find member -type f -exec sha256sum {} + | sort; find"
                        + " /etc/systemd/system -name '*jangada*'; systemctl is-active --quiet etcd && echo runs || :");
    }
}
