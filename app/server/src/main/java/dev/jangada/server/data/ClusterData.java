package dev.jangada.server.data;

import dev.jangada.backup.format.AgeLimit;
import dev.jangada.backup.format.IdPrefix;
import dev.jangada.backup.protection.Layer;
import dev.jangada.backup.protection.State;
import dev.jangada.backup.status.ApiStatus;
import dev.jangada.backup.status.ClusterStatus;
import dev.jangada.backup.status.StatusRequest;
import dev.jangada.hosts.procedure.ProcedurePlan;
import dev.jangada.hosts.procedure.ProcedureProgress;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.kube.storage.EtcdSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.continuous.incident.Incidents;
import dev.jangada.operations.files.StoredFiles;
import dev.jangada.operations.recover.procedure.ProcedureFinder;
import dev.jangada.operations.repository.contents.BackupListing;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.repository.contents.NewestStates;
import dev.jangada.operations.repository.contents.VolumeInventory;
import dev.jangada.operations.schedule.PauseSchedule;
import dev.jangada.operations.source.PointInTime;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceName.StoredBackup;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.status.CollectStatus;
import dev.jangada.operations.status.DiagnosedStatus;
import dev.jangada.operations.status.ExpectedProtection;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.messages.RepositoryMessage;
import dev.jangada.settings.Settings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Everything that the pages show of a cluster. */
public final class ClusterData implements AutoCloseable {

    private static final Pattern BACKUP_ID = Pattern.compile("[0-9a-f]{8,64}");

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(4);

    /** A person compares the newest backup with one before it. */
    private static final int MAX_CACHED_INDEXES = 2;

    /** For how many backups the differences from the cluster are kept. */
    private static final int MAX_CACHED_COMPARISONS = 8;

    /** Each reading takes memory for two whole sources. */
    private static final int MAX_CONCURRENT_READS = 3;

    /** The schedule seldom changes, and no page should wait long for it. */
    private static final Duration SCHEDULE_TTL = Duration.ofMinutes(5);

    private static final Duration SCHEDULE_TIMEOUT = Duration.ofMillis(1500);

    private final ServedCluster served;
    private final Clock clock;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final SourceOpener sources;
    private final OpenRepository repository;
    private final String name;
    private final CachedValue<ClusterStatus> status;
    private final CachedValue<BackupList> backups;
    private final CachedValue<VolumeInventory> volumes;
    private final CachedValue<NewestStates.Namespaces> namespaces;
    private final CachedValue<Long> repositoryBytes;
    private final RecordedChanges changes;
    private final CachedValue<Optional<ProcedureProgress<ProcedurePlan>>> recovery;
    private final LruCache<String, CachedValue<Optional<ObjectIndex>>> indexes = new LruCache<>(MAX_CACHED_INDEXES);
    private final LruCache<String, CachedValue<NamespaceDifferences>> differences =
            new LruCache<>(MAX_CACHED_COMPARISONS);
    private final Semaphore readings;
    private volatile @Nullable DiagnosedStatus diagnosed;

    private ClusterData(
            ServedCluster served,
            Clock clock,
            SourceOpener sources,
            OpenRepository repository,
            String name,
            Semaphore readings) {
        this.readings = readings;
        this.served = served;
        this.clock = clock;
        this.sources = sources;
        this.repository = repository;
        this.name = name;
        var sizes = new BackupSizes();
        this.status = new CachedValue<>(clock, threads, this::check);
        this.backups = new CachedValue<>(
                clock,
                threads,
                partly -> BackupList.of(new BrowseRepository(served.silent(), sameRepository()), name, sizes));
        this.volumes = new CachedValue<>(clock, threads, _ -> readVolumes());
        this.namespaces = new CachedValue<>(
                clock,
                threads,
                _ -> newest().namespaces(moment -> inTurn(() -> sources.open(SourceName.parse(moment)))));
        this.repositoryBytes =
                new CachedValue<>(clock, threads, partly -> repository.get().packBytes());
        this.changes =
                new RecordedChanges(new Incidents(served.cluster()), () -> browse().changes(name), clock, threads);
        var recoveries = new ProcedureFinder(served.unattended());
        this.recovery = new CachedValue<>(clock, threads, partly -> recoveries.find());
    }

    /**
     * Opens the repository, if one is configured. One that does not answer hides nothing else: the user is warned, and pages that need it
     * try again.
     *
     * @throws Problem if the name of the cluster is not known, or the passphrase is wrong or missing
     */
    public static ClusterData open(ServedCluster served, Clock clock) {
        SourceOpener sources = served.silent().sources();
        var repository = new OpenRepository(sources);
        boolean isOpen = false;
        try {
            Optional<Repository> first = first(served, repository);
            var data = new ClusterData(served, clock, sources, repository, served.name(first), readingLimit());
            isOpen = true;
            return data;
        } finally {
            if (!isOpen) {
                repository.close();
            }
        }
    }

