package dev.jangada.restore.plan;

import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.ObjectKey;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.restore.PlanEntry;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.RestoredKinds;
import dev.jangada.restore.consequence.Consequence;
import dev.jangada.restore.consequence.ConsequenceType;
import dev.jangada.restore.consequence.Handling;
import dev.jangada.restore.source.DesiredState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Changes the objects of one kind on their way, and finds their dangers, before they are compared with the target. One object at a time. */
final class ObjectPreparation {
    private final PlanContext context;
    private final ResourceKind kind;
    private List<Consequence> adjustments = List.of();
    private List<Consequence> dangers = List.of();

    ObjectPreparation(PlanContext context, ResourceKind kind) {
        this.context = context;
        this.kind = kind;
    }

    /** How the current object is changed on its way. */
    List<Consequence> adjustments() {
        return adjustments;
    }

    /** What is known to be dangerous about the current object, whatever is done with it. */
    List<Consequence> dangers() {
        return dangers;
    }

    /** Begins with the next object. */
    DesiredState.Result desiredState(KubeObject source) {
        Optional<List<Consequence>> omissions = context.helmCopies().omissions(source);
        adjustments = Stream.concat(
                        omissions.orElse(List.of()).stream(),
                        Stream.of(
                                        DefaultClasses.keptDefault(context, kind, source),
                                        context.storage().retained(source),
                                        untracked(source))
                                .flatMap(Optional::stream))
                .toList();
        DesiredState.Result result = context.desiredState().of(source, kind, adjustments);
        return omissions.isEmpty() && result instanceof DesiredState.Ready
                ? new DesiredState.Impossible(Reason.of(RestoreMessage.HELM_RECORD_UNREADABLE))
                : result;
    }

    /** Present if Argo CD or Flux would take an object in a mapped namespace, or that namespace, for the original. */
    private Optional<Consequence> untracked(KubeObject source) {
        boolean isNamespace = kind.groupKind().equals(RestoredKinds.NAMESPACE);
        String mapped = context.options().namespaceMapping().get(isNamespace ? source.name() : source.namespace());
        if (mapped == null) {
            return Optional.empty();
        }
        var copy = new ObjectKey(kind.groupKind(), isNamespace ? "" : mapped, isNamespace ? mapped : source.name());
        return Optional.of(String.join(", ", context.consequences().trackingKeys(source)))
                .filter(keys -> !keys.isEmpty())
                .map(keys -> new Consequence(ConsequenceType.COPY_UNTRACKED, copy, keys));
    }

    /** Finds the {@link #dangers} of an object, and stops it if it is a workload that is held back. */
    KubeObject stoppedIfUnsafe(KubeObject source, KubeObject desired) {
        var found = new ArrayList<>(context.shared().of(source, desired));
        context.storage().ofClaim(desired).ifPresent(found::add);
        Optional<Consequence> stop = context.holdBack().stop(kind, desired, found);
        stop.ifPresent(found::add);
        dangers = found;
        return stop.isEmpty() ? desired : HoldBackRules.stopped(desired);
    }

    /** What a repeated restore says about an object that it does not write, because workloads may stay stopped for it. */
    List<Consequence> whyStopped(PlanEntry entry) {
        return dangers.stream()
                .filter(danger -> danger.type() == ConsequenceType.HELD_STOPPED
                        || (danger.type().handling() == Handling.STOP
                                && context.options().holdsBack()
                                && HoldBackRules.getsContent(entry)))
                .toList();
    }

    /** A plain start does not start a workload that is held back, so its entry must not say so. */
    PlanEntry withDangers(PlanEntry analyzed) {
        PlanEntry entry = analyzed.with(dangers);
        return entry.isHeldBack()
                ? entry.toBuilder()
                        .consequences(entry.consequences().stream()
                                .filter(consequence -> consequence.type() != ConsequenceType.STOPPED)
                                .toList())
                        .build()
                : entry;
    }
}
