package dev.jangada.operations.drill;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.evidence.DrillHistory;
import dev.jangada.backup.evidence.DrilledWorkload;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceIndex;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.evidence.WorkloadRecord;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.UidTag;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** When a scheduled drill is due, and which backup it takes. The repository decides, so manual drills count and no local state is needed. */
public final class DrillSchedule {

    /** After so many drills of new backups, the next one takes an older backup. */
    private static final int DRILLS_BETWEEN_OLDER = 3;

    /** A drill that did not pass is repeated after this time, unless drills are more frequent anyway. */
    private static final Duration RETRY_INTERVAL = Duration.ofDays(1);

    /** Timers have a random delay, and backups do not always take the same time. */
    private static final Duration MAX_SLACK = Duration.ofHours(2);

    private static final int SLACK_DIVISOR = 10;

    private final Backups backups;
    private final String cluster;
    private final List<Backup> all;
    private final EvidenceIndex evidence;
    private final DrillHistory history;

    /** Reads the backups and the evidence of a cluster. */
    public DrillSchedule(Repository repository, String cluster) {
        this.backups = new Backups(repository);
        this.cluster = cluster;
        this.all = UidTag.withoutOtherClusters(backups.list(Optional.of(cluster)));
        this.evidence = new EvidenceIndex(new EvidenceStore(repository).list(Optional.of(cluster)), backups.time(all));
        this.history = DrillHistory.of(evidence);
    }

    /**
     * When the next drill is due; {@code now} if it is due already.
     *
     * @param every the interval at which drills should pass
     * @param hasUserCheck whether the drill runs a check of the user
     * @param startsWorkloads whether it starts workloads
     */
    public Instant dueAt(Duration every, boolean hasUserCheck, boolean startsWorkloads, Instant now) {
        Duration retry = every.compareTo(RETRY_INTERVAL) < 0 ? every : RETRY_INTERVAL;
        boolean clearsFailure = history.failed()
                .filter(failure -> DrillHistory.canClear(hasUserCheck, failure))
                .filter(failure -> startsWorkloads
                        || DrillHistory.failedWorkloads(failure).findAny().isEmpty())
                .isPresent();
        // A workload that has missed its start either fails in its next drill or starts again, and that should not take
        // a week.
        boolean decidesMiss = startsWorkloads
                && history.last().stream()
                        .flatMap(drill -> drill.workloads().stream())
                        .anyMatch(DrilledWorkload::hasMissed);
        return Collections.max(List.of(
                now,
                after(history.last(), retry, now),
                clearsFailure || decidesMiss ? now : after(history.lastPassed(), every, now)));
    }

    /** What the drills so far say about each workload. */
    List<WorkloadRecord> workloads() {
        return history.workloads();
    }

    /** A time in the future comes from a wrong clock, and must not delay the drill. */
    private static Instant after(Optional<EvidenceEntry> drill, Duration age, Instant now) {
        Duration slack = Collections.min(List.of(MAX_SLACK, age.dividedBy(SLACK_DIVISOR)));
        return drill.map(EvidenceEntry::begun)
                .filter(begun -> !begun.isAfter(now))
                .map(begun -> begun.plus(age).minus(slack))
                .orElse(now);
    }

    /** The latest backup; every fourth time a random older one, or a recorded moment after it. */
    public StoredBackup choose(RandomGenerator random) {
        // An older backup that keeps the drill from running must not be tried again and again.
        if (history.passedInARow() < DRILLS_BETWEEN_OLDER
                || history.notRun().isPresent()
                || history.failed().isPresent()
                || history.workloads().stream().anyMatch(WorkloadRecord::hasMissed)) {
            return StoredBackup.LATEST;
        }
        Instant passed = history.newestPassedBackup().orElseThrow();
        boolean isOfObjects =
                Backup.latest(all).filter(latest -> !latest.hasControlPlane()).isPresent();
        var older = new ArrayList<>(all.stream()
                .filter(backup ->
                        backup.time().isBefore(passed) && backup.complete() && backup.hasControlPlane() != isOfObjects)
                .filter(backup -> evidence.about(backup).stream().allMatch(EvidenceEntry::good))
                .toList());
        Collections.shuffle(older, random);
        // Today's API server may refuse the flags from before an upgrade, which is no fault of that backup.
        Optional<String> version = Backup.latest(all).flatMap(this::minorVersion);
        return older.stream()
                .filter(backup -> minorVersion(backup).equals(version))
                .findFirst()
                .map(backup -> momentAfter(backup, random)
                        .orElseGet(() -> new StoredBackup(backup.id().toString())))
                .orElse(StoredBackup.LATEST);
    }

    private Optional<String> minorVersion(Backup backup) {
        try {
            return backups.manifest(backup)
                    .kubernetesVersion()
                    .map(version -> version.replaceFirst("^v?(\\d+\\.\\d+).*", "$1"));
        } catch (Problem reportedByVerification) {
            return Optional.empty();
        }
    }

    /** A random second before the next backup, if the changes up to it were recorded. */
    private Optional<StoredBackup> momentAfter(Backup backup, RandomGenerator random) {
        Instant next = all.stream()
                .map(Backup::time)
                .filter(backup.time()::isBefore)
                .min(Instant::compareTo)
                .orElse(backup.time());
        Instant time = backup.time()
                .plusSeconds(
                        random.nextLong(Duration.between(backup.time(), next).toSeconds() + 1));
        try {
            ChangeLog log = ChangeLog.open(backups.repository(), cluster);
            return log.at(time)
                    .filter(point -> log.base(point, backup::equals).isPresent())
                    .map(point -> new StoredBackup(backup.id().toString()).atRevision(point.revision()));
        } catch (Problem reportedByTheStatus) {
            return Optional.empty();
        }
    }
}
