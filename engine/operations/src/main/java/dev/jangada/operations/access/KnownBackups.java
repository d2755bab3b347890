package dev.jangada.operations.access;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.format.Backup;
import dev.jangada.files.AtomicFile;
import dev.jangada.kube.model.Json;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.format.Snapshot;
import dev.jangada.repository.record.LocalRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The backups, pins and volume runs of a cluster in one repository, as this machine has last seen them. It is stored without encryption, because
 * the key may be gone with the repository.
 *
 * @param recordHash the hash code of the IDs of all recorded snapshots, to skip updates that change nothing
 * @param lacksFormer whether something that stayed behind in an earlier repository is neither fetched nor given up
 */
record KnownBackups(String location, int recordHash, boolean lacksFormer, Map<Id, Snapshot> snapshots) {

    private static final int FORMAT_VERSION = 1;

    /**
     * Reads them from the record, without a request.
     *
     * @param cluster empty for all
     * @param skipped snapshots that are known to be of another kind or cluster; more are added
     * @param before what need not be read again
     */
    static KnownBackups of(
            Repository repository,
            LocalRecord local,
            Optional<String> cluster,
            Set<Id> skipped,
            Map<Id, Snapshot> before) {
        Set<Id> recorded = repository.record().recorded();
        var snapshots = new TreeMap<>(before);
        snapshots.keySet().retainAll(recorded);
        skipped.retainAll(recorded);
        var unread = new HashSet<>(recorded);
        unread.removeAll(snapshots.keySet());
        unread.removeAll(skipped);
        repository
                .record()
                .forEachDocument(
                        unread,
                        (id, json) -> parse(json)
                                .filter(snapshot -> isFollowed(id, snapshot, cluster))
                                .ifPresentOrElse(snapshot -> snapshots.put(id, snapshot), () -> skipped.add(id)));
        Set<Id> expected = local.expected();
        Set<Id> trees = new HashSet<>();
        snapshots.forEach((id, snapshot) -> {
            if (!expected.contains(id)) {
                trees.add(snapshot.tree());
            }
        });
        boolean lacksFormer = snapshots.entrySet().stream()
                .anyMatch(entry -> !trees.contains(entry.getValue().tree()));
        return new KnownBackups(repository.location(), recorded.hashCode(), lacksFormer, snapshots);
    }

    /** Most snapshots are other audit records, which are told apart without parsing them. */
    private static Optional<Snapshot> parse(byte[] json) {
        String text = new String(json, StandardCharsets.ISO_8859_1);
        if (text.contains('"' + Backup.EVIDENCE + '"') && !text.contains("pin\"")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Snapshot.parse(json));
        } catch (MalformedException reportedByChecks) {
            return Optional.empty();
        }
    }

    /** Whether a snapshot is of the cluster, and of a kind that {@code backup copy} brings along unchanged. */
    static boolean isFollowed(Id id, Snapshot snapshot, Optional<String> cluster) {
        return cluster.map(snapshot.host()::equals).orElse(true)
                && (Backup.of(id, snapshot).isPresent()
                        || snapshot.tags().contains(Repository.VOLUME_RUN_TAG)
                        || EvidenceEntry.of(id, snapshot)
                                .filter(entry ->
                                        entry.kind() == Evidence.Kind.PIN || entry.kind() == Evidence.Kind.UNPIN)
                                .isPresent());
    }

    /** Empty if the file is missing or damaged. */
    static Optional<KnownBackups> read(Path file) {
        try {
            JsonNode json = Json.mapper().readTree(Files.readAllBytes(file));
            if (json.path("formatVersion").asInt() != FORMAT_VERSION) {
                return Optional.empty();
            }
            var snapshots = new TreeMap<Id, Snapshot>();
            for (Map.Entry<String, JsonNode> entry : json.path("snapshots").properties()) {
                snapshots.put(Id.parse(entry.getKey()), Snapshot.parse(Json.bytes(entry.getValue())));
            }
            return Optional.of(new KnownBackups(
                    json.path("location").asText(),
                    json.path("recordHash").asInt(),
                    json.path("lacksFormer").asBoolean(),
                    snapshots));
        } catch (IOException | MalformedException | IllegalArgumentException unknown) {
            return Optional.empty();
        }
    }

    void write(Path file) throws IOException {
        ObjectNode json = Json.object()
                .put("formatVersion", FORMAT_VERSION)
                .put("location", location)
                .put("recordHash", recordHash)
                .put("lacksFormer", lacksFormer);
        ObjectNode documents = json.putObject("snapshots");
        for (Map.Entry<Id, Snapshot> entry : snapshots.entrySet()) {
            documents.set(
                    entry.getKey().toString(),
                    Json.mapper().readTree(entry.getValue().bytes()));
        }
        AtomicFile.replace(file, Json.bytes(json));
    }
}
