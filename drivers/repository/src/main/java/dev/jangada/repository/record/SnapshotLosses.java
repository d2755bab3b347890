package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.util.Map;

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
}
