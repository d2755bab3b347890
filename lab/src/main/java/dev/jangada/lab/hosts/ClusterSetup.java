package dev.jangada.lab.hosts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.Api;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** What kubeadm does in a new cluster through its API. */
final class ClusterSetup {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final String BINDINGS = "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings";

    private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
    private static final String ROLE = "node-role.kubernetes.io/control-plane";

    private ClusterSetup() {}

    /** Waits for the API server and the nodes, stores kubeadm's configuration, and gives administrators and masters their roles. */
    static void run(Api api, List<Node> nodes, String clusterConfiguration) {
        awaitReady(api);
        ObjectNode configuration = Json.object();
        configuration.putObject("metadata").put("name", "kubeadm-config");
        configuration.putObject("data").put("ClusterConfiguration", clusterConfiguration);
        var _ = api.post("/api/v1/namespaces/kube-system/configmaps", configuration);
        ObjectNode binding = Json.object();
        binding.putObject("metadata").put("name", "kubeadm:cluster-admins");
        binding.putObject("roleRef")
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "ClusterRole")
                .put("name", "cluster-admin");
        binding.putArray("subjects")
                .addObject()
                .put("apiGroup", "rbac.authorization.k8s.io")
                .put("kind", "Group")
                .put("name", "kubeadm:cluster-admins");
        var _ = api.post(BINDINGS, binding);
        awaitNodes(api, nodes, Instant.EPOCH);
        boolean workers = !nodes.stream().allMatch(Node::master);
        nodes.stream().filter(Node::master).forEach(master -> {
            ObjectNode role = Json.object();
            role.putObject("metadata").putObject("labels").put(ROLE, "");
            if (workers) {
                role.putObject("spec")
                        .putArray("taints")
                        .addObject()
                        .put("key", ROLE)
                        .put("effect", "NoSchedule");
            }
            var _ = api.patch("/api/v1/nodes/" + master.name(), role);
        });
    }

    static void awaitReady(Api api) {
        Wait.until(TIMEOUT, () -> api.answers("/readyz"), () -> new LabException(api.server() + " is not ready"));
    }

    /** Waits until all nodes are ready, and their kubelets have said so since that time: what the API has may be older. */
    static void awaitNodes(Api api, List<Node> nodes, Instant since) {
        for (Node node : nodes) {
            Wait.until(
                    TIMEOUT,
                    () -> renewed(api, node, since) && ready(api, node),
                    () -> new LabException(node.name() + " does not become ready"));
        }
    }

    private static boolean renewed(Api api, Node node, Instant since) {
        String lease = LEASES + node.name();
        return api.answers(lease)
                && Instant.parse(api.get(lease).at("/spec/renewTime").asText()).isAfter(since);
    }

    private static boolean ready(Api api, Node node) {
        for (JsonNode condition : api.get("/api/v1/nodes/" + node.name()).at("/status/conditions")) {
            if (condition.path("type").asText().equals("Ready")) {
                return condition.path("status").asText().equals("True");
            }
        }
        return false;
    }
}
