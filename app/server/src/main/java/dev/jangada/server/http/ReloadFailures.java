package dev.jangada.server.http;

import dev.jangada.problem.Problem;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reports that a running server cannot read one of its files again: once for each reason, not with each request. */
public final class ReloadFailures {

    private Consumer<Problem> onFailure = _ -> {};
    private Runnable onRecovery = () -> {};
    private @Nullable Problem last;

    /** Sets who is told that the file cannot be used, and that it can be used again. */
    public synchronized void reportTo(Consumer<Problem> failure, Runnable recovery) {
        onFailure = failure;
        onRecovery = recovery;
    }

    /** Reads the file; empty if that throws a {@link Problem}. */
    public synchronized <T> Optional<T> attempt(Supplier<T> read) {
        try {
            T content = read.get();
            if (last != null) {
                last = null;
                onRecovery.run();
            }
            return Optional.of(content);
        } catch (Problem problem) {
            if (last == null || !Objects.equals(last.getMessage(), problem.getMessage())) {
                onFailure.accept(problem);
            }
            last = problem;
            return Optional.empty();
        }
    }
}
