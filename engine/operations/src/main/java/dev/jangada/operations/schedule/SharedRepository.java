package dev.jangada.operations.schedule;

import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryLocation;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The repository for the steps of a run, which the first one that needs it opens. */
final class SharedRepository implements AutoCloseable {
    private final Cluster cluster;
    private final Supplier<Repository> opener;
    private final Consumer<Repository> onOpened;
    private @Nullable Repository repository;
    private @Nullable Boolean isAppendOnly;

    SharedRepository(Cluster cluster) {
        this(cluster, () -> cluster.repository().open(), _ -> {});
    }

    SharedRepository(Cluster cluster, Supplier<Repository> opener, Consumer<Repository> onOpened) {
        this.cluster = cluster;
        this.opener = opener;
        this.onOpened = onOpened;
    }

    /** The cluster whose repository this is. */
    Cluster cluster() {
        return cluster;
    }

    boolean isCopy() {
        return cluster.repository().copy().isPresent();
    }

    synchronized Repository get() {
        Repository open = repository;
        if (open == null) {
            open = opener.get();
            repository = open;
            onOpened.accept(open);
        }
        return open;
    }

    /** Empty if no step has opened it. */
    synchronized Optional<Repository> ifOpen() {
        return Optional.ofNullable(repository);
    }

    /**
     * Whether deleting is the job of another machine. For the first repository, only a REST server can say so: on other storage, a missing
     * permission may be a mistake, and fails the step.
     */
    boolean isAppendOnly() {
        if (isAppendOnly == null) {
            try {
                isAppendOnly = (isCopy() || cluster.repository().location() instanceof RepositoryLocation.Rest)
                        && get().isAppendOnly();
            } catch (Problem | CancellationException reportedByTheStep) {
                return false;
            }
        }
        return isAppendOnly;
    }

    @Override
    public void close() {
        if (repository != null) {
            repository.close();
        }
    }
}
