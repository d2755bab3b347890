package dev.jangada.backup.changes;

import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageLog;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Heals the change log of a cluster from a copy. The copy has the same changes in other segments, so its blobs do not help. Instead, a new
 * snapshot of the log gets what can still be read, and the rest from the copy.
 */
public final class ChangeLogHealing {
    /** A snapshot is dated a little after its last change. */
    private static final Duration FOLD_DELAY = Duration.ofMinutes(1);

    private ChangeLogHealing() {}

    /** Whether a timeline has a gap. The recorder continues after a loss, which is then a gap and no longer damage. */
    public static boolean hasGap(Repository repository, String cluster) {
        return ChangeLog.open(repository, cluster).timelines().stream()
                .anyMatch(timeline -> timeline.spans().size() > 1);
    }

    /** Whether a change log no longer needs a snapshot that it has lost: it has no gap, and the changes of that time are in it or have expired. */
    public static boolean isContinued(Repository repository, Snapshot lost) {
        if (!ChangeLogCopy.isOfChangeLog(lost) || hasGap(repository, lost.host())) {
            return false;
        }
        ChangeLog log = ChangeLog.open(repository, lost.host());
        return log.expiredUpTo().filter(end -> end.time().isAfter(lost.time())).isPresent()
                || log.timelines().stream()
                        .anyMatch(timeline -> !timeline.first().time().isAfter(lost.time())
                                && timeline.last().time().plus(FOLD_DELAY).isAfter(lost.time()));
    }

    /**
     * Adds what is lost, and removes the damaged snapshots of the log that have nothing more to give.
     *
     * @param damaged the snapshots of the repository that cannot be read completely
     * @param keepSince the time from which the retention rules keep the moments
     * @return whether any changes were put back
     */
    public static boolean run(
            Repository repository,
            Repository copy,
            String cluster,
            Set<Id> damaged,
            Instant keepSince,
            Consumer<Problem> warn) {
        List<ChangesSnapshot> generations =
                ChangesSnapshot.newestFirst(repository.snapshots().all((_, _) -> {}), cluster);
        boolean hasAdded = !generations.isEmpty() && fill(repository, copy, cluster, warn);
        ChangeLog now = ChangeLog.open(repository, cluster);
        List<ChangesSnapshot> all = ChangesSnapshot.newestFirst(now.snapshots(), cluster);
        List<Id> replaced = generations.stream()
                .filter(old -> damaged.contains(old.id()) && isReplaced(repository, old, now, keepSince))
                .map(ChangesSnapshot::id)
                .toList();
        if (!replaced.isEmpty() && !damaged.contains(all.getFirst().id())) {
            repository.forget(replaced, List.of(all.getFirst().id())).ifPresent(warn);
        }
        return hasAdded;
    }

    /**
     * Adds the changes that the log went on without, because the storage could not read them, as far as it can now.
     *
     * @return whether any were put back
     */
    public static boolean afterReadFailures(Repository repository, String cluster) {
        Collection<ChangesSnapshot> held = ChangesSnapshot.aroundReadFailures(
                        ChangesSnapshot.newestFirst(repository.snapshots().all((_, _) -> {}), cluster))
                .values();
        if (held.isEmpty()) {
            return false;
        }
        try (SnapshotWriter writer = repository.write()) {
            var next = new FoldWriter(repository, writer, cluster, reportedByChecks -> {});
            for (ChangesSnapshot earlier : held) {
                FoldedCopy.fill(
                        next,
                        Folded.open(List.of(earlier), repository::uncachedTree, repository.location(), _ -> {}),
                        cluster);
            }
            boolean hasAdded = next.hasAdded();
            if (hasAdded) {
                next.finish(next.parent().index().ignored(), Instant.EPOCH, "");
            }
            return hasAdded;
        }
    }

    private static boolean fill(Repository repository, Repository copy, String cluster, Consumer<Problem> warn) {
        Optional<RepositoryLock> reading = copy.lockForReading();
        try (SnapshotWriter writer = repository.write()) {
            var unreadable = new ArrayList<Problem>();
            var next = new FoldWriter(
                    repository,
                    writer,
                    cluster,
                    unreadable::add,
                    repository.damageLog().read(DamageLog.Scope.OUTER).damage().packs());
            FoldIndex known = next.parent().index();
            // The copy may also have the timelines of an earlier repository.
            FoldedCopy.fill(
                    next,
                    Catalog.load(copy, cluster),
                    timeline -> !unreadable.isEmpty() || known.timelines().containsKey(timeline),
                    cluster,
                    warn);
            boolean hasAdded = next.hasAdded();
            if (hasAdded) {
                next.finish(known.ignored(), Instant.EPOCH, "");
            }
            return hasAdded;
        } finally {
            reading.ifPresent(RepositoryLock::close);
        }
    }

    /** The snapshot that said what has expired may be among the lost ones, and an older one still lists that. */
    private static boolean lacksOnlyExpired(ChangeLog log, String timeline, Span span, Instant keepSince) {
        return span.until().isBefore(keepSince)
                || log.windows().stream()
                        .anyMatch(window -> window.first().timeline().equals(timeline)
                                && !window.first().time().isAfter(keepSince)
                                && window.last().revision() >= span.last());
    }

    /** If not even its index can be read, only its date says how far it went. */
    private static boolean isReplaced(Repository repository, ChangesSnapshot old, ChangeLog log, Instant keepSince) {
        FoldIndex now = log.catalog().folded().index();
        var unreadable = new ArrayList<Problem>();
        FoldIndex had = Folded.open(List.of(old), repository::uncachedTree, repository.location(), unreadable::add)
                .index();
        if (unreadable.isEmpty()) {
            return had.timelines().entrySet().stream()
                    .allMatch(timeline -> timeline.getValue().spans().stream()
                            .allMatch(span -> now.covers(timeline.getKey(), span)
                                    || lacksOnlyExpired(log, timeline.getKey(), span, keepSince)));
        }
        return now.timelines().values().stream()
                .flatMap(entry -> entry.spans().stream())
                .anyMatch(span ->
                        span.until().plus(FOLD_DELAY).isAfter(old.snapshot().time()));
    }
}
