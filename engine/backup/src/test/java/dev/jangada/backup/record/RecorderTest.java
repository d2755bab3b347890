package dev.jangada.backup.record;

import static dev.jangada.problem.Problems.hasProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeFilter;
import dev.jangada.backup.changes.ChangeGap;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.changes.Timeline;
import dev.jangada.backup.play.PlainRepository;
import dev.jangada.etcd.client.Endpoint;
import dev.jangada.etcd.client.EtcdAccess;
import dev.jangada.etcd.client.EtcdClient;
import dev.jangada.etcd.storage.bolt.BoltFile;
import dev.jangada.etcd.storage.bolt.Cursor;
import dev.jangada.etcd.storage.mvcc.Change;
import dev.jangada.etcd.storage.mvcc.Mvcc;
import dev.jangada.etcd.storage.mvcc.RollForward;
import dev.jangada.hosts.inventory.Become;
import dev.jangada.hosts.inventory.Host;
import dev.jangada.hosts.inventory.HostValue;
import dev.jangada.hosts.ssh.SshConnector;
import dev.jangada.hosts.ssh.SshPrompt;
import dev.jangada.hosts.ssh.SshUser;
import dev.jangada.kube.model.Json;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdGateway;
import dev.jangada.lab.EtcdMember;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.SshServer;
import dev.jangada.lab.Standalone;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.messages.RepositoryMessage;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The recorder against real etcd servers that fail, compact and are restored. */
@Tag("release")
@Tag("continuous-backup")
@Standalone
@SuppressWarnings("NullAway.Init")
final class RecorderTest {

    private static final long SEED = Long.getLong("jangada.seed", 1);
    private static final Duration NEVER = Duration.ofDays(1);
    private static final byte[] VALUE = {1};

    @TempDir
    Path folder;

    private Repository repository;
    private EtcdCluster etcd;

    @BeforeEach
    void init() {
        repository = PlainRepository.init(folder.resolve("repository"));
    }

    @AfterEach
    void close() {
        repository.close();
        etcd.close();
    }

    private EtcdGateway start(EtcdVersion version, int members) {
        etcd = EtcdCluster.start(options -> options.version(version).members(members));
        etcd.gateway().put("/registry/namespaces/kube-system", """
                {"apiVersion":"v1","kind":"Namespace",
                 "metadata":{"name":"kube-system","uid":"u1","creationTimestamp":"2026-01-01T00:00:00Z"}}""".getBytes(UTF_8));
        return etcd.gateway();
    }

    private RunningRecorder record() {
        return new RunningRecorder(repository, etcd, folder, NEVER);
    }

    /** Runs a recorder until it has stored a backup and one more change, and returns the revision of that change. */
    private long recordOnce() {
        try (RunningRecorder recorder = record()) {
            recorder.awaitBackups(1);
            long revision = etcd.gateway().put("recorded", VALUE);
            recorder.awaitStored(revision);
            return revision;
        }
    }

    private ChangeLog log() {
        return ChangeLog.open(repository, RunningRecorder.CLUSTER);
    }

    private List<Change> changes(long after, long last) {
        var changes = new ArrayList<Change>();
        log().read(log().live().orElseThrow().id(), after, last, ChangeFilter.ALL)
                .forEachRemaining(changes::add);
        return changes;
    }

