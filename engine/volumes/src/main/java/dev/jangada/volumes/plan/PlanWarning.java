package dev.jangada.volumes.plan;

import dev.jangada.problem.Warning;

/** What the plan of a volume backup warns of. */
public enum PlanWarning implements Warning {
    /** The backup is partial if the path is on the node's own disk. */
    PATH_ON_SEVERAL_NODES(Outcome.HELD_BACK),
    /** The files are copied instead, with a pause if they change. */
    SNAPSHOT_CLASS_RETAINS(Outcome.PUT_RIGHT),
    SNAPSHOT_CLASS_OF_LONGHORN(Outcome.PUT_RIGHT),
    CLASS_HAS_UNBOUND_VOLUME(Outcome.PUT_RIGHT),
    CLASS_REFERS_TO_CLAIM(Outcome.PUT_RIGHT);

    private final Outcome outcome;

    PlanWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
