package dev.jangada.operations.status;

import dev.jangada.backup.Backups;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.ControlPlaneStatus;
import dev.jangada.backup.status.Interrupted;
import dev.jangada.backup.status.InterruptedRestore;
import dev.jangada.backup.status.StatusRequest;
import dev.jangada.backup.status.StatusRequest.BackupsReader;
import dev.jangada.backup.status.StatusRequest.Connector;
import dev.jangada.backup.status.StatusRequest.Hosts;
import dev.jangada.backup.status.StatusRequest.HostsOpener;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.procedure.HostConnections;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.cluster.ObjectNames;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.backup.selection.VolumeSelection;
import dev.jangada.operations.move.progress.Moves;
import dev.jangada.operations.recover.procedure.ProcedureFinder;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repair.diagnosis.Observation;
import dev.jangada.repository.Repository;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.PlanHeader;
import dev.jangada.restore.shared.SharedMessage;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Collects the status of a cluster, or of a part of it.
 *
 * @param timeout how long to wait for each response
 */
public record CollectStatus(Cluster cluster, Duration timeout, Clock clock) {

    /** Long enough to retry an API server that restarts, and short enough for one that is down. */
    private static final Duration API_RETRY_TIMEOUT = Duration.ofSeconds(4);

    /** Long enough for a login on a busy host; a host that is off does not respond at all. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

    /** In larger clusters, workers are left out: the API server reports their state. */
    private static final int MAX_HOSTS = 30;

    private static final String UNNAMED = "unnamed";

    /**
     * The name of the cluster: from the caller or the settings, else that of the kubeconfig context, as for a new backup.
     *
     * @param onContextName receives the name of the context, if that is used
     * @throws Problem if there is no name, no kubeconfig and no inventory
     */
    public String clusterName(Consumer<String> onContextName) {
        RepositoryOpener repository = cluster.repository();
        return cluster.name().orElseGet(() -> {
            String context;
            try {
                context = cluster.api().contextName();
            } catch (Problem noKubeconfig) {
                if (cluster.hosts().find().isEmpty()) {
                    throw noKubeconfig;
                }
                // An inventory is enough to check hosts and etcd. Only backups need a name.
                return repository.isConfigured() ? onlyClusterIn(repository) : UNNAMED;
            }
            onContextName.accept(context);
            return context;
        });
    }

