package dev.jangada.etcd.storage.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.etcd.storage.EtcdFile;
import dev.jangada.etcd.storage.Fixtures;
import dev.jangada.etcd.storage.OpenOptions;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.BoltWriter;
import dev.jangada.etcd.storage.mvcc.ClusterRecords;
import dev.jangada.etcd.storage.mvcc.KeyRecord;
import dev.jangada.etcd.storage.mvcc.Lease;
import dev.jangada.etcd.storage.mvcc.MemberRecord;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RecordEncoder;
import dev.jangada.etcd.storage.mvcc.User;
import dev.jangada.etcd.storage.wal.HardState;
import dev.jangada.etcd.storage.wal.Wal;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.LocalizedMessage;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data directories made of files that real etcd has made. */
@Tag("gate")
@Tag("etcd")
class EtcdRestoreTest {

    private static final NewCluster ONE = NewCluster.parse("n1=http://127.0.0.1:2380", NewCluster.DEFAULT_TOKEN);

    @TempDir
    Path folder;

    @Test
    void oneMemberHasTheKeysAndNothingOfTheOldCluster() throws IOException {
        Path data = folder.resolve("data");
        EtcdRestoreResult result =
                restore(Fixtures.TOMBSTONE_36, ONE, EtcdRestoreOptions.defaults(), target("n1", data));
        assertThat(result.revision()).isEqualTo(8);
        assertThat(result.hash().hash()).isEqualTo(2769104183L);
        assertThat(files(data))
                .containsExactly(
                        "member rwx------",
                        "member/snap rwx------",
                        "member/snap/0000000000000001-0000000000000001.snap rw-------",
                        "member/snap/db rw-------",
                        "member/wal rwx------",
                        "member/wal/0000000000000000-0000000000000000.wal rw-------");
        try (BoltFile db = BoltFile.open(data.resolve("member/snap/db"), false)) {
            ClusterRecords cluster = ClusterRecords.of(db);
            assertThat(cluster.consistentIndex()).hasValue(1);
            assertThat(cluster.term()).hasValue(1);
            assertThat(cluster.confState()).isEmpty();
            assertThat(cluster.storageVersion()).isEmpty();
            assertThat(cluster.clusterVersion()).isEmpty();
            assertThat(cluster.alarms()).isEmpty();
            assertThat(cluster.members()).map(MemberRecord::name).containsExactly("n1");
            assertThat(cluster.leases()).containsExactly(new Lease(4462682405111464200L, 600, 0));
            assertThat(Mvcc.of(db).hashKv(0)).isEqualTo(result.hash());
            assertThat(db.bucket("members_removed"))
                    .hasValueSatisfying(
                            bucket -> assertThat(bucket.cursor().valid()).isFalse());
        }
        try (Wal wal = Wal.open(data.resolve("member/wal"), 0)) {
            assertThat(wal.lastIndex()).isEqualTo(1);
            assertThat(wal.state())
                    .isEqualTo(new HardState(1, result.members().getFirst().id(), 1));
            assertThat(wal.clusterId()).isEqualTo(result.clusterId());
            assertThat(wal.snapshots()).containsExactly(new Wal.SnapshotMark(0, 0), new Wal.SnapshotMark(1, 1));
        }
        // What was restored is itself a member's directory.
        try (EtcdFile member = EtcdFile.open(data, OpenOptions.defaults())) {
            assertThat(member.mvcc().hashKv(0)).isEqualTo(result.hash());
        }
    }

