package dev.jangada.backup.changes;

import dev.jangada.backup.format.Backup;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Writes the change log of a cluster for a recorder. Only {@link #open}, {@link #flush} and {@link #fold} wait for the repository, and
 * they do not block the other methods. It has no timers. What was not flushed is lost when the process ends. Thread-safe.
 */
public final class ChangeWriter {

    /** The default for the disk space of files that wait for the repository. */
    public static final long DEFAULT_SPOOL_BYTES = 1L << 30;

    /** A file is completed when its changes need this many bytes of memory. */
    private static final int MAX_FILE_WEIGHT = 2 << 20;

    private static final SecureRandom RANDOM = new SecureRandom();

    /**
     * The end of what was written.
     *
     * @param point the last revision, with the time up to which everything was written
     * @param clusterId etcd's cluster ID
     * @param changes the changes of that revision; empty if they were not recorded, or cannot be read
     */
    public record Tail(Point point, String clusterId, List<Change> changes) {}

    private final Repository repository;
    private final String cluster;
    private final Spool spool;
    private final List<Change> buffer = new ArrayList<>();
    private @Nullable TimelineHeader header;

    /** The span of the next file. */
    private Span span = new Span(0, 0, Instant.EPOCH, Instant.EPOCH);

    private List<Change> lastChanges = List.of();
    private long weight;
    private boolean isModified;
    private boolean isUrgent;
    private volatile @Nullable Point stored;

    private ChangeWriter(Repository repository, String cluster, Spool spool) {
        this.repository = repository;
        this.cluster = cluster;
        this.spool = spool;
    }

    /**
     * Uploads what an earlier process has left in the spool, and continues the live timeline if there is one.
     *
     * @param spool a directory for files that wait for the repository; created when needed
     * @param maxSpoolBytes how much disk space they may take
     */
    public static ChangeWriter open(Repository repository, String cluster, Path spool, long maxSpoolBytes) {
        var waiting = new Spool(
                repository, cluster, spool.resolve(repository.configuration().id()), maxSpoolBytes);
        waiting.upload(end -> {});
        var writer = new ChangeWriter(repository, cluster, waiting);
        ChangeLog log = ChangeLog.open(repository, cluster);
        log.live().ifPresent(timeline -> writer.resume(log, timeline));
        return writer;
    }

    private synchronized void resume(ChangeLog log, Timeline timeline) {
        Point end = timeline.last();
        header = timeline.header();
        stored = end;
        startAt(end.revision(), end.time());
        try {
            lastChanges = log.changesOf(timeline.id(), timeline.spans().getLast(), end.revision());
        } catch (Problem e) {
            // The recorder cannot compare them with etcd's then.
            Damage.require(e);
        }
    }

    /** Returns the end of what was written, flushed or not; empty before the first timeline. */
    public synchronized Optional<Tail> tail() {
        return Optional.ofNullable(header)
                .map(live -> new Tail(new Point(live.id(), span.last(), span.until()), live.clusterId(), lastChanges));
    }

    /**
     * Begins a new timeline. Its times may be earlier than those of the previous one.
     *
     * @param clusterId etcd's cluster ID, as in a backup's manifest
     * @param revision the revision before the first change
     * @param time when that was etcd's newest revision
     * @return the ID of the timeline
     */
    public synchronized String begin(String clusterId, long revision, Instant time) {
        complete();
        String id = HexFormat.of().toHexDigits(RANDOM.nextLong());
        header = new TimelineHeader(id, clusterId, tail().map(Tail::point), Map.of(), Map.of());
        lastChanges = List.of();
        startAt(revision, time.truncatedTo(ChronoUnit.MILLIS));
        modified(true);
        return id;
    }

    /**
     * Records a gap in the timeline.
     *
     * @param revision the last missing revision, after which the changes continue
     * @param time when that was etcd's newest revision
     * @param reason a stable code, such as {@link ChangeGap#COMPACTED}
     */
    public synchronized void skipTo(long revision, Instant time, String reason) {
        if (revision <= span.last()) {
            throw new IllegalArgumentException("revision " + revision + " is not after " + span.last());
        }
        complete();
        header = header().withGap(revision, reason);
        lastChanges = List.of();
        startAt(revision, monotonic(time));
        modified(true);
    }

    /**
     * States that a backup was taken from this timeline. Other backups are assigned by their times.
     *
     * @param revision the revision of its etcd snapshot
     */
    public synchronized void base(Backup backup, long revision) {
        header = header().withBase(backup.original().toString(), revision);
        modified(true);
    }

    /**
     * Adds all changes of the next revision. They get the time of the first one, but none earlier than that of the tail.
     *
     * @throws Problem if the spool is full; then nothing is added
     */
    public synchronized void append(List<Change> revision) {
        Objects.requireNonNull(header, "no timeline has begun");
        for (int i = 0; i < revision.size(); i++) {
            if (revision.get(i).revision() != span.last() + 1 || revision.get(i).position() != i) {
                throw new IllegalArgumentException(revision.get(i) + " does not follow revision " + span.last());
            }
        }
        spool.requireRoom();
        Instant time = monotonic(revision.getFirst().time());
        lastChanges = revision.stream().map(change -> change.withTime(time)).toList();
        for (Change change : lastChanges) {
            buffer.add(change);
            weight += ChangeRecords.weight(change);
            modified(isUrgent || ChangeStream.of(change) != ChangeStream.HEARTBEATS);
        }
        span = new Span(span.after(), span.last() + 1, span.from(), time);
        if (weight >= MAX_FILE_WEIGHT) {
            complete();
        }
    }

    /** States that the tail was still etcd's newest revision at a time. */
    public synchronized void confirm(Instant time) {
        if (header != null && monotonic(time).isAfter(span.until())) {
            span = new Span(span.after(), span.last(), span.from(), monotonic(time));
            modified(false);
        }
    }

    /** Whether anything but heartbeats was added since the last {@link #flush} began. */
    public synchronized boolean hasUrgent() {
        return isUrgent;
    }

    /**
     * Stores what was added, usually with one write. Does nothing if nothing was added or confirmed.
     *
     * @throws Problem if the repository cannot be written or was replaced; the changes then wait in the spool for the next call
     */
    public void flush() {
        synchronized (this) {
            complete();
            isUrgent = false;
        }
        spool.upload(end -> stored = end);
    }

    /** Returns up to where the repository has the changes; empty if it has none. */
    public Optional<Point> storedUpTo() {
        return Optional.ofNullable(stored);
    }

    /** Returns the size of the files that wait for the repository, in bytes. */
    public long spooledBytes() {
        return spool.bytes();
    }

    /**
     * Moves the recent files of all recorders into a snapshot, under a shared lock. Deletes those that an earlier fold has stored, after
     * comparing them with it.
     *
     * @param now the time of the snapshot
     * @param tool the program with its version
     * @throws Problem if the repository is locked or cannot be written; nothing is lost then
     */
    public FoldResult fold(Instant now, String tool) {
        return Fold.run(repository, cluster, now, tool);
    }

    private TimelineHeader header() {
        return Objects.requireNonNull(header, "no timeline has begun");
    }

    private Instant monotonic(Instant time) {
        return time.isBefore(span.until()) ? span.until() : time.truncatedTo(ChronoUnit.MILLIS);
    }

    private void modified(boolean urgent) {
        isModified = true;
        isUrgent |= urgent;
    }

    private void startAt(long revision, Instant time) {
        span = new Span(revision, revision, time, time);
    }

    private void complete() {
        if (isModified) {
            spool.add(new RecentFile(cluster, header(), span, buffer));
            buffer.clear();
            weight = 0;
            isModified = false;
            startAt(span.last(), span.until());
        }
    }
}
