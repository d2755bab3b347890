package dev.jangada.operations.continuous.incident;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.BaseBackup;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.incident.Incident;
import dev.jangada.backup.incident.IncidentAlarm;
import dev.jangada.backup.incident.IncidentMessage;
import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderState;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.PrintedTime;
import dev.jangada.problem.Problem;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports the mass deletions that a recorder sees, as notifications and in its own log. Thread-safe. */
public final class IncidentNotifier implements RecorderListener {

    private final Cluster cluster;
    private final Incidents incidents;
    private final Supplier<ChangeLog> log;
    private final Notifier notifier;
    private final Consumer<Instant> detected;

    /** The last revision of each timeline. */
    private final Map<String, Long> ends = new HashMap<>();

    private String followed = "";
    private @Nullable IncidentAlarm alarm;
    private @Nullable Instant lastChange;
    private long lastChangeNanos;

    /**
     * Creates a listener.
     *
     * @param log opens the stored log; called when the first watch starts, and after each backup
     * @param detected receives the start of each incident; must not block
     */
    public IncidentNotifier(Cluster cluster, Supplier<ChangeLog> log, Notifier notifier, Consumer<Instant> detected) {
        this.detected = detected;
        this.cluster = cluster;
        this.incidents = new Incidents(cluster.withAbsoluteHints());
        this.log = log;
        this.notifier = notifier;
    }

    @Override
    public void following(String timeline, long revision, Endpoint member) {
        boolean isFirst;
        synchronized (this) {
            if (timeline.equals(followed)) {
                return;
            }
            isFirst = followed.isEmpty();
        }
        var next = new IncidentAlarm(timeline, incidents.exclusions(), this::report);
        // Without the lock, so that a slow repository does not hold up the ticks.
        Optional<Instant> storedUpTo = isFirst ? resume(next, timeline) : Optional.empty();
        synchronized (this) {
            followed = timeline;
            alarm = next;
            lastChange = storedUpTo.orElse(null);
            lastChangeNanos = System.nanoTime();
        }
    }

    private Optional<Instant> resume(IncidentAlarm next, String timeline) {
        try {
            ChangeLog stored = log.get();
            for (Timeline each : stored.timelines()) {
                reached(each.id(), each.last().revision());
            }
            next.resume(stored);
            return stored.timeline(timeline).map(found -> found.last().time());
        } catch (Problem problem) {
            cluster.notices().warn(IncidentMessage.NOT_RESUMED, problem);
            return Optional.empty();
        }
    }

    /** The recorder takes a backup whenever a timeline begins or has a gap, which is when the counts of objects are unknown. */
    @Override
    public void backedUp(CreatedBackup created) {
        IncidentAlarm current;
        synchronized (this) {
            current = alarm;
        }
        Optional<EtcdSnapshotInfo> etcd = created.manifest().etcd();
        if (current == null || etcd.isEmpty()) {
            return;
        }
        try {
            Runnable counts = current.count(
                    new Backups(log.get().repository()),
                    new BaseBackup(created.backup(), etcd.get().revision()));
            synchronized (this) {
                counts.run();
            }
        } catch (Problem problem) {
            cluster.notices().warn(IncidentMessage.NOT_COUNTED, problem);
        }
    }

    private synchronized void reached(String timeline, long revision) {
        ends.put(timeline, revision);
    }

    @Override
    public synchronized void changed(String timeline, List<Change> revision) {
        if (alarm != null) {
            revision.forEach(alarm::accept);
        }
        reached(timeline, revision.getLast().revision());
        lastChange = revision.getLast().time();
        lastChangeNanos = System.nanoTime();
    }

    /** Time is counted from the last change, because a recorder that catches up reads changes that are older than its clock. */
    @Override
    public synchronized void tick(RecorderState state) {
        if (alarm != null && lastChange != null) {
            alarm.advanceTo(lastChange.plusNanos(System.nanoTime() - lastChangeNanos));
        }
    }

    private synchronized void report(Incident incident) {
        boolean isAmbiguous = ends.entrySet().stream()
                .anyMatch(end ->
                        !end.getKey().equals(incident.timeline()) && end.getValue() >= incident.lastGoodRevision());
        String command = incidents.restoreCommand(incident, incident.source(isAmbiguous));
        LocalizedMessage rest = LocalizedMessage.of(IncidentMessage.NOTIFICATION_ADVICE);
        for (LocalizedMessage remark : incident.remarks().reversed()) {
            rest = LocalizedMessage.of(IncidentMessage.NOTIFICATION_REMARK, remark, rest);
        }
        LocalizedMessage text = LocalizedMessage.of(
                IncidentMessage.NOTIFICATION,
                incident.title(),
                PrintedTime.of(incident.started()),
                incident.countsSentence(),
                rest);
        notifier.incident(incident.id(), text, command);
        detected.accept(incident.started());
        cluster.notices().warn(IncidentMessage.DETECTED, incident.title(), command);
    }
}
