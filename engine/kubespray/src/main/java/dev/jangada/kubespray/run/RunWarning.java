package dev.jangada.kubespray.run;

import dev.jangada.problem.Warning;

/** What the plan of a Kubespray run says about hosts that are lost. */
public enum RunWarning implements Warning {
    /** Before a run: addresses. */
    FORMER_API_SERVER(Outcome.PUT_RIGHT),
    /** The user has asked to remove these hosts. */
    REMOVES_LOST_HOSTS(Outcome.NOTED),
    /** The user has asked to remove these hosts. */
    REMOVES_MEMBER(Outcome.NOTED);

    private final Outcome outcome;

    RunWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
