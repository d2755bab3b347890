package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps admission webhooks and APIServices together with the Services that answer them. Without its backend, a webhook rejects the writes that
 * it matches, and an APIService breaks discovery, so that no namespace can be deleted. Thread-safe.
 */
final class BackendRules {
    private final TargetState state;
    private final List<NamespaceIndex<Extension>> existing;

    private record Extension(ObjectKey key, List<ObjectKey> services) {}

    BackendRules(TargetState state) {
        this.state = state;
        this.existing = Kinds.API_EXTENSIONS.stream()
                .map(kind -> new NamespaceIndex<>(
                        state.target(),
                        kind,
                        object -> Optional.of(new Extension(object.key(), services(object.tree())))
                                .filter(extension -> !extension.services().isEmpty())))
                .toList();
    }

    /** The Services that an APIService or a webhook configuration cannot do without. */
    private static List<ObjectKey> services(JsonNode tree) {
        Stream<JsonNode> ofWebhooks = tree.path("webhooks")
                .valueStream()
                .filter(webhook -> !webhook.path("failurePolicy").asText().equals("Ignore"))
                .map(webhook -> webhook.at("/clientConfig/service"));
        return Stream.concat(Stream.of(tree.at("/spec/service")), ofWebhooks)
                .filter(JsonNode::isObject)
                .map(service -> new ObjectKey(
                        RestoredKinds.SERVICE,
                        service.path("namespace").asText(),
                        service.path("name").asText()))
                .distinct()
                .toList();
    }

    /** Why a webhook configuration or APIService must not be written now; empty if its backends will run. */
    Optional<Consequence> holdBack(Write write) {
        Optional<Consequence> stopped = Optional.empty();
        for (ObjectKey service : services(write.after())) {
            JsonNode selector = state.selectorAfter(service);
            if (selector.isObject() && selector.isEmpty()) {
                // Its endpoints are managed by hand, or it is an external name.
                continue;
            }
            List<Workload> planned = state.plannedWorkloads(service.namespace()).values().stream()
                    .filter(workload -> selects(selector, workload.podLabels()))
                    .toList();
            if (planned.isEmpty() && (selector.isMissingNode() || !hasPods(service.namespace(), selector))) {
                return Optional.of(new Consequence(ConsequenceType.BACKEND_MISSING, write.key(), service.path()));
            }
            if (!planned.isEmpty() && planned.stream().allMatch(workload -> workload.replicas() == 0)) {
                boolean startsLater = planned.stream().anyMatch(Workload::stopped);
                var reason = new Consequence(
                        startsLater ? ConsequenceType.CREATED_AT_START : ConsequenceType.BACKEND_MISSING,
                        write.key(),
                        service.path());
                if (!startsLater) {
                    return Optional.of(reason);
                }
                stopped = Optional.of(reason);
            }
        }
        return stopped;
    }

    /** A dump has no Pods of controllers, so only a running cluster can say that there are none. */
    private boolean hasPods(String namespace, JsonNode selector) {
        return !state.target().isLive()
                || state.pods(namespace).stream().anyMatch(pod -> selects(selector, pod.labels()));
    }

    /** Names the target's webhooks and APIServices that a deleted Service answers. */
    void serviceDeleted(Write write) {
        nameExtensions(write, write.key()::equals);
    }

    /** Names the target's webhooks and APIServices that the Pods of a workload answer. */
    void podsStop(Write write, Workload workload) {
        nameExtensions(
                write,
                service -> service.namespace().equals(write.namespace())
                        && selects(state.live(service).at("/spec/selector"), workload.podLabels()));
    }

    private void nameExtensions(Write write, Predicate<ObjectKey> stops) {
        for (NamespaceIndex<Extension> index : existing) {
            for (Extension extension : index.all()) {
                extension.services().stream()
                        .filter(stops)
                        .findFirst()
                        .ifPresent(
                                service -> write.add(ConsequenceType.BACKEND_STOPS, extension.key(), service.path()));
            }
        }
    }

    private static boolean selects(JsonNode selector, JsonNode labels) {
        return !selector.isEmpty()
                && selector.properties().stream()
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())));
    }
}
