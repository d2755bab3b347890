package dev.jangada.kube.model.transform;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.sample.Yaml;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("gate")
@Tag("objects")
class WorkloadSuspensionTest {

    private static final Transform QUIET =
            Transform.of(List.of(WorkloadSuspension.suspendCronJobs(), WorkloadSuspension.scaleToZero()));

    @ParameterizedTest
    @CsvSource({"apps/v1,Deployment", "apps/v1,StatefulSet", "apps/v1,ReplicaSet", "v1,ReplicationController"})
    void workloadsAreScaledToNothingAndWoken(String apiVersion, String kind) {
        ObjectNode tree = quiet(apiVersion, kind, "{replicas: 3}");
        assertThat(tree.at("/spec/replicas")).hasToString("0");
        assertThat(tree.at("/metadata/annotations")).hasToString("{\"jangada.dev/replicas\":\"3\"}");
        assertThat(resumedSpec(tree)).hasToString("{\"replicas\":3}");
        assertThat(tree.at("/metadata/annotations")).isEmpty();
    }

    /** Source: updateClaimOwnerRefForSetAndPod in pkg/controller/statefulset. */
    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void scalingToZeroNeverDeletesPvcs(int replicas) {
        String spec = "{replicas: " + replicas
                + ", volumeClaimTemplates: [{metadata: {name: data}}], persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}}";
        ObjectNode tree = quiet("apps/v1", "StatefulSet", spec);
        assertThat(tree.at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                        .asText())
                .isEqualTo("Retain");
        assertThat(resumedSpec(tree))
                .isEqualTo(object("apps/v1", "StatefulSet", spec).tree().path("spec"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "batch/v1|Job|{suspend: false}",
                "batch/v1|CronJob|{suspend: false}",
                "apps/v1|Deployment|{replicas: 2}",
                "apps/v1|DaemonSet|{template: {spec: {hostPID: true}}}",
                "apps/v1|DaemonSet|{template: {spec: {nodeSelector: {disk: ssd}}}}"
            })
    void resumingReversesStoppingAll(String apiVersion, String kind, String spec) {
        KubeObject object = object(apiVersion, kind, spec);
        ObjectNode tree = object.tree();
        WorkloadSuspension.stopAll().apply(object.key(), tree);
        assertThat(WorkloadSuspension.isStopped(object.groupKind(), tree)).isTrue();
        assertThat(tree.path("spec")).isNotEqualTo(object.tree().path("spec"));
        assertThat(resumedSpec(tree)).isEqualTo(object.tree().path("spec"));
        assertThat(WorkloadSuspension.isStopped(object.groupKind(), tree)).isFalse();
    }

    @Test
    void replicasThatAUserHasSetMeanwhileStay() {
        ObjectNode tree = quiet("apps/v1", "Deployment", "{replicas: 3}");
        tree.withObjectProperty("spec").put("replicas", 1);
        assertThat(resumedSpec(tree)).hasToString("{\"replicas\":1}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{replicas: null}"})
    void noNumberOfReplicasIsOne(String spec) {
        ObjectNode tree = quiet("apps/v1", "Deployment", spec);
        assertThat(tree.at("/spec/replicas")).hasToString("0");
        assertThat(tree.at("/metadata/annotations/jangada.dev~1replicas").asText())
                .isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "apps/v1|Deployment|{replicas: 0}",
                "apps/v1|Deployment|[]",
                "apps/v1|Deployment|{replicas: many}",
                "apps/v1|DaemonSet|{}",
                "autoscaling/v2|HorizontalPodAutoscaler|{minReplicas: 2}",
                "acme.io/v1|Deployment|{replicas: 2}",
                "batch/v1|CronJob|{suspend: true}",
                "batch/v1|CronJob|word",
                "batch/v1|Job|{}",
            })
    void whatSleepsOrCannotSleepStaysAsItIs(String apiVersion, String kind, String spec) {
        assertThat(quiet(apiVersion, kind, spec))
                .isEqualTo(object(apiVersion, kind, spec).tree());
        assertThat(resumedSpec(quiet(apiVersion, kind, spec)))
                .isEqualTo(object(apiVersion, kind, spec).tree().path("spec"));
    }

    @Test
    void cronJobsAreSuspendedAndWoken() {
        ObjectNode tree = quiet("batch/v1", "CronJob", "{schedule: '* * * * *', suspend: false}");
        assertThat(tree.at("/spec/suspend")).hasToString("true");
        assertThat(resumedSpec(tree).path("suspend")).hasToString("false");
    }

    @Test
    void quietingTwiceKeepsWhatWas() {
        ObjectNode once = quiet("apps/v1", "Deployment", "{replicas: 3}");
        ObjectNode twice = once.deepCopy();
        QUIET.apply(KubeObject.of(once).key(), twice);
        assertThat(twice).isEqualTo(once);
    }

    @Test
    void anAnnotationThatIsNoNumberWakesNothing() {
        ObjectNode tree = quiet("apps/v1", "Deployment", "{replicas: 3}");
        ((ObjectNode) tree.at("/metadata/annotations")).put(WorkloadSuspension.REPLICAS, "3'; reboot");
        assertThat(resumedSpec(tree)).hasToString("{\"replicas\":0}");
    }

    private static JsonNode resumedSpec(ObjectNode tree) {
        WorkloadSuspension.resume(tree);
        return tree.path("spec");
    }

    private static ObjectNode quiet(String apiVersion, String kind, String spec) {
        KubeObject object = object(apiVersion, kind, spec);
        ObjectNode tree = object.tree();
        QUIET.apply(object.key(), tree);
        return tree;
    }

    private static KubeObject object(String apiVersion, String kind, String spec) {
        return Yaml.object("{apiVersion: %s, kind: %s, metadata: {name: web, namespace: shop}, spec: %s}"
                .formatted(apiVersion, kind, spec));
    }
}
