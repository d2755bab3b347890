package dev.jangada.operations.repository;

import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.verify.LostBackup;
import dev.jangada.backup.verify.VanishedSnapshots;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Deals with the backups that {@code restic rewrite --forget} has replaced.
 *
 * @param repository open; the caller closes it
 */
public record RewrittenBackups(Cluster cluster, Repository repository) {

    /** Pins the successors of pinned backups. A pin follows the original ID, which a rewrite changes if the backup was tagged or copied before. */
    void passOnPins(VanishedSnapshots losses) {
        Instant now = cluster.clock().instant();
        EvidenceIndex evidence = losses.evidence();
        for (LostBackup original : losses.rewritten()) {
            Optional<Pin> pin = evidence.pin(original.backup(), now);
            Id id = original.successor().orElseThrow();
            Optional<Backup> successor = Optional.ofNullable(
                            losses.outer().remaining().get(id))
                    .flatMap(snapshot -> Backup.of(id, snapshot));
            if (pin.isEmpty()
                    || successor.isEmpty()
                    || evidence.pinRecord(successor.get()).isPresent()
                    || evidence.pin(successor.get(), now).equals(pin)) {
                continue;
            }
            var record = Evidence.of(
                    Evidence.Kind.PIN,
                    successor.get(),
                    now,
                    Duration.ZERO,
                    Evidence.Verdict.OK,
                    cluster.tool(),
                    Map.of(),
                    List.of());
            new EvidenceStore(repository)
                    .addPin(record, pin.get().until())
                    .lockLeftBehind()
                    .ifPresent(cluster.notices()::warn);
        }
    }

    /**
     * Puts back the originals whose data is complete, with all that the rewrite has removed from them. The successors stay.
     *
     * @param isWanted gets the number of rewritten snapshots, if there are any
     * @return how many were put back
     */
    public int putBackOriginals(IntPredicate isWanted) {
        var originals = new LinkedHashMap<Repository, Set<Id>>();
        RepairRepository.parts(repository)
                .forEach(part ->
                        originals.put(part, part.record().losses().rewritten().keySet()));
        originals.values().removeIf(Set::isEmpty);
        if (originals.isEmpty()
                || !isWanted.test(
                        originals.values().stream().mapToInt(Set::size).sum())) {
            return 0;
        }
        return originals.entrySet().stream()
                .mapToInt(part -> part.getKey().putBack(part.getValue()).size())
                .sum();
    }
}
