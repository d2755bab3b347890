package dev.jangada.operations.recover.procedure;

import dev.jangada.backup.status.UnfinishedRecovery;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.hosts.procedure.HostJournals;
import dev.jangada.hosts.procedure.PlanOwnership;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.hosts.procedure.ProcedureStore;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.problem.Problem;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Finds the running procedure of the user's cluster, whichever workstation runs it; otherwise its newest one. Not thread-safe. */
public final class ProcedureFinder {

    /** How long a host that did not answer is left out, because it would hold up the others each time. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** The status ends the check at its own time limit, which the user can raise. */
    private static final Duration STATUS_READ_TIMEOUT = Duration.ofHours(1);

    private final HostFinder finder;
    private final ProcedureStore<ProcedurePlan> own;

    /** When each host did not answer, as {@link System#nanoTime}. */
    private final Map<String, Long> silent = new HashMap<>();

    private Optional<ProcedureProgress<ProcedurePlan>> last = Optional.empty();

    public ProcedureFinder(Cluster cluster) {
        this.finder = cluster.hosts();
        this.own = Procedures.store(cluster);
    }

    /**
     * Reads the journals on this workstation and on the hosts.
     *
     * @return empty if neither this machine nor a host knows of one
     * @throws Problem if this machine knows of none, and no host could be asked
     */
    public Optional<ProcedureProgress<ProcedurePlan>> find() {
        Optional<ProcedureProgress<ProcedurePlan>> mine = newestLocal();
        if (mine.isPresent() && mine.get().isRunning()) {
            return mine;
        }
        try {
            last = newer(mine, finder.find().flatMap(this::onHosts));
        } catch (Problem unusable) {
            // A procedure that ran at the last call probably still does.
            if (last.isEmpty() || !last.get().isRunning()) {
                last = mine;
            }
            if (last.isEmpty()) {
                throw unusable;
            }
        }
        return last;
    }

    /** The newest procedure of this cluster on this workstation, whose state folder holds those of all clusters. */
    public Optional<ProcedureProgress<ProcedurePlan>> newestLocal() {
        Optional<String> name = finder.user().settings().get().cluster().name();
        Optional<ClusterHosts> cluster = readableHosts();
        return own.newest((_, plan) -> PlanOwnership.matchesSettings(plan, name, cluster))
                .map(folder -> ProcedureProgress.of(own.plan(folder), folder));
    }

    private Optional<ClusterHosts> readableHosts() {
        try {
            return finder.find();
        } catch (Problem unreadable) {
            // The search on the hosts reports it.
            return Optional.empty();
        }
    }

    private static Optional<ProcedureProgress<ProcedurePlan>> newer(
            Optional<ProcedureProgress<ProcedurePlan>> mine, Optional<ProcedureProgress<ProcedurePlan>> onHosts) {
        if (mine.isEmpty()) {
            return onHosts;
        }
        return onHosts.isPresent() && isOutdated(mine.get(), onHosts.get()) ? onHosts : mine;
    }

    /** Whether the hosts know more than this machine: of another procedure, or that another workstation has taken this one over. */
    private static boolean isOutdated(ProcedureProgress<ProcedurePlan> mine, ProcedureProgress<ProcedurePlan> onHosts) {
        if (mine.plan().id().equals(onHosts.plan().id())) {
            return mine.phase().isUnfinished()
                    && !(onHosts.isRunning() && mine.who().equals(onHosts.who()));
        }
        return onHosts.phase().isUnfinished()
                || mine.plan().id().compareTo(onHosts.plan().id()) < 0;
    }

    private Optional<ProcedureProgress<ProcedurePlan>> onHosts(ClusterHosts cluster) {
        List<Host> all = Procedures.withEtcdOrControlPlane(cluster);
        silent.values().removeIf(since -> System.nanoTime() - since > RETRY_DELAY.toNanos());
        List<Host> some =
                all.stream().filter(host -> !silent.containsKey(host.name())).toList();
        List<Host> wanted = some.isEmpty() ? all : some;
        try (SshConnector connector = finder.connector(cluster, Procedures.CONNECT_TIMEOUT);
                HostConnections hosts = HostConnections.connect(wanted, List.of(), connector::connect)) {
            wanted.stream()
                    .filter(host -> hosts.problem(host.name()).isPresent())
                    .forEach(host -> silent.put(host.name(), System.nanoTime()));
            if (!wanted.isEmpty() && hosts.reachable().isEmpty()) {
                throw hosts.problem(wanted.getFirst().name()).orElseThrow();
            }
            return HostJournals.newest(hosts, Procedures::readPlan).map(ProcedureProgress::of);
        }
    }

    /**
     * The unfinished procedure, for {@code jangada status}.
     *
     * @param cluster the name of the cluster, which may come from an option instead of the settings
     * @param connected open connections to hosts; they are not closed
     * @throws Problem if this machine knows of none, and a host does not say
     */
    public Optional<UnfinishedRecovery> unfinished(String cluster, Map<Host, ConnectedHost> connected) {
        Optional<ProcedureProgress<ProcedurePlan>> mine = newestLocal()
                .filter(known -> known.plan().target().cluster().stream().allMatch(cluster::equals));
        Optional<ProcedureProgress<ProcedurePlan>> newest = mine;
        try {
            var hosts = HostConnections.connect(
                    List.copyOf(connected.keySet()), List.of(), host -> Objects.requireNonNull(connected.get(host)));
            newest = newer(
                    mine,
                    HostJournals.newest(hosts, Procedures::readPlan, STATUS_READ_TIMEOUT)
                            .map(ProcedureProgress::of));
        } catch (Problem unknown) {
            if (mine.isEmpty() || !mine.get().phase().isUnfinished()) {
                throw unknown;
            }
        }
        return newest.filter(known -> known.phase().isUnfinished())
                .map(known -> new UnfinishedRecovery(known.plan().id(), known.who(), !known.isRunning()));
    }
}
