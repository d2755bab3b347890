package dev.jangada.volumes.store;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.retention.RetentionPolicy;
import dev.jangada.backup.verify.OpenDamage;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.lock.RepositoryLock;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The volume backups that belong to a repository. Thread-safe; the caller closes the repository. */
public final class VolumeStore {

    private final Repository outer;
    private @Nullable Repository created;

    /**
     * Makes no request yet.
     *
     * @param repository the repository with the backups of etcd and the objects
     */
    public VolumeStore(Repository repository) {
        this.outer = repository;
    }

    /**
     * Lists the volume backups. Reads only snapshot documents, and no index.
     *
     * @param cluster whose; of all clusters if empty
     */
    public VolumeCatalog catalog(Optional<String> cluster) {
        var backups = new ArrayList<VolumeBackup>();
        List<Problem> damaged = Collections.synchronizedList(new ArrayList<>());
        outer.nested()
                .ifPresent(volumes -> volumes.snapshots()
                        .all((_, problem) -> damaged.add(problem))
                        .forEach((id, snapshot) -> {
                            try {
                                if (cluster.isEmpty() || cluster.get().equals(snapshot.host())) {
                                    VolumeBackup.of(id, snapshot).ifPresent(backups::add);
                                }
                            } catch (Problem problem) {
                                damaged.add(problem);
                            }
                        }));
        return new VolumeCatalog(backups, damaged);
    }

    /**
     * Reads the record of a volume backup from the catalog. Loads the index.
     *
     * @throws Problem if it is damaged, or has a newer format
     */
    public VolumeRecord record(VolumeBackup backup) {
        return RecordJson.readRecord(backup.id(), content(backup).tree().read(VolumeContent.RECORD_FILE));
    }

    /** Opens the files of a volume backup from the catalog. Loads the index. */
    public VolumeContent content(VolumeBackup backup) {
        Repository volumes = outer.nested().orElseThrow();
        return new VolumeContent(volumes, volumes.tree(backup.tree()));
    }

    /**
     * Starts a volume backup, and creates the volume repository on first use. Several writers can work at the same time.
     *
     * @param previous see {@link VolumeCatalog#previous}; its unchanged files need not be read again
     * @throws Problem if the repository cannot be created or locked
     */
    public VolumeWriter write(Origin origin, Optional<VolumeBackup> previous) {
        RepositoryLock lock = created().locks().lockShared();
        try {
            return new VolumeWriter(
                    created(), lock, lock::close, origin, previous, new VolumeJudge(this), _ -> Optional.empty());
        } catch (RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Prepares for many volume backups. Makes no request yet. */
    public VolumeWriters writers(Function<VolumeName, Optional<RetentionPolicy>> ownRetention) {
        return new VolumeWriters(this, ownRetention);
    }

    synchronized Repository created() {
        if (created == null) {
            created = outer.createNested();
        }
        return created;
    }

    /** The clock for the times of volume backups and runs. */
    public Clock clock() {
        return outer.clock();
    }

    /** The open holds of a cluster's volumes, as if all vanished snapshots had been put back. Lists the volume backups. */
    public VolumeHolds holds(String cluster) {
        var volumes = new ArrayList<>(catalog(Optional.of(cluster)).all());
        volumes.addAll(vanished(cluster));
        volumes.sort(Comparator.comparing(VolumeBackup::time));
        return new VolumeHolds(volumes, runs().withVanished(cluster));
    }

    /** The volume backups that only the record of snapshots still has. Makes no request unless a {@link #catalog} has missed one. */
    List<VolumeBackup> vanished(String cluster) {
        return outer.nested().stream()
                .flatMap(volumes -> VolumeBackup.vanished(volumes.record().lossesIfMissed()).stream())
                .filter(volume -> volume.origin().cluster().equals(cluster))
                .toList();
    }

    /** The repository with the backups of etcd and the objects. */
    public Repository outer() {
        return outer;
    }

    /** What checks have found damaged. */
    public OpenDamage damage() {
        return OpenDamage.read(outer);
    }

    List<Backup> backups(String cluster) {
        return new Backups(outer).list(Optional.of(cluster));
    }

    /** The records of whole runs. */
    public VolumeRuns runs() {
        return new VolumeRuns(outer);
    }
}
