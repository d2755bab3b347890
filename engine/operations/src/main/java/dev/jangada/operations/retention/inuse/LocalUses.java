package dev.jangada.operations.retention.inuse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.evidence.SourceUse.Operation;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.PrivateFiles;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Snapshot;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What this machine knows about the sources of its unfinished operations: one file for each. */
record LocalUses(Path directory, String tool) {

    private static final String SUFFIX = ".json";

    /**
     * The file of one operation.
     *
     * @param repository the location of its source
     * @param mayBeStored whether that may have a record of it
     * @param unstored the uses that it has not accepted
     */
    record Note(String repository, boolean mayBeStored, List<SourceUse> unstored) {}

    Optional<Note> find(Operation operation) {
        return read(file(operation));
    }

    List<Note> all() {
        return Stream.of(Objects.requireNonNullElse(directory.toFile().listFiles(), new File[0]))
                .filter(file -> file.getName().endsWith(SUFFIX))
                .flatMap(file -> read(file.toPath()).stream())
                .toList();
    }

    void put(Operation operation, Note note) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("repository", note.repository())
                .put("mayBeStored", note.mayBeStored());
        ArrayNode unstored = json.putArray("unstored");
        try {
            for (SourceUse use : note.unstored()) {
                unstored.add(
                        Json.mapper().readTree(EvidenceStore.document(use, tool).bytes()));
            }
            PrivateFiles.createDirectories(directory);
            AtomicFile.replace(file(operation), Json.bytes(json));
        } catch (IOException reportedByTheJournal) {
            // It is on the same disk. The record in the repository matters more than this file.
            return;
        }
    }

    void remove(Operation operation) {
        try {
            Files.deleteIfExists(file(operation));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(directory, e);
        }
    }

    private static Optional<Note> read(Path file) {
        try {
            JsonNode json = Json.mapper().readTree(Files.readAllBytes(file));
            var unstored = new ArrayList<SourceUse>();
            for (JsonNode document : json.path("unstored")) {
                byte[] bytes = Json.bytes(document);
                EvidenceEntry.of(Id.of(bytes), Snapshot.parse(bytes))
                        .flatMap(EvidenceEntry::use)
                        .ifPresent(unstored::add);
            }
            return Optional.of(new Note(
                    json.path("repository").asText(), json.path("mayBeStored").asBoolean(), unstored));
        } catch (IOException | MalformedException missing) {
            return Optional.empty();
        }
    }

    /** The ID of a recovery can come from a host, so it is not used as a name. */
    private Path file(Operation operation) {
        return directory.resolve(Id.of(operation.code().getBytes(StandardCharsets.UTF_8)) + SUFFIX);
    }
}
