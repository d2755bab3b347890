package dev.jangada.backup.replay;

import dev.jangada.backup.Backups;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.create.EtcdSnapshotRequest;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.format.EtcdSnapshotInfo;
import dev.jangada.backup.play.BackupRequests;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.wal.WalChanges;
import dev.jangada.kube.storage.encryption.EncryptionConfiguration;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.repository.Repository;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A real etcd with one member, and a repository for its backups. */
final class BackedUpEtcd implements AutoCloseable {

    static final String CLUSTER = "test";

    final EtcdCluster etcd = EtcdCluster.start(_ -> {});
    final Repository repository;
    final Path work;

    BackedUpEtcd(Path folder) {
        this.repository = PlainRepository.init(folder.resolve("repository"));
        this.work = folder.resolve("work");
        var _ = put("/registry/namespaces/default", """
                {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}""");
    }

    static EtcdSnapshotInfo snapshot(CreatedBackup backup) {
        return backup.manifest().etcd().orElseThrow();
    }

    long put(String key, String value) {
        return etcd.gateway().put(key, value.getBytes(StandardCharsets.UTF_8));
    }

    CreatedBackup backup() {
        try (EtcdClient client =
                EtcdClient.open(EtcdAccess.to(List.of(Endpoint.of(etcd.member(0).endpoint(), false))))) {
            var request = new EtcdSnapshotRequest(
                    new EtcdSnapshotRequest.FromEtcd(client, Optional.empty()),
                    EncryptionConfiguration.NONE,
                    Optional.of("/registry"),
                    Optional.empty());
            return new Backups(repository)
                    .create(BackupRequests.of(CLUSTER, Optional.of(request), Optional.empty(), "jangada test", work));
        }
    }

    Path wal() {
        return etcd.member(0).dataDirectory().resolve("member/wal");
    }

    /** What etcd has done since a backup, from its write-ahead log. */
    List<Change> changesAfter(CreatedBackup backup) {
        var changes = new ArrayList<Change>();
        try (WorkingSnapshot snapshot =
                        BackupEtcdSnapshot.of(repository, backup.backup()).extract(work);
                WalChanges log = WalChanges.open(snapshot.mvcc().file(), wal(), 0)) {
            log.forEach(change -> changes.add(change.withTime(Instant.now())));
        }
        return changes;
    }

    @Override
    public void close() {
        try (etcd) {
            repository.close();
        }
    }
}
