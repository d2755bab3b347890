package dev.jangada.recovery.volumes;

import dev.jangada.problem.LocalizedMessage;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The volumes of the backup that a recovery restores. Methods throw a {@link dev.jangada.problem.Problem} if they fail. Thread-safe. */
public interface VolumeData {

    /** The directory of a volume, if it is still missing or empty. */
    Optional<String> lostDirectory(PlannedVolume volume);

    /** The directory of a volume, if a provisioner once created it. Any other may be the mount point of a disk, which only the user can provide. */
    Optional<String> provisionedDirectory(PlannedVolume volume);

    /**
     * Writes the backed-up files into the existing directory of a volume, and compares them. It continues an interrupted write.
     *
     * @param progress receives how far it has come
     */
    void write(PlannedVolume volume, Consumer<LocalizedMessage> progress);

    /** Gives each node the container images that it had and lacks. */
    ImportedImages importImages(Consumer<LocalizedMessage> progress);

    /** Describes all data of the backup, with what is done to the volumes that were not found in place. */
    RecoveredData describe(List<PlannedVolume> volumes);
}
