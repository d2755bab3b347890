package dev.jangada.operations.restore;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.StoredData;
import dev.jangada.restore.data.DataRun;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.volumes.restore.NeededDumps;
import dev.jangada.volumes.restore.NodeVolumes;
import dev.jangada.volumes.restore.UnloggedTables;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeStore;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Loads the unlogged tables of servers that were restored stopped, when {@code restore start} has started them. */
final class StartedDatabases {

    private StartedDatabases() {}

    /**
     * Does nothing unless the plan is a start that needs it.
     *
     * @return why a dump is not loaded. The start still ends, because the user loads it, and a resume would overwrite newer rows
     */
    static Optional<Problem> load(Cluster cluster, PlannedRestore start) {
        return start.started().flatMap(done -> load(cluster, start, done));
    }

    private static Optional<Problem> load(Cluster cluster, PlannedRestore start, RestoreFolder done) {
        Plan plan = Plan.open(done.plan());
        List<String> commands = plan.header().notes().stream()
                .filter(note -> note.message() == RestoreMessage.DATA_UNLOGGED_TABLES)
                .map(note -> note.arguments().getLast())
                .toList();
        if (commands.isEmpty()) {
            return Optional.empty();
        }
        var started = new HashSet<ObjectKey>();
        start.plan().entries((entry, _) -> started.add(entry.target()));
        RestoreProgress progress = RestoreProgress.of(done.journal());
        var restored = new HashMap<ObjectKey, StoredData>();
        plan.entries((entry, number) -> {
            if (DataRun.hasWholeData(entry, number, progress)
                    && users(start.target(), entry.target()).anyMatch(started::contains)) {
                restored.put(
                        entry.target(), entry.data().flatMap(PlannedData::files).orElseThrow());
            }
        });
        if (restored.isEmpty()) {
            return Optional.empty();
        }
        List<LocalizedMessage> failures;
        try (Repository repository = cluster.repository().open()) {
            var store = new VolumeStore(repository);
            VolumeCatalog catalog = store.catalog(Optional.empty());
            restored.values()
                    .removeIf(files -> new NeededDumps(store, catalog)
                            .ofUnloggedTables(NodeVolumes.require(catalog, files))
                            .isEmpty());
            failures = new UnloggedTables(start.liveTarget(), store, catalog).load(restored);
            if (failures.isEmpty()) {
                restored.keySet()
                        .forEach(pvc -> cluster.notices()
                                .announce(new Problem(ExitCode.DONE, ApplyMessage.STARTED_WITH_ROWS, pvc.path())));
            }
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            failures = List.of(problem.localized());
        }
        return failures.stream()
                .findFirst()
                .map(first -> new Problem(
                        ExitCode.INCOMPLETE, ApplyMessage.STARTED_WITHOUT_ROWS, first, String.join("\n", commands)));
    }

    /** The workloads that mount a PVC, its Pods, and the custom resource that owns it. */
    private static Stream<ObjectKey> users(ObjectSource cluster, ObjectKey pvc) {
        return Stream.concat(
                VolumeUsers.of(cluster, pvc).running().stream().map(KubeObject::key),
                UnloggedTables.owner(cluster, pvc).stream());
    }
}
