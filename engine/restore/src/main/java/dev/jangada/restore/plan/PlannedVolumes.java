package dev.jangada.restore.plan;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.PlannedData;
import dev.jangada.restore.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** Collects the entries that say something about volume data, and sums them up for the header of a plan. Thread-safe. */
final class PlannedVolumes {
    private final DataRules data;
    private final Map<ObjectKey, PlanEntry> entries = new ConcurrentSkipListMap<>();

    PlannedVolumes(DataRules data) {
        this.data = data;
    }

    void add(PlanEntry entry) {
        if (entry.data().isPresent()) {
            entries.put(entry.target(), entry);
        }
    }

    /** Whether a release that knows no volume data would apply the plan wrongly. */
    boolean changesPlan() {
        return entries.values().stream().anyMatch(entry -> !entry.has(PlannedData.Use.KEPT));
    }

    /** Why the data cannot be written. */
    Optional<Reason> obstacle() {
        return entries.values().stream().anyMatch(PlanEntry::writesData) ? data.hostObstacle() : Optional.empty();
    }

    /** The PVCs that keep their current data instead of that of the backup. Nothing shows whether the current data is right. */
    List<ObjectKey> unrestored() {
        return entries.values().stream()
                .filter(entry -> entry.has(PlannedData.Use.KEPT))
                .map(PlanEntry::target)
                .filter(data::keepsCurrentData)
                .toList();
    }

    List<Reason> notes() {
        return data.backups()
                .map(stored -> stored.notes(List.copyOf(entries.values())))
                .orElse(List.of());
    }
}
