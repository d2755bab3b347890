package dev.jangada.operations.repository;

import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.BackendErrors;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.record.RecordOfSnapshots;
import dev.jangada.repository.record.SnapshotLosses;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Puts back what can be put back, and records that the rest is gone, so that forget and prune work again. What the user has removed on purpose
 * stays removed, unless a pin or hold needs it. It deletes only the damaged snapshot files that the record lacks. The caller closes the
 * repository.
 */
public final class AcceptLosses {

    /** A hold that ends, or loses the copy that it held. */
    public record LostHold(String cluster, Hold hold) {}

    /**
     * What is given up.
     *
     * @param files the damaged snapshot files that are deleted
     */
    public record Plan(VanishedSnapshots losses, List<LostHold> holds, List<Id> files) {
        public boolean isEmpty() {
            return losses.isEmpty() && holds.isEmpty() && files.isEmpty();
        }
    }

    /** Follows the work, and decides. The defaults are those of a script. */
    public interface Listener {
        Listener UNATTENDED = new Listener() {};

        /**
         * Whether the user has removed some snapshots on purpose. Only asked if nothing shows another cause.
         *
         * @param needed what is put back in any case, because of pins and holds
         */
        default boolean wereRemovedOnPurpose(VanishedSnapshots removed, VanishedSnapshots needed) {
            return true;
        }

        /** What could be put back is back. */
        default void repaired(RepairRepository.Result result) {}

        /** The rest is about to be given up. Throws to prevent that. */
        default void confirm(Plan plan) {}
    }

    private final Cluster cluster;
    private final Repository repository;
    private final RecordedSnapshots recorded;

    public AcceptLosses(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.repository = repository;
        this.recorded = new RecordedSnapshots(repository);
    }

    /** Returns all that was given up. */
    public Plan run(Listener listener) {
        Plan accepted;
        try (var _ = repository.listingTwice()) {
            accepted = accept(listener);
        }
        new CheckRepository(cluster, repository).reassess().forEach(cluster.notices()::warn);
        cluster.name().ifPresent(name -> StatusPublisher.refresh(cluster, repository, name));
        return accepted;
    }

    private Plan accept(Listener listener) {
        SnapshotLosses outer = repository.record().losses();
        SnapshotLosses volumes = volumeLosses();
        var protections = new ProtectedLosses(repository, outer, volumes);
        var wanted = new HashSet<>(outer.vanished().keySet());
        wanted.addAll(volumes.vanished().keySet());
        Set<Id> removed = new HashSet<>();
        if (mayBeOnPurpose(outer) && mayBeOnPurpose(volumes)) {
            var needed = new HashSet<>(protections.ids(cluster.clock().instant()));
            needed.retainAll(wanted);
            var others = new HashSet<>(wanted);
            others.removeAll(needed);
            if (!wanted.isEmpty()
                    && listener.wereRemovedOnPurpose(
                            recorded.describe(outer.only(others), volumes.only(others)),
                            recorded.describe(outer.only(needed), volumes.only(needed)))) {
                removed.addAll(others);
                wanted.removeAll(others);
            }
        }
        Map<Repository, List<Id>> files = lostFiles();
        if (!wanted.isEmpty()
                || (!files.isEmpty() && !cluster.repository().copies().isEmpty())) {
            putBack(outer.only(removed), volumes.only(removed), listener);
            files = files.isEmpty() ? files : lostFiles();
        }
        SnapshotLosses volumesLeft = volumeLosses();
        var plan = new Plan(
                recorded.describe(repository.record().losses().without(removed), volumesLeft.without(removed)),
                protections.lostHolds(volumesLeft),
                files.values().stream().flatMap(List::stream).toList());
        if (!plan.isEmpty()) {
            listener.confirm(plan);
        }
        new RewrittenBackups(cluster, repository).passOnPins(plan.losses());
        VanishedSnapshots accepted = recorded.describe(
                repository.acceptLosses().and(outer.only(removed)),
                repository.nestedRepository().acceptLosses().and(volumes.only(removed)));
        files.forEach(this::remove);
        return new Plan(accepted, plan.holds(), plan.files());
    }

    private SnapshotLosses volumeLosses() {
        return repository
                .nestedRepository()
                .record()
                .map(RecordOfSnapshots::losses)
                .orElse(SnapshotLosses.NONE);
    }

    /** Neither restic nor release 1.0 touches the record. */
    private static boolean mayBeOnPurpose(SnapshotLosses losses) {
        return losses.cause() == SnapshotLosses.Cause.UNKNOWN && !losses.isRecordLost();
    }

    /** Puts back all but some snapshots. A user who may only read can still accept what only this machine has missed. */
    private void putBack(SnapshotLosses exceptOuter, SnapshotLosses exceptVolumes, Listener listener) {
        try {
            repository.record().remove(exceptOuter.vanished().keySet(), () -> {});
            repository
                    .nestedRepository()
                    .record()
                    .ifPresent(record -> record.remove(exceptVolumes.vanished().keySet(), () -> {}));
            listener.repaired(RepairRepository.beforeAccepting(cluster, repository));
        } catch (Problem problem) {
            if (!BackendErrors.isPermissionDenied(problem)) {
                throw problem;
            }
            cluster.notices().warn(problem);
        }
    }

    /** The damaged snapshot files that the record lacks, in each part that has any. */
    private Map<Repository, List<Id>> lostFiles() {
        var files = new LinkedHashMap<Repository, List<Id>>();
        for (Repository part : RepairRepository.parts(repository)) {
            Set<Id> unreadable = part.damagedSnapshots();
            if (!unreadable.isEmpty() && !part.isAppendOnly()) {
                // The cache may still have a file for a first record.
                part.record().begin();
                Optional.of(part.record().lacking(unreadable))
                        .filter(lost -> !lost.isEmpty())
                        .ifPresent(lost -> files.put(part, lost));
            }
        }
        return files;
    }

    private void remove(Repository part, List<Id> files) {
        // One wrong answer must not delete an intact file.
        Set<Id> unreadable = part.damagedSnapshots();
        unreadable.retainAll(files);
        List<Id> lost = part.record().lacking(unreadable);
        if (!lost.isEmpty()) {
            part.forget(lost).ifPresent(cluster.notices()::warn);
            lost.forEach(id -> cluster.notices()
                    .announce(new Problem(
                            ExitCode.DONE, UpkeepMessage.SNAPSHOT_FILE_REMOVED, id.brief(), part.location())));
        }
    }
}
