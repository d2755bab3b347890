package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.StorageClassFacts;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.transform.MappingType;
import java.util.Arrays;
import java.util.Optional;

/** The kinds of classes: cluster-scoped objects that others name, and that say which program serves those. */
@SuppressWarnings("ImmutableEnumChecker") // GroupKind is a record of strings.
enum ClassKind {
    STORAGE(StorageClassFacts.KIND, "/provisioner", Optional.of(MappingType.STORAGE_CLASS)),
    INGRESS(
            new GroupKind("networking.k8s.io", "IngressClass"),
            "/spec/controller",
            Optional.of(MappingType.INGRESS_CLASS)),
    PRIORITY(new GroupKind("scheduling.k8s.io", "PriorityClass"), "/value", Optional.of(MappingType.PRIORITY_CLASS)),
    RUNTIME(new GroupKind("node.k8s.io", "RuntimeClass"), "/handler", Optional.of(MappingType.RUNTIME_CLASS)),
    SNAPSHOT(new GroupKind("snapshot.storage.k8s.io", "VolumeSnapshotClass"), "/driver", Optional.empty());

    private final GroupKind kind;
    private final String meaning;
    private final Optional<MappingType> mapping;

    ClassKind(GroupKind kind, String meaning, Optional<MappingType> mapping) {
        this.kind = kind;
        this.meaning = meaning;
        this.mapping = mapping;
    }

    static Optional<ClassKind> of(GroupKind kind) {
        return Arrays.stream(values()).filter(each -> each.kind.equals(kind)).findFirst();
    }

    GroupKind kind() {
        return kind;
    }

    /** What a class stands for: its provisioner, controller, handler, driver or priority. */
    String meaning(JsonNode tree) {
        return tree.at(meaning).asText("");
    }

    Optional<MappingType> mapping() {
        return mapping;
    }
}
