package dev.jangada.operations.repository;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.RecordOfSnapshots;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Lets a copy remember how far the record of its source had come. A Pod without a state directory has nothing else to show that the source
 * was set back. Failures are ignored, because the copy must be updated even so.
 */
record SourceCheckpoint(Repository source, Repository copy) {

    private static final String FILE = "source.json";

    /** If the source was set back, records there what the copy has received since the newest backup that both have. */
    void compare() {
        try {
            if (remembered().filter(source.record()::isBefore).isPresent()) {
                source.record().expect(laterInCopy());
            }
        } catch (Problem | IOException | IllegalArgumentException notComparable) {
            return;
        }
    }

    private Optional<RecordOfSnapshots.Position> remembered() throws IOException {
        JsonNode json = Json.mapper().readTree(copy.status().load(FILE).orElse("{}"));
        return json.path("repository").asText().equals(source.configuration().id())
                ? Optional.of(new RecordOfSnapshots.Position(
                        Id.parse(json.path("file").asText()),
                        json.path("generation").asLong()))
                : Optional.empty();
    }

    /** The backups, by their original IDs, and their volume runs. A repair finds the volume backups from the runs. */
    private Map<Id, Snapshot> laterInCopy() {
        Set<Id> inSource = new Backups(source)
                .list(Optional.empty()).stream().map(Backup::original).collect(Collectors.toSet());
        var catalog = RepositoryCatalog.of(copy);
        List<Backup> later = catalog.backups(Optional.empty()).reversed().stream()
                .takeWhile(backup -> !inSource.contains(backup.original()))
                .toList();
        var snapshots = new HashMap<Id, Snapshot>();
        later.forEach(backup -> snapshots.put(backup.original(), backup.snapshot()));
        catalog.runs(Optional.empty()).stream()
                .filter(run -> later.stream().anyMatch(run.origin()::belongsTo))
                .forEach(run -> Optional.ofNullable(catalog.snapshots().get(run.id()))
                        .ifPresent(snapshot -> snapshots.put(run.id(), snapshot)));
        return snapshots;
    }

    /** Stores where the source has recorded its newest backup. */
    void remember(Backup newest) {
        try {
            source.record()
                    .positionOf(newest.id())
                    .ifPresent(position -> copy.status()
                            .save(
                                    FILE,
                                    Json.object()
                                            .put("formatVersion", 1)
                                            .put(
                                                    "repository",
                                                    source.configuration().id())
                                            .put("file", position.file().toString())
                                            .put("generation", position.generation())
                                            .toString()));
        } catch (Problem comparedWithTheOlderOne) {
            return;
        }
    }
}
