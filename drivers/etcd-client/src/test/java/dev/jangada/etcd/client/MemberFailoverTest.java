package dev.jangada.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.jangada.concurrent.Backoff;
import dev.jangada.lab.EtcdCluster;
import dev.jangada.lab.EtcdVersion;
import dev.jangada.lab.Standalone;
import dev.jangada.lab.fault.TcpProxy;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that cannot give its snapshot costs a warning, and not the snapshot. */
@Tag("release")
@Tag("etcd")
@Standalone
class MemberFailoverTest {

    /** Asks no member a second time. */
    static final Backoff ONCE = Backoff.doubling(Duration.ZERO, Duration.ZERO).withRetries(0);

    private static final Backoff EVERY_SECOND =
            Backoff.doubling(Duration.ofSeconds(1), Duration.ofSeconds(1)).withRetries(20);

    private static EtcdCluster cluster;

    /** Two ways to the same member, so that the first one is the best by its place alone. */
    private TcpProxy first;

    private TcpProxy second;

    @TempDir
    Path temp;

    @BeforeAll
    static void start() {
        cluster = EtcdCluster.start(options -> options.tls());
        BrokenStreamTest.fill(cluster.gateway());
    }

    @AfterAll
    static void end() {
        cluster.close();
    }

    @BeforeEach
    void stand() {
        first = TcpProxy.before(cluster.member(0).endpoint());
        second = TcpProxy.before(cluster.member(0).endpoint());
    }

    @AfterEach
    void fall() {
        first.close();
        second.close();
    }

    private EtcdAccess both(Duration timeout) {
        return Reach.to(cluster, first.url(), second.url()).withTimeouts(Duration.ofSeconds(5), timeout);
    }

    private SavedSnapshot save(EtcdAccess access, Backoff backoff, SnapshotProgress progress) {
        try (EtcdClient client = EtcdClient.open(access)) {
            SavedSnapshot saved = new SnapshotSaver(client, Clock.systemUTC(), UnaryOperator.identity(), backoff)
                    .save(new SnapshotRequest(
                            temp.resolve("x.db"), Optional.empty(), new ToolCheck(), Map.of(), progress));
            assertThat(saved.record().hashComparison()).isEqualTo(HashComparison.EQUAL);
            assertThat(temp.resolve("x.db")).hasSize(saved.record().received().size());
            return saved;
        }
    }

    private void isOfTheSecond(SavedSnapshot saved, String why) {
        assertThat(saved.record().endpoint()).hasToString(second.url());
        assertThat(saved.warnings()).singleElement().satisfies(warning -> {
            assertThat(warning.code()).isEqualTo("taken-instead");
            assertThat(warning).hasMessageContainingAll(first.url(), why);
        });
    }

    @Test
    void theNextOneIsAskedWhereAStreamBreaks() {
        isOfTheSecond(
                save(both(Duration.ofSeconds(10)), ONCE, (now, total) -> {
                    if (now < 100_000) {
                        first.cutAfter(1_000_000);
                    }
                }),
                "failed after");
    }

    @Test
    void theNextOneIsAskedWhereOneFallsSilent() {
        isOfTheSecond(
                save(both(Duration.ofSeconds(3)), ONCE, (now, total) -> {
                    if (now < 100_000) {
                        first.silentAfter(1_000_000);
                    }
                }),
                "timed out");
    }

    /** As a disk does that gives other bytes than it was given. */
    @Test
    void theNextOneIsAskedWhereWhatCameIsDamaged() {
        var checks = new AtomicInteger();
        SnapshotCheck check = file -> {
            if (checks.incrementAndGet() == 1) {
                throw new Problem(ExitCode.CORRUPT, EtcdClientMessage.BOTH, "page 7", "is damaged");
            }
            return new ToolCheck().check(file);
        };
        try (EtcdClient client = EtcdClient.open(both(Duration.ofSeconds(10)))) {
            isOfTheSecond(
                    new SnapshotSaver(client, Clock.systemUTC())
                            .save(new SnapshotRequest(
                                    temp.resolve("x.db"), Optional.empty(), check, Map.of(), SnapshotProgress.NONE)),
                    "page 7 is damaged");
        }
    }

