package dev.jangada.operations.recover;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.move.progress.MovedAway;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.plan.RecoveryPlan;
import dev.jangada.recovery.source.ChosenSource;
import dev.jangada.repository.Repository;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Keeps a recovery from starting an application that has moved to another cluster since its backup. */
record MovedApplications(Cluster cluster) {

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");

    /** Adds an obstacle for each such namespace, or a warning if the user insists. */
    RecoveryPlan check(RecoveryPlan plan, ChosenSource source, boolean isForced) {
        if (source.taken().isEmpty() || !plan.isExecutable()) {
            return plan;
        }
        var found = new ArrayList<LocalizedMessage>();
        try (Repository repository = cluster.repository().open()) {
            var backups = new Backups(repository);
            Optional<Backup> newest = Backup.latest(
                            backups.list(cluster.backups().clusterIn(backups)))
                    .filter(backup -> backup.time().isAfter(source.taken().get()));
            for (MovedAway moved : newest.map(backup -> moved(backups, backup)).orElse(List.of())) {
                if (moved.time().isAfter(source.taken().get())) {
                    found.add(describe(moved, newest.orElseThrow(), isForced));
                }
            }
        }
        return plan.with(plan.steps(), isForced ? List.of() : found, isForced ? found : List.of());
    }

    /** An older backup is often chosen because the newest one is damaged. */
    private List<MovedAway> moved(Backups backups, Backup newest) {
        List<MovedAway> moved = Collections.synchronizedList(new ArrayList<>());
        try (ObjectSource objects = backups.open(newest)) {
            objects.kinds().find(NAMESPACE).ifPresent(kind -> {
                var _ = objects.read(
                        kind, Selection.ALL, each -> MovedAway.of(each).ifPresent(moved::add));
            });
        } catch (Problem damaged) {
            if (Interruption.caused(damaged)) {
                throw damaged;
            }
            cluster.notices().detail(damaged);
        }
        return moved;
    }

    private LocalizedMessage describe(MovedAway moved, Backup newest, boolean isForced) {
        if (!isForced) {
            return LocalizedMessage.of(
                    RecoveryWarning.MOVED_AWAY, moved.namespace(), moved.cluster(), moved.time(), newest.sourceName());
        }
        String stop = cluster.hints()
                .command(
                        "jangada",
                        "restore",
                        "--from",
                        "live",
                        "-n",
                        moved.namespace(),
                        "--existing",
                        "replace",
                        "--stopped");
        return LocalizedMessage.of(RecoveryWarning.MOVED_AND_STARTED, moved.namespace(), moved.cluster(), stop);
    }
}
