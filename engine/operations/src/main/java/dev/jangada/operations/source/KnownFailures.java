package dev.jangada.operations.source;

import dev.jangada.backup.Backups;
import dev.jangada.backup.NewestBackups;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.backup.verify.LossKind;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.documents.DamageReason;
import dev.jangada.volumes.drill.StoredWorkload;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What drills and checks have found against a backup that is about to be restored. */
public final class KnownFailures {

    private final Backups backups;
    private final List<Backup> all;
    private final Backup backup;
    private final EvidenceIndex evidence;
    private final DrillHistory drills;
    private final OpenDamage damage;

    /** The backups that can be recommended instead, unless a drill speaks against them. Oldest first. */
    private final List<Backup> intact;

    public KnownFailures(Repository repository, Backup backup) {
        this.backups = new Backups(repository);
        this.all = backups.list(Optional.of(backup.cluster()));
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
            if (!isChosen && DrillHistory.concerns(drill, isRestored)) {
                throw refusal(name, warning);
            }
            return warning;
        });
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
                .or(() -> NewestBackups.read(backups, backup.cluster())
                        .latest()
                        .filter(other ->
                                !other.equals(backup) && drills.failureOf(other).isEmpty())
                        .map(other -> LocalizedMessage.of(
                                SourceMessage.NEWEST_NOT_FAILED,
                                other.time().truncatedTo(ChronoUnit.SECONDS),
                                other.sourceName())))
                .orElseGet(() -> LocalizedMessage.of(SourceMessage.NONE_PASSED));
    }

    /**
     * The failed workloads that use each volume. One whose Pod cannot be found counts for its whole namespace.
     *
     * @param data all volume backups of the backup
     */
    Map<VolumeName, List<Problem>> ofWorkloads(Collection<VolumeBackup> data) {
        List<String> failed = failedWorkloads(backup).toList();
        List<StoredWorkload> stored = failed.isEmpty() ? List.of() : workloads(data);
        var found = new HashMap<VolumeName, List<Problem>>();
        for (String name : failed) {
            var warning = new Problem(
                    ExitCode.DONE, SourceWarning.WORKLOAD_FAILED_DRILL, name, backup.sourceName(), lastStart(name));
            stored.stream()
                    .filter(workload -> workload.name().equals(name))
                    .findFirst()
                    .map(workload -> Stream.concat(workload.files().values().stream(), workload.dump().stream()))
                    .orElseGet(() -> data.stream()
                            .filter(volume -> volume.name().namespace().equals(namespace(name))))
                    .forEach(volume -> found.computeIfAbsent(volume.name(), _ -> new ArrayList<>())
                            .add(warning));
        }
        return found;
    }

    private List<StoredWorkload> workloads(Collection<VolumeBackup> data) {
        try (ObjectSource objects = backups.open(backup)) {
            return StoredWorkload.find(objects, data);
        } catch (Problem problem) {
            var _ = DamageReason.ofOrThrow(problem);
            return List.of();
        }
    }

    /** The backups with which a workload of a namespace has failed. */
    List<Backup> failedIn(String namespace) {
        return all.stream()
                .filter(one ->
                        failedWorkloads(one).map(KnownFailures::namespace).anyMatch(namespace::equals))
                .toList();
    }

    private Stream<String> failedWorkloads(Backup one) {
        return drills.of(one).workloads().stream()
                .filter(WorkloadRecord::hasFailed)
                .map(WorkloadRecord::name);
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
