package dev.jangada.recovery.proof;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.recovery.FakeHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The checks against a real API server. The test writes statuses and events in the place of kubelets, and no kubelet can be asked.
 * {@code VolumeRecoveryTest} has a real one.
 */
@Tag("release")
@Tag("recovery")
@Standalone
final class WorkloadChecksTest {

    private static final String PODS = "/api/v1/namespaces/default/pods";
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final Waiting QUIET = new Waiting((_, _) -> {});
    private static final Waiting REFUSED = new Waiting((subject, _) -> {
        assertThat(subject.message()).isNotEqualTo(ProofMessage.WAIT_WORKLOADS);
    });

    private static ControlPlane cluster;

    private FakeHost node;
    private ApiServer server;
    private long start;

    @BeforeAll
    static void startCluster() {
        // The API server's cache would serve a compacted revision for a while.
        cluster =
                ControlPlane.start(options -> options.withoutControllerManager().apiServerFlags("--watch-cache=false"));
    }

    @AfterAll
    static void stopCluster() {
        cluster.close();
    }

    @BeforeEach
    void newNode(@TempDir Path folder) throws IOException {
        cluster.api().delete(PODS);
        node = new FakeHost("node1", folder);
        // Its first argument names the admin.conf of a real node.
        node.write("/bin/kubectl", """
                #!/bin/sh
                shift
                exec %s --kubeconfig=%s --cache-dir=%s/cache "$@"
                """.formatted(Parts.path("kubectl"), cluster.kubeconfig(), folder));
        assertThat(node.path("/bin/kubectl").toFile().setExecutable(true)).isTrue();
        Files.createDirectories(node.path("/var/lib/jangada"));
        URI url = URI.create(cluster.apiServer().url());
        server = new ApiServer(node, url.getHost(), Integer.toString(url.getPort()));
    }

    @Test
    void namesThePodsThatRanAndCannotMountOrPull() {
        running("db-0", "db");
        running("db-1", "db");
        running("web-a1-x", "web-a1");
        running("api-c3-x", "api-c3");
        waiting("api-c3-y", "api-c3", "ImagePullBackOff");
        waiting("typo-d4-x", "typo-d4", "ImagePullBackOff");
        waiting("unbound", "", "ContainerCreating");
        recover();
        for (String pod : List.of("db-0", "db-1", "unbound")) {
            setWaiting(pod, "ContainerCreating");
            event(pod, "FailedMount");
        }
        cluster.api().delete(PODS + "/web-a1-x");
        waiting("web-b2-y", "web-b2", "ErrImagePull");
        setRunning("api-c3-x");
        cluster.api().delete(PODS + "/api-c3-y");
        waiting("api-c3-z", "api-c3", "ImagePullBackOff");
        cluster.api().delete(PODS + "/typo-d4-x");
        waiting("typo-d4-y", "typo-d4", "ImagePullBackOff");

        assertThat(checkAtOnce())
                .containsExactly(
                        failed(ProofMessage.PODS_CANNOT_MOUNT, "FailedMount", "db-0", "db-1"),
                        failed(ProofMessage.PODS_CANNOT_PULL, "ErrImagePull", "web-b2-y"));
    }

    @Test
    void aSlowPodOrAnOldStatusIsNeitherAFailureNorEvidence() {
        List.of("crashing", "old-event", "old-status", "pulling").forEach(pod -> running(pod, ""));
        running("gone-a1-x", "gone-a1");
        running("web-a1-x", "web-a1");
        waiting("web-a1-y", "web-a1", "ImagePullBackOff");
        event("old-event", "FailedMount");
        recover();
        setWaiting("crashing", "CrashLoopBackOff");
        event("crashing", "FailedMount");
        cluster.api().delete(PODS + "/gone-a1-x");
        setWaiting("old-event", "ContainerCreating");
        // A controller's write gives the old status a new revision.
        var _ = cluster.api().patch(PODS + "/old-status", json("{'metadata': {'labels': {'a': 'b'}}}"));
        setWaiting("pulling", "ContainerCreating");
        event("pulling", "FailedMount");
        event("pulling", "Pulling");
        setWaiting("web-a1-x", "ContainerCreating");

        assertThat(checkAtOnce())
                .containsExactly(notConfirmed("default/crashing, default/gone (Deployment), default/old-event, "
                        + "default/old-status, default/pulling, default/web-a1-x"));
    }

    @Test
    void aMountThatSucceedsLaterIsNoFailure() {
        running("db-0", "db");
        recover();
        setWaiting("db-0", "ContainerCreating");
        event("db-0", "FailedMount");

        assertThat(prepare(Duration.ZERO, LONG, List.of(), new Waiting((_, _) -> setRunning("db-0")))
                        .get())
                .containsExactly(Check.ok(Check.Subject.WORKLOADS, ProofMessage.WORKLOADS_RUN, 1));
    }

