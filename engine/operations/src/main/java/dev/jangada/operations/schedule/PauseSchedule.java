package dev.jangada.operations.schedule;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.schedule.SchedulePause;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Pauses and resumes the scheduled runs of a cluster. The pause is stored in the repository, for timers and CronJobs elsewhere, and on this
 * machine, because the repository may be what is under maintenance.
 */
public record PauseSchedule(Cluster cluster) {
    /**
     * A changed pause.
     *
     * @param wasActive whether the schedule was paused before
     * @param notShared why only this machine knows of the change
     */
    public record Result(SchedulePause pause, boolean wasActive, Optional<Problem> notShared) {}

    /**
     * Pauses the runs, in place of an earlier pause.
     *
     * @throws Problem if the period is zero or too long
     */
    public Result pause(Duration period) {
        if (!period.isPositive() || period.compareTo(SchedulePause.MAX_LENGTH) > 0) {
            throw new Problem(ExitCode.USAGE, PartMessage.PAUSE_LENGTH, SchedulePause.MAX_LENGTH.toDays());
        }
        return change(period);
    }

    /** Ends a pause. */
    public Result resume() {
        return change(Duration.ZERO);
    }

    /** How old the newest backup may be, with the pause that this machine knows of. */
    public AgeLimit maxAge() {
        AgeLimit usual = cluster.settings().schedule()::maxAgeOf;
        return SchedulePause.read(cluster.stateFolder(), name())
                .map(pause -> pause.extend(usual))
                .orElse(usual);
    }

    /** Why a run must not start now; empty if it may. */
    Optional<Problem> whyPaused(Optional<SharedRepository> repository) {
        Optional<SchedulePause> here = SchedulePause.read(cluster.stateFolder(), name());
        Optional<SchedulePause> last = repository.map(this::last).orElse(here);
        // For "schedule status", which does not open the repository, and for nights without it.
        last.filter(_ -> !last.equals(here)).ifPresent(pause -> {
            try {
                pause.write(cluster.stateFolder(), name());
            } catch (Problem problem) {
                cluster.notices().warn(problem);
            }
        });
        return last.filter(pause -> pause.isActive(cluster.clock().instant()))
                .map(pause -> new Problem(
                        ExitCode.DONE,
                        PartMessage.RUN_PAUSED,
                        pause.until(),
                        cluster.hints().command("jangada", "schedule", "resume")));
    }

    private Optional<SchedulePause> last(SharedRepository repository) {
        try {
            return publisher(repository).pause();
        } catch (Problem reportedByWhatFollows) {
            return SchedulePause.read(cluster.stateFolder(), name());
        }
    }

    private Result change(Duration period) {
        Instant now = cluster.clock().instant();
        try (var repository = new SharedRepository(cluster)) {
            Optional<SchedulePause> last = last(repository);
            Optional<SchedulePause> active = last.filter(pause -> pause.isActive(now));
            if (period.isZero() && active.isEmpty()) {
                return new Result(new SchedulePause(now, now, now), false, Optional.empty());
            }
            // A second pause continues the first, unless a run was due in between.
            Instant from = last.filter(pause -> now.isBefore(
                            pause.until().plus(cluster.settings().schedule().maxAgeOf(pause.until()))))
                    .map(SchedulePause::from)
                    .filter(now::isAfter)
                    .orElse(now);
            var pause = new SchedulePause(from, now.plus(period), now);
            pause.write(cluster.stateFolder(), name());
            try {
                if (!cluster.settings().schedule().copyOnly()) {
                    publisher(repository).paused(pause);
                }
                return new Result(pause, active.isPresent(), Optional.empty());
            } catch (Problem problem) {
                return new Result(pause, active.isPresent(), Optional.of(problem));
            }
        }
    }

    private StatusPublisher publisher(SharedRepository repository) {
        return new StatusPublisher(cluster, name(), repository.get(), cluster.clock());
    }

    private String name() {
        return cluster.backups().requireClusterName();
    }
}
