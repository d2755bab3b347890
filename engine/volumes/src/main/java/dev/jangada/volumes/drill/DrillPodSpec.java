package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.volumes.mount.HelperPodSpec;
import dev.jangada.volumes.mount.NodeHosts;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The manifest of a drill's Pod. It takes only listed fields from the backed-up Pod, and no label, annotation or owner. Its first init
 * container is the gate: a pause container, which keeps the application from starting until {@link DrillNode} ends it.
 *
 * @param claims the new PVCs, by the names of the backed-up ones
 * @param domain the DNS domain of the backed-up cluster
 */
record DrillPodSpec(StoredWorkload workload, Map<String, ObjectNode> claims, String domain) {

    private static final String GATE = "jangada-gate";
    private static final int MIN_PROBE_SECONDS = 10;

    private static final List<String> POD_FIELDS = List.of(
            "securityContext",
            "imagePullSecrets",
            "hostAliases",
            "subdomain",
            "shareProcessNamespace",
            "hostUsers",
            "resources");

    private static final List<String> CONTAINER_FIELDS = List.of(
            "name",
            "image",
            "imagePullPolicy",
            "command",
            "args",
            "workingDir",
            "env",
            "envFrom",
            "resources",
            "volumeMounts",
            "securityContext",
            "restartPolicy",
            "stdin",
            "tty");

    private static final Pattern CLUSTER_DOMAIN = Pattern.compile("(?m)^clusterDomain: \"?([a-z0-9.-]*[a-z0-9])");

    private static final Pattern OWN_METADATA =
            Pattern.compile("metadata\\.(?:(name|namespace)|(labels|annotations)\\['(.*)'])");

    /** @param deadline when the kubelet ends the Pod if nobody has deleted it */
    ObjectNode manifest(String namespace, NodeHosts hosts, Duration deadline) {
        JsonNode original = workload.pod().path("spec");
        ObjectNode model = TemporaryObjects.named(VolumeApi.PVC, namespace, VolumeApi.name(workload.pod()));
        ObjectNode pod = new HelperPodSpec(List.of(model), true, original, deadline).manifest(hosts);
        ObjectNode spec = pod.withObjectProperty("spec");
        ObjectNode gate = spec.withObject("/containers/0").put("name", GATE).without("volumeMounts");
        gate.withObjectProperty("securityContext").setAll(spec.withObjectProperty("securityContext"));
        spec.remove(List.of("securityContext", "containers", "volumes"));
        POD_FIELDS.stream()
                .filter(original::has)
                .forEach(field -> spec.set(field, original.get(field).deepCopy()));
        // Programs derive their replica number from it.
        String hostname =
                original.path("hostname").asText(VolumeApi.name(workload.pod())).replace('.', '-');
        spec.put("hostname", hostname.replaceFirst("^(.{0,62}[a-z0-9]).*", "$1"));
        original.path("volumes")
                .forEach(volume -> spec.withArrayProperty("volumes").add(volume(volume)));
        ArrayNode first = spec.putArray("initContainers").add(gate);
        ArrayNode containers = spec.putArray("containers");
        original.path("initContainers").forEach(container -> first.add(container(container)));
        original.path("containers").forEach(container -> containers.add(withProbe(container)));
        if (containers.isEmpty()) {
            containers.add(gate.deepCopy().put("name", "jangada-idle"));
        }
        // The kubelet mounts only the volumes that a container uses.
        Set<String> mounted = PodEdits.mountedVolumes(pod);
        Pods.claims(workload.pod()).keySet().stream()
                .filter(name -> !mounted.contains(name))
                .forEach(name -> gate.withArrayProperty("volumeMounts")
                        .addObject()
                        .put("name", name)
                        .put("mountPath", "/volumes/" + name));
        if (original.has("subdomain")) {
            addOwnNames(spec);
        }
        return pod;
    }

    /** The kubelet names the Pod after the namespace of the drill, but programs such as RabbitMQ have its original name in their data. */
    private void addOwnNames(ObjectNode spec) {
        ArrayNode names = spec.withArrayProperty("hostAliases")
                .addObject()
                .put("ip", "127.0.0.1")
                .putArray("hostnames");
        var name = new StringBuilder(spec.path("hostname").asText());
        for (String part : List.of(spec.path("subdomain").asText(), workload.namespace(), "svc", domain)) {
            names.add(name.append('.').append(part).toString());
        }
    }

