package dev.jangada.operations.move;

import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.compare.Fingerprint;
import dev.jangada.operations.restore.RestoreTransform;
import dev.jangada.operations.source.RequiredNamespaces;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.NodeDirectories;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.ReducedPlan;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.VolumeBackups;
import dev.jangada.restore.plan.Planner;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Plans the objects of a move to another cluster. After the first restore, a plan changes or deletes only objects that the move has written,
 * and only if they have changed in the source. What the target had before, and what was adjusted there, stays.
 */
final class ObjectCopier {

    private final MoveRequest request;
    private final FingerprintKey key;

    /** What the move has last written to each object. */
    private final Map<ObjectKey, Fingerprint> written = new HashMap<>();

    /** @param earlier the restores of objects so far */
    ObjectCopier(MoveRequest request, FingerprintKey key, List<RestoreFolder> earlier) {
        this.request = request;
        this.key = key;
        for (RestoreFolder restore : earlier) {
            RestoreProgress progress = RestoreProgress.of(restore.journal());
            Plan.open(restore.plan()).entries((entry, number) -> {
                // The journal may lack a creation that has succeeded.
                if (entry.action() == Action.CREATE || (entry.action() == Action.CHANGE && progress.isDone(number))) {
                    entry.desired().ifPresent(content -> written.put(entry.target(), content));
                } else if (entry.action() == Action.DELETE && progress.isDone(number)) {
                    written.remove(entry.target());
                }
            });
        }
    }

    /** Whether the move has created or replaced an object of the target. */
    boolean owns(ObjectKey object) {
        return written.containsKey(object);
    }

    /** Whether a copied workload has made an object in the target, as a CronJob makes Jobs. */
    boolean isMadeByCopy(KubeObject object) {
        return !owns(object.key())
                && PodTemplates.controller(object).filter(this::owns).isPresent();
    }

    /**
     * Writes a plan into a folder.
     *
     * @param volumes empty for a plan that is only shown
     * @throws Problem if a kind cannot be read
     */
    Plan plan(RestoreFolder folder, ObjectSource source, LiveSource target, Optional<VolumeBackups> volumes) {
        RestoreOptions options = written.isEmpty()
                ? request.options()
                : request.options().with(ExistingPolicy.RECREATE).and(RestoreFlag.PRUNE);
        RequiredNamespaces.check(options, source, target);
        var planner = new Planner(
                source,
                target,
                options,
                new VersionConverter(),
                RestoreTransform.of(options, source),
                key,
                volumes,
                NodeDirectories.UNKNOWN);
        Plan plan = planner.plan(folder);
        planner.gaps().stream().findFirst().ifPresent(gap -> {
            throw new Problem(ExitCode.FAILED, MoveMessage.MOVE_NOT_READ, gap.name(), gap.problem());
        });
        var kept = new HashSet<Integer>();
        plan.entries((entry, number) -> {
            if (!written.isEmpty() && entry.action().writes() && isLeftAlone(entry)) {
                kept.add(number);
            }
        });
        return kept.isEmpty() ? plan : ReducedPlan.write(plan, kept, folder);
    }

    /** The objects that a plan cannot restore, except for those that need no change. */
    Set<ObjectKey> impossible(Plan plan) {
        var objects = new TreeSet<ObjectKey>();
        plan.entries((entry, _) -> {
            if (entry.action() == Action.CANNOT && !(entry.desired().isPresent() && isLeftAlone(entry))) {
                objects.add(entry.target());
            }
        });
        return objects;
    }

    private boolean isLeftAlone(PlanEntry entry) {
        Fingerprint last = written.get(entry.target());
        return entry.action() != Action.CREATE
                && !entry.writesData()
                && (last == null || entry.desired().equals(Optional.of(last)));
    }
}