    @Test
    void threeMembersHaveTheSameDatabaseAndTheirOwnLogs() throws IOException {
        NewCluster three = NewCluster.parse("a=http://a:2380,b=http://b:2380,c=http://c:2380", "t");
        EtcdRestoreResult result = restore(
                Fixtures.HISTORY_34,
                three,
                EtcdRestoreOptions.defaults(),
                target("a", folder.resolve("a")),
                target("b", folder.resolve("b")),
                new MemberTarget("c", folder.resolve("c"), Optional.of(folder.resolve("c-wal"))));
        assertThat(result.members()).hasSize(3);
        assertThat(folder.resolve("a/member/snap/db")).hasSameBinaryContentAs(folder.resolve("b/member/snap/db"));
        assertThat(folder.resolve("a/member/snap/db")).hasSameBinaryContentAs(folder.resolve("c/member/snap/db"));
        assertThat(files(folder.resolve("c"))).noneMatch(file -> file.contains("wal"));
        for (EtcdRestoreResult.Written written : result.members()) {
            Path log = written.target()
                    .walDirectory()
                    .orElse(written.target().dataDirectory().resolve("member/wal"));
            try (Wal wal = Wal.open(log, 0)) {
                assertThat(wal.nodeId()).isEqualTo(written.id());
                assertThat(wal.lastIndex()).isEqualTo(3);
            }
        }
    }

    @Test
    void bumpCountsFromTheHighestRevisionThatIsKnown() {
        // The last record is 9, but the cluster was at 10.
        EtcdRestoreResult result = restore(
                Fixtures.TOMBSTONE_34,
                ONE,
                new EtcdRestoreOptions(1_000_000_000, OptionalLong.empty()),
                target("n1", folder.resolve("data")));
        assertThat(result.bumped()).hasValue(1_000_000_010);
        try (BoltFile db = BoltFile.open(folder.resolve("data/member/snap/db"), false)) {
            Mvcc mvcc = Mvcc.of(db);
            assertThat(mvcc.currentRevision()).isEqualTo(1_000_000_010);
            assertThat(mvcc.compactRevision()).isEqualTo(1_000_000_010);
            assertThat(mvcc.at(1_000_000_010).size()).isEqualTo(4);
            assertThat(mvcc.hashKvAsOf(10, 10)).isEqualTo(result.hash());
        }
    }

    @Test
    void bumpOfWhatEtcdutlHasBumpedIsTheSameAgain() {
        EtcdRestoreResult result = restore(
                Fixtures.BUMPED_36,
                ONE,
                new EtcdRestoreOptions(5, OptionalLong.empty()),
                target("n1", folder.resolve("data")));
        assertThat(result.revision()).isEqualTo(1_000_000_013);
    }

    @Test
    void pastIsRestoredAsItWas() {
        for (long revision = 2; revision <= 8; revision++) {
            Path data = folder.resolve("at" + revision);
            long bump = revision % 2 == 0 ? 100 : 0;
            EtcdRestoreResult result = restore(
                    Fixtures.HISTORY_34,
                    ONE,
                    new EtcdRestoreOptions(bump, OptionalLong.of(revision)),
                    target("n1", data));
            assertThat(result.revision()).isEqualTo(bump > 0 ? 108 : revision);
            try (EtcdFile source = open(Fixtures.HISTORY_34);
                    BoltFile db = BoltFile.open(data.resolve("member/snap/db"), false)) {
                Mvcc restored = Mvcc.of(db);
                assertThat(keys(restored, restored.currentRevision())).isEqualTo(keys(source.mvcc(), revision));
            }
        }
        assertThatThrownBy(() -> restore(
                        Fixtures.COMPACTED_34,
                        ONE,
                        new EtcdRestoreOptions(0, OptionalLong.of(5)),
                        target("n1", folder.resolve("compacted"))))
                .hasMessageContaining("from 6 to 8");
    }

