package dev.jangada.bench;

import dev.jangada.repository.Repository;
import dev.jangada.repository.RepositoryOptions;
import dev.jangada.repository.backend.LocalBackend;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.format.NodeAttributes;
import dev.jangada.repository.format.TreeEncoder;
import dev.jangada.volumes.store.Consistency;
import dev.jangada.volumes.store.Origin;
import dev.jangada.volumes.store.VolumeContent;
import dev.jangada.volumes.store.VolumeMethod;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeRecord;
import dev.jangada.volumes.store.VolumeStore;
import dev.jangada.volumes.store.VolumeSummary;
import dev.jangada.volumes.store.VolumeWriter;
import dev.jangada.volumes.store.VolumeWriters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * The index and the trees of 30 nightly backups of a database. Each file stands for 1 GiB in pieces of 128 KiB, of which 15 % change each
 * night. A piece has only eight bytes: its number, and the night of its last change.
 */
final class BusyDatabaseHistory {

    static final VolumeName VOLUME = new VolumeName("shop", "database");

    private static final int KEPT_NIGHTS = 30;
    private static final int PIECES_PER_FILE = 8192;
    private static final int CHANGED_PERCENT = 15;

    private BusyDatabaseHistory() {}

    static void store(Path directory, Path passphrase, int files) throws IOException {
        var random = new SplittableRandom(1);
        var pieces = new Id[files * PIECES_PER_FILE];
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(KEPT_NIGHTS));
        try (Repository repository = Repository.open(
                        new LocalBackend(directory),
                        Files.readString(passphrase).strip().toCharArray(),
                        RepositoryOptions.defaults());
                VolumeWriters writers = new VolumeStore(repository).writers(_ -> Optional.empty())) {
            for (int night = 0; night < KEPT_NIGHTS; night++) {
                Instant time = start.plus(Duration.ofDays(night));
                try (VolumeWriter writer = writers.write(
                        new Origin(RepositoryCommands.CLUSTER, Optional.empty(), Optional.empty(), "jangada bench"),
                        Optional.empty())) {
                    for (int piece = 0; piece < pieces.length; piece++) {
                        if (night == 0 || random.nextInt(100) < CHANGED_PERCENT) {
                            pieces[piece] = writer.snapshot()
                                    .saveData(ByteBuffer.allocate(Long.BYTES)
                                            .putInt(piece)
                                            .putInt(night)
                                            .array());
                        }
                    }
                    finish(writer, List.of(pieces), time);
                }
            }
        }
    }

    private static void finish(VolumeWriter writer, List<Id> pieces, Instant time) {
        var root = new TreeEncoder();
        int files = pieces.size() / PIECES_PER_FILE;
        for (int file = 0; file < files; file++) {
            root.add(Node.file(
                    "16384.%04d".formatted(file),
                    NodeAttributes.of(0600, time),
                    (long) Long.BYTES * PIECES_PER_FILE,
                    pieces.subList(file * PIECES_PER_FILE, (file + 1) * PIECES_PER_FILE)));
        }
        writer.root()
                .entry(Node.directory(
                        VolumeContent.DATA,
                        NodeAttributes.of(0700, time),
                        writer.snapshot().saveTree(root.finish())));
        var summary = new VolumeSummary(
                VOLUME,
                VolumeMethod.FILES,
                Consistency.PAUSED,
                false,
                time,
                time,
                files,
                (long) Long.BYTES * pieces.size());
        var _ = writer.finish(VolumeRecord.withoutClaim(summary, "node1", List.of(), List.of()));
    }
}
