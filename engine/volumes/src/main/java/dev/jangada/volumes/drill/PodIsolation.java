package dev.jangada.volumes.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.volumes.mount.Pods;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Says why a Pod could reach its node or production data although it has no network. */
final class PodIsolation {

    /** The types of volumes that a drill replaces or copies. Every other type leads to data that exists. */
    private static final Set<String> VOLUME_FIELDS = Set.of(
            "name",
            "persistentVolumeClaim",
            "ephemeral",
            "emptyDir",
            "secret",
            "configMap",
            "projected",
            "downwardAPI");

    /** Source: the Pod Security Standard "baseline". */
    private static final Pattern BASELINE_CAPABILITY = Pattern.compile(
            "(?i)(CAP_)?(AUDIT_WRITE|CHOWN|DAC_OVERRIDE|FOWNER|FSETID|KILL|MKNOD|NET_BIND_SERVICE|SETFCAP|SETGID|SETPCAP|SETUID|SYS_CHROOT)");

    private PodIsolation() {}

    /** The first field that rules out the isolation of a Pod. */
    static Optional<String> obstacle(JsonNode pod) {
        JsonNode spec = pod.path("spec");
        return Stream.of(
                        Stream.of("hostNetwork", "hostPID", "hostIPC")
                                .filter(field -> spec.path(field).asBoolean()),
                        // The node cannot see into a virtual machine or gVisor, and without it the Pod would be less
                        // confined.
                        Stream.of("runtimeClassName", "resourceClaims").filter(spec::has),
                        spec.path("volumes")
                                .valueStream()
                                .flatMap(JsonNode::propertyStream)
                                .map(Map.Entry::getKey)
                                .filter(field -> !VOLUME_FIELDS.contains(field)),
                        Pods.containers(pod).flatMap(PodIsolation::obstacles))
                .flatMap(fields -> fields)
                .findFirst();
    }

    private static Stream<String> obstacles(JsonNode container) {
        return Stream.of(
                        Stream.of("privileged")
                                .filter(field -> container
                                        .path("securityContext")
                                        .path(field)
                                        .asBoolean()),
                        container
                                .at("/securityContext/capabilities/add")
                                .valueStream()
                                .map(JsonNode::asText)
                                .filter(BASELINE_CAPABILITY.asMatchPredicate().negate()),
                        Stream.of("volumeDevices").filter(container::has),
                        // Devices such as GPUs are extended resources, whose names have a domain.
                        container
                                .at("/resources/limits")
                                .propertyStream()
                                .map(Map.Entry::getKey)
                                .filter(name -> name.contains("/")))
                .flatMap(fields -> fields);
    }

    /** Removes every {@link #obstacle} from a Pod, in place. Its application may need them, but no check of its files does. */
    static void confine(ObjectNode pod) {
        pod.withObjectProperty("spec")
                .remove(List.of("hostNetwork", "hostPID", "hostIPC", "runtimeClassName", "resourceClaims"));
        PodEdits.removeVolumes(
                pod, volume -> volume.propertyStream().anyMatch(field -> !VOLUME_FIELDS.contains(field.getKey())));
        Pods.containers(pod).map(ObjectNode.class::cast).forEach(container -> {
            container.remove("volumeDevices");
            container.withObjectProperty("securityContext").remove("privileged");
            PodEdits.removeIf(
                    container.at("/securityContext/capabilities/add"),
                    name -> !BASELINE_CAPABILITY.matcher(name.asText()).matches());
            container.path("volumeMounts").forEach(mount -> ((ObjectNode) mount).remove("mountPropagation"));
            ObjectNode resources = container.withObjectProperty("resources").retain("requests", "limits");
            resources.forEach(amounts -> ((ObjectNode) amounts).retain("cpu", "memory", "ephemeral-storage"));
        });
    }

    /** What admission has added to a manifest that could run before the isolation, or defeat it. */
    static Optional<String> addition(JsonNode manifest, JsonNode admitted) {
        return Stream.of("initContainers", "containers", "volumes")
                .filter(list -> !names(manifest, list).equals(names(admitted, list)))
                .findFirst()
                .or(() -> Optional.of("command")
                        .filter(_ -> admitted.at("/spec/initContainers/0").has("command")))
                .or(() -> Optional.of("serviceAccountToken")
                        .filter(field -> admitted.at("/spec/volumes").findValue(field) != null))
                .or(() -> obstacle(admitted));
    }

    private static List<String> names(JsonNode pod, String list) {
        return pod.path("spec")
                .path(list)
                .valueStream()
                .map(item -> item.path("name").asText())
                .toList();
    }
}
