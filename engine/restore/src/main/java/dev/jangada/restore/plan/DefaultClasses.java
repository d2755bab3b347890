package dev.jangada.restore.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.RestoreFlag;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.source.DefaultMark;
import java.util.ArrayList;
import java.util.Optional;

/** Keeps a restored class from displacing the target's default. Of two defaults, Kubernetes gives new objects the newer one. */
final class DefaultClasses {

    private DefaultClasses() {}

    /** The consequence with which an object of the source loses its mark; empty if it has none, or keeps it. */
    static Optional<Consequence> keptDefault(PlanContext context, ResourceKind kind, KubeObject source) {
        if (ClassKind.of(kind.groupKind()).isEmpty() || context.options().has(RestoreFlag.VERBATIM)) {
            return Optional.empty();
        }
        JsonNode tree = source.tree();
        var defaults = new ArrayList<KubeObject>();
        if (DefaultMark.isSet(tree)) {
            // Each snapshot driver has a default of its own.
            TargetInventory.readAll(context.target().source(), kind.groupKind(), live -> {
                if (DefaultMark.isSet(live.tree()) && live.tree().path("driver").equals(tree.path("driver"))) {
                    defaults.add(live);
                }
            });
        }
        if (defaults.stream().anyMatch(live -> live.name().equals(source.name()))) {
            return Optional.empty();
        }
        return defaults.stream()
                .filter(live -> staysDefault(context, kind, live))
                .findFirst()
                .map(live -> new Consequence(ConsequenceType.DEFAULT_KEPT, source.key(), live.name()));
    }

    /** A restore that overwrites or prunes the present default takes the whole cluster back, as its user has asked. */
    private static boolean staysDefault(PlanContext context, ResourceKind kind, KubeObject live) {
        Optional<KubeObject> stored = context.objects().get(live.key());
        if (stored.isEmpty()) {
            return !(context.pruning().mayPrune(kind) && context.pruning().prunes(live));
        }
        ExistingPolicy existing = context.options().existing();
        return DefaultMark.isSet(stored.get().tree())
                || !context.objects().isRestored(live.key())
                || existing == ExistingPolicy.SKIP
                || existing == ExistingPolicy.MERGE;
    }
}
