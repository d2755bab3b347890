package dev.jangada.restore.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.transform.NamespaceMapping;
import dev.jangada.restore.PlanWriter;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.source.SourceObjects;
import java.util.Optional;

/** Plans the namespaces and classes that restored objects need, that the target lacks, and that the user has not selected. */
final class RequiredObjects {

    private final PlanContext context;

    RequiredObjects(PlanContext context) {
        this.context = context;
    }

    /** Plans the classes that restored objects name. Without them a claim gets no volume, a pod is refused, an Ingress is not served. */
    void planClasses(PlanWriter.Block block) {
        if (!context.objects().clusterScope().onlyRequired()) {
            return;
        }
        context.dependencies().objects().keySet().stream()
                .filter(key -> ClassKind.of(key.groupKind()).isPresent()
                        && !context.findings().isCreated(key))
                .forEach(key -> {
                    Optional<ResourceKind> missing = context.target()
                            .kind(key.groupKind())
                            .filter(context.options().selection()::wants)
                            .filter(kind ->
                                    context.target().get(kind, "", key.name()).isEmpty());
                    Optional<KubeObject> source = context.objects().get(key);
                    if (missing.isPresent() && source.isPresent()) {
                        planner(missing.get(), block, Optional.of(RestoreMessage.NEEDED))
                                .plan(source.get());
                    }
                });
    }

    /**
     * Plans the namespaces in which objects are created. One that the source does not have is created with nothing but its name.
     *
     * @param selected whether Namespaces are a selected kind, so that those of the source are planned already
     */
    void planNamespaces(PlanWriter.Block block, boolean selected) {
        context.findings().namespaces().forEach(NamespaceMapping::requireName);
        Optional<ResourceKind> kind = context.target().kind(RestoredKinds.NAMESPACE);
        if (kind.isEmpty()) {
            return;
        }
        context.findings().namespaces().stream()
                .filter(name -> !context.inventory().hasNamespace(name))
                .map(name -> new ObjectKey(
                        RestoredKinds.NAMESPACE, "", context.options().originalNamespace(name)))
                .filter(original -> !selected || !context.objects().isRestored(original))
                .sorted()
                .forEach(original -> planner(kind.get(), block, Optional.empty())
                        .plan(context.objects()
                                .get(original)
                                .orElseGet(() -> SourceObjects.emptyNamespace(original.name()))));
    }

    private KindPlanner planner(ResourceKind kind, PlanWriter.Block block, Optional<RestoreMessage> reason) {
        return new KindPlanner(context, kind, LiveIndex.empty(), block, block, reason);
    }
}
