package dev.jangada.operations.drill;

import dev.jangada.backup.format.Backup;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.Node;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.repository.read.BlobReader;
import dev.jangada.volumes.store.AsOf;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeCatalog;
import dev.jangada.volumes.store.VolumeName;
import dev.jangada.volumes.store.VolumeStore;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A random sample of the volume data that a restore would use, read and compared with its hashes. The work is bounded, whatever the size of
 * the volumes.
 *
 * @param total how many volumes have data
 * @param older the volumes whose data is from before the backup or moment
 * @param volumes how many of them were sampled
 * @param bytes how much file content was read
 * @param damage the sampled volumes that cannot be read
 * @param damagedDocuments snapshot documents that cannot be read; one of them may be the backup of a volume
 */
record VolumeSample(
        int total,
        List<VolumeBackup> older,
        int volumes,
        long bytes,
        List<Damage> damage,
        List<Problem> damagedDocuments) {

    private static final int MAX_VOLUMES = 32;
    private static final long MAX_BYTES = 256L << 20;
    private static final int MAX_READS_PER_VOLUME = 100;
    private static final int MAX_ENTRIES_PER_DIRECTORY = 16;
    private static final int MAX_BLOBS_PER_FILE = 16;

    /** The first damage that was found in a volume. */
    record Damage(VolumeName volume, Problem problem) {}

    /**
     * Reads a sample.
     *
     * @param repository the repository with the backups of etcd and the objects
     * @throws Problem if the repository cannot be reached. Damage is a result
     */
    static VolumeSample read(Repository repository, String cluster, AsOf asOf, RandomGenerator random) {
        Optional<RepositoryLock> lock = repository.nested().flatMap(Repository::lockForReading);
        try {
            var store = new VolumeStore(repository);
            VolumeCatalog catalog = store.catalog(Optional.of(cluster));
            List<VolumeBackup> all = List.copyOf(catalog.find(asOf).values());
            List<VolumeBackup> chosen = some(all, MAX_VOLUMES, random);
            var damage = new ArrayList<Damage>();
            long bytes = 0;
            for (VolumeBackup volume : chosen) {
                var reader = new Reader(store.content(volume).repository().blobs(), MAX_BYTES / chosen.size(), random);
                try {
                    reader.directory(volume.tree());
                } catch (Problem problem) {
                    if (problem.exitCode() != ExitCode.CORRUPT) {
                        throw problem;
                    }
                    damage.add(new Damage(volume.name(), problem));
                }
                bytes += reader.bytes;
            }
            if (!damage.isEmpty()) {
                // Without the lock, a prune may have removed the data.
                lock.ifPresent(RepositoryLock::ensureHeld);
            }
            List<VolumeBackup> older = all.stream()
                    .filter(volume -> !(asOf instanceof AsOf.OfBackup(Backup backup)
                            && volume.origin().belongsTo(backup)))
                    .toList();
            return new VolumeSample(all.size(), older, chosen.size(), bytes, List.copyOf(damage), catalog.damaged());
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }

    private static <T> List<T> some(List<T> all, int limit, RandomGenerator random) {
        var shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        return shuffled.subList(0, Math.min(limit, shuffled.size()));
    }

    /** Walks a tree in random order until it has read its share. */
    private static final class Reader {

        private final BlobReader blobs;
        private final long maxBytes;
        private final RandomGenerator random;
        private long bytes;
        private int reads;

        Reader(BlobReader blobs, long maxBytes, RandomGenerator random) {
            this.blobs = blobs;
            this.maxBytes = maxBytes;
            this.random = random;
        }

        void directory(Id tree) {
            for (Node node : entries(tree)) {
                node.subtree().filter(_ -> mayRead()).ifPresent(this::directory);
                for (Id blob : some(node.content(), MAX_BLOBS_PER_FILE, random)) {
                    bytes += mayRead() ? blobs.load(Blob.data(blob)).length : 0;
                }
            }
        }

        private boolean mayRead() {
            return bytes < maxBytes && reads++ < MAX_READS_PER_VOLUME;
        }

        /** Reservoir sampling, because a directory can have millions of entries. */
        private List<Node> entries(Id tree) {
            var kept = new ArrayList<Node>();
            var nodes = blobs.nodes(tree);
            long seen = 0;
            for (Optional<Node> node = nodes.get(); node.isPresent(); node = nodes.get()) {
                long place = random.nextLong(++seen);
                if (kept.size() < MAX_ENTRIES_PER_DIRECTORY) {
                    kept.add((int) place, node.get());
                } else if (place < MAX_ENTRIES_PER_DIRECTORY) {
                    kept.set((int) place, node.get());
                }
            }
            return kept;
        }
    }
}
