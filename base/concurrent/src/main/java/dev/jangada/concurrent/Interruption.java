package dev.jangada.concurrent;

import java.nio.channels.ClosedByInterruptException;
import java.util.concurrent.CancellationException;

/** Recognizes failures that are caused by an interrupt, and cleans up after them. */
public final class Interruption {

    private Interruption() {}

    /** Whether a failure means that the work was interrupted. A file that is being read reports an interrupt as an I/O error. */
    public static boolean caused(Throwable failure) {
        for (Throwable at = failure; at != null; at = at.getCause()) {
            if (at instanceof CancellationException || at instanceof ClosedByInterruptException) {
                return true;
            }
        }
        return false;
    }

    /** Cleans up even if the thread is interrupted, which would keep it from sending requests. It is interrupted again afterwards. */
    public static void postponedFor(Runnable cleanUp) {
        boolean isInterrupted = Thread.interrupted();
        try {
            cleanUp.run();
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
