package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.Refusal;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lets Services exchange their node ports, which the API server allows only by way of a free port. */
public final class NodePorts {

    /** How many ports beside the present one are tried. */
    private static final int MAX_DISTANCE = 50;

    private NodePorts() {}

    /** Whether an update was refused only for a node port that another Service gives up in the same restore. */
    public static boolean isReleased(ApiStatusException failure, RestoreTarget target, SourceObjects objects) {
        return ServiceAllocations.inUse(failure)
                .filter(port -> ServiceAllocations.holder(target, port)
                        .filter(objects::isRestored)
                        .flatMap(objects::get)
                        .filter(holder -> !ServiceAllocations.has(holder, port))
                        .isPresent())
                .isPresent();
    }

    /**
     * The Services that wait for each other in a circle.
     *
     * @param waitsFor for each rejected Service, the Service that has its node port
     */
    static List<String> inCycles(Map<String, String> waitsFor) {
        return waitsFor.keySet().stream()
                .filter(service -> Stream.iterate(
                                waitsFor.getOrDefault(service, ""), next -> waitsFor.getOrDefault(next, ""))
                        .limit(waitsFor.size())
                        .anyMatch(service::equals))
                .toList();
    }

    /**
     * Moves a Service from one of its node ports to a free one.
     *
     * @return whether it was moved
     */
    static boolean release(Requests requests, ResourceKind kind, KubeObject live, int port) {
        for (int attempt = 2; attempt <= 2 * MAX_DISTANCE; attempt++) {
            int free = port + (attempt % 2 == 0 ? attempt / 2 : -attempt / 2);
            ObjectNode patch = Json.object();
            patch.putObject("metadata").put("uid", live.uid()).put("resourceVersion", live.resourceVersion());
            JsonNode ports = live.tree().at("/spec/ports");
            for (JsonNode each : ports) {
                if (each.path("nodePort").asInt() == port && each instanceof ObjectNode fields) {
                    fields.put("nodePort", free);
                }
            }
            patch.putObject("spec").set("ports", ports);
            String path = ResourcePath.object(kind, live.namespace(), live.name()) + Requests.QUERY;
            try {
                var _ = requests.sendIdempotent(
                        ApiRequest.of("PATCH", path, ApiRequest.MERGE_PATCH, Json.bytes(patch)));
                return true;
            } catch (ApiStatusException failure) {
                // Invalid means in use, or outside the cluster's range.
                if (failure.status() != Refusal.INVALID) {
                    return false;
                }
            }
        }
        return false;
    }
}
