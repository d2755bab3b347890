package dev.jangada.backup.status;

import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.RestoreRates;
import dev.jangada.backup.evidence.SourceUse;
import dev.jangada.backup.format.Backup;
import java.util.List;
import java.util.Optional;

/**
 * The last restores from the backups of a cluster.
 *
 * @param restored the newest restore, good or bad
 * @param rehearsed the newest good test restore or drill
 * @param failedRehearsal the newest test restore, if it was not good
 * @param uses the unfinished operations that keep a backup without a time limit
 */
public record RestoreHistory(
        Optional<EvidenceEntry> restored,
        Optional<EvidenceEntry> rehearsed,
        Optional<EvidenceEntry> failedRehearsal,
        RestoreRates rates,
        List<SourceUse> uses) {

    static final RestoreHistory NONE =
            new RestoreHistory(Optional.empty(), Optional.empty(), Optional.empty(), RestoreRates.NONE, List.of());

    static RestoreHistory of(EvidenceIndex evidence, String cluster, List<Backup> backups) {
        return new RestoreHistory(
                evidence.last(Kind.RESTORE, cluster),
                evidence.lastGoodTest(cluster),
                evidence.last(Kind.REHEARSAL, cluster).filter(entry -> !entry.good()),
                RestoreRates.of(evidence.entries()),
                evidence.uses().stream()
                        .filter(use -> use.until().isEmpty() && backups.stream().anyMatch(use::isOf))
                        .toList());
    }
}
