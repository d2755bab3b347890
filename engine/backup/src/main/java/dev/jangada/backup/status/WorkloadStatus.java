package dev.jangada.backup.status;

import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What drills say about the data of workloads.
 *
 * @param all the workloads that drills still take
 * @param lastGood for a failed workload, the newest existing backup from which it has started, and not failed since
 * @param unchecked for a workload that scheduled drills could not start or judge, the drill that tried it last
 */
public record WorkloadStatus(
        List<WorkloadRecord> all, SortedMap<String, Backup> lastGood, SortedMap<String, EvidenceEntry> unchecked) {
    static final WorkloadStatus NONE =
            new WorkloadStatus(List.of(), Collections.emptySortedMap(), Collections.emptySortedMap());

    /** @param areScheduled whether scheduled drills take workloads */
    static WorkloadStatus of(DrillHistory history, List<Backup> backups, boolean areScheduled) {
        List<WorkloadRecord> all = history.workloads();
        var lastGood = new TreeMap<String, Backup>();
        var unchecked = new TreeMap<String, EvidenceEntry>();
        for (WorkloadRecord workload : all) {
            if (workload.hasFailed()) {
                history.lastGood(workload.name(), backups).ifPresent(backup -> lastGood.put(workload.name(), backup));
            } else if (areScheduled && workload.state() == DrilledWorkload.State.NOT_CHECKED) {
                history.drills().stream()
                        .filter(drill -> drill.begun().equals(workload.tried()))
                        .forEach(drill -> unchecked.put(workload.name(), drill));
            }
        }
        return new WorkloadStatus(all, lastGood, unchecked);
    }

    /** The names of the workloads whose data has not started since it failed. */
    public List<String> failed() {
        return all.stream()
                .filter(WorkloadRecord::hasFailed)
                .map(WorkloadRecord::name)
                .toList();
    }
}
