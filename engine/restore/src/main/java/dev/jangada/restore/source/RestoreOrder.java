package dev.jangada.restore.source;

import dev.jangada.kube.model.GroupKind;
import dev.jangada.kube.model.order.KindOrder;
import dev.jangada.kube.model.order.Wave;
import dev.jangada.restore.RestoredKinds;
import java.util.Comparator;
import java.util.Set;

/**
 * The order in which kinds are restored, in waves: a wave begins when all objects of the one before exist.
 *
 * @param webhookConverted the kinds that a webhook converts between versions; usually that webhook runs in a pod of the same cluster, so they
 *     are restored after the workloads
 */
public record RestoreOrder(Set<GroupKind> webhookConverted) {

    public RestoreOrder {
        webhookConverted = Set.copyOf(webhookConverted);
    }

    /** The wave of a kind. Services begin one wave early, because the server takes long for each and other kinds can be written meanwhile. */
    public Wave waveOf(GroupKind kind) {
        if (kind.equals(RestoredKinds.SERVICE)) {
            return Wave.ACCESS;
        }
        return webhookConverted.contains(kind.canonical()) ? Wave.LATE : Wave.of(kind);
    }

    /** Sorts kinds by their waves; Services are the first of theirs. */
    public Comparator<GroupKind> comparator() {
        return Comparator.comparing(this::waveOf)
                .thenComparing(kind -> !kind.equals(RestoredKinds.SERVICE))
                .thenComparing(KindOrder.comparator());
    }

    /** Whether an owner may not exist yet when its object is created: the kinds of one wave are restored in parallel. */
    public boolean mayComeLater(GroupKind owner, GroupKind owned) {
        return waveOf(owner).compareTo(waveOf(owned)) >= 0;
    }
}
