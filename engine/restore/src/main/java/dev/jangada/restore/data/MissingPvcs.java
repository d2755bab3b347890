package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Predicate;

/**
 * The PVCs of a restore that the target lacks. A StatefulSet would create empty ones in their place, so it must not be written. Other
 * workloads simply wait for their PVCs. Thread-safe.
 */
public final class MissingPvcs {
    /** {@code NAMESPACE/NAME}, sorted so that the PVCs of one claim template are adjacent. */
    private final NavigableSet<String> paths = new ConcurrentSkipListSet<>();

    /** Those that no Pod may want yet, because they are bound for a moment before they have their data. */
    private volatile Set<ObjectKey> unprovisioned = Set.of();

    /** Sets the PVCs whose workloads must wait, whatever their kind. */
    public void setUnprovisioned(Set<ObjectKey> pvcs) {
        unprovisioned = Set.copyOf(pvcs);
    }

    /** Adds a PVC by its key in the target. */
    public void add(ObjectKey pvc) {
        paths.add(pvc.path());
    }

    /**
     * Why an object must not be written; empty unless it is a StatefulSet with a replica whose PVC is missing, or needs an unprovisioned PVC.
     *
     * @param isStillMissing checks a PVC again
     */
    public Optional<Reason> obstacle(KubeObject desired, Predicate<ObjectKey> isStillMissing) {
        for (ObjectKey pvc : unprovisioned) {
            if (pvc.namespace().equals(desired.namespace())
                    && VolumeUsers.startsPodsWithPvcs(desired.groupKind(), desired.tree())
                    && PodTemplates.mounts(desired.tree(), pvc.name())) {
                return Optional.of(Reason.of(RestoreMessage.AWAITS_PROVISIONING, pvc.path()));
            }
        }
        if (paths.isEmpty() || !desired.groupKind().kind().equals("StatefulSet")) {
            return Optional.empty();
        }
        JsonNode set = desired.tree();
        String namespace = desired.namespace();
        return set.at("/spec/volumeClaimTemplates")
                .valueStream()
                .map(template -> namespace + "/" + template.at("/metadata/name").asText() + "-" + desired.name() + "-")
                .flatMap(prefix -> paths.subSet(prefix, prefix + Character.MAX_VALUE).stream())
                .map(path -> new ObjectKey(RestoredKinds.PVC, namespace, path.substring(namespace.length() + 1)))
                .filter(pvc -> PodTemplates.belongsToReplica(set, pvc.name()) && isStillMissing.test(pvc))
                .findFirst()
                .map(pvc -> Reason.of(RestoreMessage.CREATES_EMPTY_PVC, pvc.path()));
    }
}
