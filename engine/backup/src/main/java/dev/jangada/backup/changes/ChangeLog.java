package dev.jangada.backup.changes;

import dev.jangada.backup.format.Backup;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The recorded changes of a cluster, as they were stored when it was opened. Opening lists the repository and reads a few small files;
 * changes are read on demand. It takes no lock, and the caller closes the repository. Thread-safe.
 */
public final class ChangeLog {

    /**
     * A running cluster renews leases all the time. A timeline without a change for this long has probably leapt over that time, when a
     * clock that was behind was corrected, so an earlier timeline knows better.
     */
    private static final Duration MAX_SILENCE = Duration.ofHours(1);

    private final Catalog catalog;
    private final String cluster;
    private final List<Timeline> timelines = new ArrayList<>();

    /** Also of the timelines that have expired, because what they have replaced must not become live again. */
    private final List<TimelineHeader> headers = new ArrayList<>();

    private final List<Problem> warnings = new ArrayList<>();
    private final BaseBackups bases;

    private ChangeLog(Catalog catalog, String cluster) {
        this.catalog = catalog;
        this.cluster = cluster;
        warnings.addAll(catalog.damage());
        var entries = new HashMap<>(catalog.folded().index().timelines());
        catalog.unfolded().values().forEach(files -> addRecent(files, entries));
        entries.replaceAll((timeline, entry) -> withLastNotes(entry));
        entries.values().forEach(entry -> headers.add(entry.header()));
        entries.values().stream()
                .filter(entry -> !entry.spans().isEmpty())
                .map(entry -> new Timeline(entry.header(), entry.spans()))
                .sorted(Comparator.comparing(
                                (Timeline timeline) -> timeline.first().time())
                        .thenComparing(Timeline::id))
                .forEach(timelines::add);
        this.bases = new BaseBackups(catalog, cluster, timelines);
    }

    /**
     * Opens the change log of a cluster, which is empty if nothing was recorded.
     *
     * @throws Problem if the repository cannot be read, or the log has a newer format
     */
    public static ChangeLog open(Repository repository, String cluster) {
        var log = new ChangeLog(Catalog.load(repository, cluster), cluster);
        return log.warnings.stream().anyMatch(Damage::isMissing)
                ? new ChangeLog(Catalog.load(repository, cluster), cluster)
                : log;
    }

    /**
     * Returns the names of the clusters that have a change log and a snapshot of any kind, sorted.
     *
     * @param snapshots all snapshots of the repository
     */
    public static List<String> clusters(Repository repository, Map<Id, Snapshot> snapshots) {
        Set<String> recent = repository.recent().list().keySet();
        return snapshots.values().stream()
                .map(Snapshot::host)
                .distinct()
                .filter(cluster ->
                        !ChangesSnapshot.newestFirst(snapshots, cluster).isEmpty()
                                || recent.stream().anyMatch(RecentName.isOf(cluster)))
                .sorted()
                .toList();
    }

    /** Returns the names of the clusters that have a change log and a snapshot of any kind, sorted. */
    public static List<String> clusters(Repository repository) {
        return clusters(repository, repository.snapshots().all((id, damaged) -> {}));
    }

    /** Reads the newest intact file of a timeline, so that its end is authenticated, and trusts the names of the earlier ones. */
    private void addRecent(List<RecentName> files, Map<String, FoldIndex.Entry> entries) {
        var left = new ArrayList<>(files);
        left.sort(Comparator.comparingLong((RecentName name) -> name.span().last())
                .thenComparing(name -> name.span().until()));
        for (; !left.isEmpty(); left.removeLast()) {
            try {
                TimelineHeader header = RecentFile.readAsNamed(
                                catalog.repository().recent(), left.getLast())
                        .header();
                FoldIndex.Entry entry = entries.getOrDefault(header.id(), new FoldIndex.Entry(header));
                for (Span span : Span.merge(left.stream().map(RecentName::span).toList())) {
                    entry = entry.with(header, span);
                }
                entries.put(header.id(), entry);
                return;
            } catch (Problem e) {
                warnings.add(Damage.require(e));
            }
        }
    }

