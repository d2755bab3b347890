package dev.jangada.operations;

import dev.jangada.backup.etcd.WorkFolder;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kubespray.run.ClusterRuns;
import dev.jangada.operations.access.BackupFinder;
import dev.jangada.operations.access.ClusterAccess;
import dev.jangada.operations.access.ClusterOverrides;
import dev.jangada.operations.access.EtcdFinder;
import dev.jangada.operations.access.EtcdOverrides;
import dev.jangada.operations.access.FleetMember;
import dev.jangada.operations.access.HostFinder;
import dev.jangada.operations.access.HostOverrides;
import dev.jangada.operations.access.Notices;
import dev.jangada.operations.access.RepositoryOpener;
import dev.jangada.operations.access.RepositoryOverrides;
import dev.jangada.operations.access.UserPrompt;
import dev.jangada.operations.access.UserSetup;
import dev.jangada.operations.source.CommandHints;
import dev.jangada.operations.source.MomentFinder;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.operations.source.wal.MemberWal;
import dev.jangada.repository.Repository;
import dev.jangada.repository.crypto.EncryptionKey;
import dev.jangada.restore.Restores;
import dev.jangada.restore.shared.SharedJournals;
import dev.jangada.settings.CopySettings;
import dev.jangada.settings.RetentionSettings;
import dev.jangada.settings.Settings;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One cluster: its name, settings, API server, etcd, hosts, backup repository and state folders. A command has one, and a server can have
 * many.
 *
 * <p>A cluster is immutable and holds no connections. Nothing is read or contacted until it is needed. Values passed to the {@code with}
 * methods override the environment and the settings.
 */
public final class Cluster {

    private final UserSetup user;
    private final String version;
    private final ClusterOverrides api;
    private final CommandHints hints;
    private final Optional<String> name;
    private final EtcdOverrides etcd;
    private final HostOverrides hosts;
    private final LazyRepository repository;

    /**
     * The cluster that the environment and the settings of a user describe.
     *
     * @param version the version of Jangada
     * @param api overrides the kubeconfig, context and namespaces
     * @param hints writes the commands that messages recommend
     */
    public Cluster(UserSetup user, String version, ClusterOverrides api, CommandHints hints) {
        this(
                user,
                version,
                api,
                hints,
                Optional.empty(),
                EtcdOverrides.NONE,
                HostOverrides.NONE,
                new LazyRepository(() -> new RepositoryOpener(user, RepositoryOverrides.NONE)));
    }

    private Cluster(
            UserSetup user,
            String version,
            ClusterOverrides api,
            CommandHints hints,
            Optional<String> name,
            EtcdOverrides etcd,
            HostOverrides hosts,
            LazyRepository repository) {
        this.user = user;
        this.version = version;
        this.api = api;
        this.hints = hints;
        this.name = name;
        this.etcd = etcd;
        this.hosts = hosts;
        this.repository = repository;
    }

    /** This cluster under the name that its backups have; if empty, the settings decide. */
    public Cluster withName(Optional<String> name) {
        return new Cluster(user, version, api, hints, name, etcd, hosts, repository);
    }

    /** This cluster without the namespaces that the caller has selected. */
    public Cluster withAllNamespaces() {
        return withNamespaces(List.of());
    }

    /** This cluster with other selected namespaces. */
    public Cluster withNamespaces(List<String> namespaces) {
        return new Cluster(user, version, api.withNamespaces(namespaces), hints, name, etcd, hosts, repository);
    }

    /** This cluster with other etcd endpoints or credentials. */
    public Cluster withEtcd(EtcdOverrides etcd) {
        return new Cluster(user, version, api, hints, name, etcd, hosts, repository);
    }

    /** This cluster with another inventory, host keys or passwords. */
    public Cluster withHosts(HostOverrides hosts) {
        return new Cluster(user, version, api, hints, name, etcd, hosts, repository);
    }

    /**
     * This cluster with another repository or passphrase.
     *
     * @param overrides called when the repository is first needed, so that invalid options do not fail work that needs no repository
     */
    public Cluster withRepository(Supplier<RepositoryOverrides> overrides) {
        return new Cluster(
                user,
                version,
                api,
                hints,
                name,
                etcd,
                hosts,
                new LazyRepository(() -> new RepositoryOpener(user, overrides.get())));
    }

    /** This cluster with one of its copies as the repository. */
    public Cluster withRepository(CopySettings copy) {
        return new Cluster(
                user,
                version,
                api,
                hints,
                name,
                etcd,
                hosts,
                new LazyRepository(() -> repository().forCopy(copy)));
    }

    /** This cluster with other options in recommended commands. */
    public Cluster withHints(CommandHints hints) {
        return new Cluster(user, version, api, hints, name, etcd, hosts, repository);
    }

