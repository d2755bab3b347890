package dev.jangada.repository.documents;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.MissingFileException;
import dev.jangada.repository.backend.TruncatedFileException;
import dev.jangada.repository.damage.DamageMessage;
import dev.jangada.repository.format.MalformedException;
import dev.jangada.repository.messages.RepositoryMessage;

/** Converts exceptions into the reason why a file or blob cannot be read. */
public final class DamageReason {

    private DamageReason() {}

    /**
     * Returns the reason if a problem is about data that is corrupt, missing or {@link #isReadFailure unreadable}.
     *
     * @throws Problem the given problem itself if it is about something else, such as an unreachable server
     */
    public static LocalizedMessage ofOrThrow(Problem problem) {
        if (problem.exitCode() != ExitCode.CORRUPT) {
            throw problem;
        }
        return of(problem);
    }

    /** Whether the storage does not deliver a file. Unlike corrupt data, it may be readable again later. */
    public static boolean isReadFailure(Throwable failure) {
        return isArchived(failure) || hasCause(failure, RepositoryMessage.FILE_UNREADABLE);
    }

    /** Whether a file is in an archive class. That is no evidence of damage. */
    public static boolean isArchived(Throwable failure) {
        return hasCause(failure, RepositoryMessage.FILE_ARCHIVED);
    }

    private static boolean hasCause(Throwable failure, RepositoryMessage message) {
        for (Throwable each = failure; each != null; each = each.getCause()) {
            if (each instanceof Problem problem && problem.is(message)) {
                return true;
            }
        }
        return false;
    }

    /** Turns a {@link #isReadFailure read failure} into the exception for a corrupt file, and throws any other problem. */
    public static MalformedException asMalformed(Problem problem) {
        if (!isReadFailure(problem)) {
            throw problem;
        }
        return new MalformedException(problem, of(problem));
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
        if (problem.is(RepositoryMessage.FILE_UNREADABLE)) {
            return LocalizedMessage.of(
                    DamageMessage.NOT_GIVEN, problem.localized().arguments().getLast());
        }
        if (problem.is(RepositoryMessage.FILE_ARCHIVED)) {
            return LocalizedMessage.of(DamageMessage.ARCHIVED);
        }
        return switch (problem.getCause()) {
            case MalformedException malformed -> of(malformed);
            case MissingFileException missing -> of(missing);
            case TruncatedFileException truncated -> of(truncated);
            case null, default -> LocalizedMessage.of(DamageMessage.AS_TOLD, problem);
        };
    }
}
