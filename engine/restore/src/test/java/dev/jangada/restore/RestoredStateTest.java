package dev.jangada.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.compare.DiffOptions;
import dev.jangada.kube.model.compare.NormalForm;
import dev.jangada.kube.model.sanitize.ChosenAddresses;
import dev.jangada.kube.model.sanitize.RestoreHints;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.kube.model.transform.Mappings;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.kube.model.transform.Transform;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.lab.source.FakeSource;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.CopiedServices;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Objects come back in the state that they had, also where their manifests do not say all of it. The controllers are real. */
@Tag("release")
@Tag("restore")
class RestoredStateTest extends SharedTarget {

    private static final String TEMPLATE = """
            selector: {matchLabels: {app: %s}},
            template: {metadata: {labels: {app: %s}}, spec: {tolerations: [{operator: Exists}], containers: [{name: c, image: "app:1", args: ["a && b"]}]}}
            """;

    private static final String STATEFUL =
            "replicas: 3, podManagementPolicy: Parallel, serviceName: db, volumeClaimTemplates:"
                    + " [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]";

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void workloadsComeBackAtTheVersionThatWasRunning(boolean sanitized) {
        String ns = namespace("rollouts-" + sanitized);
        post(Made.yaml("{apiVersion: v1, kind: Node, metadata: {name: %s, labels: {for: %s}}}", ns, ns));
        List<ObjectNode> workloads = List.of(
                workload(ns, "Deployment", "paused", "replicas: 2"),
                workload(ns, "Deployment", "stuck", "replicas: 2"),
                workload(
                        ns,
                        "StatefulSet",
                        "partitioned",
                        STATEFUL + ", updateStrategy: {rollingUpdate: {partition: 2}}"),
                workload(ns, "StatefulSet", "manual", STATEFUL + ", updateStrategy: {type: OnDelete}"),
                workload(ns, "DaemonSet", "agent", "updateStrategy: {type: OnDelete}"));
        workloads.getLast().withObject("/spec/template/spec/nodeSelector").put("for", ns);
        workloads.forEach(this::post);
        until(() -> images(ns).size() == 11, "all Pods exist");
        patch(workloads.getFirst(), "{spec: {paused: true}}");
        workloads.forEach(
                workload -> patch(workload, "{spec: {template: {spec: {containers: [{name: c, image: 'app:2'}]}}}}"));
        List<String> running = List.of(
                "agent app:1",
                "manual app:1",
                "manual app:1",
                "manual app:1",
                "partitioned app:1",
                "partitioned app:1",
                "partitioned app:2",
                "paused app:1",
                "paused app:1",
                "stuck app:1",
                "stuck app:1",
                "stuck app:2");
        until(() -> workloads.stream().allMatch(this::isObserved), "the controllers have seen the new templates");
        // By a selector, because the controller may be replacing that Pod just now.
        api.delete(pods(ns) + "?fieldSelector=metadata.name%3Dpartitioned-2");
        until(() -> images(ns).equals(running), "the rollouts have stopped");
        until(() -> live(workloads.get(1)).at("/status/replicas").asInt() == 3, "the status shows the stuck rollout");
        JsonNode original = api.get(pods(ns) + "/manual-1");
        FakeSource source = capture(ns, sanitized);
        DiffOptions compared = new DiffOptions(
                namespaces(ns)
                        .withKinds(
                                List.of(Glob.of("deployments"), Glob.of("statefulsets"), Glob.of("daemonsets")),
                                List.of()),
                NormalForm.standard(),
                SanitizeOptions.GUIDE,
                1);
        workloads.forEach(workload -> api.delete(api.resources().path(workload)));
        until(() -> images(ns).isEmpty(), "the Pods are gone");

        Plan stopped = restoring.plan(source, cluster.kubeconfig(), in(ns), WorkloadSuspension.stopAll());
        assertThat(stopped.header().notes())
                .as("only a paused Deployment keeps its revision when it is restored stopped")
                .contains(Reason.of(RestoreMessage.RUNNING_REVISION_KEPT, "Deployment.apps " + ns + "/paused (app:1)"))
                .filteredOn(note -> note.message() == RestoreMessage.RUNNING_REVISION_LOST)
                .singleElement()
                .satisfies(note -> assertThat(note.arguments().getFirst())
                        .contains("/agent", "/manual", "/partitioned", "/stuck"));

        assertThat(restoring.run(source, cluster, in(ns)).failures()).isEmpty();

        until(() -> images(ns).equals(running), "the Pods run what they did");
        until(
                () -> api.get(pods(ns))
                        .path("items")
                        .valueStream()
                        .allMatch(pod -> pod.at("/metadata").has("ownerReferences")),
                "the controllers have adopted them");
        until(() -> Restoring.differences(source, cluster, compared).isEmpty(), "diff agrees");
        JsonNode restored = api.get(pods(ns) + "/manual-1");
        for (String field : List.of("/metadata/labels", "/spec/hostname", "/spec/subdomain", "/spec/volumes/0")) {
            assertThat(restored.at(field)).as(field).isEqualTo(original.at(field));
        }
        assertThat(live(workloads.getFirst()).toString()).doesNotContain("jangada.dev");

        // A Pod below the partition stays at its revision when it is replaced; one of OnDelete does not, and diff sees
        // that.
        api.delete(pods(ns) + "/partitioned-0");
        api.delete(pods(ns) + "?labelSelector=app%3Dagent");
        until(() -> images(ns).size() == running.size() && images(ns).contains("agent app:2"), "the Pods are replaced");
        assertThat(api.get(pods(ns) + "/partitioned-0")
                        .at("/spec/containers/0/image")
                        .asText())
                .isEqualTo("app:1");
        assertThat(Restoring.differences(source, cluster, compared))
                .singleElement()
                .asString()
                .contains("agent", "running-images", "app:1");
    }

