package dev.jangada.cli.volumes.data;

import dev.jangada.cli.common.Jangada;
import dev.jangada.operations.source.SourceVolumes;
import dev.jangada.operations.source.VolumePaths;
import dev.jangada.problem.Problem;
import dev.jangada.repository.Repository;
import dev.jangada.repository.format.Node;
import dev.jangada.volumes.store.VolumeBackup;
import dev.jangada.volumes.store.VolumeContent;
import java.io.IOException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The PVC argument and the options that select one volume backup, for {@code @Mixin}. */
@SuppressWarnings("NullAway.Init") // picocli fills the fields in
final class VolumeArguments {

    @Parameters(index = "0", paramLabel = "PVC", descriptionKey = "volumes.data.pvc")
    private String claim;

    @Mixin
    private VolumeSourceOptions source;

    /**
     * The selected volume backup, while its repository is open.
     *
     * @param listCommand a command line that lists its files
     */
    record Selected(SourceVolumes volumes, VolumeBackup backup, String listCommand) {
        VolumeContent content() {
            return volumes.store().content(backup);
        }

        /** Throws a {@link Problem} with the next step if the backup does not have the path. */
        Node require(String path) {
            return new VolumePaths(volumes).require(backup, path, listCommand);
        }
    }

    @FunctionalInterface
    interface Reader {
        void read(Selected volume) throws IOException;
    }

    /** Opens the repository, and passes the selected volume backup to a reader. */
    void read(Jangada jangada, Reader reader) throws IOException {
        try (Repository repository = source.open(jangada)) {
            SourceVolumes volumes = source.volumes(jangada, repository);
            VolumeBackup backup = source.require(jangada, volumes, claim);
            reader.read(new Selected(volumes, backup, source.listCommand(jangada, backup.name())));
        }
    }
}
