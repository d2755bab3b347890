package dev.jangada.operations.restore.hosts;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.BackedUpHost;
import dev.jangada.backup.format.BackedUpInventory;
import dev.jangada.backup.format.Backup;
import dev.jangada.backup.format.HostFilesSummary;
import dev.jangada.backup.hosts.BackedUpFiles;
import dev.jangada.hosts.HostPath;
import dev.jangada.hosts.restore.LocalCopy;
import dev.jangada.hosts.restore.SavedPaths;
import dev.jangada.kube.model.Gap;
import dev.jangada.operations.Cluster;
import dev.jangada.repository.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The files of the hosts and the inventory in one backup.
 *
 * @param repository its open repository, which the caller closes
 */
public record HostFilesBackup(Cluster cluster, Repository repository, Backup backup) {

    /**
     * A local copy of the inventory.
     *
     * @param files the number of copied files
     * @param path the file or directory to pass as the inventory
     */
    public record InventoryCopy(long files, Path path) {}

    /**
     * Selects files of a host, and warns about those that the backup lacks: a directory that is replaced loses them.
     *
     * @param paths absolute paths on the host; empty for the default selection
     */
    public LocalCopy.Part select(String host, List<String> paths) {
        List<BackedUpHost> entries = summary().hosts().stream()
                .filter(each -> each.name().equals(host))
                .toList();
        if (!backup.withHosts()) {
            HostsOfPlatform.requireSsh(cluster);
        }
        BackedUpFiles files = BackedUpFiles.of(repository, backup, host);
        List<String> selected = new SavedPaths(
                        files,
                        entries.stream().flatMap(each -> each.paths().stream()).toList())
                .select(paths);
        entries.stream()
                .flatMap(each -> each.missing().stream())
                .filter(gap -> gap.name().equals(BackedUpHost.EVERYTHING)
                        || selected.stream().anyMatch(path -> HostPath.isBelow(path, gap.name())))
                .forEach(this::warn);
        return new LocalCopy.Part("", files, selected);
    }

    /** Copies the inventory into a local directory. */
    public InventoryCopy copyInventory(Path directory) {
        Optional<BackedUpInventory> inventory = summary().inventory();
        BackedUpFiles files = BackedUpFiles.ofInventory(repository, backup);
        inventory.ifPresent(saved -> saved.missing().forEach(this::warn));
        return new InventoryCopy(
                LocalCopy.write(directory, List.of(new LocalCopy.Part("", files, files.top()))),
                inventory
                        .map(saved -> Path.of(saved.path()).getFileName())
                        .filter(file -> files.stat("/" + file).isPresent())
                        .map(directory::resolve)
                        .orElse(directory));
    }

    HostFilesSummary summary() {
        return new Backups(repository).manifest(backup).hostFiles();
    }

    private void warn(Gap gap) {
        cluster.notices().warn(HostFilesMessage.GAP, gap.name(), gap.problem());
    }
}