    @Test
    void aCopiedServiceGetsItsOwnNodePorts() {
        String ns = namespace("original");
        String spec = "type: LoadBalancer, externalTrafficPolicy: Local, healthCheckNodePort: 30071, ports:"
                + " [{name: http, port: 80, nodePort: 30072}, {name: https, port: 443, nodePort: 30073}]";
        ObjectNode original = service(ns, "web", spec);
        post(original);
        FakeSource source = FakeSource.of(Made.namespace(ns), original, nodePort(ns, "deleted", 30074));
        Map<String, String> names = Map.of(ns, "copied");
        Transform mapping = NamespaceMapping.of(names);
        var options = new RestoreOptions(
                namespaces(ns),
                ExistingPolicy.REPLACE,
                VolumePolicy.REATTACH,
                Set.of(),
                List.of(),
                names,
                Map.of(),
                "",
                "default",
                "",
                Mappings.NONE);

        Plan plan = restoring.plan(source, cluster.kubeconfig(), options, mapping);
        assertThat(entry(plan, "web").consequences())
                .contains(new Consequence(
                        ConsequenceType.NEW_NODE_PORTS, entry(plan, "web").target(), "30071, 30072, 30073"));
        assertThat(entry(plan, "deleted").has(ConsequenceType.NEW_NODE_PORTS)).isFalse();
        assertThat(restoring.apply(plan, source, cluster.kubeconfig(), mapping).failures())
                .isEmpty();

        ObjectNode copy = service("copied", "web", spec);
        assertThat(CopiedServices.nodePorts(live(original))).containsExactlyInAnyOrder(30071, 30072, 30073);
        assertThat(CopiedServices.nodePorts(live(copy))).hasSize(3);
        assertThat(CopiedServices.nodePorts(live(nodePort("copied", "deleted", 0))))
                .containsExactly(30074);
        assertThat(entry(restoring.plan(source, cluster.kubeconfig(), options, mapping), "web")
                        .action())
                .isEqualTo(Action.SAME);

        // After a load balancer has written the status, only the fingerprint shows that the copy is unchanged.
        api.patch(
                api.resources().path(copy) + "/status",
                Made.yaml("{status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}"));
        Plan undo = restoring.planUndo(plan, FakeSource.of(), cluster.kubeconfig());
        assertThat(entry(undo, "web").action()).isEqualTo(Action.DELETE);
    }

