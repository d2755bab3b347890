package dev.jangada.restore.plan;

import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Action;
import dev.jangada.restore.EntryResult.Written;
import dev.jangada.restore.Outcome;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.RestoreProgress;
import dev.jangada.restore.WrittenObjectIndex;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** What {@code restore start} has written for a restore. Its undo counts that as the restore's own work, not as a change by someone else. */
final class StartedObjects {

    private record Created(PlanEntry entry, Written written) {}

    private final Map<ObjectKey, List<Written>> changed = new HashMap<>();
    private final Map<ObjectKey, Created> created = new LinkedHashMap<>();

    /** @param starts the starts and their undos, the oldest first */
    StartedObjects(List<RestoreFolder> starts) {
        for (RestoreFolder start : starts) {
            RestoreProgress progress = RestoreProgress.of(start.journal());
            try (WrittenObjectIndex index = WrittenObjectIndex.of(start.journal())) {
                Plan.open(start.plan())
                        .entries((entry, number) -> index.find(number)
                                .filter(_ -> !progress.has(number, Outcome.SAME))
                                .ifPresent(written -> add(entry, written)));
            }
        }
    }

    private void add(PlanEntry entry, Written written) {
        if (entry.action() == Action.CREATE) {
            created.put(entry.target(), new Created(entry, written));
        } else {
            changed.computeIfAbsent(entry.target(), _ -> new ArrayList<>()).add(written);
        }
    }

    /** The version of a restored object after its starts. A gap in the generations is a change by someone else, which a start keeps. */
    Written after(ObjectKey object, Written restored) {
        Written last = restored;
        for (Written next : changed.getOrDefault(object, List.of())) {
            if (next.uid().equals(last.uid()) && next.generation() <= last.generation() + 1) {
                last = next;
            }
        }
        return last;
    }

    /** Visits the objects that the restore has held back, and a start has created. */
    void forEachCreated(BiConsumer<PlanEntry, Written> visitor) {
        created.values().forEach(each -> visitor.accept(each.entry(), each.written()));
    }
}
