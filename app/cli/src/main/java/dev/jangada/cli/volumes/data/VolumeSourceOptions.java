package dev.jangada.cli.volumes.data;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.kube.model.Glob;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.catalog.RecordedSnapshots;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeName;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select stored volume data, for {@code @Mixin}. */
final class VolumeSourceOptions {

    @Option(names = "--from", paramLabel = "SOURCE", descriptionKey = "volumes.data.from")
    private @Nullable String from;

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    /** Opens the repository, unless the source cannot have volume data. */
    Repository open(Jangada jangada) {
        var _ = SourceVolumes.requireBackup(source());
        return use.open(jangada);
    }

    Cluster cluster(Jangada jangada) {
        return use.cluster(jangada);
    }

    SourceVolumes volumes(Jangada jangada, Repository repository) {
        return SourceVolumes.find(use.cluster(jangada).moments(), repository, source());
    }

    /** What a listing shows: without a source, it includes data that is newer than {@code latest}. */
    SourceVolumes listed(Jangada jangada, Repository repository) {
        return from == null
                ? SourceVolumes.newest(use.cluster(jangada).moments().finder(), repository)
                : volumes(jangada, repository);
    }

    /** Why a list may lack volume backups. */
    Optional<Problem> vanished(Jangada jangada, Repository repository) {
        return new RecordedSnapshots(repository).problem(use.cluster(jangada).hints()::command);
    }

    private SourceName source() {
        return from == null ? SourceName.StoredBackup.LATEST : SourceName.parse(from);
    }

    VolumeName name(Jangada jangada, SourceVolumes volumes, String text) {
        return volumes.name(text, use.cluster(jangada).api().namespace());
    }

    /** The backup of a volume that the user names. */
    VolumeBackup require(Jangada jangada, SourceVolumes volumes, String text) {
        return volumes.require(name(jangada, volumes, text), jangada.terminal()::warn);
    }

    /** A command line that lists the files of a volume in the same source. */
    String listCommand(Jangada jangada, VolumeName name) {
        return use.followUp(jangada, "jangada", "volumes", "ls", name.toString(), "--from", source().toString());
    }

    /** A command line that loads a dump from the same repository. */
    String loadCommand(Jangada jangada, List<String> arguments) {
        return use.followUp(
                jangada,
                Stream.concat(Stream.of("jangada", "volumes", "load"), arguments.stream())
                        .toArray(String[]::new));
    }

    /** A command line that backs up the volumes of the same cluster. */
    String createCommand(Jangada jangada) {
        return use.followUp(jangada, "jangada", "backup", "create", "--volumes");
    }

    /** The namespaces that the patterns of {@code -n} select; all without that option. */
    static Predicate<String> namespaces(Jangada jangada) {
        List<Glob> globs = jangada.globals().namespaces().stream().map(Glob::of).toList();
        return name -> globs.isEmpty() || globs.stream().anyMatch(glob -> glob.matches(name));
    }
}
