package dev.jangada.drill.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Severity;
import dev.jangada.restore.plan.AdmissionWebhook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the admission webhooks that the next API server depends on to start. A new version creates and updates its default roles and a few
 * other objects in post-start hooks, and exits if these writes keep failing.
 */
final class StartWebhooks {

    /** Source: the hooks rbac/bootstrap-roles, scheduling/bootstrap-system-priority-classes and start-service-ip-repair-controllers. */
    private static final Set<String> REQUIRED_WRITES = Set.of(
            "clusterroles.rbac.authorization.k8s.io",
            "clusterrolebindings.rbac.authorization.k8s.io",
            "roles.rbac.authorization.k8s.io",
            "rolebindings.rbac.authorization.k8s.io",
            "priorityclasses.scheduling.k8s.io",
            "ipaddresses.networking.k8s.io",
            "servicecidrs.networking.k8s.io");

    private record Key(String resource, NamespacedName name) {}

    private record Write(ResourceKind kind, NamespacedName name, JsonNode labels, String operation) {}

    private final List<AdmissionWebhook> webhooks = new ArrayList<>();
    private final Map<String, JsonNode> systemNamespaces = new HashMap<>();
    private final Map<Key, String> versionsBefore = new HashMap<>();
    private final List<Write> writes = new ArrayList<>();

    /** Looks at an object before the next server has started. */
    void before(ResourceKind kind, JsonNode object) {
        NamespacedName name = KindScan.name(object);
        if (kind.group().equals("admissionregistration.k8s.io")) {
            object.path("webhooks")
                    .forEach(webhook -> webhooks.add(new AdmissionWebhook(kind.kind() + "/" + name.name(), webhook)));
        } else if (kind.resourceName().equals("namespaces") && isSystem(name.name())) {
            systemNamespaces.put(name.name(), object.at("/metadata/labels"));
        } else if (mayBeWritten(kind, name)) {
            versionsBefore.put(new Key(kind.resourceName(), name), version(object));
        }
    }

    /** Looks at an object of the next server. Nothing else writes in a drill, so every change is that server's. */
    void after(ResourceKind kind, JsonNode object) {
        NamespacedName name = KindScan.name(object);
        String before = versionsBefore.get(new Key(kind.resourceName(), name));
        if (mayBeWritten(kind, name) && !version(object).equals(before)) {
            writes.add(new Write(kind, name, object.at("/metadata/labels"), before == null ? "CREATE" : "UPDATE"));
        }
    }

    private static boolean mayBeWritten(ResourceKind kind, NamespacedName name) {
        return REQUIRED_WRITES.contains(kind.resourceName()) && (!kind.namespaced() || isSystem(name.namespace()));
    }

    private static boolean isSystem(String namespace) {
        return namespace.startsWith("kube-");
    }

    private static String version(JsonNode object) {
        return object.at("/metadata/resourceVersion").asText();
    }

    void report(Differences found) {
        for (AdmissionWebhook webhook : webhooks) {
            var intercepted = new Affected();
            writes.stream()
                    .filter(write -> webhook.blocksOnFailure() && intercepts(webhook, write))
                    .forEach(write -> intercepted.add(write.kind().kind() + "/" + write.name()));
            if (intercepted.count() > 0) {
                found.add(Difference.of(
                                Severity.WARNING,
                                webhook.name(),
                                webhook.hasConditions()
                                        ? UpgradeMessage.WEBHOOK_MAY_BE_NEEDED
                                        : UpgradeMessage.WEBHOOK_NEEDED,
                                webhook.name(),
                                webhook.configuration())
                        .affecting(intercepted));
            }
        }
    }

    private boolean intercepts(AdmissionWebhook webhook, Write write) {
        JsonNode namespace = systemNamespaces.get(write.name().namespace());
        return webhook.covers(write.kind(), Set.of(write.operation()))
                && webhook.selectsObject(write.labels())
                && (namespace == null || webhook.selectsNamespace(namespace));
    }
}
