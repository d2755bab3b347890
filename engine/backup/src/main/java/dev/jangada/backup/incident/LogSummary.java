package dev.jangada.backup.incident;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeStream;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Span;
import dev.jangada.backup.changes.Window;
import dev.jangada.backup.moment.BaseChoice;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;

/**
 * What has happened in a change log.
 *
 * @param since the beginning of the period that was read
 * @param incidents newest first
 * @param restorations when the objects of an incident existed again, by its ID
 * @param changes the number of changes to objects by the beginning of their {@link #SLOT}, without Events, Leases and the like
 * @param damage what could not be read; incidents may be missing then
 */
public record LogSummary(
        ChangeLog log,
        Instant since,
        List<Incident> incidents,
        Map<String, Instant> restorations,
        NavigableMap<Instant, Long> changes,
        List<Problem> damage) {

    /** The period for which changes are counted. The offsets of all time zones are multiples of it. */
    public static final Duration SLOT = Duration.ofMinutes(5);

    public LogSummary {
        incidents = List.copyOf(incidents);
        restorations = Map.copyOf(restorations);
        changes = Collections.unmodifiableNavigableMap(changes);
        damage = List.copyOf(damage);
    }

    /** A period of time. */
    public record Period(Instant from, Instant until) {

        /** Whether the two have more than an instant in common. */
        public boolean overlaps(Period other) {
            return from.isBefore(other.until) && other.from.isBefore(until);
        }
    }

    /** From the first to the last recorded time that was read; empty if there is none. */
    public Optional<Period> recorded() {
        List<Span> spans = spans();
        return spans.stream()
                .map(Span::until)
                .max(Comparator.naturalOrder())
                .filter(until -> !until.isBefore(since))
                .map(until -> new Period(
                        Collections.max(List.of(since, spans.getFirst().from())), until));
    }

    /** The periods that no timeline has recorded, oldest first. Nothing is known about deletions in them. */
    public List<Period> gaps() {
        var gaps = new ArrayList<Period>();
        Instant covered = null;
        for (Span span : spans()) {
            if (covered != null && span.from().isAfter(covered) && span.from().isAfter(since)) {
                gaps.add(new Period(covered, span.from()));
            }
            covered = covered == null || span.until().isAfter(covered) ? span.until() : covered;
        }
        return gaps;
    }

    /** The recorded spans of all timelines, in the order in which they begin. */
    public List<Span> spans() {
        return log.timelines().stream()
                .flatMap(timeline -> timeline.spans().stream())
                .sorted(Comparator.comparing(Span::from))
                .toList();
    }

    static Instant slotOf(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond() - Math.floorMod(time.getEpochSecond(), SLOT.toSeconds()));
    }

    /** The number of changes in the slots that begin in a period, excluding its end. */
    public long changesBetween(Instant from, Instant until) {
        return changes.subMap(from, until).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /**
     * The state at a time; empty if it was not recorded. The start of a restorable period is also found by its printed time, which is up to a
     * second earlier.
     */
    public Optional<Point> at(Instant time) {
        Optional<Point> recorded = log.at(time).map(point -> new Point(point.timeline(), point.revision(), time));
        return recorded.filter(point -> source(point).isPresent())
                .or(() -> log.windows().stream()
                        .map(Window::first)
                        .filter(first -> PrintedTime.means(time, first.time()))
                        .findFirst())
                .or(() -> recorded);
    }

    /** When most of the objects of an incident had been created again, by a restore or otherwise. */
    public Optional<Instant> restored(Incident incident) {
        return Optional.ofNullable(restorations.get(incident.id()));
    }

    /** Whether a backup and the changes after it lead to the last good moment of an incident. */
    public boolean isRestorable(Incident incident) {
        return source(incident.lastGood()).isPresent();
    }

    /** The name of a point as {@code backup:ID@REVISION}; empty if no backup leads to it. */
    public Optional<String> source(Point point) {
        return new BaseChoice(log)
                .of(point)
                .map(base -> base.backup().sourceName()
                        + (point.revision() > base.revision() ? "@" + point.revision() : ""));
    }

    /**
     * The last changes up to a point, newest first. They end at a gap.
     *
     * @throws Problem if they cannot be read
     */
    public List<ObjectChange> changesUpTo(Point point, int limit) {
        Span span = log.timeline(point.timeline())
                .flatMap(timeline -> timeline.spanOf(point.revision()))
                .orElseThrow();
        // The counts tell how far back to begin.
        Instant from = Instant.EPOCH;
        long count = 0;
        for (var slot :
                changes.headMap(slotOf(point.time()), false).descendingMap().entrySet()) {
            count += slot.getValue();
            if (count >= limit) {
                from = slot.getKey().minusMillis(1);
                break;
            }
        }
        long after = log.at(from)
                .filter(earlier -> earlier.timeline().equals(point.timeline()) && span.includes(earlier.revision()))
                .map(earlier -> Math.min(earlier.revision(), point.revision()))
                .orElse(span.after());
        var names = new ObjectLocator();
        var last = new ArrayDeque<ObjectChange>();
        log.read(point.timeline(), after, point.revision(), ChangeFilter.of(ChangeStream.OBJECTS))
                .forEachRemaining(change -> names.of(change).ifPresent(object -> {
                    last.addFirst(ObjectChange.of(point.timeline(), object, change));
                    if (last.size() > limit) {
                        last.removeLast();
                    }
                }));
        return List.copyOf(last);
    }
}
