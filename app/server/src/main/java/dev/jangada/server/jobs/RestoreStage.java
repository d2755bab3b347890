package dev.jangada.server.jobs;

import dev.jangada.kube.model.order.Wave;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import java.time.Instant;
import java.util.Optional;

/**
 * How far a restore has come.
 *
 * @param id its name
 * @param phase where it is
 * @param problem why there is no plan, or why it could not begin or go on when it was last tried
 * @param activity what is going on now, if this server does it
 */
public record RestoreStage(String id, Phase phase, Optional<Problem> problem, Optional<Activity> activity) {

    /** The phases of a restore. */
    public enum Phase {
        /** Source and cluster are being compared. */
        PLANNING,
        /** It could not be planned. */
        NOT_PLANNED,
        /** It waits for a confirmation; nothing has changed. */
        PLANNED,
        /** It is being applied. */
        RUNNING,
        /** It was stopped, and can be continued or undone. */
        INTERRUPTED,
        /** It came to its end. */
        ENDED
    }

    /**
     * Work that is going on.
     *
     * @param begun when it began
     * @param done how many objects it has dealt with
     * @param expected how many there are in all; 0 if that is not known
     * @param wave the step, if the first one has begun
     * @param waiting what it waits for
     * @param writtenBytes how much volume data it has written
     * @param expectedBytes how much it has to write to the volumes that it has begun; 0 if none
     */
    public record Activity(
            Instant begun,
            long done,
            long expected,
            Optional<Wave> wave,
            Optional<Reason> waiting,
            long writtenBytes,
            long expectedBytes) {}
}