    @Test
    void aRejectedWorkloadLeavesNoPodsBehind() {
        String ns = namespace("rejected");
        ObjectNode set = workload(ns, "StatefulSet", "db", STATEFUL + ", updateStrategy: {type: OnDelete}");
        post(set);
        until(() -> images(ns).size() == 3, "the Pods exist");
        patch(set, "{spec: {template: {spec: {containers: [{name: c, image: 'app:2'}]}}}}");
        until(() -> isObserved(set), "the controller has seen the template");
        FakeSource source = capture(ns, false);
        api.delete(api.resources().path(set));
        until(() -> images(ns).isEmpty(), "the Pods are gone");
        awaitCounted(quota(ns, "pods: '2'"));

        assertThat(reasons(restoring.run(source, cluster, in(ns)))).containsExactly(RestoreMessage.REFUSED);

        assertThat(isThere(set)).isFalse();
        assertThat(images(ns)).isEmpty();
    }

    @Test
    void statusComesBackWithOrWithoutASubresource() {
        String ns = namespace("status");
        ObjectNode plain = Made.definition("plain.example.com", "Namespaced", "v1");
        ObjectNode split = Made.definition("split.example.com", "Namespaced", "v1");
        split.withObject("/spec/versions/0/subresources/status");
        ObjectNode plainDone = widget("plain", "plain-done", "{phase: Succeeded}");
        ObjectNode plainLeader = widget("plain", "plain-leader", "{leader: db-1}");
        ObjectNode done = widget("split", "done", "{completionTime: '2026-01-01T00:00:00Z'}");
        ObjectNode failed = widget("split", "failed", "{phase: Failed}");
        ObjectNode leader = widget("split", "leader", "{leader: db-1}");
        ObjectNode result = Made.owned(Made.configMap(ns, "result", "a"), "split.example.com/v1", "Widget", "done");
        FakeSource source = FakeSource.of(plain, split, plainDone, plainLeader, done, failed, leader, result);

        Plan plan = restoring.plan(source, cluster, in(ns));
        assertThat(restoring.apply(plan, source, cluster).failures()).isEmpty();

        assertThat(plan.header().notes())
                .contains(
                        Reason.of(RestoreMessage.STATUS_DROPPED, "widgets.split.example.com"),
                        Reason.of(RestoreMessage.FINISHED_RESOURCES, "Widget.split.example.com status/done"));
        for (ObjectNode kept : List.of(plainDone, plainLeader, failed)) {
            assertThat(api.get(widgetPath(kept)).path("status")).isEqualTo(kept.path("status"));
        }
        assertThat(api.get(widgetPath(leader)).has("status")).isFalse();
        assertThat(api.answers(widgetPath(done))).isFalse();

        api.delete(widgetPath(leader));
        api.delete(widgetPath(plainLeader));
        assertThat(restoring
                        .run(source, cluster, withStatus(ns, "widgets.plain.example.com", "widgets.split.example.com"))
                        .failures())
                .isEmpty();
        for (ObjectNode kept : List.of(plainLeader, leader, done)) {
            assertThat(api.get(widgetPath(kept)).path("status")).isEqualTo(kept.path("status"));
        }
    }

