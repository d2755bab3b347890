package dev.jangada.restore.plan;

import dev.jangada.kube.cluster.client.ApiStatusException;
import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.kube.model.sanitize.Sanitizer;
import dev.jangada.restore.Action;
import dev.jangada.restore.ExistingPolicy;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.UpdateStrategy;
import dev.jangada.restore.apply.NodePorts;
import dev.jangada.restore.apply.ObjectUpdater;
import dev.jangada.restore.apply.OwnerUids.Owners;
import dev.jangada.restore.target.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides what is done with an object that exists in the target. A running cluster is asked by a dry run whether it accepts that. */
final class ExistingObjectRules {

    /** Deleting one of these deletes the objects in it, or a volume. */
    private static final Set<GroupKind> NEVER_RECREATED =
            Set.of(RestoredKinds.NODE, RestoredKinds.NAMESPACE, RestoredKinds.CRD, RestoredKinds.PV, RestoredKinds.PVC);

    /** The server's words if the object itself is valid, but an immutable field differs. */
    private static final Pattern IMMUTABLE =
            Pattern.compile("immutable|may not change|updates to .* are forbidden", Pattern.DOTALL);

    /** Kinds of which the system creates objects in every cluster or namespace, before a user can. */
    private static final Set<GroupKind> CREATED_BY_SYSTEM =
            Set.of(RestoredKinds.NAMESPACE, new GroupKind("", "ServiceAccount"));

    private final PlanContext context;
    private final ResourceKind kind;
    private final VolumeRules volumes;

    ExistingObjectRules(PlanContext context, ResourceKind kind, VolumeRules volumes) {
        this.context = context;
        this.kind = kind;
        this.volumes = volumes;
    }

    /** What is done with an existing object, how, and why. */
    record Decision(Action action, Optional<UpdateStrategy> strategy, Optional<Reason> reason) {

        static Decision change(UpdateStrategy strategy) {
            return new Decision(Action.CHANGE, Optional.of(strategy), Optional.empty());
        }

        static Decision cannot(Reason reason) {
            return new Decision(Action.CANNOT, Optional.empty(), Optional.of(reason));
        }

        static Decision skip(RestoreMessage reason) {
            return new Decision(Action.SKIP, Optional.empty(), Optional.of(Reason.of(reason)));
        }
    }

    /**
     * Decides about an object.
     *
     * @param same whether the desired and the live object do not differ
     */
    Decision decide(KubeObject desired, KubeObject live, boolean same) {
        Decision decision = decideByOptions(desired, live, same);
        return decision.action() == Action.CHANGE ? checkWithServer(decision, desired, live) : decision;
    }

    private Decision decideByOptions(KubeObject desired, KubeObject live, boolean same) {
        Optional<Decision> decided = volumes.decideExisting(desired, live);
        if (decided.isPresent()) {
            return decided.get();
        }
        if (same) {
            return new Decision(Action.SAME, Optional.empty(), Optional.empty());
        }
        ExistingPolicy policy = context.options().existing();
        if (kind.groupKind().equals(RestoredKinds.NODE)) {
            return ObjectUpdater.wouldChangeNode(desired, live, policy != ExistingPolicy.SKIP)
                    ? Decision.change(UpdateStrategy.PATCH_NODE)
                    : Decision.skip(RestoreMessage.NODE_HAS_ITS_OWN);
        }
        return switch (policy) {
            case SKIP ->
                isAsSystemCreatesIt(live)
                        ? Decision.change(UpdateStrategy.REPLACE)
                        : Decision.skip(RestoreMessage.DIFFERS);
            case MERGE -> Decision.change(UpdateStrategy.MERGE);
            case REPLACE -> Decision.change(UpdateStrategy.REPLACE);
            case RECREATE ->
                Decision.change(
                        NEVER_RECREATED.contains(kind.groupKind()) ? UpdateStrategy.REPLACE : UpdateStrategy.RECREATE);
        };
    }

    /** Whether an object is still as the system has created it, so that replacing it loses nothing. */
    private boolean isAsSystemCreatesIt(KubeObject live) {
        return CREATED_BY_SYSTEM.contains(kind.groupKind())
                && context.sanitizer().apply(live) instanceof Sanitizer.LeftOut(Sanitizer.Reason reason)
                && reason == Sanitizer.Reason.MADE_BY_SYSTEM;
    }

    private Decision checkWithServer(Decision decision, KubeObject desired, KubeObject live) {
        UpdateStrategy strategy = decision.strategy().orElseThrow();
        Optional<ApiStatusException> refused = dryRun(strategy, desired, live);
        if (refused.isEmpty()) {
            return strategy == UpdateStrategy.RECREATE ? Decision.change(UpdateStrategy.REPLACE) : decision;
        }
        boolean invalid = refused.get().status() == Refusal.INVALID;
        // Only an object that cannot be replaced is deleted, and not one that the user may not change.
        if (strategy == UpdateStrategy.RECREATE && invalid) {
            return decision;
        }
        Reason reason = ObjectUpdater.reasonFor(strategy, refused.get(), desired);
        boolean recreatable = invalid
                && !NEVER_RECREATED.contains(kind.groupKind())
                && IMMUTABLE.matcher(String.join(" ", reason.arguments())).find();
        return Decision.cannot(
                recreatable
                        ? Reason.of(
                                RestoreMessage.REFUSED_AS_IMMUTABLE,
                                reason.arguments().getFirst())
                        : reason);
    }

    /** The server's refusal of an update; empty if it accepts it, cannot say, or there is no server. */
    private Optional<ApiStatusException> dryRun(UpdateStrategy strategy, KubeObject desired, KubeObject live) {
        if (context.dryRun().isEmpty()) {
            return Optional.empty();
        }
        try {
            var _ = context.dryRun().get().update(strategy, kind, desired, live, Owners.NONE);
            return Optional.empty();
        } catch (ApiStatusException failure) {
            return Refusal.isOfDryRunOnly(failure) || NodePorts.isReleased(failure, context.target(), context.objects())
                    ? Optional.empty()
                    : Optional.of(failure);
        }
    }
}
