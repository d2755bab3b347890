package dev.jangada.operations.setup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.operations.setup.ClusterNodes.Node;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("gate")
@Tag("setup")
class ClusterNodesTest {

    private static JsonNode node(String name, String label, String address) throws IOException {
        return Json.mapper().readTree("""
                {"metadata": {"name": "%s", "labels": {"%s": ""}},
                 "status": {"addresses": [{"type": "ExternalIP", "address": "203.0.113.1"}, {"type": "InternalIP", "address": "%s"}]}}
                """.formatted(name, label, address));
    }

    private static JsonNode apiServer(String node, String directory, String etcd) throws IOException {
        return Json.mapper().readTree("""
                {"spec": {"nodeName": "%s", "containers": [{"command":
                  ["kube-apiserver", "--client-ca-file=/etc/kubernetes/%s/ca.crt", "--etcd-servers=%s"]}]}}
                """.formatted(node, directory, etcd));
    }

    @Test
    void kubeadmHasItsEtcdOnTheNodes() throws IOException {
        ClusterNodes found = ClusterNodes.of(
                List.of(node("w1", "other", "192.0.2.2"), node("cp1", "node-role.kubernetes.io/master", "192.0.2.1")),
                List.of(apiServer("cp1", "pki", "https://127.0.0.1:2379")),
                _ -> true);

        assertThat(found.nodes())
                .containsExactly(
                        new Node("cp1", List.of("192.0.2.1", "203.0.113.1"), true, ""),
                        new Node("w1", List.of("192.0.2.2", "203.0.113.1"), false, ""));
        assertThat(found.externalEtcd()).isEmpty();
        assertThat(found.installer()).contains("kubeadm");
    }

    @Test
    void etcdHostsOutsideTheClusterAreFound() throws IOException {
        ClusterNodes found = ClusterNodes.of(
                List.of(node("cp1", "other", "192.0.2.1")),
                List.of(apiServer(
                        "cp1", "ssl", "https://192.0.2.1:2379,https://192.0.2.9:2379,https://[2001:db8::9]:2379")),
                _ -> true);

        assertThat(found.nodes().getFirst().isControlPlane()).isTrue();
        assertThat(found.externalEtcd()).containsExactly("192.0.2.9", "2001:db8::9");
        assertThat(found.installer()).contains("Kubespray");
    }

    @Test
    void onlyImagesThatPodsUseCountTowardsTheirSize() throws IOException {
        JsonNode node = Json.mapper().readTree("""
                {"metadata": {"name": "w1"}, "status": {"nodeInfo": {"containerRuntimeVersion": "containerd://2.1.4"},
                 "images": [{"names": ["shop@sha256:1", "shop:2"], "sizeBytes": 70}, {"names": ["shop:1"], "sizeBytes": 500}]}}
                """);

        assertThat(ClusterNodes.of(List.of(node), List.of(), "shop:2"::equals).imageBytes())
                .hasValue(70);
    }

    @Test
    void anAddressThatIsAnOptionIsIgnored() throws IOException {
        ClusterNodes found = ClusterNodes.of(List.of(node("w1", "other", "-oProxyCommand=true")), List.of(), _ -> true);

        assertThat(found.nodes().getFirst().addresses()).containsExactly("203.0.113.1");
        assertThat(found.installer()).isEmpty();
    }
}
