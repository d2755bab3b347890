package dev.jangada.volumes.wal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeSummary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Reads a generated log, stores it in a real repository, and reads it back after folds, expiry, copies and damage. */
@Tag("gate")
@Tag("databases")
@SuppressWarnings("NullAway.Init") // start() sets the fields
final class StoredLogTest {

    private static final String CLUSTER = "production";
    private static final VolumeName VOLUME = new VolumeName("shop", "data-db-0");
    private static final Instant BEGIN = Instant.parse("2027-01-01T00:00:00Z");

    private final Random random = new Random(1);
    private final FakeLog log = new FakeLog();
    private final WalStream stream = new WalStream(
            WalStream.newId(),
            VOLUME,
            -7,
            FakeLog.SEGMENT_BYTES,
            Timelines.of(1, ""),
            FakeLog.START,
            BEGIN,
            Optional.empty());
    private final NavigableMap<Instant, WalEnd> commits = new TreeMap<>();
    private final List<VolumeBackup> backups = new ArrayList<>();
    private WalSpan last = WalSpan.first(WalEnd.at(FakeLog.START), BEGIN);
    private Instant now = BEGIN;
    private Path folder;
    private Repository repository;

    @BeforeEach
    void start(@TempDir Path temporary) {
        folder = temporary;
        repository = create("repository");
    }

    private Repository create(String name) {
        RepositoryOptions options = RepositoryOptions.defaults().withLockRegistry(folder.resolve("locks"));
        return Repository.init(new LocalBackend(folder.resolve(name)), "for tests".toCharArray(), options)
                .repository();
    }

    @AfterEach
    void stop() {
        repository.close();
    }

    @Test
    void everyCommitIsFoundAndEveryByteComesBack() throws IOException {
        for (int i = 1; i <= 60; i++) {
            if (i % 25 == 0) {
                log.switchSegment();
            } else if (i % 17 == 0) {
                log.crashInRecord();
            }
            commit(1 + random.nextInt(6), Duration.ofSeconds(1));
            if (i % 20 == 0) {
                fold(repository);
            }
        }
        commit(3, Duration.ofSeconds(1));

        var chain = new WalChain(catalog(repository), stream);
        WalEnd base = commits.firstEntry().getValue();
        assertThat(chain.after(base)).contains(new WalChain.Reach(log.position(), now));
        assertThat(chain.after(new WalEnd(base.position(), base.record(), base.checksum() + 1)))
                .isEmpty();
        commits.forEach(
                (time, end) -> assertThat(chain.lastCommit(base.position(), log.position(), time.plusMillis(999)))
                        .isEqualTo(end.position()));
        assertSame(chain, base.position());
    }

    @Test
    void aTornRecordIsReadAgain() {
        commit(1, Duration.ofSeconds(1));
        log.commit(now, 20_000, random);
        int inRecord = (int) last.to() + 100;
        log.bytes()[inRecord] ^= 1;

        assertThat(WalBatch.after(last, log, 0).span().isEmpty()).isTrue();
        log.bytes()[inRecord] ^= 1;
        assertThat(WalBatch.after(last, log, 0).span().to()).isEqualTo(log.position());
    }

    @Test
    void aRecycledSegmentHasNoRecords() {
        commit(5, Duration.ofSeconds(1));
        System.arraycopy(
                log.bytes(), (int) FakeLog.START, log.bytes(), 2 * FakeLog.SEGMENT_BYTES, FakeLog.SEGMENT_BYTES);

        assertThat(WalBatch.endOf(log, commits.firstEntry().getValue().position() + FakeLog.SEGMENT_BYTES)
                        .record())
                .isZero();
    }

    @Test
    void eachKeptMomentHasItsLogAfterEveryNightInBothRepositories() throws IOException {
        var bases = new TreeMap<Instant, WalEnd>();
        try (Repository copy = create("copy")) {
            for (int night = 0; night < 20; night++) {
                // The server is idle for a week, so its backups end with a record from before that.
                commit(night >= 4 && night < 11 ? 0 : 3, Duration.ofHours(1));
                now = now.plus(Duration.ofHours(20));
                store();
                backUp();
                bases.put(now, last.end());
                if (night % 3 != 0) {
                    fold(repository);
                }
                assertThat(WalCopy.run(
                                repository,
                                copy,
                                CLUSTER,
                                ids -> repository
                                        .nested()
                                        .orElseThrow()
                                        .copyTo(
                                                copy.nestedRepository().createLike(repository),
                                                ids,
                                                _ -> {},
                                                (_, problem) -> {
                                                    throw problem;
                                                })))
                        .isEmpty();
                for (Map.Entry<Repository, Integer> days :
                        Map.of(repository, 4, copy, 2).entrySet()) {
                    Instant oldest = now.minus(Duration.ofDays(days.getValue()));
                    assertThat(WalExpiry.plan(catalog(days.getKey()), new VolumeCatalog(backups, List.of()), oldest)
                                    .execute())
                            .isEmpty();
                    WalEnd base = Objects.requireNonNullElse(bases.floorEntry(oldest), bases.firstEntry())
                            .getValue();
                    var chain = new WalChain(catalog(days.getKey()), stream);
                    assertThat(chain.after(base))
                            .as("night %d", night)
                            .contains(new WalChain.Reach(log.position(), now));
                    assertSame(chain, base.position());
                }
            }
            assertThat(catalog(copy).parts(stream)).hasSizeLessThan(8);
        }
        assertThat(catalog(repository).parts(stream)).hasSizeLessThan(10);

        now = now.plus(Duration.ofDays(1));
        backUp();
        assertThat(WalExpiry.plan(catalog(repository), new VolumeCatalog(backups, List.of()), now)
                        .execute())
                .isEmpty();
        assertThat(catalog(repository).streams()).isEmpty();
    }

