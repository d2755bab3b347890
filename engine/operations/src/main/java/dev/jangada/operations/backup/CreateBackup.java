package dev.jangada.operations.backup;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.NumberTag;
import dev.jangada.backup.format.Pin;
import dev.jangada.backup.holds.Circumstances;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.holds.HoldReason;
import dev.jangada.backup.messages.BackupMessage;
import dev.jangada.concurrent.Background;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Platform;
import dev.jangada.kube.model.Selection;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.backup.running.PendingHooks;
import dev.jangada.operations.backup.selection.BackupSelection;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.repository.CheckRepository;
import dev.jangada.operations.retention.holds.Holds;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.setup.workstation.SettingsCapture;
import dev.jangada.operations.source.NamespaceAccess;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Message;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.backup.VolumeListener;
import dev.jangada.volumes.store.VolumeRun;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Backs up a running cluster from its API server, its etcd and its hosts. {@link #plan} connects to them, and {@link #run} stores the
 * backup. The connections stay open until the operation is closed.
 */
public final class CreateBackup implements AutoCloseable {

    /** What a backup reads. */
    public enum Input {
        /** The objects, from the API server. */
        API,
        ETCD,
        /** The files of the control plane and etcd hosts. */
        HOSTS,
        /** With {@link #HOSTS}, also the files of workers, even if {@code selection.includeWorkers} is not set. */
        WORKERS
    }

    /** Whether the data in volumes is backed up, after everything else is stored. */
    public enum Volumes {
        /** If the settings enable that. */
        AS_CONFIGURED,
        INCLUDED,
        OMITTED
    }

    /**
     * What to back up.
     *
     * @param inputs what to read. If both the API server and etcd are read, it is only a warning if one of them does not respond
     * @param tags the user's tags
     * @param isNewCluster confirms that the cluster was reinstalled on purpose, so that its backups replace earlier ones of the same name
     * @param isScheduled whether the backup counts as a regular one even if the caller passes other namespaces than the settings
     * @param accepted the subjects of the holds that the user accepts
     * @param keepFor for how long the backup is pinned; if empty, only a tagged one is, for {@link Pin#OF_TAGGED}
     */
    public record Request(
            Set<Input> inputs,
            List<String> tags,
            boolean isNewCluster,
            boolean isScheduled,
            Volumes volumes,
            List<String> accepted,
            Optional<Duration> keepFor) {

        /** Everything that the settings select. */
        public static final Request DEFAULT =
                new Request(Set.of(Input.API, Input.ETCD, Input.HOSTS), List.of(), false, false);

        /** The backup of a scheduled run, which reads the volumes later, with their own lock and time limit. */
        public static final Request SCHEDULED =
                new Request(DEFAULT.inputs(), List.of(), false, true).withVolumes(Volumes.OMITTED);

        /** The objects of one namespace, for the volumes that have a shorter interval than the calendar. */
        public static final Request OF_APPLICATION = new Request(
                        Set.of(Input.API), List.of(Backup.OF_APPLICATION), false, true)
                .withVolumes(Volumes.OMITTED)
                .withKeepFor(Optional.of(Duration.ZERO));

        /** With the volumes that the settings select, and without accepting a hold. */
        public Request(Set<Input> inputs, List<String> tags, boolean isNewCluster, boolean isScheduled) {
            this(inputs, tags, isNewCluster, isScheduled, Volumes.AS_CONFIGURED, List.of(), Optional.empty());
        }

        public Request withVolumes(Volumes other) {
            return new Request(inputs, tags, isNewCluster, isScheduled, other, accepted, keepFor);
        }

        public Request withAccepted(List<String> subjects) {
            return new Request(inputs, tags, isNewCluster, isScheduled, volumes, List.copyOf(subjects), keepFor);
        }

        public Request withKeepFor(Optional<Duration> period) {
            return new Request(inputs, tags, isNewCluster, isScheduled, volumes, accepted, period);
        }

        private List<String> tagsWithPin() {
            Duration period = keepFor.orElse(tags.isEmpty() ? Duration.ZERO : Pin.OF_TAGGED);
            return period.isZero()
                    ? tags
                    : Stream.concat(tags.stream(), Stream.of(NumberTag.KEEP_FOR.of(period.toSeconds())))
                            .toList();
        }

        /** Whether volumes are backed up. They need the API server and the hosts, so the settings count only if those are read. */
        public boolean includesVolumes(Cluster cluster) {
            return switch (volumes) {
                case AS_CONFIGURED -> cluster.settings().volumes().enabled() && reads(Input.API) && reads(Input.HOSTS);
                case INCLUDED -> true;
                case OMITTED -> false;
            };
        }

        boolean reads(Input input) {
            return inputs.contains(input);
        }
    }

    /** Follows a backup. The methods are in the order of their calls. */
    public interface Listener {
        /** etcd, the objects and the host files are about to be read. */
        CreateProgress backupStarts();

        /** They are stored, and stay so whatever happens to the volumes. */
        default void backupStored(CreatedBackup created, boolean doVolumesFollow) {}

        /** The volumes are about to be read. */
        default VolumeListener volumesStart() {
            return _ -> {};
        }
    }

    /**
     * A stored backup.
     *
     * @param volumes what happened to each volume; empty if none were to be read
     * @param unprotected names the databases that have neither a consistent copy nor a dump
     * @param areVolumesOmitted whether the settings enable volumes, and the request has left them out
     * @param isWhole whether everything that was asked for is stored: all objects, and every configured host, etcd and volume, with its database protected,
     *     of the cluster that the name of the backups stands for
     */
    public record Result(
            CreatedBackup created,
            Optional<VolumeRun> volumes,
            Optional<Problem> unprotected,
            boolean areVolumesOmitted,
            boolean isWhole) {}

    /** What a backup would hold. */
    public record Preview(
            String cluster, Selection selection, boolean hasEtcd, boolean hasHostFiles, boolean hasVolumes) {}

    /** The warnings about a configured part that could not be read. */
    private static final Set<Message> MISSING_PARTS = Set.of(
            BackupOperationMessage.WITHOUT_ETCD,
            BackupOperationMessage.WITHOUT_HOSTS,
            BackupMessage.HOST_NOT_READ,
            BackupMessage.HOST_PARTLY_READ);

    private final Cluster cluster;
    private final Request request;
    private final BackupConnections connections;
    private boolean isNarrowed;
    private Optional<Background<Repository>> ownRepository = Optional.empty();
    private Supplier<Repository> repository = () -> ownRepository.orElseThrow().await();

    private CreateBackup(Cluster cluster, Request request) {
        this.cluster = cluster;
        this.request = request;
        this.connections = new BackupConnections(cluster, request);
    }

    /**
     * Starts opening the repository and connects to the cluster. Any prompt for the passphrase happens here.
     *
     * @throws Problem if there is no repository or passphrase, or nothing to read from
     */
    public static CreateBackup plan(Cluster cluster, Request request) {
        return plan(cluster, request, Optional.empty());
    }

    /**
     * Connects to the cluster, for a caller that manages the repository.
     *
     * @param shared provides an open repository when the backup runs; it is not closed. If empty, the repository is opened now
     * @throws Problem as {@link #plan(Cluster, Request)}
     */
    public static CreateBackup plan(Cluster cluster, Request request, Optional<Supplier<Repository>> shared) {
        refuseAcceptingInCopy(cluster, request.accepted());
        var planned = new CreateBackup(cluster, request);
        try {
            Optional<EtcdAccess> endpoints =
                    request.reads(Input.ETCD) ? cluster.etcd().find() : Optional.empty();
            if (shared.isPresent()) {
                planned.repository = shared.get();
            } else {
                planned.ownRepository = Optional.of(cluster.repository().openInBackground());
            }
            planned.connections.connect(endpoints);
            return planned;
        } catch (RuntimeException e) {
            try (planned) {
                // If the repository cannot be opened either, that is reported first.
                planned.ownRepository.ifPresent(Background::await);
            }
            throw e;
        }
    }

    /** A hold of the first repository would keep its alarm, and return with the next update of the copy. */
    private static void refuseAcceptingInCopy(Cluster cluster, List<String> subjects) {
        if (subjects.isEmpty() || cluster.repository().copy().isEmpty()) {
            return;
        }
        RepositoryOpener first = cluster.repository().forFirst();
        if (first.copy().isPresent()) {
            return;
        }
        List<Hold> holds;
        try (Repository repository = first.open()) {
            holds = Holds.list(repository, cluster.backups().requireClusterName());
        } catch (Problem theCopyTakesItsPlace) {
            cluster.notices().detail(theCopyTakesItsPlace);
            return;
        }
        for (Hold hold : holds) {
            if (subjects.contains(hold.subject()) || subjects.contains(Holds.ALL)) {
                throw new Problem(
                        ExitCode.REFUSED,
                        BackupOperationMessage.ACCEPT_IN_COPY,
                        first.location(),
                        hold.releaseCommand(cluster.hints()::command));
            }
        }
    }

    /** Whether the backup will have no etcd snapshot only because neither etcd nor its hosts are configured. */
    public boolean isEtcdUnconfigured() {
        return connections.isEtcdUnconfigured();
    }

    /** What runs the cluster, if that limits the advice about its etcd. Asks the API server. */
    public Optional<Platform> platform() {
        return connections.api().flatMap(Platform::of);
    }

    /**
     * Checks that etcd responds, if it is to be read. Without this check, an unreachable etcd results in a partial backup.
     *
     * @throws Problem if no member responds
     */
    public void requireEtcd() {
        connections.requireEtcd();
    }

    /**
     * Stores the backup under the cluster's name or, if it has none, under the name of the kubeconfig context. Then backs up the volumes,
     * whose failures are part of the result.
     *
     * @throws Problem if there is no name, the repository cannot be opened, or the backup cannot be stored
     */
    public Result run(Listener listener) {
        boolean withVolumes = request.includesVolumes(cluster);
        CreatedBackup created = store(listener.backupStarts());
        listener.backupStored(created, withVolumes);
        // Backups run regularly, and another restore may never come.
        cluster.restores().expireSecrets(cluster.clock().instant(), cluster.notices()::warn);
        Optional<VolumeRun> volumes = withVolumes
                ? Optional.of(new BackupVolumes(cluster)
                        .run(
                                repository.get(),
                                created.backup(),
                                connections.hosts().flatMap(BackupHosts::connector),
                                listener.volumesStart()))
                : Optional.empty();
        if (withVolumes) {
            new CheckRepository(cluster, repository.get()).reassess().forEach(cluster.notices()::warn);
        }
        // A scheduled run reports when it ends.
        if (!request.isScheduled()) {
            // The backup itself warns about parts that it could not read, and about another cluster.
            Holds.list(repository.get(), created.backup().cluster()).stream()
                    .filter(hold -> hold.needsAttention()
                            && hold.reason() != HoldReason.UNREAD
                            && hold.reason() != HoldReason.OTHER_CLUSTER)
                    .forEach(hold -> cluster.notices()
                            .warn(new Problem(null, ExitCode.DONE, Holds.describe(hold, cluster.hints()))));
            StatusPublisher.refresh(cluster, repository.get(), created.backup().cluster());
        }
        Optional<Problem> unprotected =
                volumes.flatMap(run -> new BackupVolumes(cluster).unprotected(created.backup(), run));
        // Not Backup.isWhole(): a limited backup has no holds, and one that omits a part keeps the earlier ones.
        boolean isWhole = created.backup().complete()
                && !created.isOfUnconfirmedCluster()
                && created.manifest().warnings().stream()
                        .noneMatch(warning -> MISSING_PARTS.contains(warning.message()))
                && volumes.map(VolumeRun::isComplete).orElse(true)
                && unprotected.isEmpty();
        return new Result(
                created,
                volumes,
                unprotected,
                !withVolumes && cluster.settings().volumes().enabled(),
                isWhole);
    }

    /** Runs as {@link #run(Listener)} does, for a request that omits the volumes. */
    public CreatedBackup run(CreateProgress progress) {
        if (request.includesVolumes(cluster)) {
            throw new IllegalStateException("the result of the volume backups would be lost");
        }
        return run(() -> progress).created();
    }

    /**
     * Says what {@link #run} would back up. Nothing is stored, and no hook runs.
     *
     * @throws Problem if there is no name, the repository cannot be opened, or etcd does not respond
     */
    public Preview preview() {
        String name = name();
        var _ = repository.get();
        boolean hasEtcd = connections.etcdSnapshot().isPresent();
        try {
            connections.requireEtcd();
        } catch (Problem problem) {
            if (!EtcdClient.isKine(problem) || connections.api().isEmpty()) {
                throw problem;
            }
            cluster.notices().warn(problem);
            hasEtcd = false;
        }
        connections.warnings().forEach(cluster.notices()::warn);
        return new Preview(
                name,
                scope(name).selection(),
                hasEtcd,
                request.reads(Input.HOSTS)
                        && connections.hosts().flatMap(BackupHosts::files).isPresent(),
                request.includesVolumes(cluster));
    }

    private String name() {
        return cluster.name()
                .or(() -> connections.api().flatMap(live -> live.provenance().context()))
                .orElseGet(cluster.backups()::requireClusterName);
    }

    /** Which objects are backed up, and whether that makes a limited backup. */
    private record Scope(Selection selection, boolean isPart) {}

    private Scope scope(String name) {
        var selection = new BackupSelection(
                cluster.settings().selection(), cluster.api().overrides().namespaces());
        Selection asked = selection.selection(connections.api().map(LiveSource::kinds));
        boolean isPart =
                request.tags().contains(Backup.OF_APPLICATION) || (!request.isScheduled() && selection.isPart());
        Optional<NamespaceAccess> access = namespaceAccess(name, asked, isPart);
        access.ifPresent(found -> cluster.notices().warn(found.note()));
        isNarrowed = access.isPresent();
        return access.map(found -> new Scope(found.narrow(asked), isPart || found.isImplied()))
                .orElse(new Scope(asked, isPart));
    }

    private CreatedBackup store(CreateProgress listener) {
        Optional<LiveSource> api = connections.api();
        String name = name();
        if (!request.isNewCluster()) {
            AwaitedCluster.requireBack(cluster, api.map(LiveSource::provenance));
        }
        new PendingHooks(cluster, name).finish(cluster.notices()::warn);
        Scope scope = scope(name);
        if (scope.isPart() && !request.accepted().isEmpty()) {
            throw new Problem(ExitCode.USAGE, BackupOperationMessage.ACCEPT_WITH_SELECTION);
        }
        var backup = new BackupRequest(
                name,
                connections.etcdSnapshot(),
                api.map(live -> live),
                connections.hosts().flatMap(BackupHosts::files),
                scope.isPart() ? SettingsCapture.secretsOnly(cluster) : SettingsCapture.of(cluster),
                scope.selection(),
                scope.isPart(),
                request.tagsWithPin(),
                connections.warnings(),
                cluster.tool(),
                cluster.workFolder(),
                cluster.clock(),
                BackupRequest.DEFAULT_PARALLELISM,
                listener);
        CreatedBackup created =
                ProveChanges.after(Backups.create(repository, backup, circumstances(name)), cluster, repository.get());
        // The backup may have healed known damage, or come across more.
        new CheckRepository(cluster, repository.get()).reassess().forEach(cluster.notices()::warn);
        return created;
    }

    /**
     * What is left out because the user has permissions only in some namespaces. A backup that has lost its permissions must fail instead, so
     * nothing is left out if an earlier backup of the cluster has it, unless this one is limited by {@code -n} and cannot take that one's place.
     * For the same reason, a scheduled run or one with hosts never chooses a namespace by itself.
     */
    private Optional<NamespaceAccess> namespaceAccess(String name, Selection asked, boolean isPart) {
        if (connections.etcdSnapshot().isPresent()
                || (asked.namespaces().isEmpty()
                        && (request.isScheduled()
                                || !connections.warnings().isEmpty()
                                || connections
                                        .hosts()
                                        .filter(hosts -> !hosts.all().isEmpty())
                                        .isPresent()))) {
            return Optional.empty();
        }
        return connections
                .api()
                .flatMap(live ->
                        NamespaceAccess.of(live, asked, () -> cluster.sources().namespaceFor(live)))
                .filter(access -> isPart || !hasWiderBackup(name, access));
    }

    private boolean hasWiderBackup(String name, NamespaceAccess access) {
        var backups = new Backups(repository.get());
        return backups.list(Optional.of(name)).reversed().stream()
                .filter(backup -> backup.complete() && backup.holds() != Backup.Holds.PART)
                .flatMap(backup -> backups.manifestIfIntact(backup).stream())
                .limit(1)
                .anyMatch(manifest -> access.lacksPartOf(
                        manifest.selection(),
                        manifest.kinds().stream()
                                .map(each -> each.kind().groupKind())
                                .toList()));
    }

    /** Whether the backup has left out what the user cannot read, and has said so. */
    public boolean isNarrowed() {
        return isNarrowed;
    }

    private Circumstances circumstances(String name) {
        var accepted = new HashSet<String>();
        if (!request.accepted().isEmpty()) {
            accepted.addAll(Holds.accept(cluster, repository.get(), name, request.accepted()));
        }
        if (request.isNewCluster()) {
            accepted.add(Hold.CLUSTER);
        }
        return connections.circumstances(accepted);
    }

    @Override
    public void close() {
        try (var _ = ownRepository.orElse(null)) {
            connections.close();
        }
    }
}
