package dev.jangada.backup.changes;

import dev.jangada.backup.format.BackupLayout;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.write.DirectoryWriter;
import dev.jangada.repository.write.SnapshotWriter;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes the next snapshot of a change log, which reuses the directories of the previous one. Holds one segment in memory.
 */
final class FoldWriter {

    /** A segment is completed when its changes need this many bytes of memory; an idle cluster writes less in an hour. */
    private static final int MAX_SEGMENT_WEIGHT = 5 << 20;

    private final SnapshotWriter writer;
    private final String cluster;
    private final List<ChangesSnapshot> earlier;
    private final Folded parent;
    private final Optional<Problem> loss;
    private final boolean followsReadFailure;
    private final DirectoryWriter root;
    private final Map<String, FoldIndex.Entry> entries;
    private final Map<String, TimelineDirectory> directories = new HashMap<>();
    private final List<Change> segment = new ArrayList<>();
    private String segmentTimeline = "";
    private long weight;

    /**
     * Starts a snapshot. The previous one is chosen under the lock, so that no prune can remove its data.
     *
     * @param damaged called for each snapshot that is too damaged to be continued
     */
    FoldWriter(Repository repository, SnapshotWriter writer, String cluster, Consumer<Problem> damaged) {
        this(repository, writer, cluster, damaged, Set.of());
    }

    /** Starts a snapshot without the changes in some packs that cannot be read, so that they can be added again. */
    FoldWriter(
            Repository repository,
            SnapshotWriter writer,
            String cluster,
            Consumer<Problem> damaged,
            Set<Id> damagedPacks) {
        this.writer = writer;
        this.cluster = cluster;
        // The data of a vanished snapshot is not pruned.
        var snapshots =
                repository.record().losses().togetherWith(repository.snapshots().all((_, _) -> {}));
        this.earlier = ChangesSnapshot.newestFirst(snapshots, cluster);
        var skipped = new ArrayList<Problem>();
        var salvage = new Salvage(
                repository,
                Folded.open(earlier, repository::uncachedTree, repository.location(), damaged.andThen(skipped::add)),
                damagedPacks);
        this.followsReadFailure = salvage.hasReadFailure() || skipped.stream().anyMatch(DamageReason::isReadFailure);
        this.parent = salvage.remainder(earlier);
        this.loss = salvage.loss()
                .map(cause -> new Problem(cause, ExitCode.CORRUPT, ChangesMessage.CHANGES_LOST, cluster, cause));
        this.entries = new TreeMap<>(parent.index().timelines());
        this.root = writer.root().directory(Folded.ROOT, BackupLayout.directory());
    }

    /** The warning that a part of the previous snapshot is lost, if one is. */
    Optional<Problem> loss() {
        return loss;
    }

    /** The previous snapshot as the store has it, without what is lost. */
    Folded parent() {
        return parent;
    }

    /** Whether a file has a revision that was added to this snapshot. */
    boolean overlapsAdded(RecentFile file) {
        FoldIndex.Entry now = entries.get(file.header().id());
        FoldIndex.Entry before = parent.index().timelines().get(file.header().id());
        return now != null
                && file.changes().stream()
                        .mapToLong(Change::revision)
                        .anyMatch(revision ->
                                now.hasChangesOf(revision) && (before == null || !before.hasChangesOf(revision)));
    }

    /** Adds the revisions of a file that are not folded yet. */
    void add(RecentFile file) {
        String timeline = file.header().id();
        FoldIndex.Entry entry = entries.getOrDefault(timeline, new FoldIndex.Entry(file.header()));
        for (Change change : file.changes()) {
            if (!entry.hasChangesOf(change.revision())) {
                add(timeline, change);
            }
        }
        entries.put(timeline, entry.with(file.header(), file.span()));
    }

    /** Adds what a recorder states about a folded timeline. */
    void addHeader(TimelineHeader header) {
        entries.computeIfPresent(
                header.id(),
                (_, entry) -> new FoldIndex.Entry(
                        entry.header().merge(header).since(entry.floor()),
                        entry.spans(),
                        entry.days(),
                        entry.expired()));
    }

    private void add(String timeline, Change change) {
        Change last = segment.isEmpty() ? null : segment.getLast();
        if (last != null
                && change.position() == 0
                && (weight >= MAX_SEGMENT_WEIGHT
                        || !timeline.equals(segmentTimeline)
                        || change.revision() != last.revision() + 1)) {
            completeSegment();
        }
        // The clocks of two recorders differ.
        boolean isEarlier = last != null && !segment.isEmpty() && change.time().isBefore(last.time());
        segment.add(isEarlier ? change.withTime(segment.getLast().time()) : change);
        segmentTimeline = timeline;
        weight += ChangeRecords.weight(change);
    }

