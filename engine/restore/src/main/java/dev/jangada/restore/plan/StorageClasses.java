package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.problem.Problem;
import dev.jangada.restore.source.DefaultMark;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The StorageClasses that the target has, or gets from the source. Lists them once, when needed. Thread-safe. */
final class StorageClasses {
    private final RestoreTarget target;
    private final SourceObjects objects;
    private @Nullable Map<String, JsonNode> live;

    StorageClasses(RestoreTarget target, SourceObjects objects) {
        this.target = target;
        this.objects = objects;
    }

    /** The class of a PVC or volume. One that is unknown has no parameters. */
    StorageClassFacts of(JsonNode object) {
        String name = object.at("/spec/storageClassName").asText("");
        if (!object.path("spec").has("storageClassName")) {
            return StorageClassFacts.of(live().values().stream()
                    .filter(DefaultMark::isSet)
                    .max(Comparator.comparing(
                            each -> each.at("/metadata/creationTimestamp").asText()))
                    .orElse(MissingNode.getInstance()));
        }
        return StorageClassFacts.of(
                Optional.ofNullable(live().get(name)).or(() -> inSource(name)).orElse(MissingNode.getInstance()));
    }

    /** The provisioner of a class of the target; empty if there is no such class, or its volumes are created by hand. */
    Optional<String> provisioner(String name) {
        return Optional.ofNullable(live().get(name)).flatMap(StorageClassFacts::provisioner);
    }

    /** The classes of the target that have a provisioner, as a list for a message. */
    String dynamic() {
        String names = live().keySet().stream()
                .filter(name -> provisioner(name).isPresent())
                .sorted()
                .collect(Collectors.joining(", "));
        return names.isEmpty() ? "-" : names;
    }

    private Optional<JsonNode> inSource(String name) {
        try {
            return name.isEmpty()
                    ? Optional.empty()
                    : objects.get(new ObjectKey(StorageClassFacts.KIND, "", name))
                            .map(KubeObject::tree);
        } catch (Problem reportedAsGap) {
            return Optional.empty();
        }
    }

    private synchronized Map<String, JsonNode> live() {
        if (live == null) {
            var read = new HashMap<String, JsonNode>();
            TargetInventory.readAll(
                    target.source(), StorageClassFacts.KIND, each -> read.put(each.name(), each.tree()));
            live = read;
        }
        return live;
    }
}
