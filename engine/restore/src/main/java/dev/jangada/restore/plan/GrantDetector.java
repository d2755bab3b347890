package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Grant;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds privileges that the objects of a plan give to others. Safe for use by several threads. */
final class GrantDetector {

    private static final String RBAC = "rbac.authorization.k8s.io";

    /** Verbs with which a user can get any other privilege. */
    private static final Set<String> ESCALATING = Set.of("escalate", "bind", "impersonate");

    /** Resources with which a user gets the privileges of every ServiceAccount. */
    private static final Set<String> TOKENS = Set.of("*", "serviceaccounts/token", "serviceaccounts/*", "*/token");

    /** Label that adds the rules of a ClusterRole to another one, such as {@code admin}. */
    private static final String AGGREGATED = RBAC + "/aggregate-to-";

    /** Subjects that stand for everyone. */
    private static final Set<String> EVERYONE =
            Set.of("system:unauthenticated", "system:authenticated", "system:anonymous", "system:serviceaccounts");

    private final SourceObjects source;
    private final RestoreTarget target;

    /** Whether roles are broad, by their keys in the source. */
    private final Map<ObjectKey, Boolean> roles = new ConcurrentHashMap<>();

    GrantDetector(SourceObjects source, RestoreTarget target) {
        this.source = source;
        this.target = target;
    }

    /**
     * The privileges that an object gives; empty if there are none worth a warning.
     *
     * @param desired the object as it will be written
     * @param original its key in the source
     * @param exists whether it exists in the target already, where others may refer to it
     */
    Optional<Grant> of(KubeObject desired, ObjectKey original, boolean exists) {
        return switch (desired.kind()) {
            case "ClusterRole", "Role" ->
                desired.group().equals(RBAC) ? role(desired.tree(), exists) : Optional.empty();
            case "ClusterRoleBinding", "RoleBinding" ->
                desired.group().equals(RBAC) ? binding(desired.tree(), original) : Optional.empty();
            case "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> webhooks(desired.tree());
            case "APIService" -> apiService(desired.tree());
            case "CustomResourceDefinition" -> conversion(desired.tree());
            default -> HostAccess.of(desired);
        };
    }

    private Optional<Grant> binding(JsonNode tree, ObjectKey original) {
        JsonNode subjects = tree.path("subjects");
        if (subjects.isEmpty()) {
            return Optional.empty();
        }
        JsonNode role = tree.path("roleRef");
        String name = role.path("kind").asText() + " " + role.path("name").asText();
        boolean everyone = subjects.valueStream()
                .anyMatch(subject -> EVERYONE.contains(subject.path("name").asText()));
        boolean namespaced = role.path("kind").asText().equals("Role");
        var key = new ObjectKey(
                new GroupKind(RBAC, role.path("kind").asText()),
                namespaced ? original.namespace() : "",
                role.path("name").asText());
        return Optional.of(new Grant(
                everyone || roles.computeIfAbsent(key, this::isBroad),
                Reason.of(
                        RestoreMessage.GIVES_ROLE,
                        name,
                        listed(subjects.valueStream().map(GrantDetector::subject)))));
    }

    /** A new role gives nothing until it is bound, unless its rules are added to another one. */
    private static Optional<Grant> role(JsonNode tree, boolean exists) {
        boolean broad = isBroad(tree);
        String added = listed(tree.path("metadata").path("labels").properties().stream()
                .filter(label -> label.getKey().startsWith(AGGREGATED)
                        && label.getValue().asText().equals("true"))
                .map(label -> label.getKey().substring(AGGREGATED.length())));
        if (!added.isEmpty()) {
            return Optional.of(new Grant(broad, Reason.of(RestoreMessage.ADDS_TO_ROLE, added)));
        }
        return exists && broad ? Optional.of(new Grant(true, Reason.of(RestoreMessage.GIVES_ALL))) : Optional.empty();
    }

    private static String subject(JsonNode subject) {
        String namespace = subject.path("namespace").asText("");
        return subject.path("kind").asText() + " " + (namespace.isEmpty() ? "" : namespace + "/")
                + subject.path("name").asText();
    }

    /** Looks for the role in the source, then in the target. */
    private boolean isBroad(ObjectKey key) {
        if (key.name().equals("cluster-admin")) {
            return true;
        }
        Optional<KubeObject> role = source.get(key)
                .or(() -> target.kind(key.groupKind()).flatMap(kind -> target.get(kind, key.namespace(), key.name())));
        return role.filter(found -> isBroad(found.tree())).isPresent();
    }

    /** Whether a role allows its holder to get any other privilege. */
    private static boolean isBroad(JsonNode role) {
        return role.path("rules").valueStream().anyMatch(rule -> {
            boolean roles = has(rule.path("apiGroups"), Set.of("*", RBAC))
                    && has(rule.path("resources"), Set.of("*", "roles", "clusterroles"));
            boolean tokens = has(rule.path("apiGroups"), Set.of("*", "")) && has(rule.path("resources"), TOKENS);
            return has(rule.path("verbs"), ESCALATING)
                    || (roles && has(rule.path("verbs"), Set.of("*")))
                    || (tokens && has(rule.path("verbs"), Set.of("*", "create")));
        });
    }

    private static boolean has(JsonNode list, Set<String> any) {
        return list.valueStream().anyMatch(item -> any.contains(item.asText()));
    }

    private static Optional<Grant> webhooks(JsonNode tree) {
        var asked = new TreeSet<String>();
        for (JsonNode webhook : tree.path("webhooks")) {
            String kinds = listed(webhook.path("rules")
                    .valueStream()
                    .flatMap(rule -> rule.path("resources").valueStream())
                    .map(JsonNode::asText));
            asked.add(address(webhook.path("clientConfig")) + " (" + kinds + ")");
        }
        boolean outside = tree.path("webhooks")
                .valueStream()
                .anyMatch(webhook -> webhook.path("clientConfig").has("url"));
        return asked.isEmpty()
                ? Optional.empty()
                : Optional.of(new Grant(outside, Reason.of(RestoreMessage.SENDS_OBJECTS, listed(asked.stream()))));
    }

    private static Optional<Grant> apiService(JsonNode tree) {
        JsonNode service = tree.path("spec").path("service");
        return service.isObject()
                ? Optional.of(new Grant(false, Reason.of(RestoreMessage.SENDS_REQUESTS, address(tree.path("spec")))))
                : Optional.empty();
    }

    private static Optional<Grant> conversion(JsonNode tree) {
        JsonNode client = tree.path("spec").path("conversion").path("webhook").path("clientConfig");
        return client.isObject()
                ? Optional.of(new Grant(
                        client.has("url"),
                        Reason.of(
                                RestoreMessage.SENDS_OBJECTS,
                                address(client) + " ("
                                        + tree.path("spec")
                                                .path("names")
                                                .path("plural")
                                                .asText() + ")")))
                : Optional.empty();
    }

    /** The address that the API server calls. */
    private static String address(JsonNode client) {
        JsonNode service = client.path("service");
        return service.isObject()
                ? "Service " + service.path("namespace").asText() + "/"
                        + service.path("name").asText()
                : client.path("url").asText();
    }

    private static String listed(Stream<String> words) {
        return words.distinct().collect(Collectors.joining(", "));
    }
}
