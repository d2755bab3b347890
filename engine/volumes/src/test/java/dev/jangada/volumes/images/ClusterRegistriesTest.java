package dev.jangada.volumes.images;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.source.FakeSource;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("images")
class ClusterRegistriesTest {

    private static final String OBJECTS = """
            [{"apiVersion": "v1", "kind": "Service", "metadata": {"name": "harbor", "namespace": "ci"},
              "spec": {"clusterIPs": ["10.96.0.7", "fd00::7"]}, "status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.7"}]}}},
             {"apiVersion": "networking.k8s.io/v1", "kind": "Ingress", "metadata": {"name": "harbor", "namespace": "ci"},
              "spec": {"rules": [{"host": "harbor.example.org"}]}},
             {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "HTTPRoute", "metadata": {"name": "git", "namespace": "ci"},
              "spec": {"hostnames": ["git.example.org"]}},
             {"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node1"}, "status": {"addresses": [{"address": "192.0.2.11"}]}},
             {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web", "namespace": "shop"}, "spec": {"containers": [{"image": "IMAGE"}]}}]
            """;

    @ParameterizedTest
    @CsvSource(textBlock = """
            localhost:5000/web:1,                          true
            127.0.0.1:30500/web:1,                         true
            registry.kube-system.svc.cluster.local/web:1,  true
            harbor.ci:5000/web:1,                          true
            10.96.0.7:5000/web:1,                          true
            [fd00::7]:5000/web:1,                          true
            192.0.2.7/web:1,                               true
            192.0.2.11:30500/web:1,                        true
            harbor.example.org/shop/web:1,                 true
            git.example.org:443/shop/web:1,                true
            postgres:17,                                   false
            localhost/jangada:1,                           false
            registry.example.org/web:1,                    false
            192.0.2.200:5000/web:1,                        false
            """)
    void aRegistryIsInTheClusterIfTheClusterServesItsAddress(String image, boolean isInside) throws IOException {
        JsonNode[] objects = Json.mapper().readValue(OBJECTS.replace("IMAGE", image), JsonNode[].class);

        assertThat(ClusterRegistries.images(FakeSource.of(objects))
                        .contains(ImageName.of(image).orElseThrow()))
                .isEqualTo(isInside);
    }
}
