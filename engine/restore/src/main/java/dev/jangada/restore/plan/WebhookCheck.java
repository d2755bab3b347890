package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiClient;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiResponse;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.FieldSelector;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.LabelSelector;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.apply.RequestBodies;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Finds admission webhooks that the plan needs and that do not answer: with them every write of their kinds would fail. While the plan is made
 * one object of each kind is kept for each webhook, and the server is asked about these at the end. Safe for use by several threads.
 */
final class WebhookCheck {

    private static final List<String> CONFIGURATIONS =
            List.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration");
    private static final GroupKind ENDPOINT_SLICE = new GroupKind("discovery.k8s.io", "EndpointSlice");

    private final RestoreTarget target;
    private final SourceObjects objects;
    private final Map<String, String> sourceNamespaces;
    private final List<AdmissionWebhook> webhooks = new ArrayList<>();
    private Optional<Problem> unreadable = Optional.empty();
    private final Map<AdmissionWebhook, Map<ResourceKind, KubeObject>> samples = new ConcurrentHashMap<>();
    private final Map<String, JsonNode> namespaceLabels = new ConcurrentHashMap<>();

    /**
     * Reads the webhooks of a running cluster.
     *
     * @param objects the source's objects, among them the namespaces that will be created
     * @param sourceNamespaces names in the source of renamed namespaces, by their names in the target
     */
    WebhookCheck(RestoreTarget target, SourceObjects objects, Map<String, String> sourceNamespaces) {
        this.target = target;
        this.objects = objects;
        this.sourceNamespaces = Map.copyOf(sourceNamespaces);
        try {
            CONFIGURATIONS.forEach(this::read);
        } catch (Problem problem) {
            unreadable = Optional.of(problem);
        }
    }

    private void read(String configuration) {
        target.kind(new GroupKind("admissionregistration.k8s.io", configuration))
                .ifPresent(kind -> {
                    var _ = target.source()
                            .read(
                                    kind,
                                    Selection.ALL,
                                    object -> object.tree()
                                            .path("webhooks")
                                            .valueStream()
                                            .map(fields ->
                                                    new AdmissionWebhook(object.kind() + " " + object.name(), fields))
                                            .filter(AdmissionWebhook::blocksOnFailure)
                                            .forEach(webhooks::add));
                });
    }

    /** Why the webhooks could not be read; empty if they could. */
    Optional<Problem> unreadable() {
        return unreadable;
    }

    /** Keeps an object that will be written, if it is the first of its kind for a webhook. */
    void addWrite(ResourceKind kind, KubeObject desired, Action action, Optional<UpdateStrategy> strategy) {
        Set<String> operations = action == Action.CREATE
                ? Set.of("CREATE")
                : strategy.filter(UpdateStrategy.RECREATE::equals).isPresent()
                        ? Set.of("CREATE", "UPDATE")
                        : Set.of("UPDATE");
        for (AdmissionWebhook webhook : webhooks) {
            boolean known = samples.getOrDefault(webhook, Map.of()).containsKey(kind);
            if (!known && webhook.covers(kind, operations)) {
                JsonNode labels = labels(desired);
                if (webhook.selectsObject(labels) && selectsNamespace(webhook, desired, labels)) {
                    samples.computeIfAbsent(webhook, _ -> new ConcurrentHashMap<>())
                            .put(kind, desired);
                }
            }
        }
    }

    private static JsonNode labels(KubeObject object) {
        return object.tree().path("metadata").path("labels");
    }

    /** Namespace selectors do not apply to cluster-scoped objects, except to Namespaces themselves. */
    private boolean selectsNamespace(AdmissionWebhook webhook, KubeObject desired, JsonNode labels) {
        if (desired.groupKind().equals(RestoredKinds.NAMESPACE)) {
            return webhook.selectsNamespace(withNameLabel(labels, desired.name()));
        }
        return desired.namespace().isEmpty()
                || webhook.selectsNamespace(
                        namespaceLabels.computeIfAbsent(desired.namespace(), this::readNamespaceLabels));
    }

    private JsonNode readNamespaceLabels(String name) {
        JsonNode labels = target.kind(RestoredKinds.NAMESPACE)
                .flatMap(kind -> target.get(kind, "", name))
                .or(() -> objects.get(
                        new ObjectKey(RestoredKinds.NAMESPACE, "", sourceNamespaces.getOrDefault(name, name))))
                .map(WebhookCheck::labels)
                .orElseGet(Json::object);
        return withNameLabel(labels, name);
    }

