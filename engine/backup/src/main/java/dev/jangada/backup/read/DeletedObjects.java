package dev.jangada.backup.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.backup.format.BackedUpKind;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KindContent;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSink;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.SanitizeOptions;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.DrillNamespaces;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.Problem;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the namespaces that have lost something between two backups. Only directories and the missing objects are read. */
public final class DeletedObjects {
    /** Fewer missing objects are everyday work. */
    public static final int MIN_SIGNIFICANT = 10;

    private static final GroupKind NAMESPACE = new GroupKind("", "Namespace");
    private static final GroupKind PVC = new GroupKind("", "PersistentVolumeClaim");

    /** Kinds whose objects come and go in normal operation. They are often the largest lists too. */
    private static final Set<GroupKind> SHORT_LIVED = Set.of(
            new GroupKind("", "Pod"),
            new GroupKind("", "Endpoints"),
            new GroupKind("", "Node"),
            new GroupKind("apps", "ReplicaSet"),
            new GroupKind("apps", "ControllerRevision"),
            new GroupKind("batch", "Job"),
            new GroupKind("discovery.k8s.io", "EndpointSlice"));

    /** Calico keeps an IPAM handle for each Pod, without an owner reference. */
    private static final String CALICO_IPAM_HANDLES = "ipamhandles.crd.projectcalico.org";

    private static final Sanitizer SANITIZER = new Sanitizer(SanitizeOptions.NONE, _ -> true);

    /** What a namespace has lost. */
    public enum Loss {
        /** It is gone, or being deleted. */
        NAMESPACE,
        /** A PVC or {@link #MIN_SIGNIFICANT} other objects; or any, if it was deleted and created again. */
        OBJECTS
    }

    private DeletedObjects() {}

    /**
     * Compares two backups.
     *
     * @param namespaces those that are known to have had a loss, which lasts while any object is missing. If there are none, all are compared,
     *     but for speed only in PVCs and in kinds that have fewer objects now
     * @return by namespace
     * @throws Problem if one of the backups is damaged
     */
    public static SortedMap<String, Loss> between(
            BackupSource before, BackupSource after, Collection<String> namespaces) {
        Selection selection =
                Selection.ALL.withNamespaces(namespaces.stream().map(Glob::of).toList(), List.of());
        var losses = new TreeMap<String, Loss>();
        var counts = new HashMap<String, Integer>();
        for (BackedUpKind stored : before.manifest().kinds()) {
            ResourceKind kind = stored.kind();
            Optional<KindContent> now = after.content(kind);
            if (stored.objects() == 0 || (now.isPresent() && now.equals(before.content(kind)))) {
                continue;
            }
            boolean isPvc = kind.groupKind().equals(PVC);
            boolean hasFewer =
                    now.map(content -> content.objects() < stored.objects()).orElse(true);
            if (kind.groupKind().equals(NAMESPACE)) {
                missing(before, after, kind, selection, gone -> losses.put(gone.name(), Loss.NAMESPACE));
            } else if (kind.namespaced() && isCompared(kind) && (isPvc || hasFewer || !namespaces.isEmpty())) {
                missing(
                        before,
                        after,
                        kind,
                        selection,
                        gone -> counts.merge(gone.namespace(), isPvc ? MIN_SIGNIFICANT : 1, Integer::sum));
            }
        }
        counts.forEach((namespace, count) -> {
            if (count >= MIN_SIGNIFICANT || !namespaces.isEmpty() || isRecreated(before, after, namespace)) {
                losses.putIfAbsent(namespace, Loss.OBJECTS);
            }
        });
        return losses;
    }

    private static boolean isRecreated(BackupSource before, BackupSource after, String namespace) {
        return !uid(before, namespace).equals(uid(after, namespace));
    }

    private static Optional<JsonNode> uid(BackupSource backup, String namespace) {
        return backup.kinds()
                .find(NAMESPACE)
                .flatMap(kind -> backup.get(kind, "", namespace))
                .map(object -> object.tree().at("/metadata/uid"));
    }

    private static void missing(
            BackupSource before,
            BackupSource after,
            ResourceKind kind,
            Selection selection,
            Consumer<KubeObject> found) {
        boolean isNamespace = kind.groupKind().equals(NAMESPACE);
        boolean isKindGone = after.kinds().find(kind.groupKind()).isEmpty()
                && after.manifest().complete()
                && after.manifest().selection().isAll();
        var hashes = new HashMap<NamespacedName, byte[]>();
        after.hashes(kind, hashes::put);
        var _ = before.read(kind, selection, new ObjectSink() {
            @Override
            public boolean needs(NamespacedName name, byte[] sha256) {
                // A namespace that has changed may be terminating.
                return isNamespace ? !Arrays.equals(sha256, hashes.get(name)) : !hashes.containsKey(name);
            }

            @Override
            public void accept(KubeObject object) {
                boolean remains = after.get(kind, object.namespace(), object.name())
                        .filter(now -> !isNamespace || !isBeingDeleted(now))
                        .isPresent();
                if (!remains
                        && !(isNamespace ? isLeaving(object) : isManaged(object))
                        && (isKindGone || after.wouldHold(kind.groupKind(), object.namespace(), object.name()))) {
                    found.accept(object);
                }
            }
        });
    }

    /** Whether the objects of a kind usually stay until a person deletes them. Namespaces are compared separately. */
    public static boolean isCompared(ResourceKind kind) {
        return !kind.groupKind().equals(NAMESPACE)
                && !SHORT_LIVED.contains(kind.groupKind())
                && !Sanitizer.isTransient(kind.groupKind())
                && !kind.resourceName().equals(CALICO_IPAM_HANDLES);
    }

    /** Whether something else decides how long an object exists: its owner, the control plane, its PVC, or the history limit of Helm. */
    public static boolean isManaged(KubeObject object) {
        JsonNode tree = object.tree();
        // A PVC that its StatefulSet has deleted counts, because its data is gone.
        boolean isPvc = object.kind().equals(PVC.kind());
        return tree.path("metadata")
                        .path("ownerReferences")
                        .valueStream()
                        .anyMatch(
                                owner -> !(isPvc && owner.path("kind").asText().equals("StatefulSet")))
                || isBeingDeleted(object)
                || tree.path("spec").has("claimRef")
                || tree.path("type").asText().equals("helm.sh/release.v1")
                || SANITIZER.derivedReason(object).isPresent();
    }

    /** Whether it is no loss if a namespace is gone later: it is being deleted, or belongs to a drill. */
    public static boolean isLeaving(KubeObject namespace) {
        return isBeingDeleted(namespace) || DrillNamespaces.includes(namespace.name());
    }

    public static boolean isBeingDeleted(KubeObject object) {
        return object.tree().path("metadata").hasNonNull("deletionTimestamp");
    }
}
