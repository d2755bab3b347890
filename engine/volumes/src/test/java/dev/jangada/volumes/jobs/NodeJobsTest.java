package dev.jangada.volumes.jobs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Workers;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.volumes.mount.MountMessage;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.VolumeApi;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Jobs that cannot start, with a real API server and Job controller. {@code JobsOnHostTest} has those that run. */
@Tag("release")
@Tag("volume-jobs")
@Standalone
final class NodeJobsTest {
    @Test
    void eachObstacleIsNamedAndLeavesNothingBehind(@TempDir Path state) {
        try (ControlPlane cluster = ControlPlane.start();
                LiveSource live = LiveCluster.open(
                        new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live"))) {
            Stream.of(
                            "{apiVersion: v1, kind: Namespace, metadata: {name: baseline, labels: {pod-security.kubernetes.io/enforce: baseline}}}",
                            "{apiVersion: v1, kind: Namespace, metadata: {name: quota}}",
                            "{apiVersion: v1, kind: ResourceQuota, metadata: {name: none, namespace: quota}, spec: {hard: {pods: '0'}}}",
                            "{apiVersion: v1, kind: Node, metadata: {name: down}}")
                    .map(KubeYaml::read)
                    .forEach(cluster::apply);
            cluster.api()
                    .post(
                            "/api/v1/nodes",
                            KubeYaml.read(
                                    "{apiVersion: v1, kind: Node, metadata: {name: node1}, status: {conditions: [{type: Ready, status: 'True'}]}}"));
            var api = new VolumeApi(live);
            Wait.until(
                    Duration.ofMinutes(2),
                    () -> Stream.of("baseline", "quota")
                                    .allMatch(namespace -> cluster.api()
                                            .answers("/api/v1/namespaces/" + namespace + "/serviceaccounts/default"))
                            && cluster.api()
                                    .get("/api/v1/namespaces/quota/resourcequotas/none")
                                    .at("/status/used")
                                    .has("pods"),
                    () -> new LabException("the namespaces are not ready"));

            // Together, because each waits whether its obstacle passes.
            Workers.forEach(
                    List.of(
                            new Case("baseline", "node1", JobMessage.JOB_POD_REFUSED, "violates PodSecurity"),
                            new Case("quota", "node1", JobMessage.JOB_POD_REFUSED, "exceeded quota"),
                            new Case("missing", "node1", MountMessage.CREATE_REFUSED, "not found"),
                            new Case("default", "down", JobMessage.JOB_NODE_NOT_READY, "Node down")),
                    4,
                    each -> each.check(api, state));

            assertThat(cluster.api().get("/apis/batch/v1/jobs").path("items")).isEmpty();
            assertThat(state.resolve("temporary-objects")).isEmptyDirectory();
        }
    }

    private record Case(String namespace, String node, Message message, String text) {
        void check(VolumeApi api, Path state) {
            var options = new JobOptions(namespace, "localhost/jangada:test", 1, 768, Duration.ofHours(1));
            try (var hosts = new NodeHosts(api, new NodeJobs(api, options, Optional.empty(), state, warning -> {
                throw new AssertionError(warning);
            }))) {
                assertThatThrownBy(() -> hosts.connect(node))
                        .hasMessageContaining(text)
                        .isInstanceOfSatisfying(
                                Problem.class,
                                problem -> assertThat(problem.message()).isEqualTo(message));
            }
        }
    }
}
