package dev.jangada.filetree.capture;

import dev.jangada.filetree.DatabaseFile;
import dev.jangada.filetree.DatabaseKind;
import dev.jangada.filetree.PathSample;
import dev.jangada.filetree.Transfer;
import dev.jangada.repository.format.Node;
import java.util.List;
import java.util.function.Predicate;

/**
 * The result of a capture. Its data is durable only after the snapshot writer has finished.
 *
 * @param node the directory or file, for {@code DirectoryWriter.entry}
 * @param fingerprint store it with the snapshot, for {@link PreviousCapture}; can be empty
 * @param files the number of stored entries that are not directories
 * @param bytes the total size of the stored files
 * @param transferredBytes what the host sent, including listings
 * @param changed entries that kept changing, appeared or vanished while they were read; if there are none, the tree shows one moment
 * @param rewritten some of them whose content was overwritten in place
 * @param skipped sockets, devices, and a {@code lost+found} with content
 * @param mounts other file systems in the directory that are not excluded; their content is missing from the tree
 * @param unreadable files and directories whose content is missing from the tree because it could not be read
 * @param tooLong those of them whose path exceeds {@code PATH_MAX}
 * @param databaseFiles the first few entries that indicate a database, and at least one for each kind, for an excluded part and for unlogged tables
 * @param youngBytes the size of the files that have not {@linkplain Transfer#settleTime settled}; an empty one counts as one byte
 */
public record CapturedTree(
        Node node,
        String fingerprint,
        long files,
        long bytes,
        long transferredBytes,
        PathSample changed,
        PathSample rewritten,
        PathSample skipped,
        PathSample mounts,
        PathSample unreadable,
        PathSample tooLong,
        List<DatabaseFile> databaseFiles,
        long youngBytes) {

    static final int MAX_DATABASE_FILES = 20;

    /** The databases whose files changed while they were read. If the examples cannot rule that out, one counts as changed. */
    public List<DatabaseFile> changedDatabases() {
        boolean isUnknown = changed.count() > changed.examples().size()
                || (!changed.isEmpty() && databaseFiles.size() >= MAX_DATABASE_FILES);
        return databaseFiles.stream()
                .filter(file ->
                        isUnknown || changed.examples().stream().anyMatch(path -> path.startsWith(file.prefix())))
                .toList();
    }

    /** Whether no other database has changed, and no file was rewritten outside the directories of this one, as far as they are known. */
    public boolean hasOnlyChanged(DatabaseKind kind) {
        List<String> own = databaseFiles.stream()
                .filter(file -> file.kind() == kind)
                .map(DatabaseFile::prefix)
                .toList();
        boolean areKnown = !own.isEmpty() && databaseFiles.size() < MAX_DATABASE_FILES;
        return changedDatabases().stream().allMatch(file -> file.kind() == kind)
                && (!areKnown
                        || rewritten.examples().stream()
                                .allMatch(path -> own.stream().anyMatch(path::startsWith)));
    }

    /**
     * This result with the tree of an amendment, which knows nothing about the entries that it has not read.
     *
     * @param isCovered whether the amendment has read a path, or has seen that it does not exist
     */
    public CapturedTree withTreeOf(CapturedTree amended, Predicate<String> isCovered) {
        boolean isWhole = unreadable.count() == unreadable.examples().size()
                && unreadable.examples().stream().allMatch(isCovered);
        return new CapturedTree(
                amended.node,
                amended.fingerprint,
                amended.files,
                amended.bytes,
                transferredBytes + amended.transferredBytes,
                changed,
                rewritten,
                skipped,
                mounts,
                isWhole ? amended.unreadable : unreadable,
                tooLong,
                databaseFiles,
                youngBytes);
    }
}
