package dev.jangada.operations.move;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.ReadinessResult;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.Repository;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.readiness.ReadinessCheck;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The steps that a switch and going back have in common. */
record MoveRun(MoveState state, Move.Timeouts timeouts, MoveListener listener) {

    private Sides sides() {
        return state.sides();
    }

    Destination destination() {
        StepRestores restores = restores(sides().source(), sides().target(), state::repository);
        return sides().isOneCluster() ? new OtherVolumes(sides(), restores) : new OtherCluster(sides(), restores);
    }

    /** @param repository that of the cluster whose backups are restored */
    StepRestores restores(Cluster from, Cluster to, Supplier<Repository> repository) {
        return new StepRestores(state.journal(), from, to, repository, timeouts.volumes(), listener);
    }

    ObjectCopier copier() {
        return new ObjectCopier(sides().request(), sides().key(), state.steps().begun(Steps.Kind.OBJECTS));
    }

    <T> T step(MoveMessage title, String subject, Supplier<T> work) {
        return listener.step(LocalizedMessage.of(title, subject), work);
    }

    void stop(Application application, String cluster) {
        Sides.requireNone(
                step(MoveMessage.STEP_STOP, cluster, () -> {
                    application.stop();
                    return application.awaitStopped();
                }),
                cluster);
    }

    /** Starts the target, whose volumes have all data. */
    ReadinessResult startTarget() {
        Sides sides = sides();
        return step(MoveMessage.STEP_START, sides.targetName(), () -> {
            if (sides.isOneCluster()) {
                new MovedTemplates(sides, state.journal()).forward();
            }
            try (LiveSource source = sides.openSource();
                    LiveSource target = sides.openTarget()) {
                Application stopped = sides.application(source);
                if (!sides.isOneCluster()) {
                    Sides.requireNone(stopped.running(), sides.sourceName());
                    sides.application(target).continueFrom(stopped);
                    stopped.leaveAddressesTo(sides.application(target));
                }
                // A copied Job may have finished in the source since. One of the target's own would block its CronJob.
                Stream<KubeObject> own =
                        sides.application(target).stopped().stream().filter(copier()::isMadeByCopy);
                return start(
                        target, Stream.concat(stopped.stopped().stream(), own).toList());
            }
        });
    }

    /** All workloads are checked, because an interrupted run may have started some. */
    ReadinessResult start(LiveSource cluster, List<KubeObject> workloads) {
        Application application = sides().application(cluster);
        application.start(workloads.stream().map(KubeObject::key).toList());
        // A workload that the target lacks is not ready; a Job is not checked.
        var check = new ReadinessCheck(Stream.concat(workloads.stream(), application.workloads().stream())
                .map(KubeObject::key)
                .toList());
        return ReadinessResult.await(check, cluster, timeouts.pods(), () -> {});
    }
}
