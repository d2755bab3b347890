package dev.jangada.drill.programs;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class NodeProgramsTest {

    @ParameterizedTest
    @CsvSource({
        "registry.k8s.io/kube-apiserver:v1.34.3, 1.35.0, registry.k8s.io/kube-apiserver:v1.35.0",
        "mirror:5000/k8s/kube-apiserver:v1.34.3@sha256:0a, 1.35.0-rc.1, mirror:5000/k8s/kube-apiserver:v1.35.0-rc.1",
        "mirror:5000/kube-apiserver@sha256:0a, 1.35.0, mirror:5000/kube-apiserver:v1.35.0",
        "registry.k8s.io/etcd:3.5.21-0, 3.6.4, registry.k8s.io/etcd:3.6.4-0",
        "registry.k8s.io/etcd:3.5.21-0, 3.6.5-1, registry.k8s.io/etcd:3.6.5-1",
        "quay.io/coreos/etcd:v3.5.21, 3.6.4, quay.io/coreos/etcd:v3.6.4"
    })
    void anotherVersionComesFromTheSameRegistry(String current, String version, String expected) {
        assertThat(NodePrograms.withVersion(current, version)).isEqualTo(expected);
    }
}
