package dev.jangada.backup.evidence;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.LocalizedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * What all drills say about a workload.
 *
 * @param state the last result. A failure lasts until a drill comes to another result
 * @param tried when the last drill that took it began
 * @param lastStart the last time that its data started
 * @param restore how long the last restore of its data took
 * @param hasMissed whether the spec of its last start has not started in a drill since
 */
public record WorkloadRecord(
        String name,
        DrilledWorkload.State state,
        Instant tried,
        Optional<Start> lastStart,
        Optional<Duration> restore,
        boolean hasMissed) {

    /** Longer than a month, so that a monthly drill finds a failure while the backup of the drill before it still exists. */
    private static final Duration KEEP_LAST_START = Duration.ofDays(45);

    /** A drill in which the data of a backup started. */
    public record Start(Instant time, Evidence.Subject backup, OptionalLong rows, String spec) {}

    /**
     * All workloads that drills have taken, with failures first, and then by name.
     *
     * @param drills oldest first
     */
    static List<WorkloadRecord> of(List<EvidenceEntry> drills) {
        var records = new HashMap<String, WorkloadRecord>();
        var newestBackup = new HashMap<String, Instant>();
        for (EvidenceEntry drill : drills) {
            Instant backup = drill.about().time();
            for (DrilledWorkload result : drill.workloads()) {
                // An older backup says nothing about today's data.
                if (backup.equals(
                        newestBackup.merge(result.name(), backup, BinaryOperator.maxBy(Instant::compareTo)))) {
                    records.merge(result.name(), of(result, drill), WorkloadRecord::followedBy);
                }
            }
        }
        return records.values().stream()
                .sorted(Comparator.comparing((WorkloadRecord record) -> !record.hasFailed())
                        .thenComparing(WorkloadRecord::name))
                .toList();
    }

    private static WorkloadRecord of(DrilledWorkload result, EvidenceEntry drill) {
        return new WorkloadRecord(
                result.name(),
                result.state(),
                drill.begun(),
                Optional.of(new Start(drill.begun(), drill.about(), result.rows(), result.spec()))
                        .filter(_ -> result.state().hasStarted()),
                result.restore()
                        .filter(_ -> result.state().hasStarted() || result.state() == DrilledWorkload.State.RESTORED),
                result.hasMissed());
    }

    private WorkloadRecord followedBy(WorkloadRecord next) {
        boolean staysFailed = hasFailed() && next.state == DrilledWorkload.State.NOT_CHECKED;
        return new WorkloadRecord(
                name,
                staysFailed ? state : next.state,
                next.tried,
                next.lastStart.or(() -> lastStart),
                next.restore.or(() -> restore),
                next.hasMissed || (hasMissed && next.state == DrilledWorkload.State.NOT_CHECKED));
    }

    /** Whether it has failed, or its next drill decides about that. */
    public boolean isInDoubt() {
        return hasFailed() || hasMissed;
    }

    public boolean hasFailed() {
        return state == DrilledWorkload.State.FAILED;
    }

    /** Whether its data last started from a backup. */
    public boolean lastStartedFrom(Backup backup) {
        return lastStart.filter(start -> start.backup.isSameBackup(backup)).isPresent();
    }

    /** Whether retention keeps the backup of its last start. It does so before a failure too, which the next drill might find too late. */
    boolean keepsLastStart(Instant now) {
        // Otherwise, one that needs another Pod since an upgrade would keep a backup for ever.
        boolean isOnlyRestored = state == DrilledWorkload.State.RESTORED && !hasMissed;
        Instant since = lastStart.filter(_ -> isOnlyRestored).map(Start::time).orElse(tried);
        return hasFailed() || now.isBefore(since.plus(KEEP_LAST_START));
    }

    /** The titles of the columns of a table: workload, state, last start, duration of the restore, and rows. */
    public static List<LocalizedMessage> columns() {
        return Stream.of(
                        EvidenceMessage.COLUMN_WORKLOAD,
                        EvidenceMessage.COLUMN_DRILL,
                        EvidenceMessage.COLUMN_STARTED,
                        EvidenceMessage.COLUMN_RESTORE,
                        EvidenceMessage.COLUMN_ROWS)
                .map(LocalizedMessage::of)
                .toList();
    }

    /** The entry in JSON output. */
    public ObjectNode json() {
        ObjectNode json =
                Json.object().put("name", name).put("state", state.code()).put("lastTried", tried.toString());
        lastStart.ifPresent(start -> {
            json.put("lastStarted", start.time.toString());
            start.rows.ifPresent(rows -> json.put("rows", rows));
        });
        restore.ifPresent(took -> json.put("restoreSeconds", took.toMillis() / 1000.0));
        return json;
    }
}
