package dev.jangada.recovery.addresses;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.hosts.facts.ControlPlaneSettings;
import dev.jangada.kube.model.Json;
import dev.jangada.problem.Problem;
import dev.jangada.recovery.proof.ApiServer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Writes new addresses into the ConfigMaps from which kubeadm, joining nodes and kube-proxy learn them.
 *
 * @param replace replaces the old addresses in a text
 * @param mark identifies the replacement. Updated ConfigMaps are annotated with it and then skipped, because a second attempt would undo a swap
 */
public record AddressConfigMaps(UnaryOperator<String> replace, String mark) {

    private static final String APPLIED = "jangada.dev/addresses";
    private static final String SYSTEM = "--namespace=kube-system";
    private static final String PUBLIC = "--namespace=kube-public";
    private static final String CLUSTER_INFO = "cluster-info";
    private static final String KUBE_PROXY = "kube-proxy";

    /** The endpoint that joining nodes are told, as {@code HOST:PORT}. */
    public static Optional<String> publishedEndpoint(ApiServer server) {
        return ControlPlaneSettings.endpoint(server.get(
                "configmap/" + CLUSTER_INFO, PUBLIC, "--ignore-not-found", "--output=jsonpath={.data.kubeconfig}"));
    }

    /**
     * Updates them, and restarts kube-proxy.
     *
     * @param save receives the name of each ConfigMap and its JSON, before it is changed
     * @return the other objects in {@code kube-system} that still have an old address
     * @throws Problem if a request fails
     */
    public List<String> update(ApiServer server, BiConsumer<String, String> save) {
        var _ = update(server, SYSTEM, "kubeadm-config", save);
        if (update(server, SYSTEM, KUBE_PROXY, save)
                && !server.get("daemonset/" + KUBE_PROXY, SYSTEM, "--ignore-not-found")
                        .isEmpty()) {
            var _ = server.kubectl(new byte[0], "rollout", "restart", "daemonset/" + KUBE_PROXY, SYSTEM);
        }
        // Last, because a repeated step learns the old endpoint from it. The controller manager signs it again for each
        // bootstrap token.
        var _ = update(server, PUBLIC, CLUSTER_INFO, save);
        return withOldAddresses(server.parse(server.get("configmaps,daemonsets,deployments", SYSTEM, "--output=json")));
    }

    /** Returns whether this or an earlier attempt has changed it. */
    private boolean update(ApiServer server, String namespace, String name, BiConsumer<String, String> save) {
        String before = server.get("configmap/" + name, namespace, "--ignore-not-found", "--output=json");
        JsonNode configMap = server.parse(before);
        Optional<ObjectNode> patch = patch(configMap);
        if (patch.isPresent()) {
            save.accept(name, before);
            var _ = server.kubectl(
                    Json.bytes(patch.get()),
                    "patch",
                    "configmap/" + name,
                    namespace,
                    "--type=merge",
                    "--patch-file=/dev/stdin");
        }
        return patch.isPresent() || isApplied(configMap);
    }

    /** The merge patch for a ConfigMap; empty if it needs none. */
    public Optional<ObjectNode> patch(JsonNode configMap) {
        ObjectNode patch = Json.object();
        patch.withObject("/metadata/annotations").put(APPLIED, mark);
        configMap.path("data").forEachEntry((key, value) -> {
            String after = replace.apply(value.asText());
            if (!after.equals(value.asText())) {
                patch.withObject("/data").put(key, after);
            }
        });
        return Optional.of(patch).filter(_ -> patch.has("data") && !isApplied(configMap));
    }

    private boolean isApplied(JsonNode configMap) {
        return configMap.at("/metadata/annotations").path(APPLIED).asText().equals(mark);
    }

    /** The objects of a list that still contain an old address, such as the settings of a network plugin. */
    public List<String> withOldAddresses(JsonNode list) {
        return list.path("items")
                .valueStream()
                .filter(object -> !isApplied(object))
                .filter(object -> Stream.of("data", "spec")
                        .map(field -> object.path(field).toString().replace("\\n", " "))
                        .anyMatch(text -> !replace.apply(text).equals(text)))
                .map(object -> object.path("kind").asText() + " "
                        + object.at("/metadata/name").asText())
                .toList();
    }
}
