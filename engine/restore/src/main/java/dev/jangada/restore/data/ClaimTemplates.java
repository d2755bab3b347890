package dev.jangada.restore.data;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.problem.Problem;
import java.util.Optional;
import java.util.function.BinaryOperator;

/**
 * Changes the claim templates of StatefulSets. They are immutable, so a StatefulSet is deleted without its Pods and PVCs, and created again
 * with its owners and field managers. Methods throw a {@link Problem} if the API server fails.
 */
public final class ClaimTemplates {

    private static final String TEMPLATES = "volumeClaimTemplates";

    private final TargetObjects objects;

    /** Makes no request yet. */
    public ClaimTemplates(LiveSource cluster) {
        this.objects = new TargetObjects(cluster);
    }

    /**
     * A workload with other storage classes in its claim templates; empty if it names none of the old ones.
     *
     * @param classes gives the new class for the name of a template and its present class
     */
    public static Optional<ObjectNode> withClasses(KubeObject workload, BinaryOperator<String> classes) {
        ObjectNode changed = workload.tree();
        for (JsonNode template : changed.path("spec").path(TEMPLATES)) {
            if (template.path("spec") instanceof ObjectNode spec && spec.hasNonNull("storageClassName")) {
                spec.put(
                        "storageClassName",
                        classes.apply(
                                template.at("/metadata/name").asText(),
                                spec.path("storageClassName").asText()));
            }
        }
        return Optional.of(changed).filter(tree -> !tree.equals(workload.tree()));
    }

    /** Whether the cluster would allow {@link #replace}. A policy can forbid the deletion, or be younger than the StatefulSet. */
    public boolean isAdmitted(ObjectNode set) {
        return DataFailure.asProblem(() -> objects.mayCreate(manifest(set))
                && objects.mayDelete(KubeObject.of(set).key()));
    }

    /**
     * Replaces a StatefulSet. The caller must have stored it, and repeats this after an interruption.
     *
     * @param set the result of {@link #withClasses}
     */
    public void replace(ObjectNode set) {
        KubeObject wanted = KubeObject.of(set);
        DataFailure.run(() -> {
            objects.find(wanted.key())
                    .filter(live -> live.uid().equals(wanted.uid()))
                    .ifPresent(old -> objects.deleteAlone(old, DataRun.DELETION_TIMEOUT));
            var _ = objects.create(manifest(set));
            objects.setManagers(wanted.key(), set.at("/metadata/managedFields"));
        });
    }

    private static ObjectNode manifest(ObjectNode set) {
        ObjectNode manifest = set.deepCopy();
        manifest.remove("status");
        manifest.withObjectProperty("metadata")
                .retain("namespace", "name", "labels", "annotations", "ownerReferences", "finalizers");
        return manifest;
    }
}
