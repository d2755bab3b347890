package dev.jangada.repair.hostfiles;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What the repair of files on hosts warns of. */
enum FilesWarning implements ProcedureWarning {
    NO_DATA(Handling.PUT_RIGHT),
    /** If it has expired, the next diagnosis plans its renewal. */
    OLDER_CERTIFICATE(Handling.NOTED),
    /** A newer key on any host blocks the plan, so Jangada knows of none. */
    OLDER_KEYS(Handling.NOTED);

    private final Handling handling;

    FilesWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