    @Test
    void pastHasTheLeasesThatItsKeysReferTo() {
        Path file = folder.resolve("source.db");
        try (BoltWriter writer = BoltWriter.create(file)) {
            writer.bucket("authUsers");
            writer.put(bytes("root"), new User("root", "", List.of("root"), Optional.of(false)).bytes());
            writer.bucket("key");
            put(writer, 2, "gone", 20);
            put(writer, 3, "kept", 10);
            put(writer, 4, "free", 0);
            put(writer, 5, "new", 30);
            writer.put(RecordEncoder.revision(6, 0, true), RecordEncoder.tombstone(bytes("gone")));
            writer.bucket("lease");
            for (long lease : new long[] {10, 30, 40}) {
                writer.put(RecordEncoder.number(lease), RecordEncoder.lease(new Lease(lease, 60, 0)));
            }
            writer.bucket("meta");
            writer.put(bytes("consistent_index"), RecordEncoder.number(7));
            writer.finish();
        }
        try (EtcdFile source = EtcdFile.open(file, OpenOptions.defaults())) {
            assertThat(leases(source, OptionalLong.of(4), "past")).containsExactly(10L);
            assertThat(leases(source, OptionalLong.empty(), "now")).containsExactly(10L, 30L, 40L);
        }
    }

    private List<Long> leases(EtcdFile source, OptionalLong revision, String name) {
        Path data = folder.resolve(name);
        EtcdRestoreResult result = EtcdRestore.run(
                source, ONE, new EtcdRestoreOptions(0, revision), List.of(target("n1", data)), step -> {});
        assertThat(result.remarks().stream().map(LocalizedMessage::code).toList())
                .isEqualTo(revision.isPresent() ? List.of("leases-gone", "users-of-now") : List.of());
        assertThat(result.remarks())
                .allSatisfy(remark -> assertThat(remark.in(Locale.ENGLISH))
                        .containsAnyOf("One key of that revision will not expire", "the user of the restored cluster"));
        try (BoltFile db = BoltFile.open(data.resolve("member/snap/db"), false)) {
            return ClusterRecords.of(db).leases().stream().map(Lease::id).toList();
        }
    }