    @Test
    void aKilledMemberLosesNothing() {
        var _ = failOver(EtcdVersion.V3_6, EtcdMember::kill);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("nightly")
    void aMemberThatHangsLosesNothing(EtcdVersion version) {
        assertThat(failOver(version, EtcdMember::pause))
                .as("it is left before its requests time out")
                .anyMatch(warning -> warning.getCause() instanceof Problem cause
                        && cause.message() == RecorderMessage.RECORDER_MEMBER_LATE);
    }

    /** Returns the warnings of the recorder. */
    private List<Problem> failOver(EtcdVersion version, Consumer<EtcdMember> failure) {
        var _ = start(version, 3);
        var random = new Random(SEED);
        Path snapshot = folder.resolve("base.db");
        long leased;
        EtcdMember survivor;
        List<Problem> warnings;
        try (var recorder = new RunningRecorder(repository, etcd, folder, Duration.ofSeconds(1))) {
            recorder.awaitBackups(1);
            etcd.snapshot(snapshot);
            long compacted = write(etcd.gateway(), random);
            recorder.awaitStored(compacted);
            etcd.gateway().compact(compacted);

            String watched = recorder.followed.getLast().toString();
            survivor = etcd.members().stream()
                    .filter(member -> !member.endpoint().equals(watched))
                    .findFirst()
                    .orElseThrow();
            // Writes would fail during an election.
            var _ = etcd.etcdctl(
                            "move-leader",
                            Long.toHexString(Long.parseUnsignedLong(survivor.gateway()
                                    .status()
                                    .at("/header/member_id")
                                    .asText())))
                    .orFail();
            etcd.members().stream()
                    .filter(member -> member.endpoint().equals(watched))
                    .forEach(failure);
            var _ = write(survivor.gateway(), random);
            leased = survivor.gateway().put("leased", VALUE, survivor.gateway().lease(777));
            recorder.awaitStored(leased);
            recorder.await(() -> recorder.hasFolded);
            assertThat(recorder.followed.getLast()).doesNotHaveToString(watched);
            assertThat(recorder.backups).hasSize(1);
            warnings = recorder.warnings;
        }

        assertThat(log().timelines())
                .singleElement()
                .matches(timeline -> timeline.gaps().isEmpty());
        assertThat(changes(leased - 1, leased)).extracting(Change::leaseTtl).containsExactly(777L);
        EtcdCluster.HashKv expected = etcd.hashKv(survivor, 0);
        try (BoltFile base = BoltFile.open(snapshot, false);
                var forward = new RollForward(Mvcc.of(base), expected.compactRevision(), folder)) {
            changes(Mvcc.of(base).currentRevision(), leased).forEach(forward::append);
            assertThat(forward.hashKv().hash()).as("seed " + SEED).isEqualTo(expected.hash());
        }
        assertSameRecords(survivor, expected.compactRevision(), leased);
        return warnings;
    }

    /** Compares the recorded changes with the records in a member's database, byte for byte. */
    private void assertSameRecords(EtcdMember member, long after, long last) {
        Path snapshot = folder.resolve("newest.db");
        etcd.snapshot(member, snapshot);
        HexFormat hex = HexFormat.of();
        var stored = new ArrayList<String>();
        try (BoltFile file = BoltFile.open(snapshot, false)) {
            for (Cursor at = file.bucket("key").orElseThrow().cursor(); at.valid(); at.next()) {
                stored.add(hex.formatHex(at.key().toArray(ValueLayout.JAVA_BYTE)) + "="
                        + hex.formatHex(at.value().toArray(ValueLayout.JAVA_BYTE)));
            }
        }
        assertThat(stored)
                .as("seed " + SEED)
                .endsWith(changes(after, last).stream()
                        .map(change -> hex.formatHex(change.recordKey()) + "=" + hex.formatHex(change.kv()))
                        .toArray(String[]::new));
    }

    @Test
    @Tag("nightly")
    void aMemberThatIsOnlyBehindStartsNoTimeline() {
        var _ = start(EtcdVersion.V3_6, 3);
        EtcdMember leader = etcd.leader();
        List<EtcdMember> followers =
                etcd.members().stream().filter(member -> !member.equals(leader)).toList();
        long stored;
        try (RunningRecorder recorder = record()) {
            recorder.awaitBackups(1);
            followers.getFirst().stop();
            stored = leader.gateway().put("the stopped member lacks this", VALUE);
            recorder.awaitStored(stored);
        }
        List<EtcdMember> ahead = List.of(leader, followers.getLast());
        ahead.forEach(EtcdMember::kill);
        followers.getFirst().launch();

        try (RunningRecorder recorder = record()) {
            recorder.awaitWarning(RecorderMessage.RECORDER_ETCD_FAILED);
            // Of the three failures, only that of the member without a quorum takes its time.
            recorder.await(() -> recorder.warnings.size() > 1);
            assertThat(recorder.followed).isEmpty();

            ahead.forEach(EtcdMember::launch);
            etcd.members().forEach(EtcdMember::awaitReady);
            recorder.awaitStored(etcd.leader().gateway().put("together again", VALUE));
            assertThat(recorder.backups).isEmpty();
        }

        assertThat(log().timelines())
                .singleElement()
                .matches(timeline -> timeline.gaps().isEmpty());
        assertThat(changes(stored, stored + 1)).extracting(Change::keyText).containsExactly("together again");
    }

    @Test
    void aBrokenSshTunnelIsOpenedAgain() throws IOException {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        Path ssh = Files.createDirectory(folder.resolve(".ssh"));
        SshServer.newKey(ssh.resolve("id_ed25519"), "ed25519", "");
        try (SshServer server = SshServer.start()) {
            server.authorize(ssh.resolve("id_ed25519.pub"));
            Files.writeString(
                    ssh.resolve("known_hosts"),
                    "[127.0.0.1]:" + server.port() + " "
                            + Files.readString(server.publicHostKeys().getFirst()));
            try (var recorder =
                    new RunningRecorder(repository, etcd, folder, NEVER, access -> tunnel(server, access))) {
                recorder.awaitBackups(1);
                recorder.awaitStored(gateway.put("before", VALUE));
                server.cutConnections();
                recorder.awaitWarning(RecorderMessage.RECORDER_ETCD_FAILED);
                recorder.awaitStored(gateway.put("after", VALUE));
            }
        }
        assertThat(log().windows()).hasSize(1);
    }

    private RecorderRequest.Connection tunnel(SshServer server, EtcdAccess direct) {
        var user = new SshUser(System.getProperty("user.name"), folder, Map.of());
        var ssh = new SshConnector(user, SshPrompt.nobody(_ -> {}), Map.of(), Optional.empty(), Duration.ofMinutes(1));
        var host = new Host(
                "node1",
                "127.0.0.1",
                Optional.of(server.port()),
                Optional.empty(),
                Optional.empty(),
                HostValue.NONE,
                Become.ROOT,
                List.of(),
                Set.of(),
                HostValue.NONE,
                HostValue.NONE,
                HostValue.NONE);
        int port = ssh.connect(host)
                .forward("127.0.0.1", direct.endpoints().getFirst().uri().getPort())
                .orElseThrow()
                .getPort();
        return new RecorderRequest.Connection(
                direct.withEndpoints(List.of(Endpoint.of("127.0.0.1:" + port, false))), ssh::close);
    }

    /** Random puts, transactions, deletions of keys and ranges, and revoked leases; returns the last revision, which is a put. */
    private static long write(EtcdGateway gateway, Random random) {
        for (int i = 0; i < 40; i++) {
            String key = "key-" + random.nextInt(10);
            byte[] value = new byte[random.nextInt(3) * 500];
            random.nextBytes(value);
            switch (random.nextInt(5)) {
                case 0 -> gateway.put(key, value);
                case 1 -> gateway.put(Map.of(key, value, key + "-b", value));
                case 2 -> gateway.delete(key);
                case 3 ->
                    gateway.call(
                            "/v3/kv/deleterange",
                            Json.object().put("key", key.getBytes(UTF_8)).put("range_end", "key-~".getBytes(UTF_8)));
                default -> {
                    long lease = gateway.lease(600);
                    gateway.put(key, value, lease);
                    gateway.put(key + "-b", value, lease);
                    gateway.revoke(lease);
                }
            }
        }
        return gateway.put("last", VALUE);
    }

    @Test
    void aRestartedRecorderCatchesUpByTheLeasesOrRecordsAGap() {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        var _ = renew(gateway, Instant.EPOCH);
        long stored = recordOnce();

        gateway.put("missed", VALUE);
        Instant renewed = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        long renewal = renew(gateway, renewed);
        long last = gateway.put("undated", VALUE);
        Instant restarted = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        try (RunningRecorder recorder = record()) {
            recorder.awaitStored(last);
            assertThat(recorder.warnings).isEmpty();
        }
        assertThat(changes(stored, renewal)).extracting(Change::time).containsExactly(renewed, renewed);
        assertThat(changes(renewal, last).getFirst().time()).isAfterOrEqualTo(restarted);

        gateway.put("lost", VALUE);
        long compacted = gateway.put("lost", VALUE);
        gateway.compact(compacted);
        long after = recordOnce();
        assertThat(log().live().orElseThrow().gaps())
                .extracting(ChangeGap::after, ChangeGap::last, ChangeGap::reason)
                .containsExactly(tuple(last, compacted, ChangeGap.COMPACTED));
        assertThat(log().windows())
                .extracting(window -> window.last().revision())
                .containsExactly(last, after);
    }

    private static long renew(EtcdGateway gateway, Instant time) {
        return gateway.put("/registry/leases/kube-system/kube-scheduler", """
                {"apiVersion":"coordination.k8s.io/v1","kind":"Lease",
                 "metadata":{"name":"kube-scheduler","namespace":"kube-system"},"spec":{"renewTime":"%s"}}""".formatted(time)
                .getBytes(UTF_8));
    }

    @Test
    void aRestoredEtcdWithTheSameIdStartsATimelineAndAnEmptyOneDoesNot() throws IOException {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        Path snapshot = folder.resolve("old.db");
        etcd.snapshot(snapshot);
        long stored = recordOnce();

        // Already past the stored revision, with other data.
        replaceData(Optional.of(snapshot));
        while (gateway.revision() <= stored) {
            gateway.put("other history", VALUE);
        }
        try (RunningRecorder recorder = record()) {
            recorder.awaitBackups(1);
            recorder.awaitWarning(RecorderMessage.RECORDER_NEW_TIMELINE);
            long second = gateway.put("second", VALUE);
            recorder.awaitStored(second);

            replaceData(Optional.empty());
            recorder.awaitWarning(RecorderMessage.RECORDER_OTHER_CLUSTER);
            assertThat(log().storedUpTo().orElseThrow().revision()).isEqualTo(second);

            // Behind the stored revision.
            replaceData(Optional.of(snapshot));
            recorder.awaitBackups(2);
            recorder.awaitStored(gateway.put("third", VALUE));
        }
        List<Timeline> timelines = log().timelines();
        assertThat(timelines)
                .hasSize(3)
                .extracting(Timeline::clusterId)
                .containsOnly(timelines.getFirst().clusterId());
        assertThat(log().windows()).hasSize(3);
    }

    /** An API server that outlives the data of its etcd goes on writing, but creates the namespaces only when it starts. */
    @ParameterizedTest
    @ValueSource(strings = {"masterleases/10.0.0.1", "leases/kube-node-lease/node1"})
    void anEmptyEtcdUnderARunningApiServerIsRefused(String lease) throws IOException {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        var _ = recordOnce();
        replaceData(Optional.empty());
        var guard = new ClusterGuard(new Backups(repository), RunningRecorder.CLUSTER);
        Endpoint member = Endpoint.of(etcd.member(0).endpoint(), false);

        try (EtcdClient client = EtcdClient.open(EtcdAccess.to(List.of(member)))) {
            gateway.put("compact_rev_key", VALUE);
            gateway.put("/registry/other-prefix/" + lease, VALUE);
            assertThatCode(() -> guard.requireSameCluster(client, member))
                    .as("with another --etcd-prefix, the cluster is unknown")
                    .doesNotThrowAnyException();

            gateway.put("/registry/" + lease, VALUE);
            assertThatThrownBy(() -> guard.requireSameCluster(client, member))
                    .satisfies(hasProblem(RecorderMessage.RECORDER_OTHER_CLUSTER, member, RunningRecorder.CLUSTER));
        }
    }

    private void replaceData(Optional<Path> snapshot) throws IOException {
        etcd.member(0).kill();
        Files.move(
                etcd.member(0).dataDirectory(),
                Files.createTempDirectory(etcd.folder(), "lost").resolve("data"));
        snapshot.ifPresent(etcd::restore);
        etcd.start();
    }

    /** etcd before 3.4.34 does not send deletions at the compact revision (etcd#18089). */
    @Test
    @Tag("nightly")
    void aDeletionAtTheCompactRevisionIsNeverSilentlyLost() {
        EtcdGateway gateway = start(EtcdVersion.V3_4, 1);
        long stored = recordOnce();
        long deletion = gateway.delete("recorded");
        gateway.compact(deletion);

        try (RunningRecorder recorder = record()) {
            recorder.awaitBackups(1);
            gateway.put("deleted", VALUE);
            deletion = gateway.delete("deleted");
            recorder.awaitStored(deletion);
        }
        assertThat(log().live().orElseThrow().gaps())
                .extracting(ChangeGap::after)
                .containsExactly(stored);

        gateway.compact(deletion);
        long next = gateway.put("next", VALUE);
        try (RunningRecorder recorder = record()) {
            recorder.awaitStored(next);
            recorder.await(() -> log().storedUpTo().flatMap(log()::base).isPresent());
        }
    }

    @Test
    void changesWaitOnThisMachineWhileTheRepositoryIsAway() throws IOException {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        long stored = recordOnce();
        Path recent = folder.resolve("repository/recent");
        Path away = folder.resolve("away");

        RunningRecorder first = record();
        first.await(() -> !first.followed.isEmpty());
        Files.move(recent, away);
        Files.createFile(recent);
        long last = gateway.put("waits", VALUE);
        first.awaitWarning(RecorderMessage.RECORDER_STORE_FAILED);
        first.clockOffset = Duration.ofHours(1);
        first.await(() -> Optional.ofNullable(first.state)
                .flatMap(RecorderState::behind)
                .filter(why -> why.message() == RecorderMessage.RECORDER_STORE_FAILED)
                .isPresent());
        assertThatThrownBy(first::close)
                .cause()
                .isInstanceOfSatisfying(
                        Problem.class,
                        problem -> assertThat(problem.message()).isEqualTo(RecorderMessage.RECORDER_NOT_STORED));

        Files.delete(recent);
        Files.move(away, recent);
        // Only the spool has the change now.
        etcd.member(0).kill();
        record().close();
        assertThat(changes(stored, last)).extracting(Change::keyText).containsExactly("waits");
    }

    @Test
    void nothingIsWrittenToARepositoryThatHasReplacedTheOpenOne() throws IOException {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        long stored = recordOnce();
        Path location = folder.resolve("repository");
        Path earlier = folder.resolve("earlier");
        Path other = folder.resolve("other");
        PlainRepository.init(other).close();
        List<Path> untouched = files(other);

        long last;
        try (var recorder = new RunningRecorder(repository, etcd, folder, Duration.ofSeconds(2))) {
            Files.move(location, earlier);
            Files.move(other, location);
            last = gateway.put("waits", VALUE);
            recorder.awaitWarning(RecorderMessage.RECORDER_FOLD_FAILED);
            recorder.await(() -> Optional.ofNullable(recorder.state)
                    .filter(state -> state.spooledBytes() > 0)
                    .isPresent());
            recorder.clockOffset = Duration.ofHours(1);
            recorder.await(() -> Optional.ofNullable(recorder.state)
                    .filter(state -> !state.isUpToDate())
                    .flatMap(RecorderState::behind)
                    .filter(why -> why.getCause() instanceof Problem cause
                            && cause.message() == RepositoryMessage.REPOSITORY_REPLACED)
                    .isPresent());

            Files.move(location, other);
            Files.move(earlier, location);
            recorder.awaitStored(last);
        }
        assertThat(files(other)).isEqualTo(untouched);
        assertThat(changes(stored, last)).extracting(Change::keyText).containsExactly("waits");
    }

    private static List<Path> files(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted().toList();
        }
    }

    @Test
    void aNewEncryptionKeyAndAClockThatWasSetBackEachCauseABackup() {
        EtcdGateway gateway = start(EtcdVersion.V3_6, 1);
        try (RunningRecorder recorder = record()) {
            recorder.awaitBackups(1);
            gateway.put("a", "k8s:enc:kms:v2:plugin:payload".getBytes(UTF_8));
            gateway.put("b", "k8s:enc:aescbc:v1:key2:\0\0".getBytes(UTF_8));
            gateway.put("c", "k8s:enc:aescbc:v1:key2:\0\0".getBytes(UTF_8));
            recorder.awaitBackups(2);

            recorder.clockOffset = Duration.ofDays(-1);
            recorder.awaitBackups(3);
            assertThat(recorder.warnings)
                    .extracting(Problem::message)
                    .containsOnlyOnce(RecorderMessage.RECORDER_NEW_KEY, RecorderMessage.RECORDER_CLOCK_SET_BACK);
        }
        assertThat(log().timelines()).hasSize(2);
        assertThat(log().storedUpTo().orElseThrow().time())
                .isBefore(Instant.now().minus(Duration.ofHours(23)));
    }
}
