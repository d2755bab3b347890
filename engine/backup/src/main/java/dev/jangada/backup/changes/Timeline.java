package dev.jangada.backup.changes;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One history of etcd's revisions. When etcd is restored, revisions are used again for other data, and a new timeline begins. */
public final class Timeline {

    private final TimelineHeader header;
    private final List<Span> spans;

    Timeline(TimelineHeader header, List<Span> spans) {
        this.header = header;
        this.spans = Span.merge(spans);
    }

    TimelineHeader header() {
        return header;
    }

    /** Returns the ID: 16 hexadecimal digits. */
    public String id() {
        return header.id();
    }

    /** Returns etcd's cluster ID, as in a backup's manifest. */
    public String clusterId() {
        return header.clusterId();
    }

    /** Returns the recorded parts, oldest first; there is at least one. */
    public List<Span> spans() {
        return spans;
    }

    /** Returns the span that includes a revision. */
    public Optional<Span> spanOf(long revision) {
        return spans.stream().filter(span -> span.includes(revision)).findFirst();
    }

    /** Returns what is missing between the spans, oldest first. */
    public List<ChangeGap> gaps() {
        var gaps = new ArrayList<ChangeGap>();
        for (int i = 1; i < spans.size(); i++) {
            Span before = spans.get(i - 1);
            Span next = spans.get(i);
            String reason = header.gapReasons().getOrDefault(next.after(), ChangeGap.MISSING);
            gaps.add(new ChangeGap(
                    /* after= */ before.last(),
                    /* last= */ next.after(),
                    /* from= */ before.until(),
                    /* until= */ next.from(),
                    reason));
        }
        return gaps;
    }

    /** Returns the oldest state that is still stored. */
    public Point first() {
        return new Point(id(), spans.getFirst().after(), spans.getFirst().from());
    }

    /** Returns the newest stored revision, with the time up to which everything is stored. */
    public Point last() {
        return new Point(id(), spans.getLast().last(), spans.getLast().until());
    }

    /** Returns the time at which the previous timeline ended. It is later than the start of this one if the clock was set back. */
    public Optional<Instant> previousEnd() {
        return header.replaces().map(Point::time);
    }

    /** Whether the recorder left that timeline for this one, and nothing was added to it afterwards. */
    boolean replaces(Timeline other) {
        return other.isReplacedBy(header);
    }

    boolean isReplacedBy(TimelineHeader later) {
        return later.replaces()
                .filter(end -> end.timeline().equals(id()) && !last().time().isAfter(end.time()))
                .isPresent();
    }

    @Override
    public String toString() {
        return id() + spans;
    }
}
