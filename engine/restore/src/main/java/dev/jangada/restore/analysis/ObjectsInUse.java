package dev.jangada.restore.analysis;

import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.data.DataMarks;
import dev.jangada.restore.target.RestoreTarget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Finds the objects that an undo must not delete, because something that stays still uses them. Any Pod, workload, PVC or webhook keeps
 * what it names. An object of the restore that stays also keeps the rest of its application: see {@link #keepApplication}.
 */
public final class ObjectsInUse {

    private static final List<GroupKind> RUNNING = Stream.concat(PodTemplates.WORKLOADS.stream(), Stream.of(Kinds.POD))
            .distinct()
            .toList();

    /** They name or select the objects that they serve, which do not name them. */
    private static final List<GroupKind> SERVING = List.of(
            RestoredKinds.SERVICE,
            Usage.NETWORK_POLICY,
            Usage.BUDGET,
            RestoredKinds.HPA,
            new GroupKind("networking.k8s.io", "Ingress"),
            new GroupKind("gateway.networking.k8s.io", "HTTPRoute"),
            RestoredKinds.ROLE_BINDING,
            RestoredKinds.CLUSTER_ROLE_BINDING);

    private static final Set<GroupKind> MOUNTED = Set.of(RestoredKinds.PVC, Kinds.SECRET, Kinds.CONFIG_MAP);
    private static final int MAX_OWNERS = 8;

    private final RestoreTarget target;
    private final ObjectSource saved;
    private final Map<GroupKind, NamespaceIndex<Usage>> indexes = new HashMap<>();
    private final Map<ObjectKey, Optional<KubeObject>> owners = new HashMap<>();

    /** What is still to be deleted, by namespace. */
    private final Map<String, Set<ObjectKey>> deleted = new TreeMap<>();

    /** The owners whose deletion makes the garbage collector delete an object. */
    private final Map<ObjectKey, List<ObjectKey>> deletedWith = new HashMap<>();

    private final Set<ObjectKey> putBack = new TreeSet<>();
    private final Deque<ObjectKey> staying = new ArrayDeque<>();
    private final Set<ObjectKey> seen = new HashSet<>();
    private final Map<ObjectKey, Reason> kept = new HashMap<>();

    private ObjectsInUse(RestoreTarget target, ObjectSource saved) {
        this.target = target;
        this.saved = saved;
    }

    /**
     * The deletions of a plan that must not happen, with the reason. None if the plan is no undo, or the user insists.
     *
     * @param saved the source of the plan
     * @param hasFailed whether the entry with a number was tried in vain
     */
    public static Map<ObjectKey, Reason> of(
            Plan plan, ObjectSource saved, RestoreTarget target, IntPredicate hasFailed) {
        if (!plan.header().hasNote(RestoreMessage.UNDOES)
                || plan.header().options().has(RestoreFlag.FORCE)
                || plan.header().count(Action.DELETE) == 0) {
            return Map.of();
        }
        var inUse = new ObjectsInUse(target, saved);
        plan.entries((entry, number) -> inUse.add(entry, hasFailed.test(number)));
        return inUse.find();
    }

    private void add(PlanEntry entry, boolean hasFailed) {
        ObjectKey key = entry.target();
        if (hasFailed || !entry.action().writes()) {
            staying.add(key);
        } else if (entry.action() == Action.DELETE) {
            deleted.computeIfAbsent(key.namespace(), _ -> new TreeSet<>()).add(key);
            entry.consequences().stream()
                    .filter(each -> each.type() == ConsequenceType.DEPENDENT_DELETED
                            || each.type() == ConsequenceType.PVC_DELETED_WITH_OWNER)
                    .forEach(each -> deletedWith
                            .computeIfAbsent(each.object(), _ -> new ArrayList<>())
                            .add(key));
        } else if (RUNNING.contains(key.groupKind())) {
            putBack.add(key);
        }
    }

    private Map<ObjectKey, Reason> find() {
        seen.addAll(staying);
        List<Usage> users = users();
        for (ObjectKey key : putBack) {
            saved.find(key)
                    .ifPresent(before -> keepNamed(
                            Usage.of(before), before.tree().at("/spec/replicas").asInt(1)));
        }
        // A workload that is kept late keeps its Pods too, which may still use what its template no longer names.
        int before = -1;
        while (before < seen.size()) {
            before = seen.size();
            while (!staying.isEmpty()) {
                keepFor(staying.remove());
            }
            users.stream().filter(this::stays).forEach(user -> keepNamed(user, Integer.MAX_VALUE));
        }
        return kept;
    }

    /** The objects of the cluster that can use a deleted one, workloads before their Pods. */
    private List<Usage> users() {
        var users = new ArrayList<Usage>();
        for (String namespace : List.copyOf(deleted.keySet())) {
            if (!namespace.isEmpty()) {
                RUNNING.forEach(kind -> users.addAll(list(kind, namespace)));
            }
        }
        if (in("").anyMatch(key -> key.groupKind().kind().endsWith("Class"))) {
            RUNNING.forEach(kind -> users.addAll(list(kind, "")));
        }
        if (in("").anyMatch(key -> Set.of("PersistentVolume", "StorageClass")
                .contains(key.groupKind().kind()))) {
            users.addAll(list(RestoredKinds.PVC, ""));
        }
        if (deleted.keySet().stream()
                .flatMap(this::in)
                .anyMatch(key -> key.groupKind().equals(RestoredKinds.SERVICE))) {
            Kinds.API_EXTENSIONS.forEach(kind -> users.addAll(list(kind, "")));
        }
        users.removeIf(Usage::isIdle);
        return users;
    }

    /** A user may lack the permission for some kinds. Without the Pods, nothing shows that what they can mount is unused. */
    private List<Usage> list(GroupKind kind, String namespace) {
        NamespaceIndex<Usage> index = indexes.computeIfAbsent(
                kind, _ -> new NamespaceIndex<>(target, kind, object -> Optional.of(Usage.of(object))));
        try {
            return namespace.isEmpty() ? index.all() : index.in(namespace);
        } catch (Problem problem) {
            if (kind.equals(Kinds.POD)) {
                Reason unknown = Reason.of(RestoreMessage.USERS_UNKNOWN, String.valueOf(problem.getMessage()));
                in(namespace).filter(key -> MOUNTED.contains(key.groupKind())).forEach(key -> keep(key, unknown));
            }
            return List.of();
        }
    }

    /** Whether neither an object nor one of its controllers is deleted or put back. */
    private boolean stays(Usage user) {
        if (goes(user.key())
                || deletedWith.getOrDefault(user.key(), List.of()).stream().anyMatch(this::goes)) {
            return false;
        }
        Optional<ObjectKey> next = user.controller();
        for (int depth = 0; next.isPresent() && depth < MAX_OWNERS; depth++) {
            Optional<ResourceKind> kind = target.kind(next.get().groupKind());
            if (kind.isEmpty()) {
                return true;
            }
            var owner = new ObjectKey(
                    next.get().groupKind(),
                    kind.get().namespaced() ? user.key().namespace() : "",
                    next.get().name());
            try {
                if (goes(owner) || owners.computeIfAbsent(owner, this::get).isEmpty()) {
                    return false;
                }
            } catch (Problem unreadable) {
                return true;
            }
            next = owners.getOrDefault(owner, Optional.empty()).flatMap(PodTemplates::controller);
        }
        return true;
    }

    private boolean goes(ObjectKey key) {
        return isDeleted(key) || putBack.contains(key);
    }

    /** Keeps what an object of the plan needs, now that it stays. */
    private void keepFor(ObjectKey key) {
        keepOwners(key, key);
        boolean isUsed = kept.containsKey(key);
        // Settings that nothing uses need nothing.
        boolean isSetting =
                key.groupKind().equals(Kinds.CONFIG_MAP) || key.groupKind().equals(Kinds.SECRET);
        if (isUsed || !isSetting) {
            Optional<KubeObject> live = get(key);
            if (live.isEmpty()) {
                return;
            }
            Usage usage = Usage.of(live.get());
            if (!usage.isIdle()) {
                keepNamed(usage, Integer.MAX_VALUE);
                if (isUsed || RUNNING.contains(key.groupKind()) || Kinds.isThirdParty(key.groupKind())) {
                    keepApplication(usage, Usage.words(live.get()));
                }
            }
        }
        Reason filled = Reason.of(RestoreMessage.NOT_EMPTY, key.toString());
        keep(new ObjectKey(RestoredKinds.NAMESPACE, "", key.namespace()), filled);
        target.kind(key.groupKind())
                .ifPresent(kind -> keep(new ObjectKey(RestoredKinds.CRD, "", kind.resourceName()), filled));
    }

    /** @param replicas a StatefulSet uses the PVCs of so many Pods */
    private void keepNamed(Usage user, int replicas) {
        user.references().forEach(used -> keep(used, user.key()));
        for (String prefix : user.claimPrefixes()) {
            Stream.concat(in(user.key().namespace()), List.copyOf(deletedWith.keySet()).stream())
                    .filter(key -> key.groupKind().equals(RestoredKinds.PVC)
                            && key.namespace().equals(user.key().namespace())
                            && key.name().startsWith(prefix))
                    .filter(pvc -> {
                        String ordinal = pvc.name().substring(prefix.length());
                        return ordinal.matches("\\d{1,9}") && Integer.parseInt(ordinal) < replicas;
                    })
                    .forEach(pvc -> keep(pvc, user.key()));
        }
    }

    /**
     * Keeps what makes an object work although it does not refer to it: the Services that its settings mention, the workloads behind a
     * Service, and the Services, routes, policies, autoscalers and role bindings that are there for it.
     */
    private void keepApplication(Usage user, Set<String> words) {
        ObjectKey key = user.key();
        if (key.namespace().isEmpty()) {
            return;
        }
        // Only its operator knows which kinds the fields of a custom resource name.
        in(key.namespace())
                .filter(other -> words.contains(other.name())
                        && (other.groupKind().equals(RestoredKinds.SERVICE) || Kinds.isThirdParty(key.groupKind())))
                .forEach(other -> keep(other, key));
        for (GroupKind kind : SERVING) {
            deletedOf(kind, kind.equals(RestoredKinds.CLUSTER_ROLE_BINDING) ? "" : key.namespace())
                    .filter(other -> other.selects(user) || other.references().contains(key))
                    .forEach(other -> keep(other.key(), key));
        }
        if (key.groupKind().equals(RestoredKinds.SERVICE)) {
            RUNNING.stream()
                    .flatMap(kind -> deletedOf(kind, key.namespace()))
                    .filter(user::selects)
                    .forEach(workload -> keep(workload.key(), key));
        }
    }

    private Stream<Usage> deletedOf(GroupKind kind, String namespace) {
        return in(namespace).anyMatch(key -> key.groupKind().equals(kind))
                ? list(kind, namespace).stream().filter(usage -> isDeleted(usage.key()))
                : Stream.empty();
    }

    private void keep(ObjectKey used, ObjectKey user) {
        keepOwners(used, user);
        keep(used, Reason.of(RestoreMessage.STILL_USED, user.toString()));
    }

    private void keepOwners(ObjectKey dependent, ObjectKey user) {
        deletedWith
                .getOrDefault(dependent, List.of())
                .forEach(owner -> keep(owner, Reason.of(RestoreMessage.STILL_USED, user.toString())));
    }

    private void keep(ObjectKey key, Reason reason) {
        if (isDeleted(key) && !waitsForData(key)) {
            deleted.getOrDefault(key.namespace(), Set.of()).remove(key);
            kept.put(key, reason);
            if (seen.add(key)) {
                staying.add(key);
            }
        }
    }

    /** Such a PVC is of no use to its Pods, and the undo is the way to give it up. */
    private boolean waitsForData(ObjectKey key) {
        return key.groupKind().equals(RestoredKinds.PVC)
                && get(key).filter(DataMarks::isHelper).isPresent();
    }

    private boolean isDeleted(ObjectKey key) {
        return deleted.getOrDefault(key.namespace(), Set.of()).contains(key);
    }

    private Stream<ObjectKey> in(String namespace) {
        return List.copyOf(deleted.getOrDefault(namespace, Set.of())).stream();
    }

    private Optional<KubeObject> get(ObjectKey key) {
        return target.kind(key.groupKind()).flatMap(kind -> target.get(kind, key.namespace(), key.name()));
    }
}
