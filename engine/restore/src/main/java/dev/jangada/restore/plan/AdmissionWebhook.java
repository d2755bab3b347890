package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.ResourceKind;
import java.util.List;
import java.util.Set;

/**
 * An admission webhook of the target.
 *
 * @param configuration kind and name of its webhook configuration
 * @param fields the webhook in that configuration
 */
public record AdmissionWebhook(String configuration, JsonNode fields) {

    /** The server calls no webhook for these (IsExemptAdmissionConfigurationResource in its admission plugins). */
    private static final Set<String> EXEMPT_KINDS = Set.of(
            "MutatingWebhookConfiguration",
            "ValidatingWebhookConfiguration",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionPolicyBinding",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding");

    public String name() {
        return fields.path("name").asText();
    }

    /** Whether writes fail if the webhook does not answer. */
    public boolean blocksOnFailure() {
        return !fields.path("failurePolicy").asText("Fail").equals("Ignore");
    }

    /** Whether the webhook's rules match any of these operations on a kind. */
    public boolean covers(ResourceKind kind, Set<String> operations) {
        return !(kind.group().equals("admissionregistration.k8s.io") && EXEMPT_KINDS.contains(kind.kind()))
                && fields.path("rules")
                        .valueStream()
                        .anyMatch(rule -> has(rule.path("apiGroups"), kind.group(), "*")
                                && has(rule.path("resources"), kind.plural(), "*", "*/*")
                                && (has(rule.path("operations"), "*")
                                        || operations.stream().anyMatch(one -> has(rule.path("operations"), one)))
                                && isInScope(rule.path("scope").asText("*"), kind));
    }

    private static boolean isInScope(String scope, ResourceKind kind) {
        return scope.equals("*") || scope.equals("Namespaced") == kind.namespaced();
    }

    private static boolean has(JsonNode list, String... any) {
        return list.valueStream().anyMatch(item -> List.of(any).contains(item.asText()));
    }

    /** Whether the webhook selects objects with these labels. */
    public boolean selectsObject(JsonNode labels) {
        return matches(fields.path("objectSelector"), labels);
    }

    /** Whether the webhook selects a namespace with these labels, and the objects in it. */
    public boolean selectsNamespace(JsonNode labels) {
        return matches(fields.path("namespaceSelector"), labels);
    }

    /** Whether the webhook has {@code matchConditions}, which only the server can evaluate. */
    public boolean hasConditions() {
        return !fields.path("matchConditions").isEmpty();
    }

    /** Evaluates a LabelSelector of the API. An empty one selects everything. */
    private static boolean matches(JsonNode selector, JsonNode labels) {
        return selector.path("matchLabels").properties().stream()
                        .allMatch(label -> labels.path(label.getKey()).equals(label.getValue()))
                && selector.path("matchExpressions")
                        .valueStream()
                        .allMatch(expression -> isMet(
                                expression, labels.path(expression.path("key").asText())));
    }

    private static boolean isMet(JsonNode expression, JsonNode value) {
        boolean listed = expression.path("values").valueStream().anyMatch(value::equals);
        return switch (expression.path("operator").asText()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "Exists" -> !value.isMissingNode();
            case "DoesNotExist" -> value.isMissingNode();
            default -> true;
        };
    }
}
