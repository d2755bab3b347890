package dev.jangada.operations.model;

import dev.jangada.repository.backend.FileKind;
import dev.jangada.repository.backend.Handle;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** The files of a repository in memory, by their paths. It knows when each was last read, and can lose and damage them. */
final class FakeDisk {

    /** A file, and what the simulation knows about it. */
    static final class File {
        final Handle handle;

        /** By the clock of the storage. */
        final Instant saved;

        final byte[] bytes;

        /** When Jangada last read all of it, or wrote it. */
        volatile Instant read;

        File(Handle handle, byte[] bytes, Instant saved, Instant now) {
            this.handle = handle;
            this.bytes = bytes;
            this.saved = saved;
            this.read = now;
        }
    }

    /** It changes when the repository moves. */
    volatile Path path;

    /** A bucket or a file server has the true time; a local disk has that of the machine. */
    final boolean hasOwnClock;

    /** How many more bytes of packs fit. Smaller files always do, as they would in the last blocks of a real disk. */
    final AtomicLong freeBytes = new AtomicLong(Long.MAX_VALUE / 2);

    /** In the order of writing, which depends on the seed and not on random names. */
    private final Map<String, File> files = new LinkedHashMap<>();

    /** The paths at which every read fails, as on a bad sector, even if the file is replaced. */
    private final Set<String> unreadable = new HashSet<>();

    /** The packs that a lifecycle rule has moved to an archive class. */
    private final Set<String> archived = new HashSet<>();

    /** The paths from which Jangada has read. */
    final Set<String> loaded = ConcurrentHashMap.newKeySet();

    /** Whether the storage refuses to delete anything but locks. */
    volatile boolean isAppendOnly;
    /** Keeps the old versions, if this is a bucket. */
    volatile Optional<FakeBucket> bucket = Optional.empty();

    private int losses;
    private int writes;

    FakeDisk(Path path, boolean hasOwnClock) {
        this.path = path;
        this.hasOwnClock = hasOwnClock;
    }

    /** A disk with the same files, on which a check can run an operation without telling Jangada anything. */
    synchronized FakeDisk copy() {
        var copy = new FakeDisk(path, hasOwnClock);
        copy.files.putAll(files);
        copy.unreadable.addAll(unreadable);
        copy.archived.addAll(archived);
        return copy;
    }

    /** Goes back to the files of a {@link #copy}, as a storage does that is restored from a snapshot. */
    synchronized void setBackTo(FakeDisk earlier) {
        files.clear();
        files.putAll(earlier.files());
        losses++;
    }

    synchronized Optional<File> find(String name) {
        return Optional.ofNullable(files.get(name));
    }

    synchronized Map<String, File> files() {
        return new LinkedHashMap<>(files);
    }

    synchronized List<File> list(String directory, FileKind kind) {
        String prefix = directory + kind.directory();
        var listed = new ArrayList<File>();
        files.forEach((name, file) -> {
            if (file.handle.kind() == kind && name.startsWith(prefix)) {
                listed.add(file);
            }
        });
        return listed;
    }

    synchronized void save(String name, File file) {
        bucket.ifPresent(versions -> versions.changed(name, file.handle, Optional.of(file)));
        files.put(name, file);
        writes += isData(file) ? 1 : 0;
    }

    synchronized void remove(String name) {
        File file = files.remove(name);
        if (file != null) {
            bucket.ifPresent(versions -> versions.changed(name, file.handle, Optional.empty()));
        }
        if (file != null && isData(file)) {
            writes++;
            losses += file.handle.kind() == FileKind.SNAPSHOT ? 0 : 1;
            freeBytes.addAndGet(file.bytes.length);
        }
    }

    /** Shows the version of a file that has become the latest. */
    synchronized void show(String name, Optional<File> latest) {
        latest.ifPresentOrElse(file -> files.put(name, file), () -> files.remove(name));
    }

    synchronized void flipBit(String name, int position) {
        byte[] bytes = find(name).orElseThrow().bytes;
        bytes[position % bytes.length] ^= 1;
        losses++;
    }

    synchronized void failReadsOf(String name) {
        unreadable.add(name);
        losses++;
    }

    synchronized void archive(String name) {
        archived.add(name);
        losses++;
    }

    /** As after the user has replaced the disk, or restored the archived objects. */
    synchronized void makeReadable() {
        unreadable.clear();
        archived.clear();
    }

    synchronized boolean isUnreadable(String name) {
        return unreadable.contains(name);
    }

    synchronized boolean isArchived(String name) {
        return archived.contains(name);
    }

    static boolean isVolumeData(String name) {
        return name.startsWith(Handle.NESTED_DIRECTORY + "/") || name.startsWith(Handle.OWN_KEY_DIRECTORY + "/");
    }

    private static boolean isData(File file) {
        return Set.of(FileKind.PACK, FileKind.INDEX, FileKind.SNAPSHOT).contains(file.handle.kind());
    }

    /** How many packs and index files were removed or damaged. While this stays the same, what could be read still can. */
    synchronized int losses() {
        return losses;
    }

    /** How many packs, index files and snapshots were saved or removed. */
    synchronized int writes() {
        return writes;
    }
}
