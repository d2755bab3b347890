package dev.jangada.repair.webhooks;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.problem.LocalizedMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the unavailable APIServices that the controller manager names as its reason to exit, or to leave a namespace undeleted. */
final class ApiServiceTrial {
    private ApiServiceTrial() {}

    /**
     * Finds them.
     *
     * @param fatalErrors the log lines with which controller managers have exited
     */
    static List<Blockade> run(Kubectl kubectl, List<String> fatalErrors) {
        List<JsonNode> unavailable = kubectl.raw("/apis/apiregistration.k8s.io/v1/apiservices")
                .path("items")
                .valueStream()
                .filter(ApiServiceTrial::isUnavailable)
                .toList();
        if (unavailable.isEmpty()) {
            return List.of();
        }
        JsonNode terminating = kubectl.raw("/api/v1/namespaces?fieldSelector=status.phase%3DTerminating")
                .path("items");
        var found = new ArrayList<Blockade>();
        for (JsonNode service : unavailable) {
            Pattern named = Pattern.compile("(?<![\\w.-])"
                    + Pattern.quote(service.at("/spec/group").asText() + "/"
                            + service.at("/spec/version").asText())
                    + "\\b");
            Optional<LocalizedMessage> exit =
                    fatalErrors.stream().filter(named.asPredicate()).findFirst().map(WebhookMessage.EXITS::of);
            Optional<LocalizedMessage> stuck = terminating
                    .valueStream()
                    .flatMap(namespace -> condition(namespace, "NamespaceDeletionDiscoveryFailure", "True")
                            .filter(named.asPredicate())
                            .map(why -> WebhookMessage.NAMESPACE_STUCK.of(
                                    namespace.at("/metadata/name").asText(), why))
                            .stream())
                    .findFirst();
            var extension = Extension.ofApiService(
                    service.at("/metadata/name").asText(),
                    service.at("/spec/service/namespace").asText() + "/"
                            + service.at("/spec/service/name").asText());
            exit.or(() -> stuck)
                    .ifPresent(evidence -> found.add(new Blockade(extension, evidence, exit.isPresent(), List.of())));
        }
        return found;
    }

    /** Whether an APIService has a backend that does not respond. */
    static boolean isUnavailable(JsonNode service) {
        return service.at("/spec/service").isObject()
                && condition(service, "Available", "False").isPresent();
    }

    /** The message of a condition that has a status. */
    private static Optional<String> condition(JsonNode object, String type, String status) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(one -> one.path("type").asText().equals(type)
                        && one.path("status").asText().equals(status))
                .map(one -> one.path("message").asText())
                .findFirst();
    }
}
