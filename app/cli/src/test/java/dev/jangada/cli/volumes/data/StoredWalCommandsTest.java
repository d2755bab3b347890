package dev.jangada.cli.volumes.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.cli.backup.BackupFixture;
import dev.jangada.problem.ExitCode;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that maintain the stored log of PostgreSQL, with no cluster. Random bytes stand in for its records. */
@Tag("gate")
@Tag("volume-restore")
class StoredWalCommandsTest {

    private static final String CLUSTER = "cais";

    @Test
    void aCheckNamesADamagedLogAndACopyHealsIt(@TempDir Path folder) throws IOException {
        var stored = new StoredVolumes(BackupFixture.onDirectory(folder, folder.resolve("no-kubeconfig")));
        BackupFixture fixture = stored.fixture();
        fixture.init();
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        var _ = stored.backUp(now.minus(Duration.ofHours(1)), List.of("shop/pgdata"), List.of());
        var stream = new WalStream(
                WalStream.newId(),
                new VolumeName("shop", "pgdata"),
                1,
                1 << 20,
                Timelines.of(1, ""),
                0,
                now,
                Optional.empty());
        byte[] log = new byte[2000];
        new Random(1).nextBytes(log);
        byte[] folded = Arrays.copyOf(log, 1000);
        try (Repository repository = stored.open()) {
            var recent = new RecentWal(repository, CLUSTER);
            recent.save(stream, new WalSpan(0, WalEnd.at(1000), 0, now, now), folded);
            assertThat(new WalFold(WalCatalog.read(repository, CLUSTER)).run("test"))
                    .isEmpty();
            recent.save(stream, new WalSpan(1000, WalEnd.at(2000), 0, now, now), Arrays.copyOfRange(log, 1000, 2000));
            new WalFold(WalCatalog.read(repository, CLUSTER)).deleteFolded();
        }
        Files.writeString(
                folder.resolve("jangada.yaml"),
                "copies: [{name: disk, url: '" + folder.resolve("disk") + "'}]\n",
                StandardOpenOption.APPEND);
        fixture.must("repository", "init", "--repository=disk");
        fixture.must("backup", "copy");
        try (Repository repository = stored.open()) {
            BackupFixture.damage(repository.nested().orElseThrow(), Id.of(folded), Path.of(fixture.url(), "volumes"));
        }

        CliResult check = fixture.run("repository", "check", "--read-data");

        assertThat(check.code()).isEqualTo(ExitCode.CORRUPT.code());
        assertThat(check.out() + check.err()).containsIgnoringWhitespaces("The write-ahead log of shop/pgdata:");
        assertThat(fixture.run("status").out()).contains("damaged volume data");
        fixture.must("repository", "repair");
        try (Repository repository = stored.open()) {
            var read = new ByteArrayOutputStream();
            new WalChain(WalCatalog.read(repository, CLUSTER), stream).read(0).copyUpTo(log.length, read);
            assertThat(read.toByteArray()).isEqualTo(log);
        }
    }
}