    /** The server adds this label to every namespace. */
    private static JsonNode withNameLabel(JsonNode labels, String name) {
        ObjectNode all = labels instanceof ObjectNode given ? given.deepCopy() : Json.object();
        return all.put("kubernetes.io/metadata.name", name);
    }

    /** Asks the server about every webhook that the plan needs, and names those that do not answer. */
    List<Reason> obstacles() {
        var failures = new HashMap<KubeObject, String>();
        return samples.entrySet().stream()
                .sorted(Comparator.comparing(entry ->
                        entry.getKey().configuration() + " " + entry.getKey().name()))
                .filter(entry -> !answers(entry.getKey(), entry.getValue(), failures))
                .map(entry -> Reason.of(
                        RestoreMessage.WEBHOOK_DOWN,
                        entry.getKey().name(),
                        entry.getKey().configuration(),
                        entry.getValue().keySet().stream()
                                .map(ResourceKind::resourceName)
                                .sorted()
                                .collect(Collectors.joining(", "))))
                .toList();
    }

    /**
     * Whether a webhook answers.
     *
     * @param failures what dry runs have said so far; several webhooks may have the same samples
     */
    private boolean answers(
            AdmissionWebhook webhook, Map<ResourceKind, KubeObject> objectsByKind, Map<KubeObject, String> failures) {
        JsonNode service = webhook.fields().path("clientConfig").path("service");
        // With conditions the server may never call it, which only a dry run can tell.
        if (!service.isMissingNode() && !webhook.hasConditions() && !hasReadyEndpoint(service)) {
            return false;
        }
        String quotedName = "\"" + webhook.name() + "\"";
        return objectsByKind.entrySet().stream()
                .noneMatch(sample -> failures.computeIfAbsent(
                                sample.getValue(), object -> webhookFailure(sample.getKey(), object))
                        .contains(quotedName));
    }

    private boolean hasReadyEndpoint(JsonNode reference) {
        String namespace = reference.path("namespace").asText();
        String name = reference.path("name").asText();
        Optional<KubeObject> service =
                target.kind(RestoredKinds.SERVICE).flatMap(kind -> target.get(kind, namespace, name));
        if (service.isEmpty()) {
            return false;
        }
        if (service.get().tree().path("spec").path("type").asText().equals("ExternalName")) {
            // Its endpoints are elsewhere; a dry run tells whether they answer.
            return true;
        }
        Selection slices = Selection.ALL
                .withNamespaces(List.of(Glob.of(namespace)), List.of())
                .withSelectors(LabelSelector.of("kubernetes.io/service-name=" + name), FieldSelector.ALL);
        return target.kind(ENDPOINT_SLICE)
                .flatMap(kind -> target.source().findAny(kind, slices, WebhookCheck::isReady))
                .isPresent();
    }

    private static boolean isReady(KubeObject endpointSlice) {
        return endpointSlice
                .tree()
                .path("endpoints")
                .valueStream()
                .anyMatch(endpoint -> endpoint.path("conditions").path("ready").asBoolean(true));
    }

    /** Creates an object by a dry run. Returns the server's message if it cannot reach a webhook, else an empty text. */
    private String webhookFailure(ResourceKind kind, KubeObject sample) {
        ObjectNode body = RequestBodies.forCreate(sample, sample, Owners.NONE, false, Optional.empty());
        String namespace = sample.namespace();
        if (!namespace.isEmpty() && !namespaceExists(namespace)) {
            // A webhook that selects namespaces by their labels may then not be called.
            namespace = "default";
            body.withObjectProperty("metadata").put("namespace", namespace);
        }
        ApiRequest request = ApiRequest.of(
                "POST",
                ResourcePath.collection(kind, namespace) + Requests.QUERY + "&dryRun=All",
                ApiClient.JSON,
                Json.bytes(body));
        try (ApiResponse response = target.client().send(request)) {
            if (!response.ok()) {
                ApiStatusException failure = response.failure();
                return Refusal.isOfWebhook(failure) ? String.valueOf(failure.getMessage()) : "";
            }
        } catch (IOException e) {
            System.getLogger(WebhookCheck.class.getName()).log(System.Logger.Level.DEBUG, "dry run of " + kind, e);
        }
        return "";
    }

    private boolean namespaceExists(String namespace) {
        return target.kind(RestoredKinds.NAMESPACE)
                .flatMap(kind -> target.get(kind, "", namespace))
                .isPresent();
    }
}
