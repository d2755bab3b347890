package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.NodeAffinity;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Whether the target still has the nodes that its volumes are tied to. Lists the nodes once, when needed. Thread-safe. */
final class VolumeNodes {
    private static final String MACHINE = "/status/nodeInfo";

    private final RestoreTarget target;
    private final Function<KubeObject, JsonNode> labelsOf;
    private final Map<String, JsonNode> labels = new HashMap<>();
    private final Map<String, JsonNode> machines = new HashMap<>();
    private boolean isRead;
    private boolean isKnown = true;

    VolumeNodes(RestoreTarget target) {
        this(target, node -> node.tree().at("/metadata/labels"));
    }

    /** The nodes as a restore of some objects leaves them. */
    VolumeNodes(RestoreTarget target, SourceObjects restored) {
        this(target, node -> labelsAfterRestore(node, restored));
    }

    private VolumeNodes(RestoreTarget target, Function<KubeObject, JsonNode> labelsOf) {
        this.target = target;
        this.labelsOf = labelsOf;
    }

    /** A restored Node adds the labels that the existing one lacks. */
    static JsonNode labelsAfterRestore(KubeObject node, SourceObjects restored) {
        ObjectNode own = node.tree().withObject("/metadata/labels");
        if (restored.isRestored(node.key())) {
            restored.get(node.key())
                    .ifPresent(stored -> stored.tree().at("/metadata/labels").forEachEntry(own::putIfAbsent));
        }
        return own;
    }

    synchronized int count() {
        read();
        return labels.size();
    }

    /** Why no Pod can use the PVC that is bound to a volume; empty if the volume has its node, or is tied to none. */
    Optional<Reason> obstacle(String volume) {
        return target.kind(RestoredKinds.PV)
                .flatMap(kind -> target.get(kind, "", volume))
                .filter(found -> !hasNode(found.tree()))
                .map(_ -> Reason.of(RestoreMessage.DATA_NODE_GONE, volume));
    }

    /** Whether any node can mount a volume. True if the user may not list the nodes. */
    synchronized boolean hasNode(JsonNode volume) {
        if (!NodeAffinity.isRequired(volume)) {
            return true;
        }
        read();
        return !isKnown
                || labels.entrySet().stream()
                        .anyMatch(node -> NodeAffinity.allows(volume, node.getKey(), node.getValue()));
    }

    /** Whether each node that can mount a volume is known to be another machine than the node of that name in the source. */
    synchronized boolean areOtherMachines(JsonNode volume, SourceObjects source) {
        read();
        List<String> names = labels.entrySet().stream()
                .filter(node ->
                        !NodeAffinity.isRequired(volume) || NodeAffinity.allows(volume, node.getKey(), node.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        return !names.isEmpty()
                && names.stream()
                        .allMatch(name -> source.get(new ObjectKey(RestoredKinds.NODE, "", name))
                                .filter(node ->
                                        differ(node.tree().at(MACHINE), Objects.requireNonNull(machines.get(name))))
                                .isPresent());
    }

    /** A new installation changes only the machine ID, and a disk that is moved or cloned only the system's UUID. */
    private static boolean differ(JsonNode one, JsonNode other) {
        return Stream.of("machineID", "systemUUID").allMatch(field -> {
            String id = one.path(field).asText();
            String otherId = other.path(field).asText();
            return !id.isEmpty() && !otherId.isEmpty() && !id.equalsIgnoreCase(otherId);
        });
    }

    private void read() {
        if (!isRead) {
            isRead = true;
            isKnown = TargetInventory.readAll(target.source(), RestoredKinds.NODE, node -> {
                labels.put(node.name(), labelsOf.apply(node));
                machines.put(node.name(), node.tree().at(MACHINE));
            });
        }
    }
}
