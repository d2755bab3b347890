package dev.jangada.etcd.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.etcd.storage.bolt.BoltCheck;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.Cursor;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.HashKv;
import dev.jangada.etcd.storage.mvcc.Lease;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RecordRules;
import dev.jangada.etcd.storage.mvcc.RollForward;
import dev.jangada.etcd.storage.wal.WalChanges;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After random requests to a real server, an older snapshot and the server's log give the same data as the server has. */
@Tag("release")
@Tag("etcd")
@Standalone
class RollForwardTest {

    private static final long SEED = Long.getLong("jangada.seed", 1);

    /** Small, so that the records are compacted several times on the way. */
    private static final long BYTES_BETWEEN_COMPACTIONS = 200;

    @TempDir
    Path folder;

    @ParameterizedTest
    @MethodSource("dev.jangada.etcd.storage.Servers#sample")
    void snapshotAndLaterChangesGiveTheDataOfTheServer(EtcdVersion version) {
        compare(version, SEED);
    }

    @ParameterizedTest
    @MethodSource({"dev.jangada.etcd.storage.Servers#sample", "dev.jangada.etcd.storage.Servers#rest"})
    @Tag("nightly")
    void withEveryVersionAndMoreSeeds(EtcdVersion version) {
        LongStream.rangeClosed(SEED + 1, SEED + 3).forEach(seed -> compare(version, seed));
    }

    private void compare(EtcdVersion version, long seed) {
        String about = version + ", seed " + seed;
        Path older = folder.resolve(seed + "-older.db");
        Path newer = folder.resolve(seed + "-newer.db");
        try (EtcdCluster etcd = EtcdCluster.start(options -> options.version(version))) {
            EtcdGateway gateway = etcd.gateway();
            var requests = new RandomRequests(gateway, seed);
            requests.send(60);
            etcd.snapshot(older);
            requests.send(80);
            long middle = gateway.put("leased", new byte[1], gateway.lease(777));
            List<String> keysInTheMiddle = Answers.keys(gateway);
            requests.send(80);
            // The log has the history that the server no longer has.
            gateway.compact(gateway.put("compacted", new byte[1]));
            requests.send(20);
            long newest = gateway.put("last", new byte[1]);
            etcd.snapshot(newer);

            try (BoltFile base = BoltFile.open(older, false);
                    BoltFile expected = BoltFile.open(newer, false)) {
                List<Change> changes = changes(base, etcd.member(0).dataDirectory(), newest);
                long first = Mvcc.of(base).currentRevision() + 1;
                assertThat(changes.stream().map(Change::revision).distinct())
                        .as(about)
                        .containsExactlyElementsOf(
                                LongStream.rangeClosed(first, newest).boxed().toList());

                try (RollForward forward = rolled(base, changes, newest, first)) {
                    assertThatThrownBy(() -> forward.append(changes.getLast()))
                            .isInstanceOfSatisfying(
                                    Problem.class,
                                    problem -> assertThat(problem.code()).isEqualTo("changes-missing"));
                }

                HashKv hash = Answers.hashKv(etcd, etcd.member(0), 0);
                try (RollForward forward = rolled(base, changes, hash.compactRevision(), newest)) {
                    assertThat(forward.hashKv()).as(about).isEqualTo(hash);
                }
                try (RollForward forward = rolled(base, changes, hash.compactRevision(), newest);
                        BoltFile result = forward.finish(_ -> 1)) {
                    assertThat(Mvcc.of(result).hashKv(0)).as(about).isEqualTo(hash);
                    assertThat(records(expected)).as(about).containsAll(records(result));
                }
                try (RollForward forward = rolled(base, changes, newest, newest);
                        BoltFile result = forward.finish(_ -> 1)) {
                    assertThat(Answers.keys(Mvcc.of(result))).as(about).isEqualTo(Answers.keys(gateway));
                    assertThat(ClusterRecords.of(result).leases()).as(about).isEqualTo(usedLeases(expected));
                }
                try (RollForward forward = rolled(base, changes, middle, middle);
                        BoltFile result = forward.finish(_ -> 1)) {
                    assertThat(BoltCheck.run(result, new RecordRules(result), 1).faults())
                            .isEmpty();
                    assertThat(Answers.keys(Mvcc.of(result))).as(about).isEqualTo(keysInTheMiddle);
                    assertThat(records(result)).as(about).hasSameSizeAs(keysInTheMiddle);
                    assertThat(ClusterRecords.of(result).leases())
                            .as(about)
                            .extracting(Lease::ttl)
                            .contains(777L)
                            .doesNotContain(1L);
                }
            }
        }
    }

    private static List<Change> changes(BoltFile base, Path dataDirectory, long committed) {
        var changes = new ArrayList<Change>();
        try (WalChanges log = WalChanges.open(base, dataDirectory.resolve("member/wal"), committed)) {
            log.forEach(changes::add);
        }
        return changes;
    }

    private RollForward rolled(BoltFile base, List<Change> changes, long keptFrom, long upTo) {
        var forward = new RollForward(Mvcc.of(base), keptFrom, folder, BYTES_BETWEEN_COMPACTIONS);
        changes.stream().filter(change -> change.revision() <= upTo).forEach(forward::append);
        return forward;
    }

    private static List<Lease> usedLeases(BoltFile file) {
        var used = new HashSet<Long>();
        Mvcc keys = Mvcc.of(file);
        keys.at(keys.currentRevision()).forEach(record -> used.add(record.lease()));
        return ClusterRecords.of(file).leases().stream()
                .filter(lease -> used.contains(lease.id()))
                .toList();
    }

    /** The records of the keys, byte for byte. */
    private static List<String> records(BoltFile file) {
        var records = new ArrayList<String>();
        for (Cursor at = file.bucket("key").orElseThrow().cursor(); at.valid(); at.next()) {
            records.add(HexFormat.of().formatHex(at.key().toArray(ValueLayout.JAVA_BYTE)) + "="
                    + HexFormat.of().formatHex(at.value().toArray(ValueLayout.JAVA_BYTE)));
        }
        return records;
    }
}
