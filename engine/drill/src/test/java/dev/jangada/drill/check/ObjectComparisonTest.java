package dev.jangada.drill.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.kube.model.yaml.KubeYaml;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("gate")
@Tag("drills")
final class ObjectComparisonTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {spec: {a: 1}}                   | {spec: {a: 1, newDefault: 2}, status: {b: 1}} |
            {spec: {a: 1, removedField: 2}}  | {spec: {a: 1}}                                |
            {spec: {}}                       | {spec: {drivers: null}}                       |
            {spec: {}}                       | {spec: {a: 1}}                                | spec
            {spec: {a: 1}}                   | {spec: {a: 1, env: [x]}}                      | spec.env
            {spec: {a: 1}}                   | {spec: {a: 1, clusterIPs: [x]}}               |
            {metadata: {name: a}}            | {metadata: {name: a, labels: {b: c}}}         | metadata.labels
            {spec: {a: null, b: 1.50}}       | {spec: {a: 1, b: 1.5}}                        |
            {spec: {a: [{b: 1}]}}            | {spec: {a: [{b: 2}]}}                         | spec.a[0].b
            {spec: {a: [1]}}                 | {spec: {a: [1, 2]}}                           | spec.a
            {spec: {a: 9007199254740993}}    | {spec: {a: 9007199254740992}}                 | spec.a
            {status: {phase: Bound}}         | {status: {phase: Lost}}                       | status.phase
            {data: {a: x}}                   | {data: {b: x}}                                | data
            {data: {a: x}}                   | {data: {a: x, b: x}}                          | data
            {a: {autoscaling.alpha.kubernetes.io/b: '{"c":1}'}} | {a: {autoscaling.alpha.kubernetes.io/b: '{"c":1,"d":null}'}} |
            {a: {autoscaling.alpha.kubernetes.io/b: '{"c":1}'}} | {a: {autoscaling.alpha.kubernetes.io/b: '{"c":2}'}} | a.autoscaling.alpha.kubernetes.io/b.c
            {}                               | {spec: {a: 1}}                                | spec
            """)
    void acceptsOnlyWhatAServerChangesWhenItReads(String stored, String served, @Nullable String field) {
        assertThat(ObjectComparison.firstDifference(KubeYaml.read(stored), KubeYaml.read(served), true))
                .isEqualTo(Optional.ofNullable(field));
    }
}
