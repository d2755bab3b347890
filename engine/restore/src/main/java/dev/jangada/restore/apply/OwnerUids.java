package dev.jangada.restore.apply;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.NeededStatus;
import dev.jangada.kube.model.sanitize.OwnerReferences;
import dev.jangada.kube.model.sanitize.OwnerReferences.Owner;
import dev.jangada.restore.Action;
import dev.jangada.restore.Plan;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.WrittenObjectIndex;
import dev.jangada.restore.source.SourceObjects;
import dev.jangada.restore.target.RestoreTarget;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The uids in the target of objects that others refer to: owners, and the PersistentVolumeClaims of volumes. */
public final class OwnerUids {

    private final Set<GroupKind> kinds;
    private final SourceObjects objects;
    private final RestoreTarget target;
    private final boolean sameCluster;
    private final UidTable uids = new UidTable();
    private final Set<String> newCustomResources = ConcurrentHashMap.newKeySet();

    /**
     * A table without uids.
     *
     * @param kinds the kinds that own others; only their uids, and those of claims, are kept
     * @param sameCluster whether objects are put back into the cluster that they are from, so that any owner there is theirs
     */
    OwnerUids(Set<GroupKind> kinds, SourceObjects objects, RestoreTarget target, boolean sameCluster) {
        this.kinds = kinds;
        this.objects = objects;
        this.target = target;
        this.sameCluster = sameCluster;
    }

    /**
     * The owners of an object in the target.
     *
     * @param references owner references, with the owners' uids
     * @param missing owners that are restored but do not exist
     */
    public record Owners(List<ObjectNode> references, List<ObjectKey> missing) {

        /** No owners, or none yet. */
        public static final Owners NONE = new Owners(List.of(), List.of());

        public Owners {
            references = List.copyOf(references);
            missing = List.copyOf(missing);
        }
    }

    /** Whether an object has owners in its own cluster. */
    public static boolean hasOwners(KubeObject live) {
        return live.tree().path("metadata").has("ownerReferences");
    }

    /** Adds the owners that existed when the plan was made, and those that an earlier run has created. */
    void load(Plan plan, Path journal) {
        if (kinds.isEmpty() && !Files.exists(journal)) {
            return;
        }
        try (WrittenObjectIndex written = WrittenObjectIndex.of(journal)) {
            plan.entries((entry, number) -> {
                if (!isKept(entry)) {
                    return;
                }
                // An object that is deleted and created again has another uid by the time it is needed.
                if (kinds.contains(entry.kind().groupKind())
                        && entry.updateStrategy()
                                .filter(UpdateStrategy.RECREATE::equals)
                                .isEmpty()) {
                    entry.live().ifPresent(live -> put(entry, live.uid()));
                }
                written.find(number).ifPresent(then -> put(entry, then.uid()));
            });
        }
    }

    private boolean isKept(PlanEntry entry) {
        GroupKind kind = entry.kind().groupKind();
        return kind.equals(RestoredKinds.PVC) || kinds.contains(kind);
    }

    /** The uid of the claim that a volume names, if this restore has written it. */
    Optional<String> ofClaim(JsonNode claimRef) {
        return uids.get(KeyHash.of(new ObjectKey(
                RestoredKinds.PVC,
                claimRef.path("namespace").asText(),
                claimRef.path("name").asText())));
    }

    /** Adds an object that was written. */
    void put(PlanEntry entry, String uid) {
        if (!uid.isEmpty() && isKept(entry)) {
            uids.put(KeyHash.of(entry.target()), uid);
            if (entry.action() == Action.CREATE
                    && NeededStatus.isCustom(entry.kind().groupKind())) {
                newCustomResources.add(uid);
            }
        }
    }

    /** The kind of the controller among some owners, if it is a custom resource that this restore has created. */
    Optional<ResourceKind> newOperatorKind(Owners owners) {
        return owners.references().stream()
                .filter(owner -> owner.path("controller").asBoolean()
                        && newCustomResources.contains(owner.path("uid").asText()))
                .findFirst()
                .flatMap(owner -> target.kind(new GroupKind(
                        owner.path("apiVersion").asText().replaceFirst("/.*", ""),
                        owner.path("kind").asText())));
    }

    /**
     * Finds the owners of an object.
     *
     * @param desired the object, with its owners in the annotation
     * @param source the object's key in the source
     * @throws ApiStatusException if the server refuses to show one of them
     */
    Owners of(KubeObject desired, ObjectKey source) throws ApiStatusException {
        var references = new ArrayList<ObjectNode>();
        var missing = new ArrayList<ObjectKey>();
        for (Owner owner : OwnerReferences.of(desired.tree())) {
            Optional<ResourceKind> kind = target.kind(owner.groupKind());
            ObjectKey original = objects.key(owner, source.namespace());
            boolean namespaced = kind.map(ResourceKind::namespaced)
                    .orElse(!original.namespace().isEmpty());
            var key = new ObjectKey(owner.groupKind(), namespaced ? desired.namespace() : "", owner.name());
            Optional<String> uid = sameCluster ? find(kind, key) : uids.get(KeyHash.of(key));
            if (uid.isPresent()) {
                ObjectNode reference = owner.fields().put("uid", uid.get());
                kind.ifPresent(found -> reference.put("apiVersion", found.apiVersion()));
                references.add(reference);
            } else if (!sameCluster && objects.isRestored(original)) {
                missing.add(key);
            }
        }
        return new Owners(references, missing);
    }

    private Optional<String> find(Optional<ResourceKind> kind, ObjectKey key) throws ApiStatusException {
        return kind.isEmpty()
                ? Optional.empty()
                : target.find(kind.get(), key.namespace(), key.name()).map(KubeObject::uid);
    }
}