    private String onlyClusterIn(RepositoryOpener repository) {
        try (Repository open = repository.open()) {
            return cluster.backups().clusterIn(new Backups(open)).orElse(UNNAMED);
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.USAGE) {
                throw problem;
            }
            // The check of the backups reports it.
            return UNNAMED;
        }
    }

    /**
     * Plans a check of everything, including backups and unfinished restores and recoveries. Nothing is contacted yet.
     *
     * @param name the name that the cluster's backups have
     * @param backups provides the repository; not called if none is configured
     * @throws Problem if the etcd settings, or an inventory that the caller passes, are invalid
     */
    public StatusRequest plan(String name, BackupsReader backups) {
        StatusRequestBuilder request = request(name);
        Optional<HostsOpener> hosts = allHosts();
        hosts.ifPresent(request::hosts);
        if (!cluster.settings().schedule().copyOnly()) {
            request.api(() -> connect(known(hosts)));
        }
        cluster.etcd().find().ifPresent(request::etcd);
        // The check of the hosts already warns about the inventory.
        var recoveries = new ProcedureFinder(cluster.withDialog(Notices.SILENT, UserPrompt.NONE));
        return request.protection(cluster.repository().isConfigured() ? Optional.of(backups) : Optional.empty(), clock)
                .unfinished(() -> interrupted(cluster), recoveries::unfinished)
                .build();
    }

    /**
     * Runs the checks of a {@link #plan}, and finds the causes of what is wrong with the control plane.
     *
     * @param listener receives each part of the status as soon as it is known
     */
    public DiagnosedStatus run(StatusRequest plan, Consumer<ClusterStatus> listener) {
        return ClusterStatus.of(
                plan,
                clock,
                listener,
                (status, open) ->
                        DiagnosedStatus.of(status, observe(status, open), WalReach.of(status, open, plan.limit())));
    }

    /** Checks everything, as {@link #run} does, for the reports of a scheduled run. Invalid settings leave only the backups. */
    public ClusterStatus afterRun(String name, BackupsReader backups) {
        StatusRequest plan;
        try {
            plan = plan(name, backups);
        } catch (Problem reportedByTheRun) {
            return backups(name, backups);
        }
        return ClusterStatus.of(
                        plan,
                        clock,
                        _ -> {},
                        (status, open) -> DiagnosedStatus.of(status, observe(status, open), Optional.empty()))
                .status();
    }

    private static Observation observe(ClusterStatus status, ClusterStatus.Connections open) {
        var backups = new HostBackups(open::repository, _ -> Optional.of(status.cluster()));
        return new Observation(status.controlPlane(), Observation.Details.of(open.hosts(), backups::last));
    }

    /** Checks hosts that are connected and stay so, and the etcd members on them. */
    ControlPlaneStatus controlPlane(HostConnections connected) {
        return controlPlane(connected, cluster.settings().cluster().etcd().compareHashes());
    }

    /** The same without comparing the data of the members, which would delay their writes. */
    public ControlPlaneStatus controlPlaneHealth(HostConnections connected) {
        return controlPlane(connected, false);
    }

    private ControlPlaneStatus controlPlane(HostConnections connected, boolean compareHashes) {
        var hosts = new Hosts(
                connected.all(), 0, compareHashes, () -> new Connector(host -> connected.get(host.name()), () -> {}));
        return check(request(UNNAMED).hosts(() -> hosts)).controlPlane();
    }

    /** Checks only the API server and etcd, after a scheduled run, which has just compared the data of etcd's members. */
    public ClusterStatus apiAndEtcd(String name) {
        StatusRequestBuilder request = request(name).api(() -> connect(List.of()));
        cluster.etcd().find().map(EtcdAccess::withoutHashComparison).ifPresent(request::etcd);
        return check(request);
    }

    /** Checks only the backups in a repository. */
    public ClusterStatus backups(String name, BackupsReader backups) {
        return check(request(name).protection(Optional.of(backups), clock));
    }

    /**
     * Checks a single host.
     *
     * @param found the hosts of the cluster
     * @throws Problem if there is no host of this name
     */
    public ClusterStatus host(ClusterHosts found, String name) {
        var host = new Hosts(
                List.of(found.named(name)),
                0,
                false,
                () -> Connector.of(cluster.hosts().connector(found, StatusRequest.scaled(CONNECT_TIMEOUT, timeout))));
        return check(request(name).hosts(() -> host));
    }

    /**
     * Checks some hosts and the etcd members on them. No kubeconfig is needed.
     *
     * @param name the name of the cluster
     * @param found the hosts of the cluster
     */
    public ClusterStatus hosts(String name, ClusterHosts found, List<Host> some) {
        return check(request(name).hosts(() -> chosen(found, some, timeout)));
    }

    private StatusRequestBuilder request(String name) {
        return new StatusRequestBuilder(cluster, name, timeout);
    }

    private ClusterStatus check(StatusRequestBuilder request) {
        return ClusterStatus.of(request.build(), clock);
    }

    private static List<Interrupted> interrupted(Cluster cluster) {
        Stream<Interrupted> restores = cluster.restores().unfinished().stream().map(restore -> {
            PlanHeader plan = restore.plan().header();
            return new InterruptedRestore(
                    restore.folder().id(),
                    plan.origin(),
                    restore.began().orElse(plan.created()),
                    plan.target().uid(),
                    plan.target().server());
        });
        return Stream.concat(restores, Moves.interrupted(cluster).stream()).toList();
    }

    private static List<Host> known(Optional<HostsOpener> hosts) {
        try {
            return hosts.map(opener -> opener.open().hosts()).orElse(List.of());
        } catch (Problem reportedWithTheHosts) {
            return List.of();
        }
    }

    private StatusRequest.Api connect(List<Host> hosts) {
        try {
            var _ = cluster.api().contextName();
        } catch (Problem nowhere) {
            // As for a wrong option: no server was asked, so none is down.
            throw nowhere.with(ExitCode.USAGE);
        }
        LiveSource live = cluster.api().openAny(hosts, StatusRequest.scaled(API_RETRY_TIMEOUT, timeout));
        return new StatusRequest.Api(
                live,
                kind -> ObjectNames.of(live, kind),
                cluster.settings().volumes().isUndecided()
                        ? Optional.of(() -> new VolumeSelection(cluster).wanted(live))
                        : Optional.empty(),
                live.clientCertificateEnds(),
                live.replacedServer(),
                repository -> {
                    Supplier<EncryptionKey> key =
                            () -> repository.get().map(Repository::key).orElseGet(cluster::repositoryKey);
                    Stream.of(cluster.sharedRestores(live, key), Moves.shared(cluster, live, key))
                            .flatMap(journals -> journals.fetchAll().stream())
                            .forEach(id -> cluster.notices()
                                    .announce(new Problem(ExitCode.DONE, SharedMessage.JOURNAL_HELD, id)));
                });
    }

    /** The hosts to ask; empty if there are none. A mistake in an inventory that the settings name hides nothing else. */
    private Optional<HostsOpener> allHosts() {
        HostFinder finder = cluster.hosts();
        try {
            return finder.find()
                    .map(found -> () -> chosen(found, found.hosts(), StatusRequest.scaled(CONNECT_TIMEOUT, timeout)));
        } catch (Problem problem) {
            if (finder.overrides().inventory().isPresent()) {
                throw problem;
            }
            return Optional.of(() -> {
                throw problem;
            });
        }
    }

    private Hosts chosen(ClusterHosts found, List<Host> all, Duration connectTimeout) {
        List<Host> asked = all.size() <= MAX_HOSTS
                ? all
                : all.stream()
                        .filter(host -> !host.roles().equals(Set.of(HostRole.WORKER)))
                        .toList();
        return new Hosts(
                asked,
                all.size() - asked.size(),
                cluster.settings().cluster().etcd().compareHashes(),
                () -> Connector.of(cluster.hosts().connector(found, connectTimeout)));
    }
}