    /**
     * A cluster of a fleet. Its repository is opened by the first page that needs it, which also shows why that fails.
     *
     * @param readings the {@link #readingLimit} that all clusters share
     * @throws Problem if its settings are invalid
     */
    public static ClusterData inFleet(ServedCluster served, Clock clock, Semaphore readings) {
        String name = served.name(Optional.empty());
        SourceOpener sources = served.silent().sources();
        return new ClusterData(served, clock, sources, new OpenRepository(sources), name, readings);
    }

    /** A new limit for the whole sources that a server reads at the same time. */
    public static Semaphore readingLimit() {
        return new Semaphore(MAX_CONCURRENT_READS, true);
    }

    private static Optional<Repository> first(ServedCluster served, OpenRepository repository) {
        if (!served.cluster().repository().isConfigured()) {
            return Optional.empty();
        }
        try {
            return Optional.of(repository.get());
        } catch (Problem problem) {
            if (problem.exitCode() == ExitCode.USAGE || problem.is(RepositoryMessage.WRONG_PASSPHRASE)) {
                throw problem;
            }
            served.cluster().user().notices().warn(problem);
            return Optional.empty();
        }
    }

    /** The name of the cluster, as its backups have it. */
    public String name() {
        return name;
    }

    /** How options, environment and settings lead to the cluster. */
    public ServedCluster served() {
        return served;
    }

