package dev.jangada.backup.holds;

import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.backup.read.DeletedObjects;
import dev.jangada.kube.model.Glob;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds the last backup from before a namespace, a PVC or many objects were deleted, until they are back. */
public final class DeletionHolds {
    /** Each hold is a tag of every backup, and a cluster for tests can delete hundreds of namespaces a day. */
    private static final int MAX_HOLDS = 50;

    /** A namespace that loses objects before every backup must not displace the holds of the others. */
    private static final int MAX_HOLDS_OF_A_NAMESPACE = 3;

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

    /**
     * Opens and ends the holds.
     *
     * @param isComplete whether the new backup has no gaps
     * @param routine the namespaces whose deletion the user does not want to hear about
     * @param hasAllHostsOf whether the new backup has the host files of an earlier one
     */
    void judge(boolean isComplete, List<Glob> routine, Predicate<Backup> hasAllHostsOf) {
        earlier.held().forEach(this::endIfBack);
        earlier.held()
                .forEach((held, its) -> its.stream()
                        .filter(hold -> hold.reason() == HoldReason.UNCOMPARED
                                && hold.copy().orElseThrow().time().equals(held.time())
                                && isComplete
                                && hasAllHostsOf.test(held))
                        .forEach(hold -> compareLate(held, hold, routine)));
        // The loss of most objects has a hold with an alarm.
        if (holds.find(Hold.OBJECTS).filter(Hold::needsAttention).isEmpty()) {
            // A damaged backup must not hide a deletion, so an older one takes its place.
            for (Backup before : earlier.ofThisCluster().limit(MAX_COMPARISONS).toList()) {
                var losses = comparison.since(before, List.of());
                if (losses.isPresent()) {
                    losses.get().forEach((namespace, loss) -> open(namespace, loss, before, routine));
                    if (isComplete && !before.complete()) {
                        compareAcrossGaps(before, routine);
                    }
                    break;
                }
                earlier.ofThisCluster().findFirst().ifPresent(holds::openUncompared);
            }
        }
        List<Hold> open = holds.all().stream()
                .filter(hold -> hold.namespace().isPresent())
                .toList();
        open.stream().limit(Math.max(0, open.size() - MAX_HOLDS)).forEach(holds::close);
    }

    /** What was deleted while backups had gaps for its kind is in none of those, so only the last complete one shows the loss. */
    private void compareAcrossGaps(Backup partial, List<Glob> routine) {
        List<Backup> backups = earlier.ofThisCluster().toList();
        Optional<Backup> complete = backups.stream()
                .skip(backups.indexOf(partial))
                .filter(Backup::complete)
                .findFirst();
        complete.ifPresent(before -> {
            // These were noticed in spite of the gaps, and may have been accepted since.
            Set<String> noticed = Stream.concat(
                            holds.all().stream(),
                            backups.subList(0, backups.indexOf(before)).stream()
                                    .flatMap(backup ->
                                            Hold.among(backup.snapshot().tags()).stream()))
                    .filter(hold -> hold.since().isAfter(before.time()))
                    .flatMap(hold -> hold.namespace().stream())
                    .collect(Collectors.toSet());
            comparison
                    .since(before, List.of())
                    .ifPresent(losses -> losses.forEach((namespace, loss) -> {
                        if (!noticed.contains(namespace)) {
                            open(namespace, loss, before, routine);
                        }
                    }));
        });
    }

    /** A backup that could not be compared may have been healed or fetched since. */
    private void compareLate(Backup held, Hold hold, List<Glob> routine) {
        comparison.since(held, List.of()).ifPresent(losses -> {
            holds.close(hold);
            losses.forEach((namespace, loss) -> open(namespace, loss, held, routine));
        });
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
                            .forEach(holds::close));
        }
    }

    private void open(String namespace, DeletedObjects.Loss loss, Backup before, List<Glob> routine) {
        String subject = Hold.ofNamespace(namespace);
        // A namespace that is terminating loses its objects over several backups.
        boolean isKnown = loss == DeletedObjects.Loss.OBJECTS
                && holds.find(subject, HoldReason.NAMESPACE_DELETED).isPresent();
        if (!isKnown && routine.stream().noneMatch(glob -> glob.matches(namespace))) {
            long bytes = earlier.manifest(before).map(BackupManifest::bytes).orElse(0L);
            // The backup that an earlier deletion holds lacks what was created since.
            holds.add(
                    subject,
                    loss == DeletedObjects.Loss.NAMESPACE ? HoldReason.NAMESPACE_DELETED : HoldReason.OBJECTS_DELETED,
                    Hold.Copy.in(before, bytes),
                    MAX_HOLDS_OF_A_NAMESPACE);
        }
    }
}
