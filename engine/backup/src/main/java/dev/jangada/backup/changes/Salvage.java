package dev.jangada.backup.changes;

import dev.jangada.concurrent.Workers;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.index.MasterIndex;
import dev.jangada.repository.messages.RepositoryMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds what is lost of a snapshot of the change log: damaged or unreadable directories, and blobs that the index lacks. Older snapshots
 * supply the segments that they still have, and the rest becomes a gap, which recent files can fill. Any other failure is thrown.
 */
final class Salvage {

    private static final int MAX_PARALLEL_READS = 6;

    private final Repository repository;
    private final MasterIndex blobs;
    private final Folded newest;
    private final Set<Id> damagedPacks;

    /** The intact segments of each day that has lost something, by timeline and day. */
    private final Map<String, Map<String, List<Segment>>> damagedDays = new HashMap<>();

    private Optional<Problem> loss = Optional.empty();
    private boolean hasReadFailure;

    /** Reads all directories of a snapshot that have not expired, but no changes. */
    Salvage(Repository repository, Folded newest) {
        this(repository, newest, Set.of());
    }

    /** Also reads the changes that are in some packs, and counts those as lost that cannot be read. */
    Salvage(Repository repository, Folded newest, Set<Id> damagedPacks) {
        this.damagedPacks = damagedPacks;
        this.repository = repository;
        // Read after the snapshot was listed, so that it has the blobs of a fold that has just finished.
        this.blobs = repository.reloadIndex();
        this.newest = newest;
        newest.index()
                .timelines()
                .forEach((timeline, entry) -> entry.days().keySet().forEach(day -> inspect(timeline, day)));
    }

    /** The first damage that was found; empty if nothing is lost. */
    Optional<Problem> loss() {
        return loss;
    }

    /** Whether some of the loss is in files that may be readable again later. */
    boolean hasReadFailure() {
        return hasReadFailure;
    }

    private void inspect(String timeline, String day) {
        var intact = new ArrayList<Segment>();
        var damage = new ArrayList<Problem>();
        try {
            Workers.inOrder(
                    newest.segments(timeline, day),
                    MAX_PARALLEL_READS,
                    segment -> Map.entry(segment, damageOf(segment)),
                    found -> found.getValue().ifPresentOrElse(damage::add, () -> intact.add(found.getKey())));
        } catch (Problem e) {
            damage.add(Damage.require(e));
        }
        if (!damage.isEmpty()) {
            damagedDays.computeIfAbsent(timeline, _ -> new HashMap<>()).put(day, intact);
            loss = loss.or(() -> Optional.of(damage.getFirst()));
            hasReadFailure |= damage.stream().anyMatch(DamageReason::isReadFailure);
        }
    }

    /** Reads through the cache, since there are many segments. */
    private Optional<Problem> damageOf(Segment segment) {
        try {
            return repository.blobs().tree(segment.directory()).nodes().stream()
                    .flatMap(file -> file.content().stream())
                    .filter(id -> isLost(Blob.data(id)))
                    .findFirst()
                    .map(id -> new Problem(
                            ExitCode.CORRUPT, RepositoryMessage.BLOB_NOT_INDEXED, repository.location(), id.brief()));
        } catch (Problem e) {
            return Optional.of(Damage.require(e));
        }
    }

    /** @throws Problem if it is in one of the damaged packs, and cannot be read */
    private boolean isLost(Blob blob) {
        if (!damagedPacks.isEmpty()
                && blobs.find(blob).stream().anyMatch(place -> damagedPacks.contains(place.pack()))) {
            var _ = repository.blobs().load(blob);
        }
        return !blobs.contains(blob);
    }

    /**
     * Returns the snapshot without what is lost.
     *
     * @param generations the snapshots to search for lost segments, newest first
     */
    Folded remainder(List<ChangesSnapshot> generations) {
        if (damagedDays.isEmpty()) {
            return newest;
        }
        for (ChangesSnapshot generation : generations) {
            Folded older = Folded.open(List.of(generation), repository::uncachedTree, repository.location(), _ -> {});
            damagedDays.forEach((timeline, days) -> days.forEach((day, intact) -> fill(older, timeline, day, intact)));
        }
        var entries = new TreeMap<>(newest.index().timelines());
        entries.replaceAll((timeline, entry) -> damagedDays.containsKey(timeline) ? withGaps(timeline, entry) : entry);
        return newest.with(new FoldIndex(entries, newest.index().ignored()), damagedDays);
    }

    private void fill(Folded older, String timeline, String day, List<Segment> intact) {
        FoldIndex.Entry entry =
                Objects.requireNonNull(newest.index().timelines().get(timeline));
        List<Span> present = Span.merge(intact.stream().map(Segment::span).toList());
        try {
            for (Segment segment : older.segments(timeline, day)) {
                Span span = segment.span();
                if (span.last() > entry.floor()
                        && entry.covers(new Span(span.after(), span.last(), span.from(), span.from()))
                        && present.stream().noneMatch(run -> run.includes(span.after()) && run.includes(span.last()))
                        && damageOf(segment).isEmpty()) {
                    intact.add(segment);
                }
            }
        } catch (Problem e) {
            Damage.require(e);
        }
    }

    private FoldIndex.Entry withGaps(String timeline, FoldIndex.Entry entry) {
        var days = new TreeMap<String, Span>();
        var stored = new ArrayList<Span>();
        for (String day : entry.days().keySet()) {
            List<Segment> intact = damagedDays.getOrDefault(timeline, Map.of()).get(day);
            for (Segment segment : intact == null ? newest.segments(timeline, day) : intact) {
                days.merge(day, segment.span(), Span::join);
                stored.add(segment.span());
            }
        }
        List<Span> runs = Span.merge(stored);
        List<Span> spans =
                entry.spans().stream().flatMap(span -> parts(span, runs)).toList();
        return new FoldIndex.Entry(entry.header(), Span.merge(spans), days, entry.expired());
    }

    /** The stored parts of a span. Both its ends stay, so that a loss there is a gap too, and the newest revision is still known. */
    private static Stream<Span> parts(Span span, List<Span> runs) {
        return Stream.concat(
                Stream.of(
                        new Span(span.after(), span.after(), span.from(), span.from()),
                        new Span(span.last(), span.last(), span.until(), span.until())),
                runs.stream()
                        .filter(run -> run.last() > span.after() && run.after() < span.last())
                        .map(run -> new Span(
                                Math.max(run.after(), span.after()),
                                Math.min(run.last(), span.last()),
                                within(span, run.from()),
                                within(span, run.until()))));
    }

    private static Instant within(Span span, Instant time) {
        if (span.includes(time)) {
            return time;
        }
        return time.isBefore(span.from()) ? span.from() : span.until();
    }
}
