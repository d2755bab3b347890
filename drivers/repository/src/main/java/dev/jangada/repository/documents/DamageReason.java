package dev.jangada.repository.documents;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;

/** Converts exceptions into the reason why a file or blob cannot be read. */
public final class DamageReason {

    private DamageReason() {}

    /**
     * Returns the reason if a problem is about corrupt data or a disk error.
     *
     * @throws Problem the given problem itself if it is about something else, such as an unreachable server
     */
    public static LocalizedMessage ofOrThrow(Problem problem) {
        if (problem.exitCode() != ExitCode.CORRUPT && !problem.is(RepositoryMessage.CANNOT_READ)) {
            throw problem;
        }
        return of(problem);
    }

    /** Returns the reason that an exception contains. */
    public static LocalizedMessage of(Exception why) {
        return switch (why) {
            case MalformedException malformed -> malformed.damage();
            case MissingFileException missing -> LocalizedMessage.of(DamageMessage.MISSING, missing.handle());
            case TruncatedFileException truncated -> LocalizedMessage.of(DamageMessage.TRUNCATED, truncated.handle());
            case Problem problem -> of(problem);
            default -> throw new IllegalArgumentException("it does not say that something cannot be read", why);
        };
    }

    /** Returns a problem's cause without the name of the blob, which the problem's own message contains. */
    private static LocalizedMessage of(Problem problem) {
        return switch (problem.getCause()) {
            case MalformedException malformed -> of(malformed);
            case MissingFileException missing -> of(missing);
            case TruncatedFileException truncated -> of(truncated);
            case IOException disk -> LocalizedMessage.of(DamageMessage.NOT_GIVEN, FileFailure.reason(disk));
            case null, default -> LocalizedMessage.of(DamageMessage.AS_TOLD, problem);
        };
    }
}
