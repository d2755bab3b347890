package dev.jangada.volumes.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
class PodIsolationTest {

    private static JsonNode pod(String spec) throws IOException {
        return Json.mapper().readTree(("{'spec': {" + spec + "}}").replace('\'', '"'));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            hostNetwork      | 'hostNetwork': true
            hostPID          | 'hostPID': true
            runtimeClassName | 'runtimeClassName': 'gvisor'
            hostPath         | 'volumes': [{'name': 'a', 'hostPath': {'path': '/data'}}]
            nfs              | 'volumes': [{'name': 'a', 'nfs': {}}]
            ofTheFuture      | 'volumes': [{'name': 'a', 'ofTheFuture': {}}]
            privileged       | 'initContainers': [{'securityContext': {'privileged': true}}]
            NET_ADMIN        | 'containers': [{'securityContext': {'capabilities': {'add': ['CHOWN', 'NET_ADMIN']}}}]
            volumeDevices    | 'containers': [{'volumeDevices': [{}]}]
            nvidia.com/gpu   | 'containers': [{'resources': {'limits': {'cpu': '1', 'nvidia.com/gpu': '1'}}}]
            """)
    void whatLeadsToTheNodeOrToExistingDataIsNamedAndCanBeRemoved(String field, String spec) throws IOException {
        var pod = (ObjectNode) pod(spec);
        assertThat(PodIsolation.obstacle(pod)).contains(field);

        PodIsolation.confine(pod);
        assertThat(PodIsolation.obstacle(pod)).isEmpty();
    }

    @Test
    void whatAdmissionAddsIsNoticed() throws IOException {
        String plain =
                "'hostNetwork': false, 'initContainers': [{'name': 'gate'}], 'volumes': [{'name': 'a', 'emptyDir': {}}]";
        assertThat(PodIsolation.addition(pod(plain), pod(plain + ", 'priority': 0")))
                .isEmpty();
        assertThat(PodIsolation.addition(
                        pod(plain), pod(plain.replace("[{'name': 'gate'", "[{'name': 'mesh'}, {'name': 'gate'"))))
                .contains("initContainers");
        assertThat(PodIsolation.addition(
                        pod(plain),
                        pod(plain.replace(
                                "'emptyDir': {}", "'projected': {'sources': [{'serviceAccountToken': {}}]}"))))
                .contains("serviceAccountToken");
        assertThat(PodIsolation.addition(pod(plain), pod(plain.replace("false", "true"))))
                .contains("hostNetwork");
    }
}
