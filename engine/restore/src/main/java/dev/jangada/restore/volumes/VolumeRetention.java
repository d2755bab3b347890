package dev.jangada.restore.volumes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.ResourcePath;
import dev.jangada.kube.cluster.client.ApiRequest;
import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.Glob;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.Json;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.model.sanitize.VolumeSnapshots;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.target.Requests;
import dev.jangada.restore.target.RestoreTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the storage keep a volume or snapshot when its object is deleted, by setting the policy Retain before that. */
public final class VolumeRetention {

    /** Deeper chains of owners are circular. */
    private static final int MAX_OWNER_DEPTH = 4;

    private final RestoreTarget target;
    private final Requests requests;

    /** For objects of one target. */
    public VolumeRetention(RestoreTarget target, Requests requests) {
        this.target = target;
        this.requests = requests;
    }

    /** Retains the volume or snapshot that an object is, or is bound to. Other kinds have none. */
    public void retain(ResourceKind kind, KubeObject object) throws ApiStatusException {
        if (kind.groupKind().equals(RestoredKinds.PV)) {
            retainVolume(object, object.tree().at("/spec/claimRef/uid").asText(""));
        } else if (kind.groupKind().equals(RestoredKinds.PVC)) {
            retainVolumeOf(object);
        } else if (kind.groupKind().equals(VolumeSnapshots.CONTENT)) {
            retainContent(kind, object);
        } else if (kind.groupKind().equals(VolumeSnapshots.SNAPSHOT)) {
            retainContentOf(object);
        }
    }

    /** Retains the volumes of the PVCs that a controller deletes after an entry is written, as the entry's consequences name them. */
    public void retainAffected(PlanEntry entry) throws ApiStatusException {
        for (Consequence consequence : entry.consequences()) {
            if (consequence.type().deletesPvcIndirectly()) {
                retainForDeletion(consequence.object());
            }
        }
    }

    /** Reads the PVC again, because it may have been bound since the plan was made. */
    private void retainForDeletion(ObjectKey key) throws ApiStatusException {
        Optional<ResourceKind> claims = target.kind(RestoredKinds.PVC);
        Optional<ResourceKind> volumes = target.kind(RestoredKinds.PV);
        if (claims.isEmpty() || volumes.isEmpty()) {
            return;
        }
        Optional<KubeObject> claim = target.findConfirmed(claims.get(), key.namespace(), key.name());
        String name = claim.map(found -> found.tree().at("/spec/volumeName").asText(""))
                .orElse("");
        Optional<KubeObject> volume = name.isEmpty() ? Optional.empty() : target.findConfirmed(volumes.get(), "", name);
        if (volume.isPresent()) {
            retainVolume(volume.get(), claim.orElseThrow().uid());
        }
    }

    private void retainContentOf(KubeObject snapshot) throws ApiStatusException {
        ObjectNode named = snapshot.tree();
        VolumeSnapshots.referToExistingSnapshot(named);
        String content = named.path("spec")
                .path("source")
                .path("volumeSnapshotContentName")
                .asText("");
        Optional<ResourceKind> contents = target.kind(VolumeSnapshots.CONTENT);
        if (!content.isEmpty() && contents.isPresent()) {
            Optional<KubeObject> found = target.findConfirmed(contents.get(), "", content);
            if (found.isPresent()) {
                retainContent(contents.get(), found.get());
            }
        }
    }

    /**
     * Makes the storage keep a snapshot when its VolumeSnapshotContent is deleted. The annotation says that no VolumeSnapshot needs the
     * content any more; without it the storage driver's sidecar never removes its finalizer.
     */
    private void retainContent(ResourceKind kind, KubeObject content) throws ApiStatusException {
        ObjectNode patch = Json.object();
        ObjectNode annotations =
                patch.putObject("metadata").put("uid", content.uid()).putObject("annotations");
        annotations.put("snapshot.storage.kubernetes.io/volumesnapshot-being-deleted", "yes");
        String policy = content.tree().path("spec").path("deletionPolicy").asText("Retain");
        if (!policy.equals("Retain")) {
            annotations.put(VolumeBodies.RECLAIM_POLICY, policy);
            patch.putObject("spec").put("deletionPolicy", "Retain");
        }
        patch(kind, content, patch);
    }

    private void patch(ResourceKind kind, KubeObject object, ObjectNode patch) throws ApiStatusException {
        var _ = requests.sendIdempotent(ApiRequest.of(
                "PATCH",
                ResourcePath.object(kind, "", object.name()) + Requests.QUERY,
                ApiRequest.MERGE_PATCH,
                Json.bytes(patch)));
    }

    /** Retains the volumes of all claims that the garbage collector deletes with an object, because the object owns them. */
    public void retainOwned(KubeObject owner) throws ApiStatusException {
        Optional<ResourceKind> claims = target.kind(RestoredKinds.PVC);
        if (claims.isEmpty() || owner.namespace().isEmpty()) {
            return;
        }
        var candidates = new ArrayList<KubeObject>();
        var _ = target.source()
                .read(
                        claims.get(),
                        Selection.ALL.withNamespaces(List.of(Glob.of(owner.namespace())), List.of()),
                        claim -> {
                            if (claim.tree().path("metadata").has("ownerReferences")) {
                                candidates.add(claim);
                            }
                        });
        for (KubeObject claim : candidates) {
            if (isOwnedBy(owner.uid(), claim, 0)) {
                retainVolumeOf(claim);
            }
        }
    }

    private boolean isOwnedBy(String uid, KubeObject object, int depth) throws ApiStatusException {
        for (JsonNode reference : object.tree().path("metadata").path("ownerReferences")) {
            if (reference.path("uid").asText().equals(uid)) {
                return true;
            }
            String apiVersion = reference.path("apiVersion").asText();
            int slash = apiVersion.indexOf('/');
            var kind = new GroupKind(
                    slash < 0 ? "" : apiVersion.substring(0, slash),
                    reference.path("kind").asText());
            Optional<ResourceKind> served = target.kind(kind);
            if (served.isPresent() && depth < MAX_OWNER_DEPTH) {
                Optional<KubeObject> owner = target.find(
                        served.get(),
                        served.get().namespaced() ? object.namespace() : "",
                        reference.path("name").asText());
                if (owner.isPresent() && isOwnedBy(uid, owner.get(), depth + 1)) {
                    return true;
                }
            }
        }
        return false;
    }

    private void retainVolumeOf(KubeObject claim) throws ApiStatusException {
        String volume = claim.tree().path("spec").path("volumeName").asText("");
        Optional<ResourceKind> volumes = target.kind(RestoredKinds.PV);
        if (!volume.isEmpty() && volumes.isPresent()) {
            Optional<KubeObject> found = target.findConfirmed(volumes.get(), "", volume);
            // A PVC that waits for its data names a volume that is still another PVC's.
            if (found.isPresent()
                    && found.get()
                            .tree()
                            .at("/spec/claimRef/name")
                            .asText(claim.name())
                            .equals(claim.name())) {
                retainVolume(found.get(), claim.uid());
            }
        }
    }

    private void retainVolume(KubeObject volume, String claimUid) throws ApiStatusException {
        Optional<ObjectNode> patch = VolumeBodies.retainPatch(volume, claimUid);
        Optional<ResourceKind> volumes = target.kind(RestoredKinds.PV);
        if (patch.isPresent() && volumes.isPresent()) {
            patch(volumes.get(), volume, patch.get());
        }
    }
}
