package dev.jangada.operations.repository.contents;

/** How good a backup is, from the best to the worst. */
public enum BackupState {
    /** Nothing is missing, and its newest verification found no damage. */
    VERIFIED,
    /** Nothing is missing, and it was never verified. */
    NOT_VERIFIED,
    /** It has a {@link Flaw}. */
    PARTIAL,
    /** Its newest verification found damage. */
    DAMAGED;

    /** Whether nothing is known to be missing or damaged. */
    public boolean isSound() {
        return this == VERIFIED || this == NOT_VERIFIED;
    }
}
