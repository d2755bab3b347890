package dev.jangada.repository.backend;

import dev.jangada.problem.Problem;
import org.jspecify.annotations.Nullable;

/** A failure that may not occur again on retry, such as a broken connection or a busy server. */
public final class TransientException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final boolean mayBeOfFile;

    /** Creates an exception for an underlying failure. */
    public TransientException(String why, Throwable cause) {
        this(why, cause, false);
    }

    private TransientException(@Nullable String why, @Nullable Throwable cause, boolean mayBeOfFile) {
        super(why, cause);
        this.mayBeOfFile = mayBeOfFile;
    }

    /** Creates an exception with advice for the user, which is shown in parentheses after the failure. */
    public TransientException(Problem why) {
        this(why.getMessage(), why, false);
    }

    /**
     * Marks an answer that a server also gives if it cannot read a file from its disk: a general error, or a body that breaks off. A timeout or an
     * overload says nothing about the file.
     */
    public TransientException maybeOfFile() {
        return new TransientException(getMessage(), getCause(), true);
    }

    boolean mayBeOfFile() {
        return mayBeOfFile;
    }

    /** Returns the reason to show: a text, or a {@link Problem} that is translated. */
    Object why() {
        return getCause() instanceof Problem problem ? problem : String.valueOf(getMessage());
    }
}
