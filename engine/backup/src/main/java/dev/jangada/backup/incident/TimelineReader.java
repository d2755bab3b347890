package dev.jangada.backup.incident;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.ChangeStream;
import dev.jangada.backup.changes.Damage;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.changes.Span;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the changed objects of a timeline, each time from where it stopped. It skips gaps, and continues after damaged data. */
final class TimelineReader {

    private static final Duration DAMAGE_SKIP = Duration.ofMinutes(5);

    private final Consumer<Change> sink;
    private final Optional<Consumer<ObjectCounts.Counted>> counts;

    /** The first revision of the span in which objects were counted. */
    private long countedSpan = -1;

    private long revision;
    private Instant time;
    private Optional<Problem> damage = Optional.empty();

    /**
     * Creates a reader that begins at a time.
     *
     * @param counts gets the counts of objects before the changes of each span, or as soon as the span has a backup
     */
    TimelineReader(Instant from, Consumer<Change> sink, Optional<Consumer<ObjectCounts.Counted>> counts) {
        this.counts = counts;
        this.time = from;
        this.sink = sink;
    }

    /** The first damaged data that was skipped. */
    Optional<Problem> damage() {
        return damage;
    }

    /**
     * Reads to the end of the timeline.
     *
     * @throws Problem if the repository cannot be read; the next call continues
     */
    void read(ChangeLog log, Timeline timeline) {
        for (Span span : timeline.spans()) {
            boolean mustSeek = revision == 0;
            while (revision < span.last() && !time.isAfter(span.until())) {
                try {
                    long after = Math.max(revision, span.after());
                    if (mustSeek && time.isAfter(span.from())) {
                        after = Math.max(after, revisionAt(log, timeline));
                    }
                    count(log, timeline, span, after);
                    read(log, timeline, after, span.last());
                } catch (Problem problem) {
                    Damage.require(problem);
                    damage = damage.or(() -> Optional.of(problem));
                    Instant next = (time.isAfter(span.from()) ? time : span.from()).plus(DAMAGE_SKIP);
                    if (next.isAfter(span.until())) {
                        revision = span.last();
                    } else {
                        time = next;
                    }
                    mustSeek = true;
                }
            }
        }
    }

    private void count(ChangeLog log, Timeline timeline, Span span, long after) {
        if (counts.isPresent() && countedSpan != span.after()) {
            ObjectCounts.at(log, timeline, span, after).ifPresent(counted -> {
                counts.get().accept(counted);
                countedSpan = span.after();
            });
        }
    }

    private long revisionAt(ChangeLog log, Timeline timeline) {
        return log.at(time)
                .filter(point -> point.timeline().equals(timeline.id()))
                .map(Point::revision)
                .orElse(0L);
    }

    private void read(ChangeLog log, Timeline timeline, long after, long last) {
        Iterator<Change> changes = log.read(timeline.id(), after, last, ChangeFilter.of(ChangeStream.OBJECTS));
        while (changes.hasNext()) {
            Change change = changes.next();
            sink.accept(change);
            revision = change.revision();
            time = change.time();
        }
        revision = last;
    }
}
