package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.RestoredKinds;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the objects without which another one does not work. Optional references do not count. */
final class References {

    static final GroupKind CSI_DRIVER = new GroupKind("storage.k8s.io", "CSIDriver");

    private static final GroupKind SECRET = new GroupKind("", "Secret");
    private static final GroupKind CONFIG_MAP = new GroupKind("", "ConfigMap");
    private static final GroupKind SERVICE_ACCOUNT = new GroupKind("", "ServiceAccount");
    private static final String CERT_MANAGER = "cert-manager.io";
    private static final String GATEWAY_API = "gateway.networking.k8s.io";

    /** Kubernetes creates these in every namespace. */
    private static final Set<String> ALWAYS_THERE = Set.of("ServiceAccount/default", "ConfigMap/kube-root-ca.crt");

    private final String namespace;
    private final Set<ObjectKey> found = new HashSet<>();

    private References(String namespace) {
        this.namespace = namespace;
    }

    static Set<ObjectKey> of(ObjectKey key, JsonNode object) {
        var references = new References(key.namespace());
        references.addBuiltIn(object);
        references.addOfAddOns(key.groupKind(), object);
        JsonNode pod = podSpec(object);
        if (pod.has("containers")) {
            references.addOfPod(pod, key.groupKind());
        }
        return references.found;
    }

    /** The Secrets that cert-manager, the External Secrets Operator or Sealed Secrets create for an object. */
    static Stream<ObjectKey> secretsOf(ObjectKey key, JsonNode object) {
        JsonNode spec = object.path("spec");
        Stream<String> names = switch (key.groupKind().kind()) {
            case "Certificate" -> Stream.of(spec.path("secretName").asText());
            case "ExternalSecret" -> Stream.of(spec.path("target").path("name").asText(key.name()));
            case "SealedSecret" -> Stream.of(key.name());
            case "Ingress" ->
                object.at("/metadata/annotations")
                                .propertyStream()
                                .anyMatch(each -> each.getKey().startsWith(CERT_MANAGER))
                        ? spec.path("tls").findValuesAsText("secretName").stream()
                        : Stream.empty();
            default -> Stream.empty();
        };
        return names.map(name -> new ObjectKey(SECRET, key.namespace(), name));
    }

    /** The spec of the Pods of a workload or PodTemplate; for any other object, its own. */
    static JsonNode podSpec(JsonNode object) {
        return (object.has("template") ? object.path("template") : PodTemplates.of(object)).path("spec");
    }

    private void addBuiltIn(JsonNode object) {
        JsonNode spec = object.path("spec");
        add(ClassKind.STORAGE.kind(), "", spec.path("storageClassName"));
        spec.path("volumeClaimTemplates").forEach(this::addClassOfTemplate);
        add(ClassKind.SNAPSHOT.kind(), "", spec.path("volumeSnapshotClassName"));
        add(ClassKind.INGRESS.kind(), "", spec.path("ingressClassName"));
        add(CSI_DRIVER, "", spec.path("csi").path("driver"));
        if (object.path("roleRef").path("kind").asText().equals(RestoredKinds.CLUSTER_ROLE.kind())) {
            add(RestoredKinds.CLUSTER_ROLE, "", object.path("roleRef").path("name"));
        }
    }

    private void addClassOfTemplate(JsonNode template) {
        add(ClassKind.STORAGE.kind(), "", template.path("spec").path("storageClassName"));
    }

    /** The references of cert-manager, the External Secrets Operator and the Gateway API. */
    private void addOfAddOns(GroupKind kind, JsonNode object) {
        JsonNode annotations = object.path("metadata").path("annotations");
        JsonNode spec = object.path("spec");
        addScoped(CERT_MANAGER, "ClusterIssuer", annotations.path("cert-manager.io/cluster-issuer"));
        addScoped(
                annotations.path("cert-manager.io/issuer-group").asText(CERT_MANAGER),
                annotations.path("cert-manager.io/issuer-kind").asText("Issuer"),
                annotations.path("cert-manager.io/issuer"));
        switch (kind.group()) {
            case CERT_MANAGER -> addScoped(CERT_MANAGER, "Issuer", spec, "issuerRef");
            case "external-secrets.io" -> addScoped(kind.group(), "SecretStore", spec, "secretStoreRef");
            case GATEWAY_API -> {
                add(new GroupKind(GATEWAY_API, "GatewayClass"), "", spec.path("gatewayClassName"));
                spec.path("parentRefs")
                        .forEach(parent -> add(
                                new GroupKind(
                                        parent.path("group").asText(GATEWAY_API),
                                        parent.path("kind").asText("Gateway")),
                                parent.path("namespace").asText(namespace),
                                parent.path("name")));
            }
            default -> {}
        }
    }

    private void addScoped(String defaultGroup, String defaultKind, JsonNode spec, String field) {
        JsonNode reference = spec.path(field);
        addScoped(
                reference.path("group").asText(defaultGroup),
                reference.path("kind").asText(defaultKind),
                reference.path("name"));
    }

    private void addScoped(String group, String kind, JsonNode name) {
        if (name.isTextual() && !kind.isEmpty()) {
            add(new GroupKind(group, kind), kind.contains("Cluster") ? "" : namespace, name);
        }
    }

    private void addOfPod(JsonNode pod, GroupKind owner) {
        add(ClassKind.PRIORITY.kind(), "", pod.path("priorityClassName"));
        add(ClassKind.RUNTIME.kind(), "", pod.path("runtimeClassName"));
        add(SERVICE_ACCOUNT, namespace, pod.path("serviceAccountName"));
        for (JsonNode volume : pod.path("volumes")) {
            addClassOfTemplate(volume.path("ephemeral").path("volumeClaimTemplate"));
            add(CSI_DRIVER, "", volume.path("csi").path("driver"));
            // A StatefulSet replaces a volume that has the name of one of its templates.
            if (!owner.kind().equals("StatefulSet")) {
                add(
                        RestoredKinds.PVC,
                        namespace,
                        volume.path("persistentVolumeClaim").path("claimName"));
            }
        }
        for (String field :
                List.of("configMap", "configMapRef", "configMapKeyRef", "secret", "secretRef", "secretKeyRef")) {
            for (JsonNode reference : pod.findValues(field)) {
                if (!reference.path("optional").asBoolean()) {
                    add(
                            field.startsWith("secret") ? SECRET : CONFIG_MAP,
                            namespace,
                            reference.path(reference.has("secretName") ? "secretName" : "name"));
                }
            }
        }
    }

    private void add(GroupKind kind, String inNamespace, JsonNode name) {
        if (name.isTextual() && !name.asText().isEmpty() && !ALWAYS_THERE.contains(kind.kind() + "/" + name.asText())) {
            found.add(new ObjectKey(kind, inNamespace, name.asText()));
        }
    }
}
