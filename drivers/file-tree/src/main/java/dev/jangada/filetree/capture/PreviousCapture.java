package dev.jangada.filetree.capture;

import dev.jangada.filetree.StoredTree;
import java.time.Instant;

/**
 * The last capture of the same directory or device, whose unchanged files are not read again.
 *
 * @param tree in the repository that is being written
 * @param fingerprint from {@link CapturedTree}; if it is empty, all files of a directory are read again
 */
public record PreviousCapture(StoredTree tree, String fingerprint) {

    /** The time on the host after which files may have changed without being stored. */
    public Instant settledBefore() {
        return Fingerprint.parse(fingerprint).settledBefore();
    }
}
