package dev.jangada.restore.analysis;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.problem.Problem;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.ConsequenceType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the garbage collector and finalizers do when an object is deleted or recreated. Thread-safe. */
final class DeletionRules {
    /** The dependents that are named: those that hold data or run something. */
    private static final List<GroupKind> DEPENDENT_KINDS = List.of(
            RestoredKinds.PVC,
            Kinds.SECRET,
            Kinds.CONFIG_MAP,
            RestoredKinds.SERVICE,
            Kinds.DEPLOYMENT,
            Kinds.STATEFUL_SET,
            Kinds.DAEMON_SET,
            Kinds.JOB,
            Kinds.CRON_JOB);

    private static final Pattern BUILT_IN_FINALIZER =
            Pattern.compile("orphan|foregroundDeletion|kubernetes|([^/]+\\.)?(kubernetes|k8s)\\.io(/.*)?");

    private final TargetState state;
    private final List<NamespaceIndex<Dependent>> indexes;

    /** The direct and indirect dependents in each namespace, by the UID of their owner. The namespace "" has those of the whole cluster. */
    private final Map<String, Map<String, List<Dependent>>> byOwner = new HashMap<>();

    /** Why a kind could not be listed in a namespace. The dependents of the other kinds are named all the same. */
    private final Map<String, Problem> failures = new ConcurrentHashMap<>();

    private record Dependent(ObjectKey key, String uid, JsonNode owners, String volume) {}

    DeletionRules(TargetState state) {
        this.state = state;
        this.indexes = DEPENDENT_KINDS.stream()
                .map(kind -> new NamespaceIndex<>(state.target(), kind, DeletionRules::dependent))
                .toList();
    }

    private static Optional<Dependent> dependent(KubeObject object) {
        JsonNode tree = object.tree();
        JsonNode owners = tree.at("/metadata/ownerReferences");
        return owners.isEmpty()
                ? Optional.empty()
                : Optional.of(new Dependent(
                        object.key(),
                        object.uid(),
                        owners,
                        tree.at("/spec/volumeName").asText("")));
    }

    void analyze(Write write) {
        if (!write.removesObject()) {
            return;
        }
        GroupKind kind = write.kind();
        if (!write.isDelete()) {
            write.add(ConsequenceType.RECREATED);
        } else if (kind.equals(RestoredKinds.NAMESPACE) || kind.equals(RestoredKinds.CRD)) {
            write.add(ConsequenceType.CONTENTS_DELETED);
        }
        String finalizers = write.before()
                .at("/metadata/finalizers")
                .valueStream()
                .map(JsonNode::asText)
                .filter(name -> !BUILT_IN_FINALIZER.matcher(name).matches())
                .collect(Collectors.joining(", "));
        // The finalizers of a volume delete nothing, because it is set to Retain first.
        if (!finalizers.isEmpty() && !kind.equals(RestoredKinds.PV)) {
            write.add(ConsequenceType.FINALIZER_RUNS, finalizers);
        }
        // ObjectDeleter orphans the dependents when it recreates a StatefulSet or a custom resource.
        boolean orphans = !write.isDelete() && (kind.equals(Kinds.STATEFUL_SET) || Kinds.isThirdParty(kind));
        if (!orphans && (!write.namespace().isEmpty() || Kinds.isThirdParty(kind))) {
            for (Dependent dependent : dependents(write.namespace())
                    .getOrDefault(write.before().at("/metadata/uid").asText(), List.of())) {
                boolean isPvc = dependent.key().groupKind().equals(RestoredKinds.PVC);
                write.add(
                        isPvc ? ConsequenceType.PVC_DELETED_WITH_OWNER : ConsequenceType.DEPENDENT_DELETED,
                        dependent.key(),
                        dependent.volume());
            }
            Problem failure = failures.get(write.namespace());
            if (failure != null) {
                throw failure;
            }
        }
    }

    private synchronized Map<String, List<Dependent>> dependents(String namespace) {
        return byOwner.computeIfAbsent(namespace, _ -> {
            List<Dependent> all = indexes.stream()
                    .flatMap(index -> read(index, namespace).stream())
                    .toList();
            var ownersByUid = new HashMap<String, JsonNode>();
            all.forEach(dependent -> ownersByUid.put(dependent.uid(), dependent.owners()));
            var result = new HashMap<String, List<Dependent>>();
            for (Dependent dependent : all) {
                var ancestors = new HashSet<String>();
                addAncestors(dependent.key().namespace(), dependent.owners(), ownersByUid, ancestors);
                ancestors.forEach(uid ->
                        result.computeIfAbsent(uid, _ -> new ArrayList<>()).add(dependent));
            }
            return result;
        });
    }

    private List<Dependent> read(NamespaceIndex<Dependent> index, String namespace) {
        try {
            return namespace.isEmpty() ? index.all() : index.in(namespace);
        } catch (Problem problem) {
            failures.putIfAbsent(namespace, problem);
            return List.of();
        }
    }

    private void addAncestors(
            String namespace, JsonNode owners, Map<String, JsonNode> ownersByUid, Set<String> ancestors) {
        for (JsonNode owner : owners) {
            String uid = owner.path("uid").asText();
            if (ancestors.add(uid)) {
                addAncestors(
                        namespace,
                        ownersByUid.computeIfAbsent(uid, _ -> readOwners(namespace, owner)),
                        ownersByUid,
                        ancestors);
            }
        }
    }

    /** The owners of an owner that is in no index. The PVCs of Pods are ephemeral volumes, which go with every restart. */
    private JsonNode readOwners(String namespace, JsonNode owner) {
        GroupKind kind = Kinds.of(owner);
        if (DEPENDENT_KINDS.contains(kind) || kind.equals(Kinds.POD)) {
            return MissingNode.getInstance();
        }
        boolean namespaced =
                state.target().kind(kind).filter(ResourceKind::namespaced).isPresent();
        return state.live(new ObjectKey(
                        kind, namespaced ? namespace : "", owner.path("name").asText()))
                .at("/metadata/ownerReferences");
    }
}
