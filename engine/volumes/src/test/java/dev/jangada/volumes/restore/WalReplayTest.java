package dev.jangada.volumes.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.concurrent.Background;
import dev.jangada.concurrent.Backoff;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.ExcludedPaths;
import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.kube.model.KubeObject;
import dev.jangada.kube.model.yaml.KubeYaml;
import dev.jangada.lab.LabException;
import dev.jangada.lab.Wait;
import dev.jangada.lab.storage.LocalPostgres;
import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.restore.StoredData;
import dev.jangada.volumes.follow.LogFollower;
import dev.jangada.volumes.follow.ServerFiles;
import dev.jangada.volumes.follow.StreamEnds;
import dev.jangada.volumes.mount.NodeHost;
import dev.jangada.volumes.mount.VolumePath;
import dev.jangada.volumes.mount.VolumeSource;
import dev.jangada.volumes.mover.Mover;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Membership;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalFold;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Follows real servers, restores moments over SSH, and lets the servers replay them. Directories stand in for volumes, a child process for
 * {@code exec}, and stopped processes for a pause.
 */
@Tag("nightly")
@Tag("databases")
@Tag("lab")
@Tag("root")
@Timeout(900)
@ParameterizedClass
@ValueSource(ints = {12, 18})
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class WalReplayTest {

    private static final String CLUSTER = "production";
    private static final String ROWS = "SELECT count(*) || '/' || coalesce(sum(n), 0) FROM orders";
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final KubeObject VOLUME = KubeObject.of(KubeYaml.read("""
            {apiVersion: v1, kind: PersistentVolume, metadata: {name: pv, annotations: {pv.kubernetes.io/provisioned-by: test}},
             spec: {hostPath: {path: /data}}}"""));

    /** A time between two commits, with what the primary had then. */
    private record Moment(Instant time, LocalPostgres primary, String rows) {}

    private final Random random = new Random(1);
    private final List<Moment> moments = new ArrayList<>();
    private final List<Instant> gaps = new CopyOnWriteArrayList<>();
    private final Map<LocalPostgres, Background<?>> followers = new HashMap<>();
    private final List<AutoCloseable> open = new ArrayList<>();

    @Parameter
    private int version;

    private Path folder;
    private LoopbackNode node;
    private Repository repository;
    private VolumeStore store;
    private StreamEnds ends;
    private LocalPostgres first;
    private LocalPostgres restored;
    private long rows;
    private long sum;

    @BeforeEach
    void start(@TempDir Path temporary) throws IOException {
        folder = temporary.toRealPath();
        node = closed(LoopbackNode.start(folder));
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(folder.resolve("locks"));
        repository = closed(
                Repository.init(new LocalBackend(folder.resolve("repository")), "for tests".toCharArray(), options)
                        .repository());
        store = new VolumeStore(repository);
        ends = new StreamEnds(repository, CLUSTER);
        first = server("db-0").create();
        restored = server("restored");
        first.query("CREATE TABLE orders (n bigint, item text)");
    }

    private LocalPostgres server(String name) throws IOException {
        return closed(new LocalPostgres(version, Files.createDirectory(folder.resolve(name))));
    }

    private <T extends AutoCloseable> T closed(T resource) {
        open.add(resource);
        return resource;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : open.reversed()) {
            resource.close();
        }
    }

    @Test
    void eachMomentHasExactlyItsCommitsAcrossRestartsAndAFailover() throws IOException {
        LocalPostgres second = server("db-1").follow(first);
        Background<?> one = follow(first);
        follow(second);
        write(first, 5);
        awaitStored(first);
        second.await(ROWS, expected());
        backUp(second);
        backUp(first);
        write(first, 20);
        first.query("SELECT pg_switch_wal(); BEGIN; INSERT INTO orders VALUES (-1); ROLLBACK");
        write(first, 5);
        awaitStored(first);
        first.control("stop", "--mode=fast");
        first.start();
        write(first, 15);
        awaitStored(first);
        fold();
        first.close();
        first.start();
        write(first, 15);

        // These commits never reach the standby.
        second.await(ROWS, expected());
        second.query("ALTER SYSTEM SET primary_conninfo = ''");
        second.control("stop", "--mode=fast");
        second.start();
        long keptRows = rows;
        long keptSum = sum;
        write(first, 3);
        awaitStored(first);
        List<Moment> lost = List.copyOf(moments.subList(moments.size() - 3, moments.size()));
        first.close();
        one.close();
        rows = keptRows;
        sum = keptSum;
        second.control("promote");
        write(second, 20);
        awaitStored(second);
        fold();

        assertThat(gaps).isEmpty();
        assertThat(first.data().resolve("pg_wal/000000010000000000000003")).doesNotExist();
        var chosen = new ArrayList<>(moments.subList(5, moments.size()));
        Collections.shuffle(chosen, random);
        Stream.concat(chosen.stream().limit(20), Stream.of(lost.getLast(), moments.getLast()))
                .forEach(this::assertRestored);

        // The backups are from before the failover, and the two have changed their roles.
        var target = new DatabaseMoments.Target(moments.get(moments.size() - 5).time(), true);
        LocalPostgres standby = server("restored-standby");
        restore(second, target, restored);
        restore(first, target, standby);
        restored.start();
        standby.start("primary_conninfo=" + restored.address());
        restored.query("CREATE TABLE afterwards AS SELECT 1");
        standby.await("SELECT pg_is_in_recovery(), count(*) FROM pg_class WHERE relname = 'afterwards'", "t|1");
        assertThat(standby.query(ROWS))
                .isEqualTo(moments.get(moments.size() - 5).rows());
    }

    @Test
    void aGapIsRefusedAndARestoreBeginsAnotherHistory() {
        Background<?> follower = follow(first);
        write(first, 2);
        awaitStored(first);
        // After a clean shutdown, a server would not look at its log.
        first.control("stop", "--mode=fast");
        backUp(first, Consistency.UNCHANGED);
        first.start();
        write(first, 5);
        first.query("CREATE DATABASE other");
        write(first, 1);
        Moment beforeDrop = moments.getLast();
        first.query("DROP DATABASE other");
        awaitStored(first);
        follower.close();

        write(first, 10);
        first.query("SELECT pg_switch_wal(); CHECKPOINT; ".repeat(12));
        assertThat(first.query("SELECT count(*) <= 7 FROM pg_ls_waldir(); SELECT count(*) FROM pg_replication_slots"))
                .as("the server keeps nothing for the follower")
                .isEqualTo("t\n0");
        Moment missed = moments.get(moments.size() - 5);
        assertThat(outcome(first, new DatabaseMoments.Target(missed.time(), true)))
                .get()
                .isInstanceOf(DatabaseMoments.Gap.class);
        follower = follow(first);
        awaitStored(first);
        write(first, 1);
        Moment withoutBackup = moments.getLast();
        awaitStored(first);
        backUp(first);
        write(first, 10);
        awaitStored(first);
        assertThat(gaps).hasSize(1);
        for (Moment moment : List.of(missed, withoutBackup)) {
            assertThat(outcome(first, new DatabaseMoments.Target(moment.time(), true)))
                    .get()
                    .isInstanceOf(DatabaseMoments.Gap.class);
        }
        restore(first, new DatabaseMoments.Target(beforeDrop.time(), true), restored);
        restored.start();
        assertThat(restored.query(ROWS + ";\n\\connect other\nSELECT 'open'")).isEqualTo(beforeDrop.rows() + "\nopen");
        restored.close();

        // The server writes other records at the same LSNs.
        Moment abandoned = moments.getLast();
        Moment earlier = moments.get(moments.size() - 8);
        follower.close();
        first.close();
        restore(first, new DatabaseMoments.Target(earlier.time(), true), first);
        first.start();
        rows = Long.parseLong(first.query("SELECT count(*) FROM orders"));
        sum = Long.parseLong(first.query("SELECT sum(n) FROM orders"));
        write(first, 10);
        follow(first);
        awaitStored(first);
        backUp(first);
        write(first, 3);
        awaitStored(first);
        assertThat(gaps).as("a restore is no alarm").hasSize(1);
        Stream.of(abandoned, moments.getLast()).forEach(this::assertRestored);
        restore(first, DatabaseMoments.Target.NEWEST, restored);
        restored.start();
        assertThat(restored.query(ROWS)).isEqualTo(expected());
    }

    @Test
    void commitsThatTheRestoreOfAPlainBackupHasDroppedAreAGap() {
        write(first, 1);
        first.query("CHECKPOINT");
        var follower = new LogFollower(name(first), false, ends, Clock.systemUTC(), gaps::add);
        try (ServerFiles files = LocalShell.on(first.data())) {
            var _ = follower.poll(files);
            first.control("stop", "--mode=fast");
            var _ = follower.poll(files);
        }
        backUp(first, Consistency.UNCHANGED);
        first.start();
        Backoff.sleep(Duration.ofSeconds(2));
        write(first, 1);
        first.close();
        VolumeBackup backup =
                Objects.requireNonNull(backups(DatabaseMoments.Target.NEWEST).get(name(first)));
        write(NodeVolumes.describe(backup.id(), backup.summary()), first);
        first.start();
        follow(first);
        awaitStored(first);

        assertThat(outcome(first, new DatabaseMoments.Target(moments.getLast().time(), true)))
                .get()
                .isInstanceOf(DatabaseMoments.Gap.class);
        assertThat(gaps).as("a restore is no alarm").isEmpty();
    }

    @Test
    void commitsThatARestoreHasDroppedAreAGapEvenIfTheLogSeemsToGoOn() {
        write(first, 1);
        backUp(first);
        write(first, 1);
        var beforeTheLog = new DatabaseMoments.Target(moments.getLast().time(), true);
        // A stream answers from a second or two before its first poll.
        Backoff.sleep(Duration.ofSeconds(3));
        Background<?> follower = follow(first);
        awaitStored(first);
        follower.close();
        write(first, 1);
        try (ServerFiles files = LocalShell.on(first.data())) {
            var _ = new LogFollower(name(first), false, ends, Clock.systemUTC(), gaps::add).poll(files);
        }
        write(first, 3);
        first.close();
        restore(first, DatabaseMoments.Target.NEWEST, first);
        first.start();
        follow(first);
        awaitStored(first);

        assertThat(outcome(first, new DatabaseMoments.Target(moments.getLast().time(), true)))
                .get()
                .isInstanceOf(DatabaseMoments.Gap.class);
        VolumeBackup backup =
                Objects.requireNonNull(backups(DatabaseMoments.Target.NEWEST).get(name(first)));
        DatabaseMoments newest = databases(DatabaseMoments.Target.NEWEST);
        assertThat(newest.hasRunSince(newest.replayed(backup).orElseThrow())).isTrue();
        assertThat(databases(beforeTheLog).lacksLog(backup)).isTrue();
        assertThat(outcome(
                        first,
                        DatabaseMoments.Target.ofRevision(moments.getLast().time())))
                .as("the last good revision of a deleted namespace")
                .get()
                .isInstanceOf(DatabaseMoments.Replayed.class);
    }

    @Test
    void theEndOfASegmentIsReadAfterACheckpointHasRecycledIt() {
        // Beyond this size, a checkpoint deletes segments instead, and that is a gap.
        first.control("stop", "--mode=fast");
        first.start("min_wal_size=64MB");
        Background<?> follower = follow(first);
        awaitStored(first);
        backUp(first);
        first.query("SELECT pg_switch_wal()");
        awaitStored(first);
        follower.close();
        write(first, 1);
        String segment = first.query("SELECT pg_walfile_name(pg_current_wal_lsn())");
        first.query("SELECT pg_switch_wal(); CHECKPOINT");
        assertThat(first.data().resolve("pg_wal").resolve(segment)).doesNotExist();

        follow(first);
        awaitStored(first);

        assertThat(gaps).isEmpty();
        assertRestored(moments.getLast());
    }

    @Test
    void aServerThatLogsTooLittleIsNotFollowed() {
        first.control("stop", "--mode=fast");
        first.start("wal_level=minimal", "max_wal_senders=0");

        try (ServerFiles files = LocalShell.on(first.data())) {
            assertThatThrownBy(
                            () -> new LogFollower(name(first), false, ends, Clock.systemUTC(), gaps::add).poll(files))
                    .hasMessageContaining("Set wal_level=replica");
        }
    }

    private String expected() {
        return rows + "/" + sum;
    }

    /** Commits transactions of up to 300 kB, with a moment after each. */
    private void write(LocalPostgres server, int commits) {
        for (int i = 0; i < commits; i++) {
            int count = 1 + random.nextInt(300);
            int value = random.nextInt(1_000_000);
            server.query("INSERT INTO orders SELECT %d, repeat(md5(g::text), 30) FROM generate_series(1, %d) g"
                    .formatted(value, count));
            rows += count;
            sum += (long) count * value;
            moments.add(new Moment(Instant.now(), server, expected()));
            // An immediate checkpoint can remove segments before any follower has read them, which is a gap.
            if (random.nextInt(10) == 0 && isFollowed(server)) {
                awaitStored(server);
                server.query("CHECKPOINT");
            }
        }
    }

    private boolean isFollowed(LocalPostgres server) {
        return followers.containsKey(server) && !followers.get(server).isDone();
    }

    private static VolumeName name(LocalPostgres server) {
        return new VolumeName("shop", server.folder().getFileName().toString());
    }

    private Background<?> follow(LocalPostgres server) {
        var follower = new LogFollower(name(server), false, ends, Clock.systemUTC(), gaps::add);
        Background<?> thread = closed(Background.start(() -> {
            try (ServerFiles files = LocalShell.on(server.data())) {
                while (true) {
                    if (follower.poll(files) != LogFollower.Result.BEHIND) {
                        Backoff.sleep(Duration.ofMillis(50));
                    }
                }
            }
        }));
        followers.put(server, thread);
        return thread;
    }

    /** An idle server is confirmed only twice a minute, so this writes meanwhile. */
    private void awaitStored(LocalPostgres server) {
        Instant now = Instant.now();
        Wait.until(
                TIMEOUT,
                () -> !server.query("SELECT txid_current()").isEmpty()
                        && ends.of(name(server))
                                .filter(end -> end.span().until().isAfter(now))
                                .isPresent(),
                () -> new LabException("the log is not stored: " + ends.of(name(server))));
    }

    private void fold() {
        assertThat(new WalFold(WalCatalog.read(repository, CLUSTER)).run("test"))
                .isEmpty();
        new WalFold(WalCatalog.read(repository, CLUSTER)).deleteFolded();
    }

    private void backUp(LocalPostgres server) {
        server.signal("STOP");
        try {
            backUp(server, Consistency.PAUSED);
        } finally {
            server.signal("CONT");
        }
        // The second after a backup names that backup.
        Backoff.sleep(Duration.ofSeconds(1));
    }

    private void backUp(LocalPostgres server, Consistency consistency) {
        Instant started = Instant.now();
        var origin = new Origin(CLUSTER, Optional.of(new Id(0, 0, 0, random.nextLong())), Optional.empty(), "test");
        try (VolumeWriter writer = store.write(origin, Optional.empty())) {
            CapturedTree tree = writer.capture(
                    Mover.through(node.host()),
                    at(server).location(VolumeSource.of(VOLUME.tree()), ExcludedPaths.NONE),
                    Transfer.DEFAULT.withSettleTime(Duration.ZERO));
            writer.root().entry(tree.node());
            var summary = new VolumeSummary(
                    name(server),
                    VolumeMethod.FILES,
                    consistency,
                    false,
                    started,
                    Instant.now(),
                    tree.files(),
                    tree.bytes(),
                    Duration.ZERO,
                    Optional.of(DatabaseKind.POSTGRESQL.title()),
                    false,
                    Membership.NONE);
            var _ = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()));
        }
    }

    private VolumePath at(LocalPostgres server) {
        return new VolumePath(
                new NodeHost("node1", node.host(), "/var/lib/kubelet", Set.of(), Optional.empty()),
                server.folder().toString(),
                false,
                false);
    }

    private Map<VolumeName, VolumeBackup> backups(DatabaseMoments.Target target) {
        return store.catalog(Optional.of(CLUSTER)).find(new AsOf.Time(target.time()));
    }

    private Optional<DatabaseMoments.Outcome> outcome(LocalPostgres server, DatabaseMoments.Target target) {
        return databases(target).of(Objects.requireNonNull(backups(target).get(name(server))));
    }

    private DatabaseMoments databases(DatabaseMoments.Target target) {
        return new DatabaseMoments(store, () -> WalCatalog.read(repository, CLUSTER), target, backups(target)::values);
    }

    private void restore(LocalPostgres server, DatabaseMoments.Target target, LocalPostgres into) {
        VolumeBackup backup = Objects.requireNonNull(backups(target).get(name(server)));
        var replayed = (DatabaseMoments.Replayed) outcome(server, target).orElseThrow();
        write(NodeVolumes.describe(backup.id(), backup.summary()).with(replayed.replay(), replayed.time()), into);
    }

    private void write(StoredData planned, LocalPostgres into) {
        var storage = new NodeVolumes.Storage(
                store,
                store.catalog(Optional.of(CLUSTER)),
                Origin.undo(CLUSTER, "restore", "test"),
                Transfer.DEFAULT.withSettleTime(Duration.ZERO),
                ExcludedPaths.NONE,
                warning -> {
                    throw warning;
                },
                Optional.empty());
        KubeObject pvc = KubeObject.of(KubeYaml.read(
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}}"));
        new VolumeFiles(storage, new HashMap<>(), at(into), at(into).host().mover(), pvc, VOLUME)
                .write(StoredData.of(planned.toJson()), List.of(), (_, _) -> {});
    }

    private void assertRestored(Moment moment) {
        restore(moment.primary(), new DatabaseMoments.Target(moment.time(), true), restored);
        restored.start();
        assertThat(restored.query(ROWS + "; SELECT pg_is_in_recovery()"))
                .as("%s", moment)
                .isEqualTo(moment.rows() + "\nf");
        restored.close();
    }
}
