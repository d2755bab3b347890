package dev.jangada.backup.incident;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/** Detects incidents in the changes of one timeline while they are recorded. Not thread-safe. */
public final class IncidentAlarm {

    /** A previous recorder has reported whatever was over this long before the end of its log. */
    private static final Duration MAX_UNREPORTED_AGE = Duration.ofMinutes(1);

    private final String timeline;
    private final IncidentDetector detector;
    private Instant reportedUpTo = Instant.MIN;
    private long storedRevision;

    /**
     * Creates an alarm.
     *
     * @param listener gets each incident once, within ten seconds. After {@link #resume}, it can get one again, with the same ID
     */
    public IncidentAlarm(String timeline, Exclusions exclusions, Consumer<Incident> listener) {
        this.timeline = timeline;
        this.detector = new IncidentDetector(
                timeline,
                exclusions,
                incident -> {
                    if (incident.lastDeletion().isAfter(reportedUpTo)) {
                        listener.accept(incident);
                    }
                },
                _ -> {});
    }

    /**
     * Reads the end of the stored timeline, so that a restart of the recorder neither loses nor splits an incident.
     *
     * @throws Problem if the repository cannot be read; the alarm works anyway
     */
    public void resume(ChangeLog log) {
        for (Timeline stored : log.timeline(timeline).stream().toList()) {
            Instant end = stored.last().time();
            reportedUpTo = end.minus(MAX_UNREPORTED_AGE);
            new TimelineReader(end.minus(LogScanner.LEAD_TIME), detector::accept, Optional.of(detector::counted))
                    .read(log, stored);
            storedRevision = stored.last().revision();
        }
    }

    /**
     * Counts the objects of a backup of this timeline, which the rules about most of a namespace need. Only the result uses this alarm, so
     * the slow part can run on another thread.
     *
     * @return passes the counts to the alarm
     * @throws Problem if the repository cannot be read
     */
    public Runnable count(Backups backups, BaseBackup base) {
        Optional<ObjectCounts.Counted> counted = ObjectCounts.in(backups, base);
        return () -> counted.ifPresent(detector::counted);
    }

    /** Reads the next change, unless {@link #resume} has. */
    public void accept(Change change) {
        if (change.revision() > storedRevision) {
            detector.accept(change);
        }
    }

    /** States that all changes before a time were read. */
    public void advanceTo(Instant time) {
        detector.advanceTo(time);
    }
}