    private static void put(BoltWriter writer, long revision, String key, long lease) {
        writer.put(
                RecordEncoder.revision(revision, 0, false),
                RecordEncoder.put(bytes(key), revision, revision, 1, bytes("value"), lease));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void whatExistsIsNotTouchedAndFailureLeavesNothing() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path precious = Files.writeString(data.resolve("precious"), "x");
        assertThatThrownBy(() -> restore(Fixtures.HISTORY_34, ONE, EtcdRestoreOptions.defaults(), target("n1", data)))
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.REFUSED));
        assertThat(folder.toFile().list()).containsExactly("data");
        assertThat(data).isDirectoryContaining(precious::equals);
        Files.delete(precious);

        byte[] bytes = Files.readAllBytes(Fixtures.path(Fixtures.HISTORY_34));
        bytes[bytes.length - 1] ^= 1;
        Path damaged = Files.write(folder.resolve("damaged"), bytes);
        try (EtcdFile source = EtcdFile.open(damaged, OpenOptions.defaults())) {
            MemberTarget target = target("n1", folder.resolve("other"));
            assertThatThrownBy(() ->
                            EtcdRestore.run(source, ONE, EtcdRestoreOptions.defaults(), List.of(target), step -> {}))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.CORRUPT))
                    .hasMessageContaining("SHA-256");
        }
        assertThat(folder.toFile().list()).containsExactlyInAnyOrder("data", "damaged");
        assertThatThrownBy(() -> restore(
                        Fixtures.HISTORY_34,
                        ONE,
                        EtcdRestoreOptions.defaults(),
                        target("n1", folder.resolve("no/data"))))
                .hasMessageContaining("does not exist");
    }

    /** A disk of its own, as etcd's advice has it, cannot be moved away; ext4 has a directory in it from the beginning. */
    @Test
    void emptyDirectoriesAreTaken() throws IOException {
        Path data = Files.createDirectory(folder.resolve("data"));
        Path lost = Files.createDirectory(data.resolve("lost+found"));
        // The old data, which nobody wants to copy to another disk first.
        Path aside = Files.createDirectory(data.resolve("member.lost"));
        Path log = Files.createDirectory(folder.resolve("log"));
        EtcdRestoreResult result = restore(
                Fixtures.HISTORY_34,
                ONE,
                EtcdRestoreOptions.defaults(),
                new MemberTarget("n1", data, Optional.of(log)));
        assertThat(data.toFile().list()).containsExactlyInAnyOrder("lost+found", "member", "member.lost");
        assertThat(log.toFile().list()).containsExactly("0000000000000000-0000000000000000.wal");
        try (Wal wal = Wal.open(log, 0);
                BoltFile db = BoltFile.open(data.resolve("member/snap/db"), false)) {
            assertThat(wal.clusterId()).isEqualTo(result.clusterId());
            assertThat(Mvcc.of(db).hashKv(0)).isEqualTo(result.hash());
        }
        Files.delete(lost);
        Files.delete(aside);
        Path other = Files.createDirectory(folder.resolve("other"));
        assertThatThrownBy(() -> restore(
                        Fixtures.HISTORY_34,
                        ONE,
                        EtcdRestoreOptions.defaults(),
                        target("n1", other),
                        target("n1", data)))
                .hasMessageContaining("is not empty");
        assertThat(other).isEmptyDirectory();
    }

    @Test
    void theOnlyCopyIsRestoredThoughItsHashIsWrong() throws IOException {
        byte[] bytes = Files.readAllBytes(Fixtures.path(Fixtures.HISTORY_34));
        bytes[bytes.length - 1] ^= 1;
        Path only = Files.write(folder.resolve("only"), bytes);
        var options = new EtcdRestoreOptions(0, OptionalLong.empty(), true);
        try (EtcdFile source = EtcdFile.open(only, OpenOptions.defaults())) {
            MemberTarget target = target("n1", folder.resolve("data"));
            assertThatThrownBy(() ->
                            EtcdRestore.run(source, ONE, EtcdRestoreOptions.defaults(), List.of(target), step -> {}))
                    .hasMessageContaining("--skip-hash-check");
            EtcdRestoreResult result = EtcdRestore.run(source, ONE, options, List.of(target), step -> {});
            assertThat(result.hash().hash()).isEqualTo(1357657634L);
            assertThat(result.remarks()).extracting(LocalizedMessage::code).containsExactly("hash-skipped");
        }
        // What is damaged is not restored either way.
        int page = 2 * 4096;
        Arrays.fill(bytes, page, bytes.length - 32, (byte) 7);
        Files.write(only, bytes);
        assertThatThrownBy(() -> {
                    try (EtcdFile source = EtcdFile.open(only, OpenOptions.defaults())) {
                        var _ = EtcdRestore.run(
                                source, ONE, options, List.of(target("n1", folder.resolve("worse"))), step -> {});
                    }
                })
                .isInstanceOfSatisfying(
                        Problem.class, problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.CORRUPT));
        assertThat(folder.resolve("worse")).doesNotExist();
    }

    /** Members with the numbers of the old ones are not kept apart from those, so that is told; a token of its own has others. */
    @Test
    void oldNumbersAreTold() {
        Path data = folder.resolve("data");
        assertThat(restore(Fixtures.HISTORY_34, ONE, EtcdRestoreOptions.defaults(), target("n1", data))
                        .remarks())
                .isEmpty();
        try (EtcdFile old = EtcdFile.open(data, OpenOptions.defaults())) {
            assertThat(EtcdRestore.run(
                                    old,
                                    ONE,
                                    EtcdRestoreOptions.defaults(),
                                    List.of(target("n1", folder.resolve("a"))),
                                    step -> {})
                            .remarks())
                    .extracting(LocalizedMessage::code)
                    .containsExactly("old-ids");
            NewCluster other = ONE.withToken(NewCluster.newToken());
            assertThat(EtcdRestore.run(
                                    old,
                                    other,
                                    EtcdRestoreOptions.defaults(),
                                    List.of(target("n1", folder.resolve("b"))),
                                    step -> {})
                            .remarks())
                    .isEmpty();
        }
    }

    /** Hosts that restore their own members must come to the same one, and another restore to another. */
    @Test
    void everyHostMakesTheSameTokenOfTheSameFile() {
        List<NewMember> members =
                NewCluster.parse("a=http://a:2380,b=http://b:2380", "").members();
        List<NewMember> reversed =
                NewCluster.parse("b=http://b:2380,a=http://a:2380", "").members();
        var bumped = new EtcdRestoreOptions(5, OptionalLong.empty());
        String token;
        try (EtcdFile source = open(Fixtures.HISTORY_34)) {
            token = NewCluster.tokenOf(source, members, EtcdRestoreOptions.defaults());
            assertThat(NewCluster.tokenOf(source, reversed, EtcdRestoreOptions.defaults()))
                    .isEqualTo(token);
            assertThat(NewCluster.tokenOf(source, members.subList(0, 1), EtcdRestoreOptions.defaults()))
                    .isNotEqualTo(token);
            assertThat(NewCluster.tokenOf(source, members, bumped)).isNotEqualTo(token);
        }
        try (EtcdFile other = open(Fixtures.TOMBSTONE_34)) {
            assertThat(NewCluster.tokenOf(other, members, EtcdRestoreOptions.defaults()))
                    .isNotEqualTo(token);
        }
        assertThat(NewCluster.newToken()).isNotEqualTo(NewCluster.newToken());
    }

    @Test
    void impossibleNumbersAreRefused() {
        assertThatThrownBy(() -> new EtcdRestoreOptions(-1, OptionalLong.empty()))
                .isInstanceOf(Problem.class);
        for (long never : new long[] {0, -5}) {
            assertThatThrownBy(() -> new EtcdRestoreOptions(0, OptionalLong.of(never)))
                    .isInstanceOfSatisfying(
                            Problem.class,
                            problem -> assertThat(problem.exitCode()).isEqualTo(ExitCode.USAGE))
                    .hasMessageContaining("Revision " + never + " does not exist");
        }
        assertThatThrownBy(() -> EtcdRestoreOptions.defaults().markCompacted()).isInstanceOf(Problem.class);
        assertThat(new EtcdRestoreOptions(1, OptionalLong.empty())
                        .markCompacted()
                        .bump())
                .isEqualTo(1);
        assertThatThrownBy(() -> restore(
                        Fixtures.HISTORY_34,
                        ONE,
                        new EtcdRestoreOptions(Long.MAX_VALUE, OptionalLong.empty()),
                        target("n1", folder.resolve("data"))))
                .hasMessageContaining("too few would be left for etcd");
        // At the last revision that there can be etcd starts, and falls at the first write.
        try (EtcdFile source = open(Fixtures.HISTORY_34)) {
            long highest = source.highestRevision();
            var far = new EtcdRestoreOptions(Long.MAX_VALUE / 2 - highest, OptionalLong.empty());
            assertThat(far.bumpedRevision(source)).hasValue(Long.MAX_VALUE / 2);
            var tooFar = new EtcdRestoreOptions(far.bump() + 1, OptionalLong.empty());
            assertThatThrownBy(() -> tooFar.bumpedRevision(source)).isInstanceOf(Problem.class);
        }
    }

    private static EtcdRestoreResult restore(
            String fixture, NewCluster cluster, EtcdRestoreOptions options, MemberTarget... targets) {
        try (EtcdFile source = open(fixture)) {
            return EtcdRestore.run(source, cluster, options, List.of(targets), step -> {});
        }
    }

    private static EtcdFile open(String fixture) {
        return EtcdFile.open(Fixtures.path(fixture), OpenOptions.defaults());
    }

    private static MemberTarget target(String member, Path data) {
        return new MemberTarget(member, data, Optional.empty());
    }

    private static List<String> keys(Mvcc mvcc, long revision) {
        var keys = new ArrayList<String>();
        mvcc.at(revision).forEach((KeyRecord record) -> keys.add(record + " " + record.lease()));
        return keys;
    }

    private static List<String> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> !file.equals(directory))
                    .map(file -> directory.relativize(file) + " " + permissions(file))
                    .sorted()
                    .toList();
        }
    }

    private static String permissions(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
