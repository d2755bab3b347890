package dev.jangada.volumes.mover;

import dev.jangada.filetree.Transfer;
import dev.jangada.filetree.capture.Amendment;
import dev.jangada.filetree.capture.CapturedTree;
import dev.jangada.filetree.capture.PreviousCapture;
import dev.jangada.filetree.capture.TreeCapture;
import dev.jangada.hosts.ConnectedHost;
import dev.jangada.repository.write.SnapshotWriter;
import java.util.Optional;

/**
 * Stores the files or the block device of a volume.
 *
 * @param name the name of the resulting node
 * @param amendment what to change in the previous capture, instead of reading all that has changed
 */
public record CaptureTask(
        VolumeLocation location, String name, Optional<PreviousCapture> previous, Optional<Amendment> amendment) {
    /**
     * What was stored.
     *
     * @param storedElsewhere the bytes that another writer than the caller's has added to the repository
     */
    public record Result(CapturedTree tree, long storedElsewhere) {}

    /** Does the work in this process. */
    public CapturedTree run(ConnectedHost root, SnapshotWriter writer, Transfer transfer) {
        var capture = new TreeCapture(writer, transfer);
        if (amendment.isPresent()) {
            return capture.amend(location.directory(root), name, previous.orElseThrow(), amendment.get());
        }
        return location.isBlock()
                ? capture.device(root, location.path(), name, previous)
                : capture.directory(location.directory(root), name, previous);
    }
}
