package dev.jangada.kube.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.dump.convert.Conversion;
import dev.jangada.kube.dump.convert.VersionConverter;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.ControllerManager;
import dev.jangada.lab.Parts;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.workload.Workload;
import dev.jangada.lab.workload.WorkloadLoader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What is stored equals what the API server answers for it, field for field, for objects of every kind that it has, in the
 * version that is restored.
 */
@Tag("release")
@Tag("etcd")
@Standalone
final class StoredAsServedTest {

    private static final String DEFINITION = """
            {"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
             "metadata": {"name": "sizes.example.com"},
             "spec": {"group": "example.com", "scope": "Cluster", "names": {"plural": "sizes", "kind": "Size"},
              "versions": [{"name": "v1", "served": true, "storage": true,
               "selectableFields": [{"jsonPath": ".spec.class"}],
               "additionalPrinterColumns": [{"name": "Class", "type": "string", "jsonPath": ".spec.class"}],
               "schema": {"openAPIV3Schema": {"type": "object", "properties": {
                "metadata": {"type": "object", "properties": {"name": {"type": "string", "maxLength": 63}}},
                "spec": {"type": "object", "properties": {
                 "class": {"type": "string", "default": "small"},
                 "memory": {"anyOf": [{"type": "integer"}, {"type": "string"}], "x-kubernetes-int-or-string": true},
                 "cpu": {"allOf": [{"anyOf": [{"type": "integer"}, {"type": "string"}]}, {"pattern": "^[0-9]+m?$"}],
                  "x-kubernetes-int-or-string": true}}}}}}}]}}""";

    /** What generated clusters have not: kinds that are served only where somebody asked for it, and rare fields. */
    private static final Map<String, String> ASKED_FOR = Map.of(
            "/apis/example.com/v1/sizes",
            """
            {"apiVersion": "example.com/v1", "kind": "Size", "metadata": {"name": "one"}, "spec": {"memory": 5}}""",
            "/apis/coordination.k8s.io/v1beta1/namespaces/default/leasecandidates",
            """
            {"apiVersion": "coordination.k8s.io/v1beta1", "kind": "LeaseCandidate", "metadata": {"name": "one"},
             "spec": {"leaseName": "one", "binaryVersion": "1.34.0", "emulationVersion": "1.34.0",
              "strategy": "OldestEmulationVersion", "renewTime": "2026-01-02T03:04:05.000006Z"}}""",
            "/apis/internal.apiserver.k8s.io/v1alpha1/storageversions",
            """
            {"apiVersion": "internal.apiserver.k8s.io/v1alpha1", "kind": "StorageVersion",
             "metadata": {"name": "apps.deployments"}, "spec": {}, "status": {}}""");

    /** The same for kinds that only Kubernetes 1.36 has, or has in this version. */
    private static final Map<String, String> ASKED_FOR_SINCE_1_36 = Map.of(
            "/apis/resource.k8s.io/v1alpha3/resourcepoolstatusrequests",
            """
            {"apiVersion": "resource.k8s.io/v1alpha3", "kind": "ResourcePoolStatusRequest", "metadata": {"name": "one"},
             "spec": {"driver": "gpu.example.com", "limit": 5}}""",
            "/apis/resource.k8s.io/v1beta2/devicetaintrules",
            """
            {"apiVersion": "resource.k8s.io/v1beta2", "kind": "DeviceTaintRule", "metadata": {"name": "one"},
             "spec": {"deviceSelector": {"driver": "gpu.example.com", "pool": "p"},
              "taint": {"key": "example.com/broken", "value": "yes", "effect": "NoSchedule"}}}""");

    /** The same for kinds that Kubernetes 1.34 has in earlier versions. */
    private static final Map<String, String> ASKED_FOR_IN_1_34 = Map.of(
            "/apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolicies",
            """
            {"apiVersion": "admissionregistration.k8s.io/v1beta1", "kind": "MutatingAdmissionPolicy", "metadata": {"name": "one"},
             "spec": {"failurePolicy": "Ignore", "reinvocationPolicy": "Never",
              "matchConstraints": {"resourceRules": [
               {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}]},
              "mutations": [{"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": "Object{}"}}]}}""",
            "/apis/admissionregistration.k8s.io/v1beta1/mutatingadmissionpolicybindings",
            """
            {"apiVersion": "admissionregistration.k8s.io/v1beta1", "kind": "MutatingAdmissionPolicyBinding",
             "metadata": {"name": "one"}, "spec": {"policyName": "one"}}""",
            "/apis/resource.k8s.io/v1alpha3/devicetaintrules",
            """
            {"apiVersion": "resource.k8s.io/v1alpha3", "kind": "DeviceTaintRule", "metadata": {"name": "one"},
             "spec": {"deviceSelector": {"driver": "gpu.example.com", "pool": "p"},
              "taint": {"key": "example.com/broken", "value": "yes", "effect": "NoSchedule"}}}""");

