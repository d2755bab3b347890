package dev.jangada.restore.data;

import dev.jangada.concurrent.Interruption;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.Reason;
import dev.jangada.restore.RestoreMessage;
import dev.jangada.restore.VolumeAccess;
import java.util.Locale;
import java.util.function.Supplier;

/** Ends the work on the data of some PVCs. The restore continues with the others. */
final class DataFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient Reason reason;

    DataFailure(Reason reason) {
        super(reason.in(Locale.ENGLISH));
        this.reason = reason;
    }

    DataFailure(RestoreMessage message, String... arguments) {
        this(Reason.of(message, arguments));
    }

    Reason reason() {
        return reason;
    }

    /** Whether a ResourceQuota has no room for an object (plugin/pkg/admission/resourcequota). */
    static boolean isOfQuota(Reason reason) {
        return reason.arguments().stream().anyMatch(text -> text.contains("exceeded quota"));
    }

    /** For work outside a restore, which has no journal for its failure. */
    static <T> T asProblem(Supplier<T> work) {
        try {
            return work.get();
        } catch (DataFailure failure) {
            throw failure.reason().toProblem(ExitCode.FAILED);
        }
    }

    /** As {@link #asProblem}, without a result. */
    static void run(Runnable work) {
        var _ = asProblem(() -> {
            work.run();
            return true;
        });
    }

    /** Calls the {@link VolumeAccess}, whose problems concern only the volumes in question. */
    static <T> T ofAccess(Supplier<T> work) {
        try {
            return work.get();
        } catch (Problem problem) {
            if (Interruption.caused(problem)) {
                throw problem;
            }
            throw new DataFailure(Reason.of(RestoreMessage.DATA_FAILED, problem.localized()));
        }
    }
}
