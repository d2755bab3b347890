package dev.jangada.volumes.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.yaml.KubeYaml;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("volumes")
class StalledStorageTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nfs: {server: a, path: /1}                        | 5 | nfs: {server: a, path: /2}                        | true
            nfs: {server: a, path: /1}                        | 4 | nfs: {server: a, path: /2}                        | false
            nfs: {server: a, path: /1}                        | 5 | nfs: {server: b, path: /1}                        | false
            csi: {driver: nfs, volumeAttributes: {server: a}} | 5 | csi: {driver: nfs, volumeAttributes: {server: b}} | false
            csi: {driver: cephfs, volumeHandle: a}            | 5 | csi: {driver: cephfs, volumeHandle: b}            | true
            csi: {driver: cephfs}                             | 5 | csi: {driver: rbd}                                | false
            hostPath: {path: /1}                              | 5 | hostPath: {path: /2}                              | false
            """)
    void aSlowFailureConcernsOnlyTheSameServer(String failed, int minutes, String other, boolean expected) {
        var stalled = new StalledStorage(Duration.ofMinutes(5));

        stalled.failed(volume(failed), Duration.ofMinutes(minutes));

        assertThat(stalled.has(volume(other))).isEqualTo(expected);
    }

    private static JsonNode volume(String source) {
        return KubeYaml.read("spec: {" + source + "}");
    }
}
