package dev.jangada.volumes.restore;

import java.time.Instant;
import java.util.Optional;

/** Remembers what each volume has got, for an operation that writes to the same volumes again and again. Must be thread-safe. */
public interface WrittenVolumes {

    /**
     * The last complete write to a volume.
     *
     * @param backup the ID of the volume backup
     * @param newestChange as in {@link dev.jangada.filetree.restore.WrittenTree}
     */
    record Write(String backup, Instant newestChange) {}

    /** @param volume the uid of a PersistentVolume */
    Optional<Write> find(String volume);

    void put(String volume, Write write);
}