    /** A {@code jangada} command for a user to copy, with the options that select this cluster and its repository. */
    public String commandLine(String... arguments) {
        return cluster()
                .hints()
                .command(Stream.concat(Stream.of("jangada"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    /** Throws the {@link Problem} that names the missing setting if no repository is configured. */
    public void requireRepository() {
        if (!hasRepository()) {
            var _ = cluster().repository().location();
        }
    }

    /** The cluster that the pages show. */
    public Cluster cluster() {
        return served.cluster();
    }

    public Settings settings() {
        return cluster().settings();
    }

    /** The clock of this machine. */
    public Clock clock() {
        return clock;
    }

    /** Whether there is a repository in options, environment or settings. */
    public boolean hasRepository() {
        return served.cluster().repository().isConfigured();
    }

    /** The repository, to read something from it. */
    public OpenRepository repository() {
        return repository;
    }

    /**
     * Reads the repository.
     *
     * @throws Problem if it cannot be opened
     */
    public BrowseRepository browse() {
        return new BrowseRepository(served.silent(), repository.get());
    }

    /** Lists the volume backups of the cluster now, to search or measure them. */
    public StoredFiles storedFiles() {
        return new StoredFiles(served.silent().withName(Optional.of(name)), repository.get());
    }

    /** Lists the backups of the cluster now. */
    public BackupListing listing() {
        return browse().list(Optional.of(name));
    }

    /** Opens the cluster and its backups as sources of objects. */
    public SourceOpener sources() {
        return sources;
    }

    /**
     * Whether a text names the cluster, one of its backups, or a revision in one. No page opens anything else, such as a file, or a backup
     * of another cluster in the same repository, whose Secrets are for other people.
     *
     * @throws Problem if the repository cannot be read
     */
    public boolean has(String source) {
        return source.equals(SourceName.LIVE)
                || StoredBackup.from(source)
                        // Each state has one spelling, because names are keys of caches.
                        .filter(name -> name.toString().equals(source)
                                && BACKUP_ID.matcher(name.id()).matches())
                        .filter(name -> name.at().isEmpty()
                                || name.at().get() instanceof PointInTime.Revision(long number) && number > 0)
                        .filter(name -> hasRepository() && hasBackup(name.id()))
                        .isPresent();
    }

    private boolean hasBackup(String id) {
        // The list that is kept does not have one that was made just now.
        return Stream.of(Instant.EPOCH, clock.instant())
                .flatMap(earliest -> backups.require(earliest).backups().stream())
                .anyMatch(one -> !new IdPrefix(id).among(List.of(one.backup())).isEmpty());
    }

    /**
     * Opens the cluster or a backup.
     *
     * @param name one that this {@linkplain #has has}
     * @throws Problem if it cannot be opened
     */
    public ObjectSource open(String name) {
        if (!(SourceName.parse(name) instanceof StoredBackup backup)) {
            return openCluster();
        }
        return new IndexedBackup(
                backup.at().isEmpty() ? sources.open(backup) : inTurn(() -> sources.open(backup)),
                // A backup does not change: what was read once is new enough, and no page waits for it.
                () -> indexes.get(name, () -> ofWholeSources(() -> readIndex(backup)))
                        .since(Instant.EPOCH, Duration.ZERO)
                        .value()
                        .flatMap(index -> index));
    }

    /**
     * Opens the snapshot of etcd in a backup, with the revisions that it holds.
     *
     * @param backup as in {@code backup:ID}
     * @throws Problem if it has none, or that is damaged
     */
    public EtcdSource openRevisions(StoredBackup backup) {
        return inTurn(() -> sources.openEtcd(backup));
    }

    /**
     * A value for which whole sources are read, such as a comparison. However many people ask for it at the same time, it is read once; and only
     * few such values are read at the same time.
     */
    public <T> CachedValue<T> ofWholeSources(Supplier<T> reader) {
        return new CachedValue<>(clock, threads, partly -> inTurn(reader));
    }

    /** Reads a whole source, or copies a snapshot of etcd out of the repository, which can take gigabytes of the disk. */
    private <T> T inTurn(Supplier<T> reader) {
        try {
            readings.acquire();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted before a source was read");
        }
        try {
            return reader.get();
        } finally {
            readings.release();
        }
    }

    /**
     * How the cluster differs now from a backup.
     *
     * @param backup as in {@code backup:ID}
     * @param age how old the comparison may be: it can take a minute
     * @throws Problem if one of them cannot be opened
     */
    public NamespaceDifferences differences(String backup, Duration age) {
        return differences
                .get(backup, () -> ofWholeSources(() -> NamespaceDifferences.of(sources, backup)))
                .require(recently(age));
    }

    private Optional<ObjectIndex> readIndex(StoredBackup backup) {
        try (ObjectSource source = sources.openUnchecked(backup)) {
            return ObjectIndex.of(source, ObjectSearch.usualKinds(source));
        }
    }

    /**
     * Connects to the cluster. One that is down is not waited for as long as by a command.
     *
     * @throws Problem if it does not answer
     */
    public ObjectSource openCluster() {
        return served.silent().api().open(StatusRequest.scaled(CONNECT_TIMEOUT, served.timeout()));
    }

    /** The health of the cluster and its backups. */
    public CachedValue<ClusterStatus> status() {
        return status;
    }

    /** Whether backups are scheduled, as the status has it. */
    public State schedule() {
        return status.since(recently(SCHEDULE_TTL), SCHEDULE_TIMEOUT)
                .value()
                .map(known -> known.protection().row(Layer.SCHEDULE).state())
                .orElse(State.UNKNOWN);
    }

    /** The diagnosis that belongs to a {@link #status}; empty if that is partial, or a newer check has finished. */
    public Optional<DiagnosedStatus> diagnosed(ClusterStatus checked) {
        return Optional.ofNullable(diagnosed).filter(last -> last.status().equals(checked));
    }

    /** Has the status and the list of backups read again, after this server has changed the cluster or the repository. */
    public void changed() {
        status.expire();
        backups.expire();
        volumes.expire();
        namespaces.expire();
    }

    /** The address of the API server, once it has answered. */
    public Optional<String> server() {
        return status.since(Instant.MIN, Duration.ZERO)
                .value()
                .flatMap(ClusterStatus::api)
                .flatMap(ApiStatus::server);
    }

    public CachedValue<BackupList> backups() {
        return backups;
    }

    /** Lists what is stored of the cluster now. */
    public NewestStates newest() {
        return new NewestStates(browse(), name);
    }

    /** The newest stored state of each namespace. */
    CachedValue<NewestStates.Namespaces> namespaces() {
        return namespaces;
    }

    /** The PVCs of the cluster and their backups. */
    public CachedValue<VolumeInventory> volumes() {
        return volumes;
    }

    /** How old the newest backup may be, with the pause that this machine knows of. */
    public AgeLimit maxAge() {
        return new PauseSchedule(cluster().withName(Optional.of(name))).maxAge();
    }

    private VolumeInventory readVolumes() {
        return VolumeInventory.read(
                listing(),
                name,
                this::openCluster,
                new ExpectedProtection(cluster().withName(Optional.of(name)), name, clock)
                        .overdueVolumes(browse().repository()));
    }

    /** The changes that a recorder has stored in the repository. */
    public RecordedChanges changes() {
        return changes;
    }

    /** What the repository takes; all its files are listed for that. */
    public CachedValue<Long> repositoryBytes() {
        return repositoryBytes;
    }

    /** The recovery of etcd that goes on, or else the newest one; empty if there was none. */
    public CachedValue<Optional<ProcedureProgress<ProcedurePlan>>> recovery() {
        return recovery;
    }

    private ClusterStatus check(Consumer<ClusterStatus> partly) {
        var collect = new CollectStatus(cluster(), served.timeout(), clock);
        var known = new ClusterStatus[] {nothing()};
        DiagnosedStatus found = collect.run(collect.plan(name, reader -> reader.accept(sameRepository())), part -> {
            known[0] = PartialStatus.with(known[0], part);
            partly.accept(known[0]);
        });
        diagnosed = found;
        return found.status();
    }

    /** The snapshots of a repository that was created in the place of the open one would look damaged. */
    private Repository sameRepository() {
        Repository open = repository.get();
        open.requireSame();
        return open;
    }

    private ClusterStatus nothing() {
        return new ClusterStatus(
                name,
                clock.instant(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    /** The earliest time of what is still new enough to be shown. */
    public Instant recently(Duration age) {
        return clock.instant().minus(age);
    }

    /** Ends what is being read, and closes the repository. */
    @Override
    public void close() {
        threads.shutdownNow();
        repository.close();
    }
}
