package dev.jangada.operations.access;

import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.repository.RepositoryLocation;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.Backend;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Function;

/**
 * What operations use that no setting names: the clock, the storage behind a repository's location, and the way to a host. A simulation
 * replaces them. It needs nothing here for the API server and etcd, because the settings say where those are.
 *
 * @param repository the options that a repository has before the user's settings are applied; their clock is that of all operations
 * @param storage connects to the storage of a repository
 * @param hosts connects to a host; empty for SSH
 */
public record Surroundings(
        RepositoryOptions repository,
        Function<RepositoryLocation, Backend> storage,
        Optional<Function<Host, ConnectedHost>> hosts) {

    /** This machine's clock, real directories and buckets, and SSH. */
    public static final Surroundings REAL =
            new Surroundings(RepositoryOptions.defaults(), RepositoryLocation::connect, Optional.empty());

    public Clock clock() {
        return repository.clock();
    }
}
