package dev.jangada.volumes.jobs;

import dev.jangada.problem.Warning;

/** What the Jobs on the nodes warn of. */
public enum JobWarning implements Warning {
    JOB_REPEATED(Outcome.PUT_RIGHT),
    JOB_WITHOUT_REPOSITORY(Outcome.PUT_RIGHT),
    /** It only takes longer. */
    JOBS_WITHOUT_ACCESS(Outcome.NOTED);

    private final Outcome outcome;

    JobWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
