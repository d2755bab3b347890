package dev.jangada.repository.check;

import dev.jangada.repository.format.Id;
import java.time.Instant;
import java.util.List;

/**
 * A snapshot that can no longer be read completely.
 *
 * @param time its time; the epoch if the snapshot file is corrupt and the record lacks it
 * @param host its host; empty if the snapshot file is corrupt and the record lacks it
 * @param lostFiles number of unreadable files in readable directories
 * @param lostDirectories number of unreadable directories
 * @param readableFiles number of files that can still be read
 * @param readableBytes their total size, in bytes
 * @param paths the lost paths, at most 1000; a directory ends with a slash, the whole tree is {@code /}
 */
public record AffectedSnapshot(
        Id id,
        Instant time,
        String host,
        long lostFiles,
        long lostDirectories,
        long readableFiles,
        long readableBytes,
        List<String> paths) {}