    @Test
    void aStatusThatIsRefusedIsAFailure() {
        String ns = namespace("refused-status");
        ObjectNode deployment = Made.deployment(ns, "web", "web");
        deployment.putObject("status").put("replicas", -1);

        assertThat(reasons(restoring.run(FakeSource.of(deployment), cluster, withStatus(ns, "deployments.apps"))))
                .containsExactly(RestoreMessage.STATUS_REFUSED);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChosenClusterIpIsKeptIfItIsFree(boolean sanitized) {
        String ns = namespace("addresses-" + sanitized);
        String free = sanitized ? "10.233.0.53" : "10.233.0.54";
        String taken = sanitized ? "10.233.0.55" : "10.233.0.56";
        List<ObjectNode> services = List.of(
                service(ns, "dns", "clusterIP: " + free + ", ports: [{port: 53}]"),
                service(ns, "moved", "clusterIP: " + taken + ", ports: [{port: 53}]"));
        services.forEach(this::post);
        assertThat(ChosenAddresses.of(KubeObject.of(post(service(ns, "allocated", "ports: [{port: 53}]")))))
                .isEmpty();
        FakeSource source = capture(ns, sanitized);
        services.forEach(service -> api.delete(api.resources().path(service)));
        post(service(ns, "other", "clusterIP: " + taken + ", ports: [{port: 53}]"));

        RestoreReport report = restoring.run(source, cluster, in(ns));

        assertThat(report.failures()).isEmpty();
        assertThat(live(services.getFirst()).at("/spec/clusterIP").asText()).isEqualTo(free);
        assertThat(live(services.getLast()).at("/spec/clusterIP").asText()).isNotEqualTo(taken);
        assertThat(report.warnings())
                .singleElement()
                .satisfies(warning -> assertThat(warning.text()).contains(taken));
    }

    @Test
    void limitsDoNotRejectWhatTheyTolerated() {
        String ns = namespace("tolerated");
        post(Made.claim(ns, "data", ""));
        post(Made.configMap(ns, "settings", "a"));
        post(workload(ns, "Deployment", "web", "replicas: 3"));
        post(workload(ns, "CronJob", "nightly", "replicas: 0")
                .<ObjectNode>set(
                        "spec",
                        Made.yaml(
                                "{schedule: '0 0 1 1 *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: a}]}}}}}"))
                .put("apiVersion", "batch/v1"));
        until(() -> images(ns).size() == 3, "the Pods exist");
        awaitCounted(quota(ns, "requests.storage: 1Mi, configmaps: '0'"));
        ObjectNode ofWorkloads = quota(ns, "pods: '1', count/cronjobs.batch: '0'");
        ofWorkloads.withObjectProperty("metadata").put("name", "workloads");
        awaitCounted(ofWorkloads);
        post(Made.yaml(
                "{apiVersion: v1, kind: LimitRange, metadata: {namespace: %s, name: small},"
                        + " spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Mi}}]}}",
                ns));
        FakeSource source = capture(ns, true);
        for (String kinds :
                List.of("resourcequotas,limitranges", "cronjobs,deployments,configmaps,persistentvolumeclaims")) {
            cluster.kubectl("delete", kinds, "--all", "-n", ns).orFail();
        }
        until(() -> images(ns).isEmpty(), "the Pods are gone");

        assertThat(restoring.run(source, cluster, in(ns)).failures()).isEmpty();

        assertThat(isThere(ofWorkloads)).isTrue();
        until(() -> images(ns).size() == 3, "all Pods are back");
    }

    @Test
    void aRejectedObjectIsTriedAgain() {
        String ns = namespace("retried");
        ObjectNode claim = Made.claim(ns, "data", "");
        ObjectNode range = Made.yaml(
                "{apiVersion: v1, kind: LimitRange, metadata: {namespace: %s, name: size},"
                        + " spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 1Mi}}]}}",
                ns);
        post(range);
        range.withObject("/spec/limits/0/max").put("storage", "5Gi");
        FakeSource source = FakeSource.of(claim, range, Made.deployment(ns, "web", "web"));

        RestoreReport report = restoring.run(source, cluster, in(ns).with(ExistingPolicy.REPLACE));

        assertThat(report.failures()).isEmpty();
        assertThat(report.count(Outcome.CREATED)).isEqualTo(2);
        assertThat(isThere(claim)).isTrue();
    }

    @Test
    void servicesGetTheirExchangedNodePortsBack() {
        String ns = namespace("ports");
        var source = new FakeSource("dump:ports");
        for (int i = 0; i < 3; i++) {
            post(nodePort(ns, "s" + i, 30010 + i));
            source.add(nodePort(ns, "s" + i, 30010 + (i + 1) % 3));
        }

        assertThat(restoring
                        .run(source, cluster, in(ns).with(ExistingPolicy.REPLACE))
                        .failures())
                .isEmpty();

        assertThat(api.get("/api/v1/namespaces/ports/services").findValuesAsText("nodePort"))
                .containsExactly("30011", "30012", "30010");
    }

    @Test
    void anObjectWhoseJsonExceedsTheRequestLimitIsRestored() {
        String ns = namespace("large");
        ObjectNode map = Made.configMap(ns, "controls", "");
        for (ExistingPolicy policy : List.of(ExistingPolicy.SKIP, ExistingPolicy.REPLACE, ExistingPolicy.MERGE)) {
            // JSON needs six bytes for each of these characters, and the limit is 3 MiB.
            String value = "\u0001".repeat(550_000) + policy + " é\u2028\"\\\n";
            map.withObjectProperty("data").put("value", value);
            RestoreOptions options = in(ns).with(policy).with(Set.of(RestoreFlag.FORCE_CONFLICTS));

            assertThat(restoring.run(FakeSource.of(map), cluster, options).failures())
                    .isEmpty();

            assertThat(live(map).at("/data/value").asText().equals(value))
                    .as("the value after %s", policy)
                    .isTrue();
        }
        // Other tests list the ConfigMaps of all namespaces.
        api.delete(api.resources().path(map));
    }

    private String namespace(String name) {
        post(Made.namespace(name));
        until(() -> api.answers("/api/v1/namespaces/" + name + "/serviceaccounts/default"), "Pods can be created");
        return name;
    }

    /** The objects of a namespace, as a backup or a sanitized dump has them. */
    private FakeSource capture(String namespace, boolean sanitized) {
        var source = new FakeSource("dump:" + namespace);
        try (LiveSource live = Restoring.open(cluster)) {
            var sanitizer = new Sanitizer(SanitizeOptions.GUIDE, _ -> true);
            for (String name : List.of(
                    "deployments",
                    "statefulsets",
                    "daemonsets",
                    "replicasets",
                    "controllerrevisions",
                    "pods",
                    "cronjobs",
                    "services",
                    "configmaps",
                    "persistentvolumeclaims",
                    "resourcequotas",
                    "limitranges")) {
                var _ = live.read(live.kinds().find(name).getFirst(), namespaces(namespace), object -> {
                    if (!sanitized) {
                        source.add(object);
                    } else if (sanitizer.apply(RestoreHints.add(live, object, SanitizeOptions.Level.GUIDE))
                            instanceof Sanitizer.Kept(KubeObject kept)) {
                        source.add(kept);
                    }
                });
            }
        }
        return source;
    }

    private static ObjectNode workload(String namespace, String kind, String name, String spec) {
        return Made.yaml(
                "{apiVersion: apps/v1, kind: %s, metadata: {namespace: %s, name: %s}, spec: {%s, " + TEMPLATE + "}}",
                kind,
                namespace,
                name,
                spec,
                name,
                name);
    }

    private void patch(ObjectNode object, String patch) {
        api.patch(api.resources().path(object), Made.yaml(patch));
    }

    private boolean isObserved(ObjectNode workload) {
        JsonNode now = live(workload);
        return now.at("/status/observedGeneration").equals(now.at("/metadata/generation"));
    }

    private static String pods(String namespace) {
        return "/api/v1/namespaces/" + namespace + "/pods";
    }

    /** The workload and image of each Pod. */
    private List<String> images(String namespace) {
        return api.get(pods(namespace))
                .path("items")
                .valueStream()
                .map(pod -> pod.at("/metadata/labels/app").asText() + " "
                        + pod.at("/spec/containers/0/image").asText())
                .sorted()
                .toList();
    }

    private static ObjectNode quota(String namespace, String hard) {
        return Made.yaml(
                "{apiVersion: v1, kind: ResourceQuota, metadata: {namespace: %s, name: quota}, spec: {hard: {%s}}}",
                namespace, hard);
    }

    private void awaitCounted(ObjectNode quota) {
        post(quota);
        until(
                () -> live(quota).at("/status/used").size()
                        == quota.at("/spec/hard").size(),
                "the quota is counted");
    }

    private static ObjectNode service(String namespace, String name, String spec) {
        return Made.yaml(
                "{apiVersion: v1, kind: Service, metadata: {namespace: %s, name: %s}, spec: {%s}}",
                namespace, name, spec);
    }

    private static ObjectNode nodePort(String namespace, String name, int port) {
        return service(namespace, name, "type: NodePort, ports: [{port: 80, nodePort: " + port + "}]");
    }

    private static ObjectNode widget(String group, String name, String status) {
        return Made.widget(group + ".example.com/v1", "status", name).set("status", Made.yaml(status));
    }

    private static String widgetPath(ObjectNode widget) {
        return "/apis/" + widget.path("apiVersion").asText() + "/namespaces/status/widgets/"
                + widget.at("/metadata/name").asText();
    }

    private static RestoreOptions withStatus(String namespace, String... kinds) {
        return new RestoreOptions(
                namespaces(namespace),
                ExistingPolicy.SKIP,
                VolumePolicy.REATTACH,
                Set.of(),
                List.of(kinds),
                Map.of(),
                Map.of(),
                "",
                "default",
                "",
                Mappings.NONE);
    }
}
