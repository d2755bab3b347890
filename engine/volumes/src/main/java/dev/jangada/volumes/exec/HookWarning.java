package dev.jangada.volumes.exec;

import dev.jangada.problem.Warning;

/** What backups and restores warn of when a hook fails or does not run. */
public enum HookWarning implements Warning {
    /** The backup is partial. */
    HOOK_POST_FAILED(Outcome.HELD_BACK),
    /** The same. */
    HOOK_INVALID(Outcome.HELD_BACK),
    /** The same, and the status is degraded until the hook has run. */
    HOOK_PENDING(Outcome.HELD_BACK),
    /** The status is degraded. */
    HOOKS_STILL_PENDING(Outcome.HELD_BACK),
    /** The restore is incomplete. */
    HOOK_INIT_UNSUPPORTED(Outcome.HELD_BACK),
    RESTORE_HOOK_INVALID(Outcome.HELD_BACK),
    HOOK_WITHOUT_POD(Outcome.HELD_BACK),
    HOOK_RAN_LATE(Outcome.PUT_RIGHT),
    /** The settings do not ask for hooks. */
    HOOKS_NOT_ALLOWED(Outcome.NOTED),
    /** A freeze that would harm the node. Hooks never count as protection, so the copy is judged by what has happened to its files. */
    HOOKS_SKIPPED(Outcome.NOTED),
    /** Only with {@code on-error: Continue}; otherwise it is a failure. */
    HOOK_FAILED(Outcome.NOTED),
    /** The same. */
    HOOK_WAIT_TIMED_OUT(Outcome.NOTED);

    private final Outcome outcome;

    HookWarning(Outcome outcome) {
        this.outcome = outcome;
    }

    @Override
    public Outcome outcome() {
        return outcome;
    }
}