    @Test
    void aDamagedFileStaysAndEndsTheLogThatIsClaimed() throws IOException {
        commit(1, Duration.ofSeconds(1));
        WalSpan intact = last;
        commit(1, Duration.ofSeconds(1));
        String name = ((WalPart.Recent) catalog(repository).parts(stream).getLast())
                .name()
                .text();
        commit(2, Duration.ofSeconds(1));
        Path file = folder.resolve("repository/recent").resolve(name);
        Files.delete(file);
        Files.write(file, new byte[200]);

        assertThat(new WalFold(catalog(repository)).run("test")).containsOnlyKeys(name);
        new WalFold(catalog(repository)).deleteFolded();

        assertThat(file).exists();
        assertThat(new WalChain(catalog(repository).without(Set.of(name)), stream).after(intact.end()))
                .contains(new WalChain.Reach(intact.to(), intact.until()));
        assertThatThrownBy(() -> assertSame(new WalChain(catalog(repository), stream), intact.to()))
                .hasMessageContaining("shop/data-db-0 is damaged or missing");
    }

    @Test
    void aNewTimelineNamesTheSegmentInWhichItBegins() {
        Timelines third = Timelines.of(3, "1\t0/2000100\tno recovery target specified\n\n2\t1/3000000\tbefore 2027\n");
        int segment = 16 << 20;

        assertThat(Timelines.parse(third.text())).isEqualTo(third).isEqualTo(Timelines.of(3, third.history()));
        assertThat(LongStream.of(0x1000000, 0x2000000, 0x102000000L, 0x103000000L)
                        .mapToObj(at -> third.fileName(at, segment)))
                .containsExactly(
                        "000000010000000000000001",
                        "000000020000000000000002",
                        "000000020000000100000002",
                        "000000030000000100000003");
        assertThat(third.upTo(0x2000100).fileName(0x2000000, segment)).isEqualTo("000000010000000000000002");
    }

    /** Commits some transactions, and stores them together. */
    private void commit(int count, Duration interval) {
        for (int i = 0; i < count; i++) {
            now = now.plus(interval);
            long from = commits.isEmpty()
                    ? FakeLog.START
                    : commits.lastEntry().getValue().position();
            log.commit(now, random.nextInt(3) == 0 ? random.nextInt(30_000) : random.nextInt(100), random);
            commits.put(now, WalBatch.endOf(log, from));
            assertThat(commits.lastEntry().getValue().position()).isEqualTo(log.position());
        }
        store();
    }

    private void store() {
        WalBatch batch;
        do {
            batch = WalBatch.after(last, log, random.nextInt(20_000));
            last = batch.isLast() ? batch.span().confirmed(now) : batch.span();
            new RecentWal(repository, CLUSTER).save(stream, last, batch.bytes());
        } while (!batch.isLast());
    }

    private void backUp() {
        var id = new Id(0, 0, 0, backups.size());
        backups.add(new VolumeBackup(
                id,
                id,
                id,
                new Origin(CLUSTER, Optional.of(id), Optional.empty(), "test"),
                new VolumeSummary(VOLUME, VolumeMethod.FILES, Consistency.PAUSED, false, now, now, 1, 1),
                0,
                0,
                List.of()));
    }

    private static WalCatalog catalog(Repository in) {
        return WalCatalog.read(in, CLUSTER);
    }

    private static void fold(Repository in) {
        new WalFold(catalog(in)).deleteFolded();
        assertThat(new WalFold(catalog(in)).run("test")).isEmpty();
    }

    private void assertSame(WalChain chain, long from) throws IOException {
        var out = new ByteArrayOutputStream();
        chain.read(from).copyUpTo(log.position(), out);
        assertThat(out.toByteArray()).isEqualTo(Arrays.copyOfRange(log.bytes(), (int) from, (int) log.position()));
    }
}
