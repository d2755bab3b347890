package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a repository has lost without Jangada removing it.
 *
 * @param vanished the snapshots whose files are gone
 * @param isRecordLost whether the record is missing or damaged, so that any number of others may be gone too
 */
public record SnapshotLosses(Map<Id, Snapshot> vanished, boolean isRecordLost) {

    public static final SnapshotLosses NONE = new SnapshotLosses(Map.of(), false);

    public boolean isEmpty() {
        return vanished.isEmpty() && !isRecordLost;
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
