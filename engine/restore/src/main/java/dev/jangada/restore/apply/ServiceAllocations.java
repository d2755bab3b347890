package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.Selection;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Explains why the API server refuses a node port or cluster IP. */
final class ServiceAllocations {

    /** A node port that is in use, or the port for a load balancer's health checks. */
    private static final Pattern PORT_IN_USE =
            Pattern.compile("(?:Invalid value:|HealthCheck NodePort) (\\d+): provided port is already allocated");

    private static final Pattern ADDRESS_IN_USE =
            Pattern.compile("failed to allocate IP ([0-9a-f.:]+): provided IP is already allocated");

    private ServiceAllocations() {}

    /** The port or address that is refused because another Service has it; empty if that is not the reason. */
    static Optional<String> inUse(ApiStatusException failure) {
        return Stream.of(PORT_IN_USE, ADDRESS_IN_USE)
                .map(pattern -> pattern.matcher(failure.getMessage()))
                .filter(Matcher::find)
                .map(match -> match.group(1))
                .findFirst();
    }

    /** Whether a cluster IP is refused: it is in use, or outside the cluster's range or IP families. */
    static boolean isAddressRefused(ApiStatusException failure) {
        return failure.status() == Refusal.INVALID && failure.getMessage().contains("spec.clusterIP");
    }

    /** Names the Service that has the port or address; empty if that is not the reason, or the Service cannot be found. */
    static Optional<Reason> conflict(RestoreTarget target, ApiStatusException failure) {
        return inUse(failure)
                .flatMap(allocated -> holder(target, allocated)
                        .map(service -> Reason.of(
                                allocated.matches("\\d+")
                                        ? RestoreMessage.NODE_PORT_TAKEN
                                        : RestoreMessage.ADDRESS_TAKEN,
                                allocated,
                                service.namespace() + "/" + service.name())));
    }

    /** The Service of the target that has a port or address. */
    static Optional<ObjectKey> holder(RestoreTarget target, String allocated) {
        try {
            return target.kind(RestoredKinds.SERVICE)
                    .flatMap(kind -> target.source().findAny(kind, Selection.ALL, service -> has(service, allocated)))
                    .map(KubeObject::key);
        } catch (Problem cannotList) {
            return Optional.empty();
        }
    }

    static boolean has(KubeObject service, String allocated) {
        JsonNode spec = service.tree().path("spec");
        return Stream.of(
                        spec.path("ports").valueStream().map(port -> port.path("nodePort")),
                        spec.path("clusterIPs").valueStream(),
                        Stream.of(spec.path("healthCheckNodePort")))
                .flatMap(values -> values)
                .anyMatch(value -> value.asText().equals(allocated));
    }
}