    /** The DNS domain in the kubelets' configuration, which kubeadm and Kubespray store in the cluster. */
    static String domain(ObjectSource objects) {
        return objects.kinds()
                .find(VolumeApi.CONFIG_MAP.groupKind())
                .flatMap(kind -> objects.get(kind, "kube-system", "kubelet-config"))
                .flatMap(found -> CLUSTER_DOMAIN
                        .matcher(found.tree().at("/data/kubelet").asText())
                        .results()
                        .findFirst())
                .map(line -> line.group(1))
                .orElse("cluster.local");
    }

    private JsonNode volume(JsonNode original) {
        String name = original.path("name").asText();
        ObjectNode volume = Json.object().put("name", name);
        String claim = Pods.claims(workload.pod()).get(name);
        if (claim != null) {
            volume.putObject("persistentVolumeClaim")
                    .put("claimName", VolumeApi.name(Objects.requireNonNull(claims.get(claim))));
            return volume;
        }
        if (original.has("projected")) {
            // Other sources are tokens and certificates, with which the copy would be its original.
            ObjectNode projected = volume.putObject("projected").setAll(original.withObjectProperty("projected"));
            projected
                    .putArray("sources")
                    .addAll(original.at("/projected/sources")
                            .valueStream()
                            .filter(source -> Stream.of("secret", "configMap", "downwardAPI")
                                    .anyMatch(source::has))
                            .toList());
            return volume;
        }
        return original;
    }

    private ObjectNode container(JsonNode original) {
        ObjectNode container = original.<ObjectNode>deepCopy().retain(CONTAINER_FIELDS);
        container.put("terminationMessagePolicy", "FallbackToLogsOnError");
        digest(original).ifPresent(image -> container.put("image", image).put("imagePullPolicy", "Always"));
        container.path("env").forEach(variable -> keepOwnMetadata((ObjectNode) variable));
        return container;
    }

    /** Paths and names in the data may contain the name or namespace of the original Pod. */
    private void keepOwnMetadata(ObjectNode variable) {
        Matcher field = OWN_METADATA.matcher(
                variable.at("/valueFrom/fieldRef/fieldPath").asText());
        if (field.matches()) {
            JsonNode metadata = workload.pod().path("metadata");
            JsonNode value = field.group(1) != null
                    ? metadata.path(field.group(1))
                    : metadata.path(field.group(2)).path(field.group(3));
            variable.put("value", value.asText("").replace("$", "$$")).remove("valueFrom");
        }
    }

    /** The kubelet cannot reach the Pod, so it runs only a command. No probe may end a container that recovers slowly. */
    private ObjectNode withProbe(JsonNode original) {
        ObjectNode container = container(original);
        JsonNode probe = probe(original);
        if (probe.has("exec")) {
            container
                    .putObject("readinessProbe")
                    .put("periodSeconds", 1)
                    .put(
                            "timeoutSeconds",
                            Math.max(
                                    MIN_PROBE_SECONDS,
                                    probe.path("timeoutSeconds").asInt()))
                    .set("exec", probe.get("exec"));
        }
        return container;
    }

    /** The probe that tells best whether a container works; a missing node if it has none. */
    static JsonNode probe(JsonNode container) {
        return container.path(Stream.of("readinessProbe", "startupProbe")
                .filter(container::has)
                .findFirst()
                .orElse("livenessProbe"));
    }

    /**
     * The digest with which the node had pulled the image of a container. A drill never pulls by tag: that could move the tag on the node,
     * and production would start another image at its next restart.
     */
    private Optional<String> digest(JsonNode container) {
        String repository = container.path("image").asText().replaceFirst("(:[^/@]*)?(@.*)?$", "");
        return workload.status(container)
                .map(status -> status.path("imageID").asText().replaceFirst("^docker-pullable://", ""))
                .filter(id -> !container.path("imagePullPolicy").asText().equals("Never") && isOf(repository, id));
    }

    /** Runtimes complete a short name, such as {@code postgres}, with a registry and {@code library}. */
    private static boolean isOf(String repository, String imageId) {
        return ("/" + imageId).contains("/" + repository.replaceFirst("^docker\\.io/", "") + "@sha256:");
    }

    /** The images that the node may have without a registry. */
    List<String> imagesWithoutPull() {
        return Pods.containers(workload.pod())
                .filter(container -> digest(container).isEmpty()
                        && !container.path("imagePullPolicy").asText().equals("Always"))
                .map(container -> container.path("image").asText())
                .distinct()
                .toList();
    }
}
