package dev.jangada.backup.status;

import dev.jangada.backup.evidence.Evidence.Kind;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.RestoreRates;
import java.util.Optional;

/**
 * The last restores from the backups of a cluster.
 *
 * @param restored the newest restore, good or bad
 * @param rehearsed the newest good test restore or drill
 * @param failedRehearsal the newest test restore, if it was not good
 */
public record RestoreHistory(
        Optional<EvidenceEntry> restored,
        Optional<EvidenceEntry> rehearsed,
        Optional<EvidenceEntry> failedRehearsal,
        RestoreRates rates) {

    static final RestoreHistory NONE =
            new RestoreHistory(Optional.empty(), Optional.empty(), Optional.empty(), RestoreRates.NONE);

    static RestoreHistory of(EvidenceIndex evidence, String cluster) {
        return new RestoreHistory(
                evidence.last(Kind.RESTORE, cluster),
                evidence.lastGoodTest(cluster),
                evidence.last(Kind.REHEARSAL, cluster).filter(entry -> !entry.good()),
                RestoreRates.of(evidence.entries()));
    }
}
