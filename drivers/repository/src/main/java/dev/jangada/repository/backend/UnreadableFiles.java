package dev.jangada.repository.backend;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells a file that cannot be read, as on a bad sector, from a storage that is down. Only the first is damage, which the next backup must
 * survive. The evidence is that the file fails before and after the storage has delivered another. Thread-safe.
 */
public final class UnreadableFiles {

    private final Backend storage;
    private final @Nullable UnreadableFiles outer;
    private final RetryPolicy once;

    /** The failures here and in nested repositories, by the locations of their files. */
    private final Map<String, Failure> failures;

    private final Set<String> known = ConcurrentHashMap.newKeySet();

    /** @param outer those of the repository that this one is nested in */
    UnreadableFiles(Backend storage, RetryPolicy policy, @Nullable UnreadableFiles outer) {
        this.storage = storage;
        this.outer = outer;
        this.failures = outer == null ? new ConcurrentHashMap<>() : outer.failures;
        this.once = RetryPolicy.silent(policy.backoff().withRetries(0));
    }

    /**
     * Reads from a file.
     *
     * @param withRetries makes all attempts; it is skipped for a file that has failed before, since a pack has thousands of parts
     * @throws Problem with {@link RepositoryMessage#FILE_UNREADABLE} if only this file fails
     */
    byte[] read(Handle handle, Supplier<byte[]> attempt, Supplier<byte[]> withRetries) {
        if (!known.contains(handle.path())) {
            try {
                return withRetries.get();
            } catch (Problem problem) {
                if (!mayConcernOneFile(problem) || !deliversOtherThan(handle)) {
                    throw problem;
                }
            }
        }
        try {
            return once.call(storage.location(), _ -> attempt.get());
        } catch (Problem problem) {
            if (!mayConcernOneFile(problem) || !deliversOtherThan(handle)) {
                known.remove(handle.path());
                throw problem;
            }
            known.add(handle.path());
            // Not the problem itself as the cause, which would make this one look temporary.
            var failure = new Problem(
                    problem.getCause() instanceof TransientException ? null : problem.getCause(),
                    ExitCode.CORRUPT,
                    RepositoryMessage.FILE_UNREADABLE,
                    handle,
                    storage.location(),
                    problem.localized().arguments().getLast());
            failures.put(storage.location() + "/" + handle, new Failure(failure, () -> exists(handle)));
            throw failure;
        }
    }

    private record Failure(Problem problem, BooleanSupplier exists) {}

    /** Whether this process has come across one. Makes no request. */
    public boolean hasAny() {
        return !failures.isEmpty();
    }

    /** The failure of a file that has been deleted since. */
    public Optional<Problem> ofDeleted() {
        return failures.values().stream()
                .filter(failure -> !failure.exists().getAsBoolean())
                .map(Failure::problem)
                .findFirst();
    }

    private boolean exists(Handle handle) {
        try {
            var _ = storage.size(handle);
            return true;
        } catch (MissingFileException deleted) {
            return false;
        } catch (Problem | TransientException unknown) {
            return true;
        }
    }

    private static boolean mayConcernOneFile(Problem problem) {
        return problem.is(RepositoryMessage.CANNOT_READ)
                || (problem.getCause() instanceof TransientException failure && failure.mayBeOfFile());
    }

    private boolean deliversOtherThan(Handle handle) {
        return (handle.kind() != FileKind.CONFIG && deliversConfig()) || (outer != null && outer.deliversConfig());
    }

    private boolean deliversConfig() {
        try {
            var _ = storage.load(Handle.CONFIG);
            return true;
        } catch (Problem | TransientException | MissingFileException alsoFails) {
            return false;
        }
    }
}
