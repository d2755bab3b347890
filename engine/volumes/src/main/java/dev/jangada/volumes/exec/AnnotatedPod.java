package dev.jangada.volumes.exec;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.files.UserText;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.exec.Container;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The fields of a Pod that hooks and dumps depend on.
 *
 * @param tree the Pod, or the Pod template of a workload
 */
public record AnnotatedPod(String namespace, String name, String uid, JsonNode tree) {

    /** Reads a Pod, or the template of a workload. */
    public static AnnotatedPod of(KubeObject object) {
        JsonNode tree = object.tree();
        JsonNode template = tree.at("/spec/template");
        return new AnnotatedPod(object.namespace(), object.name(), object.uid(), template.isObject() ? template : tree);
    }

    /** A core kind, which every cluster has. */
    public static ResourceKind kind(LiveSource cluster, String kind) {
        return cluster.kinds().find(new GroupKind("", kind)).orElseThrow();
    }

    /** The value without surrounding white space and with Unix line endings; empty if there is none. */
    public String annotation(String key) {
        String value = tree.at("/metadata/annotations").path(key).asText();
        return UserText.trimmed(UserText.withoutByteOrderMark(value).replace("\r\n", "\n"));
    }

    /** The container that an annotation specifies, or else the first one. */
    public Container container(String key) {
        List<String> names =
                containers().map(each -> each.path("name").asText()).toList();
        String wanted = annotation(key);
        if (wanted.isEmpty() ? names.isEmpty() : !names.contains(wanted)) {
            throw invalid(key, AnnotationMessage.ANNOTATION_UNKNOWN_CONTAINER, String.join(", ", names));
        }
        return new Container(namespace, name, wanted.isEmpty() ? names.getFirst() : wanted);
    }

    /**
     * Where a container has a volume.
     *
     * @param claim empty for a volume that is not a PVC
     */
    public record VolumeMount(String container, String path, String subPath, Optional<String> claim) {}

    public Stream<VolumeMount> mounts() {
        return containers()
                .flatMap(container -> container
                        .path("volumeMounts")
                        .valueStream()
                        .map(mount -> new VolumeMount(
                                container.path("name").asText(),
                                mount.path("mountPath").asText(),
                                mount.path("subPath").asText(),
                                tree.at("/spec/volumes")
                                        .valueStream()
                                        .filter(volume -> volume.path("name").equals(mount.path("name")))
                                        .findFirst()
                                        .flatMap(this::claim))));
    }

    /** Includes init containers, because sidecars are among them. */
    private Stream<JsonNode> containers() {
        return Stream.concat(
                tree.at("/spec/containers").valueStream(),
                tree.at("/spec/initContainers").valueStream());
    }

    boolean isRunning() {
        return tree.at("/status/phase").asText().equals("Running");
    }

    /** In the phase Unknown, its containers may still be running. */
    boolean hasEnded() {
        return Set.of("Succeeded", "Failed").contains(tree.at("/status/phase").asText());
    }

    boolean isTerminating() {
        return tree.path("metadata").hasNonNull("deletionTimestamp");
    }

    public boolean isReady() {
        return isRunning()
                && !isTerminating()
                && tree.at("/status/conditions")
                        .valueStream()
                        .anyMatch(each -> each.path("type").asText().equals("Ready")
                                && each.path("status").asText().equals("True"));
    }

    /** The status of a container; a missing node if it has none yet. */
    JsonNode status(Container container) {
        return Stream.of("/status/containerStatuses", "/status/initContainerStatuses")
                .flatMap(path -> tree.at(path).valueStream())
                .filter(each -> each.path("name").asText().equals(container.name()))
                .findFirst()
                .orElse(tree.path(""));
    }

    /** The names of the Pod's PVCs. */
    public List<String> claims() {
        return tree.at("/spec/volumes")
                .valueStream()
                .flatMap(volume -> claim(volume).stream())
                .toList();
    }

    /** The PVC of an entry of {@code spec.volumes}. */
    private Optional<String> claim(JsonNode volume) {
        return volume.has("ephemeral")
                ? Optional.of(name + "-" + volume.path("name").asText())
                : Optional.ofNullable(
                        volume.at("/persistentVolumeClaim/claimName").textValue());
    }

    /** The error for an invalid annotation. It omits the value, because commands can contain passwords. */
    public Problem invalid(String key, AnnotationMessage message, String detail) {
        return new Problem(ExitCode.USAGE, message, toString(), key, detail);
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