    /** The only member is restarted while it sends: it is asked again when it is back. */
    @Test
    void aMemberThatRestartsIsAskedAgain() {
        try (EtcdCluster mortal = EtcdCluster.start(options -> options.tls())) {
            BrokenStreamTest.fill(mortal.gateway());
            var waits = new ArrayList<String>();
            var restarted = new AtomicBoolean();
            SavedSnapshot saved = save(Reach.of(mortal), EVERY_SECOND, new SnapshotProgress() {
                @Override
                public void advanced(long received, long total) {
                    if (!restarted.getAndSet(true)) {
                        mortal.member(0).kill();
                        mortal.member(0).launch();
                    }
                }

                @Override
                public void waits(Problem why) {
                    waits.add(why.getMessage());
                }
            });
            assertThat(saved.warnings()).isEmpty();
            assertThat(waits).first(STRING).contains("failed after", "Trying again in 1 s");
        }
    }

    /** As a defragmentation stops a member: the only one is waited for, and the user is told. */
    @Test
    void theOnlyMemberIsWaitedFor() {
        // A member that is stopped takes connections, but no TLS.
        try (EtcdCluster open = EtcdCluster.start(options -> {})) {
            BrokenStreamTest.fill(open.gateway());
            EtcdAccess access = EtcdAccess.to(List.of(Endpoint.of(open.member(0).endpoint(), false)))
                    .withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(3));
            var waits = new ArrayList<String>();
            open.member(0).pause();
            SavedSnapshot saved = save(access, ONCE, new SnapshotProgress() {
                @Override
                public void advanced(long received, long total) {}

                @Override
                public void waits(Problem why) {
                    waits.add(why.code());
                    open.member(0).resume();
                }
            });
            assertThat(saved.warnings()).isEmpty();
            assertThat(waits).containsExactly("still-waiting");
        }
    }

    /**
     * etcd 3.4 opens its database again by name for a snapshot, and sends empty messages forever if that file ends early.
     *
     * <p>The test leaves an empty file. With no file at all, etcd may close its transaction before it has read the size, and then panics.
     * With an empty one, it first has to send the meta pages, which happens after it has read the size.
     */
    @Test
    void aMemberThatCannotReadItsDatabaseIsFound() throws IOException {
        try (EtcdCluster old =
                EtcdCluster.start(options -> options.version(EtcdVersion.V3_4).tls())) {
            Path database = old.member(0).database();
            Files.move(database, database.resolveSibling("db.moved"));
            Files.createFile(database);
            assertThatThrownBy(() -> save(Reach.of(old), ONCE, SnapshotProgress.NONE))
                    .isInstanceOf(Problem.class)
                    .hasMessageContaining("it cannot read its own database file");
            assertThat(temp).isEmptyDirectory();
        }
    }

    /** It goes on computing it, and writes nothing meanwhile: to ask once more would stop the cluster for as long again. */
    @Test
    void aMemberThatTakesTooLongForItsHashIsNotAskedAgain() {
        var waits = new ArrayList<String>();
        SnapshotCheck check = file -> {
            waits.clear();
            first.silentAfter(0);
            return new ToolCheck().check(file);
        };
        var progress = new SnapshotProgress() {
            @Override
            public void advanced(long received, long total) {}

            @Override
            public void waits(Problem why) {
                waits.add(why.code());
            }
        };
        EtcdAccess access = Reach.to(cluster, first.url()).withTimeouts(Duration.ofSeconds(5), Duration.ofSeconds(1));
        try (EtcdClient client = EtcdClient.open(access)) {
            SavedSnapshot saved = new SnapshotSaver(client, Clock.systemUTC())
                    .save(new SnapshotRequest(temp.resolve("x.db"), Optional.empty(), check, Map.of(), progress));
            assertThat(saved.record().hashComparison()).isEqualTo(HashComparison.NO_ANSWER);
            assertThat(waits).containsExactly("still-waiting");
        }
    }

    /** A hash over all keys keeps the member from writing, so it can be left out. */
    @Test
    void noHashIsAskedForWhereThatIsNotWanted() {
        try (EtcdClient client = EtcdClient.open(Reach.of(cluster).withoutHashComparison())) {
            SavedSnapshot saved = new SnapshotSaver(client, Clock.systemUTC())
                    .save(new SnapshotRequest(
                            temp.resolve("x.db"), Optional.empty(), new ToolCheck(), Map.of(), SnapshotProgress.NONE));
            assertThat(saved.record().hashComparison()).isEqualTo(HashComparison.SKIPPED);
            assertThat(saved.warnings()).isEmpty();
        }
    }
}
