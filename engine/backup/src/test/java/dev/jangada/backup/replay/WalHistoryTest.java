package dev.jangada.backup.replay;

import static dev.jangada.backup.replay.BackedUpEtcd.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.create.CreatedBackup;
import dev.jangada.backup.etcd.WorkingSnapshot;
import dev.jangada.backup.export.Export;
import dev.jangada.backup.read.BackupEtcdSnapshot;
import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.Lease;
import dev.jangada.files.Directories;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The write-ahead log of a real member as the changes since a backup, and the snapshot that they give. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
class WalHistoryTest {

    private static final Instant NOON = Instant.parse("2025-03-01T12:00:00Z");

    @TempDir
    Path folder;

    @Test
    void aChangeHasTheTimeOfTheNextRenewal() {
        try (var lab = new BackedUpEtcd(folder)) {
            renew(lab, NOON);
            CreatedBackup backup = lab.backup();
            long first = lab.put("/a", "1");
            renew(lab, NOON.plusSeconds(2));
            lab.put("/a", "2");
            // The clocks of two other hosts: one is behind, and one far ahead.
            renew(lab, NOON.plusSeconds(1));
            renew(lab, Instant.now().plus(Duration.ofDays(1)));
            renew(lab, NOON.plusSeconds(4));
            long last = lab.etcd.gateway().delete("/a");

            Instant copied = NOON.plusSeconds(9);
            try (WalHistory history = history(lab, backup, copied)) {
                assertThat(history.lastRevision()).isEqualTo(last);
                assertThat(history.lastRenewal()).contains(NOON.plusSeconds(4));
                assertThat(history.read(first - 1, last, ChangeFilter.ofKeys(List.of("/a"))))
                        .toIterable()
                        .extracting(Change::time)
                        .containsExactly(NOON.plusSeconds(2), NOON.plusSeconds(4), copied);
                assertThat(history.read(first, last, ChangeFilter.ofKeys(List.of("/a"))))
                        .toIterable()
                        .extracting(Change::earliestTime)
                        .containsExactly(NOON.plusSeconds(2), NOON.plusSeconds(4));
                assertThat(history.read(first, last - 1, ChangeFilter.ALL))
                        .toIterable()
                        .containsExactlyElementsOf(lab.changesAfter(backup).subList(1, 6));
            }
        }
    }

    @Test
    void etcdutlRestoresAMomentWithItsLeasesAndTheNewLogIsRefused() throws IOException {
        try (var lab = new BackedUpEtcd(folder)) {
            CreatedBackup backup = lab.backup();
            EtcdGateway gateway = lab.etcd.gateway();
            long eventLease = gateway.lease(1234);
            long addressLease = gateway.lease(600);
            gateway.put("/registry/events/default/pulled", new byte[1], eventLease);
            gateway.put("/registry/masterleases/192.0.2.1", new byte[1], addressLease);
            long moment = lab.put("/a", "wanted");
            lab.put("/a", "too late");
            gateway.revoke(eventLease);
            // The recorder does not ask for the leases of addresses.
            Iterator<Change> changes = lab.changesAfter(backup).stream()
                    .filter(change -> change.revision() <= moment)
                    .map(change -> change.lease() == addressLease ? change.withLeaseTtl(0) : change)
                    .iterator();
            Path file = folder.resolve("moment.db");

            long size = Export.etcd(
                    () -> ReplayedSnapshot.of(lab.repository, backup.backup(), changes, moment, lab.work), file);

            assertThat(file).hasSize(size);
            lab.etcd.member(0).kill();
            Directories.delete(lab.etcd.member(0).dataDirectory());
            lab.etcd.restore(file);
            lab.etcd.member(0).restart();
            gateway = lab.etcd.gateway();
            assertThat(gateway.get("/a").orElseThrow()).asString().isEqualTo("wanted");
            assertThat(gateway.get("/registry/masterleases/192.0.2.1", moment)).isPresent();
            assertThat(grantedTtl(gateway, eventLease)).isEqualTo(1234);
            try (EtcdFile exported = EtcdFile.open(file, OpenOptions.defaults())) {
                assertThat(ClusterRecords.of(exported.bolt()).leases())
                        .extracting(Lease::ttl)
                        .containsExactlyInAnyOrder(1234L, 15L);
            }
            gateway.revoke(eventLease);
            assertThat(gateway.get("/registry/events/default/pulled")).isEmpty();

            // The restored cluster has the same ID, and its log grows beyond the index of the backup.
            for (long i = 0; i < snapshot(backup).raftIndex() + 10; i++) {
                lab.put("/b", "other history");
            }
            assertThat(lab.etcd.gateway().status().at("/header/cluster_id").asText())
                    .isEqualTo(Long.toUnsignedString(
                            Long.parseUnsignedLong(snapshot(backup).clusterId(), 16)));
            assertThatThrownBy(() -> history(lab, backup, NOON))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.message()).isEqualTo(ReplayMessage.WAL_OTHER_HISTORY));
        }
    }

    private static long grantedTtl(EtcdGateway gateway, long lease) {
        return gateway.call("/v3/lease/timetolive", Json.object().put("ID", lease))
                .path("grantedTTL")
                .asLong();
    }

    private static void renew(BackedUpEtcd lab, Instant time) {
        lab.put("/registry/leases/kube-system/kube-scheduler", """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
                "metadata":{"name":"kube-scheduler","namespace":"kube-system"},"spec":{"renewTime":"%s"}}""".formatted(time));
    }

    private static WalHistory history(BackedUpEtcd lab, CreatedBackup backup, Instant copied) {
        EtcdCluster.HashKv said = lab.etcd.hashKv(lab.etcd.member(0), 0);
        var hash = new HashKv(said.hash(), lab.etcd.gateway().revision(), said.compactRevision());
        try (WorkingSnapshot snapshot =
                BackupEtcdSnapshot.of(lab.repository, backup.backup()).extract(lab.work)) {
            return WalHistory.of(
                    snapshot.mvcc(),
                    snapshot(backup).clusterId(),
                    new WalHistory.Copy("node1", lab.wal(), copied, Optional.of(hash)),
                    lab.work);
        }
    }
}
