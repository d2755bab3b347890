package dev.jangada.operations.move;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.move.progress.MovePhase;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.data.Application;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.plan.VolumeMovePlanner;
import dev.jangada.volumes.restore.WrittenVolumes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The two sides of a move, which are one cluster if only volumes move. Nothing is contacted until it is needed.
 *
 * @param journal empty for a new move
 */
record Sides(MoveRequest request, Cluster source, Cluster target, Optional<MoveJournal> journal) {

    Sides with(Optional<MoveJournal> other) {
        return new Sides(request, source, target, other);
    }

    boolean isOneCluster() {
        return request.target().isEmpty();
    }

    String sourceName() {
        return source.backups().requireClusterName();
    }

    String targetName() {
        return request.target().orElseGet(this::sourceName);
    }

    FingerprintKey key() {
        return journal.map(found -> target.restores().key(found.folder())).orElseGet(target.restores()::key);
    }

    LiveSource openSource() {
        return open(source, /* isTarget= */ false);
    }

    LiveSource openTarget() {
        return open(target, /* isTarget= */ true);
    }

    /** A name can come to mean another cluster in the days before a switch. */
    private LiveSource open(Cluster cluster, boolean isTarget) {
        LiveSource live = cluster.sources().openLive(SourceName.Live.CURRENT);
        try {
            journal.flatMap(found -> found.cluster(isTarget)).ifPresent(ClusterIdentity.of(live)::require);
            return live;
        } catch (Problem other) {
            live.close();
            throw other;
        }
    }

    /** Within a cluster, what uses none of the moved volumes keeps running. */
    Application application(LiveSource live) {
        return isOneCluster() ? namespaces(live).using(movedPvcs(live)) : namespaces(live);
    }

    private Application namespaces(LiveSource live) {
        return new Application(live, request.namespaces());
    }

    /** After the swap has begun, the PVCs no longer show which of them move. Going back must not depend on the new class either. */
    Set<ObjectKey> movedPvcs(LiveSource live) {
        Optional<Steps> steps = journal.map(found -> new Steps(found.folder()));
        Optional<RestoreFolder> swap = steps.flatMap(found -> found.last(Steps.Kind.SWAP));
        if (swap.isEmpty()
                && journal.filter(found -> found.phase() == MovePhase.RETURNING).isEmpty()) {
            return replacements(live).keySet();
        }
        var pvcs = new HashSet<ObjectKey>();
        swap.ifPresent(restore -> Plan.open(restore.plan()).entries((entry, _) -> pvcs.add(entry.target())));
        return pvcs;
    }

    /** @throws Problem if anything runs in the target */
    void requireTargetStopped() {
        try (LiveSource live = openTarget()) {
            requireNone(application(live).running(), targetName());
        }
    }

    /** Does not wait for Pods, whose nodes may be gone. */
    void stopTargetIfItAnswers() {
        try (LiveSource live = openTarget()) {
            application(live).stop();
            application(live).withdrawAddresses();
        } catch (Problem down) {
            if (Interruption.caused(down)) {
                throw down;
            }
        }
    }

    static void requireNone(Optional<KubeObject> running, String cluster) {
        running.ifPresent(object -> {
            throw new Problem(null, ExitCode.FAILED, runs(object, cluster));
        });
    }

    static LocalizedMessage runs(KubeObject object, String cluster) {
        return object.groupKind().equals(PodTemplates.POD)
                ? LocalizedMessage.of(MoveMessage.MOVE_POD_RUNS, object.key().path(), cluster)
                : LocalizedMessage.of(
                        MoveMessage.MOVE_WORKLOAD_RUNS,
                        object.key().toString(),
                        cluster,
                        VolumeUsers.startedBy(object),
                        object.key().namespace());
    }

    /** The new places of the volumes that move within the cluster. */
    SortedMap<ObjectKey, PlannedData.Replacement> replacements(LiveSource live) {
        var planner = new VolumeMovePlanner(live, request.options(), key());
        Application application = namespaces(live);
        var found = new TreeMap<ObjectKey, PlannedData.Replacement>();
        application
                .pvcs()
                .forEach(pvc -> application
                        .volumeOf(pvc)
                        .flatMap(volume -> planner.replacement(pvc, volume.tree()))
                        .ifPresent(replacement -> found.put(pvc.key(), replacement)));
        return found;
    }

    /** The PVCs of the source whose data has to move. */
    List<KubeObject> pvcs(LiveSource live) {
        List<KubeObject> all = namespaces(live).pvcs();
        if (!isOneCluster()) {
            return all;
        }
        Set<ObjectKey> replaced = replacements(live).keySet();
        return all.stream().filter(pvc -> replaced.contains(pvc.key())).toList();
    }

    /** For each PVC of the target whose volume the move has filled, the ID of the volume backup that it got last. */
    Map<ObjectKey, String> writtenBackups(LiveSource live, WrittenVolumes written) {
        Application application = namespaces(live);
        var backups = new HashMap<ObjectKey, String>();
        application
                .pvcs()
                .forEach(pvc -> application
                        .volumeOf(pvc)
                        .flatMap(volume -> written.find(volume.uid()))
                        .ifPresent(write -> backups.put(pvc.key(), write.backup())));
        return backups;
    }

    /** The command that continues this move, with one more option. */
    String command(String... more) {
        return source.hints()
                .command(Stream.concat(Stream.of("jangada", "move", "-n", request.names()), Stream.of(more))
                        .toArray(String[]::new));
    }
}
