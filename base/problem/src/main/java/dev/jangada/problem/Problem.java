package dev.jangada.problem;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An error that the user can do something about. The message says what went wrong, where, and what to do.
 *
 * <p>{@link #getMessage()} is in English, for logs; {@link #in(Locale)} is for the user. The cause is shown only with
 * {@code -v}.
 */
public final class Problem extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final transient LocalizedMessage message;
    private final ExitCode exitCode;

    /** A problem without an underlying exception. */
    public Problem(ExitCode exitCode, Message sentence, @Nullable Object... arguments) {
        this(null, exitCode, sentence, arguments);
    }

    /**
     * A problem with its underlying exception.
     *
     * @param cause the underlying exception, for the log
     * @param exitCode the exit code if the problem is not handled
     * @param sentence the message for the user
     * @param arguments the values of the message's placeholders; a {@link Problem} or a {@link LocalizedMessage} among
     *     them is printed in the same language
     */
    public Problem(@Nullable Throwable cause, ExitCode exitCode, Message sentence, @Nullable Object... arguments) {
        this(cause, exitCode, LocalizedMessage.of(sentence, arguments));
    }

    /** A problem with a message that has its arguments already. */
    public Problem(@Nullable Throwable cause, ExitCode exitCode, LocalizedMessage message) {
        super(message.toString(), cause);
        this.message = message;
        this.exitCode = exitCode;
    }

    /** The same problem with another exit code. */
    public Problem with(ExitCode other) {
        return new Problem(this, other, message);
    }

    /** The exit code of the process if the problem is not handled. */
    public ExitCode exitCode() {
        return exitCode;
    }

    /** The message without its arguments, for code that handles particular problems. */
    public Message message() {
        return message.message();
    }

    /** Whether the problem has one of these messages. Unlike its {@link #code}, a message is unique. */
    public boolean is(Message... messages) {
        return List.of(messages).contains(message());
    }

    /** The nature of its message, or else of the first of its causes that is not lasting. */
    public Nature nature() {
        for (Throwable each = this; each != null; each = each.getCause()) {
            if (each instanceof Problem problem && problem.message().nature() != Nature.LASTING) {
                return problem.message().nature();
            }
        }
        return Nature.LASTING;
    }

    /** Whether the same work can succeed later, because something could not be reached. */
    public boolean isTransient() {
        return nature() == Nature.TRANSIENT;
    }

    /** Whether the storage of a repository has no space left. */
    public boolean isRepositoryFull() {
        return nature() == Nature.REPOSITORY_FULL;
    }

    /** The message with its arguments. */
    public LocalizedMessage localized() {
        return message;
    }

    /** The stable code of the problem, for scripts: {@link Message#code()}. Java code decides by {@link #is} instead. */
    public String code() {
        return message.code();
    }

    /** The text in the user's language. */
    public String in(Locale locale) {
        return message.in(locale);
    }
}
