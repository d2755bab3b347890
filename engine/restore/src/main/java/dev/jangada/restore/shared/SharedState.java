package dev.jangada.restore.shared;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.files.AtomicFile;
import dev.jangada.files.journal.JournalFolder;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.PlanHeader.ClusterIdentity;
import dev.jangada.restore.data.Leases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the folder of an operation knows about its copy in the cluster.
 *
 * @param server the API server of that cluster, and {@code context} its name on this machine
 * @param version that of the copy when it was last equal to the folder
 * @param isFetched whether the folder has come from another machine, or was continued on one
 * @param hasRunHere whether this machine has worked on it. Otherwise the folder is only a cache
 */
public record SharedState(
        ObjectKey lease, String server, String context, long version, boolean isFetched, boolean hasRunHere) {

    static final String FILE = "shared.json";

    /** Empty if the cluster has no copy. */
    public static Optional<SharedState> of(JournalFolder folder) {
        Path file = folder.path().resolve(FILE);
        try {
            JsonNode json = Json.mapper().readTree(Files.readAllBytes(file));
            return Optional.of(new SharedState(
                    Leases.key(
                            json.path("namespace").asText(), json.path("name").asText()),
                    json.path("server").asText(),
                    json.path("context").asText(),
                    json.path("version").asLong(),
                    json.path("fetched").asBoolean(),
                    json.path("hasRunHere").asBoolean()));
        } catch (NoSuchFileException none) {
            return Optional.empty();
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(file, e);
        }
    }

    static SharedState of(ObjectKey lease, LiveSource cluster, long version, boolean isFetched, boolean hasRunHere) {
        ClusterIdentity identity = ClusterIdentity.of(cluster);
        return new SharedState(lease, identity.server(), identity.context(), version, isFetched, hasRunHere);
    }

    /** The same, for a folder that this machine works on. */
    SharedState runAt(long other) {
        return new SharedState(lease, server, context, other, isFetched, true);
    }

    void write(JournalFolder folder) {
        ObjectNode json = Json.object()
                .put("formatVersion", 1)
                .put("namespace", lease.namespace())
                .put("name", lease.name())
                .put("server", server)
                .put("context", context)
                .put("version", version)
                .put("fetched", isFetched)
                .put("hasRunHere", hasRunHere);
        try {
            AtomicFile.replace(folder.path().resolve(FILE), Json.bytes(json));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }

    static void remove(JournalFolder folder) {
        try {
            Files.deleteIfExists(folder.path().resolve(FILE));
        } catch (IOException e) {
            throw JournalFolder.cannotWrite(folder.path(), e);
        }
    }
}
