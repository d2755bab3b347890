package dev.jangada.restore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;

/**
 * What a restore has done with volume data.
 *
 * @param volumes how many volumes are completely written
 * @param bytes the size of their backups, without those of which only some paths were restored
 * @param waiting how many PVCs keep their Pods from starting, because their data is not complete
 * @param kept the PVCs whose volumes were to be filled only if empty, and had files
 * @param filled the PVCs that had lost their files, and have them in the same volume again
 * @param replaced the PVCs that have another volume than before
 */
public record DataResult(
        int volumes, long bytes, int waiting, List<String> kept, List<String> filled, List<String> replaced) {

    public DataResult {
        kept = List.copyOf(kept);
        filled = List.copyOf(filled);
        replaced = List.copyOf(replaced);
    }

    /**
     * Reads the result from plan and journal.
     *
     * @throws dev.jangada.problem.Problem if one of them cannot be read
     */
    public static DataResult of(RestoreReport report) {
        if (!report.plan().header().options().has(RestoreFlag.VOLUME_DATA)
                || report.began().isEmpty()) {
            return new DataResult(0, 0, 0, List.of(), List.of(), List.of());
        }
        RestoreProgress progress = RestoreProgress.of(report.folder().journal());
        var written = new ArrayList<PlannedData>();
        var kept = new ArrayList<String>();
        var filled = new ArrayList<String>();
        var replaced = new ArrayList<String>();
        var waiting = new AtomicInteger();
        // A class is tested before any workload is stopped.
        Set<ObjectKey> leftAlone = report.failures().stream()
                .filter(failure ->
                        failure.isTakenOver() || failure.reason().message() == RestoreMessage.DATA_CLASS_BROKEN)
                .map(RestoreReport.Failure::object)
                .collect(Collectors.toSet());
        report.plan()
                .entries((entry, number) -> entry.data()
                        .filter(_ -> entry.writesData() && !leftAlone.contains(entry.target()))
                        .ifPresent(data -> {
                            Optional<JsonNode> volume = progress.dataStep(number, DataStep.WRITTEN);
                            if (progress.dataStep(number, DataStep.KEPT).isPresent()) {
                                kept.add(entry.target().path());
                            } else if (volume.isPresent()) {
                                written.add(data);
                                data.replacement()
                                        .map(PlannedData.Replacement::volumeName)
                                        .filter(old -> !old.isEmpty())
                                        .ifPresent(old -> (old.equals(volume.orElseThrow()
                                                                .asText())
                                                        ? filled
                                                        : replaced)
                                                .add(entry.target().path()));
                            } else if (data.replacement().isPresent()) {
                                waiting.addAndGet(
                                        progress.isDone(number) || data.use() == PlannedData.Use.RESERVE ? 0 : 1);
                            } else if (!data.isDataOnly()
                                    ? report.failures().stream()
                                            .noneMatch(failure -> failure.object()
                                                            .equals(entry.target())
                                                    && failure.reason().message() == RestoreMessage.DATA_PVC_TAKEN)
                                    : progress.dataStep(number, DataStep.WRITING)
                                            .isPresent()) {
                                waiting.incrementAndGet();
                            }
                        }));
        return new DataResult(
                written.size(),
                written.stream()
                        .filter(data -> data.paths().isEmpty() && !data.needsNoStop())
                        .flatMap(data -> data.files().stream())
                        .mapToLong(StoredData::bytes)
                        .sum(),
                waiting.get(),
                kept,
                filled,
                replaced);
    }

    /** The result as JSON output has it. */
    public ObjectNode toJson() {
        ObjectNode json =
                Json.object().put("volumes", volumes).put("bytes", bytes).put("waiting", waiting);
        kept.forEach(json.putArray("kept")::add);
        filled.forEach(json.putArray("filled")::add);
        replaced.forEach(json.putArray("replaced")::add);
        return json;
    }
}
