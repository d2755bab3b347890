package dev.jangada.kube.model.sanitize;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectKey;
import java.util.Map;
import java.util.Optional;

/**
 * Moves owner references to an annotation without uids. The garbage collector would delete an object whose owner's uid
 * does not exist in the new cluster.
 */
final class Ownership {

    private Ownership() {}

    /** The owner reference of the controller, from the metadata or the annotation. */
    static Optional<JsonNode> controller(JsonNode tree) {
        for (JsonNode reference : references(tree.path("metadata"))) {
            if (reference.path("controller").asBoolean()) {
                return Optional.of(reference);
            }
        }
        return Optional.empty();
    }

    /** The key of the controller, with the namespace of the owned object. */
    static Optional<ObjectKey> controllerKey(JsonNode tree, String namespace) {
        return controller(tree).map(reference -> {
            String apiVersion = reference.path("apiVersion").asText();
            int slash = apiVersion.indexOf('/');
            String group = slash < 0 ? "" : apiVersion.substring(0, slash);
            var kind = new GroupKind(group, reference.path("kind").asText());
            // A static pod's mirror belongs to its Node, the one built-in owner that is not in the namespace.
            return new ObjectKey(
                    kind,
                    kind.equals(SanitizedKinds.NODE) ? "" : namespace,
                    reference.path("name").asText());
        });
    }

    /** While Jangada stops a StatefulSet, its PVCs can belong to their Namespace and to an ending Pod. A copy must belong to neither. */
    static void dropOwnersOfAStop(ObjectNode metadata) {
        if (metadata.path("ownerReferences") instanceof ArrayNode owners
                && owners.valueStream()
                        .anyMatch(owner -> owner.path("kind").asText().equals("Namespace")
                                && owner.path("name").equals(metadata.path("namespace")))) {
            owners.removeIf(owner -> owner.path("kind").asText().matches("Namespace|Pod"));
        }
    }

    /** Moves the owner references to the annotation, and replaces an annotation of an earlier restore. */
    static void toAnnotation(ObjectNode metadata) {
        if (!(metadata.remove("ownerReferences") instanceof ArrayNode references) || references.isEmpty()) {
            return;
        }
        // Sorted, so that objects from etcd and from the API have the same text.
        ArrayNode remembered = Json.mapper().createArrayNode();
        for (JsonNode reference : references) {
            ObjectNode fields = remembered.addObject();
            reference.properties().stream()
                    .filter(field -> !field.getKey().equals("uid"))
                    .sorted(Map.Entry.comparingByKey())
                    .forEach(field -> fields.set(field.getKey(), field.getValue()));
        }
        MetadataFields.annotate(metadata, Sanitizer.OWNER_REFERENCES, remembered.toString());
    }

    /** The owner references of an object, or those in its annotation. */
    static JsonNode references(JsonNode metadata) {
        JsonNode references = metadata.path("ownerReferences");
        if (!references.isEmpty()) {
            return references;
        }
        String annotation =
                metadata.path("annotations").path(Sanitizer.OWNER_REFERENCES).asText();
        try {
            return Json.mapper().readTree(annotation);
        } catch (JsonProcessingException e) {
            // The annotation was edited and is not valid; treat the object as having no owner.
            return references;
        }
    }
}
