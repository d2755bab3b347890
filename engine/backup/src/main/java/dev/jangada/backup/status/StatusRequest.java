package dev.jangada.backup.status;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.schedule.RunStatusFile;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.kube.model.NamespacedName;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.model.ResourceKind;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * What to check: the API server, etcd, backups, and their limits.
 *
 * @param cluster the cluster's name, as in its backups
 * @param api connects to the API server; throws a {@link dev.jangada.problem.Problem} if it does not answer. Empty if
 *     its address is unknown
 * @param etcd how to reach etcd, if known
 * @param backups reads the repository; empty if there is none
 * @param runs the status file of scheduled runs on this machine, if backups are checked
 * @param maxAge the maximum age of the newest complete backup; empty if backups do not matter
 * @param verifiedMaxAge the maximum age of the newest verified backup; empty if backups are not verified
 * @param hosts finds the hosts of the cluster, if they are checked; through them etcd is asked, unless {@code etcd} says how
 * @param limit the time limit for each part
 * @param asked how long a person has been asked so far, for example for a passphrase; that time does not count
 * @param next formats the commands that findings recommend
 * @param restores reads the interrupted restores on this machine, into any cluster
 * @param recoveries finds an unfinished etcd recovery, if that is checked
 * @param setup what else protects the cluster
 */
public record StatusRequest(
        String cluster,
        Optional<Supplier<Api>> api,
        Optional<EtcdAccess> etcd,
        Optional<BackupsReader> backups,
        Optional<RunStatusFile> runs,
        Optional<AgeLimit> maxAge,
        Optional<AgeLimit> verifiedMaxAge,
        Optional<HostsOpener> hosts,
        Duration limit,
        Supplier<Duration> asked,
        NextCommand next,
        Supplier<List<Interrupted>> restores,
        Optional<RecoveryLookup> recoveries,
        Setup setup) {

    /** The time limit of {@code jangada status}. */
    public static final Duration DEFAULT_LIMIT = Duration.ofSeconds(8);

    /** A timeout that suits {@link #DEFAULT_LIMIT}, extended in proportion if the limit is longer. */
    public static Duration scaled(Duration timeout, Duration limit) {
        return limit.compareTo(DEFAULT_LIMIT) <= 0
                ? timeout
                : timeout.multipliedBy(limit.toMillis()).dividedBy(DEFAULT_LIMIT.toMillis());
    }

    /** Whether the next scheduled run should have followed a backup or run from some time. */
    boolean isTooOld(Instant time, Instant now) {
        return maxAge.filter(limit -> limit.isExceeded(time, now)).isPresent();
    }

    Duration scaled(Duration timeout) {
        return scaled(timeout, limit);
    }

    /** Formats a command line that users can copy, with the options for the same cluster and repository. */
    @FunctionalInterface
    public interface NextCommand {
        /** The command line for these words; the first one is the program. */
        String line(String... words);
    }

    /**
     * A connection to the API server.
     *
     * @param source the cluster, closed afterwards
     * @param names lists the names of all objects of a kind in it
     * @param claimsLeftOut lists the bound PVCs, as {@code NAMESPACE/NAME}, that nothing excludes; empty if the settings have decided on volume backups
     * @param clientCertificateEnds the expiry of the kubeconfig's client certificate, if it has one
     * @param replacedServer the server in the kubeconfig, if it does not respond and the source is connected to another one
     * @param fetchOperations adds the restores and moves of other machines to those of this one; it gets the repository
     */
    public record Api(
            ObjectSource source,
            Function<ResourceKind, Set<NamespacedName>> names,
            Optional<Supplier<List<String>>> claimsLeftOut,
            Optional<Instant> clientCertificateEnds,
            Optional<String> replacedServer,
            Consumer<Supplier<Optional<Repository>>> fetchOperations) {}

    /** Provides the repository, which it opens or has open. */
    @FunctionalInterface
    public interface BackupsReader {

        /**
         * Passes the open repository to a reader.
         *
         * @throws dev.jangada.problem.Problem if the repository cannot be opened
         */
        void read(Consumer<Repository> reader);

        /** Reads the state of the volume backups. */
        default VolumeStatus.Reader volumes() {
            return VolumeStatus.Reader.NONE;
        }

        /** Reads the state of the write-ahead log of PostgreSQL. */
        default WalStatus wal(Repository repository, Map<Id, Snapshot> snapshots) {
            return WalStatus.NONE;
        }

        /** The maximum age of the newest drill that passed; empty if no drills are scheduled. */
        default Optional<AgeLimit> drillMaxAge() {
            return Optional.empty();
        }

        /** Whether scheduled drills start the data of workloads. */
        default boolean drillsWorkloads() {
            return false;
        }

        /** Lists the open holds, which include those of volumes. */
        default List<Hold> holds(Repository repository, Map<Id, Snapshot> snapshots) {
            return List.of();
        }

        /** Whether the settings ask for object locks. */
        default boolean expectsLocks() {
            return false;
        }

        /** Reads what the last scheduled run has reported. */
        default Optional<ReportedRun> reportedRun(Repository repository) {
            return Optional.empty();
        }

        /** Whether a time is before the settings were restored on this machine, so that what ran then no longer protects anything. */
        default boolean isOfLostMachine(Instant time) {
            return false;
        }

        /** Opens the repository each time, and closes it afterwards. */
        static BackupsReader opening(Supplier<Repository> opener) {
            return reader -> {
                try (Repository repository = opener.get()) {
                    reader.accept(repository);
                }
            };
        }
    }

    /** Finds an unfinished etcd recovery of the cluster. */
    @FunctionalInterface
    public interface RecoveryLookup {

        /**
         * Looks on this machine and on hosts.
         *
         * @param cluster the name of the cluster
         * @param hosts open connections, which the caller closes; empty if no host is configured or answers
         * @throws dev.jangada.problem.Problem if a journal cannot be read
         */
        Optional<UnfinishedRecovery> unfinished(String cluster, Map<Host, ConnectedHost> hosts);
    }

    /** Finds the hosts of a cluster. */
    @FunctionalInterface
    public interface HostsOpener {
        /**
         * The hosts to ask.
         *
         * @throws dev.jangada.problem.Problem if settings or inventory cannot be used
         */
        Hosts open();
    }

    /**
     * Provides connections to hosts.
     *
     * @param connect connects to a host, or throws a {@link dev.jangada.problem.Problem}
     * @param close releases all connections
     */
    public record Connector(Function<Host, ConnectedHost> connect, Runnable close) {
        /** New connections, which are closed after the check. */
        public static Connector of(SshConnector ssh) {
            return new Connector(ssh::connect, ssh::close);
        }
    }

    /**
     * The hosts to ask.
     *
     * @param hosts the hosts, the control plane among them
     * @param leftOut how many workers are not asked, because there are too many
     * @param compareHashes whether the data of etcd's members is compared, if etcd is asked through the hosts
     * @param connector connects to them; closed afterwards
     */
    public record Hosts(List<Host> hosts, int leftOut, boolean compareHashes, Supplier<Connector> connector) {

        public Hosts {
            hosts = List.copyOf(hosts);
        }
    }
}
