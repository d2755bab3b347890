package dev.jangada.hosts.restore;

import dev.jangada.problem.Warning;

/** What keeps files from being restored on a host, unless the user insists. */
public enum HostRestoreWarning implements Warning {
    /** The host has another name than the saved files: host, its name, the name in them. */
    OTHER_HOST(Outcome.HELD_BACK),
    /** Certificates have expired: how many, their paths. */
    CERTIFICATES_EXPIRED(Outcome.HELD_BACK);

    private final Outcome outcome;

    HostRestoreWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
