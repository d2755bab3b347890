package dev.jangada.volumes.store;

import dev.jangada.backup.format.Backup;
import java.time.Instant;

/** Which volume data belongs to a source of objects. */
public sealed interface AsOf {

    /** The newest data of each volume. */
    record Newest() implements AsOf {}

    /** The data that was read for a backup. For a volume that has none, the newest that was read for an earlier backup, whenever that ended. */
    record OfBackup(Backup backup) implements AsOf {}

    /** The newest data that was read completely by a time, so that it has nothing that was written later. */
    record Time(Instant time) implements AsOf {}

    /** Whether a volume backup is not too new. */
    default boolean admits(VolumeBackup volume) {
        return switch (this) {
            case Newest _ -> true;
            case OfBackup(Backup backup) ->
                volume.origin().isNotAfter(backup)
                        || !volume.summary().finished().isAfter(backup.time());
            case Time(Instant time) -> !volume.summary().finished().isAfter(time);
        };
    }
}
