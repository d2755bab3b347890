package dev.jangada.restore.plan;

import dev.jangada.kube.cluster.CustomResourceDefinitions;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.problem.NameList;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.apply.RequestBodies;
import dev.jangada.restore.data.MissingPvcs;
import dev.jangada.restore.source.RestoreOrder;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/** What the planners of single kinds find out for each other and for the plan's header. Safe for use by several threads. */
final class PlanFindings {
    private static final int MAX_NAMED_SYSTEM_OBJECTS = 10;

    private final Map<Sanitizer.Reason, LongAdder> leftOut = new ConcurrentHashMap<>();
    private final Map<GroupKind, ResourceKind> definedKinds = new ConcurrentHashMap<>();
    private final Map<GroupKind, Set<String>> definedVersions = new ConcurrentHashMap<>();
    private final Set<GroupKind> webhookConverted = ConcurrentHashMap.newKeySet();
    private final Set<GroupKind> ownerKinds = ConcurrentHashMap.newKeySet();
    private final LongAdder missingOwners = new LongAdder();
    private final Set<String> namespaces = ConcurrentHashMap.newKeySet();
    private final Set<ObjectKey> createdShared = ConcurrentHashMap.newKeySet();
    private final Set<ObjectKey> missingSystemObjects = ConcurrentHashMap.newKeySet();
    private final MissingPvcs missingPvcs = new MissingPvcs();
    private volatile boolean hasManagedFields;

    /** Counts an object of the source that is not restored. */
    void addLeftOut(Sanitizer.Reason reason) {
        leftOut.computeIfAbsent(reason, _ -> new LongAdder()).increment();
    }

    Map<Sanitizer.Reason, Long> leftOut() {
        var counts = new EnumMap<Sanitizer.Reason, Long>(Sanitizer.Reason.class);
        leftOut.forEach((reason, count) -> counts.put(reason, count.sum()));
        return counts;
    }

    /** Adds the kind of a CustomResourceDefinition that the plan creates or changes. */
    void addDefined(KubeObject definition) {
        CustomResourceDefinitions.kind(definition).ifPresent(kind -> {
            definedKinds.put(kind.groupKind(), kind);
            definedVersions.put(kind.groupKind(), CustomResourceDefinitions.versions(definition));
            if (CustomResourceDefinitions.isConvertedByWebhook(definition)) {
                addWebhookConverted(kind.groupKind());
            }
        });
    }

    /**
     * A kind that the target will serve when the plan is applied.
     *
     * @param preferred versions of the source, the best first
     * @return the kind at the first of these that will be served, else at another version; empty if no definition is planned
     */
    Optional<ResourceKind> definedKind(GroupKind kind, List<String> preferred) {
        Set<String> served = definedVersions.getOrDefault(kind, Set.of());
        return Optional.ofNullable(definedKinds.get(kind))
                .map(found -> preferred.stream()
                        .filter(served::contains)
                        .findFirst()
                        .map(found::atVersion)
                        .orElse(found));
    }

    /** The kinds of {@link #addDefined}. */
    Stream<ResourceKind> definedKinds() {
        return definedKinds.values().stream();
    }

    /** Adds a kind that a webhook converts between versions. */
    void addWebhookConverted(GroupKind kind) {
        webhookConverted.add(kind);
    }

    /** The order of kinds; final when all definitions are planned. */
    RestoreOrder order() {
        return new RestoreOrder(webhookConverted);
    }

    /** Adds a kind that owns other objects. */
    void addOwnerKind(GroupKind kind) {
        ownerKinds.add(kind);
    }

    Set<GroupKind> ownerKinds() {
        return ownerKinds;
    }

    /** Counts an object with an owner that is not restored. */
    void addMissingOwner() {
        missingOwners.increment();
    }

    long missingOwners() {
        return missingOwners.sum();
    }

    /** Adds a namespace of the target in which an object is created. */
    void addNamespace(String namespace) {
        namespaces.add(namespace);
    }

    Set<String> namespaces() {
        return namespaces;
    }

    /** Adds a class or ClusterRoleBinding that the plan creates, and ignores other objects. */
    void addCreated(ObjectKey key) {
        if (key.namespace().isEmpty()
                && (ClassKind.of(key.groupKind()).isPresent()
                        || key.groupKind().equals(RestoredKinds.CLUSTER_ROLE_BINDING))) {
            createdShared.add(key);
        }
    }

    boolean isCreated(ObjectKey key) {
        return createdShared.contains(key);
    }

    /** Looks whether an object of the source has {@code managedFields}. */
    void checkManagedFields(KubeObject source) {
        hasManagedFields = hasManagedFields || RequestBodies.containsText(source, "\"managedFields\"");
    }

    /** Whether any planned object has {@code managedFields}. */
    boolean hasManagedFields() {
        return hasManagedFields;
    }

    /** Adds an object of a system namespace that Kubernetes does not create by itself, and that the target lacks. */
    void addMissingSystemObject(ObjectKey key) {
        missingSystemObjects.add(key);
    }

    /** Names those objects. Secrets come first, because no installer can create them again. */
    Optional<Reason> systemObjectsNote() {
        int count = missingSystemObjects.size();
        List<ObjectKey> sorted = missingSystemObjects.stream()
                .sorted(Comparator.comparing(
                                (ObjectKey key) -> !key.groupKind().kind().equals("Secret"))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        String names = NameList.of(sorted, MAX_NAMED_SYSTEM_OBJECTS);
        return count == 0
                ? Optional.empty()
                : Optional.of(Reason.of(RestoreMessage.SYSTEM_OBJECTS_MISSING, Integer.toString(count), names));
    }

    /** The PVCs that cannot be restored; complete before other kinds are planned. */
    MissingPvcs missingPvcs() {
        return missingPvcs;
    }
}