    /** This cluster with recommended commands that work in any directory, for notifications and the web UI. */
    public Cluster withAbsoluteHints() {
        return withHints(hints.absolute());
    }

    /** This cluster with warnings and questions sent elsewhere. The settings and the repository are shared, and still use the old ones. */
    public Cluster withDialog(Notices notices, UserPrompt prompt) {
        var other = new UserSetup(user.environment(), user.settings(), notices, prompt, user.surroundings());
        return new Cluster(other, version, api, hints, name, etcd, hosts, repository);
    }

    /** The entry of this cluster in a fleet, if it was selected that way. */
    public Optional<FleetMember> member() {
        return user.settings().member();
    }

    /** The name under which the cluster's backups are stored; empty if neither the caller nor the settings have one. */
    public Optional<String> name() {
        return backups().clusterName();
    }

    /**
     * The settings, which are read on first use.
     *
     * @throws dev.jangada.problem.Problem if they cannot be read, are not trusted or are invalid
     */
    public Settings settings() {
        return user.settings().get();
    }

    /** The environment and settings file of the user, and how to ask the user. */
    public UserSetup user() {
        return user;
    }

    /** The clock from which operations take the time. An open repository has the same one. */
    public Clock clock() {
        return user.clock();
    }

    /** Receives warnings that do not stop the work. */
    public Notices notices() {
        return user.notices();
    }

    /** Writes commands that refer to this cluster and repository. */
    public CommandHints hints() {
        return hints;
    }

    public String version() {
        return version;
    }

    /** The name and version of the program, as backups, dumps and audit records store it. */
    public String tool() {
        return "jangada " + version;
    }

    /** Connects to the API server. */
    public ClusterAccess api() {
        return new ClusterAccess(user, api);
    }

    /** Finds the endpoints and credentials of etcd. */
    public EtcdFinder etcd() {
        return new EtcdFinder(user, etcd);
    }

    /** Finds the hosts, and creates SSH connectors for them. */
    public HostFinder hosts() {
        return new HostFinder(user, hosts);
    }

    /**
     * Opens the backup repository.
     *
     * @throws dev.jangada.problem.Problem if the options for it are invalid
     */
    public RepositoryOpener repository() {
        return repository.get();
    }

    /** The retention rules of the {@link #repository}, which may be a copy. */
    public RetentionSettings retention() {
        return repository()
                .copy()
                .map(CopySettings::retention)
                .orElseGet(() -> settings().retention());
    }

    /** Finds the backups of this cluster in a repository. */
    public BackupFinder backups() {
        return new BackupFinder(user, name);
    }

    /** Finds moments of this cluster, such as {@code backup:@14:32:05}, in a repository. */
    public MomentFinder moments() {
        return new MomentFinder(backups(), new MemberWal(hosts(), workFolder()));
    }

    /** A new opener for sources of objects: this cluster, its backups, dumps and etcd files. */
    public SourceOpener sources() {
        return new SourceOpener(api(), this::repository, moments(), hints);
    }

    /** The folder for data that must not be lost, usually {@code ~/.local/state/jangada}. Each cluster of a fleet has its own. */
    public Path stateFolder() {
        return user.settings()
                .member()
                .map(member -> member.stateFolder(user.folders()))
                .orElseGet(() -> user.folders().state().resolve("jangada"));
    }

    /** The plans and journals of restores. */
    public Restores restores() {
        return new Restores(stateFolder());
    }

    /** Their copies in a running cluster. */
    public SharedJournals sharedRestores(LiveSource target, Supplier<EncryptionKey> key) {
        return new SharedJournals(
                target, SharedJournals.Type.RESTORE, restores().folders(), restores()::machine, key);
    }

    /** Opens the repository for its key alone. */
    public EncryptionKey repositoryKey() {
        try (Repository open = repository().open()) {
            return open.key();
        }
    }

    /** The folder with the plans and journals of etcd recoveries. */
    public Path recoveriesFolder() {
        return stateFolder().resolve("recoveries");
    }

    /** The journals and logs of Kubespray runs. */
    public ClusterRuns kubesprayRuns() {
        return new ClusterRuns(stateFolder().resolve("cluster-runs"), notices()::warn);
    }

    /** The folder for temporary copies of etcd snapshots. */
    public Path workFolder() {
        return WorkFolder.defaultFolder(user.environment());
    }

    /** Copies of a cluster share one opener, because an opener reports each warning only once. */
    private static final class LazyRepository {

        private final Supplier<RepositoryOpener> factory;
        private @Nullable RepositoryOpener opener;

        LazyRepository(Supplier<RepositoryOpener> factory) {
            this.factory = factory;
        }

        synchronized RepositoryOpener get() {
            if (opener == null) {
                opener = factory.get();
            }
            return opener;
        }
    }
}
