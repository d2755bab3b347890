package dev.jangada.backup.changes;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A snapshot with the folded part of a cluster's change log. Each one has the whole log, so only the newest is needed.
 *
 * @param id the snapshot's ID
 * @param snapshot the snapshot document
 */
record ChangesSnapshot(Id id, Snapshot snapshot) {

    /** The tag of these snapshots. They lack the tag of backups, so older versions of Jangada ignore them. */
    static final String TAG = "jangada-changes";

    /** The tag with the number that orders these snapshots without a clock. */
    static final String GENERATION = "jangada-generation=";

    /** The tag of a snapshot that goes on without changes which the storage could not read. The snapshot before it still has them. */
    static final String AFTER_READ_FAILURE = "jangada-after-read-failure";

    /** Returns the snapshots of a cluster's change log among some snapshots, newest first. */
    static List<ChangesSnapshot> newestFirst(Map<Id, Snapshot> snapshots, String cluster) {
        return snapshots.entrySet().stream()
                .map(entry -> new ChangesSnapshot(entry.getKey(), entry.getValue()))
                .filter(found -> found.snapshot.tags().contains(TAG)
                        && found.snapshot.host().equals(cluster))
                .sorted(Comparator.comparingLong(ChangesSnapshot::generation)
                        .thenComparing(found -> found.snapshot.time())
                        .thenComparing(ChangesSnapshot::id)
                        .reversed())
                .toList();
    }

    /** The snapshots that follow a read failure, each with the one before it, which may still have the changes that it lacks. */
    static Map<ChangesSnapshot, ChangesSnapshot> aroundReadFailures(List<ChangesSnapshot> newestFirst) {
        var pairs = new LinkedHashMap<ChangesSnapshot, ChangesSnapshot>();
        for (int i = 0; i + 1 < newestFirst.size(); i++) {
            ChangesSnapshot after = newestFirst.get(i);
            ChangesSnapshot before = newestFirst.get(i + 1);
            if (after.snapshot.tags().contains(AFTER_READ_FAILURE) && before.generation() + 1 == after.generation()) {
                pairs.put(after, before);
            }
        }
        return pairs;
    }

    long generation() {
        return snapshot.tags().stream()
                .filter(tag -> tag.matches(GENERATION + "\\d{1,18}"))
                .mapToLong(tag -> Long.parseLong(tag.substring(GENERATION.length())))
                .max()
                .orElse(0);
    }
}
