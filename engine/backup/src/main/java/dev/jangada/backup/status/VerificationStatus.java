package dev.jangada.backup.status;

import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.TrustedTime;
import java.util.List;
import java.util.Optional;

/**
 * What verifications have shown about the backups of a cluster.
 *
 * @param ofComplete the newest verification of the newest complete backup
 * @param verified the newest complete backup with a good verification
 * @param failed the backups whose newest verification found damage, oldest first
 * @param usable the newest complete backup that is not known to be damaged
 * @param isUsableVerified whether {@code usable} was verified after the last damage was found
 */
public record VerificationStatus(
        Optional<EvidenceEntry> ofComplete,
        Optional<Backup> verified,
        List<Backup> failed,
        Optional<Backup> usable,
        boolean isUsableVerified) {

    static final VerificationStatus NONE =
            new VerificationStatus(Optional.empty(), Optional.empty(), List.of(), Optional.empty(), false);

    public VerificationStatus {
        failed = List.copyOf(failed);
    }

    /** @param all the backups of the cluster, oldest first */
    static VerificationStatus of(EvidenceIndex evidence, String cluster, List<Backup> all, TrustedTime time) {
        List<Backup> dated = time.correctlyDated(all);
        List<Backup> failed = all.stream().filter(evidence::isDamaged).toList();
        Optional<Backup> usable = Backup.latest(
                dated.stream().filter(backup -> !failed.contains(backup)).toList());
        boolean isUsableVerified = usable.flatMap(evidence::verification)
                .filter(good -> failed.stream()
                        .flatMap(backup -> evidence.verification(backup).stream())
                        .allMatch(bad -> good.begun().isAfter(bad.begun())))
                .isPresent();
        return new VerificationStatus(
                Backup.latest(dated).flatMap(evidence::verification),
                evidence.lastVerified(dated, cluster),
                failed,
                usable,
                isUsableVerified);
    }
}
