package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RecordFile;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.SnapshotLosses.Cause;
import dev.jangada.repository.record.SnapshotLosses.Rewrite;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Tells what has happened to recorded snapshots whose files are gone. */
final class AbsentSnapshots {

    /** What {@code restic rewrite} keeps. */
    private record Origin(Instant time, String host, List<String> paths) {
        Origin(Snapshot snapshot) {
            this(snapshot.time(), snapshot.host(), snapshot.paths());
        }
    }

    private final Map<Id, Snapshot> readable;
    private final RecordState record;
    private final Map<Id, Id> byOriginal = new HashMap<>();
    private final Map<Origin, Id> byOrigin = new HashMap<>();

    /** @param readable the snapshots that exist */
    AbsentSnapshots(Map<Id, Snapshot> readable, RecordState record) {
        this.record = record;
        this.readable = readable;
        readable.forEach((id, snapshot) -> snapshot.original().ifPresent(original -> {
            byOriginal.put(original, id);
            // Copies have an original too, and the audit records of one check can have the same time.
            if (!record.snapshots().contains(id)) {
                byOrigin.put(new Origin(snapshot), id);
            }
        }));
    }

    /** @param absent the recorded snapshots that exist under no ID */
    SnapshotLosses losses(Map<Id, Snapshot> absent, boolean isRecordLost) {
        var vanished = new TreeMap<Id, Snapshot>();
        var rewritten = new TreeMap<Id, Rewrite>();
        absent.forEach((id, snapshot) -> {
            if (isOwn(snapshot) && !hasArrived(snapshot)) {
                successor(id, snapshot)
                        .ifPresentOrElse(
                                next -> rewritten.put(id, new Rewrite(snapshot, next)),
                                () -> vanished.put(id, snapshot));
            }
        });
        if (vanished.isEmpty() && rewritten.isEmpty() && !isRecordLost) {
            return SnapshotLosses.NONE;
        }
        List<RecordFile> reported = record.files().stream()
                .filter(file -> file.isFromOutside() && file.stored().anyMatch(vanished::containsKey))
                .toList();
        Optional<String> former = reported.stream()
                .flatMap(file -> file.formerLocation().stream())
                .max(String::compareTo);
        Cause cause = Cause.UNKNOWN;
        if (former.isPresent()) {
            cause = Cause.MOVE;
        } else if (!reported.isEmpty() || record.isSetBack()) {
            cause = Cause.ROLLBACK;
        }
        return new SnapshotLosses(
                vanished, rewritten, isRecordLost, cause, former.filter(location -> !location.isEmpty()), readable);
    }

    /** Snapshots that restic has made are restic's to remove. */
    private static boolean isOwn(Snapshot snapshot) {
        return Stream.concat(Stream.of(snapshot.program()), snapshot.tags().stream())
                .anyMatch(word -> word.startsWith("jangada"));
    }

    /** Whether a snapshot of which only the second is known has been copied here. */
    private boolean hasArrived(Snapshot snapshot) {
        return LocalRecord.isPlaceholder(snapshot)
                && readable.values().stream()
                        .anyMatch(other -> other.host().equals(snapshot.host())
                                && other.time().getEpochSecond()
                                        == snapshot.time().getEpochSecond());
    }

    /** After {@code restic tag}, a rewrite names as its original the tagged snapshot, which may never have been recorded. */
    private Optional<Id> successor(Id id, Snapshot snapshot) {
        return Optional.ofNullable(byOriginal.get(id))
                .or(() -> snapshot.original().map(byOriginal::get))
                .or(() -> Optional.ofNullable(byOrigin.get(new Origin(snapshot))));
    }
}
