package dev.jangada.backup.incident;

import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the incidents in the stored log, and counts its changes. A further scan reads only what is new. Not thread-safe. */
public final class LogScanner {

    /** How much earlier the reading begins, so that no incident is found without its beginning. */
    static final Duration LEAD_TIME = Duration.ofMinutes(30);

    private final Exclusions exclusions;
    private final boolean countsObjects;
    private final Map<String, Scan> scans = new HashMap<>();

    public LogScanner(Exclusions exclusions) {
        this(exclusions, true);
    }

    /**
     * Creates a scanner.
     *
     * @param countsObjects whether a backup is read too; deleted namespaces are found without it
     */
    LogScanner(Exclusions exclusions, boolean countsObjects) {
        this.countsObjects = countsObjects;
        this.exclusions = exclusions;
    }

    /**
     * Reads a log.
     *
     * @param since the beginning of the period of interest; not earlier than in the previous scan
     * @throws Problem if the repository cannot be read
     */
    public LogSummary scan(ChangeLog log, Instant since) {
        scans.keySet().removeIf(id -> log.timeline(id).isEmpty());
        var incidents = new ArrayList<Incident>();
        var changes = new TreeMap<Instant, Long>();
        var restored = new HashMap<String, Instant>();
        var damage = new ArrayList<>(log.warnings());
        for (Timeline timeline : log.timelines()) {
            // A gap is filled if a recorder uploads its files late.
            Scan scan = scans.compute(
                    timeline.id(),
                    (id, known) -> known != null && timeline.gaps().containsAll(known.gaps)
                            ? known
                            : new Scan(id, since.minus(LEAD_TIME)));
            scan.read(log, timeline, since);
            List<Incident> earlier = List.copyOf(incidents);
            Stream.concat(
                            scan.ended.stream(),
                            scan.detector.open(timeline.last().time()).stream())
                    .filter(incident -> !incident.lastDeletion().isBefore(since))
                    .filter(incident -> earlier.stream().noneMatch(other -> isSame(incident, other)))
                    .forEach(incidents::add);
            scan.changes.forEach((slot, count) -> changes.merge(slot, count, Math::max));
            restored.putAll(scan.detector.restored());
            scan.reader.damage().ifPresent(damage::add);
        }
        incidents.sort(Comparator.comparing(Incident::started).reversed());
        return new LogSummary(log, since, incidents, restored, changes, damage);
    }

    /** Two recorders that start at the same time record one history in two timelines. */
    private static boolean isSame(Incident one, Incident other) {
        return one.lastGoodRevision() == other.lastGoodRevision()
                && Duration.between(one.started(), other.started()).abs().compareTo(IncidentDraft.MAX_REPORT_DELAY) < 0;
    }

    private final class Scan {

        final List<Incident> ended = new ArrayList<>();
        final NavigableMap<Instant, Long> changes = new TreeMap<>();
        final IncidentDetector detector;
        final TimelineReader reader;
        List<ChangeGap> gaps = List.of();

        Scan(String timeline, Instant from) {
            var found = new IncidentDetector(timeline, exclusions, _ -> {}, ended::add);
            this.detector = found;
            this.reader = new TimelineReader(
                    from,
                    change -> found.accept(change)
                            .ifPresent(_ -> changes.merge(LogSummary.slotOf(change.time()), 1L, Long::sum)),
                    countsObjects ? Optional.of(found::counted) : Optional.empty());
        }

        void read(ChangeLog log, Timeline timeline, Instant since) {
            gaps = timeline.gaps();
            reader.read(log, timeline);
            detector.advanceTo(timeline.last().time());
            Instant first =
                    timeline.first().time().isAfter(since) ? timeline.first().time() : since;
            ended.removeIf(incident -> incident.lastDeletion().isBefore(first));
            changes.headMap(LogSummary.slotOf(first)).clear();
        }
    }
}
