package dev.jangada.backup.holds;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.kube.model.Glob;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** Holds the last backup from before a namespace, a PVC or many objects were deleted, until they are back. */
public final class DeletionHolds {
    /** Each hold is a tag of every backup, and a cluster for tests can delete hundreds of namespaces a day. */
    private static final int MAX_HOLDS = 50;

    private static final int MAX_COMPARISONS = 5;

    /** Compares an earlier backup with the new one, as {@link DeletedObjects#between} does. */
    @FunctionalInterface
    public interface Comparison {
        /** The losses by namespace; empty if they are unknown. */
        Optional<SortedMap<String, DeletedObjects.Loss>> since(Backup earlier, List<String> namespaces);
    }

    private final BackupHolds earlier;
    private final OpenHolds holds;
    private final Comparison comparison;

    DeletionHolds(BackupHolds earlier, OpenHolds holds, Comparison comparison) {
        this.earlier = earlier;
        this.holds = holds;
        this.comparison = comparison;
    }

    /** @param routine the namespaces whose deletion the user does not want to hear about */
    void judge(List<Glob> routine) {
        earlier.held().forEach(this::endIfBack);
        // The loss of most objects has a hold with an alarm.
        if (holds.find(Hold.OBJECTS).filter(Hold::needsAttention).isEmpty()) {
            // A damaged backup must not hide a deletion, so an older one takes its place.
            for (Backup before : earlier.ofThisCluster().limit(MAX_COMPARISONS).toList()) {
                var losses = comparison.since(before, List.of());
                if (losses.isPresent()) {
                    losses.get().forEach((namespace, loss) -> open(namespace, loss, before, routine));
                    break;
                }
            }
        }
        List<Hold> open = holds.all().stream()
                .filter(hold -> hold.namespace().isPresent())
                .toList();
        open.stream()
                .limit(Math.max(0, open.size() - MAX_HOLDS))
                .forEach(oldest -> holds.close(oldest.subject(), oldest.reason()));
    }

    private void endIfBack(Backup held, List<Hold> its) {
        List<String> namespaces =
                its.stream().flatMap(hold -> hold.namespace().stream()).toList();
        if (!namespaces.isEmpty()) {
            comparison
                    .since(held, namespaces)
                    .ifPresent(losses -> its.stream()
                            .filter(hold -> hold.namespace()
                                    .filter(name -> !losses.containsKey(name))
                                    .isPresent())
                            .forEach(hold -> holds.close(hold.subject(), hold.reason())));
        }
    }

    private void open(String namespace, DeletedObjects.Loss loss, Backup before, List<Glob> routine) {
        String subject = Hold.ofNamespace(namespace);
        // A namespace that is terminating loses its objects over several backups.
        boolean isKnown = loss == DeletedObjects.Loss.OBJECTS
                && holds.find(subject, HoldReason.NAMESPACE_DELETED).isPresent();
        if (!isKnown && routine.stream().noneMatch(glob -> glob.matches(namespace))) {
            long bytes = earlier.manifest(before).map(BackupManifest::bytes).orElse(0L);
            holds.open(
                    subject,
                    loss == DeletedObjects.Loss.NAMESPACE ? HoldReason.NAMESPACE_DELETED : HoldReason.OBJECTS_DELETED,
                    Optional.of(Hold.Copy.in(before, bytes)));
        }
    }
}
