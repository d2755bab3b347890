package dev.jangada.recovery.installation;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What a recovery says about hosts that were installed differently. Differences that break the cluster are obstacles. */
enum InstallationWarning implements ProcedureWarning {
    NAMES_LOST(Handling.UNDONE),
    /** The user has installed the hosts with these settings. */
    OTHER_SETTINGS(Handling.NOTED),
    HARMLESS(Handling.NOTED);

    private final Handling handling;

    InstallationWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
