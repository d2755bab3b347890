package dev.jangada.operations.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.wal.RecentWal;
import dev.jangada.volumes.wal.Timelines;
import dev.jangada.volumes.wal.WalCatalog;
import dev.jangada.volumes.wal.WalChain;
import dev.jangada.volumes.wal.WalEnd;
import dev.jangada.volumes.wal.WalFold;
import dev.jangada.volumes.wal.WalSpan;
import dev.jangada.volumes.wal.WalStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The story of a PostgreSQL server whose log is stored. Random bytes stand in for its records, which no command here parses. */
final class FollowedDatabase {

    private static final int NIGHTS = 12;

    private final Simulation life;
    private final WalStream stream;
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();

    /** The LSN of the last record at each time. */
    private final NavigableMap<Instant, Long> records = new TreeMap<>();

    private FollowedDatabase(Simulation life) {
        this.life = life;
        FakeVolume volume = life.cluster.volume(FakeCluster.DATA_VOLUMES.getLast());
        volume.disk.write("PG_VERSION", "18", life.time.now());
        this.stream = new WalStream(
                WalStream.newId(),
                VolumeName.parse(volume.name).orElseThrow(),
                1,
                1 << 20,
                Timelines.of(1, ""),
                0,
                life.time.now(),
                Optional.empty());
    }

    static void play(Simulation life) {
        var story = new FollowedDatabase(life);
        for (int night = 0; night < NIGHTS; night++) {
            story.write(night % 3 != 0);
            life.hasKills = true;
            life.time.pass(Duration.ofDays(1));
            life.cluster.work();
            life.record();
            life.scheduledRun();
            life.hasKills = false;
            story.write(false);
            var _ = story.check(life.model.first, "guarantee 1");
            if (night % 4 == 3) {
                Action.COPY.run(life);
                var _ = story.check(life.model.second, "guarantee 3");
            }
        }
        life.scheduledRun();
        assertThat(story.check(life.model.first, "guarantee 1"))
                .as("guarantee 2: old log expires")
                .isPositive();
    }

    private void write(boolean folds) {
        byte[] bytes = new byte[100];
        life.random.nextBytes(bytes);
        long from = log.size();
        log.writeBytes(bytes);
        life.time.pass(Duration.ofMinutes(1));
        Instant now = life.time.now();
        records.put(now, from);
        var _ = life.machine.run(cluster -> {
            try (Repository repository = cluster.repository().open()) {
                new RecentWal(repository, Machine.NAME)
                        .save(stream, new WalSpan(from, new WalEnd(log.size(), from, 0), log.size(), now, now), bytes);
                return folds ? new WalFold(WalCatalog.read(repository, Machine.NAME)).run(cluster.tool()) : Map.of();
            }
        });
    }

    /** Checks that the log leads from the backup of the oldest moment to its end, and returns its first LSN. */
    private long check(Ledger ledger, String guarantee) {
        try (Restorer restorer = ledger.open(life.machine)) {
            Instant oldest = restorer.log().windows().getFirst().first().time();
            long from = restorer.volumes()
                    .find(stream.volume(), new AsOf.Time(oldest))
                    .map(base -> records.floorEntry(base.time()))
                    .map(Map.Entry::getValue)
                    .orElse(0L);
            WalCatalog catalog = WalCatalog.read(restorer.repository, Machine.NAME);
            var stored = new ByteArrayOutputStream();
            new WalChain(catalog, stream).read(from).copyUpTo(log.size(), stored);
            assertThat(stored.toByteArray())
                    .as("%s: the log since the backup of %s", guarantee, oldest)
                    .isEqualTo(Arrays.copyOfRange(log.toByteArray(), (int) from, log.size()));
            return catalog.parts(stream).getFirst().span().from();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
