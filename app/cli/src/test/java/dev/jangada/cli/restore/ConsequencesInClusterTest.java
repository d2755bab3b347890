package dev.jangada.cli.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.cli.CliResult;
import dev.jangada.cli.restore.LabNamespace.State;
import dev.jangada.concurrent.Workers;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.Wait;
import dev.jangada.lab.volume.FakeProvisioner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whatever the real controllers delete, evict or start after a restore was named in its plan. */
@Tag("release")
@Tag("restore")
@Standalone
@Timeout(600)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsequencesInClusterTest {
    private static final int PARALLEL_SEEDS = 4;
    private static final String KINDS =
            "deployments.apps,statefulsets.apps,daemonsets.apps,jobs.batch,configmaps,horizontalpodautoscalers.autoscaling";
    private static final Set<String> REPLACES_PODS =
            Set.of("version-changes", "pods-restart", "rollout-continues", "autoscaler-scales", "autoscaler-overrides");

    private ControlPlane cluster;
    private Api api;
    private FakeProvisioner disk;
    private Path folder;

    @BeforeAll
    void start(@TempDir Path temporary) {
        folder = temporary;
        cluster = ControlPlane.start(options -> options.withAutoscalerAndEviction()
                .controllerManagerFlags("--horizontal-pod-autoscaler-sync-period=2s"));
        api = cluster.api();
        disk = FakeProvisioner.start(cluster, "disk.example.org");
        disk.addClass("fast", "Delete");
        api.post("/api/v1/nodes", LabNamespace.yaml("{apiVersion: v1, kind: Node, metadata: {name: node1}}"));
        api.patch("/api/v1/nodes/node1", LabNamespace.yaml("{spec: {taints: null}}"));
    }

    @AfterAll
    void stop() {
        disk.close();
        cluster.close();
    }

    @Test
    void aSampleOfRandomRestoresAndTheirUndos() {
        randomRestores(1, 2);
    }

    @Test
    @Tag("nightly")
    @Timeout(3600)
    void manyRandomRestoresAndTheirUndos() {
        randomRestores(3, Long.getLong("jangada.seeds", 100));
    }

    private void randomRestores(long first, long last) {
        var failures = new ArrayList<String>();
        Workers.inOrder(
                LongStream.rangeClosed(first, last).boxed().toList(),
                PARALLEL_SEEDS,
                seed -> {
                    try {
                        randomRestore(seed);
                        return "";
                    } catch (AssertionError | LabException failure) {
                        return "seed " + seed + ": " + failure.getMessage();
                    }
                },
                failures::add);
        assertThat(failures).filteredOn(failure -> !failure.isEmpty()).isEmpty();
    }

    private void randomRestore(long seed) {
        LabNamespace namespace = LabNamespace.create(api, "seed-" + seed);
        RestoreCli cli = cli(namespace);
        var scenario = new RandomScenario(namespace, seed);
        scenario.createWorkloads();
        namespace.settle();
        String dump = dump(namespace);
        scenario.drift();
        State before = namespace.settle();

        List<String> options = scenario.options();
        JsonNode restore = RestoreCli.tree(cli.run(RestoreCli.with(
                new String[] {"plan", "--from", dump, "-n", namespace.name(), "-o", "json"},
                options.toArray(String[]::new))));
        if (Stream.of("create", "change", "delete")
                .allMatch(action -> restore.at("/plan/counts/" + action).asInt() == 0)) {
            return;
        }
        apply(cli, restore);
        State restored = namespace.settle();
        assertNamed(restore, before, restored);
        if (options.contains("--stopped")
                && named(restore, "autoscaler-scales"::equals).isEmpty()) {
            assertThat(restored.notIn(before, "Pod"))
                    .as("Pods of a stopped restore")
                    .isEmpty();
            assertThat(named(restore, "pvc-deleted-by-scale-down"::equals)).isEmpty();
        }

        // Without --yes, the undo shows its plan and stops.
        JsonNode undo = RestoreCli.tree(cli.run("undo", restore.path("id").asText(), "-o", "json"));
        boolean isComplete = apply(cli, undo);
        State undone = namespace.settle();
        assertNamed(undo, restored, undone);
        if (isComplete) {
            assertThat(undone.volumes())
                    .as("volumes after the undo of %s", options)
                    .containsAllEntriesOf(before.volumes());
        }
    }

    private static boolean apply(RestoreCli cli, JsonNode planned) {
        CliResult applied = cli.run(
                "resume",
                planned.path("id").asText(),
                "--yes",
                "--confirm=" + planned.at("/plan/deletionsToConfirm").asInt());
        assertThat(applied.code()).as(applied.out() + applied.err()).isIn(0, 3);
        return applied.code() == 0;
    }

    private void assertNamed(JsonNode planned, State before, State after) {
        String plan = planned.at("/plan/options") + " " + planned.at("/plan/entries");
        assertThat(workloads(before.notIn(after, "Pod")))
                .as("lost Pods: %s", plan)
                .isSubsetOf(named(
                        planned,
                        code -> REPLACES_PODS.contains(code)
                                || Set.of("pods-stop", "scaled-down").contains(code)));
        assertThat(workloads(after.notIn(before, "Pod")))
                .as("started Pods: %s", plan)
                .isSubsetOf(named(
                        planned,
                        code -> REPLACES_PODS.contains(code)
                                || Set.of("pods-start", "job-runs").contains(code)));
        assertThat(before.notIn(after, "Secret").stream().map(LabNamespace::nameOf))
                .as("deleted Secrets: %s", plan)
                .isSubsetOf(named(planned, "dependent-deleted"::equals));
        List<JsonNode> deleted = before.notIn(after, "PersistentVolumeClaim");
        assertThat(deleted.stream().map(LabNamespace::nameOf))
                .as("deleted PVCs: %s", plan)
                .isSubsetOf(named(planned, code -> code.startsWith("pvc-deleted")));
        assertThat(planned.at("/plan/deletionsToConfirm").asInt()).isGreaterThanOrEqualTo(deleted.size());
        for (JsonNode pvc : deleted) {
            assertThat(reclaimPolicy(pvc.at("/spec/volumeName").asText()))
                    .as(plan)
                    .isEqualTo("Retain");
        }
    }

    private String reclaimPolicy(String volume) {
        return api.get("/api/v1/persistentvolumes/" + volume)
                .at("/spec/persistentVolumeReclaimPolicy")
                .asText();
    }

    private static List<String> workloads(List<JsonNode> pods) {
        return pods.stream().map(pod -> pod.at("/metadata/labels/app").asText()).toList();
    }

    private static List<String> named(JsonNode planned, Predicate<String> codes) {
        return planned.at("/plan/entries")
                .valueStream()
                .flatMap(entry -> entry.path("consequences").valueStream())
                .filter(consequence -> codes.test(consequence.path("code").asText()))
                .map(consequence -> consequence.at("/object/name").asText())
                .toList();
    }

    @Test
    void aScaleDownThatDeletesPvcsNeedsTheirNumberAndIsUndoneWithTheData() {
        LabNamespace namespace = LabNamespace.create(api, "scaled");
        RestoreCli cli = cli(namespace);
        namespace.add(LabNamespace.statefulSet("db", 1, "Delete", "Retain"));
        String[] restore = {"--from", dump(namespace), "-n", "scaled", "--existing", "replace", "--yes"};
        namespace.patch("StatefulSet", "db", "{spec: {replicas: 3}}");
        Map<String, String> volumes = namespace.settle().volumes();

        CliResult refused = cli.run(restore);
        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.out())
                .containsSubsequence(
                        "~ StatefulSet.apps scaled/db",
                        "Data at risk:",
                        "scaled/data-db-1 (" + volumes.get("data-db-1"),
                        "scaled/data-db-2",
                        "Kubernetes then deletes 2 PVCs");
        assertThat(refused.err()).contains("deletes 2 PVCs,", "--confirm=2");

        JsonNode applied = RestoreCli.tree(cli.run(RestoreCli.with(restore, "--confirm=2", "-o", "json")));
        assertThat(namespace.settle().volumes()).containsOnlyKeys("data-db-0");
        CliResult undone = cli.run("undo", applied.path("id").asText(), "--yes");
        assertThat(undone.code()).as(undone.out() + undone.err()).isZero();
        assertThat(namespace.settle().volumes()).isEqualTo(volumes);
        assertThat(volumes.values()).extracting(this::reclaimPolicy).containsOnly("Delete");
    }

    @Test
    void aPvcThatIsRestoredAndThenScaledAwayByAnAutoscalerKeepsItsVolume() {
        LabNamespace namespace = LabNamespace.create(api, "autoscaled");
        RestoreCli cli = cli(namespace);
        namespace.add(LabNamespace.statefulSet("db", 1, "Delete", "Retain"));
        String dump = dump(namespace);
        namespace.patch("StatefulSet", "db", "{spec: {replicas: 2}}");
        String volume = Objects.requireNonNull(namespace.settle().volumes().get("data-db-1"));
        JsonNode restore = RestoreCli.tree(
                cli.run("plan", "--from", dump, "-n", "autoscaled", "--existing", "replace", "-o", "json"));
        assertThat(apply(cli, restore)).isTrue();
        namespace.add(
                LabNamespace.yaml(
                        "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: hpa},"
                                + " spec: {minReplicas: 1, maxReplicas: 1, scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: db}}}"));
        assertThat(namespace.settle().volumes()).containsOnlyKeys("data-db-0");

        JsonNode undo = RestoreCli.tree(cli.run("undo", restore.path("id").asText(), "-o", "json"));
        assertThat(named(undo, "pvc-deleted-by-scale-down"::equals)).containsExactly("data-db-1");
        var _ = apply(cli, undo);
        var _ = namespace.settle();
        assertThat(reclaimPolicy(volume)).isEqualTo("Retain");
    }

    @Test
    void aStoppedRestoreRunsNothingUntilItIsStarted() throws IOException {
        LabNamespace namespace = LabNamespace.create(api, "stopped");
        RestoreCli cli = cli(namespace);
        String manifests = Stream.of(
                        LabNamespace.workload("Deployment", "web", "replicas: 2"),
                        LabNamespace.statefulSet("db", 1, "Delete", "Retain"),
                        LabNamespace.workload("DaemonSet", "agent", "minReadySeconds: 0"),
                        LabNamespace.workload("Job", "migrate", "parallelism: 1"),
                        LabNamespace.yaml(
                                "{apiVersion: v1, kind: Pod, metadata: {name: bare, labels: {app: bare}}, spec: {containers: [{name: c, image: 'app:1'}]}}"),
                        LabNamespace.yaml(
                                "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 443}]}}"),
                        // It has no rules, so the API server never calls it.
                        LabNamespace.yaml(
                                "{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: stopped}, webhooks: [{name: a.example.org,"
                                        + " sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: stopped, name: web}}}]}"))
                .map(JsonNode::toString)
                .collect(Collectors.joining("\n"));
        String source = "dump:" + Files.writeString(folder.resolve("stopped.json"), manifests);
        String webhook = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations/stopped";

        CliResult stopped =
                cli.run("--from", source, "-n", "stopped", "--include-cluster-resources", "--stopped", "--yes");
        assertThat(stopped.code()).as(stopped.out() + stopped.err()).isZero();
        assertThat(stopped.out()).doesNotContain("What starts");
        assertThat(namespace.settle().of("Pod")).isEmpty();
        assertThat(api.answers(webhook)).isFalse();

        namespace.patch("Deployment", "web", "{spec: {revisionHistoryLimit: 3}}");
        Files.delete(folder.resolve("stopped.json"));
        String id = stopped.out().replaceFirst("(?s).*held back: jangada restore start (\\S+).*", "$1");
        CliResult started = cli.run("start", id, "--yes", "--wait-for-pods", "1");
        assertThat(started.code())
                .as("no Pod is ready yet: " + started.out() + started.err())
                .isEqualTo(3);
        assertThat(started.out()).contains("What starts:", " 0 failed.", "Ready Pods: 0 of ", "stopped/web (0/2)");
        State running = namespace.settle();
        assertThat(workloads(running.of("Pod")))
                .containsExactlyInAnyOrder("web", "web", "db", "agent", "migrate", "bare");
        assertThat(running.of("Deployment")
                        .getFirst()
                        .at("/spec/revisionHistoryLimit")
                        .asInt())
                .isEqualTo(3);
        assertThat(running.of("StatefulSet")
                        .getFirst()
                        .at("/spec/persistentVolumeClaimRetentionPolicy/whenScaled")
                        .asText())
                .isEqualTo("Delete");
        assertThat(api.answers(webhook)).isTrue();

        String startId = RestoreCli.idToUndo(started);
        assertThat(cli.run("report", startId).out()).contains(": start of " + id + " → ", "\nReady Pods: 5 of 5.\n");
        assertThat(cli.run("start", id, "--yes").err()).contains("Nothing to start");

        // Only the Deployment was changed by someone else.
        CliResult undone = cli.run("undo", id, "--yes", "--confirm", "5");
        assertThat(undone.code()).as(undone.out() + undone.err()).isEqualTo(3);
        assertThat(undone.err()).contains("jangada restore undo " + id + " --force");
        assertThat(workloads(namespace.settle().of("Pod"))).containsExactly("web", "web");
        assertThat(api.answers(webhook)).isFalse();
        assertThat(api.answers("/api/v1/namespaces/stopped/services/web")).isTrue();
        CliResult forced = cli.run("undo", id, "--yes", "--confirm", "2", "--force");
        assertThat(forced.code()).as(forced.out() + forced.err()).isZero();
        assertThat(namespace.settle().of("Pod")).isEmpty();
        assertThat(api.answers("/api/v1/namespaces/stopped/services/web")).isFalse();
    }

    @Test
    void aRestoredTaintEvictsTheNamedPods() throws IOException {
        LabNamespace namespace = LabNamespace.create(api, "tainted");
        api.post("/api/v1/nodes", LabNamespace.yaml("{apiVersion: v1, kind: Node, metadata: {name: tainted}}"));
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: tainted, tolerations: [%s], containers: [{name: c, image: 'app:1'}]}}";
        namespace.add(LabNamespace.yaml(pod.formatted("tolerant", "{key: gpu, operator: Exists}")));
        namespace.add(LabNamespace.yaml(pod.formatted("evicted", "")));
        Path source = Files.writeString(
                folder.resolve("node.yaml"),
                "---\n{apiVersion: v1, kind: Node, metadata: {name: tainted}, spec: {taints: [{key: gpu, effect: NoExecute}]}}");

        assertThat(cli(namespace).run("--from", "dump:" + source, "--yes").code())
                .isEqualTo(5);
        JsonNode restored =
                RestoreCli.tree(cli(namespace).run("--from", "dump:" + source, "--yes", "--force", "-o", "json"));
        assertThat(named(restored, "pods-evicted"::equals)).containsExactly("evicted");
        Predicate<String> isDeleted = name -> api.get("/api/v1/namespaces/tainted/pods/" + name)
                .path("metadata")
                .has("deletionTimestamp");
        Wait.until(Duration.ofMinutes(1), () -> isDeleted.test("evicted"), () -> new LabException("not evicted"));
        assertThat(isDeleted.test("tolerant")).isFalse();
    }

    private RestoreCli cli(LabNamespace namespace) {
        return new RestoreCli(folder.resolve("state-" + namespace.name()), cluster.kubeconfig());
    }

    private String dump(LabNamespace namespace) {
        Path dump = folder.resolve("dump-" + namespace.name());
        CliResult dumped = CliResult.jangada(
                cluster.kubeconfig(), "dump", dump.toString(), "-n", namespace.name(), "--include-kinds", KINDS);
        assertThat(dumped.code()).as(dumped.err()).isZero();
        return "dump:" + dump;
    }
}
