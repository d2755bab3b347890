package dev.jangada.operations.files;

import dev.jangada.backup.format.Backup;
import dev.jangada.filetree.DatabaseParts;
import dev.jangada.filetree.FilePattern;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.access.jobs.JobNodes;
import dev.jangada.operations.repository.catalog.RepositoryCatalog;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.lock.RepositoryLock;
import dev.jangada.volumes.space.VolumeSpace;
import dev.jangada.volumes.store.FoundFile;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Searches and measures the volume backups of a cluster, for as long as their repository is open. */
public final class StoredFiles {

    private final Cluster cluster;
    private final SourceVolumes volumes;
    private final List<Backup> backups;

    /** Lists the volume backups, and warns about damaged snapshot documents. */
    public StoredFiles(Cluster cluster, Repository repository) {
        this.cluster = cluster;
        this.volumes = SourceVolumes.newest(cluster.moments().finder(), repository);
        this.backups = RepositoryCatalog.of(repository).backups(volumes.cluster());
    }

    /**
     * The result of a search.
     *
     * @param backups how many volume backups were searched
     * @param damaged why some could not be searched completely, so that files may seem to be missing
     */
    public record Search(long matches, int volumes, int backups, List<Problem> damaged) {}

    /**
     * The volume that a user means, as {@link SourceVolumes#name}.
     *
     * @throws Problem if it has no backup
     */
    public VolumeName name(String text, Optional<String> namespace) {
        return volumes.require(volumes.name(text, namespace), _ -> {}).name();
    }

    /**
     * Searches all backups of some volumes, including those of deleted PVCs.
     *
     * @param found receives the matches by volume and path, as soon as each is known. It can end the search with an exception
     */
    public Search find(FilePattern pattern, Predicate<VolumeName> isWanted, Consumer<FoundFile> found) {
        Map<VolumeName, List<VolumeBackup>> histories = volumes.catalog().all().stream()
                .filter(backup -> backup.hasFiles() && !backup.isUndoCopy() && isWanted.test(backup.name()))
                .collect(Collectors.groupingBy(VolumeBackup::name, TreeMap::new, Collectors.toList()));
        var damaged = new LinkedHashMap<Id, Problem>();
        var matches = new AtomicLong();
        return locked(() -> {
            histories
                    .values()
                    .forEach(history -> FoundFile.search(
                            volumes.store(),
                            history,
                            pattern,
                            file -> {
                                matches.incrementAndGet();
                                found.accept(file);
                            },
                            (backup, why) -> damaged.putIfAbsent(
                                    backup.id(),
                                    new Problem(
                                            why,
                                            ExitCode.CORRUPT,
                                            FilesMessage.NOT_SEARCHED,
                                            backup.name().toString(),
                                            source(backup),
                                            why))));
            return new Search(
                    matches.get(),
                    histories.size(),
                    histories.values().stream().mapToInt(List::size).sum(),
                    List.copyOf(damaged.values()));
        });
    }

    /** The text for {@code --from} that selects a volume backup. */
    public String source(VolumeBackup backup) {
        return SourceVolumes.sourceOf(backup, backups).toString();
    }

    /**
     * The command that restores a version of a file. For a file that has vanished, it stops no Pod.
     *
     * @return empty if the path cannot be typed
     */
    public Optional<String> restoreCommand(FoundFile file, FoundFile.Version version) {
        String path = file.path().text();
        var words = new ArrayList<>(List.of(
                "jangada",
                "volumes",
                "restore",
                file.volume().toString(),
                "--from",
                source(version.last()),
                "--path=" + path));
        // With Jobs, a plan cannot see that the path is missing. A database needs the stop anyway.
        if (file.versions().getLast().goneIn().isPresent()
                && JobNodes.of(cluster).isPresent()
                && DatabaseParts.recognizer(
                                List.of(volumes.store().content(version.last()).files()))
                        .apply(file.path(), version.node())
                        .isEmpty()) {
            words.add("--missing");
        }
        return path.matches("[^\\p{Cc}\\p{Cf}\\p{Cs}]*")
                ? Optional.of(cluster.hints().command(words.toArray(String[]::new)))
                : Optional.empty();
    }

    /** Measures what each volume takes of the repository. */
    public VolumeSpace space() {
        return locked(
                () -> VolumeSpace.measure(volumes.store(), volumes.catalog().all()));
    }

    /** How many bytes volume data can still take; empty if the storage does not tell. */
    public OptionalLong freeBytes() {
        return volumes.repository().nestedRepository().freeBytes();
    }

    private <T> T locked(Supplier<T> work) {
        return locked(volumes.repository(), work);
    }

    /** Keeps a prune away from the volume data. */
    static <T> T locked(Repository repository, Supplier<T> work) {
        Optional<RepositoryLock> lock = repository.nested().flatMap(Repository::lockForReading);
        try {
            return work.get();
        } finally {
            lock.ifPresent(RepositoryLock::close);
        }
    }
}