    /** Adds the files that only name a backup, and so do not end later than the file or snapshot before them. */
    private FoldIndex.Entry withLastNotes(FoldIndex.Entry entry) {
        if (entry.spans().isEmpty()) {
            return entry;
        }
        Span last = entry.spans().getLast();
        var end = new Span(last.last(), last.last(), last.until(), last.until());
        FoldIndex.Entry noted = entry;
        for (RecentName name : catalog.recentFiles(entry.header().id(), end)) {
            try {
                noted = noted.with(
                        RecentFile.readAsNamed(catalog.repository().recent(), name)
                                .header(),
                        end);
            } catch (Problem e) {
                warnings.add(Damage.require(e));
            }
        }
        return noted;
    }

    Catalog catalog() {
        return catalog;
    }

    /** Returns the clock of the log's repository. */
    public Clock clock() {
        return catalog.repository().clock();
    }

    /** Returns the repository of this log. */
    public Repository repository() {
        return catalog.repository();
    }

    String cluster() {
        return cluster;
    }

    /** Returns the newest point up to which retention has removed changes; empty if none have expired. */
    public Optional<Point> expiredUpTo() {
        return catalog.folded().index().timelines().values().stream()
                .flatMap(entry -> entry.expired().stream())
                .max(Comparator.comparing(Point::time));
    }

    /** Returns the snapshots of all kinds that the repository had when the log was opened. */
    public Map<Id, Snapshot> snapshots() {
        return Collections.unmodifiableMap(catalog.snapshots());
    }

    /** Returns the damage that was noticed on opening. The log may then end earlier than what was recorded. */
    public List<Problem> warnings() {
        return List.copyOf(warnings);
    }

    /**
     * Requires that no moments are hidden which a repair of the repository's index would bring back.
     *
     * @throws Problem if some may be
     */
    public void requireNoHiddenMoments() {
        if (!catalog.damage().isEmpty()) {
            repository().requireCompleteIndex();
        }
    }

    /** Returns the timelines, in the order in which they begin. */
    public List<Timeline> timelines() {
        return List.copyOf(timelines);
    }

    /** Finds a timeline by its ID. */
    public Optional<Timeline> timeline(String id) {
        return timelines.stream().filter(timeline -> timeline.id().equals(id)).findFirst();
    }

    /** Returns the timeline that was recorded last; empty if nothing was recorded. */
    public Optional<Timeline> live() {
        return timelines.stream()
                .filter(timeline -> headers.stream().noneMatch(timeline::isReplacedBy))
                .max(Comparator.comparing(timeline -> timeline.last().time()));
    }

    /** Returns the newest revision of the live timeline, with the time up to which everything is stored. */
    public Optional<Point> storedUpTo() {
        return live().map(Timeline::last);
    }

    /**
     * Finds the newest revision that is known to be no later than a time, in the timeline that was live then.
     *
     * @return the revision with the time at which it was written, or at which its span begins; empty if the time was not recorded
     */
    public Optional<Point> at(Instant time) {
        Point best = null;
        for (Timeline timeline : timelines.reversed()) {
            if (best != null && best.time().plus(MAX_SILENCE).isAfter(time)) {
                break;
            }
            Optional<Point> found = timeline.spans().reversed().stream()
                    .filter(span -> span.includes(time))
                    .findFirst()
                    .map(span -> at(timeline.id(), span, time));
            if (found.isPresent() && (best == null || found.get().time().isAfter(best.time()))) {
                best = found.get();
            }
        }
        return Optional.ofNullable(best);
    }

    /** Whether the recorder left a timeline for one that began before a time, or has expired already. */
    boolean wasReplacedBefore(Timeline timeline, Instant time) {
        return headers.stream()
                .filter(timeline::isReplacedBy)
                .anyMatch(next -> timeline(next.id())
                        .map(later -> later.first().time().isBefore(time))
                        .orElse(true));
    }

    Point at(String timeline, Span span, Instant time) {
        // Later pieces begin after that time. They are not read, because they may be damaged.
        List<Span> begun = catalog.piecesUpTo(timeline, time);
        long after = Math.clamp(begun.stream().mapToLong(Span::after).max().orElse(0), span.after(), span.last());
        long last = Math.clamp(begun.stream().mapToLong(Span::last).max().orElse(0), after, span.last());
        Iterator<Change> changes = read(timeline, after, last, ChangeFilter.ALL);
        Change found = null;
        while (changes.hasNext()) {
            Change change = changes.next();
            if (change.time().isAfter(time)) {
                break;
            }
            found = change;
        }
        return found == null ? at(timeline, span, after) : new Point(timeline, found.revision(), found.time());
    }

