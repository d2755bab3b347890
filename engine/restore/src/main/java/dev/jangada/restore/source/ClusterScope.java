package dev.jangada.restore.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides which cluster-scoped objects are restored if only some namespaces are selected: those that the objects in these namespaces need.
 * That is the Namespaces themselves, the PersistentVolumes of their claims, the contents of their VolumeSnapshots, and the definitions,
 * classes and permissions that the target lacks. {@code --include-cluster-resources}, or selecting kinds by name, restores all others too. A restore of a
 * Helm release is limited to the objects of that release, in any scope.
 */
public final class ClusterScope {

    private final ObjectSource source;
    private final Selection selection;
    private final boolean onlyRequired;
    private final Predicate<ObjectKey> isRestored;
    private final Optional<ReleaseScope> release;
    private final boolean isCopy;
    private final RestoreOptions options;
    private @Nullable ClusterPermissions permissions;

    /**
     * The scope of one restore.
     *
     * @param isRestored whether a namespaced object of the source is restored
     */
    ClusterScope(ObjectSource source, RestoreOptions options, Predicate<ObjectKey> isRestored) {
        this.source = source;
        this.options = options;
        this.selection = options.selection();
        this.onlyRequired = !options.release().isEmpty()
                || (!selection.namespaces().isEmpty()
                        && selection.kinds().isEmpty()
                        && selection.clusterScoped()
                        && !options.has(RestoreFlag.INCLUDE_CLUSTER_RESOURCES)
                        && !options.has(RestoreFlag.VERBATIM));
        this.isRestored = isRestored;
        this.release = options.release().isEmpty() ? Optional.empty() : Optional.of(new ReleaseScope(source, options));
        this.isCopy = !options.namespaceMapping().isEmpty();
    }

    /** Whether only required cluster-scoped objects are restored. */
    public boolean onlyRequired() {
        return onlyRequired;
    }

    /** Whether the objects of a kind are only created if they are missing, because other namespaces may use them too. */
    public boolean onlyMissing(GroupKind kind) {
        return onlyRequired && (kind.equals(RestoredKinds.CRD) || isPermission(kind));
    }

    /** A release has its own permissions, which are restored like its other objects. */
    private boolean isPermission(GroupKind kind) {
        return release.isEmpty()
                && (kind.equals(RestoredKinds.CLUSTER_ROLE) || kind.equals(RestoredKinds.CLUSTER_ROLE_BINDING));
    }

    private synchronized ClusterPermissions permissions() {
        if (permissions == null) {
            permissions = new ClusterPermissions(source, options);
        }
        return permissions;
    }

    /** The ClusterRoleBindings of the source that give access to the selected namespaces, with nothing but those subjects. */
    public List<KubeObject> bindingsOfNamespaces() {
        if (!onlyMissing(RestoredKinds.CLUSTER_ROLE_BINDING)) {
            return List.of();
        }
        return permissions().bindings().stream()
                .map(binding -> {
                    ObjectNode tree = binding.tree();
                    tree.withArrayProperty("subjects")
                            .removeIf(subject -> !permissions().isSelected(subject));
                    return KubeObject.of(tree);
                })
                .toList();
    }

    /** The objects in the manifest of the restored Helm release; none for a copy, which does not get all of them. */
    public List<ObjectKey> listedByRelease() {
        return release.filter(_ -> !isCopy).map(ReleaseScope::listed).orElse(List.of());
    }

    /** Whether some objects of a kind may be restored. */
    public boolean mayInclude(ResourceKind kind) {
        if (!onlyRequired || kind.namespaced()) {
            return true;
        }
        if (kind.groupKind().equals(RestoredKinds.NAMESPACE)) {
            // The namespace of a release is created if it is missing, and is otherwise left alone.
            return release.isEmpty();
        }
        if (isPermission(kind.groupKind())) {
            return permissions().includesAny(kind.groupKind());
        }
        return release.filter(its -> !isCopy && its.has(kind)).isPresent()
                || kind.groupKind().equals(RestoredKinds.CRD)
                || kind.groupKind().equals(RestoredKinds.PV)
                || kind.groupKind().equals(VolumeSnapshots.CONTENT);
    }

    /** Whether an object that is selected by name and labels is restored. */
    public boolean includes(KubeObject object, ResourceKind kind) {
        if (!onlyRequired || kind.namespaced() || kind.groupKind().equals(RestoredKinds.NAMESPACE)) {
            return release.map(its -> kind.namespaced() && its.includes(object)).orElse(true);
        }
        if (release.filter(its -> !isCopy && its.includes(object)).isPresent()) {
            return true;
        }
        if (kind.groupKind().equals(RestoredKinds.PV)) {
            return isOfRestoredClaim(object);
        }
        if (kind.groupKind().equals(VolumeSnapshots.CONTENT)) {
            return isOfRestoredSnapshot(object);
        }
        if (isPermission(kind.groupKind())) {
            return permissions().includes(object.key());
        }
        return kind.groupKind().equals(RestoredKinds.CRD)
                && (release.filter(its -> its.installs(object)).isPresent() || definesRestoredKind(object));
    }

    private boolean isOfRestoredClaim(KubeObject volume) {
        JsonNode claimRef = volume.tree().path("spec").path("claimRef");
        var key = new ObjectKey(
                RestoredKinds.PVC,
                claimRef.path("namespace").asText(""),
                claimRef.path("name").asText(""));
        return selection.wantsNamespace(key.namespace())
                && isRestored.test(key)
                && source.kinds()
                        .find(RestoredKinds.PVC)
                        .flatMap(claims -> source.get(claims, key.namespace(), key.name()))
                        .map(claim ->
                                claim.tree().path("spec").path("volumeName").asText(""))
                        .filter(name -> name.isEmpty() || name.equals(volume.name()))
                        .isPresent();
    }

    private boolean isOfRestoredSnapshot(KubeObject content) {
        JsonNode reference = content.tree().path("spec").path("volumeSnapshotRef");
        var key = new ObjectKey(
                VolumeSnapshots.SNAPSHOT,
                reference.path("namespace").asText(""),
                reference.path("name").asText(""));
        return selection.wantsNamespace(key.namespace()) && isRestored.test(key);
    }

    private boolean definesRestoredKind(KubeObject definition) {
        return CustomResourceDefinitions.kind(definition)
                .flatMap(defined -> source.kinds().find(defined.groupKind()))
                .filter(kind -> kind.namespaced() && selection.wants(kind))
                .filter(kind -> source.findAny(kind, selection, _ -> true).isPresent())
                .isPresent();
    }
}
