package dev.jangada.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.backup.Backups;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SelectableFields;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.Answer;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Options;
import dev.jangada.lab.Standalone;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the same requests to a real API server and to the read-only API of its backup. */
@Tag("release")
@Tag("serve")
@Standalone
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LikeApiServerTest {

    private static final String JSON = "application/json";
    private static final String MERGE_PATCH = "application/merge-patch+json";
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private static final String DEFINITION = """
        apiVersion: apiextensions.k8s.io/v1
        kind: CustomResourceDefinition
        metadata: {name: boats.example.io}
        spec:
          group: example.io
          scope: Namespaced
          names: {kind: Boat, plural: boats}
          versions:
          - name: v1beta1
            served: true
            storage: true
            selectableFields: [{jsonPath: .spec.sails}, {jsonPath: .spec.afloat}]
            subresources: {status: {}, scale: {specReplicasPath: .spec.sails, statusReplicasPath: .status.sails}}
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object,
              properties: {sails: {type: integer}, afloat: {type: boolean}, wood: {type: string}}}}}}
          - name: v1
            served: true
            storage: false
            selectableFields: [{jsonPath: .spec.wood}]
            schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object,
              properties: {sails: {type: integer}, wood: {type: string}}}}}}
          - {name: v1alpha1, served: false, storage: false, schema: {openAPIV3Schema: {type: object}}}
        """;

    /** Each selectable field is set in one object and absent in another. A status is written through its subresource. */
    private static final String OBJECTS = """
        - {apiVersion: v1, kind: ServiceAccount, metadata: {name: default}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: a, labels: {tier: ""}}, data: {k: v}}
        - {apiVersion: v1, kind: ConfigMap, metadata: {name: b, labels: {tier: web}}}
        - {apiVersion: v1, kind: Secret, metadata: {name: a}}
        - {apiVersion: v1, kind: Secret, metadata: {name: b}, type: example.io/other}
        - {apiVersion: v1, kind: Node, metadata: {name: a}}
        - {apiVersion: v1, kind: Node, metadata: {name: b}, spec: {unschedulable: true}}
        - {apiVersion: v1, kind: Service, metadata: {name: a}, spec: {type: ExternalName, externalName: a.example}}
        - {apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: c, image: i}]},
           status: {nominatedNodeName: b}}
        - {apiVersion: v1, kind: Pod, metadata: {name: b}, spec: {containers: [{name: c, image: i}], nodeName: a,
           hostNetwork: true, restartPolicy: Never, schedulerName: other}, status: {phase: Running, podIP: 10.0.0.1}}
        - {apiVersion: batch/v1, kind: Job, metadata: {name: a},
           spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}
        - {apiVersion: batch/v1, kind: Job, metadata: {name: b},
           spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}, status: {succeeded: 1}}
        - {apiVersion: v1, kind: ReplicationController, metadata: {name: a}, spec: {replicas: 0,
           template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
        - {apiVersion: v1, kind: ReplicationController, metadata: {name: b}, spec: {
           template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}, status: {replicas: 1}}
        - {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: a}, spec: {selector: {matchLabels: {a: b}},
           template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}, status: {replicas: 1}}
        - {apiVersion: apps/v1, kind: Deployment, metadata: {name: a}, spec: {replicas: 2,
           selector: {matchLabels: {b: c}, matchExpressions: [{key: a, operator: In, values: [c, b]}]},
           template: {metadata: {labels: {a: b, b: c}}, spec: {containers: [{name: c, image: i}]}}}, status: {replicas: 1}}
        - {apiVersion: v1, kind: Event, metadata: {name: a}, reason: Pulled, type: Normal, source: {component: kubelet},
           involvedObject: {apiVersion: v1, kind: Pod, namespace: default, name: a, uid: u, resourceVersion: "7", fieldPath: spec}}
        - {apiVersion: events.k8s.io/v1, kind: Event, metadata: {name: b}, reason: Failed, type: Warning, action: Bind,
           eventTime: "2026-01-02T03:04:05.000000Z", reportingController: example.io/scheduler, reportingInstance: one,
           regarding: {kind: Node, name: b}}
        - {apiVersion: resource.k8s.io/v1, kind: ResourceSlice, metadata: {name: a},
           spec: {driver: gpu.example.io, nodeName: a, pool: {name: p, generation: 1, resourceSliceCount: 1}}}
        - {apiVersion: example.io/v1beta1, kind: Boat, metadata: {name: a}, spec: {sails: 2, afloat: false, wood: balsa}}
        - {apiVersion: example.io/v1beta1, kind: Boat, metadata: {name: b}, spec: {}}
        """;

    /** Names that occur in the source code of Kubernetes, and are not the path of a value in these objects. */
    private static final List<String> OTHER_NAMES = List.of(
            "name", "source", "spec.host", "spec.signerName", "status.podIPs", "status.replicas", "status.successful");

    private static final CommandHints HINTS = new CommandHints() {
        @Override
        public String command(String... words) {
            return String.join(" ", words);
        }

        @Override
        public String options(Selection selection) {
            return "";
        }
    };

    private ControlPlane cluster;
    private Repository repository;
    private SourceServer server;
    private KubeClient backup;

    @BeforeAll
    void start(@TempDir Path folder) {
        // Without controllers, the cluster stays as it was backed up.
        cluster = ControlPlane.start(Options::withoutControllerManager);
        cluster.apply(KubeYaml.read(DEFINITION));
        cluster.awaitEstablished("boats.example.io");
        ObjectNode list = Json.object().put("apiVersion", "v1").put("kind", "List");
        cluster.apply(list.set("items", KubeYaml.read(OBJECTS)));
        for (JsonNode object : list.path("items")) {
            if (object.has("status")) {
                ((ObjectNode) object).withObject("/metadata").put("namespace", "default");
                cluster.api()
                        .patch(
                                cluster.api().resources().path(object) + "/status",
                                Json.object().set("status", object.get("status")));
            }
        }
        repository = Repository.init(
                        new RepositoryLocation.Directory(folder.resolve("repository")).connect(),
                        "caju".toCharArray(),
                        RepositoryOptions.defaults())
                .repository();
        var backups = new Backups(repository);
        try (EtcdClient etcd =
                EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(cluster.etcd().endpoint(), false))))) {
            var snapshot = new EtcdSnapshotRequest(
                    new EtcdSnapshotRequest.FromEtcd(etcd, Optional.empty()),
                    EncryptionConfiguration.NONE,
                    Optional.empty(),
                    Optional.empty());
            var request = BackupRequests.of("production", Optional.of(snapshot), Optional.empty(), "test", folder);
            var source = new ServedSource(backups.open(backups.create(request).backup()), "default");
            server = SourceServer.start(List.of(source), 0, HINTS, Locale.ENGLISH);
        }
        backup = new KubeClient(server.kubeconfig());
    }

    @AfterAll
    void stop() {
        backup.close();
        server.close();
        repository.close();
        cluster.close();
    }

    /** The candidates are the paths in the real server's objects, so the test does not depend on Jangada's table of fields. */
    @Test
    void everyFieldSelectorSelectsTheSameObjectsOrIsRefusedByBoth() throws IOException {
        var accepted = new TreeSet<String>();
        var differences = new ArrayList<String>();
        for (ResourceKind kind : storedKinds()) {
            String collection = (kind.group().isEmpty() ? "/api/" : "/apis/")
                    + kind.apiVersion()
                    + (kind.namespaced() ? "/namespaces/default/" : "/")
                    + kind.plural();
            var candidates = new TreeMap<String, Set<String>>();
            List.of("metadata.name", "metadata.namespace", "spec.foo")
                    .forEach(name -> candidates.put(name, new TreeSet<>()));
            if (kind.group().matches("|apps|batch|(events|certificates)\\.k8s\\.io")) {
                OTHER_NAMES.forEach(name -> candidates.put(name, new TreeSet<>()));
            }
            SelectableFields.names(kind).forEach(name -> candidates.put(name, new TreeSet<>()));
            cluster.api().get(collection).path("items").valueStream().limit(2).forEach(object -> {
                object.withObject("/metadata").retain("name", "namespace", "uid");
                addValues("", object, candidates);
            });
            for (Map.Entry<String, Set<String>> field : candidates.entrySet()) {
                if (!compareSelected(collection, field.getKey() + "!=", differences)) {
                    continue;
                }
                accepted.add(kind.resourceName() + " " + field.getKey());
                if (!field.getKey().startsWith("metadata.")) {
                    field.getValue().addAll(List.of("false", "0", "1", "a", "kubelet", "example.io/scheduler"));
                }
                for (String value : field.getValue()) {
                    compareSelected(collection, field.getKey() + "=" + value, differences);
                }
            }
        }
        assertThat(differences).isEmpty();
        assertThat(accepted)
                .hasSizeGreaterThan(140)
                .contains(
                        "nodes spec.unschedulable",
                        "pods spec.hostNetwork",
                        "jobs.batch status.successful",
                        "events.events.k8s.io regarding.name",
                        "boats.example.io spec.afloat");
    }

    private List<ResourceKind> storedKinds() {
        return cluster.api().resources().all().stream()
                .filter(kind -> kind.verbs().containsAll(List.of("list", "create")))
                .filter(kind -> !kind.apiVersion().equals("autoscaling/v1"))
                .toList();
    }

    private static void addValues(String prefix, JsonNode object, Map<String, Set<String>> values) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (field.getValue().isObject()) {
                addValues(prefix + field.getKey() + ".", field.getValue(), values);
            } else if (field.getValue().isValueNode()) {
                values.computeIfAbsent(prefix + field.getKey(), _ -> new TreeSet<>())
                        .add(field.getValue().asText());
            }
        }
    }

    /** Returns whether the real server accepts the selector. */
    private boolean compareSelected(String collection, String selector, List<String> differences) throws IOException {
        String path = collection + "?fieldSelector=" + URLEncoder.encode(selector, StandardCharsets.UTF_8);
        Answer real = cluster.api().send("GET", path, null, JSON);
        HttpResponse<String> served = backup.send("GET", path, new byte[0]);
        String expected = real.status() + " " + names(Json.mapper().readTree(real.body()));
        String actual = served.statusCode() + " " + names(KubeClient.json(served));
        if (!actual.equals(expected)) {
            differences.add(collection + " " + selector + ": " + actual + " instead of " + expected);
        }
        return real.status() == 200;
    }

    private static List<String> names(JsonNode list) {
        return list.path("items")
                .valueStream()
                .map(item -> item.at("/metadata/name").asText())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/apis/apps/v1/namespaces/default/deployments/a/scale",
                "/apis/apps/v1/namespaces/default/deployments/a/status",
                "/api/v1/namespaces/default/replicationcontrollers/a/scale",
                "/api/v1/namespaces/default/pods/a/ephemeralcontainers",
                "/api/v1/namespaces/default/status",
                "/apis/example.io/v1beta1/namespaces/default/boats/a/scale",
                "/apis/example.io/v1beta1/namespaces/default/boats/a/status",
                "/apis/example.io/v1/namespaces/default/boats/a",
                "/apis/example.io",
                MAPS + "/a?resourceVersion=1"
            })
    void bothReturnTheSameObject(String path) {
        assertThat(withoutManagedFields(backup.get(path)))
                .isEqualTo(withoutManagedFields(cluster.api().get(path)));
    }

    private static JsonNode withoutManagedFields(JsonNode object) {
        object.withObject("/metadata").remove("managedFields");
        return object;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                MAPS + "?labelSelector=tier%20in%20(web,)",
                MAPS + "?limit=1",
                MAPS + "?resourceVersion=0",
                MAPS + "?resourceVersion=1&resourceVersionMatch=NotOlderThan",
                MAPS + "?resourceVersionMatch=Exact",
                MAPS + "?resourceVersion=0&resourceVersionMatch=Exact",
                MAPS + "?resourceVersion=1&resourceVersionMatch=Newest",
                MAPS + "?sendInitialEvents=true",
                MAPS + "?watch=true&sendInitialEvents=true",
                MAPS + "?watch=true&fieldSelector=data.k%3Dv",
                MAPS + "/a/status",
                MAPS + "/a/scale",
                MAPS + "/a/log",
                "/api/v1/configmaps/a",
                "/api/v1/namespaces/default/nodes",
                "/api/v1/namespaces/default/nodes/a",
                "/apis/apps/v1/namespaces/default/deployments/none/scale",
                "/apis/example.io/v1beta1/namespaces/default/boats/b/scale",
                "/apis/example.io/v1/namespaces/default/boats/a/status",
                "/apis/example.io/v1alpha1/boats",
                "/readyz/nothing"
            })
    void bothReturnTheSameStatusAndItems(String path) throws IOException {
        Answer real = cluster.api().send("GET", path, null, JSON);
        HttpResponse<String> served = backup.send("GET", path, new byte[0]);
        assertThat(served.statusCode()).as(served.body() + real.text()).isEqualTo(real.status());
        if (real.status() == 200) {
            assertThat(names(KubeClient.json(served)))
                    .isEqualTo(names(Json.mapper().readTree(real.body())));
        }
    }

    @Test
    void discoveryHasEveryReadableSubresource() {
        for (String apiVersion :
                storedKinds().stream().map(ResourceKind::apiVersion).collect(Collectors.toSet())) {
            String path = (apiVersion.contains("/") ? "/apis/" : "/api/") + apiVersion;
            assertThat(subresources(backup.get(path)))
                    .as(path)
                    .isEqualTo(subresources(cluster.api().get(path)));
        }
    }

    private static Set<String> subresources(JsonNode discovery) {
        return discovery
                .path("resources")
                .valueStream()
                .filter(resource -> resource.path("verbs").toString().contains("\"get\""))
                .map(resource -> resource.path("name").asText() + " "
                        + resource.path("kind").asText())
                .filter(name -> name.contains("/") && !name.matches(".*/(log|exec|attach|portforward|proxy) .*"))
                .collect(Collectors.toSet());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /api/v1/namespaces/default/configmaps/a             | Strict | {"dta":{"k":"x"}}
        /api/v1/namespaces/default/configmaps/a             | Warn   | {"dta":{"k":"x"}}
        /api/v1/namespaces/default/configmaps/a             | Strict | {"data":{"any":"x"}}
        /api/v1/namespaces/default/configmaps/a             | Loose  | {}
        /api/v1/namespaces/default/configmaps/a             | Strict | {"metadata":{"resourceVersion":"1"}}
        /api/v1/namespaces/default/configmaps/a             | Strict | {"metadata":{"name":"b"}}
        /apis/example.io/v1beta1/namespaces/default/boats/a | Strict | {"spec":{"oars":2}}
        /apis/example.io/v1beta1/namespaces/default/boats/a | Ignore | {"spec":{"oars":2,"sails":3}}
        """)
    void dryRunsHaveTheSameResult(String object, String validation, String patch) throws IOException {
        String path = object + "?dryRun=All&fieldValidation=" + validation;
        byte[] body = patch.getBytes(StandardCharsets.UTF_8);
        Answer real = cluster.api().send("PATCH", path, body, MERGE_PATCH);
        HttpResponse<String> served = backup.send("PATCH", path, body, "Content-Type", MERGE_PATCH);
        assertThat(served.statusCode()).as(served.body() + real.text()).isEqualTo(real.status());
        if (real.status() == 200) {
            assertThat(withoutManagedFields(KubeClient.json(served)))
                    .isEqualTo(withoutManagedFields(Json.mapper().readTree(real.body())));
        }
    }

    /** The real server can answer these; a backup cannot, and must not answer a different question. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        405 | GET  | /api/v1/secrets                                        | Impersonate-User
        405 | GET  | /api/v1/secrets                                        | Impersonate-Group
        405 | POST | /apis/authorization.k8s.io/v1/selfsubjectaccessreviews | Impersonate-User
        405 | POST | /apis/authorization.k8s.io/v1/subjectaccessreviews     | X-None
        405 | POST | /apis/authentication.k8s.io/v1/tokenreviews            | X-None
        405 | GET  | /apis/autoscaling/v1/horizontalpodautoscalers          | X-None
        405 | GET  | /api/v1/nodes/a/proxy/metrics                          | X-None
        405 | GET  | /api/v1/secrets?shardSelector=x                        | X-None
        410 | GET  | /api/v1/secrets?resourceVersion=5&limit=1              | X-None
        410 | GET  | /api/v1/secrets?resourceVersion=5&resourceVersionMatch=Exact | X-None
        504 | GET  | /api/v1/secrets?resourceVersion=99999999999            | X-None
        """)
    void whatABackupCannotAnswerIsRefused(int status, String method, String path, String header) {
        byte[] body = method.equals("POST") ? "{}".getBytes(StandardCharsets.UTF_8) : new byte[0];
        HttpResponse<String> answer = backup.send(method, path, body, header, "ana");
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
        assertThat(answer.body()).doesNotContain("jangada restore");
    }

    @Test
    void aWatchFromBeforeAChangeExpires() {
        assertThat(backup.send("GET", MAPS + "?watch=true&resourceVersion=5", new byte[0])
                        .body())
                .contains("\"ERROR\"", "\"Expired\"");
    }

    @Test
    void aClientCanReviewItsOwnTokenAndChooseTheTableVersion() {
        byte[] review = Json.bytes(Json.object().set("spec", Json.object().put("token", backup.token())));
        assertThat(KubeClient.json(backup.send("POST", "/apis/authentication.k8s.io/v1/tokenreviews", review))
                        .at("/status/user/username")
                        .asText())
                .isEqualTo("jangada");
        assertThat(backup.get(MAPS, "application/json;q=0.5,application/json;as=Table;v=v1beta1;g=meta.k8s.io")
                        .path("apiVersion")
                        .asText())
                .isEqualTo("meta.k8s.io/v1beta1");
    }
}
