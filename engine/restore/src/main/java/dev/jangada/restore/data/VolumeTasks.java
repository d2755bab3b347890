package dev.jangada.restore.data;

import dev.jangada.concurrent.Workers;
import dev.jangada.restore.EntryResult;
import dev.jangada.restore.JournalWriter;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The PVCs of a {@link VolumeRunner}, and which of them have failed. Thread-safe. */
final class VolumeTasks {

    private static final int PARALLEL_PVCS = 8;

    final List<VolumeTask> all;

    /** Whether one failure ends the work on all. Otherwise it concerns only its PVC, and is journaled at once. */
    final boolean isSet;

    private final JournalWriter journal;
    private final Map<VolumeTask, Reason> failures = Collections.synchronizedMap(new LinkedHashMap<>());

    VolumeTasks(JournalWriter journal, List<VolumeTask> all, boolean isSet) {
        this.journal = journal;
        this.all = all;
        this.isSet = isSet;
    }

    boolean isOpen(VolumeTask task) {
        return isSet ? failures.isEmpty() : !failures.containsKey(task);
    }

    /** Does some work for those of some PVCs that are open, one after the other. */
    void forEach(Collection<VolumeTask> some, Consumer<VolumeTask> work) {
        for (VolumeTask task : List.copyOf(some)) {
            if (isOpen(task)) {
                var _ = attempt(task, work);
            }
        }
    }

    /** The same for work that mostly waits for the API server. A set keeps its order, because its first failure is the cause. */
    void inParallel(List<VolumeTask> some, Consumer<VolumeTask> work) {
        if (isSet) {
            forEach(some, work);
        } else {
            Workers.forEach(some, PARALLEL_PVCS, task -> forEach(List.of(task), work));
        }
    }

    /** Does some work even after a failure, and returns whether it has succeeded. */
    boolean attempt(VolumeTask task, Consumer<VolumeTask> work) {
        try {
            work.accept(task);
            return true;
        } catch (DataFailure failure) {
            failures.putIfAbsent(task, failure.reason());
            if (!isSet) {
                journal.writeResult(EntryResult.failed(task.number, failure.reason()));
            }
            return false;
        }
    }

    /** Why a PVC of a set has failed. */
    Optional<Reason> failure(VolumeTask task) {
        return failures.entrySet().stream()
                .findFirst()
                .map(first -> first.getKey().equals(task)
                        ? first.getValue()
                        : Reason.of(
                                RestoreMessage.DATA_SET_FAILED,
                                first.getKey().key().path()));
    }
}
