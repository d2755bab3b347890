package dev.jangada.operations.repository;

import dev.jangada.backup.changes.ChangeLogHealing;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Writes snapshot files again from the record of snapshots. Their data is still there, because no prune has run since they were lost. */
final class HealFromRecord {

    private final Repository repository;
    private final Consumer<Problem> warn;
    private int files;
    private boolean hasDamagedFiles;

    HealFromRecord(Repository repository, Consumer<Problem> warn) {
        this.repository = repository;
        this.warn = warn;
    }

    /** How many were put back. */
    int files() {
        return files;
    }

    /** Whether {@link #healWithoutCopies} has left a damaged snapshot file. */
    boolean hasDamagedFiles() {
        return hasDamagedFiles;
    }

    /** Puts back the vanished snapshots whose data is complete. */
    void putBackVanished() {
        RepairRepository.parts(repository)
                .forEach(part -> putBack(part, part.record().losses().vanished().keySet()));
    }

    /** Replaces the damaged snapshot files whose data is complete. */
    void replaceDamaged() {
        RepairRepository.parts(repository).forEach(this::replaceDamaged);
    }

    /** Returns the files that are still damaged. */
    private Set<Id> replaceDamaged(Repository part) {
        Set<Id> unreadable = part.damagedSnapshots();
        if (unreadable.isEmpty() || part.isAppendOnly()) {
            return unreadable;
        }
        // A first record takes the intact file from the cache, which also keeps a copy from supplying it.
        part.record().begin();
        var intact = new HashMap<>(part.snapshots().all((_, _) -> {}));
        intact.keySet().removeAll(unreadable);
        // A copy or an interrupted repair may have written some of them already.
        Set<Id> needed = part.record().notReplaced(unreadable, intact.values()).keySet();
        var replaced = new HashSet<>(part.record().snapshots(unreadable).keySet());
        replaced.removeAll(needed);
        files += replaced.size();
        replaced.addAll(putBack(part, needed));
        part.forget(replaced).ifPresent(warn);
        unreadable.removeAll(replaced);
        return unreadable;
    }

    /** Does what is left after the copies have supplied what they have. */
    void healWithoutCopies(CommandHints hints) {
        for (Repository part : RepairRepository.parts(repository)) {
            Set<Id> unreadable = replaceDamaged(part);
            hasDamagedFiles |= !unreadable.isEmpty();
            List<Id> lost = part.record().lacking(unreadable);
            if (!lost.isEmpty() && !part.isAppendOnly()) {
                String accept = hints.command("jangada", "repository", "repair", "--accept-losses");
                warn.accept(new Problem(
                        ExitCode.INCOMPLETE, UpkeepMessage.SNAPSHOT_FILES_LOST, lost.size(), part.location(), accept));
            }
        }
        Map<Id, Snapshot> left = repository.record().losses().vanished();
        // No copy has the audit records about this repository, but their summaries are in the snapshot files.
        left.forEach((id, snapshot) -> EvidenceEntry.of(id, snapshot)
                .ifPresent(entry -> new EvidenceStore(repository).addSummary(entry, snapshot)));
        List<Id> replaced = left.entrySet().stream()
                .filter(lost -> EvidenceEntry.of(lost.getKey(), lost.getValue()).isPresent()
                        || ChangeLogHealing.isContinued(repository, lost.getValue()))
                .map(Map.Entry::getKey)
                .toList();
        repository.record().remove(replaced, () -> files += replaced.size());
    }

    private Set<Id> putBack(Repository part, Set<Id> snapshots) {
        Set<Id> done = snapshots.isEmpty() ? Set.of() : part.putBack(snapshots);
        files += done.size();
        return done;
    }
}
