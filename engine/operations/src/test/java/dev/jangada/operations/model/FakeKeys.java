package dev.jangada.operations.model;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.kube.model.KubeObject;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The keys of one installation of etcd, and the changes that a watch can still get. Objects are stored as JSON. */
final class FakeKeys {
    private final long clusterId;
    private final SortedMap<String, Change> live = new TreeMap<>();
    private final List<Change> history = new ArrayList<>();
    private long revision = 1;

    FakeKeys(long clusterId) {
        this.clusterId = clusterId;
    }

    long clusterId() {
        return clusterId;
    }

    synchronized long revision() {
        return revision;
    }

    synchronized void put(String key, String value) {
        Change old = live.get(key);
        revision++;
        byte[] record = RecordEncoder.put(
                key.getBytes(StandardCharsets.UTF_8),
                old == null ? revision : old.createRevision(),
                revision,
                old == null ? 1 : old.version() + 1,
                value.getBytes(StandardCharsets.UTF_8),
                0);
        Change change = Change.put(revision, 0, record, Instant.EPOCH);
        live.put(key, change);
        history.add(change);
    }

    /** Deletes the keys that match. It ends with a put, because etcd versions differ on a deletion at the compacted revision. */
    synchronized void delete(Predicate<String> keys) {
        for (String key : live.keySet().stream().filter(keys).toList()) {
            live.remove(key);
            history.add(Change.deletion(++revision, 0, key.getBytes(StandardCharsets.UTF_8), Instant.EPOCH));
        }
        put("compact_rev_key", Long.toString(revision));
    }

    /** The last put of each key that exists. */
    synchronized SortedMap<String, Change> live() {
        return new TreeMap<>(live);
    }

    /** The changes after a revision; empty if some of them were compacted. */
    synchronized Optional<List<Change>> after(long last) {
        long missing = revision - last;
        return missing < 0 || missing > history.size()
                ? Optional.empty()
                : Optional.of(List.copyOf(history.subList(history.size() - (int) missing, history.size())));
    }

    synchronized void compact() {
        history.clear();
    }

    /** The objects among some keys, as the API server returns them, by {@link #name}. */
    static SortedMap<String, JsonNode> objects(Map<String, Change> keys) {
        var objects = new TreeMap<String, JsonNode>();
        keys.forEach((key, change) -> {
            if (key.startsWith("/registry/")) {
                ObjectNode tree = KubeObject.of(change.valueBytes()).tree().deepCopy();
                tree.withObjectProperty("metadata").put("resourceVersion", Long.toString(change.revision()));
                objects.put(name(tree), tree);
            }
        });
        return objects;
    }

    /** {@code KIND/NAMESPACE/NAME}. */
    static String name(JsonNode object) {
        return object.path("kind").asText() + "/"
                + object.at("/metadata/namespace").asText() + "/"
                + object.at("/metadata/name").asText();
    }
}
