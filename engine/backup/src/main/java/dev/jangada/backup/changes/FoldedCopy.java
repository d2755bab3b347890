package dev.jangada.backup.changes;

import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Adds the folded changes of one repository to the snapshot of the log in another. A copy of the source's snapshot would replace the
 * target's, and take the source's retention and losses with it.
 */
final class FoldedCopy {

    private final Folded source;
    private final FoldWriter next;
    private final String cluster;
    private final Consumer<Problem> warn;

    private FoldedCopy(Folded source, FoldWriter next, String cluster, Consumer<Problem> warn) {
        this.source = source;
        this.next = next;
        this.cluster = cluster;
        this.warn = warn;
    }

    /**
     * Copies under a shared lock on both repositories.
     *
     * @param warn called for each damaged part, which is skipped
     */
    static void run(Repository source, Repository target, String cluster, Consumer<Problem> warn) {
        Optional<RepositoryLock> reading = source.lockForReading();
        try {
            Catalog catalog = Catalog.load(source, cluster);
            Collection<FoldIndex.Entry> timelines =
                    catalog.folded().index().timelines().values();
            if (timelines.isEmpty()) {
                return;
            }
            SnapshotWriter writer = target.write();
            try (writer) {
                var next = new FoldWriter(target, writer, cluster, warn);
                next.loss().ifPresent(warn);
                timelines.forEach(new FoldedCopy(catalog.folded(), next, cluster, warn)::add);
                Set<String> ignored = next.parent().index().ignored();
                if (next.isModified(ignored)) {
                    next.finish(
                            ignored,
                            ChangesSnapshot.newestFirst(catalog.snapshots(), cluster)
                                    .getFirst()
                                    .snapshot()
                                    .time(),
                            "");
                }
            }
            writer.lockProblem().ifPresent(warn);
        } finally {
            reading.ifPresent(RepositoryLock::close);
        }
    }

    /** Adds to the next snapshot of a log what it lacks of some timelines of another, including what that has not folded. */
    static void fill(
            FoldWriter next, Catalog other, Predicate<String> timelines, String cluster, Consumer<Problem> warn) {
        var copy = new FoldedCopy(other.folded(), next, cluster, warn);
        other.folded().index().timelines().values().stream()
                .filter(entry -> timelines.test(entry.header().id()))
                .forEach(copy::add);
        other.unfolded().values().stream()
                .flatMap(List::stream)
                .filter(name -> timelines.test(name.timeline()))
                .forEach(name -> copy.skipIfDamaged(() -> {
                    RecentFile file = RecentFile.read(other.repository().recent(), name);
                    copy.add(file.header(), file.span(), file::changes);
                }));
    }

    /** Adds to the next snapshot of a log what it lacks of an earlier one, and can be read. */
    static void fill(FoldWriter next, Folded earlier, String cluster) {
        earlier.index()
                .timelines()
                .values()
                .forEach(new FoldedCopy(earlier, next, cluster, reportedByChecks -> {})::add);
    }

    private void add(FoldIndex.Entry timeline) {
        TimelineHeader header = timeline.header();
        for (Span span : timeline.spans()) {
            // Segments have the times of their changes, but a span begins earlier and ends later.
            add(header, new Span(span.after(), span.after(), span.from(), span.from()), List::of);
            timeline.days().forEach((day, range) -> {
                if (range.after() < span.last() && range.last() > span.after()) {
                    skipIfDamaged(() -> addDay(header, span, day));
                }
            });
            add(header, new Span(span.last(), span.last(), span.until(), span.until()), List::of);
        }
        next.addHeader(header);
    }

    private void addDay(TimelineHeader header, Span span, String day) {
        source.segments(header.id(), day).stream()
                .filter(segment ->
                        segment.span().after() < span.last() && segment.span().last() > span.after())
                .sorted(Comparator.comparingLong(segment -> segment.span().after()))
                .forEach(segment -> add(
                        header,
                        since(segment.span(), span.after(), span.from()),
                        () -> segment.load(ChangeFilter.ALL)));
    }

    /** Adds a part unless the target has it, without what has expired there. */
    private void add(TimelineHeader header, Span part, Supplier<List<Change>> changes) {
        FoldIndex index = next.parent().index();
        if (index.covers(header.id(), part)) {
            return;
        }
        Span wanted = Optional.ofNullable(index.timelines().get(header.id()))
                .flatMap(FoldIndex.Entry::expired)
                .map(end -> since(part, end.revision(), end.time()))
                .orElse(part);
        skipIfDamaged(() -> next.add(new RecentFile(
                cluster,
                header,
                wanted,
                changes.get().stream()
                        .filter(change -> wanted.hasChangesOf(change.revision()))
                        .toList())));
    }

    private static Span since(Span span, long revision, Instant time) {
        return span.after() >= revision
                ? span
                : new Span(revision, span.last(), time, time.isAfter(span.until()) ? time : span.until());
    }

    private void skipIfDamaged(Runnable copy) {
        try {
            copy.run();
        } catch (Problem e) {
            warn.accept(Damage.require(e));
        }
    }
}
