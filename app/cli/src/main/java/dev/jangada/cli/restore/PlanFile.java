package dev.jangada.cli.restore;

import dev.jangada.files.AtomicFile;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Plan;
import dev.jangada.restore.RestoreFolder;
import dev.jangada.restore.Restores;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Copies of plans: from a restore's folder into a file of the user, and back. Only the user may read them. */
final class PlanFile {

    private PlanFile() {}

    /**
     * Creates a restore with the plan of a file.
     *
     * @throws Problem if the file is no plan, or cannot be copied
     */
    static RestoreFolder adopt(Restores restores, Path file) {
        RestoreFolder folder = restores.create();
        Path copy = folder.plan();
        try {
            copy(file, copy, false);
            return folder;
        } catch (IOException e) {
            throw cannotWrite(copy, e);
        }
    }

    /**
     * Refuses a file that exists, before anything is planned.
     *
     * @throws Problem if it exists and must not be replaced
     */
    static void requireFree(Path file, boolean force) {
        if (!force && Files.exists(file)) {
            throw new Problem(ExitCode.REFUSED, RestoreCommandMessage.RESTORE_PLAN_EXISTS, file);
        }
    }

    /**
     * Writes a copy of a plan, which appears only when it is complete.
     *
     * @throws Problem if the file exists and must not be replaced, or the copy cannot be written
     */
    static void save(Plan plan, Path file, boolean force) {
        try {
            copy(plan.file(), file, force);
        } catch (FileAlreadyExistsException e) {
            throw new Problem(e, ExitCode.REFUSED, RestoreCommandMessage.RESTORE_PLAN_EXISTS, file);
        } catch (IOException e) {
            throw cannotWrite(file, e);
        }
    }

    private static void copy(Path from, Path to, boolean replace) throws IOException {
        try (AtomicFile copy = AtomicFile.of(to)) {
            Files.copy(from, copy.output());
            if (replace) {
                copy.replace();
            } else {
                copy.create();
            }
        }
    }

    private static Problem cannotWrite(Path file, IOException e) {
        return new Problem(
                e, ExitCode.FAILED, RestoreCommandMessage.RESTORE_PLAN_UNWRITABLE, file, FileFailure.reason(e));
    }
}
