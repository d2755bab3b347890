package dev.jangada.problem;

/**
 * A message about a danger that a plan or a report names. Printing it is no remedy, so each one says what Jangada does about the danger.
 * {@code docs/design/warnings.md} lists them all.
 */
public interface Warning extends Message {

    /** What Jangada does about it. */
    Outcome outcome();

    /** What Jangada does about a danger that it knows of. */
    enum Outcome {
        /** Jangada knows the right result, and produces it. */
        PUT_RIGHT,
        /**
         * The result would be wrong or harmful, and Jangada does not know the remedy. It leaves that part undone and exits with
         * {@link ExitCode#INCOMPLETE}, or refuses with {@link ExitCode#REFUSED}, until the user insists.
         */
        HELD_BACK,
        /** Nothing can go wrong that Jangada could know of, or the user has asked for just this. */
        NOTED
    }
}
