package dev.jangada.drill;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.drill.report.DrillReport;
import dev.jangada.drill.report.Verdict;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.Api;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Each version stores objects that are never rewritten. Newer servers add defaults and drop fields. */
@Tag("nightly")
@Tag("drills")
@Standalone
final class UpgradedClusterDrillTest {

    private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    /** Shapes whose defaults or fields changed between the versions. */
    private static final String OLD_OBJECTS = """
            - {apiVersion: v1, kind: Service, metadata: {namespace: default, name: topology},
               spec: {externalIPs: [198.51.100.7], topologyKeys: ["*"], ipFamily: IPv4, ports: [{port: 80}]}}
            - {apiVersion: v1, kind: Service, metadata: {namespace: default, name: headless}, spec: {clusterIP: None}}
            - {apiVersion: v1, kind: Service, metadata: {namespace: default, name: balanced}, spec: {type: LoadBalancer, ports: [{port: 80}]},
               status: {loadBalancer: {ingress: [{ip: 198.51.100.8}]}}}
            - apiVersion: v1
              kind: Pod
              metadata: {namespace: default, name: host, clusterName: old, annotations: {seccomp.security.alpha.kubernetes.io/pod: runtime/default}}
              spec:
                hostNetwork: true
                containers: [{name: a, image: a, ports: [{containerPort: 80}], resources: {limits: {cpu: "0.5"}}, livenessProbe: {httpGet: {port: 80}}}]
                volumes: [{name: a, rbd: {monitors: [a], image: a}}, {name: b, glusterfs: {endpoints: a, path: a}}]
              status: {hostIP: 198.51.100.9, podIP: 198.51.100.9}
            - {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {namespace: default, name: clone},
               spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, dataSource: {kind: PersistentVolumeClaim, name: a}}}
            - {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: no-drivers}, spec: {drivers: []}}
            - {apiVersion: extensions/v1beta1, kind: Ingress, metadata: {namespace: default, name: old},
               spec: {rules: [{http: {paths: [{backend: {serviceName: a, servicePort: 80}}]}}]}}
            - apiVersion: autoscaling/v2beta2
              kind: HorizontalPodAutoscaler
              metadata: {namespace: default, name: custom}
              spec:
                scaleTargetRef: {kind: Deployment, name: a}
                maxReplicas: 3
                metrics: [{type: Pods, pods: {metric: {name: a}, target: {type: AverageValue, averageValue: 1}}}]
              status:
                conditions: [{type: AbleToScale, status: "True"}]
                currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageValue: 1, averageUtilization: 5}}}]
            - {apiVersion: apiextensions.k8s.io/v1beta1, kind: CustomResourceDefinition, metadata: {name: things.old.example.com},
               spec: {group: old.example.com, version: v1, scope: Cluster, names: {plural: things, kind: Thing}}}
            - {apiVersion: old.example.com/v1, kind: Thing, metadata: {name: a}, spec: {removed: 1, empty: null, ports: [{port: 1.0}]}}
            """;

    private static final String NEW_SCHEMA = """
            spec:
              preserveUnknownFields: false
              versions:
              - name: v1
                served: true
                storage: true
                schema:
                  openAPIV3Schema:
                    type: object
                    properties:
                      added: {type: array, items: {type: string}, default: [a]}
                      spec:
                        type: object
                        properties:
                          empty: {type: string, default: a}
                          ports: {type: array, items: {type: object, properties: {port: {type: number}, protocol: {type: string, default: TCP}}}}
            """;

