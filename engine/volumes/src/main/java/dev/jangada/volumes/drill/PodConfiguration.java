package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.concurrent.Interruption;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.VolumeApi;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Copies of the Secrets and ConfigMaps that a Pod refers to. */
final class PodConfiguration {

    private static final String ROOT_CA = "kube-root-ca.crt";
    private static final int FINGERPRINT_LENGTH = 12;

    private record Reference(ResourceKind kind, String name, boolean isOptional) {
        Optional<KubeObject> in(ObjectSource objects, String namespace) {
            return objects.kinds().find(kind.groupKind()).flatMap(found -> objects.get(found, namespace, name));
        }
    }

    private PodConfiguration() {}

    /**
     * Creates the copies in the namespace of a manifest.
     *
     * @param from the namespace in the backup
     * @param ifMissing the exit code if the backup lacks an object that the Pod needs
     * @return the lines of the values in the Secrets
     */
    static List<String> copy(ObjectSource objects, String from, JsonNode manifest, VolumeApi api, ExitCode ifMissing) {
        var done = new HashSet<List<Object>>();
        var secrets = new ArrayList<String>();
        for (Reference reference : references(manifest)) {
            Optional<KubeObject> found = reference.in(objects, from);
            // Kubernetes creates it in every namespace.
            if (reference.kind.equals(VolumeApi.CONFIG_MAP) && reference.name.equals(ROOT_CA)) {
                continue;
            }
            if (found.isEmpty() && !reference.isOptional) {
                throw new Problem(
                        ifMissing, WorkloadMessage.OBJECT_NOT_IN_BACKUP, reference.kind.kind(), reference.name);
            }
            if (found.isPresent() && done.add(List.of(reference.kind, reference.name))) {
                create(api, reference.kind, found.get(), VolumeApi.namespace(manifest));
                if (reference.kind.equals(VolumeApi.SECRET)) {
                    found.get()
                            .tree()
                            .path("data")
                            .forEach(value -> new String(
                                            Base64.getMimeDecoder().decode(value.asText()), StandardCharsets.UTF_8)
                                    .lines()
                                    .forEach(secrets::add));
                }
            }
        }
        return secrets;
    }

    /** Controllers such as Kyverno and Reflector put their own copy into each new namespace. That one is used, unless it is a token. */
    private static void create(VolumeApi api, ResourceKind kind, KubeObject original, String namespace) {
        try {
            var _ = api.create(kind, copyOf(original, namespace));
        } catch (Problem refused) {
            if (Interruption.caused(refused)
                    || isToken(original.tree())
                    || api.get(kind, namespace, original.name()).isEmpty()) {
                throw refused;
            }
        }
    }

    private static boolean isToken(JsonNode secret) {
        return secret.path("type").asText().equals("kubernetes.io/service-account-token");
    }

    /**
     * Changes with whatever could make a Pod need other services: its images, commands, variables and configuration. Certificates and pull
     * Secrets are renewed often, and do not count.
     */
    static String fingerprint(ObjectSource objects, JsonNode pod) {
        ArrayNode parts = Json.object().arrayNode();
        Pods.containers(pod).forEach(container -> {
            Stream.of("image", "command", "args", "env", "envFrom", "startupProbe", "readinessProbe", "livenessProbe")
                    .forEach(field -> parts.add(container.path(field).toString()));
            parts.add(Pods.status(pod, container)
                    .map(status -> status.path("imageID").asText().replaceFirst(".*@", ""))
                    .orElse(""));
            container.path("volumeMounts").findValuesAsText("mountPath").forEach(parts::add);
        });
        references(pod).stream()
                .filter(reference -> !reference.name.equals(ROOT_CA))
                .flatMap(reference -> reference.in(objects, VolumeApi.namespace(pod)).stream())
                .map(KubeObject::tree)
                .filter(object -> object.path("type").asText("Opaque").equals("Opaque"))
                .forEach(object -> parts.add(object.path("data").toString()));
        return Id.of(Json.bytes(parts)).toString().substring(0, FINGERPRINT_LENGTH);
    }

    private static ObjectNode copyOf(KubeObject original, String namespace) {
        ObjectNode copy = original.tree().retain("apiVersion", "kind", "type", "data", "binaryData");
        copy.putObject("metadata").put("namespace", namespace).put("name", original.name());
        if (isToken(copy)) {
            copy.put("type", "Opaque").withObjectProperty("data").put("token", "");
        }
        return copy;
    }

    private static List<Reference> references(JsonNode pod) {
        var found = new ArrayList<Reference>();
        JsonNode spec = pod.path("spec");
        BiConsumer<ResourceKind, String> add = (kind, field) -> spec.findValues(field)
                .forEach(reference -> found.add(new Reference(
                        kind,
                        reference
                                .path("secretName")
                                .asText(reference.path("name").asText()),
                        reference.path("optional").asBoolean())));
        Stream.of("secret", "secretRef", "secretKeyRef").forEach(field -> add.accept(VolumeApi.SECRET, field));
        Stream.of("configMap", "configMapRef", "configMapKeyRef")
                .forEach(field -> add.accept(VolumeApi.CONFIG_MAP, field));
        spec.path("imagePullSecrets")
                .forEach(secret -> found.add(
                        new Reference(VolumeApi.SECRET, secret.path("name").asText(), true)));
        return found;
    }
}