    private void completeSegment() {
        if (!segment.isEmpty()) {
            directory(segmentTimeline).add(segment);
            segment.clear();
            weight = 0;
        }
    }

    private TimelineDirectory directory(String timeline) {
        return directories.computeIfAbsent(timeline, TimelineDirectory::new);
    }

    /**
     * Removes what precedes a point from its timeline.
     *
     * @param header the timeline's header, which names the backup at that point
     */
    void expire(TimelineHeader header, Point end) {
        FoldIndex.Entry entry = entries.getOrDefault(end.timeline(), new FoldIndex.Entry(header));
        List<Span> spans = entry.spans().stream()
                .filter(span -> span.last() > end.revision()
                        || (span.last() == end.revision() && span.until().isAfter(end.time())))
                .map(span -> span.after() > end.revision()
                        ? span
                        : new Span(end.revision(), span.last(), end.time(), span.until()))
                .toList();
        TimelineHeader remaining = entry.header().merge(header).since(end.revision());
        entries.put(end.timeline(), new FoldIndex.Entry(remaining, spans, entry.days(), Optional.of(end)));
    }

    /** Whether it has changes that the previous snapshot lacks or has lost. */
    boolean hasAdded() {
        return !directories.isEmpty() || !segment.isEmpty();
    }

    /** Whether the snapshot would differ from the previous one. */
    boolean isModified(Set<String> ignored) {
        return loss.isPresent() || !new FoldIndex(entries, ignored).equals(parent.index());
    }

    /**
     * Saves the snapshot.
     *
     * @param ignored the names of the recent files that readers must not rely on
     */
    void finish(Set<String> ignored, Instant now, String tool) {
        completeSegment();
        entries.replaceAll((timeline, entry) -> entry.days().isEmpty() && !directories.containsKey(timeline)
                ? entry
                : entry.withDays(directory(timeline).finish(entry)));
        root.file(Folded.INDEX, BackupLayout.file(Instant.EPOCH), new FoldIndex(entries, ignored).bytes());
        root.close();
        Optional<ChangesSnapshot> newest = earlier.stream().findFirst();
        long generation = newest.map(ChangesSnapshot::generation).orElse(0L) + 1;
        // restic's forget goes by time, and must keep this one even if the clock was set back.
        Instant time = earlier.stream()
                .map(before -> before.snapshot().time().plusMillis(1))
                .reduce(now, (one, other) -> one.isAfter(other) ? one : other);
        var tags = new ArrayList<>(List.of(ChangesSnapshot.TAG, ChangesSnapshot.GENERATION + generation));
        if (followsReadFailure) {
            tags.add(ChangesSnapshot.AFTER_READ_FAILURE);
        }
        writer.finish(tree -> new Snapshot(
                time, tree, newest.map(ChangesSnapshot::id), List.of("/" + Folded.ROOT), cluster, "", tags, tool));
    }

    /** The directory of a timeline, with a subdirectory for each day in UTC. */
    private final class TimelineDirectory {

        private final String timeline;
        private final DirectoryWriter directory;
        private final Map<String, DirectoryWriter> openDays = new HashMap<>();
        private final Map<String, Span> ranges = new TreeMap<>();

        TimelineDirectory(String timeline) {
            this.timeline = timeline;
            this.directory = root.directory(timeline, BackupLayout.directory());
        }

        void add(List<Change> changes) {
            String day = LocalDate.ofInstant(changes.getFirst().time(), ZoneOffset.UTC)
                    .toString();
            // The index may still list a lost directory, so one that replaces it must not get the same ID.
            Instant modified = loss.isPresent() ? earlier.getFirst().snapshot().time() : Instant.EPOCH;
            ranges.merge(day, Segment.write(day(day), changes, modified), Span::join);
        }

        private DirectoryWriter day(String day) {
            return openDays.computeIfAbsent(day, _ -> directory.directory(day, BackupLayout.directory()));
        }

        /** Adds what has not expired of the previous snapshot, and returns the ranges of the days. */
        Map<String, Span> finish(FoldIndex.Entry entry) {
            long floor = entry.floor();
            entry.days().forEach((day, range) -> {
                if (range.last() <= floor) {
                    return;
                }
                Optional<Node> unchanged = range.after() >= floor && !openDays.containsKey(day)
                        ? parent.day(timeline, day)
                        : Optional.empty();
                if (unchanged.isPresent()) {
                    directory.entry(unchanged.get());
                    ranges.put(day, range);
                    return;
                }
                for (Segment kept : parent.segments(timeline, day)) {
                    if (kept.span().last() > floor) {
                        day(day).entry(Node.directory(kept.span().name(), BackupLayout.directory(), kept.directory()));
                        ranges.merge(day, kept.span(), Span::join);
                    }
                }
            });
            openDays.values().forEach(DirectoryWriter::close);
            directory.close();
            return ranges;
        }
    }
}
