package dev.jangada.operations.backup.running;

import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.backup.VolumeBackupRun;
import dev.jangada.volumes.exec.BackupHooks;
import dev.jangada.volumes.exec.HookWarning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The post hooks that a killed or failed volume backup has left on this machine. Until they run, their applications may be paused or locked.
 * The hooks of a volume backup in progress are not pending.
 */
public final class PendingHooks {

    private final Cluster cluster;
    private final List<String> lanes;

    /** @param name the name of the cluster's backups */
    public PendingHooks(Cluster cluster, String name) {
        this.cluster = cluster;
        this.lanes = List.of(name, VolumeBackupRun.frequentLane(name));
    }

    /**
     * The Pods that wait for their post hook, as NAMESPACE/NAME. Makes no request.
     *
     * @param clusterUid the UID of the running cluster, if it is known; Pods of another cluster are omitted
     * @throws Problem if the journal cannot be read
     */
    public List<String> pods(Optional<String> clusterUid) {
        return unlessBusy(journal -> BackupHooks.pendingPods(journal, clusterUid)).stream()
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Runs the hooks. Connects to the API server only if there are any.
     *
     * @param warnings receives the outcome of each, and every failure
     */
    public void finish(Consumer<Problem> warnings) {
        try {
            var _ = unlessBusy(journal -> {
                try (LiveSource live = cluster.api()
                        .openAny(cluster.hosts().find().map(ClusterHosts::hosts).orElse(List.of()))) {
                    BackupHooks.finishPending(
                            live, journal, outcome -> warnings.accept(new Problem(null, ExitCode.DONE, outcome)));
                }
                return true;
            });
        } catch (Problem problem) {
            warnings.accept(new Problem(problem, ExitCode.DONE, HookWarning.HOOKS_STILL_PENDING, problem));
        }
    }

    /** Does some work with each journal that has hooks and is not in use. */
    private <T> List<T> unlessBusy(Function<Path, T> work) {
        var results = new ArrayList<T>();
        for (String lane : lanes) {
            Path journal = VolumeBackupRun.hookJournal(cluster.stateFolder(), lane);
            try {
                if (BackupHooks.hasPending(journal)) {
                    results.add(VolumeLock.with(cluster, lane, () -> work.apply(journal)));
                }
            } catch (Problem problem) {
                if (problem.message() != VolumeStateMessage.VOLUMES_BUSY) {
                    throw problem;
                }
            }
        }
        return results;
    }
}
