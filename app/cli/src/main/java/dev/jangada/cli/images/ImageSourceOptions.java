package dev.jangada.cli.images;

import dev.jangada.cli.access.BackupAccessOptions;
import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.Cluster;
import dev.jangada.operations.restore.images.BackupImages;
import dev.jangada.operations.source.SourceName;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.repository.Repository;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select stored images, for {@code @Mixin}. */
final class ImageSourceOptions {

    @Option(names = "--from", paramLabel = "SOURCE", descriptionKey = "images.from")
    private String from = SourceName.StoredBackup.LATEST.toString();

    @Mixin
    private BackupAccessOptions use = new BackupAccessOptions();

    Repository open(Jangada jangada) {
        var _ = SourceVolumes.requireBackup(SourceName.parse(from));
        return use.open(jangada);
    }

    Cluster cluster(Jangada jangada) {
        return use.cluster(jangada);
    }

    BackupImages images(Jangada jangada, Repository repository) {
        return BackupImages.open(cluster(jangada), repository, SourceName.parse(from));
    }

    /** The command line that exports an image of the same source. */
    String exportCommand(Jangada jangada, String image) {
        return use.followUp(jangada, "jangada", "images", "export", "images.tar", image, "--from", from);
    }
}
