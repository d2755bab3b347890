package dev.jangada.volumes.backup;

import dev.jangada.filetree.TreeMessage;
import dev.jangada.filetree.remote.GroupPause;
import dev.jangada.filetree.remote.Staged;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

/** Brings the volumes of one {@link Member} to one instant, with further attempts as long as nothing was frozen. */
final class PodPause {

    /** After a longer pass, another one leaves much less to stage. */
    private static final Duration MAX_PASS_AGE = Duration.ofMinutes(2);

    private final RunContext run;
    private final Member member;
    private Duration length = Duration.ZERO;

    PodPause(RunContext run, Member member) {
        this.member = member;
        this.run = run;
    }

    /** How long the Pod was frozen, even if in vain. */
    Duration length() {
        return length;
    }

    /**
     * Pauses the Pod once.
     *
     * @param essential the volumes to try alone if the changes of all take too much time or space
     * @param snapshotTime how long the slowest snapshot took without a pause
     * @return the volumes that are now from one instant
     * @throws Problem if there are none; all volumes then have the data that they had
     */
    List<VolumeCopy> run(List<VolumeCopy> all, List<VolumeCopy> essential, Duration snapshotTime) {
        try {
            return attempt(all, snapshotTime);
        } catch (Problem problem) {
            if (!problem.is(TreeMessage.PAUSE_TOO_LONG, TreeMessage.PAUSE_WORK_TOO_LONG, TreeMessage.PAUSE_NO_SPACE)) {
                throw problem;
            }
            if (readStale(all)) {
                try {
                    return attempt(all, snapshotTime);
                } catch (Problem again) {
                    return attemptOnly(essential, all, snapshotTime, again);
                }
            }
            return attemptOnly(essential, all, snapshotTime, problem);
        }
    }

    /** Reads the changes of the volumes whose pass began long ago, and returns whether there were any such volumes. */
    boolean readStale(List<VolumeCopy> all) {
        Instant limit = run.clock().instant().minus(MAX_PASS_AGE);
        List<VolumeCopy> stale = all.stream()
                .filter(copy -> !copy.hasSnapshot() && copy.reading().began().isBefore(limit))
                .toList();
        stale.forEach(VolumeCopy::readFiles);
        return !stale.isEmpty();
    }

    /** Ends a pause that it had in a group, as {@link #run} does. */
    List<VolumeCopy> finish(PauseAttempt attempt, GroupPause.Outcome outcome, Instant time) {
        try (attempt) {
            length = attempt.length();
            if (outcome.failure().isPresent()) {
                throw outcome.failure().get();
            }
            return attempt.apply(outcome.staged(), time);
        }
    }

    /** A volume with millions of uploads must not keep the database beside it from being protected. */
    private List<VolumeCopy> attemptOnly(
            List<VolumeCopy> some, List<VolumeCopy> all, Duration snapshotTime, Problem refusal) {
        if (some.isEmpty()
                || some.size() == all.size()
                || !refusal.is(
                        TreeMessage.PAUSE_TOO_LONG, TreeMessage.PAUSE_WORK_TOO_LONG, TreeMessage.PAUSE_NO_SPACE)) {
            throw refusal;
        }
        return attempt(some, snapshotTime);
    }

    private List<VolumeCopy> attempt(List<VolumeCopy> copies, Duration snapshotTime) {
        try (var attempt = new PauseAttempt(run, member, copies, snapshotTime, OptionalInt.empty())) {
            List<Staged> staged;
            Instant time;
            try (var _ = run.limits().toPause(member.name().namespace())) {
                time = run.clock().instant();
                staged = attempt.freeze();
            } finally {
                length = attempt.length();
            }
            return attempt.apply(staged, time);
        }
    }
}