    @Test
    void storedObjectsAreThoseThatTheServerAnswers() throws IOException {
        try (ControlPlane cluster =
                ControlPlane.start(options -> options.apiServerFlags("--runtime-config=api/all=true"))) {
            WorkloadLoader.load(cluster, new Workload(23, 700), 4);
            cluster.apply(Json.mapper().readTree(DEFINITION));
            cluster.awaitEstablished("sizes.example.com");
            var askedFor = new TreeMap<>(ASKED_FOR);
            askedFor.putAll(Parts.kubernetesMinor() >= 36 ? ASKED_FOR_SINCE_1_36 : ASKED_FOR_IN_1_34);
            for (Map.Entry<String, String> each : askedFor.entrySet()) {
                cluster.api().post(each.getKey(), Json.mapper().readTree(each.getValue()));
            }
            cluster.controllerManager().ifPresent(ControllerManager::kill);
            RecordedData data = RecordedData.of(cluster.etcd(), "/");
            try (EtcdSource source =
                    EtcdSource.open(data, data.currentRevision(), EncryptionConfiguration.NONE, Optional.empty())) {
                assertThat(source.coverage().gaps()).isEmpty();
                compare(source, cluster);
            }
        }
    }

    private static void compare(EtcdSource source, ControlPlane cluster) {
        var differences = new TreeMap<String, Set<String>>();
        var kinds = new TreeSet<String>();
        var withoutObject = new TreeSet<GroupKind>();
        var served = new TreeSet<String>();
        for (ResourceKind kind : cluster.api().resources().all()) {
            served.add(kind.apiVersion() + " " + kind.kind());
            // What cannot be watched is not stored.
            if (kind.verbs().contains("watch")) {
                withoutObject.add(kind.groupKind().canonical());
            }
        }
        int compared = 0;
        for (ResourceKind kind : source.kinds().all()) {
            Map<String, ObjectNode> answers = new HashMap<>();
            for (KubeObject stored : objects(source, kind)) {
                assertThat(stored.missing()).isEmpty();
                KubeObject object =
                        served.contains(stored.apiVersion() + " " + stored.kind()) ? stored : asServed(stored);
                String type = object.apiVersion() + " " + object.kind();
                assertThat(served).contains(type);
                if (kinds.add(type)) {
                    cluster.api()
                            .resources()
                            .list(object.apiVersion(), object.kind())
                            .forEach(each -> answers.put(
                                    each.at("/metadata/namespace").asText() + "/"
                                            + each.at("/metadata/name").asText(),
                                    each));
                }
                ObjectNode answer = answers.get(object.namespace() + "/" + object.name());
                // What has changed since is not compared: leases are renewed all the time.
                if (answer != null
                        && answer.at("/metadata/resourceVersion").asText().equals(object.resourceVersion())) {
                    compared++;
                    withoutObject.remove(kind.groupKind().canonical());
                    for (String difference : SameJson.differences(object.tree(), answer)) {
                        differences
                                .computeIfAbsent(type, first -> new TreeSet<>())
                                .add(difference.replaceAll("\\[\\d+]", "[]"));
                    }
                }
            }
        }
        assertThat(differences).isEmpty();
        assertThat(withoutObject).isEmpty();
        assertThat(compared).isGreaterThan(1_000);
    }

    /** The version that a restore writes, because the server stores one that no client gets. */
    private static KubeObject asServed(KubeObject stored) {
        Conversion conversion = new VersionConverter().toCurrent(stored);
        assertThat(conversion)
                .asInstanceOf(type(Conversion.Converted.class))
                .satisfies(converted -> assertThat(converted.notes()).isEmpty());
        return ((Conversion.Converted) conversion).after();
    }

    private static List<KubeObject> objects(EtcdSource source, ResourceKind kind) {
        var objects = new ArrayList<KubeObject>();
        var _ = source.read(kind, Selection.ALL, objects::add);
        return objects;
    }
}
