package dev.jangada.backup.changes;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;

/** Separates damaged data, for which another copy may exist, from a repository that cannot be read at all. */
public final class Damage {

    private Damage() {}

    /** Returns a problem that reports damaged or missing data, and throws any other. */
    public static Problem require(Problem problem) {
        if (problem.exitCode() != ExitCode.CORRUPT) {
            throw problem;
        }
        return problem;
    }

    /** Whether a recent file was deleted after it was listed. */
    static boolean isMissing(Problem problem) {
        return problem.message() == ChangesMessage.CHANGES_FILE_MISSING;
    }
}
