package dev.jangada.volumes.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.cluster.storage.PodTemplates;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.Selection;
import dev.jangada.volumes.database.DatabaseDump;
import dev.jangada.volumes.mount.Pods;
import dev.jangada.volumes.mount.TemporaryObjects;
import dev.jangada.volumes.mount.VolumeApi;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.stream.Stream;

/** The Pods and Pod templates whose annotations say what to back up. A template speaks for Pods that do not run during the backup. */
final class Workloads {
    private final NavigableSet<VolumeName> claims;
    private final Map<VolumeName, List<KubeObject>> users = new HashMap<>();
    private final Map<VolumeName, List<KubeObject>> templates = new HashMap<>();
    private final List<Annotated> annotated = new ArrayList<>();
    private final List<String> unlistedKinds = new ArrayList<>();

    /**
     * A Pod or workload that asks for a dump or lists volumes.
     *
     * @param claims those of its PVCs that are in the backup's selection
     */
    record Annotated(KubeObject object, List<VolumeName> claims) {
        boolean isPod() {
            return object.kind().equals(PodTemplates.POD.kind());
        }
    }

    /** @param claims the PVCs in the backup's selection */
    Workloads(VolumeApi api, Selection backup, NavigableSet<VolumeName> claims) {
        this.claims = claims;
        Selection namespaces = Selection.ALL.withNamespaces(backup.namespaces(), backup.exceptNamespaces());
        var _ = api.live().read(VolumeApi.POD, namespaces, pod -> {
            if (Pods.isUser(pod.tree())) {
                add(pod, users);
            } else if (!TemporaryObjects.isTemporary(pod.tree())) {
                addTemplate(pod);
            }
        });
        for (GroupKind kind : PodTemplates.WORKLOADS) {
            if (!api.listIfAllowed(kind, namespaces, this::addTemplate)) {
                unlistedKinds.add(kind.kind());
            }
        }
    }

    /** Old ReplicaSets, Jobs and Pods keep annotations that their owner no longer has. */
    private void addTemplate(KubeObject workload) {
        if (PodTemplates.controller(workload)
                .filter(owner -> PodTemplates.WORKLOADS.contains(owner.groupKind()))
                .isEmpty()) {
            add(workload, templates);
        }
    }

    private void add(KubeObject object, Map<VolumeName, List<KubeObject>> byClaim) {
        JsonNode tree = object.tree();
        Stream<VolumeName> named =
                PodTemplates.namedPvcs(tree).stream().map(claim -> new VolumeName(object.namespace(), claim));
        Stream<VolumeName> ofReplicas = tree.at("/spec/volumeClaimTemplates")
                .valueStream()
                .flatMap(template -> startingWith(object.namespace(), VolumeApi.name(template) + "-" + object.name()))
                .filter(claim -> PodTemplates.mounts(tree, claim.name()));
        List<VolumeName> used = Stream.concat(named.filter(claims::contains), ofReplicas)
                .distinct()
                .toList();
        used.forEach(
                name -> byClaim.computeIfAbsent(name, _ -> new ArrayList<>()).add(object));
        if (!hasEnded(tree)
                && (DatabaseDump.isIn(object)
                        || !ClaimSelector.requestedVolumes(tree).isEmpty())) {
            annotated.add(new Annotated(object, used));
        }
    }

    private Stream<VolumeName> startingWith(String namespace, String prefix) {
        return claims
                .subSet(new VolumeName(namespace, prefix), new VolumeName(namespace, prefix + Character.MAX_VALUE))
                .stream();
    }

    /** Whether a Pod or Job will never run again. */
    static boolean hasEnded(JsonNode object) {
        return PodTemplates.hasEnded(object) || PodTemplates.hasFinished(object);
    }

    /** The Pods that use a PVC, or wait for it. */
    List<KubeObject> users(VolumeName claim) {
        return users.getOrDefault(claim, List.of());
    }

    /** The workloads whose Pods mount a PVC when they run, and the finished Pods without a workload that did. */
    List<KubeObject> templates(VolumeName claim) {
        return templates.getOrDefault(claim, List.of());
    }

    /** Omits what has ended. */
    List<Annotated> annotated() {
        return annotated;
    }

    /** The kinds whose templates are unknown. */
    List<String> unlistedKinds() {
        return unlistedKinds;
    }
}
