package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.Evidence;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** What drills and checks have found against a backup that is about to be restored. */
public final class KnownFailures {

    private final Backup backup;
    private final EvidenceIndex evidence;
    private final DrillHistory drills;
    private final OpenDamage damage;

    /** The backups that can be recommended instead, unless a drill speaks against them. Oldest first. */
    private final List<Backup> intact;

    public KnownFailures(Repository repository, Backup backup) {
        var backups = new Backups(repository);
        List<Backup> all = backups.list(Optional.of(backup.cluster()));
        this.backup = backup;
        this.evidence =
                new EvidenceIndex(new EvidenceStore(repository).list(Optional.of(backup.cluster())), backups.time(all));
        this.drills = DrillHistory.of(evidence);
        this.damage = OpenDamage.read(repository);
        this.intact = UidTag.withoutOtherClusters(all).stream()
                .filter(other -> !isDamaged(other))
                .toList();
    }

    private boolean isDamaged(Backup one) {
        return evidence.isDamaged(one) || damage.has(LossKind.BACKUP, one.id());
    }

    /**
     * Checks the backup before it is restored.
     *
     * @param name what the user has called it
     * @param isRestored whether a namespace is restored; workloads that have failed in others do not count
     * @param isForced whether the user insists
     * @return the warning about a failed drill
     * @throws Problem if the user has only asked for {@code latest}, and that is damaged or has failed its drill
     */
    public Optional<Problem> check(SourceName name, Predicate<String> isRestored, boolean isForced) {
        boolean isChosen = isForced
                || !(name instanceof SourceName.StoredBackup stored
                        && stored.id().equals(Backups.LATEST));
        if (!isChosen && isDamaged(backup)) {
            throw refusal(
                    name, new Problem(ExitCode.DONE, SourceWarning.LATEST_DAMAGED, backup.sourceName(), lastPassed()));
        }
        return drills.failureOf(backup).map(drill -> {
            var warning = new Problem(
                    ExitCode.DONE,
                    SourceWarning.BACKUP_FAILED_DRILL,
                    backup.sourceName(),
                    drill.id().brief(),
                    lastPassed());
            if (!isChosen && concerns(drill, isRestored)) {
                throw refusal(name, warning);
            }
            return warning;
        });
    }

    private static boolean concerns(EvidenceEntry failure, Predicate<String> isRestored) {
        List<String> workloads = DrillHistory.failedWorkloads(failure).toList();
        return workloads.isEmpty()
                || failure.userCheck().equals(Optional.of(Evidence.Verdict.FAILED))
                || workloads.stream().map(KnownFailures::namespace).anyMatch(isRestored);
    }

    private Problem refusal(SourceName name, Problem reason) {
        var named = new SourceName.StoredBackup(backup.id().brief(), ((SourceName.StoredBackup) name).at());
        return new Problem(ExitCode.REFUSED, SourceMessage.LATEST_REFUSED, reason, named.toString());
    }

    private LocalizedMessage lastPassed() {
        return Backup.latest(intact.stream()
                        .filter(other -> drills.decidingFor(other)
                                .filter(EvidenceEntry::good)
                                .isPresent())
                        .toList())
                .map(good -> LocalizedMessage.of(
                        SourceMessage.LAST_PASSED, good.time().truncatedTo(ChronoUnit.SECONDS), good.sourceName()))
                .orElseGet(() -> LocalizedMessage.of(SourceMessage.NONE_PASSED));
    }

    /** A drill records workloads, and not their PVCs, so this covers whole namespaces. */
    List<Problem> ofWorkloads(Set<String> namespaces) {
        return drills.of(backup).workloads().stream()
                .filter(workload -> workload.hasFailed() && namespaces.contains(namespace(workload.name())))
                .map(workload -> new Problem(
                        ExitCode.DONE,
                        SourceMessage.WORKLOAD_FAILED_DRILL,
                        workload.name(),
                        backup.sourceName(),
                        lastStart(workload.name())))
                .toList();
    }

    private static String namespace(String workload) {
        return workload.split("/", 2)[0];
    }

    private LocalizedMessage lastStart(String workload) {
        return drills.lastGood(workload, intact)
                .map(good -> LocalizedMessage.of(
                        SourceMessage.WORKLOAD_STARTED_FROM,
                        good.time().truncatedTo(ChronoUnit.SECONDS),
                        good.sourceName()))
                .orElseGet(() -> LocalizedMessage.of(SourceMessage.WORKLOAD_NEVER_STARTED));
    }
}
