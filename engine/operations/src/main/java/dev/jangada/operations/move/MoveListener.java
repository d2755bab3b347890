package dev.jangada.operations.move;

import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.restore.RestoreListener;
import dev.jangada.restore.RestoreReport;
import java.util.List;
import java.util.function.Supplier;

/** Follows a move. */
public interface MoveListener {

    /** A step begins. Its result, or an exception, is passed on. */
    <T> T step(LocalizedMessage title, Supplier<T> work);

    /** Follows the backup of the current step. */
    CreateBackup.Listener backup();

    /** Follows the restores of the current step. */
    RestoreListener restore();

    /** Objects or volumes could not be restored. A problem follows. */
    void failed(List<RestoreReport.Failure> failures);
}
