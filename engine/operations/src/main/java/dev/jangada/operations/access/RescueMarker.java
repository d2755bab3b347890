package dev.jangada.operations.access;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.documents.StatusFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status document that a rescue leaves in its target. It lets the same rescue continue there, and no other.
 *
 * @param source the bucket
 * @param before the time that the user has chosen
 */
public record RescueMarker(String source, Optional<Instant> before) {

    private static final String NAME = "rescue.json";
    static final String FILE = FileKind.STATUS.directory() + "/" + NAME;

    /** Whether this rescue has begun in a repository. */
    public boolean isIn(Repository target) {
        return target.status()
                .load(NAME)
                .filter(List.of(json(false), json(true))::contains)
                .isPresent();
    }

    /** Creates or replaces the document. */
    public void save(Repository target, boolean isDone) {
        target.status().save(NAME, json(isDone));
    }

    private String json(boolean isDone) {
        ObjectNode json = Json.object().put("formatVersion", 1).put("source", source);
        before.ifPresent(time -> json.put("before", time.toString()));
        return json.put("done", isDone).toString();
    }

    /** Whether a directory holds an interrupted rescue, whose newest backup would be an old one. Elsewhere, asking would cost every command a request. */
    static boolean isUnfinished(RepositoryLocation location) {
        return location instanceof RepositoryLocation.Directory(Path path)
                && Files.isReadable(path.resolve(FILE))
                && StatusFile.load(new LocalBackend(path)::load, NAME)
                        .filter(file -> file.content().endsWith("\"done\":false}"))
                        .isPresent();
    }
}
