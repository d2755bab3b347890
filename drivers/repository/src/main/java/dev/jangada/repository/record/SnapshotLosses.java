package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a repository has lost without Jangada removing it.
 *
 * @param vanished the snapshots whose files are gone
 * @param rewritten the snapshots that restic has replaced with others of different content
 * @param isRecordLost whether the record is missing or damaged, so that any number of others may be gone too
 * @param formerLocation where the vanished snapshots stayed behind in a {@link Cause#MOVE}, if that is known
 * @param remaining the snapshots that exist, which say what was pinned; empty if no snapshot is gone
 */
public record SnapshotLosses(
        Map<Id, Snapshot> vanished,
        Map<Id, Rewrite> rewritten,
        boolean isRecordLost,
        Cause cause,
        Optional<String> formerLocation,
        Map<Id, Snapshot> remaining) {

    public static final SnapshotLosses NONE =
            new SnapshotLosses(Map.of(), Map.of(), false, Cause.UNKNOWN, Optional.empty(), Map.of());

    /** What the record shows of the cause. */
    public enum Cause {
        /** Nothing: another program may have removed the snapshots on purpose. */
        UNKNOWN,
        /** The storage has lost files of the record too. */
        ROLLBACK,
        /** The snapshots were in the repository that a machine used before this one. */
        MOVE
    }

    /** A snapshot that is gone, and the ID of the one that has taken its place. */
    public record Rewrite(Snapshot original, Id successor) {}

    public boolean isEmpty() {
        return vanished.isEmpty() && rewritten.isEmpty() && !isRecordLost;
    }

    /** Only some of the vanished snapshots. The others count as remaining. */
    public SnapshotLosses only(Set<Id> ids) {
        var some = new TreeMap<>(vanished);
        some.keySet().retainAll(ids);
        var others = new TreeMap<>(togetherWith(remaining));
        others.keySet().removeAll(ids);
        return new SnapshotLosses(some, Map.of(), false, cause, formerLocation, others);
    }

    /** These losses without some of the vanished snapshots. */
    public SnapshotLosses without(Set<Id> ids) {
        var rest = new TreeMap<>(vanished);
        rest.keySet().removeAll(ids);
        return new SnapshotLosses(rest, rewritten, isRecordLost, cause, formerLocation, remaining);
    }

    /** These losses and the vanished snapshots of earlier ones. */
    public SnapshotLosses and(SnapshotLosses earlier) {
        var all = new TreeMap<>(vanished);
        all.putAll(earlier.vanished);
        return new SnapshotLosses(
                all,
                rewritten,
                isRecordLost,
                cause,
                formerLocation,
                remaining.isEmpty() ? earlier.remaining : remaining);
    }

    /**
     * The existing and the vanished snapshots, oldest first. A new snapshot must continue from both: if it began again, it would lose its
     * place when the others are put back.
     */
    public Map<Id, Snapshot> togetherWith(Map<Id, Snapshot> existing) {
        if (vanished.isEmpty()) {
            return existing;
        }
        var all = new LinkedHashMap<Id, Snapshot>();
        Stream.concat(existing.entrySet().stream(), vanished.entrySet().stream())
                .sorted(Map.Entry.comparingByValue(Comparator.comparing(Snapshot::time)))
                .forEach(entry -> all.put(entry.getKey(), entry.getValue()));
        return all;
    }
}
