package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Background;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.Fault;
import dev.jangada.lab.fault.FaultProxy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.consequence.ConsequenceType;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores of the same PVC from two state directories. */
@Tag("release")
@Tag("volume-restore")
@Standalone
final class TwoWorkstationsTest extends VolumeDataTarget {

    @TempDir
    private Path state;

    @Test
    void aRunningRestoreKeepsOthersFromItsPvcsOnly() {
        String volume = application("busy");
        String other = bind("busy", "other");
        var colleague = new Colleague();
        files.whileWriting = () -> {
            Plan same = colleague.plan("busy", "data-db-0");
            assertThat(same.header().notes()).map(Reason::message).contains(RestoreMessage.DATA_COMPLETED);
            assertThat(entry(same, "data-db-0").has(ConsequenceType.DATA_OVERWRITTEN_UNSAVED))
                    .isTrue();
            assertThatThrownBy(() -> colleague.apply(same)).isInstanceOfSatisfying(Problem.class, problem -> {
                assertThat(problem.message()).isEqualTo(RestoreMessage.VOLUMES_BUSY);
                assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED);
            });
            assertThat(Restoring.folder(same).journal()).doesNotExist();
            assertThat(colleague.apply(colleague.plan("busy", "other")).failures())
                    .isEmpty();
        };

        assertThat(apply(planOverwrite("busy"), live).failures()).isEmpty();

        assertThat(files.contents).containsEntry(volume, FakeVolumes.BACKED_UP);
        assertThat(colleague.volumes.contents).containsOnlyKeys(other);
        assertThat(leases("busy")).isEmpty();
    }

    @Test
    void aSilentRestoreIsTakenOverAndLeavesTheApplicationAlone() {
        application("silent");
        bind("silent", "other");
        var colleague = new Colleague();
        var isSilent = new AtomicBoolean();
        var hasTakenOver = new CompletableFuture<Boolean>();
        files.whileWriting = () -> {
            if (!FakeVolumes.HALF.equals(files.contents.get(volumeOf("silent", "other")))) {
                return;
            }
            isSilent.set(true);
            var _ = hasTakenOver.join();
            FULL_DISK.run();
        };
        Plan first = planOverwrite("silent", List.of("data-db-0", "other"), List.of());

        RestoreReport report;
        try (FaultProxy proxy = FaultProxy.before(cluster);
                LiveSource behindProxy = Restoring.open(proxy.kubeconfig());
                var restore = Background.start(() -> {
                    proxy.inject(request -> isSilent.get() ? Fault.breakBefore() : Fault.NONE);
                    return apply(first, live, behindProxy, TIMEOUT);
                })) {
            until(isSilent::get, "the first restore writes");
            try {
                expire("silent");
                assertThat(colleague
                                .apply(colleague.plan("silent", "data-db-0"))
                                .failures())
                        .isEmpty();
                awaitRunning("silent", 1);
            } finally {
                isSilent.set(false);
                hasTakenOver.complete(true);
            }
            report = restore.await();
        }

        assertThat(reasons(report)).containsExactly(RestoreMessage.DATA_TAKEN_OVER, RestoreMessage.DATA_LEASE_LOST);
        assertThat(DataResult.of(report).waiting()).isOne();
        assertThat(api.get(setPath("silent")).at("/spec/replicas").asInt()).isOne();
    }

    @Test
    void aWorkloadThatWaitsForAnotherPvcLeavesTheRestoreIncomplete() {
        post(Made.namespace("both"));
        Stream.of("data-db-0", "wal-db-0").forEach(pvc -> bind("both", pvc));
        post(statefulSet("both", 1, "data", "wal"));
        awaitRunning("both", 1);
        files.whileWriting = FULL_DISK;
        assertThat(reasons(apply(planOverwrite("both"), live))).containsExactly(RestoreMessage.DATA_FAILED);
        var colleague = new Colleague();

        RestoreReport report = colleague.apply(colleague.plan("both", "wal-db-0"));

        assertThat(report.failures()).isEmpty();
        assertThat(report.complete()).isFalse();
        assertThat(report.plan().header().notes())
                .contains(Reason.of(RestoreMessage.DATA_OTHER_AWAITED, "both/wal-db-0", "both/data-db-0"));
        assertThat(colleague.apply(colleague.plan("both", "data-db-0")).complete())
                .isTrue();
        awaitRunning("both", 1);
    }

    private final class Colleague {

        private final Restores restores = new Restores(state);
        private final FakeVolumes volumes = new FakeVolumes();

        Plan plan(String namespace, String pvc) {
            return planOverwrite(restores, namespace, List.of(pvc), List.of());
        }

        RestoreReport apply(Plan plan) {
            return TwoWorkstationsTest.this.apply(restores, volumes, plan, live, live, TIMEOUT);
        }
    }
}
