package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.compare.Fingerprint;
import dev.jangada.problem.Problem;
import dev.jangada.restore.FingerprintKey;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives a Service that is restored into another namespace its own node ports, because a node port is unique in a cluster. */
public final class CopiedServices {

    private static final String NODE_PORT = "nodePort";
    private static final String HEALTH_CHECK_PORT = "healthCheckNodePort";

    private CopiedServices() {}

    /**
     * Replaces the node ports that the original has in the target with those of an existing copy, or leaves them to the API server. Other
     * objects are returned as they are.
     *
     * @param source the key of the object in the source
     */
    public static KubeObject withOwnNodePorts(RestoreTarget target, ObjectKey source, KubeObject desired) {
        if (!isCopy(source, desired) || nodePorts(desired.tree()).isEmpty()) {
            return desired;
        }
        Set<Integer> taken = nodePorts(find(target, source));
        return taken.isEmpty() ? desired : replace(desired, taken, find(target, desired.key()));
    }

    /** The fingerprint that a plan stores for an object. That of a copy has no node ports, because they may not be allocated yet. */
    public static Fingerprint fingerprint(FingerprintKey key, ObjectKey source, KubeObject object) {
        return key.of(
                isCopy(source, object) ? replace(object, nodePorts(object.tree()), MissingNode.getInstance()) : object);
    }

    /** Whether an object has the content that an entry writes. Plans of earlier releases include the node ports of a copy. */
    public static boolean isAsPlanned(FingerprintKey key, PlanEntry entry, KubeObject object) {
        return entry.desired()
                .filter(planned ->
                        planned.equals(key.of(object)) || planned.equals(fingerprint(key, entry.source(), object)))
                .isPresent();
    }

    /** The node ports of a Service, including the one for health checks. */
    public static Set<Integer> nodePorts(JsonNode service) {
        JsonNode spec = service.path("spec");
        return Stream.concat(
                        spec.path("ports").valueStream().map(port -> port.path(NODE_PORT)),
                        Stream.of(spec.path(HEALTH_CHECK_PORT)))
                .map(JsonNode::asInt)
                .filter(port -> port != 0)
                .collect(Collectors.toSet());
    }

    private static boolean isCopy(ObjectKey source, KubeObject object) {
        return object.groupKind().equals(RestoredKinds.SERVICE)
                && !source.namespace().isEmpty()
                && !source.namespace().equals(object.namespace());
    }

    private static JsonNode find(RestoreTarget target, ObjectKey service) {
        try {
            return target.kind(RestoredKinds.SERVICE)
                    .flatMap(kind -> target.get(kind, service.namespace(), service.name()))
                    .<JsonNode>map(KubeObject::tree)
                    .orElse(MissingNode.getInstance());
        } catch (Problem cannotRead) {
            // The user may have access to the new namespace only. The API server still reports a conflict.
            return MissingNode.getInstance();
        }
    }

    private static KubeObject replace(KubeObject service, Set<Integer> taken, JsonNode copy) {
        ObjectNode tree = service.tree();
        replace(tree.path("spec"), HEALTH_CHECK_PORT, taken, copy.path("spec"));
        for (JsonNode port : tree.at("/spec/ports")) {
            // The API server also matches ports by name when it keeps their allocations.
            JsonNode existing = copy.at("/spec/ports")
                    .valueStream()
                    .filter(other ->
                            other.path("name").asText().equals(port.path("name").asText()))
                    .findFirst()
                    .orElse(MissingNode.getInstance());
            replace(port, NODE_PORT, taken, existing);
        }
        return KubeObject.of(tree);
    }

    private static void replace(JsonNode parent, String field, Set<Integer> taken, JsonNode existing) {
        if (parent instanceof ObjectNode fields
                && taken.contains(fields.path(field).asInt())) {
            if (existing.has(field)) {
                fields.set(field, existing.get(field));
            } else {
                fields.remove(field);
            }
        }
    }
}
