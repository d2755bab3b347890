package dev.jangada.server.data;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.LogScanner;
import dev.jangada.backup.incident.LogSummary;
import dev.jangada.operations.continuous.incident.Incidents;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Problem;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** What the pages show of the change log. After the first reading, only new changes are read. */
public final class RecordedChanges {

    /** How long an incident counts as recent. */
    public static final Duration RECENT = Duration.ofHours(24);

    private static final int MAX_CACHED_TIMES = 100;

    private final Incidents incidents;
    private final Supplier<ChangeLog> log;
    private final CachedValue<LogSummary> all;
    private final CachedValue<LogSummary> recent;
    private final LruCache<String, Optional<Instant>> times = new LruCache<>(MAX_CACHED_TIMES);

    RecordedChanges(Incidents incidents, Supplier<ChangeLog> log, Clock clock, Executor threads) {
        this.incidents = incidents;
        this.log = log;
        LogScanner everything = incidents.scanner();
        LogScanner lastDay = incidents.scanner();
        this.all = new CachedValue<>(clock, threads, _ -> everything.scan(log.get(), Instant.EPOCH));
        this.recent = new CachedValue<>(
                clock, threads, _ -> lastDay.scan(log.get(), clock.instant().minus(RECENT)));
    }

    /** The whole log. */
    public CachedValue<LogSummary> all() {
        return all;
    }

    /** The {@link #RECENT} part of the log, so that the overview does not read weeks of changes. */
    public CachedValue<LogSummary> recent() {
        return recent;
    }

    /** The command that restores the objects of an incident. */
    public String restoreCommand(Incident incident, LogSummary summary) {
        return incidents.restoreCommand(incident, summary.log());
    }

    /**
     * The time of a recorded revision.
     *
     * @param source as in {@code backup:ID@REVISION}
     * @param base the backup that it names
     * @return empty if the source has no revision, or its time is unknown
     */
    public Optional<Instant> timeOf(String source, Backup base) {
        if (!(StoredBackup.from(source).flatMap(StoredBackup::at).orElse(null)
                instanceof PointInTime.Revision(long revision))) {
            return Optional.empty();
        }
        try {
            return times.get(source, () -> {
                ChangeLog open = log.get();
                return open.timelineOf(base)
                        .flatMap(timeline -> open.at(timeline.id(), revision))
                        .map(Point::time);
            });
        } catch (Problem unreadable) {
            // The page names the backup instead, and reports the problem when it opens the source.
            return Optional.empty();
        }
    }
}
