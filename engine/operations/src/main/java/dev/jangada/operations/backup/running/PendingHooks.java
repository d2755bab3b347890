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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The post hooks that a killed or failed volume backup has left on this machine. Until they run, their applications may be paused or locked.
 * The hooks of a volume backup in progress are not pending.
 */
public final class PendingHooks {

    private final Cluster cluster;
    private final String name;
    private final Path journal;

    /** @param name the name of the cluster's backups */
    public PendingHooks(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.journal = VolumeBackupRun.hookJournal(cluster.stateFolder(), name);
    }

    /**
     * The Pods that wait for their post hook, as NAMESPACE/NAME. Makes no request.
     *
     * @param clusterUid the UID of the running cluster, if it is known; Pods of another cluster are omitted
     * @throws Problem if the journal cannot be read
     */
    public List<String> pods(Optional<String> clusterUid) {
        return BackupHooks.hasPending(journal)
                ? unlessBusy(() -> BackupHooks.pendingPods(journal, clusterUid)).orElse(List.of())
                : List.of();
    }

    /**
     * Runs the hooks. Connects to the API server only if there are any.
     *
     * @param warnings receives the outcome of each, and every failure
     */
    public void finish(Consumer<Problem> warnings) {
        try {
            if (BackupHooks.hasPending(journal)) {
                var _ = unlessBusy(() -> {
                    try (LiveSource live = cluster.api()
                            .openAny(cluster.hosts()
                                    .find()
                                    .map(ClusterHosts::hosts)
                                    .orElse(List.of()))) {
                        BackupHooks.finishPending(
                                live, journal, outcome -> warnings.accept(new Problem(null, ExitCode.DONE, outcome)));
                    }
                    return true;
                });
            }
        } catch (Problem problem) {
            warnings.accept(new Problem(problem, ExitCode.DONE, HookWarning.HOOKS_STILL_PENDING, problem));
        }
    }

    private <T> Optional<T> unlessBusy(Supplier<T> work) {
        try {
            return Optional.of(VolumeLock.with(cluster, name, work));
        } catch (Problem problem) {
            if (problem.message() == VolumeStateMessage.VOLUMES_BUSY) {
                return Optional.empty();
            }
            throw problem;
        }
    }
}
