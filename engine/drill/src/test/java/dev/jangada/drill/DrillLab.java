package dev.jangada.drill;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.BackupRequest;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.hosts.HostFilesRequest;
import dev.jangada.backup.hosts.Workstation;
import dev.jangada.drill.programs.Program;
import dev.jangada.drill.programs.ProgramSource;
import dev.jangada.drill.sandbox.Sandbox;
import dev.jangada.drill.sandbox.SandboxRequest;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.kube.cluster.KubeconfigContext;
import dev.jangada.kube.cluster.LiveCluster;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Selection;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.FakeControlPlaneNode;
import dev.jangada.lab.Parts;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.lock.LockTiming;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Backs up a {@link ControlPlane} with its etcd snapshot and host files, and drills backups on this machine. */
public final class DrillLab implements AutoCloseable {

    /** The name of the cluster in the repository. */
    public static final String CLUSTER = "drilled";

    /** The name of the control plane node. */
    public static final String NODE = "node1";

    /** The passphrase of the repository. */
    public static final String PASSPHRASE = "simulado";

    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    private final Path directory;
    private final ControlPlane cluster;
    private final FakeControlPlaneNode node;
    private final Repository repository;
    private final SshConnector ssh;

    /**
     * Creates a repository and a node. The caller closes the cluster.
     *
     * @param flags see {@link FakeControlPlaneNode#writeManifest}
     */
    public DrillLab(Path directory, ControlPlane cluster, String... flags) {
        this.directory = directory;
        this.cluster = cluster;
        this.node = new FakeControlPlaneNode(cluster, flags);
        this.repository = Repository.init(new LocalBackend(repositoryPath()), PASSPHRASE.toCharArray(), options())
                .repository();
        var user = new SshUser(System.getProperty("user.name"), node.home(), Map.of());
        this.ssh = new SshConnector(user, SshPrompt.nobody(_ -> {}), Map.of(), Optional.empty(), Duration.ofMinutes(1));
    }

    /** Repository options with which nothing waits. */
    public static RepositoryOptions options() {
        return RepositoryOptions.defaults()
                .withLocks(new LockTiming(Duration.ofMinutes(5), Duration.ofMinutes(30), Duration.ofMillis(10)));
    }

    /** The node, whose files a test can change before a backup. */
    public FakeControlPlaneNode node() {
        return node;
    }

    /** The directory of the repository. */
    public Path repositoryPath() {
        return directory.resolve("repository");
    }

    /** The directory for temporary files. */
    public Path workFolder() {
        return directory.resolve("work");
    }

    /** The backups in the repository. */
    public Backups backups() {
        return new Backups(repository);
    }

    /** A new backup with the snapshot and the host files. */
    public Backup backup() {
        return backup(true, true);
    }

    /** A new backup; without a snapshot, it is read from the API. */
    public Backup backup(boolean withSnapshot, boolean withHostFiles) {
        var host = new Host(
                NODE,
                "127.0.0.1",
                Optional.of(node.port()),
                Optional.empty(),
                Optional.of(node.keyFile()),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(HostRole.CONTROL_PLANE),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
        var context = new KubeconfigContext(Optional.of(cluster.kubeconfig()), Optional.empty(), "live");
        try (EtcdClient etcd = EtcdClient.open(
                        EtcdAccess.to(List.of(Endpoint.of(cluster.etcd().endpoint(), false))));
                LiveSource live = withSnapshot ? null : LiveCluster.open(context)) {
            var snapshot = new EtcdSnapshotRequest(
                    new EtcdSnapshotRequest.FromEtcd(etcd, Optional.empty()),
                    EncryptionConfiguration.NONE,
                    Optional.empty(),
                    Optional.empty());
            return backups()
                    .create(new BackupRequest(
                            CLUSTER,
                            Optional.of(snapshot).filter(_ -> withSnapshot),
                            Optional.ofNullable(live),
                            Optional.of(new HostFilesRequest(List.of(host), ssh::connect, Optional.empty()))
                                    .filter(_ -> withHostFiles),
                            Workstation.NONE,
                            Selection.ALL,
                            false,
                            List.of(),
                            List.of(),
                            "jangada test",
                            workFolder(),
                            Clock.systemUTC(),
                            2,
                            CreateProgress.NONE))
                    .backup();
        }
    }

    /**
     * This machine, with the lab's etcd.
     *
     * @param apiServer a name for {@link Parts#path}, such as {@code kube-apiserver} or {@code kube-apiserver-1.17}
     */
    public static DrillPlace place(String apiServer) {
        return localPlace(
                ProgramSource.file(Program.ETCD, Parts.path("etcd")),
                ProgramSource.file(Program.API_SERVER, Parts.path(apiServer)),
                TIME_LIMIT);
    }

    /** Drills a backup with the lab's usual programs. The caller closes the drill. */
    public Drill drill(Backup backup) {
        return drill(backup, place("kube-apiserver"));
    }

    /** Drills a backup. The caller closes the drill. */
    public Drill drill(Backup backup, DrillPlace place) {
        return Drill.run(
                new DrillRequest(backups(), backup, Optional.empty(), place, workFolder(), Instant.now()),
                DrillListener.NONE);
    }

    @Override
    public void close() {
        try (node;
                repository) {
            ssh.close();
        }
    }

    /** This machine, with a time limit for the whole drill. */
    public static DrillPlace localPlace(ProgramSource etcd, ProgramSource apiServer, Duration time) {
        return new DrillPlace() {
            @Override
            public Sandbox open(long databaseBytes) {
                return Sandbox.local(new SandboxRequest(databaseBytes, time, OptionalLong.empty()));
            }

            @Override
            public ProgramSource source(Program program) {
                return program == Program.ETCD ? etcd : apiServer;
            }
        };
    }
}
