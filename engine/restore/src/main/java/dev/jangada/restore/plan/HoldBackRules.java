package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.OwnerReferences;
import dev.jangada.kube.model.transform.WorkloadSuspension;
import dev.jangada.restore.Action;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoreOptions;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.analysis.ConsequenceAnalyzer;
import dev.jangada.restore.analysis.Kinds;
import dev.jangada.restore.analysis.UsedObjects;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.consequence.Handling;
import dev.jangada.restore.data.VolumeUsers;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Keeps a restore from starting anything in a state that is known to be wrong: workloads stay stopped, and other objects that act by
 * themselves are omitted. PVCs, ConfigMaps and Secrets must be planned before workloads, and those before custom resources. Thread-safe.
 */
final class HoldBackRules {
    private static final Set<String> ACTIVE_KINDS = Set.of("Pod", "Service", "Ingress");

    private final RestoreOptions options;
    private final SourceObjects objects;
    private final RestoreTarget target;
    private final ConsequenceAnalyzer consequences;
    /** The objects of the target that nothing may begin to use. */
    private final Set<ObjectKey> unsafe = ConcurrentHashMap.newKeySet();
    /** The PVCs among them by {@code NAMESPACE/NAME}, so that those of one claim template are adjacent. */
    private final NavigableMap<String, ObjectKey> unsafePvcs = new ConcurrentSkipListMap<>();
    /** The unsafe object that the operator of a custom resource would use, by the key of that resource in the source. */
    private final Map<ObjectKey, ObjectKey> usedByOperator = new ConcurrentHashMap<>();

    private final Map<String, Function<ObjectKey, VolumeUsers>> users = new HashMap<>();

    HoldBackRules(
            RestoreOptions options, SourceObjects objects, RestoreTarget target, ConsequenceAnalyzer consequences) {
        this.options = options;
        this.objects = objects;
        this.target = target;
        this.consequences = consequences;
    }

    /**
     * Why a workload is restored stopped; empty if it is not, or the object is no workload.
     *
     * @param dangers what is known about the workload itself
     */
    Optional<Consequence> stop(ResourceKind kind, KubeObject desired, List<Consequence> dangers) {
        if (!options.holdsBack() || !WorkloadSuspension.canStop(kind.groupKind())) {
            return Optional.empty();
        }
        return cause(desired, dangers)
                .filter(_ -> isStopped(stopped(desired)))
                .filter(_ -> target.get(kind, desired.namespace(), desired.name())
                        .filter(live -> VolumeUsers.isActive(live)
                                || (options.existing() == ExistingPolicy.SKIP && !isStopped(live)))
                        .isEmpty())
                .map(cause -> marker(ConsequenceType.HELD_STOPPED, desired.key(), cause));
    }

    /** A workload as it is restored when it is held back. */
    static KubeObject stopped(KubeObject workload) {
        ObjectNode tree = workload.tree();
        WorkloadSuspension.stopAll().apply(workload.key(), tree);
        return KubeObject.of(tree);
    }

    private static boolean isStopped(KubeObject workload) {
        return WorkloadSuspension.isStopped(workload.groupKind(), workload.tree());
    }

    /** Records the owners of a Pod or workload of the source that uses an unsafe object, even if it is not restored itself. */
    void onSource(KubeObject source) {
        if (!unsafe.isEmpty()
                && (WorkloadSuspension.canStop(source.groupKind())
                        || source.groupKind().equals(PodTemplates.POD))) {
            String namespace = options.namespaceMapping().getOrDefault(source.namespace(), source.namespace());
            unsafeUse(namespace, source.tree()).ifPresent(used -> addOwners(source, used));
        }
    }

    private void addOwners(KubeObject source, ObjectKey used) {
        OwnerReferences.of(source.tree())
                .forEach(owner -> usedByOperator.putIfAbsent(objects.key(owner, source.namespace()), used));
    }