    @Test
    void doesNotWaitForPodsThatRunOrWereBrokenOrWhoseNodeIsSilent() {
        // More than one page.
        IntStream.range(0, 251).forEach(i -> create("broken-" + i, ""));
        running("web-a1-x", "web-a1");
        running("web-a1-y", "web-a1");
        running("work", "");
        recover();
        setRunning("web-a1-x");
        var _ = cluster.api().patch(PODS + "/work/status", json("{'status': {'phase': 'Succeeded'}}"));

        assertThat(prepare(LONG, LONG, List.of("node1"), REFUSED).get())
                .containsExactly(notConfirmed("default/web-a1-y"));

        setRunning("web-a1-y");
        assertThat(prepare(LONG, LONG, List.of(), REFUSED).get())
                .containsExactly(Check.ok(Check.Subject.WORKLOADS, ProofMessage.WORKLOADS_RUN, 2));
    }

    @Test
    void aResumedRecoveryWorksAfterACompaction() throws IOException {
        running("web", "");
        waiting("typo", "", "ErrImagePull");
        recover();
        var _ = prepare(Duration.ZERO, Duration.ZERO, List.of(), QUIET);
        setWaiting("web", "ErrImagePull");
        cluster.etcd().compact();
        Wait.until(
                LONG,
                () -> !cluster.api().answers(PODS + "?resourceVersionMatch=Exact&resourceVersion=" + start),
                () -> new IllegalStateException("not compacted"));

        assertThat(checkAtOnce()).containsExactly(failed(ProofMessage.PODS_CANNOT_PULL, "ErrImagePull", "web"));

        // As after a recovery that 1.1.0 began.
        Files.delete(node.path("/var/lib/jangada/pods.json"));
        assertThat(checkAtOnce())
                .containsExactly(
                        failed(ProofMessage.PODS_CANNOT_PULL, "ErrImagePull", "typo", "web"),
                        Check.unknown(Check.Subject.WORKLOADS, ProofMessage.RESTORED_PODS_UNKNOWN));
    }

    /** What exists now is the restored data. */
    private void recover() {
        start = cluster.etcd().revision();
    }

    private List<Check> checkAtOnce() {
        return prepare(Duration.ZERO, Duration.ZERO, List.of(), QUIET).get();
    }

    private Supplier<List<Check>> prepare(Duration first, Duration retry, List<String> silentNodes, Waiting waiting) {
        return new WorkloadChecks(start, node, "/var/lib/jangada/pods.json", first, retry)
                .prepare(server, silentNodes, waiting);
    }

    private static Check failed(ProofMessage message, String reason, String... pods) {
        return Check.failed(
                Check.Subject.WORKLOADS,
                message,
                pods.length,
                "default/" + String.join(", default/", pods),
                "kubectl describe pod -n default " + pods[0],
                "details of " + reason);
    }

    private static Check notConfirmed(String names) {
        return Check.unknown(Check.Subject.WORKLOADS, ProofMessage.PODS_NOT_CONFIRMED, names);
    }

    private static void running(String pod, String owner) {
        create(pod, owner);
        setRunning(pod);
    }

    private static void waiting(String pod, String owner, String reason) {
        create(pod, owner);
        setWaiting(pod, reason);
    }

    /** @param owner a ReplicaSet as {@code DEPLOYMENT-HASH}, a StatefulSet, or empty */
    private static void create(String name, String owner) {
        JsonNode pod = json("""
                {'metadata': {'name': '%s'}, 'spec': {'nodeName': 'node1', 'terminationGracePeriodSeconds': 0,
                 'restartPolicy': '%s', 'containers': [{'name': 'app', 'image': 'app'}]}}
                """.formatted(name, owner.isEmpty() ? "OnFailure" : "Always"));
        ObjectNode metadata = pod.withObject("/metadata");
        if (!owner.isEmpty()) {
            metadata.putArray("ownerReferences")
                    .addObject()
                    .put("apiVersion", "apps/v1")
                    .put("kind", owner.contains("-") ? "ReplicaSet" : "StatefulSet")
                    .put("name", owner)
                    .put("uid", owner)
                    .put("controller", true);
        }
        if (owner.contains("-")) {
            metadata.putObject("labels").put("pod-template-hash", owner.substring(owner.indexOf('-') + 1));
        }
        var _ = cluster.api().post(PODS, pod);
    }

    private static void setRunning(String pod) {
        setStatus(
                pod,
                "Running",
                "'containerID': 'containerd://%s', 'state': {'running': {}}".formatted(UUID.randomUUID()));
    }

    private static void setWaiting(String pod, String reason) {
        setStatus(
                pod,
                "Pending",
                "'state': {'waiting': {'reason': '%1$s', 'message': 'details of %1$s'}}".formatted(reason));
    }

    private static void setStatus(String pod, String phase, String container) {
        var _ = cluster.api()
                .patch(
                        PODS + "/" + pod + "/status",
                        json("{'status': {'phase': '%s', 'containerStatuses': [{'name': 'app', %s}]}}"
                                .formatted(phase, container)));
    }

    private static void event(String pod, String reason) {
        String uid = cluster.api().get(PODS + "/" + pod).at("/metadata/uid").asText();
        var _ = cluster.api().post("/api/v1/namespaces/default/events", json("""
                {'metadata': {'generateName': 'event-'}, 'source': {'component': 'kubelet'},
                 'involvedObject': {'kind': 'Pod', 'namespace': 'default', 'name': '%s', 'uid': '%s'},
                 'reason': '%3$s', 'message': 'details of %3$s'}
                """.formatted(pod, uid, reason)));
    }

    private static JsonNode json(String text) {
        try {
            return Json.mapper().readTree(text.replace('\'', '"'));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
