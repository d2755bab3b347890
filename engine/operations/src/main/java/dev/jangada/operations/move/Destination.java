package dev.jangada.operations.move;

import java.util.function.Supplier;

/** Where a move takes the data. Each method can be repeated after an interruption. */
sealed interface Destination permits OtherCluster, OtherVolumes {

    /**
     * Makes the target equal to a backup, without starting it.
     *
     * @param backup takes the backup, unless an interrupted step has its own
     * @param isLast whether the source is stopped
     * @throws Problem if anything is missing afterwards
     */
    void copy(Supplier<MoveBackup> backup, boolean isLast);

    /** @throws Problem if the source no longer has what the move has left there, so that going back would only stop the application */
    void requireSource();

    /** Undoes what keeps the source from running on its own data, while both sides are stopped. */
    void revert();
}
