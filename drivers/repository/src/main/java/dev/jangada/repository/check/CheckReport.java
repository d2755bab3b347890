package dev.jangada.repository.check;

import dev.jangada.problem.ExitCode;
import dev.jangada.problem.Problem;
import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.format.Id;
import dev.jangada.repository.messages.RepositoryMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The result of checking a repository.
 *
 * @param findings all findings, including harmless ones
 * @param affected the snapshots that cannot be read completely
 * @param archived what cannot be read because it is in an archive class
 * @param snapshots number of snapshots
 * @param trees number of distinct trees
 * @param packs number of packs in the index
 * @param packsRead number of packs that were read completely
 * @param bytesRead their total size, in bytes
 * @param lockProblem why the lock could not be deleted afterwards; empty if it was
 */
public record CheckReport(
        List<CheckFinding> findings,
        List<AffectedSnapshot> affected,
        ArchivedData archived,
        int snapshots,
        int trees,
        int packs,
        int packsRead,
        long bytesRead,
        Optional<Problem> lockProblem) {

    /** Returns a copy with the result of deleting the lock. */
    public CheckReport withLockProblem(Optional<Problem> lock) {
        return new CheckReport(findings, affected, archived, snapshots, trees, packs, packsRead, bytesRead, lock);
    }

    /** Returns the packs that writers must be told not to use: corrupt and missing ones, and archived ones that a listing does not show as such. */
    public Set<Id> damagedPacks() {
        var damaged = new HashSet<>(archived.unlisted());
        for (CheckFinding finding : findings) {
            if (finding instanceof CheckFinding.DamagedPack pack) {
                damaged.add(pack.pack());
            } else if (finding instanceof CheckFinding.MissingPack pack) {
                damaged.add(pack.pack());
            }
        }
        return damaged;
    }

    /** Whether all damage is in data that no snapshot needs or that has an intact copy, so that a prune removes it. */
    public boolean isHealed() {
        return affected.isEmpty() && findings.stream().noneMatch(CheckFinding.DamagedFile.class::isInstance);
    }

    /** Whether a snapshot file is corrupt, which a new backup does not heal. */
    public boolean hasDamagedSnapshotFile() {
        return hasDamagedFile(FileKind.SNAPSHOT);
    }

    /** Whether a file of the record of snapshots is corrupt. */
    public boolean hasDamagedRecordFile() {
        return hasDamagedFile(FileKind.RECORD) || hasDamagedFile(FileKind.VOLUME_RECORD);
    }

    private boolean hasDamagedFile(FileKind kind) {
        return !damagedFiles(kind).isEmpty();
    }

    /** The names of the corrupt and unreadable files of a kind other than packs. */
    public List<String> damagedFiles(FileKind kind) {
        String directory = kind.directory() + "/";
        return findings.stream()
                .filter(CheckFinding.DamagedFile.class::isInstance)
                .map(finding -> ((CheckFinding.DamagedFile) finding).path())
                .filter(path -> path.startsWith(directory))
                .map(path -> path.substring(directory.length()))
                .toList();
    }

    /** Whether nothing is corrupt. */
    public boolean isIntact() {
        return affected.isEmpty() && findings.stream().noneMatch(CheckFinding::isDamage);
    }

    /**
     * Suggests a repair, if one can help.
     *
     * @param location of the repository
     */
    public Optional<Problem> remedy(String location) {
        boolean isIndexShort = findings.stream().anyMatch(CheckFinding.UnindexedBlob.class::isInstance)
                && findings.stream().anyMatch(CheckFinding.UnusedPack.class::isInstance);
        return hasDamagedFile(FileKind.INDEX) || isIndexShort
                ? Optional.of(new Problem(ExitCode.CORRUPT, RepositoryMessage.INDEX_NEEDS_REPAIR, location))
                : Optional.empty();
    }
}
