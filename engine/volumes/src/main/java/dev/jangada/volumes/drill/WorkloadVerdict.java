package dev.jangada.volumes.drill;

import dev.jangada.backup.evidence.DrilledWorkload.State;
import dev.jangada.backup.evidence.WorkloadRecord;
import java.util.Optional;

/**
 * Decides the result of a workload. Only evidence about its data fails it. The drill itself takes away its network, its token and its other
 * members, so a start that does not succeed counts only if the same spec has started under those conditions before.
 *
 * @param hasFinding whether the restore has failed, a checker has found damage, or the data or the image is gone
 * @param hasGap whether something about the data is unknown
 * @param awaitsCheck whether restored files are not enough, because they are a database or the user has given a check
 * @param hasFailedBefore whether the failure of an earlier drill still lasts
 */
record WorkloadVerdict(
        boolean hasFinding, Reach reach, boolean hasGap, boolean awaitsCheck, Past past, boolean hasFailedBefore) {

    /** How far the drill has come. */
    enum Reach {
        /** It was refused or interrupted. */
        NOWHERE,
        /** The files are restored, and the application may not run in a drill. */
        RESTORED,
        /** The application was run, and has exited or has not become ready. */
        NOT_STARTED,
        STARTED
    }

    /** What earlier drills know about its start. */
    enum Past {
        NEVER_STARTED,
        /** It has started with another spec, or with one that was not recorded. */
        STARTED_OTHERWISE,
        STARTED,
        /** It has started with this spec, and since then has not started once. */
        MISSED;

        static Past of(Optional<WorkloadRecord> earlier, String spec) {
            Optional<WorkloadRecord.Start> start = earlier.flatMap(WorkloadRecord::lastStart);
            if (start.isEmpty()) {
                return NEVER_STARTED;
            }
            if (spec.isEmpty() || !start.get().spec().equals(spec)) {
                return STARTED_OTHERWISE;
            }
            return earlier.filter(WorkloadRecord::hasMissed).isPresent() ? MISSED : STARTED;
        }

        boolean isSameSpec() {
            return this == STARTED || this == MISSED;
        }
    }

    /** Whether a spec that has started before does not start now. */
    boolean isMiss() {
        return !hasFinding && reach == Reach.NOT_STARTED && past.isSameSpec();
    }

    State state() {
        if (hasFinding || (isMiss() && past == Past.MISSED)) {
            return State.FAILED;
        }
        return switch (reach) {
            case NOWHERE -> State.NOT_CHECKED;
            case RESTORED -> awaitsCheck ? State.NOT_CHECKED : State.RESTORED;
            // "Restored" ends a failure. What has started before must start again for that.
            case NOT_STARTED ->
                awaitsCheck || (hasFailedBefore && past != Past.NEVER_STARTED) ? State.NOT_CHECKED : State.RESTORED;
            case STARTED -> hasGap ? State.STARTED : State.PASSED;
        };
    }
}
