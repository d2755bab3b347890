package dev.jangada.etcd.storage.mvcc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.etcd.storage.Fixtures;
import dev.jangada.etcd.storage.bolt.BoltCheck;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Files that real etcd has made. The numbers are what etcd's own tools and the live server's HashKV said of them. */
@Tag("gate")
@Tag("etcd")
class FixtureTest {

    @ParameterizedTest
    @CsvSource({
        "etcd34-history.snapshot.db, 3316608794, 8, 8, 14, 4, 1357657634, 8, -1, true",
        "etcd34-compacted6.snapshot.db, 2780023723, 8, 8, 13, 4, 4135062393, 8, 6, true",
        "etcd34-tombstone-at-compactrev.snapshot.db, 3643503421, 10, 9, 11, 4, 60633835, 10, 10, true",
        "etcd36-tombstone-at-compactrev.snapshot.db, 1994338839, 8, 8, 13, 2, 2769104183, 8, 8, true",
        "etcd36-bumped-restored.raw.db, 1327052470, 1000000008, 1000000008, 14, 3, 1962329711, 1000000008, 1000000008, "
                + "false",
    })
    void saysWhatEtcdSays(
            String file,
            long hash,
            long revision,
            long lastRecord,
            long totalRecords,
            long totalKey,
            long hashKv,
            long hashRevision,
            long compactRevision,
            boolean trailer) {
        try (BoltFile bolt = BoltFile.open(Fixtures.path(file), false)) {
            DatabaseStatus status = DatabaseStatus.of(bolt, KeyGrouping.bySlashes(3));
            assertThat(status.hash()).isEqualTo(hash);
            assertThat(status.revision()).isEqualTo(revision);
            assertThat(status.lastRecordRevision()).isEqualTo(lastRecord);
            assertThat(status.totalRecords()).isEqualTo(totalRecords);
            assertThat(status.totalKey()).isEqualTo(totalKey);
            assertThat(status.totalSize()).isEqualTo(20480);
            assertThat(Mvcc.of(bolt).hashKv(0)).isEqualTo(new HashKv(hashKv, hashRevision, compactRevision));
            assertThat(bolt.hasTrailer()).isEqualTo(trailer);
            BoltCheck check = BoltCheck.run(bolt, new RecordRules(bolt), 10);
            assertThat(check.faults()).isEmpty();
            assertThat(check.records()).isEqualTo(totalRecords);
        }
    }

    @Test
    void readsKeysAtEveryRevision() {
        try (BoltFile bolt = BoltFile.open(Fixtures.path(Fixtures.HISTORY_34), false)) {
            Mvcc mvcc = Mvcc.of(bolt);
            assertThat(keys(mvcc.at(8))).containsExactly("b=v3@6/6/1", "c=1@8/8/1", "d=2@8/8/1", "leased=x@7/7/1");
            // Each revision is the fold of the records up to it, which are few enough to be looked at one by one.
            var records = new ArrayList<String>();
            mvcc.forEachRecord(record -> records.add(record.toString()));
            assertThat(records).hasSize(9).startsWith("a@2_0").contains("leased@7_0");
            assertThat(keys(mvcc.at(2))).hasSize(1);
            assertThat(keys(mvcc.at(1))).isEmpty();
        }
    }

    @Test
    void findsOneKeyAndItsHistory() {
        try (BoltFile bolt = BoltFile.open(Fixtures.path(Fixtures.HISTORY_34), false)) {
            Mvcc mvcc = Mvcc.of(bolt);
            assertThat(mvcc.get(bytes("b"), 8)).map(KeyRecord::createRevision).contains(6L);
            assertThat(mvcc.get(bytes("nobody"), 8)).isEmpty();
            assertThat(mvcc.history(bytes("b")))
                    .map(KeyRecord::toString)
                    .isSorted()
                    .anyMatch(record -> record.endsWith("t"));
            assertThat(mvcc.get(bytes("leased"), 8)).map(KeyRecord::lease).contains(5320336659074307595L);
        }
    }

    @Test
    void refusesRevisionsThatAreNotThere() {
        try (BoltFile bolt = BoltFile.open(Fixtures.path(Fixtures.COMPACTED_34), false)) {
            Mvcc mvcc = Mvcc.of(bolt);
            assertThatThrownBy(() -> mvcc.at(5)).isInstanceOf(Problem.class).hasMessageContaining("from 6 to 8");
            assertThatThrownBy(() -> mvcc.hashKv(9))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("newest one is 8");
            assertThat(mvcc.at(6).size()).isPositive();
        }
    }

    @Test
    void readsWhatTheClusterKeepsOfItself() {
        try (BoltFile bolt = BoltFile.open(Fixtures.path(Fixtures.TOMBSTONE_36), false)) {
            ClusterRecords cluster = ClusterRecords.of(bolt);
            assertThat(cluster.consistentIndex()).hasValue(13);
            assertThat(cluster.term()).hasValue(2);
            assertThat(cluster.storageVersion()).contains("3.6.0");
            assertThat(cluster.members()).singleElement().satisfies(member -> {
                assertThat(member.name()).isEqualTo("m1");
                assertThat(MemberRecord.parse(member.json())).isEqualTo(member);
            });
            assertThat(cluster.leases()).containsExactly(new Lease(4462682405111464200L, 600, 0));
        }
    }

    private static List<String> keys(KeyState state) {
        var keys = new ArrayList<String>();
        state.forEach(record -> keys.add("%s=%s@%d/%d/%d"
                .formatted(
                        record.keyText(),
                        new String(record.valueBytes(), StandardCharsets.UTF_8),
                        record.createRevision(),
                        record.revision(),
                        record.version())));
        return keys;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
