package dev.jangada.repository.backend;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * All versions and delete markers of one file.
 *
 * @param all the oldest first; not empty
 */
public record FileHistory(List<FileVersion> all) {

    /** Orders the versions of a listing, which has the newest first, and may repeat some at the end of a page. */
    static FileHistory of(List<FileVersion> listed) {
        var byId = new LinkedHashMap<String, FileVersion>();
        listed.forEach(version -> byId.putIfAbsent(version.id(), version));
        return new FileHistory(byId.sequencedValues().reversed().stream()
                .sorted(Comparator.comparing(FileVersion::isLatest).thenComparing(FileVersion::stored))
                .toList());
    }

    public Handle handle() {
        return latest().handle();
    }

    public FileVersion latest() {
        return all.getLast();
    }

    /** The oldest version of each content that the file has had, the oldest first. */
    public List<FileVersion> contents() {
        var seen = new HashSet<String>();
        return all.stream()
                .filter(version -> !version.isMarker() && seen.add(version.etag()))
                .toList();
    }

    /** When the file was deleted; empty if it exists. */
    public Optional<Instant> deleted() {
        return Optional.of(latest())
                .filter(last -> last.isMarker() && last.isLatest())
                .map(FileVersion::stored);
    }

    /** Whether the file was deleted or overwritten, and the bucket still has its earlier content. */
    public boolean hasHiddenContent() {
        return contents().size() > (latest().isMarker() ? 0 : 1);
    }
}
