package dev.jangada.kube.cluster.storage;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;

/** Evaluates the required node affinity of a PersistentVolume. Each storage driver has its own label keys, so all are compared. */
public final class NodeAffinity {
    private NodeAffinity() {}

    /** Whether a volume can be mounted on only some nodes. */
    public static boolean isRequired(JsonNode volume) {
        return !terms(volume).isEmpty();
    }

    /** Whether a node can mount a volume. Every node can if the volume has no affinity. */
    public static boolean allows(JsonNode volume, String node, JsonNode labels) {
        return matchesAny(terms(volume), node, labels);
    }

    /** Whether a node matches one of some {@code nodeSelectorTerms}, or there are none. */
    public static boolean matchesAny(JsonNode terms, String node, JsonNode labels) {
        JsonNode fields = Json.object().put("metadata.name", node);
        return terms.isEmpty()
                || terms.valueStream()
                        .anyMatch(term -> matches(term.path("matchExpressions"), labels)
                                && matches(term.path("matchFields"), fields));
    }

    private static JsonNode terms(JsonNode volume) {
        return volume.at("/spec/nodeAffinity/required/nodeSelectorTerms");
    }

    private static boolean matches(JsonNode requirements, JsonNode values) {
        return requirements.valueStream().allMatch(requirement -> {
            JsonNode value = values.path(requirement.path("key").asText());
            boolean isListed = requirement.path("values").valueStream().anyMatch(value::equals);
            long limit = requirement.path("values").path(0).asLong();
            return switch (requirement.path("operator").asText()) {
                case "In" -> isListed;
                case "NotIn" -> !isListed;
                case "Exists" -> !value.isMissingNode();
                case "DoesNotExist" -> value.isMissingNode();
                case "Gt" -> value.asLong(Long.MIN_VALUE) > limit;
                case "Lt" -> value.asLong(Long.MAX_VALUE) < limit;
                default -> false;
            };
        });
    }
}
