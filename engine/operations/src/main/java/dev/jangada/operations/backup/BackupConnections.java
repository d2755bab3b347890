package dev.jangada.operations.backup;

import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.etcd.SnapshotProducer;
import dev.jangada.backup.etcd.SnapshotProgram;
import dev.jangada.backup.holds.Circumstances;
import dev.jangada.backup.holds.Hold;
import dev.jangada.backup.read.EtcdReadOptions;
import dev.jangada.concurrent.Workers;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.kube.cluster.LiveSource;
import dev.jangada.kube.model.Glob;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.CreateBackup.Input;
import dev.jangada.operations.backup.CreateBackup.Request;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.restore.target.RestoreTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The connections to the hosts, the API server and etcd that a backup reads, and why some of them could not be made. */
final class BackupConnections implements AutoCloseable {
    private final Cluster cluster;
    private final Request request;
    private final List<Problem> warnings = new ArrayList<>();
    private Optional<BackupHosts> hosts = Optional.empty();
    private Optional<LiveSource> api = Optional.empty();
    private Optional<EtcdClient> etcd = Optional.empty();
    private Optional<SnapshotProducer> producer = Optional.empty();
    private Optional<Duration> clockLead = Optional.empty();

    BackupConnections(Cluster cluster, Request request) {
        this.cluster = cluster;
        this.request = request;
    }

    /**
     * Connects to what the request reads. The caller closes this object even if that fails.
     *
     * @param endpoints those of the settings; if empty, etcd is reached through its hosts
     */
    void connect(Optional<EtcdAccess> endpoints) {
        if (request.reads(Input.HOSTS)) {
            hosts = Optional.of(BackupHosts.find(cluster.hosts(), request.reads(Input.WORKERS)));
        }
        Optional<EtcdAccess> access = request.reads(Input.ETCD) ? endpoints.or(this::findDatastore) : Optional.empty();
        boolean hasDatastore = access.isPresent() || producer.isPresent();
        if (request.reads(Input.API)) {
            try {
                LiveSource live =
                        cluster.api().openAny(hosts.map(BackupHosts::all).orElse(List.of()));
                api = Optional.of(live);
                clockLead = clockLead(live);
                live.replacedServer()
                        .ifPresent(down -> warnings.add(new Problem(
                                ExitCode.DONE,
                                BackupOperationMessage.OTHER_API_SERVER,
                                down,
                                live.provenance().server().orElse(""))));
            } catch (Problem problem) {
                if (!hasDatastore) {
                    throw problem;
                }
                warnings.add(new Problem(problem, ExitCode.DONE, BackupOperationMessage.WITHOUT_API, problem));
            }
        } else if (!hasDatastore) {
            throw new Problem(ExitCode.USAGE, BackupOperationMessage.NOTHING_TO_READ);
        }
        etcd = access.map(EtcdClient::open);
    }

    /** Returns etcd on the hosts, unless a program or a SQLite database provides the snapshot. */
    private Optional<EtcdAccess> findDatastore() {
        producer = program();
        if (producer.isPresent()) {
            return Optional.empty();
        }
        try {
            Optional<EtcdAccess> access = hosts.flatMap(BackupHosts::etcd);
            producer = hosts.flatMap(BackupHosts::database);
            return access;
        } catch (Problem problem) {
            if (!request.reads(Input.API)) {
                throw problem;
            }
            warnings.add(new Problem(problem, ExitCode.DONE, BackupOperationMessage.WITHOUT_ETCD, problem));
            return Optional.empty();
        }
    }

    private Optional<SnapshotProducer> program() {
        return Optional.of(cluster.settings().cluster().etcd().snapshotCommand())
                .filter(command -> !command.isEmpty())
                .map(command -> new SnapshotProgram(command, SnapshotProgram.DEFAULT_TIMEOUT));
    }

    Optional<BackupHosts> hosts() {
        return hosts;
    }

    Optional<LiveSource> api() {
        return api;
    }

    Optional<EtcdSnapshotRequest> etcdSnapshot() {
        return etcd.<EtcdSnapshotRequest.Source>map(
                        client -> new EtcdSnapshotRequest.FromEtcd(client, Optional.empty()))
                .or(() -> producer.map(EtcdSnapshotRequest.FromProducer::new))
                .map(source -> {
                    EtcdReadOptions options = cluster.api().etcdReadOptions();
                    return new EtcdSnapshotRequest(
                            source,
                            options.encryption(),
                            options.prefix(),
                            program().filter(_ -> etcd.isPresent()));
                });
    }

    List<Problem> warnings() {
        return Stream.concat(warnings.stream(), hosts.flatMap(BackupHosts::problem).stream())
                .toList();
    }

    boolean isEtcdUnconfigured() {
        return request.reads(Input.ETCD)
                && etcd.isEmpty()
                && producer.isEmpty()
                && etcdFailure().isEmpty();
    }

    void requireEtcd() {
        etcdFailure().map(Problem::getCause).ifPresent(Workers::throwIfAny);
        etcd.ifPresent(EtcdClient::bestMember);
    }

    private Optional<Problem> etcdFailure() {
        return warnings.stream()
                .filter(warning -> warning.message() == BackupOperationMessage.WITHOUT_ETCD)
                .findFirst();
    }

    /** @param accepted the subjects of the holds that end with this backup */
    Circumstances circumstances(Set<String> accepted) {
        var skipped = new HashSet<String>();
        if (!request.reads(Input.ETCD)) {
            skipped.add(Hold.ETCD);
        }
        if (!request.reads(Input.HOSTS)) {
            skipped.add(Hold.HOSTS);
        }
        var unreachable = new HashSet<String>();
        if (etcdFailure().isPresent()) {
            unreachable.add(Hold.ETCD);
        }
        hosts.flatMap(BackupHosts::problem).ifPresent(_ -> unreachable.add(Hold.HOSTS));
        return new Circumstances(
                accepted,
                skipped,
                unreachable,
                clockLead,
                cluster.settings().incidents().excludeNamespaces().stream()
                        .map(Glob::of)
                        .toList());
    }

    /** By how much this machine's clock is ahead of the API server's; empty if the server does not report its time. */
    private Optional<Duration> clockLead(LiveSource live) {
        try {
            return new RestoreTarget(live)
                    .now()
                    .map(server ->
                            Duration.between(server.time(), cluster.clock().instant()));
        } catch (Problem reportedByTheBackup) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        api.ifPresent(LiveSource::close);
        etcd.ifPresent(EtcdClient::close);
        hosts.ifPresent(BackupHosts::close);
    }
}
