package dev.jangada.repository.check;

import dev.jangada.problem.LocalizedMessage;
import dev.jangada.repository.format.Blob;
import dev.jangada.repository.format.Id;
import java.util.List;

/** A single finding of a repository check. */
public sealed interface CheckFinding {

    /** Whether data is corrupt or missing; otherwise the finding is harmless. */
    default boolean isDamage() {
        return true;
    }

    /**
     * A corrupt config, key, index, snapshot, record or recent file.
     *
     * @param path below the repository's root
     * @param why the reason
     */
    record DamagedFile(String path, LocalizedMessage why) implements CheckFinding {}

    /**
     * A pack that the index lists but that does not exist.
     *
     * @param pack its ID
     */
    record MissingPack(Id pack) implements CheckFinding {}

    /**
     * A corrupt pack.
     *
     * @param pack its ID
     * @param why the reason
     * @param damaged its unreadable blobs; empty if only other bytes are corrupt
     */
    record DamagedPack(Id pack, LocalizedMessage why, List<Blob> damaged) implements CheckFinding {}

    /**
     * A blob that a snapshot needs but that is not in the index.
     *
     * @param blob the missing blob
     */
    record UnindexedBlob(Blob blob) implements CheckFinding {}

    /**
     * A blob that can be decrypted but is not a valid tree.
     *
     * @param tree its ID
     * @param why the reason
     */
    record BadTree(Id tree, LocalizedMessage why) implements CheckFinding {}

    /**
     * A pack that is not in the index, left by an interrupted backup. Prune deletes it.
     *
     * @param pack its ID
     * @param bytes its size in bytes
     */
    record UnusedPack(Id pack, long bytes) implements CheckFinding {
        @Override
        public boolean isDamage() {
            return false;
        }
    }
}
