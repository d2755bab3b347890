package dev.jangada.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.jangada.cli.CliResult;
import dev.jangada.lab.ControlPlane;
import dev.jangada.lab.Lab;
import dev.jangada.lab.SourceCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code schedule run} when the repository's disk fills up between two prunes: it gets out of that by itself. */
@Tag("release")
@Tag("backup")
@Lab
@Tag("root")
final class RunOnFullDiskTest {

    private static final int MEGABYTE = 1 << 20;
    private static final String KEY = "/ballast/full-disk";

    @TempDir
    private Path folder;

    private static byte[] noise(int length, int seed) {
        var noise = new byte[length];
        new Random(seed).nextBytes(noise);
        return noise;
    }

    /** What another client has kept in the repository and forgotten since: packs of their own, which only a prune removes. */
    private void leaveWaste(BackupFixture fixture, long bytes) throws IOException {
        Path waste = Files.createDirectory(folder.resolve("waste"));
        for (int i = 0; i < bytes / MEGABYTE; i++) {
            Files.write(waste.resolve("file" + i), noise(MEGABYTE, i));
        }
        String told = fixture.restic().must("backup", waste.toString());
        Matcher snapshot = Pattern.compile("snapshot ([0-9a-f]+) saved").matcher(told);
        assertThat(snapshot.find()).as(told).isTrue();
        fixture.restic().must("forget", snapshot.group(1));
    }

    @Test
    void whatNoBackupNeedsGoesFirst(@SourceCluster ControlPlane cluster) throws IOException {
        try (SmallDisk disk = SmallDisk.on(folder.resolve("repository"))) {
            BackupFixture fixture = BackupFixture.onDirectory(folder, cluster);
            Files.writeString(folder.resolve("jangada.yaml"), """
                    retention: {keepLast: 1}
                    schedule: {verify: never, prune: 30d, retryUnreachable: 0min}
                    """, StandardOpenOption.APPEND);
            fixture.init();
            fixture.must("schedule", "run");
            // Whatever else is in the cluster: the next backup is not much larger than the first.
            leaveWaste(fixture, 2 * disk.used() + 4 * MEGABYTE);
            disk.leave(MEGABYTE / 4);
            cluster.etcd().put(Map.of(KEY, noise(MEGABYTE, -1)));
            CliResult ran = fixture.run("schedule", "run");
            assertThat(ran.code()).as(ran.out() + ran.err()).isZero();
            assertThat(ran.err()).contains("disk was full, so data that no backup needs was deleted first");
            assertThat(fixture.restic().must("check")).contains("no errors were found");
        } finally {
            cluster.etcd().put(Map.of(KEY, new byte[1]));
        }
    }
}