    /**
     * Finds a revision with the time at which it was written, or at which its span begins.
     *
     * @return a point for each history that has this revision: none if it was not recorded, several if it is ambiguous
     */
    public List<Point> at(long revision) {
        var histories = new LinkedHashMap<Object, Point>();
        for (Timeline timeline : timelines.reversed()) {
            timeline.spanOf(revision).ifPresent(span -> {
                // Two recorders that start at the same time record one history in two timelines.
                List<Change> changes = changesOf(timeline.id(), span, revision);
                histories.putIfAbsent(
                        changes.isEmpty() ? timeline.id() : changes, point(timeline.id(), span, revision, changes));
            });
        }
        return List.copyOf(histories.values()).reversed();
    }

    /** Finds a revision of one timeline, as {@link #at(long)}; empty if it was not recorded. */
    public Optional<Point> at(String timeline, long revision) {
        return timeline(timeline).flatMap(found -> found.spanOf(revision)).map(span -> at(timeline, span, revision));
    }

    private Point at(String timeline, Span span, long revision) {
        return point(timeline, span, revision, changesOf(timeline, span, revision));
    }

    private static Point point(String timeline, Span span, long revision, List<Change> changes) {
        return new Point(
                timeline,
                revision,
                changes.isEmpty() ? span.from() : changes.getFirst().time());
    }

    /** The changes that made a revision; none if the span begins with it. */
    List<Change> changesOf(String timeline, Span span, long revision) {
        var changes = new ArrayList<Change>();
        if (span.hasChangesOf(revision)) {
            read(timeline, revision - 1, revision, ChangeFilter.ALL).forEachRemaining(changes::add);
        }
        return changes;
    }

    /**
     * Reads changes in etcd's order, with a few megabytes in memory. The iterator need not be closed. It throws a {@link Problem} when it
     * reaches a gap or damaged data, and never skips a revision.
     *
     * @param after the revision before the first change
     * @param last the revision of the last change
     */
    public Iterator<Change> read(String timeline, long after, long last, ChangeFilter filter) {
        return new ChangeCursor(catalog, timeline, after, last, filter);
    }

    /** Finds the newest backup from which the changes lead to a point without a gap. */
    public Optional<BaseBackup> base(Point point) {
        return base(point, backup -> true);
    }

    /**
     * Finds the newest backup from which the changes lead to a point without a gap.
     *
     * @param suitable which backups to consider; all of them have an etcd snapshot
     */
    public Optional<BaseBackup> base(Point point, Predicate<Backup> suitable) {
        return timeline(point.timeline())
                .flatMap(timeline -> timeline.spanOf(point.revision())
                        .flatMap(span -> bases.oldestFirst().reversed().stream()
                                .filter(suitable)
                                .flatMap(backup -> bases.in(timeline, span, backup).stream())
                                .filter(base -> base.revision() <= point.revision())
                                .findFirst()));
    }

    /** Returns the backups whose revisions are in a span, oldest first. Their manifests are read as the stream is consumed. */
    public Stream<BaseBackup> bases(Timeline timeline, Span span) {
        return bases.oldestFirst().stream().flatMap(backup -> bases.in(timeline, span, backup).stream());
    }

    /** Finds the timeline in which a backup was taken; empty if its revision was not recorded. */
    public Optional<Timeline> timelineOf(Backup backup) {
        return timelines.reversed().stream()
                .filter(timeline -> backup.withEtcd()
                        && timeline.spans().stream()
                                .anyMatch(
                                        span -> bases.in(timeline, span, backup).isPresent()))
                .findFirst();
    }

    /** Returns the periods that can be restored, oldest first. Spans without a backup are omitted. */
    public List<Window> windows() {
        var windows = new ArrayList<Window>();
        for (Timeline timeline : timelines) {
            for (Span span : timeline.spans()) {
                bases(timeline, span)
                        .findFirst()
                        .ifPresent(base -> windows.add(new Window(
                                firstOf(timeline.id(), span, base),
                                new Point(timeline.id(), span.last(), span.until()),
                                base)));
            }
        }
        return windows;
    }

    private Point firstOf(String timeline, Span span, BaseBackup base) {
        try {
            return at(timeline, span, base.revision());
        } catch (Problem e) {
            Damage.require(e);
            return new Point(timeline, base.revision(), base.backup().time());
        }
    }
}
