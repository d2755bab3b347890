package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.RestoredKinds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the ConfigMaps, Secrets and PVCs that a Pod, a workload or a custom resource names, and the workload that it scales. */
public final class UsedObjects {
    private UsedObjects() {}

    /** The objects that the spec of an object in a namespace names. */
    public static Set<ObjectKey> of(String namespace, JsonNode object) {
        JsonNode spec = object.path("spec");
        var uses = new HashSet<ObjectKey>();
        for (String field :
                List.of("configMap", "configMapRef", "configMapKeyRef", "secret", "secretRef", "secretKeyRef")) {
            GroupKind kind = field.startsWith("secret") ? Kinds.SECRET : Kinds.CONFIG_MAP;
            for (JsonNode reference : spec.findValues(field)) {
                String name = reference
                        .path("name")
                        .asText(reference.path("secretName").asText());
                uses.add(new ObjectKey(kind, namespace, name));
            }
        }
        spec.findValuesAsText("claimName").forEach(name -> uses.add(new ObjectKey(RestoredKinds.PVC, namespace, name)));
        // KEDA, and an autoscaler with minReplicas 0, would start a workload that is stopped.
        if (spec.path("scaleTargetRef") instanceof ObjectNode scaled) {
            var kind = new GroupKind("apps", scaled.path("kind").asText(Kinds.DEPLOYMENT.kind()));
            uses.add(new ObjectKey(kind, namespace, scaled.path("name").asText()));
        }
        return uses;
    }
}
