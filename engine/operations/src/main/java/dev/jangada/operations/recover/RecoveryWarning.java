package dev.jangada.operations.recover;

import dev.jangada.recovery.plan.ProcedureWarning;

/** What a recovery warns of in its backup, and in the volumes of that backup. */
public enum RecoveryWarning implements ProcedureWarning {
    BAD_VOLUME_DATA(Handling.REFUSED),
    VOLUMES_MAY_NOT_FIT(Handling.REFUSED),
    MOVED_AWAY(Handling.REFUSED),
    MOVED_AND_STARTED(Handling.UNDONE),
    STORAGE_ON_HOSTS(Handling.UNDONE),
    VOLUME_NEEDS_DIRECTORY(Handling.UNDONE),
    HOOKS_NOT_RUN(Handling.UNDONE),
    VOLUMES_UNCHECKED(Handling.UNDONE),
    /** The user has asked for the backup, and the later changes may include the mistake. */
    LATER_CHANGES(Handling.NOTED);

    private final Handling handling;

    RecoveryWarning(Handling handling) {
        this.handling = handling;
    }

    @Override
    public Handling handling() {
        return handling;
    }
}