    @Test
    @Timeout(1200)
    void passesAfterEveryUpgrade(@TempDir Path directory) throws IOException {
        var pending = new ArrayList<ObjectNode>();
        Stream.concat(new Workload(33, 300).stream(), KubeYaml.read(OLD_OBJECTS).valueStream())
                .forEach(object -> pending.add(adapted((ObjectNode) object)));
        var softly = new SoftAssertions();
        try (ControlPlane cluster =
                ControlPlane.start(options -> options.kubernetesMinor(17).withoutControllerManager())) {
            assertThat(create(cluster, pending))
                    .contains(
                            "Service",
                            "Pod",
                            "Job",
                            "CronJob",
                            "StatefulSet",
                            "MutatingWebhookConfiguration",
                            "Node",
                            "CSINode",
                            "Thing");
            cluster.api().patch(CRDS + "/things.old.example.com", KubeYaml.read(NEW_SCHEMA));

            for (int minor : List.of(21, 25, 29, 34)) {
                cluster.apiServer().upgrade(minor);
                pending.addAll(copies("written-by-" + minor));
                assertThat(create(cluster, pending)).contains("Service", "Pod", "HorizontalPodAutoscaler");
                try (var lab = new DrillLab(Files.createDirectory(directory.resolve("1." + minor)), cluster)) {
                    cluster.apiServer().kill();
                    try (Drill drill = lab.drill(lab.backup(), DrillLab.place("kube-apiserver-1." + minor))) {
                        DrillReport report = drill.report();
                        softly.assertThat(report.verdict())
                                .as("1.%d: %s", minor, report)
                                .isEqualTo(Verdict.PASSED);
                        softly.assertThat(report.counts().equal())
                                .as("1.%d: %s", minor, report)
                                .isEqualTo(report.counts().objects());
                    }
                }
            }
        }
        softly.assertAll();
    }

    /** The namespaced specimens again, with the fields that an older version has dropped. */
    private static List<ObjectNode> copies(String namespace) {
        var copies = new ArrayList<ObjectNode>();
        copies.add((ObjectNode)
                KubeYaml.read("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}".formatted(namespace)));
        new Workload(33, 300)
                .stream()
                        .filter(object ->
                                object.at("/metadata/namespace").asText().equals("specimens"))
                        .forEach(object -> {
                            object.withObject("/metadata").put("namespace", namespace);
                            copies.add(adapted(object));
                        });
        return copies;
    }

    /** Owners need a UID. Webhooks get a Service that does not exist, so that nothing is called. */
    private static ObjectNode adapted(ObjectNode object) {
        object.at("/metadata/ownerReferences").forEach(owner -> ((ObjectNode) owner).put("uid", "owner"));
        object.path("webhooks")
                .forEach(webhook -> ((ObjectNode) webhook)
                        .set("clientConfig", KubeYaml.read("service: {namespace: default, name: absent}")));
        return object;
    }

    /** Creates and removes the objects that this version accepts, and returns their kinds. */
    private static Set<String> create(ControlPlane cluster, List<ObjectNode> pending) {
        Api api = cluster.api();
        var created = new TreeSet<String>();
        List<ResourceKind> served = api.resources().all();
        for (var each = pending.iterator(); each.hasNext(); ) {
            ObjectNode object = each.next().deepCopy();
            String kind = object.path("kind").asText();
            String version = object.path("apiVersion").asText();
            served.stream()
                    .filter(found -> found.kind().equals(kind) && version.startsWith(found.group()))
                    .min(Comparator.comparing(
                                    (ResourceKind found) -> !found.apiVersion().equals(version))
                            .thenComparing(ResourceKind::version, Comparator.reverseOrder()))
                    .ifPresent(found -> object.put("apiVersion", found.apiVersion()));
            if (served.stream()
                            .noneMatch(found -> found.kind().equals(kind)
                                    && found.apiVersion()
                                            .equals(object.path("apiVersion").asText()))
                    || api.send("POST", api.resources().collection(object), Json.bytes(object), "application/json")
                                    .status()
                            != 201) {
                continue;
            }
            each.remove();
            created.add(kind);
            if (object.has("status")) {
                JsonNode patch = Json.object().set("status", object.get("status"));
                // An old version may refuse a status, which only makes the object less varied.
                var _ = api.send(
                        "PATCH",
                        api.resources().path(object) + "/status",
                        Json.bytes(patch),
                        "application/merge-patch+json");
            }
            if (kind.equals("CustomResourceDefinition")) {
                cluster.awaitEstablished(object.at("/metadata/name").asText());
                served = api.resources().all();
            }
        }
        return created;
    }
}
