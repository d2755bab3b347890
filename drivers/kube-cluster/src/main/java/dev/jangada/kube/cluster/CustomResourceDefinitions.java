package dev.jangada.kube.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads the fields of CustomResourceDefinitions. */
public final class CustomResourceDefinitions {

    private CustomResourceDefinitions() {}

    /** The kind that a definition defines, at its storage version; empty if it serves no version. */
    public static Optional<ResourceKind> kind(KubeObject definition) {
        JsonNode spec = definition.tree().path("spec");
        JsonNode names = spec.path("names");
        return versions(definition).stream()
                .findFirst()
                .map(version -> new ResourceKind(
                        spec.path("group").asText(),
                        version,
                        names.path("kind").asText(),
                        names.path("plural").asText(),
                        names.path("singular").asText(),
                        List.of(),
                        List.of(),
                        spec.path("scope").asText().equals("Namespaced"),
                        List.of()));
    }

    /** The served versions, the storage version first. */
    public static Set<String> versions(KubeObject definition) {
        var versions = new LinkedHashSet<String>();
        for (boolean storage : new boolean[] {true, false}) {
            for (JsonNode version : definition.tree().path("spec").path("versions")) {
                if (version.path("served").asBoolean()
                        && version.path("storage").asBoolean() == storage) {
                    versions.add(version.path("name").asText());
                }
            }
        }
        return versions;
    }

    /** Whether the objects of an API version have a status subresource. Definitions in {@code v1beta1} may say so for all versions. */
    public static boolean hasStatusSubresource(KubeObject definition, String apiVersion) {
        JsonNode spec = definition.tree().path("spec");
        return spec.path("subresources").hasNonNull("status")
                || spec.path("versions")
                        .valueStream()
                        .filter(version ->
                                apiVersion.endsWith("/" + version.path("name").asText()))
                        .anyMatch(version -> version.path("subresources").hasNonNull("status"));
    }

    /** Whether a webhook converts the objects between versions. */
    public static boolean isConvertedByWebhook(KubeObject definition) {
        return definition
                .tree()
                .path("spec")
                .path("conversion")
                .path("strategy")
                .asText()
                .equals("Webhook");
    }

    /** Whether the server may still establish a definition; it does not if another one has the same names. */
    public static boolean mayBeEstablished(KubeObject definition) {
        for (JsonNode condition : definition.tree().path("status").path("conditions")) {
            if (condition.path("type").asText().equals("NamesAccepted")
                    && condition.path("status").asText().equals("False")) {
                return false;
            }
        }
        return true;
    }
}
