package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.restore.RestoreOptions;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BinaryOperator;

/** Collects what the written objects need in the target: other objects, and nodes with certain labels. Thread-safe. */
final class Dependencies {

    /** Each object in a namespace can cost a request. */
    private static final int MAX_NAMESPACED_OBJECTS = 2000;

    private static final BinaryOperator<ObjectKey> FIRST = BinaryOperator.minBy(Comparator.naturalOrder());

    private final boolean checksNamespaces;
    private final Map<ObjectKey, ObjectKey> objects = new ConcurrentHashMap<>();
    private final Set<ObjectKey> generated = ConcurrentHashMap.newKeySet();
    private final Map<JsonNode, ObjectKey> placements = new ConcurrentHashMap<>();

    /** @param covered what the source has */
    Dependencies(RestoreOptions options, Selection covered) {
        // A whole cluster brings what its namespaces had.
        this.checksNamespaces = !options.selection().isAll() || !covered.isAll();
    }

    /**
     * Adds an object as it will be written.
     *
     * @param current the object that it replaces. What that lacks in its namespace is not the doing of the restore
     */
    void add(ObjectKey key, JsonNode object, Optional<KubeObject> current) {
        Set<ObjectKey> known = current.filter(_ -> checksNamespaces)
                .map(live -> References.of(key, live.tree()))
                .orElse(Set.of());
        for (ObjectKey needed : References.of(key, object)) {
            if (needed.namespace().isEmpty()
                    || (checksNamespaces && !known.contains(needed) && objects.size() < MAX_NAMESPACED_OBJECTS)) {
                objects.merge(needed, key, FIRST);
            }
        }
        if (checksNamespaces) {
            References.secretsOf(key, object).forEach(generated::add);
        }
        JsonNode pod = References.podSpec(object);
        // A DaemonSet is meant for whatever nodes match.
        if (pod.has("containers") && !key.groupKind().kind().equals("DaemonSet")) {
            ObjectNode placement = Json.object();
            placement.set("nodeSelector", pod.get("nodeSelector"));
            placement.set(
                    "terms",
                    pod.path("affinity")
                            .path("nodeAffinity")
                            .path("requiredDuringSchedulingIgnoredDuringExecution")
                            .get("nodeSelectorTerms"));
            if (placement.valueStream().anyMatch(part -> !part.isEmpty())) {
                placements.merge(placement, key, FIRST);
            }
        }
    }

    /** Each needed object, with the first one that needs it. */
    SortedMap<ObjectKey, ObjectKey> objects() {
        var needed = new TreeMap<>(objects);
        generated.forEach(needed::remove);
        return needed;
    }

    /** The {@code nodeSelector} and the required {@code terms} of Pods, with the first workload that has them. */
    Map<JsonNode, ObjectKey> placements() {
        return placements;
    }
}
