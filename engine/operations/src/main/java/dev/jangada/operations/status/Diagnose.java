package dev.jangada.operations.status;

import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.operations.Cluster;
import dev.jangada.problem.Problem;
import dev.jangada.repair.Detectors;
import dev.jangada.repair.diagnosis.Diagnosis;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repository.Repository;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Diagnoses a control plane over connections that are already open, with the checks and detectors of {@code status}. It needs no API
 * server, and copies no etcd data. The repository is opened when a backup is first needed, and stays open until {@link #close}.
 */
public final class Diagnose implements AutoCloseable {
    /** Longer than for {@code status}, because a broken host is often a busy one. */
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(12);

    private final Cluster cluster;
    private final HostBackups backups;
    private @Nullable Repository repository;
    private @Nullable Problem unreadable;

    public Diagnose(Cluster cluster) {
        this.cluster = cluster;
        this.backups = new HostBackups(this::repository, cluster.backups()::clusterIn);
    }

    /** Observes the hosts and finds the causes. Nothing is changed. */
    public Diagnosis of(HostConnections hosts) {
        return Detectors.diagnose(observe(hosts));
    }

    /** Only observes the hosts. */
    public Observation observe(HostConnections hosts) {
        return new Observation(
                new CollectStatus(cluster, CHECK_TIMEOUT, cluster.clock()).controlPlane(hosts),
                Observation.Details.of(hosts, backups::last));
    }

    /**
     * The repository, which stays open until {@link #close}; empty if none is configured.
     *
     * @throws Problem if it cannot be opened
     */
    public synchronized Optional<Repository> repository() {
        if (unreadable != null) {
            // Asks for the passphrase only once.
            throw unreadable;
        }
        if (repository == null && cluster.repository().isConfigured()) {
            try {
                repository = cluster.repository().open();
            } catch (Problem problem) {
                unreadable = problem;
                throw problem;
            }
        }
        return Optional.ofNullable(repository);
    }

    @Override
    public synchronized void close() {
        if (repository != null) {
            repository.close();
        }
    }
}
