package dev.jangada.operations.continuous;

import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Point;
import dev.jangada.backup.create.CreateProgress;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.record.Recorder;
import dev.jangada.backup.record.RecorderListener;
import dev.jangada.backup.record.RecorderRequest;
import dev.jangada.backup.record.RecorderRequest.Connection;
import dev.jangada.backup.schedule.RunLock;
import dev.jangada.backup.schedule.UnitFiles;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.files.PrivateFiles;
import dev.jangada.hosts.inventory.ClusterHosts;
import dev.jangada.hosts.inventory.HostRole;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.EtcdHosts;
import dev.jangada.operations.backup.CreateBackup;
import dev.jangada.operations.continuous.incident.IncidentNotifier;
import dev.jangada.operations.fleet.StatusPublisher;
import dev.jangada.operations.notify.Notifier;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.FileFailure;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Records the changes of a cluster in its repository. Only one recorder of a cluster runs for each user of a machine. */
public final class RecordChanges {

    private final Cluster cluster;
    private final String name;

    /** Read once, because a password may have to be typed. Empty if etcd is reached through the hosts. */
    private final Optional<EtcdAccess> endpoints;

    private RecordChanges(Cluster cluster, String name, Optional<EtcdAccess> endpoints) {
        this.cluster = cluster;
        this.name = name;
        this.endpoints = endpoints;
    }

    /**
     * Checks the settings. No server has to be up, because the recorder waits for etcd.
     *
     * @throws Problem if the cluster has no name, or neither etcd nor its hosts are configured
     */
    public static RecordChanges plan(Cluster cluster) {
        Optional<EtcdAccess> endpoints = cluster.etcd().find();
        if (endpoints.isEmpty() && !hasEtcdOnHosts(cluster)) {
            throw withoutEtcd();
        }
        return new RecordChanges(cluster, cluster.backups().requireClusterName(), endpoints);
    }

    private static boolean hasEtcdOnHosts(Cluster cluster) {
        Optional<ClusterHosts> hosts = cluster.hosts().find();
        return hosts.isPresent()
                && cluster.settings().cluster().etcd().snapshotCommand().isEmpty()
                && !hosts.get().with(HostRole.ETCD).isEmpty();
    }

    private static Problem withoutEtcd() {
        return new Problem(ExitCode.USAGE, RecordMessage.RECORDER_NEEDS_ETCD);
    }

    /**
     * Records until the thread is interrupted.
     *
     * @param locale the language of notifications
     * @return up to where the changes are stored
     * @throws Problem if the repository cannot be opened, a recorder runs already, or the last changes could not be stored
     */
    public Optional<Point> run(Locale locale, Clock clock, RecorderListener listener) {
        Path folder = cluster.stateFolder().resolve("recorders").resolve(UnitFiles.name(name));
        try (RunLock _ = lock(folder);
                Repository repository = cluster.repository().open();
                Notifier notifier = Notifier.start(cluster, name, locale, clock);
                var reports = new StatusReports(new StatusPublisher(cluster, name, repository, clock))) {
            SwitchRecorder.requireStorage(repository);
            var request = new RecorderRequest(
                    name,
                    this::connect,
                    () -> backUp(repository),
                    hasHosts(),
                    folder.resolve("spool"),
                    cluster.tool(),
                    clock);
            var monitoring = new Monitoring(cluster, name, repository, notifier);
            var incidents =
                    new IncidentNotifier(cluster, () -> ChangeLog.open(repository, name), notifier, reports::incident);
            try (WalFollowing wal = cluster.settings().volumes().followsWal()
                    ? new WalFollowing(cluster, name, repository, notifier, listener, clock)
                    : null) {
                List<RecorderListener> all = Stream.concat(
                                Stream.of(listener, monitoring, incidents, reports), Stream.ofNullable(wal))
                        .toList();
                return new Recorder(repository, request, new Listeners(all)).run();
            }
        }
    }

    private static RunLock lock(Path folder) {
        Path file = folder.resolve("lock");
        try {
            PrivateFiles.createDirectories(folder);
            return RunLock.take(file);
        } catch (IOException e) {
            throw new Problem(
                    e, ExitCode.FAILED, RecordMessage.RECORDER_STATE_UNWRITABLE, folder, FileFailure.reason(e));
        } catch (Problem problem) {
            throw problem.exitCode() == ExitCode.REFUSED
                    ? new Problem(problem, ExitCode.REFUSED, RecordMessage.RECORDER_RUNS_ALREADY, file)
                    : problem;
        }
    }

    private boolean hasHosts() {
        try {
            return cluster.hosts().find().isPresent();
        } catch (Problem reportedByEachBackup) {
            return false;
        }
    }

    private Connection connect() {
        if (endpoints.isPresent()) {
            return new Connection(endpoints.get(), () -> {});
        }
        EtcdHosts hosts = EtcdHosts.connect(cluster.hosts(), cluster.hosts().require());
        try {
            return new Connection(hosts.access().orElseThrow(RecordChanges::withoutEtcd), hosts::close);
        } catch (RuntimeException e) {
            hosts.close();
            throw e;
        }
    }

    private CreatedBackup backUp(Repository repository) {
        try (CreateBackup backup =
                CreateBackup.plan(cluster, CreateBackup.Request.SCHEDULED, Optional.of(() -> repository))) {
            backup.requireEtcd();
            return backup.run(CreateProgress.NONE);
        }
    }
}
