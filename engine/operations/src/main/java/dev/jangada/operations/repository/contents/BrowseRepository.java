package dev.jangada.operations.repository.contents;

import dev.jangada.backup.Backups;
import dev.jangada.backup.changes.ChangeLog;
import dev.jangada.backup.evidence.DrillRecord;
import dev.jangada.backup.evidence.EvidenceEntry;
import dev.jangada.backup.evidence.EvidenceStore;
import dev.jangada.backup.export.Export;
import dev.jangada.backup.export.NewFile;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.BackupManifest;
import dev.jangada.filetree.StoredTree;
import dev.jangada.kube.model.ObjectSource;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.backup.StoredEtcdData;
import dev.jangada.operations.recover.installation.Installation;
import dev.jangada.operations.recover.installation.SavedInstallation;
import dev.jangada.operations.setup.workstation.AwaitedCluster;
import dev.jangada.operations.setup.workstation.SavedSettings;
import dev.jangada.operations.source.SourceName;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds and reads the backups, reports and recorded changes in a repository.
 *
 * @param cluster decides whose backups are meant, and receives warnings
 * @param repository stays open while results are read; the caller closes it
 */
public record BrowseRepository(Cluster cluster, Repository repository) {

    private Backups store() {
        return new Backups(repository);
    }

    /**
     * The name of the cluster that is meant; empty if none is named and there are no backups.
     *
     * @throws Problem if there are backups of several clusters, and none is named
     */
    public Optional<String> clusterName() {
        return cluster.backups().clusterIn(store());
    }

    /** Lists the backups of one cluster or of all. */
    public BackupListing list(Optional<String> name) {
        return new BackupListing(store(), name);
    }

    /** Finds why the backups of a listing stay. If that fails, this warns and returns nothing, so that they can still be listed. */
    public Optional<KeptBackups> kept(BackupListing listing, KeptBackups.Depth depth) {
        try {
            return Optional.of(new KeptBackups(cluster, listing, depth));
        } catch (Problem unreadable) {
            cluster.notices().warn(unreadable);
            return Optional.empty();
        }
    }

    /**
     * The backup with an ID, the beginning of one, or {@code latest}.
     *
     * @param allClusters whether {@code latest} is the latest of all clusters
     * @throws Problem if there is no such backup
     */
    public Backup find(String id, boolean allClusters) {
        return cluster.backups().find(store(), id, allClusters);
    }

    /**
     * Reads the manifest of a backup.
     *
     * @throws Problem if it is damaged, or has a newer format
     */
    public BackupManifest manifest(Backup backup) {
        return store().manifest(backup);
    }

    /** As {@link #find}, for reading its data: warns if the backup is known to be damaged. */
    public Backup findToRead(String id) {
        return cluster.backups().findToRead(store(), id);
    }

    /** Opens the objects of a backup. Closing them leaves the repository open. */
    public ObjectSource objects(Backup backup) {
        return store().open(backup);
    }

    /** Writes a backup to plain files. */
    public Export export(Backup backup) {
        return new Export(repository, backup);
    }

    /** The settings in a backup. */
    public SavedSettings settings(Backup backup) {
        return new SavedSettings(repository, backup);
    }

    /**
     * Writes what installs new hosts for a backup to a new directory.
     *
     * @throws Problem if that exists, or the backup does not show how its cluster was installed
     */
    public Installation installation(Backup backup, Path directory, Locale locale) {
        NewFile.require(directory);
        Function<List<String>, String> command = words -> cluster.hints()
                .command(Stream.concat(Stream.of("jangada"), words.stream()).toArray(String[]::new));
        return Installation.write(
                cluster,
                new SavedInstallation(cluster, repository, backup),
                new Installation.Request(
                        directory,
                        AwaitedCluster.of(cluster)
                                .map(AwaitedCluster::addresses)
                                .orElse(Map.of()),
                        command,
                        locale));
    }

    /** The etcd data of a backup or a moment. The caller closes it. */
    public StoredEtcdData etcdData(SourceName.StoredBackup name) {
        return StoredEtcdData.find(cluster, store(), name);
    }

    /** The same, as {@link StoredEtcdData#findToRestore} checks it. */
    public StoredEtcdData etcdDataToRestore(SourceName.StoredBackup name) {
        return StoredEtcdData.findToRestore(cluster, store(), name);
    }

    /** Opens the files of a volume backup. */
    public StoredTree files(VolumeBackup volume) {
        return new VolumeStore(repository).content(volume).files();
    }

    /** Opens the change log of a cluster, which is empty if nothing was recorded. */
    public ChangeLog changes(String name) {
        return ChangeLog.open(repository, name);
    }

    /**
     * Finds a drill of a cluster.
     *
     * @param id the ID of its record, the beginning of one, or {@code latest}
     */
    public Optional<EvidenceEntry> findDrill(String name, String id) {
        return new EvidenceStore(repository).findDrill(name, id);
    }

    /** Reads the remarks of an audit record. If it cannot be read, this warns and returns none. */
    public List<String> remarks(EvidenceEntry entry) {
        try {
            return new EvidenceStore(repository).read(entry).remarks();
        } catch (Problem unreadable) {
            cluster.notices().warn(unreadable);
            return List.of();
        }
    }

    /**
     * Reads the report of a drill.
     *
     * @throws Problem if it is damaged, or has a newer format
     */
    public DrillRecord report(EvidenceEntry drill) {
        return new EvidenceStore(repository).readDrill(drill);
    }
}
