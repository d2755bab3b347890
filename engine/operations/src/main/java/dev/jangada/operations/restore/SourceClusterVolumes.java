package dev.jangada.operations.restore;

import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.data.Application;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the cluster that was backed up from deleting the disks on which a restore starts workloads in another one. */
final class SourceClusterVolumes {

    private SourceClusterVolumes() {}

    /**
     * Precedes the writes of a plan. A test that only looks at its objects leaves the source as it is.
     *
     * @return present if that cluster answers, and refuses. The user has insisted already, so this only makes the restore incomplete
     */
    static Optional<Problem> retain(Cluster cluster, PlannedRestore restore) {
        Optional<Plan> started = restore.started().map(done -> Plan.open(done.plan()));
        RestoreOptions own = restore.plan().header().options();
        return started.or(() ->
                        Optional.of(restore.plan()).filter(_ -> own.has(RestoreFlag.FORCE) && !own.stopsWorkloads()))
                .filter(plan -> !plan.header().options().has(RestoreFlag.REHEARSAL))
                .flatMap(plan -> plan.header()
                        .sourceCluster()
                        .filter(uid -> !uid.equals(plan.header().target().uid()))
                        .flatMap(uid -> retain(cluster, uid, reattached(plan))));
    }

    private static List<String> reattached(Plan plan) {
        var names = new ArrayList<String>();
        plan.entries((entry, _) -> {
            if (entry.action() == Action.CREATE && entry.kind().groupKind().equals(RestoredKinds.PV)) {
                names.add(entry.source().name());
            }
        });
        return names;
    }

    private static Optional<Problem> retain(Cluster cluster, String uid, List<String> volumes) {
        if (volumes.isEmpty()) {
            return Optional.empty();
        }
        boolean hasAnswered = false;
        try (LiveSource live = cluster.sources().openLive(SourceName.Live.CURRENT)) {
            if (ClusterIdentity.of(live).uid().equals(uid)) {
                hasAnswered = true;
                List<String> changed = volumes.stream()
                        .filter(new Application(live, List.of())::retainShared)
                        .toList();
                if (!changed.isEmpty()) {
                    cluster.notices()
                            .announce(new Problem(
                                    ExitCode.DONE,
                                    SourceClusterWarning.SOURCE_VOLUMES_RETAINED,
                                    String.join(", ", changed)));
                }
                return Optional.empty();
            }
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            if (hasAnswered) {
                return Optional.of(new Problem(
                        problem,
                        ExitCode.INCOMPLETE,
                        SourceClusterWarning.SOURCE_VOLUMES_REFUSED,
                        String.join(", ", volumes),
                        problem));
            }
            cluster.notices().detail(problem);
        }
        cluster.notices().warn(SourceClusterWarning.SOURCE_VOLUMES_UNKNOWN, String.join(", ", volumes));
        return Optional.empty();
    }
}
