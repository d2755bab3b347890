package dev.jangada.operations.status;

import dev.jangada.backup.status.VolumeStatus;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.ConfiguredRules;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.MissedInterval;
import dev.jangada.volumes.store.VolumeRun;
import dev.jangada.volumes.store.VolumeRuns;
import dev.jangada.volumes.store.VolumeStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Records when volumes have missed their intervals, and reports that for a month. */
public final class MissedIntervals {

    private final Cluster cluster;
    private final String name;
    private final VolumeRuns runs;
    private final List<VolumeStatus.Interval> intervals;

    /** Reads how the volumes stand now, unless the settings have no intervals. */
    public MissedIntervals(Cluster cluster, String name, Repository repository) {
        this.cluster = cluster;
        this.name = name;
        this.runs = new VolumeStore(repository).runs();
        this.intervals = ConfiguredRules.of(cluster.settings()).isEmpty()
                ? List.of()
                : new ExpectedProtection(cluster, name, cluster.clock())
                        .volumes(repository)
                        .map(VolumeStatus::intervals)
                        .orElse(List.of());
    }

    /** The volumes that had an interval when this object was made. */
    public List<VolumeStatus.Interval> intervals() {
        return intervals;
    }

    /** Records the missed intervals that a later run has ended. A failure is a warning. */
    public void note(VolumeRun run) {
        List<MissedInterval> ended = run.stored().stream()
                .map(VolumeRun.Stored::summary)
                .flatMap(stored -> missedUntil(stored.started())
                        .filter(missed -> missed.volume().equals(stored.name().toString())))
                .toList();
        try {
            if (!ended.isEmpty()) {
                runs.addMissed(name, ended, cluster.tool()).ifPresent(cluster.notices()::warn);
            }
        } catch (Problem problem) {
            cluster.notices().warn(problem);
        }
    }

    private Stream<MissedInterval> missedUntil(Instant time) {
        return intervals.stream()
                .filter(interval -> interval.isMissed(time))
                .map(interval -> new MissedInterval(
                        interval.volume(), interval.every(), interval.newest().orElseThrow(), time));
    }

    /** Those that reach into a period, by volume and time. One that has not ended lasts until now. */
    public List<MissedInterval> between(Instant begin, Instant end) {
        return Stream.concat(
                        runs.list(Optional.of(name)).stream().flatMap(run -> MissedInterval.in(run).stream()),
                        missedUntil(cluster.clock().instant()))
                .filter(missed -> missed.to().isAfter(begin)
                        && missed.from().plus(missed.every()).isBefore(end))
                .sorted(Comparator.comparing(MissedInterval::volume).thenComparing(MissedInterval::from))
                .toList();
    }
}