    /**
     * Records an object that the target will have.
     *
     * @param dangers what is known about the object itself, with the result of {@link #stop}
     * @return the entry that replaces the draft, if the object must not be written
     */
    Optional<PlanEntry> instead(PlanEntry draft, KubeObject source, KubeObject desired, List<Consequence> dangers) {
        if (!options.holdsBack()) {
            return Optional.empty();
        }
        GroupKind kind = draft.kind().groupKind();
        boolean isUnsafe = has(dangers, Handling.STOP);
        if (isUnsafe && getsContent(draft)) {
            unsafe.add(draft.target());
            addOwners(source, draft.target());
            if (kind.equals(RestoredKinds.PVC)) {
                unsafePvcs.put(draft.target().path(), draft.target());
            }
        }
        if (!draft.action().writes()) {
            return Optional.empty();
        }
        if (has(dangers, Handling.OMIT)) {
            return Optional.of(omitted(draft, dangers, draft.target()));
        }
        if (WorkloadSuspension.canStop(kind)) {
            // One that runs already is not stopped, but must not get a dangerous template.
            boolean staysStopped = dangers.stream().anyMatch(each -> each.type() == ConsequenceType.HELD_STOPPED);
            return isUnsafe && !staysStopped && VolumeUsers.isActive(desired)
                    ? Optional.of(omitted(draft, dangers, draft.target()))
                    : Optional.empty();
        }
        if (Kinds.isThirdParty(kind)
                || ACTIVE_KINDS.contains(kind.kind())
                || kind.group().startsWith("gateway.")) {
            return cause(desired, dangers)
                    .or(() -> Optional.ofNullable(usedByOperator.get(source.key())))
                    .filter(_ -> isUnsafe || draft.action() == Action.CREATE)
                    .map(cause -> omitted(draft, dangers, cause));
        }
        return (isUnsafe ? runningUser(draft.target()) : Optional.<ObjectKey>empty())
                .map(user -> withoutWrite(Action.CANNOT, draft, dangers.stream())
                        .reason(Reason.of(RestoreMessage.DANGER_IN_USE, user.toString()))
                        .build());
    }

    /** Whether the target will have what the source has, or for a PVC at least the same volume. */
    static boolean getsContent(PlanEntry entry) {
        return entry.action() != Action.SKIP
                || (entry.kind().groupKind().equals(RestoredKinds.PVC)
                        && !entry.hasReason(RestoreMessage.PVC_HAS_OTHER_VOLUME));
    }

    private Optional<ObjectKey> runningUser(ObjectKey object) {
        return object.groupKind().equals(RestoredKinds.PVC)
                ? usersIn(object.namespace()).apply(object).running().reversed().stream()
                        .map(KubeObject::key)
                        .findFirst()
                : consequences.podThatUses(object);
    }

    /** PVCs are planned in the order of their namespaces, so only the current one is kept in memory. */
    private synchronized Function<ObjectKey, VolumeUsers> usersIn(String namespace) {
        users.keySet().retainAll(Set.of(namespace));
        return users.computeIfAbsent(namespace, _ -> VolumeUsers.inNamespace(target.source(), namespace));
    }

    /** The object itself, or one that it uses. */
    private Optional<ObjectKey> cause(KubeObject desired, List<Consequence> dangers) {
        if (has(dangers, Handling.STOP)) {
            return Optional.of(desired.key());
        }
        return unsafe.isEmpty() ? Optional.empty() : unsafeUse(desired.namespace(), desired.tree());
    }

    private Optional<ObjectKey> unsafeUse(String namespace, JsonNode object) {
        Stream<ObjectKey> ofTemplates = object.at("/spec/volumeClaimTemplates")
                .valueStream()
                .map(template -> namespace + "/" + template.at("/metadata/name").asText() + "-"
                        + object.at("/metadata/name").asText() + "-")
                .flatMap(prefix -> unsafePvcs.subMap(prefix, prefix + Character.MAX_VALUE).values().stream())
                .filter(pvc -> PodTemplates.mounts(object, pvc.name()));
        return Stream.concat(UsedObjects.of(namespace, object).stream().filter(unsafe::contains), ofTemplates)
                .min(ObjectKey::compareTo);
    }

    private static boolean has(List<Consequence> dangers, Handling handling) {
        return dangers.stream().anyMatch(danger -> danger.type().handling() == handling);
    }

    private static PlanEntry omitted(PlanEntry draft, List<Consequence> dangers, ObjectKey cause) {
        Consequence marker = marker(ConsequenceType.HELD_OMITTED, draft.target(), cause);
        return withoutWrite(Action.SKIP, draft, Stream.concat(dangers.stream(), Stream.of(marker)))
                .reason(Reason.of(RestoreMessage.HELD_BACK))
                .build();
    }

    private static PlanEntry.Builder withoutWrite(Action action, PlanEntry draft, Stream<Consequence> why) {
        return PlanEntry.builder(action, draft.kind(), draft.source(), draft.target())
                .live(draft.live())
                .consequences(why.toList());
    }

    private static Consequence marker(ConsequenceType type, ObjectKey object, ObjectKey cause) {
        return new Consequence(type, object, cause.equals(object) ? "" : cause.toString());
    }
}
