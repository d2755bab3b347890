package dev.jangada.cli.access;

import dev.jangada.backup.Backups;
import dev.jangada.backup.format.Backup;
import dev.jangada.cli.common.Jangada;
import dev.jangada.cli.common.ShellHints;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.repository.contents.BrowseRepository;
import dev.jangada.operations.source.SourceOpener;
import dev.jangada.repository.Repository;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;

/**
 * The options of every command that can read backups: the repository, and the cluster whose backups are meant. If no command line has set
 * them, environment and settings decide.
 */
public final class BackupAccessOptions {

    @Mixin
    private RepositoryAccessOptions access = new RepositoryAccessOptions();

    @Mixin
    private ClusterNameOption cluster = new ClusterNameOption();

    /** The cluster with the name and the repository that these options give. */
    public Cluster cluster(Jangada jangada) {
        return cluster.applyTo(access.cluster(jangada))
                .withHints(new ShellHints(
                        words -> followUp(jangada, words), words -> access.absoluteFollowUp(jangada, withName(words))));
    }

    public SourceOpener sources(Jangada jangada) {
        return cluster(jangada).sources();
    }

    public Repository open(Jangada jangada) {
        return access.open(jangada);
    }

    /** Reads an open repository for the cluster that these options name. */
    public BrowseRepository browse(Jangada jangada, Repository repository) {
        return new BrowseRepository(cluster(jangada), repository);
    }

    /** The options that name the repository. */
    public RepositoryAccessOptions access() {
        return access;
    }

    /** The option that names the cluster whose backups are meant. */
    public ClusterNameOption cluster() {
        return cluster;
    }

    /** A command line to copy, for a command with these options, that means the same backups. */
    public String followUp(Jangada jangada, String... words) {
        return access.followUp(jangada, withName(words));
    }

    private String[] withName(String... words) {
        // The commands for the whole repository have no --cluster.
        boolean isForRepository = words.length > 1 && words[1].equals("repository");
        Stream<String> name = isForRepository ? Stream.empty() : cluster.arguments().stream();
        return Stream.concat(Stream.of(words), name).toArray(String[]::new);
    }

    /**
     * The backup with an ID, the beginning of one, or {@code latest}.
     *
     * @param allClusters whether {@code latest} is the latest of all clusters
     */
    public Backup find(Jangada jangada, Backups backups, String id, boolean allClusters) {
        return cluster(jangada).backups().find(backups, id, allClusters);
    }
}
