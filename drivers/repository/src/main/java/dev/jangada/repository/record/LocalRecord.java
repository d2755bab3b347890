package dev.jangada.repository.record;

import dev.jangada.repository.format.Id;
import dev.jangada.repository.format.RecordFile;
import dev.jangada.repository.format.Snapshot;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** This machine's copy of a record, for following backups from one repository to the next. */
public final class LocalRecord {

    private static final Id UNKNOWN_TREE = Id.of(new byte[0]);

    private final RecordFiles files;
    private final Path directory;

    LocalRecord(RecordFiles files, Path directory) {
        this.files = files;
        this.directory = directory;
    }

    /** The directory for this repository at this location, which may not exist yet. Its parent is that of the location. */
    public Path directory() {
        return directory;
    }

    /** Reads the record, and keeps a copy from now on. */
    public void keep() {
        var _ = files.readAndKeep();
    }

    /** Calls a listener whenever the copy is brought up to date. Commands that only read backups keep no copy. */
    public void whenKept(Runnable listener) {
        files.whenKept(listener);
    }

    /**
     * The snapshots that this repository has only had at another location.
     *
     * @param other the {@link #directory} for that location
     */
    public Map<Id, Snapshot> onlyAt(Path other) {
        RecordState both = files.mergedWith(other);
        var ids = new HashSet<>(both.snapshots());
        ids.removeAll(files.last().snapshots());
        var found = new TreeMap<Id, Snapshot>();
        both.forEachDocument(
                ids, (id, json) -> RecordOfSnapshots.parse(json).ifPresent(snapshot -> found.put(id, snapshot)));
        return found;
    }

    /**
     * Records snapshots that stayed behind in another repository, so that they count as vanished. It writes nothing to the storage; the next
     * writer on this machine does.
     *
     * @param formerLocation empty if it is unknown
     */
    public void expect(Map<Id, Snapshot> snapshots, Optional<String> formerLocation) {
        RecordFile.Builder update = files.newFile().leftBehindIn(formerLocation.orElse(""));
        snapshots.forEach((id, snapshot) -> update.add(id, snapshot.bytes()));
        files.addLocally(update.update(files.last().generation(), List.of()));
    }

    /** The snapshots that were {@link #expect expected} since the last checkpoint. */
    public Set<Id> expected() {
        return files.last().files().stream()
                .filter(file -> file.formerLocation().isPresent())
                .flatMap(RecordFile::stored)
                .collect(Collectors.toSet());
    }

    /** Stands for a snapshot of which only the host and the second are known. */
    public static Snapshot placeholder(String host, Instant time, List<String> tags) {
        return new Snapshot(time, UNKNOWN_TREE, Optional.empty(), List.of(), host, "", tags, "");
    }

    public static boolean isPlaceholder(Snapshot snapshot) {
        return snapshot.tree().equals(UNKNOWN_TREE);
    }
}
