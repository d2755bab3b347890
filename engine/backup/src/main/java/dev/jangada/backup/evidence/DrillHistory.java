package dev.jangada.backup.evidence;

import dev.jangada.backup.evidence.DrillRecord.Verdict;
import dev.jangada.backup.format.Backup;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the drills of a cluster say about its backups.
 *
 * @param drills oldest first
 */
public record DrillHistory(List<EvidenceEntry> drills) {

    public DrillHistory {
        drills = List.copyOf(drills);
    }

    /** The drills among the evidence of one cluster. One that passed while the clock was ahead would clear every later failure, and is left out. */
    public static DrillHistory of(EvidenceIndex evidence) {
        return new DrillHistory(evidence.entries().stream()
                .filter(entry -> entry.kind() == Evidence.Kind.DRILL)
                .filter(entry -> !(entry.good() && evidence.isMisdated(entry)))
                .toList());
    }

    /** The drills of one backup. */
    public DrillHistory of(Backup backup) {
        return new DrillHistory(drills.stream()
                .filter(drill -> drill.about().isSameBackup(backup))
                .toList());
    }

    /** The newest drill, whatever its verdict. */
    public Optional<EvidenceEntry> last() {
        return drills.reversed().stream().findFirst();
    }

    /** The newest drill that passed. */
    public Optional<EvidenceEntry> lastPassed() {
        return with(Verdict.PASSED).stream().findFirst();
    }

    /** The newest drill, if it could not run. */
    public Optional<EvidenceEntry> notRun() {
        return last().filter(drill -> Verdict.of(drill) == Verdict.NOT_RUN);
    }

    /** The newest failure that concerns today's backups, because no newer backup has passed. */
    public Optional<EvidenceEntry> failed() {
        return failures().stream().filter(drill -> !hasNewerPassed(drill)).findFirst();
    }

    /** The failures of backups that are older than one that has passed, newest first. */
    public List<EvidenceEntry> olderFailures() {
        return failures().stream().filter(this::hasNewerPassed).toList();
    }

    /** The time of the newest backup that has passed a drill. */
    public Optional<Instant> newestPassedBackup() {
        return with(Verdict.PASSED).stream().map(drill -> drill.about().time()).max(Instant::compareTo);
    }

    /** How many drills in a row have passed, each with a newer backup than the one before. Those that could not run are ignored. */
    public int passedInARow() {
        int count = 0;
        Instant newest = Instant.MIN;
        for (EvidenceEntry drill : drills) {
            if (drill.good() && drill.about().time().isAfter(newest)) {
                count++;
                newest = drill.about().time();
            } else if (Verdict.of(drill) != Verdict.NOT_RUN) {
                count = 0;
            }
        }
        return count;
    }

    /** The drill that decides about a backup: a failure that is not cleared, else the newest that passed, else the newest. */
    public Optional<EvidenceEntry> decidingFor(Backup backup) {
        DrillHistory own = of(backup);
        return own.failures().stream().findFirst().or(own::lastPassed).or(own::last);
    }

    /** Whether a failed drill speaks against restoring some namespaces. If only workloads have failed, it concerns only theirs. */
    public static boolean concerns(EvidenceEntry failure, Predicate<String> namespaces) {
        List<String> workloads = failedWorkloads(failure).toList();
        return workloads.isEmpty()
                || failure.userCheck().equals(Optional.of(Evidence.Verdict.FAILED))
                || workloads.stream().map(workload -> workload.split("/", 2)[0]).anyMatch(namespaces);
    }

    /** The newest of some backups from which the data of a workload has started, and has not failed since. */
    public Optional<Backup> lastGood(String workload, List<Backup> backups) {
        return backups.stream()
                .filter(backup -> of(backup).workloads().stream()
                        .anyMatch(record -> record.name().equals(workload)
                                && record.lastStart().isPresent()
                                && !record.hasFailed()))
                .max(Comparator.comparing(Backup::time));
    }

    /** The drill that a backup has failed, unless it has passed one since. */
    public Optional<EvidenceEntry> failureOf(Backup backup) {
        return decidingFor(backup).filter(drill -> Verdict.of(drill) == Verdict.FAILED);
    }

    /** Whether a drill with or without the user's check can clear a failure. Only a check can clear the failure of a check. */
    public static boolean canClear(boolean hasUserCheck, EvidenceEntry failure) {
        return hasUserCheck || !failure.userCheck().equals(Optional.of(Evidence.Verdict.FAILED));
    }

    /** The failed drills whose backup has not passed one since, newest first. */
    private List<EvidenceEntry> failures() {
        return with(Verdict.FAILED).stream()
                .filter(failure -> clearing(failure)
                        .noneMatch(later -> later.begun().isAfter(failure.begun())
                                && later.about()
                                        .original()
                                        .equals(failure.about().original())))
                .toList();
    }

    private boolean hasNewerPassed(EvidenceEntry failure) {
        return clearing(failure)
                .anyMatch(
                        passed -> passed.about().time().isAfter(failure.about().time()));
    }

    /** A drill of objects does not start the control plane that has failed. */
    private Stream<EvidenceEntry> clearing(EvidenceEntry failure) {
        return drills.stream()
                .filter(drill -> !drill.isOfObjects() || failure.isOfObjects())
                .filter(drill -> drill.good() && canClear(drill.userCheck().isPresent(), failure))
                .filter(drill -> failedWorkloads(failure).allMatch(name -> hasEnded(failure, name, drill)));
    }

    /** The names of the workloads that failed in a drill. Only a drill that starts them can clear that failure. */
    public static Stream<String> failedWorkloads(EvidenceEntry drill) {
        return drill.workloads().stream()
                .filter(each -> each.state() == DrilledWorkload.State.FAILED)
                .map(DrilledWorkload::name);
    }

    /** Whether a workload has had another result since its failure, by the time of a drill. Workloads take turns, so any drill can show that. */
    private boolean hasEnded(EvidenceEntry failure, String workload, EvidenceEntry until) {
        Comparator<EvidenceEntry> order = Comparator.comparing(
                        (EvidenceEntry drill) -> drill.about().time())
                .thenComparing(EvidenceEntry::begun);
        return drills.stream()
                .filter(drill -> order.compare(drill, failure) > 0 && order.compare(drill, until) <= 0)
                .flatMap(drill -> drill.workloads().stream())
                .anyMatch(result -> result.name().equals(workload)
                        && result.state() != DrilledWorkload.State.FAILED
                        && result.state() != DrilledWorkload.State.NOT_CHECKED);
    }

    /** The workloads that drills still take, with failures first, and then by name. */
    public List<WorkloadRecord> workloads() {
        return WorkloadRecord.of(drills).stream()
                .filter(record -> record.state() != DrilledWorkload.State.GONE)
                .toList();
    }

    /** The workloads for which retention keeps the backup from which their data last started. One that seems to be gone counts too. */
    public List<WorkloadRecord> keepingLastStart(Instant now) {
        return WorkloadRecord.of(drills).stream()
                .filter(record -> record.keepsLastStart(now))
                .toList();
    }

    /** Newest first. */
    private List<EvidenceEntry> with(Verdict verdict) {
        return drills.reversed().stream()
                .filter(drill -> Verdict.of(drill) == verdict)
                .toList();
    }
}
