package dev.jangada.kube.model.sanitize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/** Removes metadata that the API server assigns or controllers add, from objects of any kind. */
final class MetadataFields {

    private static final List<String> ASSIGNED = List.of(
            "uid",
            "selfLink",
            "resourceVersion",
            "creationTimestamp",
            "generation",
            "managedFields",
            "deletionTimestamp",
            "deletionGracePeriodSeconds",
            "clusterName",
            "initializers");

    /**
     * Annotations of controllers. kubectl's last-applied-configuration is kept, because the next {@code kubectl apply}
     * needs it to remove fields.
     */
    private static final List<String> NOTES = List.of(
            "deployment.kubernetes.io/revision",
            "deployment.kubernetes.io/revision-history",
            "deployment.kubernetes.io/desired-replicas",
            "deployment.kubernetes.io/max-replicas",
            "deprecated.daemonset.template.generation",
            "pv.kubernetes.io/bind-completed",
            "pv.kubernetes.io/bound-by-controller",
            "volume.kubernetes.io/selected-node",
            "volume.kubernetes.io/storage-provisioner",
            "volume.beta.kubernetes.io/storage-provisioner",
            "endpoints.kubernetes.io/last-change-trigger-time",
            "control-plane.alpha.kubernetes.io/leader",
            "autoscaling.alpha.kubernetes.io/conditions",
            "autoscaling.alpha.kubernetes.io/current-metrics");

    /** Finalizers that controllers add again; without their controller they would block deletion. */
    private static final Set<String> FINALIZERS = Set.of(
            "foregroundDeletion",
            "orphan",
            "kubernetes.io/pv-protection",
            "kubernetes.io/pvc-protection",
            "networking.k8s.io/service-cidr-finalizer",
            "service.kubernetes.io/load-balancer-cleanup",
            "batch.kubernetes.io/job-tracking",
            "customresourcecleanup.apiextensions.k8s.io",
            "snapshot.storage.kubernetes.io/pvc-as-source-protection",
            "snapshot.storage.kubernetes.io/volumesnapshot-as-source-protection",
            "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection",
            "snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection");

    private MetadataFields() {}

    static void sanitize(ObjectNode tree) {
        tree.remove("status");
        if (!(tree.path("metadata") instanceof ObjectNode metadata)) {
            return;
        }
        metadata.remove(ASSIGNED);
        if (tree.path("kind").asText().equals(SanitizedKinds.PERSISTENT_VOLUME_CLAIM.kind())) {
            Ownership.dropOwnersOfAStop(metadata);
        }
        Ownership.toAnnotation(metadata);
        if (metadata.path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(NOTES);
        }
        if (metadata.path("finalizers") instanceof ArrayNode finalizers) {
            finalizers.removeIf(finalizer -> FINALIZERS.contains(finalizer.asText()));
        }
        dropEmpty(metadata, "annotations", "labels", "finalizers");
    }

    /** Whether an object has annotations other than those of controllers. */
    static boolean hasOwnAnnotations(JsonNode metadata) {
        return metadata.path("annotations").properties().stream().anyMatch(each -> !NOTES.contains(each.getKey()));
    }

    /** Sets an annotation. Replaces the annotations if they are not a map, as in a damaged file. */
    static void annotate(ObjectNode metadata, String name, String value) {
        ObjectNode annotations = metadata.path("annotations") instanceof ObjectNode present
                ? present
                : metadata.putObject("annotations");
        annotations.put(name, value);
    }

    static void dropEmpty(ObjectNode parent, String... fields) {
        for (String field : fields) {
            if (parent.has(field) && parent.path(field).isEmpty()) {
                parent.remove(field);
            }
        }
    }
}
